/**
 * Finds the statements that change a helper after its declaration, such as `limit += 1`. They are part of its code, because
 * a property that reads the helper depends on them.
 */
import { ALWAYS_IN_PLACE } from "../../sanitizer/lint/in-place.ts";
import type { ParsedModule } from "../../sanitizer/lint/parsed-module.ts";
import { partsOf, type SyntaxNode } from "../../sanitizer/lint/syntax.ts";

const CHANGING_METHOD = /^(set|add|delete|clear|push|pop|shift|unshift|splice|sort|reverse|fill)$/;

export interface Helper {
  readonly name: string;
  /** A variable's declarator, a function or a class. */
  readonly node: SyntaxNode & { readonly id?: SyntaxNode | null };
}

/** `hasDeclaration` says whether a node contains an action, a property or the like. */
export function laterWrites(
  module: ParsedModule,
  helpers: readonly Helper[],
  hasDeclaration: (node: SyntaxNode) => boolean,
): { readonly name: string; readonly text: string }[] {
  const byVariable = new Map(helpers.map((one) => [module.variableOf(one.node.id!), one]));
  const byNode = new Map<SyntaxNode, Helper>(helpers.map((one) => [one.node, one]));
  byVariable.delete(null);
  return module.nodes.flatMap((node) => {
    const target = targetOf(module, node);
    const changed = target && byVariable.get(module.variableOf(rootOf(target)));
    if (!changed || (isPlainCall(node) && writesNothing(module, changed.node))) return [];
    const around = [node, ...module.ancestorsOf(node)];
    const writer = around.flatMap((one) => byNode.get(one) ?? []).at(0);
    // A helper that only calls another one has not changed it.
    if (writer !== undefined)
      return writer === changed || isPlainCall(node) ? [] : { name: changed.name, text: writer.name };
    const outer = around.findIndex(hasDeclaration);
    const isInDeclaration = outer >= 0 && around[outer].type === "CallExpression";
    return isInDeclaration ? [] : { name: changed.name, text: module.textOf(around.at(outer - 1)!) };
  });
}

/** Returns the expression that a node may change. A function that is called only for its effect may change anything that it names. */
function targetOf(module: ParsedModule, node: SyntaxNode): SyntaxNode | null {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression") return node.argument;
  if (node.type !== "CallExpression" || module.parentOf(node)?.type !== "ExpressionStatement") return null;
  const { callee } = node;
  if (callee.type !== "MemberExpression") return callee;
  if (module.textOf(callee) === "Object.assign") return node.arguments[0] ?? null;
  const method = module.textOf(callee.property);
  return CHANGING_METHOD.test(method) || ALWAYS_IN_PLACE.test(method) ? callee.object : null;
}

/** Whether a helper is a function without a statement that could change a variable. */
function writesNothing(module: ParsedModule, helper: SyntaxNode): boolean {
  const writes = (node: SyntaxNode): boolean => targetOf(module, node) !== null || partsOf(node).some(writes);
  return helper.type === "FunctionDeclaration" && !writes(helper);
}

function rootOf(node: SyntaxNode): SyntaxNode {
  return node.type === "MemberExpression" ? rootOf(node.object) : node;
}

function isPlainCall(node: SyntaxNode): boolean {
  return node.type === "CallExpression" && node.callee.type === "Identifier";
}
