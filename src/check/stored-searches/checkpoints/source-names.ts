/**
 * Names the source files of a stored search, and hashes the settings that decide how they are bundled.
 *
 * The rule: where dscheck is installed is no part of a search. A packaged file is recognized by its place in the running package,
 * and is named as if that were `node_modules/dscheck`. This holds for any package manager, for a link and for a clone.
 */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { dirname, extname, join, relative } from "node:path";
import { inSpecs, isPackaged, nameInPackage } from "../../../base/os/packaged.ts";
import { pathInside, slashed } from "../../../base/os/paths.ts";
import { tokensOf } from "../../../sanitizer/lint/syntax.ts";
import type { BundleFile } from "../../load/bundle.ts";
import { hashOf } from "../../load/content-hash.ts";
import { isTla } from "../../options/tla-files.ts";

/** The beginning of the name of a packaged file. */
export const PACKAGED = "node_modules/dscheck/specs/";

export type Sources = Pick<BundleFile, "inputs" | "links">;

/**
 * Returns the name of a file that the spec at `path` imports. That is its path from the spec's directory, or from the last
 * `node_modules`. A packaged file begins with `packaged`, unless the spec is packaged too.
 */
export function nameOf(file: string, path: string, packaged = PACKAGED): string {
  const inside = pathInside(inSpecs(""), file);
  if (inside !== null && !isPackaged(path)) return packaged + inside;
  // The bundler has followed any link to the package.
  const name = slashed(relative(dirname(nameInPackage(file) === null ? path : realpathSync(path)), file));
  const inPackage = name.lastIndexOf("node_modules/");
  return inPackage < 0 ? name : name.slice(inPackage);
}

/** Returns the path to show for a name. */
export function fileNamed(name: string, path: string): string {
  return name.startsWith(PACKAGED) ? inSpecs(name.slice(PACKAGED.length)) : join(dirname(path), name);
}

const TEXTS = [".ts", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json", ".tla", ".cfg", ".launch"];

/** Reads a file for hashing. In code and JSON files, it normalizes line endings, because git may change them. */
export function contentOf(file: string): string | Uint8Array {
  return TEXTS.includes(extname(file))
    ? readFileSync(file, "utf8").replaceAll("\r\n", "\n")
    : readFileSync(file);
}

/** Hashes the targets of imports and the `tsconfig.json` files. As for any package, those of imported packaged files do not count. */
export function settingsOf(path: string, { inputs, links }: Sources, packaged = PACKAGED): string {
  const isInPackage = packaged.includes("node_modules/") && !isPackaged(path);
  const counts = (file: string): boolean => !(isInPackage && isPackaged(file));
  const targets = links
    .filter(({ from }) => counts(from))
    .map(({ from, specifier, to }) =>
      [nameOf(from, path, packaged), specifier, nameOf(to, path, packaged)].join(" "),
    );
  return hashOf(JSON.stringify([targets, compilerSettings(inputs.filter(counts))]));
}

/** Returns the text of the `tsconfig.json` nearest to each source file. Follows `extends` if it is a relative path. */
function compilerSettings(inputs: readonly string[]): string[] {
  const found = new Map<string, string>();
  const add = (file: string): void => {
    if (found.has(file) || !existsSync(file)) return;
    const text = contentOf(file) as string;
    found.set(file, text);
    for (const base of basesOf(text).filter((path) => path.startsWith(".")))
      add(join(dirname(file), extname(base) === ".json" ? base : `${base}.json`));
  };
  for (const input of inputs.some(isTla) ? [] : inputs) {
    if (/[\\/]node_modules[\\/]/.test(input)) continue;
    let directory = dirname(input);
    while (!existsSync(join(directory, "tsconfig.json")) && directory !== dirname(directory))
      directory = dirname(directory);
    add(join(directory, "tsconfig.json"));
  }
  return [...found.values()].sort();
}

/** Returns the paths in the field `extends` of a `tsconfig.json`, which may have comments. */
function basesOf(settings: string): string[] {
  const tokens = tokensOf(settings);
  const at = tokens.findIndex(({ value }, n) => value === "extends" && tokens[n + 1]?.label === ":");
  if (at === -1) return [];
  const rest = tokens.slice(at + 2);
  const end = rest[0]?.label === "[" ? rest.findIndex(({ label }) => label === "]") : 1;
  return rest.slice(0, end).flatMap(({ label, value }) => (label === "string" ? [String(value)] : []));
}
