/**
 * Finds what a version of a spec declares, in the text of its bundle. Whether two versions behave alike is found by
 * exploring them. But a property that says less than before may have the same verdict, and only its text shows the
 * change.
 *
 * A declaration is the whole call: `m.invariant("Few", (s) => ..., { premise: ... })`. A helper is anything else with a
 * name in the modules of the spec, if it contains no declaration. A bundle has no comments, and all its text is laid
 * out alike.
 */

import { beforeEdits } from "../guard/lint/edits.ts";
import { type Node, parseJavaScript, partsOf } from "../guard/lint/syntax.ts";
import type { Printed } from "../guard/printed.ts";
import { type SourceLocation, TEMPORAL_KINDS } from "../spec/model/definitions.ts";
import type { Model } from "../spec/model/model.ts";
import type { CodeChanges, FunctionChange } from "./behaviour-diff.ts";

export interface DeclaredText {
  /** `action`, `invariant`, `constraint`, `fairness`, `helper`, ... */
  readonly kind: string;
  readonly name: string;
  readonly text: string;
}

type Place = Omit<DeclaredText, "text"> & { readonly location: SourceLocation | null };

/** Returns all declarations. `file`: the bundle. */
export function declaredTexts(file: string, { text, shifts }: Printed, model: Model): DeclaredText[] {
  const starts = lineStarts(text);
  const offsets = placesIn(model).flatMap(({ location, ...of }) =>
    location?.file === file
      ? [{ ...of, at: starts[location.line - 1] + beforeEdits(shifts, location).column - 1 }]
      : [],
  );
  const declared: DeclaredText[] = [];
  const program = parseJavaScript(text);
  const callAt = (node: Node, at: number): Node | null => {
    for (const part of partsOf(node))
      if (part.start <= at && at < part.end) {
        const inner = callAt(part, at);
        if (inner !== null) return inner;
      }
    return isCalledAt(node, at) ? node : null;
  };
  for (const { kind, name, at } of offsets) {
    const call = callAt(program, at);
    if (call !== null) declared.push({ kind, name, text: text.slice(call.start, call.end) });
  }
  const hasDeclaration = ({ start, end }: Node): boolean => offsets.some(({ at }) => start <= at && at < end);
  const addHelpers = (node: Node): void => {
    const name = nameOf(node);
    if (name !== null && !hasDeclaration(node))
      declared.push({ kind: "helper", name, text: text.slice(node.start, node.end) });
    // The text of a declaration is in the list already, with all that is in it.
    else if (node.type !== "CallExpression" || !offsets.some(({ at }) => isCalledAt(node, at)))
      for (const part of partsOf(node)) addHelpers(part);
  };
  addHelpers(program);
  return declared;
}

function isCalledAt(node: Node, at: number): boolean {
  return node.type === "CallExpression" && node.callee.start <= at && at < node.callee.end;
}

function placesIn({ actions, properties, constraints, finals, fairness, ignores }: Model): Place[] {
  return [
    ...actions.map(({ name, location }) => ({ kind: "action", name, location })),
    ...properties.map(({ kind, name, location }) => ({ kind, name, location })),
    ...constraints.map(({ name, location }) => ({ kind: "constraint", name, location })),
    ...finals.map(({ name, location }) => ({ kind: "final", name, location })),
    ...fairness.map(({ actions, location }) => ({ kind: "fairness", name: actions.join(", "), location })),
    ...ignores.map(({ network, location }) => ({ kind: "ignore", name: network.name, location })),
  ];
}

function nameOf(node: Node): string | null {
  if (node.type === "VariableDeclarator") return node.id.type === "Identifier" ? node.id.name : null;
  return node.type === "FunctionDeclaration" || node.type === "ClassDeclaration"
    ? (node.id?.name ?? null)
    : null;
}

function lineStarts(text: string): number[] {
  const starts = [0];
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) starts.push(at + 1);
  return starts;
}

export interface SpecCode {
  /** See codeHash. */
  readonly hash: string;
  readonly texts: readonly DeclaredText[];
}

/**
 * Returns what differs in the code. Actions and properties that only one version has are left out: they are listed with
 * the others of their kind.
 */
export function codeChanges(before: SpecCode, after: SpecCode): CodeChanges {
  const declared = new Set<string>(["action", "invariant", "step", "reachable", ...TEMPORAL_KINDS]);
  const functions = textChanges(before.texts, after.texts).filter(
    ({ kind, change }) => change === "text" || !declared.has(kind),
  );
  return { differs: before.hash !== after.hash, functions };
}

/**
 * Returns what only one version declares, or both with different texts. Several declarations of one kind and name count
 * as one.
 */
function textChanges(before: readonly DeclaredText[], after: readonly DeclaredText[]): FunctionChange[] {
  const [olds, news] = [byName(before), byName(after)];
  return [...new Map([...olds, ...news]).keys()].flatMap((key): FunctionChange[] => {
    const [old, now] = [olds.get(key), news.get(key)];
    if (old?.text === now?.text) return [];
    const { kind, name } = (old ?? now)!;
    return [{ kind, name, change: old === undefined ? "added" : now === undefined ? "removed" : "text" }];
  });
}

function byName(declared: readonly DeclaredText[]): Map<string, DeclaredText> {
  const found = new Map<string, DeclaredText>();
  for (const one of declared) {
    const key = JSON.stringify([one.kind, one.name]);
    found.set(key, { ...one, text: `${found.get(key)?.text ?? ""}\n${one.text}` });
  }
  return found;
}
