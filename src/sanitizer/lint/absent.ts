/**
 * Finds a test for `undefined` where an absent value is `null`, or the reverse, and passes the value to
 * sanitizer/runtime/absent.ts. The code of packages is not checked.
 */
import { RUNTIME } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { hasPart, isFunction, type NodeOf, type SyntaxNode } from "./syntax.ts";

/** esbuild prints `undefined` like this. */
const UNDEFINED = "void 0";

/** These methods of collections return `undefined` if they find nothing. */
const SEARCHES = /^(first|last|find|findLast|findKey|keyOf|(min|max)(By)?)$/;

export const absent: Rule = (module) => ({
  BinaryExpression(node) {
    if (["===", "!=="].includes(node.operator) && module.isOwn(node)) watchAbsence(module, node);
  },
});

function watchAbsence(module: ParsedModule, { left, right }: NodeOf<"BinaryExpression">): void {
  const [operand, nothing] = isAbsent(module, left) ? [right, left] : [left, right];
  if (!isAbsent(module, nothing)) return;
  const [hook, other, name] =
    module.textOf(nothing) === UNDEFINED
      ? ["notNull", "null", nameOfStored(module, operand)]
      : ["notUndefined", UNDEFINED, nameOfSearch(operand)];
  if (name !== null && !isAlsoCompared(module, operand, other))
    module.edits.wrap(operand, `${RUNTIME}.${hook}(`, `, ${JSON.stringify(name)})`);
}

function isAbsent(module: ParsedModule, node: SyntaxNode): boolean {
  return [UNDEFINED, "null"].includes(module.textOf(node));
}

function isAlsoCompared(module: ParsedModule, operand: SyntaxNode, other: string): boolean {
  const texts = [module.textOf(operand), other];
  return hasPart(
    scopeOf(module, operand),
    (part) =>
      part.type === "BinaryExpression" &&
      texts.every((text) => [part.left, part.right].some((side) => module.textOf(side) === text)),
  );
}

/** Returns `votedFor` for the field `me.votedFor`, and for the variable `s.get(votedFor, i)`. Otherwise returns null. */
function nameOfStored(module: ParsedModule, node: SyntaxNode): string | null {
  if (node.type === "MemberExpression") return node.computed ? null : propertyName(node);
  if (node.type !== "CallExpression" || propertyName(node.callee) !== "get") return null;
  const [variable] = node.arguments;
  // A key of a Map is not declared by the model, and its value may well be null.
  const declared = variable && module.declaredValueOf(variable);
  const isVariable =
    declared?.type === "CallExpression" &&
    /^(cell|perNode|history)$/.test(propertyName(declared.callee) ?? "");
  return isVariable ? module.textOf(variable) : null;
}

function nameOfSearch(node: SyntaxNode): string | null {
  const name = node.type === "CallExpression" ? propertyName(node.callee) : null;
  return SEARCHES.test(name ?? "") ? name : null;
}

function scopeOf(module: ParsedModule, node: SyntaxNode): SyntaxNode {
  return module.ancestorsOf(node).find(isFunction) ?? module.program;
}
