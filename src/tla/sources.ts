/** Collects the source texts of a specification: its modules, and a configuration inside a module's file. */

import { wrong } from "./errors.ts";
import { fileName } from "./parameters.ts";
import { type SourceText, tokensOf, tokensOfModule } from "./syntax/lexer.ts";
import { parseModule } from "./syntax/parser.ts";

export type { SourceText };

/** The files of these modules define numbers axiomatically, so the built-in versions are always used. */
const OF_NUMBERS = ["Naturals", "Integers", "Reals"];

/**
 * Returns the root module and all modules that it needs. `read` returns null for a module without a file. A file takes
 * precedence over a built-in module of the same name.
 */
export function collectModules(root: SourceText, read: (module: string) => SourceText | null): SourceText[] {
  const sources: SourceText[] = [];
  const asked = new Set<string>();
  const visit = (source: SourceText, expected: string | null): void => {
    const { module, imports } = parseModule(source);
    if (expected !== null && module.name !== expected)
      throw wrong(module.place, `expected the module ${expected} in this file, found ${module.name}`);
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

/** Returns the names in `IOEnv.NAME`, `IOEnv["NAME"]` and `"NAME" \in DOMAIN IOEnv`. */
export function environmentNames(modules: readonly SourceText[]): string[] {
  const tokens = modules.filter(({ text }) => text.includes("IOEnv")).flatMap(tokensOfModule);
  const names = tokens.flatMap(({ text }, at) => {
    if (text !== "IOEnv") return [];
    if (tokens[at - 1].text === "DOMAIN") return tokens[at - 3].text;
    return [".", "["].includes(tokens[at + 1].text) ? tokens[at + 2].text : [];
  });
  return [...new Set(names)].filter((name) => /^[A-Za-z_]\w*$/.test(name));
}

/** The operators of the library that read a file. */
const READERS = ["CSVRead", "CSVRecords", "Deserialize", "JsonDeserialize", "ndJsonDeserialize"];

/** Returns all strings of a specification; none if it names no operator that reads a file. */
export function possiblePaths(config: SourceText, modules: readonly SourceText[]): string[] {
  const tokens = [...tokensOf(config), ...modules.flatMap(tokensOfModule)];
  if (!tokens.some(({ kind, text }) => kind === "name" && READERS.includes(text))) return [];
  return tokens.flatMap(({ kind, text }) => (kind === "string" ? text : []));
}

/**
 * Returns the configuration between `---- CONFIG name ----` and `====` in a module's file, or null. The lines above it
 * are blanked, so that line numbers match the file.
 */
export function configWithin({ file, text }: SourceText): SourceText | null {
  const name = fileName(file).replace(/\.tla$/i, "");
  const header = [...text.matchAll(/^-{4,}[ \t]*CONFIG[ \t]+(\S+?)[ \t]*-{4,}/gm)].find(
    (one) => one[1] === name,
  );
  if (header === undefined) return null;
  const start = header.index + header[0].length;
  return { file, text: emptied(text.slice(0, start)) + text.slice(start).split(/^====/m)[0] };
}

function emptied(lines: string): string {
  return lines.replace(/[^\r\n]+/g, "");
}

/** Finds a module below the root module in the same file, as TLC does. Blanks earlier lines to keep line numbers. */
function appended({ file, text }: SourceText, name: string): SourceText | null {
  const at = text.search(new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}\\b`, "m"));
  return at < 0 ? null : { file, text: emptied(text.slice(0, at)) + text.slice(at) };
}
