/** Finds calls that pass `undefined` explicitly. The engine consults the list when an evaluation stores `undefined`. */
import type { Rule } from "./rule.ts";
import type { Node } from "./syntax.ts";

export const callFacts: Rule = (module) => ({
  // esbuild prints `undefined` as `void 0`.
  UnaryExpression(node) {
    if (node.operator !== "void") return;
    for (let at: Node | null = node; at !== null; at = module.parentOf(at))
      if (at.type === "CallExpression" && at.callee.end <= node.start)
        module.found.callsWithUndefined.add(at);
  },
});
