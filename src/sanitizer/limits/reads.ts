/** Finds the expressions of a bundle that read a variable, a field or a parameter of the spec. */
import { keyName, type ParsedModule, propertyName } from "../lint/parsed-module.ts";
import { isFunction, type NodeOf, type SyntaxNode } from "../lint/syntax.ts";
import { argumentOf, calls } from "./calls.ts";

/** Returns the reads of a field of any object. A string with its name counts too, because it may become a key. */
export function readsOfField(module: ParsedModule, field: string): SyntaxNode[] {
  return module.nodes.flatMap((node): SyntaxNode[] => {
    if (node.type === "MemberExpression") return propertyName(node) === field ? [node] : [];
    if (node.type === "ObjectPattern") return readsInPattern(module, node, field);
    return node.type === "Literal" && node.value === field && mayBecomeKey(module, node) ? [node] : [];
  });
}

export function readsInPattern(
  module: ParsedModule,
  pattern: NodeOf<"ObjectPattern">,
  field: string,
): SyntaxNode[] {
  return pattern.properties.flatMap((one) => {
    if (one.type !== "Property" || keyName(one.key, one.computed) !== field) return [];
    const target = one.value.type === "AssignmentPattern" ? one.value.left : one.value;
    return module.readsOf(target) ?? [one];
  });
}

/** The first argument of a method is usually the name of a declaration. A literal key is a read by itself. */
function mayBecomeKey(module: ParsedModule, text: SyntaxNode): boolean {
  const parent = module.parentOf(text)!;
  if (parent.type === "MemberExpression" || (parent.type === "Property" && parent.key === text)) return false;
  const isName = parent.type === "CallExpression" && parent.callee.type === "MemberExpression";
  return !isName || argumentOf(parent, 0) !== text || calls(parent, "get");
}

/**
 * Returns the reads of a parameter. If `model(m, p)` passes `p` on, every field of that name counts. Otherwise a node's
 * record may have such a field too, as an acceptor has `maxBallot`.
 */
export function readsOfParameter(module: ParsedModule, name: string): SyntaxNode[] {
  const models = module.nodes.filter(
    (node): node is NodeOf<"Property"> =>
      node.type === "Property" && keyName(node.key, node.computed) === "model",
  );
  const [only] = models.length === 1 ? models : [];
  const values = only && isFunction(only.value) ? only.value.params[1] : undefined;
  return (values && readsThrough(module, values, name)) ?? readsOfField(module, name);
}

/** Returns the reads of a field through the variable or pattern `target`, or null if other code may get the object. */
function readsThrough(module: ParsedModule, target: SyntaxNode, field: string): SyntaxNode[] | null {
  if (target.type === "ObjectPattern") {
    const isPlain = target.properties.every((one) => one.type === "Property" && !one.computed);
    return isPlain ? readsInPattern(module, target, field) : null;
  }
  const found = module.readsOf(target)?.map((read) => {
    const parent = module.parentOf(read)!;
    if (parent.type === "VariableDeclarator")
      return parent.id.type === "ObjectPattern" ? readsThrough(module, parent.id, field) : null;
    const name = propertyName(parent);
    if (name === null) return null;
    return name === field ? [parent] : [];
  });
  return found?.every((reads) => reads !== null) ? found.flat() : null;
}
