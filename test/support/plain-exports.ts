/**
 * A plugin for vitest that makes searches in a test's own thread faster.
 *
 * vitest makes each export a getter, and calls it at each use of an imported name, also in the engine's inner loops. The plugin
 * replaces the getters by their values once a module has been evaluated. That changes nothing for constants, functions and
 * classes; a module that exports a variable is left alone.
 */
import type { Plugin } from "vitest/config";

// V8 keeps an object whose properties were redefined as a hash table, until it is used as a prototype.
const EPILOGUE = `
for (const [name, value] of globalThis.Object.entries(__vite_ssr_exports__))
  globalThis.Object.defineProperty(__vite_ssr_exports__, name, { value });
for (const _ in globalThis.Object.create(__vite_ssr_exports__));
`;

export const plainExports: Plugin = {
  name: "plain-exports",
  enforce: "post",
  transform: (code, file) =>
    file.endsWith(".ts") && !/^export (let|var) /m.test(code) ? { code: code + EPILOGUE, map: null } : null,
};
