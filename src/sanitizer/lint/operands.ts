/** Passes the operands of arithmetic and of `<` in the spec's own code to sanitizer/runtime/operands.ts. */
import { RUNTIME } from "./hooks.ts";
import { propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { SyntaxNode } from "./syntax.ts";

const OPERATOR = /^([<>]=?|[-+*/%&]|\*\*|<<|>>)$/;
const ASSIGNMENT = /^([-+*/%]|\*\*)=$/;
const OF_MATH = /^(min|max|abs|floor|ceil|round)$/;

/** A message quotes no longer expression. */
const QUOTED_MAX = 60;

export const operands: Rule = (module) => {
  const check = (node: SyntaxNode): void => {
    if (node.type === "Literal" || node.type === "SpreadElement") return;
    const text = module.textOf(node);
    const name = text.length > QUOTED_MAX || text.includes("\n") ? "an operand" : text;
    module.edits.wrap(node, `${RUNTIME}.operand((`, `), ${JSON.stringify(name)})`);
  };
  return {
    BinaryExpression(node) {
      if (!OPERATOR.test(node.operator) || isText(node) || !module.isOwn(node)) return;
      check(node.left);
      check(node.right);
    },
    UnaryExpression(node) {
      if (node.operator === "-" && module.isOwn(node)) check(node.argument);
    },
    // A target cannot be wrapped, but the result is NaN if the target was undefined.
    AssignmentExpression(node) {
      if (ASSIGNMENT.test(node.operator) && module.isOwn(node)) check(node);
    },
    UpdateExpression(node) {
      if (node.argument.type === "MemberExpression" && module.isOwn(node)) check(node);
    },
    CallExpression(node) {
      const { callee, arguments: given } = node;
      if (callee.type !== "MemberExpression" || module.globalNameOf(callee.object) !== "Math") return;
      if (!OF_MATH.test(propertyName(callee) ?? "") || !module.isOwn(callee)) return;
      given.forEach(check);
      // The items of a spread cannot be wrapped, but the result is NaN if one was undefined.
      if (given.some(({ type }) => type === "SpreadElement")) check(node);
    },
  };
};

/** Whether the syntax shows that a value is a string. A text may well show `undefined`. */
function isText(node: SyntaxNode): boolean {
  if (node.type === "BinaryExpression")
    return node.operator === "+" && (isText(node.left) || isText(node.right));
  return node.type === "TemplateLiteral" || (node.type === "Literal" && typeof node.value === "string");
}
