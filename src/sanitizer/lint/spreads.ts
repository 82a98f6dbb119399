/**
 * Spreading a record, as in `{ ...me, log }`, type-checks but copies none of its fields. This rule passes each spread
 * result, and the object of each for...in loop, to a run-time check in sanitizer/runtime/literals.ts.
 */
import { RUNTIME } from "./hooks.ts";
import { propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { SyntaxNode } from "./syntax.ts";

export const spreads: Rule = (module) => {
  const check = (node: SyntaxNode): void => {
    if (!module.isOwn(node)) return;
    module.expandShorthand(node);
    module.edits.wrap(node, `(${RUNTIME}.copied(`, "))");
  };
  return {
    ObjectExpression(node) {
      if (node.properties.some(({ type }) => type === "SpreadElement")) check(node);
    },
    CallExpression(call) {
      const { callee } = call;
      if (callee.type === "MemberExpression" && propertyName(callee) === "assign")
        if (module.globalNameOf(callee.object) === "Object") check(call);
    },
    ForInStatement({ right }) {
      if (module.isOwn(right)) module.edits.wrap(right, `${RUNTIME}.listed((`, "))");
    },
    RestElement(rest) {
      if (module.parentOf(rest)!.type !== "ObjectPattern") return;
      for (const reference of module.variableOf(rest.argument)?.references ?? []) {
        const use = reference.identifier as SyntaxNode;
        if (reference.isReadOnly() && module.parentOf(use)!.type !== "ExportSpecifier") check(use);
      }
    },
  };
};
