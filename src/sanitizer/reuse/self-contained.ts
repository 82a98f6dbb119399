/**
 * Decides whether a thread may run another spec after this bundle. That needs a bundle that can reach only its own
 * variables and the objects that built-ins.ts watches. Timers, promises, `process`, `globalThis` and the modules of
 * Node.js could leave anything behind. A needless doubt costs only the start of a new thread.
 */

import { type ParsedModule, propertyName } from "../lint/parsed-module.ts";
import type { Rule } from "../lint/rule.ts";
import type { SyntaxNode } from "../lint/syntax.ts";
import { WATCHED_GLOBALS } from "./built-ins.ts";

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
      const global = globalAt(node, module);
      doubtIf(global !== null && !HARMLESS_GLOBALS.has(global), node);
      doubtIf(global === "Symbol" && !isHarmlessSymbol(node, module), node);
      doubtIf(node.name === "require" && module.variableOf(node) !== null, node);
    },
    MemberExpression: (node) =>
      doubtIf(REFLECTIVE.has(propertyName(node)) && !isOnlyInherited(node, module), node),
    // The bundler leaves only dscheck and Immutable.js as file URLs.
    ImportDeclaration: (node) => doubtIf(!String(node.source.value).startsWith("file:"), node),
    FunctionDeclaration: (node) => doubtIf(node.async, node),
    FunctionExpression: (node) => doubtIf(node.async, node),
    ArrowFunctionExpression: (node) => doubtIf(node.async, node),
    ImportExpression: (node) => doubtIf(true, node),
  };
};

/** Returns "Set" for the identifier `Set`, and for the first identifier of `globalThis.Set`. */
function globalAt(identifier: SyntaxNode, module: ParsedModule): string | null {
  const name = module.globalNameOf(identifier);
  return name === "globalThis" ? (module.globalNameOf(module.parentOf(identifier)!) ?? name) : name;
}

/**
 * Recognizes `Symbol.iterator`, `Symbol.toPrimitive` and `Symbol("name")`. identity-hashes.ts sees when Immutable.js hashes
 * a symbol, unless the library gets it from an object's `valueOf`.
 */
function isHarmlessSymbol(identifier: SyntaxNode, module: ParsedModule): boolean {
  const parent = module.parentOf(identifier)!;
  const isCalled = parent.type === "CallExpression" && parent.callee === identifier;
  const member = propertyName(parent);
  return (isCalled || member === "iterator" || member === "toPrimitive") && !module.text.includes("valueOf");
}

/** Recognizes `Object.create(Object.getPrototypeOf(x))`, which gives the spec no reference to the prototype. */
function isOnlyInherited(member: SyntaxNode, module: ParsedModule): boolean {
  const [call, outer] = module.ancestorsOf(member);
  return (
    outer.type === "CallExpression" &&
    outer.arguments[0] === call &&
    module.textOf(outer.callee) === "Object.create"
  );
}
