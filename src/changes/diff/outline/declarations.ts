/** Lists the declarations of a model with their code. An edit of a helper changes each declaration that names it. */

import type { Bundle } from "../../../check/load/bundle.ts";
import { hashOf } from "../../../check/load/content-hash.ts";
import { inputText } from "../../../check/load/encoding.ts";
import { sourcePlace } from "../../../check/load/source-map.ts";
import { isTla } from "../../../check/options/tla-files.ts";
import { ACCEPTED } from "../../../report/doubts.ts";
import { readPrinted } from "../../../sanitizer/printed.ts";
import type { SourceLocation } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { stateName } from "../../mutate/evidence/former-names.ts";
import { type DeclaredText, declaredTexts } from "../declared-texts.ts";
import type { Declaration, Outline } from "./change.ts";
import { codeBesideNames } from "./named-code.ts";
import { nameGroupsIn } from "./renaming.ts";
import { type ShapeNames, Shapes } from "./shape.ts";

type Helpers = ReadonlyMap<string, readonly string[]>;

interface NamedDeclaration {
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** The code of one declaration. */
type Code = Pick<Declaration, "text" | "helpers" | "shape" | "histories" | "names" | "assertions">;

type CodeOf = (kind: string, name: string) => Code;

export function declarationsOf(bundle: Bundle, model: Model): Declaration[] {
  const codeOf = model.frontEnd === null ? codeInTypeScript(bundle, model) : codeInTla(bundle);
  const declared = (kind: string, { name, location }: NamedDeclaration, code: Code): Declaration => ({
    kind,
    name,
    ...code,
    location: sourcePlace(location, bundle),
  });
  return [
    ...model.properties.map((one) => declared("property", one, codeOf(one.kind, one.name))),
    ...model.actions.map((one) =>
      declared(one.fault ? "fault action" : "action", one, codeOf("action", one.name)),
    ),
    ...model.constraints.map((one) => declared("constraint", one, codeOf("constraint", one.name))),
    ...model.finals.map((one) => declared("final state", one, codeOf("final", one.name))),
    ...model.fairness.flatMap(({ actions, strength, per, location }) =>
      actions.map((name) =>
        declared("fairness", { name, location }, plainCode(JSON.stringify([strength, per]))),
      ),
    ),
    ...[...model.assumed].map((name) => declared("assumption", { name, location: null }, plainCode(""))),
    ...model.notes
      .filter(({ kind }) => kind === ACCEPTED)
      .map((one) => declared("accepted doubt", one, plainCode(""))),
  ];
}

function plainCode(text: string): Code {
  return { text, helpers: {}, shape: text, histories: [], names: [], assertions: [] };
}

function codeInTypeScript(bundle: Bundle, model: Model): CodeOf {
  const printed = readPrinted(bundle.file);
  const texts = declaredTexts(bundle.file, printed, model);
  const names = { ...namesAmong(texts, model), original: originalNamesIn(bundle) };
  const shapes = new Shapes(names);
  const plain = normalizerFor(names.original);
  const codeHashOf = (code: readonly string[]): string => {
    const { shape, names: read } = shapes.of(code, "");
    return hashOf(JSON.stringify([shape, read]));
  };
  let besideNames: Helpers | undefined;
  return (kind, name) => {
    const own = texts.filter((one) => one.kind === kind && one.name === name).map(({ text }) => text);
    if (own.some((text) => !text.includes(JSON.stringify(name)))) {
      besideNames ??= codeBesideNames(printed.text);
      own.push(...(besideNames.get(name) ?? []));
    }
    const pieces = [...new Set(own)];
    const { shape, helpers, names: read } = shapes.of(pieces, name);
    const used = helpers.map((helper) => [helper, names.helpers.get(helper)!] as const);
    return {
      text: plain(pieces.join("\n")),
      helpers: Object.fromEntries(used.map(([helper, code]) => [plain(helper), plain(code.join("\n"))])),
      shape: hashOf(shape),
      histories: used.flatMap(([, code]) => (isHistory(code) ? codeHashOf(code) : [])),
      names: read,
      assertions: shapes.ofAssertions([...pieces, ...used.flatMap(([, code]) => code)]).map(hashOf),
    };
  };
}

function isHistory(code: readonly string[]): boolean {
  return code.some((piece) => piece.includes(".history("));
}

function codeInTla({ inputs }: Bundle): CodeOf {
  const definitions = definitionsIn(inputs.filter(isTla));
  return (_kind, name) => {
    const code = [...new Set(definitions.get(name) ?? [name])].join("\n");
    const helpers = [...helpersOf(code, definitions)].map((entry) => entry.map(withoutLayout));
    const text = withoutLayout(code);
    return { ...plainCode(JSON.stringify([text, helpers])), text, helpers: Object.fromEntries(helpers) };
  };
}

/** Returns the `nameGroups` of an outline. In TLA+, the text decides. */
export function nameGroupsOf(bundle: Bundle, { frontEnd, variables, idSets }: Model): Outline["nameGroups"] {
  if (frontEnd !== null) return [];
  const state = [...variables, ...idSets].map(({ name }) => stateName(name));
  return [state, ...nameGroupsIn(readPrinted(bundle.file).text)];
}

/** Returns all code of a TypeScript spec, in the form that the text of a declaration has. */
export function programOf(bundle: Bundle): string {
  return normalizerFor(originalNamesIn(bundle))(readPrinted(bundle.file).text);
}

/**
 * State variables and id sets are no helpers. Otherwise a new field of a record would change every property. A history is one,
 * because its function is part of the properties that read it.
 */
function namesAmong(
  texts: readonly DeclaredText[],
  { variables, idSets }: Model,
): Omit<ShapeNames, "original"> {
  const data = variables.filter(({ role }) => role !== "history");
  const declared = new Set([...data, ...idSets].map(({ name }) => name));
  const helpers = new Map<string, string[]>();
  const state = new Map<string, string>();
  for (const { name, text } of texts.filter(({ kind }) => kind === "helper")) {
    const firstArgument = /^\S+ = \w+\.\w+\(\s*"([^"]*)"/.exec(text)?.[1];
    if (firstArgument !== undefined && declared.has(firstArgument)) state.set(name, firstArgument);
    else helpers.getOrInsert(name, []).push(text);
  }
  return { helpers, state };
}

/** The head of a TLA+ definition at the start of a line. */
const DEFINITION = /^(?:LOCAL\s+)?(\w+)\s*(?:\([^=]*\)|\[[^=]*\])?\s*==(?!=)/gm;

/** Divides TLA+ modules at their definitions. The text up to the next one counts as part of a definition. */
function definitionsIn(files: readonly string[]): Helpers {
  const definitions = new Map<string, string[]>();
  for (const file of files) {
    const text = inputText(file).replace(/\(\*[\s\S]*?\*\)|\\\*.*|^[-=]{4,}.*/gm, "");
    const heads = [...text.matchAll(DEFINITION)];
    for (const [at, head] of heads.entries())
      definitions.getOrInsert(head[1], []).push(text.slice(head.index, heads[at + 1]?.index));
  }
  return definitions;
}

/** Matches a string or a member, and else captures a name. */
const NAME = /"(?:[^"\\\n]|\\.)*"|(?<!\.)\.[\w$]+|([\p{L}_$][\p{L}\d_$]*)/gu;

function helpersOf(code: string, helpers: Helpers): Map<string, string> {
  const used = new Map<string, string>();
  const follow = (text: string): void => {
    for (const [, name] of text.matchAll(NAME)) {
      const own = helpers.get(name)?.join("\n");
      if (own === undefined || own === code || used.has(name)) continue;
      used.set(name, own);
      follow(own);
    }
  };
  follow(code);
  return used;
}

const NUMBERED = /\b[A-Za-z_]\w*\d\b/g;

/** esbuild numbers a variable that shadows another, so a new outer `s` would otherwise change all code with its own `s`. */
function originalNamesIn({ inputs }: Bundle): ShapeNames["original"] {
  const written = new Set(inputs.flatMap((file) => inputText(file).match(NUMBERED) ?? []));
  return (name) => (written.has(name) ? name : name.replace(/\d+$/, ""));
}

function normalizerFor(original: ShapeNames["original"]): (code: string) => string {
  // A renamed variable also turns `{ s }` into `{ s: s2 }`.
  return (code) =>
    withoutLayout(code.replace(NUMBERED, original)).replace(/(?<=[{,])(\w+):\1(?=[,}])/g, "$1");
}

/** Removes white space and comments outside strings. esbuild keeps some line breaks and comments of the source. */
function withoutLayout(text: string): string {
  return text.replace(/("(?:[^"\\\n]|\\.)*")|(?<=^[ \t]*)\/\/.*|\s+/gm, "$1");
}
