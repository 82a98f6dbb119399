/** Recognizes a comparison with a limit that can only disable a step, as in `if (term > p.maxTerm) return`. */
import type { ParsedModule } from "../lint/parsed-module.ts";
import { isFunction, type SyntaxNode } from "../lint/syntax.ts";
import { calls } from "./calls.ts";

/** Whether the code around the expression `limit` only disables steps, and fewer of them if the limit is higher. */
export function isGuard(module: ParsedModule, limit: SyntaxNode): boolean {
  const comparison = module.parentOf(limit)!;
  if (comparison.type !== "BinaryExpression" || !/^[<>]=?$/.test(comparison.operator)) return false;
  const valueBeyondLimit = comparison.operator.startsWith("<") === (comparison.left === limit);
  return blocksStep(module, comparison, valueBeyondLimit);
}

/** Whether the action returns no step, or the constraint is false, if the expression `node` has this value. */
function blocksStep(module: ParsedModule, node: SyntaxNode, value: boolean): boolean {
  const parent = module.parentOf(node)!;
  switch (parent.type) {
    case "UnaryExpression":
      return parent.operator === "!" && blocksStep(module, parent, !value);
    case "LogicalExpression":
      return parent.operator === (value ? "||" : "&&") && blocksStep(module, parent, value);
    case "ConditionalExpression":
      return (
        parent.test === node &&
        isNothing(module, value ? parent.consequent : parent.alternate) &&
        isResult(module, parent) &&
        blocksByReturning(module, parent)
      );
    case "IfStatement":
      return value && returnsNothing(module, parent.consequent) && blocksByReturning(module, parent);
    case "VariableDeclarator":
      return laterReadsOf(module, parent)?.every((read) => blocksStep(module, read, value)) ?? false;
    default:
      if (!isResult(module, node)) return false;
      return (!value && blocksByReturning(module, node)) || blocksCallers(module, node, value);
  }
}

/** Whether `result` is returned by a helper, and each call of that helper blocks its step if it has this value. */
function blocksCallers(module: ParsedModule, result: SyntaxNode, value: boolean): boolean {
  const helper = module.ancestorsOf(result).find(isFunction)!;
  const definition = helper.type === "FunctionDeclaration" ? helper : module.parentOf(helper)!;
  const blocks = (read: SyntaxNode): boolean => {
    const call = module.parentOf(read)!;
    return call.type === "CallExpression" && call.callee === read && blocksStep(module, call, value);
  };
  return laterReadsOf(module, definition)?.every(blocks) ?? false;
}

/** Returns the reads of the name that `definition` declares. Returns null if one is not behind it, and so could lead in a circle. */
function laterReadsOf(module: ParsedModule, definition: SyntaxNode): SyntaxNode[] | null {
  const isNamed = definition.type === "FunctionDeclaration" || definition.type === "VariableDeclarator";
  const reads = isNamed && definition.id ? module.readsOf(definition.id) : null;
  return reads?.every(({ start }) => start >= definition.end) ? reads : null;
}

function returnsNothing(module: ParsedModule, statement: SyntaxNode): boolean {
  if (statement.type === "BlockStatement")
    return statement.body.length === 1 && returnsNothing(module, statement.body[0]);
  return (
    statement.type === "ReturnStatement" && (!statement.argument || isNothing(module, statement.argument))
  );
}

function isNothing(module: ParsedModule, node: SyntaxNode): boolean {
  return ["void 0", "false", "null"].includes(module.textOf(node));
}

function isResult(module: ParsedModule, node: SyntaxNode): boolean {
  const { type } = module.parentOf(node)!;
  return type === "ReturnStatement" || type === "ArrowFunctionExpression";
}

/** Whether the function around `node` disables the step by returning nothing. Other callers could then choose another step. */
function blocksByReturning(module: ParsedModule, node: SyntaxNode): boolean {
  const around = module.ancestorsOf(node).find(isFunction);
  const call = around === undefined ? null : module.parentOf(around);
  if (calls(call, "every")) return blocksStep(module, call!, false);
  return calls(call, "action", "receive", "constraint");
}
