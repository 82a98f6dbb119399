/**
 * Writes dist/.npmignore. The compiler writes a module and a declaration file for each source file, and the tests use
 * them. An installed dscheck runs only the entry points and their chunks, and needs only the declarations that its public
 * types import. This file is JavaScript because the build runs it on the oldest supported Node.js.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";

/** Users reach these files of the compiler through package.json and examples/drivers/build.js. */
const USED_DIRECTLY = ["index.d.ts", "cli/bugs/driver-build.js"];

const RELATIVE_IMPORT = /\b(?:from |import |import\()["'](\.[^"']+)\.[jt]s["']/g;

/**
 * @param {string} dist
 * @param {readonly string[]} entries the absolute paths of the packed entry points
 */
export function writeNpmIgnore(dist, entries) {
  const files = new Set([...entries, ...USED_DIRECTLY.flatMap((name) => withImports(join(dist, name)))]);
  const names = [...files].map((file) => relative(dist, file).replaceAll("\\", "/")).sort();
  const exceptions = ["chunks/*.js", "viewer/explore.js", "viewer/viewer.js", ...names].map(
    (name) => `!/${name}\n`,
  );
  writeFileSync(join(dist, ".npmignore"), `*.js\n*.d.ts\n${exceptions.join("")}`);
}

/**
 * Returns a module or declaration file, and all files that it imports directly or indirectly.
 * @param {string} first
 */
function withImports(first) {
  const extension = first.endsWith(".d.ts") ? ".d.ts" : ".js";
  const files = new Set([first]);
  for (const file of files)
    for (const [, stem] of readFileSync(file, "utf8").matchAll(RELATIVE_IMPORT)) {
      const imported = join(file, "..", stem + extension);
      // An import in the example of a doc comment names no file of the package.
      if (existsSync(imported)) files.add(imported);
    }
  return [...files];
}
