/** Reproduces the order in which TLC first reads each word of a spec. TLC sorts strings and model values that way. */

import type { SourceLocation } from "../spec/call-site.ts";
import { MODULES, STRINGS } from "./library/module-facts.ts";
import type { ConfigConstant, ConfigValue } from "./syntax/config.ts";
import type { ParsedFile } from "./syntax/parser.ts";
import { isUnplaced } from "./values/names.ts";

/**
 * Yields texts in the order in which TLC first reads them. The values in the configuration come first. The names in
 * each module follow, in parsing order. String literals come last, those of an imported module before its importer's.
 */
export function* textsInOrder(
  constants: readonly ConfigConstant[],
  files: readonly ParsedFile[],
): Generator<string> {
  for (const { args, value } of constants) yield* textsIn([...args, value ?? []]);
  const readings = new Map([
    ...BUILT_IN,
    ...files.map((file) => [file.module.name, readingOf(file)] as const),
  ]);
  const root = files[0].module.name;
  const parsed = new Set([root]);
  /**
   * Returns the next module that SANY parses: the first unparsed one that module `name` extends or imports, as `among`
   * selects. If there is none, repeats this search in each parsed module that `name` imports.
   */
  const missed = (
    name: string,
    among: "extended" | "imports",
    seen = new Set<string>(),
  ): string | undefined => {
    if (seen.has(name)) return undefined;
    seen.add(name);
    const reading = readings.get(name)!;
    let found = reading[among].find((other) => readings.has(other) && !parsed.has(other));
    for (const other of reading.imports) if (parsed.has(other)) found ??= missed(other, among, seen);
    return found;
  };
  for (const _ of parsed) parsed.add(missed(root, "extended") ?? missed(root, "imports") ?? root);
  yield* OPERATORS;
  for (const name of parsed) yield* readings.get(name)!.words;
  function* strings(name: string): Generator<string> {
    if (!parsed.delete(name)) return;
    for (const other of readings.get(name)!.imports) yield* strings(other);
    yield* readings.get(name)!.strings;
  }
  yield* strings(root);
}

/** The words that SANY knows before it reads a module. */
const OPERATORS =
  String.raw`STRING FALSE TRUE BOOLEAN = /= . ' => SUBSET UNION DOMAIN \ ~> [] <> ENABLED UNCHANGED -+-> [ ^ / *
  - -. + ^+ ^* ^# < > ... .. | || && & $$ $ ?? %% % ## ++ -- ** // ^^ @@ !! |- |= -| =| <: :> := ::= ~
  /\ \/ <=> # <= =< >= (+) (-) (.) (/) (\X) @`.split(/\s+/);

/** The modules that a module refers to, and its tokens and strings in the order in which SANY first reads them. */
type Reading = Readonly<Record<"extended" | "imports" | "words" | "strings", readonly string[]>>;

const BUILT_IN = MODULES.map((row): [string, Reading] => {
  const [extended, instantiated, words] = row.split(";").map((list): string[] => list.match(/\S+/g) ?? []);
  const strings = JSON.parse(STRINGS[words[0]] ?? "[]");
  return [words[0], { extended, imports: [...extended, ...instantiated], words, strings }];
});

export function readingOf({ module, imports, tokens }: ParsedFile): Reading {
  const words = new Set(
    tokens.filter(({ kind }) => kind !== "string" && kind !== "end").map(({ written }) => written),
  );
  const strings = stringsIn(module.units, []);
  const inTree = new Set(strings.map(({ place }) => place));
  for (const ofProof of tokens.filter(({ kind, place }) => kind === "string" && !inTree.has(place))) {
    const { line, column } = ofProof.place;
    strings.splice(
      strings.findLastIndex(({ place }) => (place.line - line || place.column - column) < 0) + 1,
      0,
      ofProof,
    );
  }
  return {
    extended: module.extended.map(({ name }) => name),
    imports: imports.map(({ name }) => name),
    words: [...words].filter((word) => !isUnplaced(word) && !OPERATORS.includes(word)),
    strings: [...new Set(strings.map(({ text }) => text))],
  };
}

type PlacedString = { readonly text: string; readonly place: SourceLocation };

/** Collects the strings in a syntax tree. In `{e : x \in S}`, the strings of S come before those of e. */
function stringsIn(node: unknown, found: PlacedString[]): PlacedString[] {
  if (typeof node !== "object" || node === null) return found;
  if ("text" in node) found.push(node as PlacedString);
  else if (!("file" in node)) for (const child of Object.values(node)) stringsIn(child, found);
  return found;
}

function textsIn(value: ConfigValue): string[] {
  return Array.isArray(value) ? value.flatMap(textsIn) : typeof value === "object" ? [value.text] : [];
}
