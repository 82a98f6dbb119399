/** The texts of a specification: which modules it needs, and in which order TLC reads the words in them. */
import { TlaError } from "./errors.ts";
import { LIBRARY } from "./library/index.ts";
import type { ConfigConstant, ConfigValue } from "./syntax/config.ts";
import type { SourceText } from "./syntax/lexer.ts";
import { type ParsedFile, parseModule } from "./syntax/parser.ts";

export type { SourceText };

/**
 * Returns the root module and all that it needs. `read` returns null where there is no file. A file is preferred to a
 * community module of its name, but not to a standard module, whose operators TLC does not take from the text either.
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
        asked.has(name) || LIBRARY.get(name)?.isStandard ? null : (appended(root, name) ?? read(name));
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
  const byName = new Map(files.map((file) => [file.module.name, file]));
  const parsed = new Set<string>();
  const parse = (name: string): void => {
    if (parsed.has(name)) return;
    parsed.add(name);
    for (const base of byName.get(name)?.module.extended ?? []) parse(base.name);
  };
  parse(files[0]!.module.name);
  for (const name of parsed) for (const other of byName.get(name)?.imports ?? []) parse(other.name);
  for (const name of parsed)
    for (const { kind, text } of byName.get(name)?.tokens ?? []) if (kind !== "string") yield text;
  function* strings(name: string): Generator<string> {
    const file = byName.get(name);
    if (file === undefined || !parsed.delete(name)) return;
    for (const other of file.imports) yield* strings(other.name);
    for (const { kind, text } of file.tokens) if (kind === "string") yield text;
  }
  yield* strings(files[0]!.module.name);
}

function textsIn(value: ConfigValue): string[] {
  return Array.isArray(value) ? value.flatMap(textsIn) : typeof value === "object" ? [value.text] : [];
}
