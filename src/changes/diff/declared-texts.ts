/**
 * Extracts the source text of a spec's declarations from its bundle, and compares two versions. Exploration alone
 * cannot reveal a weakened property, because its verdict may stay the same.
 *
 * A declaration is the whole call: `m.invariant("Few", (s) => ..., { premise: ... })`. A helper is any other named
 * variable, function or class of the spec that contains no declaration. The bundle has no comments and is formatted
 * uniformly, so edits to comments or formatting do not count as changes.
 */

import { beforeEdits } from "../../sanitizer/lint/edits.ts";
import { ParsedModule } from "../../sanitizer/lint/parsed-module.ts";
import { partsOf, type SyntaxNode } from "../../sanitizer/lint/syntax.ts";
import type { Printed } from "../../sanitizer/printed.ts";
import { type SourceLocation, TEMPORAL_KINDS } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Helper, laterWrites } from "./later-writes.ts";
import { changedPairs, changeOf } from "./paired.ts";

export interface DeclaredText {
  /** For example `action`, `invariant`, `constraint`, `fairness` or `helper`. */
  readonly kind: string;
  readonly name: string;
  readonly text: string;
}

type Place = Omit<DeclaredText, "text"> & { readonly location: SourceLocation | null };

/** Returns all declarations and helpers. `file` is the path of the bundle. */
export function declaredTexts(file: string, { text, shifts }: Printed, model: Model): DeclaredText[] {
  const lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  const offsets = placesIn(model).flatMap(({ location, ...of }) =>
    location?.file === file
      ? [{ ...of, at: lineStarts[location.line - 1] + beforeEdits(shifts, location).column - 1 }]
      : [],
  );
  const declared: DeclaredText[] = [];
  const module = new ParsedModule(text, []);
  const { program } = module;
  const callAt = (node: SyntaxNode, at: number): SyntaxNode | null => {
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
  const hasDeclaration = ({ start, end }: SyntaxNode): boolean =>
    offsets.some(({ at }) => start <= at && at < end);
  const helpers: Helper[] = [];
  const addHelpers = (node: SyntaxNode): void => {
    const name = nameOf(node);
    if (name !== null && !hasDeclaration(node)) helpers.push({ name, node });
    // Do not descend into a declaration: its whole text is already in the list.
    else if (node.type !== "CallExpression" || !offsets.some(({ at }) => isCalledAt(node, at)))
      for (const part of partsOf(node)) addHelpers(part);
  };
  addHelpers(program);
  const pieces = [
    ...helpers.map(({ name, node }) => ({ name, text: module.textOf(node) })),
    ...laterWrites(module, helpers, hasDeclaration),
  ];
  return [...declared, ...pieces.map((piece) => ({ kind: "helper", ...piece }))];
}

function isCalledAt(node: SyntaxNode, at: number): boolean {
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

function nameOf(node: SyntaxNode): string | null {
  if (node.type === "VariableDeclarator") return node.id.type === "Identifier" ? node.id.name : null;
  return node.type === "FunctionDeclaration" || node.type === "ClassDeclaration"
    ? (node.id?.name ?? null)
    : null;
}

export interface DeclarationTexts {
  /** The `codeHash` of the bundle. */
  readonly hash: string;
  readonly texts: readonly DeclaredText[];
}

/** The differences in the source of two versions, even if their behaviours are equal. */
export interface CodeChanges {
  /** Whether any code differs, even if `functions` is empty. */
  readonly differs: boolean;
  /** The functions whose text differs, apart from comments and layout. */
  readonly functions: readonly {
    readonly kind: string;
    readonly name: string;
    readonly change: "added" | "removed" | "text";
  }[];
}

/** Compares the code of two versions. Omits added and removed actions and properties, which are reported elsewhere. */
export function codeChanges(before: DeclarationTexts, after: DeclarationTexts): CodeChanges {
  const declared = new Set<string>(["action", "invariant", "step", "reachable", ...TEMPORAL_KINDS]);
  const functions = changedPairs([before.texts, after.texts], byName)
    .map((pair) => {
      const { kind, name } = (pair.old ?? pair.new)!;
      return { kind, name, change: changeOf(pair, "text") };
    })
    .filter(({ kind, change }) => change === "text" || !declared.has(kind));
  // The hash ignores comments and formatting. It can differ while `functions` is empty.
  return { differs: before.hash !== after.hash, functions };
}

/** Declarations of equal kind and name count as one. */
function byName(declared: readonly DeclaredText[]): Map<string, DeclaredText> {
  const found = new Map<string, DeclaredText>();
  for (const one of declared) {
    const key = JSON.stringify([one.kind, one.name]);
    found.set(key, { ...one, text: `${found.get(key)?.text ?? ""}\n${one.text}` });
  }
  return found;
}

/** Counts the calls of `assert`, also under a name that the bundler has numbered or qualified. */
export function assertionCount(code: string): number {
  return code.match(/assert\d*\)?\(/g)?.length ?? 0;
}
