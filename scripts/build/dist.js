/** Writes all files of dist. The compiler and esbuild both read the source, so they run side by side. */
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compile } from "./compiler.js";
import { nativeEntries } from "./native-entry.js";
import { writeNpmIgnores } from "./npm-ignore.js";
import { packedFiles } from "./pack.js";
import { buildViewer } from "./viewer.js";

/**
 * @param {string} root
 * @param {"full" | "for-runs"} kind
 */
export async function writeDist(root, kind) {
  const dist = join(root, "dist");
  // Otherwise the output of deleted source files would stay.
  rmSync(dist, { recursive: true, force: true });
  const [packed, viewer, specTypes] = await Promise.all([
    packedFiles(root),
    buildViewer(),
    compile(root, kind),
  ]);
  const files = new Map([
    ...packed,
    ...viewer,
    ...specTypes,
    ...nativeEntries(packed),
    ...sparkScripts(root),
  ]);
  // A packed entry point replaces the compiler's module at the same path.
  for (const [name, text] of files) {
    mkdirSync(dirname(join(dist, name)), { recursive: true });
    writeFileSync(join(dist, name), text);
  }
  writeNpmIgnores(dist, [...files.keys()]);
}

/**
 * @param {string} root
 * @returns {[string, string][]}
 */
function sparkScripts(root) {
  const directory = join(root, "src/spark");
  const names = globSync("*.py", { cwd: directory });
  return names.map((name) => [`spark/${name}`, readFileSync(join(directory, name), "utf8")]);
}
