/** The texts of a specification: which modules it needs, and in which order TLC reads the words in them. */

import { TlaError } from "./errors.ts";
import { WORDS } from "./library/words.ts";
import type { ConfigConstant, ConfigValue } from "./syntax/config.ts";
import type { SourceText } from "./syntax/lexer.ts";
import { type ParsedFile, parseModule } from "./syntax/parser.ts";

export type { SourceText };

/** The texts of these modules build numbers from axioms, and are never read. */
const OF_NUMBERS = ["Naturals", "Integers", "Reals"];

/**
 * Returns the root module and all that it needs. `read` returns null where there is no file. A file is preferred to a
 * built-in module of its name.
 */
export function collectModules(root: SourceText, read: (module: string) => SourceText | null): SourceText[] {
  const sources: SourceText[] = [];
  const asked = new Set<string>();
  const visit = (source: SourceText, expected: string | null): void => {
    const { module, imports } = parseModule(source);
    if (expected !== null && module.name !== expected)
      throw new TlaError(
        "meaning",
        module.place,
        `expected the module ${expected} in this file, found ${module.name}`,
      );
    sources.push(source);
    asked.add(module.name);
    for (const { name } of imports) {
      const found =
        asked.has(name) || OF_NUMBERS.includes(name) ? null : (read(name) ?? appended(root, name));
      if (found !== null) visit(found, name);
    }
  };
  visit(root, null);
  return sources;
}

/** As in TLC, a module may stand in the root's file, below the root. The lines above it are emptied. */
function appended({ file, text }: SourceText, name: string): SourceText | null {
  const at = text.search(new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}\\b`, "m"));
  return at < 0 ? null : { file, text: text.slice(0, at).replace(/[^\r\n]+/g, "") + text.slice(at) };
}

/**
 * Returns texts in the order that TLC gives to strings and model values: the values of the configuration, then the names
 * of each module as it is parsed, then the strings of each module after those of the modules that it needs.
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
  const root = files[0]!.module.name;
  const parsed = new Set([root]);
  /** SANY parses next the first module that it misses: among those that a module names, and then within each of them. */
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

const OPERATORS = "STRING FALSE TRUE BOOLEAN = . SUBSET UNION DOMAIN ENABLED UNCHANGED [ / * - + < >".split(
  " ",
);

type Reading = Readonly<Record<"extended" | "imports" | "words" | "strings", readonly string[]>>;

const BUILT_IN = [...WORDS].map(([name, lists]): [string, Reading] => {
  const [extended = [], instantiated = [], words = []] = lists.map((list) => list.match(/\S+/g) ?? []);
  return [name, { extended, imports: [...extended, ...instantiated], words, strings: [] }];
});

function readingOf({ module, imports, tokens }: ParsedFile): Reading {
  return {
    extended: module.extended.map(({ name }) => name),
    imports: imports.map(({ name }) => name),
    words: tokens.filter(({ kind }) => kind !== "string" && kind !== "end").map(({ text }) => text),
    strings: stringsIn(module.units, []),
  };
}

/** Adds the strings of any part of a syntax tree. Bounds stand before their body there, also in `{e : x \in S}`. */
function stringsIn(node: unknown, found: string[]): string[] {
  if (typeof node !== "object" || node === null) return found;
  if ("text" in node) found.push(String(node.text));
  else if (!("file" in node)) for (const child of Object.values(node)) stringsIn(child, found);
  return found;
}

function textsIn(value: ConfigValue): string[] {
  return Array.isArray(value) ? value.flatMap(textsIn) : typeof value === "object" ? [value.text] : [];
}
