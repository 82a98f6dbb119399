/**
 * Decides whether a thread may run another spec after this bundle. That needs a bundle that can reach only its own
 * variables and the objects that patches/built-ins.ts watches. Timers, `process`, `globalThis` and the modules of
 * Node.js could leave anything behind. A needless doubt costs only the start of a new thread.
 */
import { WATCHED_GLOBALS } from "../patches/built-ins.ts";
import { propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";

/** Each job gets a new console. */
const HARMLESS_GLOBALS: ReadonlySet<string> = new Set([...WATCHED_GLOBALS, "console"]);

/** These lead from a value to the engine's classes, or to `Function`. */
const REFLECTIVE: ReadonlySet<string | null> = new Set(["constructor", "__proto__", "getPrototypeOf"]);

export const selfContained: Rule = (module) => {
  // The first line is the banner that declares `require` (check/load/compile.ts).
  const bannerEnd = module.text.indexOf("\n");
  const doubtIf = (isDoubtful: boolean, { start }: { readonly start: number }): void => {
    if (isDoubtful && start > bannerEnd) module.found.isSelfContained = false;
  };
  return {
    Identifier(node) {
      const global = module.globalNameOf(node);
      doubtIf(global !== null && !HARMLESS_GLOBALS.has(global), node);
      doubtIf(node.name === "require" && module.variableOf(node) !== null, node);
    },
    MemberExpression: (node) => doubtIf(REFLECTIVE.has(propertyName(node)), node),
    // The bundler leaves only dscheck and Immutable.js as file URLs.
    ImportDeclaration: (node) => doubtIf(!String(node.source.value).startsWith("file:"), node),
    ImportExpression: (node) => doubtIf(true, node),
  };
};
