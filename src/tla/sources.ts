/** The texts of a specification: which modules it needs. */

import { TlaError } from "./errors.ts";
import { fileName } from "./parameters.ts";
import { type SourceText, tokensOfModule } from "./syntax/lexer.ts";
import { parseModule } from "./syntax/parser.ts";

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

/**
 * Returns the configuration between `---- CONFIG name ----` and `====` in the file of a module, or null. The lines above it are
 * emptied, so that places are those of the file.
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

/** As in TLC, a module may stand in the root's file, below the root. The lines above it are emptied. */
function appended({ file, text }: SourceText, name: string): SourceText | null {
  const at = text.search(new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}\\b`, "m"));
  return at < 0 ? null : { file, text: emptied(text.slice(0, at)) + text.slice(at) };
}
