/** Finds the subexpression that `Def!2`, `Def!label` or `Def!:` names. Does not look inside binders. */
import type { Applied, Expression } from "../syntax/tree.ts";

export function subexpression(whole: Expression, [first, ...others]: readonly Applied[]): Expression | null {
  if (first === undefined) return whole;
  if (first.args.length > 0) return null;
  const { name } = first;
  const part =
    name === ":" ? whole : /^\d+$/.test(name) ? operandsOf(whole)[Number(name) - 1] : labelled(whole, name);
  return part === undefined ? null : subexpression(part, others);
}

function operandsOf(expression: Expression): readonly Expression[] {
  if (expression.kind === "group") return operandsOf(expression.body);
  if (expression.kind === "name") return expression.parts.length === 1 ? expression.parts[0].args : [];
  if (expression.kind !== "form" || ["record", "records", "case"].includes(expression.operator)) return [];
  const { operator, args, place } = expression;
  // The parser flattens the infix chain `a /\ b /\ c`, but its two operands are `a /\ b` and `c`. A bulleted list
  // has one operand per bullet. To tell them apart: a chain has the place of its first operand, and a list does not.
  const isChain = (operator === "and" || operator === "or") && args.length > 2 && place === args[0].place;
  return isChain ? [{ ...expression, args: args.slice(0, -1) }, args.at(-1)!] : args;
}

function labelled(expression: Expression, label: string): Expression | undefined {
  if (expression.kind !== "group")
    return operandsOf(expression).flatMap((one) => labelled(one, label) ?? [])[0];
  if (expression.label === null) return labelled(expression.body, label);
  return expression.label === label ? expression.body : undefined;
}
