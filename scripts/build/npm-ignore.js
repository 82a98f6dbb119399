/**
 * Keeps the compiler's output out of the package, except for the declarations that the public types import.
 *
 * npm tests each file against all rules of its folder and of the folders above. So each folder gets its own exceptions:
 * with one list, `npm pack` and `dscheck init` would take several times as long.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const RELATIVE_IMPORT = /\b(?:from |import |import\()["'](\.[^"']+)\.[jt]s["']/g;

/**
 * @param {string} dist
 * @param {readonly string[]} built the other files of the package, relative to dist
 */
export function writeNpmIgnores(dist, built) {
  const kept = [...built.map((name) => join(dist, name)), ...withImports(join(dist, "index.d.ts"))];
  for (const [folder, files] of Map.groupBy(kept, dirname)) {
    const exceptions = files.map((file) => `!/${basename(file)}`).sort();
    // One rule covers the hundreds of chunks.
    const rules = basename(folder) === "chunks" ? ["!*.js"] : exceptions;
    const lines = folder === dist ? ["*.js", "*.d.ts", ...rules] : rules;
    writeFileSync(join(folder, ".npmignore"), `${lines.join("\n")}\n`);
  }
}

/**
 * Returns a declaration file, and all that it imports directly or indirectly.
 * @param {string} first
 */
function withImports(first) {
  const files = new Set([first]);
  for (const file of files)
    for (const [, stem] of readFileSync(file, "utf8").matchAll(RELATIVE_IMPORT)) {
      const imported = join(file, "..", `${stem}.d.ts`);
      // An import in the example of a doc comment names no file of the package.
      if (existsSync(imported)) files.add(imported);
    }
  return files;
}
