/** Recognizes a call that only tests whether a function throws: `try { append(log, e); return true; } catch { ... }`. */
import type { ParsedModule } from "./parsed-module.ts";
import { isFunction, type NodeOf, partsOf, type SyntaxNode } from "./syntax.ts";

type Call = NodeOf<"CallExpression">;

const isInside = (node: SyntaxNode, outer: SyntaxNode): boolean =>
  outer.start <= node.start && node.end <= outer.end;

/**
 * Whether a call with an unused result is a dry run. It must be in a `try` that has a `catch`. And the function must not
 * continue with the call's arguments, because the author may then expect that the call has updated them.
 */
export function isDryRun(module: ParsedModule, call: Call): boolean {
  const around = module.ancestorsOf(call);
  const attempt = around.find((node) => node.type === "TryStatement");
  if (!attempt?.handler || !isInside(call, attempt.block)) return false;
  const { handler } = attempt;
  const owner = module.ancestorsOf(attempt).find(isFunction) ?? module.program;
  return call.arguments
    .flatMap((given) => usesOfVariablesIn(module, given))
    .filter((use) => use.start >= call.end && isInside(use, owner))
    .every((use) => isInside(use, handler) || isInRepetition(module, use, call));
}

/** Returns all uses of the variables that occur in an expression. */
function usesOfVariablesIn(module: ParsedModule, node: SyntaxNode): SyntaxNode[] {
  if (node.type !== "Identifier") return partsOf(node).flatMap((part) => usesOfVariablesIn(module, part));
  return module.variableOf(node)?.references.map(({ identifier }) => identifier as SyntaxNode) ?? [];
}

/** Whether `use` is in a statement that calls the same function again, as the real run after a dry run does. */
function isInRepetition(module: ParsedModule, use: SyntaxNode, { callee }: Call): boolean {
  const calls = (node: SyntaxNode): boolean =>
    (node.type === "CallExpression" && module.textOf(node.callee) === module.textOf(callee)) ||
    partsOf(node).some(calls);
  return calls(module.ancestorsOf(use).find(({ type }) => /(Statement|Declaration)$/.test(type))!);
}
