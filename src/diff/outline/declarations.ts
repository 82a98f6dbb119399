/** Lists the declarations of a model with their code. An edit of a helper changes each declaration that names it. */
import { readFileSync } from "node:fs";
import { type DeclaredText, declaredTexts } from "../../diff/declared-texts.ts";
import type { Bundle } from "../../load/bundle.ts";
import { sourcePlace } from "../../load/source-map.ts";
import { isTla } from "../../options/tla-files.ts";
import { decoded } from "../../report/decoded.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import type { SourceLocation } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { addTo } from "../../util/maps.ts";
import type { Declaration } from "./change.ts";
import { codeBesideNames } from "./named-code.ts";

type Helpers = ReadonlyMap<string, readonly string[]>;

interface NamedDeclaration {
  readonly name: string;
  readonly location: SourceLocation | null;
}

export function declarationsOf(bundle: Bundle, model: Model): Declaration[] {
  const isTypeScript = model.frontEnd === null;
  const texts = isTypeScript ? declaredTexts(bundle.file, readPrinted(bundle.file), model) : [];
  const helpers = isTypeScript ? helpersAmong(texts, model) : definitionsIn(bundle.inputs.filter(isTla));
  const plain = normalizerFor(bundle);
  const declared = (kind: string, { name, location }: NamedDeclaration, text: string): Declaration => ({
    kind,
    name,
    text: plain(text),
    helpers: Object.fromEntries([...helpersOf(text, helpers)].map((entry) => entry.map(plain))),
    location: sourcePlace(location, bundle),
  });
  let besideNames: Helpers | undefined;
  const codeOf = (kind: string, name: string): string => {
    const own = texts.filter((one) => one.kind === kind && one.name === name).map(({ text }) => text);
    if (!isTypeScript) return [...new Set(helpers.get(name) ?? [name])].join("\n");
    const isIndirect = own.some((text) => !text.includes(JSON.stringify(name)));
    if (isIndirect) {
      besideNames ??= codeBesideNames(readPrinted(bundle.file).text);
      own.push(...(besideNames.get(name) ?? []));
    }
    return [...new Set(own)].join("\n");
  };
  return [
    ...model.properties.map((one) => declared("property", one, codeOf(one.kind, one.name))),
    ...model.actions.map((one) =>
      declared(one.fault ? "fault action" : "action", one, codeOf("action", one.name)),
    ),
    ...model.constraints.map((one) => declared("constraint", one, codeOf("constraint", one.name))),
    ...model.finals.map((one) => declared("final state", one, codeOf("final", one.name))),
    ...model.fairness.flatMap(({ actions, strength, per, location }) =>
      actions.map((name) => declared("fairness", { name, location }, JSON.stringify([strength, per]))),
    ),
    ...[...model.assumed].map((name) => declared("assumption", { name, location: null }, "")),
  ];
}

/** Returns all code of a TypeScript spec, in the form that the text of a declaration has. */
export function programOf(bundle: Bundle): string {
  return normalizerFor(bundle)(readPrinted(bundle.file).text);
}

/**
 * State variables and id sets are no helpers. Otherwise a new field of a record would change every property. A history is one,
 * because its function is part of the properties that read it.
 */
function helpersAmong(texts: readonly DeclaredText[], { variables, idSets }: Model): Helpers {
  const data = variables.filter(({ role }) => role !== "history");
  const state = new Set<string | undefined>([...data, ...idSets].map(({ name }) => name));
  const helpers = new Map<string, string[]>();
  for (const { kind, name, text } of texts) {
    const firstArgument = /^\S+ = \w+\.\w+\(\s*"([^"]*)"/.exec(text)?.[1];
    if (kind === "helper" && !state.has(firstArgument)) addTo(helpers, name, text);
  }
  return helpers;
}

/** The head of a TLA+ definition at the start of a line. */
const DEFINITION = /^(?:LOCAL\s+)?(\w+)\s*(?:\([^=]*\)|\[[^=]*\])?\s*==(?!=)/gm;

/** Divides TLA+ modules at their definitions. The text up to the next one counts as part of a definition. */
function definitionsIn(files: readonly string[]): Helpers {
  const definitions = new Map<string, string[]>();
  for (const file of files) {
    const text = decoded(readFileSync(file)).replace(/\(\*[\s\S]*?\*\)|\\\*.*|^[-=]{4,}.*/gm, "");
    const heads = [...text.matchAll(DEFINITION)];
    for (const [at, head] of heads.entries())
      addTo(definitions, head[1], text.slice(head.index, heads[at + 1]?.index));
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

/** esbuild numbers a variable that shadows another, so a new outer `s` would otherwise change all code with its own `s`. */
function normalizerFor({ inputs }: Bundle): (code: string) => string {
  const numbered = /\b[A-Za-z_]\w*\d\b/g;
  const written = new Set(inputs.flatMap((file) => decoded(readFileSync(file)).match(numbered) ?? []));
  const original = (name: string): string => (written.has(name) ? name : name.replace(/\d+$/, ""));
  // A renamed variable also turns `{ s }` into `{ s: s2 }`.
  return (code) =>
    withoutLayout(code.replace(numbered, original)).replace(/(?<=[{,])(\w+):\1(?=[,}])/g, "$1");
}

/** Removes white space and comments outside strings. esbuild keeps some line breaks and comments of the source. */
function withoutLayout(text: string): string {
  return text.replace(/("(?:[^"\\\n]|\\.)*")|(?<=^[ \t]*)\/\/.*|\s+/gm, "$1");
}
