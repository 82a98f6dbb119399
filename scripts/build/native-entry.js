/**
 * Creates dist/native.cjs and .mjs, the entry points for tools with their own module loader, such as Jest and Vitest. package.json
 * tells them from Node.js by the condition "module-sync". In a `vm` context, such tools cannot load the ES module of
 * Immutable.js, and the chunks would have other globals than their packages. So these entries let Node.js load the package.
 */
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

/**
 * Returns the texts of both entries, by their paths relative to dist.
 * @param {ReadonlyMap<string, string>} packed the texts of the packed modules
 */
export function nativeEntries(packed) {
  const names = [...new PackedModule("index.js", packed.get("index.js") ?? "").exports.keys()];
  // An ES module can import only the names that the text of a CommonJS module shows.
  const assignments = names.map((name) => `exports.${name} = dscheck.${name};\n`);
  return new Map([
    ["native.cjs", LOADING + assignments.join("")],
    ["native.mjs", `${IMPORTING}export const { ${names.join(", ")} } = dscheck;\n`],
  ]);
}
