/**
 * Writes dist/native.cjs and .mjs, the entry points for tools with their own module loader, such as Jest and Vitest. package.json
 * tells them from Node.js by the condition "module-sync". In a `vm` context, such tools cannot load the ES module of
 * Immutable.js, and the chunks would have other globals than their packages. So these entries let Node.js load the package.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PackedModule } from "./packed-module.js";

/** Jest replaces `process` and `createRequire` inside a test's context. */
const LOADING = `const realProcess = require("node:vm").runInThisContext("process");
const dscheck = realProcess.getBuiltinModule("node:module").createRequire(__filename)("./index.js");
`;

/** Node.js itself gets this entry under --no-experimental-require-module, which also removes "module-sync". */
const IMPORTING = `import { runInThisContext } from "node:vm";
const realProcess = runInThisContext("process");
const dscheck = realProcess.features.require_module
  ? realProcess.getBuiltinModule("node:module").createRequire(import.meta.url)("./index.js")
  : await import("./index.js");
`;

/** @param {string} root the directory of the package, after it is packed */
export function writeNativeEntry(root) {
  const index = new PackedModule("index.js", readFileSync(join(root, "dist/index.js"), "utf8"));
  const names = [...index.exports.keys()];
  // An ES module can import only the names that the text of a CommonJS module shows.
  const assignments = names.map((name) => `exports.${name} = dscheck.${name};\n`);
  writeFileSync(join(root, "dist/native.cjs"), LOADING + assignments.join(""));
  writeFileSync(
    join(root, "dist/native.mjs"),
    `${IMPORTING}export const { ${names.join(", ")} } = dscheck;\n`,
  );
}
