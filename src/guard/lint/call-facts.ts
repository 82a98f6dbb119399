/**
 * Finds calls whose result nothing can use, and calls that are given `undefined` on purpose. Neither is a mistake by itself:
 * the engine looks them up when an evaluation leaves a state unused, or stores `undefined`.
 */
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { Node, NodeOf } from "./syntax.ts";

export const callFacts: Rule = (module) => {
  const noteUndefined = (node: Node): void => {
    for (let at: Node | null = node; at !== null; at = module.parentOf(at))
      if (at.type === "CallExpression" && at.callee.end <= node.start)
        module.found.callsWithUndefined.add(at);
  };
  return {
    CallExpression(call) {
      if (isDiscarded(module, call)) module.found.discardedCalls.add(call);
    },
    // esbuild prints `undefined` as `void 0`.
    UnaryExpression(node) {
      if (node.operator === "void") noteUndefined(node);
    },
  };
};

function isDiscarded(module: ParsedModule, call: NodeOf<"CallExpression" | "ChainExpression">): boolean {
  const parent = module.parentOf(call)!;
  switch (parent.type) {
    case "ChainExpression":
      return isDiscarded(module, parent);
    case "ExpressionStatement":
      return true;
    case "VariableDeclarator":
      // The declaration is the only reference.
      return module.variableOf(parent.id)?.references.length === 1;
    case "ArrowFunctionExpression": {
      const user = module.parentOf(parent)!;
      return user.type === "CallExpression" && propertyName(user.callee) === "forEach";
    }
    default:
      return false;
  }
}
