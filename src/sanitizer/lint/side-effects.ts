/**
 * Detects whether a spec's functions may observe the order in which they are called, as in `nodes.every((i) => { first
 * ??= i; ... })`. `every` counts as independent of order, but here its callback leaks the order, and the evaluation's
 * reads and results do not show that. So all evaluations of such a spec are audited.
 *
 * A function has a side effect if it changes something that was created outside it. Syntax does not always show whether
 * a call mutates a value or returns a new one (`log.push(entry)` on an Immutable.js List). Such a call counts as a side
 * effect. So does a call that gets a mutable collection, because the callee may fill it. That costs audit time, but changes
 * no verdict.
 */

import { ALWAYS_IN_PLACE, readsSharedOneShot } from "./in-place.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, type NodeOf, rootOf, type SyntaxNode, targetsOf } from "./syntax.ts";

/** Methods that mutate their object, unless it is an Immutable.js collection. */
const CHANGES_ITEMS: ReadonlySet<string> = new Set([
  ...["push", "unshift", "pop", "shift", "splice", "fill", "copyWithin", "next", "append"],
  ...["enqueue", "write", "emit", "exec"],
]);
/** Methods that mutate a native collection. On Immutable.js values and on states, they return a copy instead. */
const CHANGES_MEMBERS: ReadonlySet<string> = new Set(["set", "add", "delete", "clear", "sort", "reverse"]);
/** A function of these objects mutates its first argument if its name matches CHANGING. */
const CHANGERS: ReadonlySet<string> = new Set(["Atomics", "Reflect", "Object"]);
const CHANGING = /^(?:assign|define|delete|set|add|sub|and|or|xor|store|exchange|compareExchange)/;

export const sideEffects: Rule = (module) => ({
  finish() {
    const isNamed = (name: string): boolean => module.found.words.has(name);
    const hasEffects = module.nodes.some(
      (node) =>
        (isFunction(node) ? node.generator : changesOutside(node, module, module.parentOf(node))) &&
        module.isOwn(node) &&
        [node, ...module.ancestorsOf(node)].some(isFunction),
    );
    // Side effects can leak the order of interchangeable ids, or of the members of a split collection.
    if (hasEffects) module.found.recordsCalls = isNamed("scalarset") ? "always" : "ifSplit";
  },
});

function changesOutside(node: SyntaxNode, module: ParsedModule, parent: SyntaxNode | null): boolean {
  switch (node.type) {
    case "Identifier":
      return readsSharedOneShot(module, node);
    case "AssignmentExpression":
      return targetsOf(node.left as SyntaxNode).some((target) => writesOutside(target, module));
    case "UpdateExpression":
      return writesOutside(node.argument as SyntaxNode, module);
    case "UnaryExpression":
      return node.operator === "delete" && writesOutside(node.argument as SyntaxNode, module);
    case "ForOfStatement":
    case "ForInStatement":
      return (
        node.left.type !== "VariableDeclaration" &&
        targetsOf(node.left as SyntaxNode).some((one) => writesOutside(one, module))
      );
    // Exceptions can leak the order of calls too, because the caught value may identify the call that threw.
    case "ThrowStatement":
      return node.argument.type !== "NewExpression";
    case "TryStatement":
      return node.handler?.param != null;
    case "CallExpression":
      return (
        isChangingCall(node, module, parent) ||
        (node.arguments as SyntaxNode[]).some((argument) => isToBeFilled(argument, module))
      );
    default:
      return false;
  }
}

function isChangingCall(
  node: NodeOf<"CallExpression">,
  module: ParsedModule,
  parent: SyntaxNode | null,
): boolean {
  const callee = node.callee as SyntaxNode;
  if (callee.type === "Identifier") return callee.name === "hash";
  if (callee.type !== "MemberExpression") return false;
  const { object } = callee;
  const name = propertyName(callee) ?? "";
  if (name === "hashCode" || name === "hash") return true;
  // Syntax does not show which later calls mutate the collection that these two provide.
  if (name === "asMutable" || name === "withMutations") return true;
  if (ALWAYS_IN_PLACE.test(name)) return mayBeOutside(object, module);
  if (object.type === "Identifier" && CHANGERS.has(object.name)) {
    const [first] = node.arguments as SyntaxNode[];
    return CHANGING.test(name) && first !== undefined && isOutside(first, module);
  }
  const isInPlace =
    // A call used as a statement must mutate its object, because another rule refuses discarded copies.
    parent?.type === "ExpressionStatement" ||
    isMadeInPlace(object, module) ||
    // An array's push() returns a number, so a member access on the result means that the object is immutable.
    (CHANGES_ITEMS.has(name) && parent?.type !== "MemberExpression");
  // A parameter may hold an outside object. So the statement `list.push(x);` is a side effect if `list` is a parameter.
  // The same holds for `list.push(x) - 1`, because only an array returns a number.
  const isNative = parent?.type === "ExpressionStatement" || parent?.type === "BinaryExpression";
  const isShared = isNative ? mayBeOutside : isOutside;
  return (CHANGES_ITEMS.has(name) || CHANGES_MEMBERS.has(name)) && isInPlace && isShared(object, module);
}

/** Whether an argument is a native Map, or a native collection that was created empty. `f([])` does not count, because it is a common default. */
function isToBeFilled(argument: SyntaxNode, module: ParsedModule): boolean {
  const declared = argument.type === "Identifier" ? module.variableOf(argument)?.defs[0] : undefined;
  const made = declared?.type === "Variable" ? (declared.node.init as SyntaxNode | null) : argument;
  if (made?.type === "NewExpression") return made.arguments.length === 0 || isNativeMap(made, module);
  return made !== argument && made?.type === "ArrayExpression" && made.elements.length === 0;
}

function isNativeMap({ callee }: NodeOf<"NewExpression">, module: ParsedModule): boolean {
  return callee.type === "Identifier" && callee.name === "Map" && module.variableOf(callee) === null;
}

function isMadeInPlace(object: SyntaxNode, module: ParsedModule): boolean {
  const root = originOf(object);
  if (root.type !== "Identifier") return false;
  const declared = module.variableOf(root)?.defs[0];
  if (declared?.type === "Variable") return IN_PLACE.has(declared.node.init?.type ?? "");
  return declared?.type === "FunctionName" || declared?.type === "ClassName";
}

function writesOutside(target: SyntaxNode, module: ParsedModule): boolean {
  return target.type === "Identifier" ? isOutside(target, module) : mayBeOutside(target, module);
}

/** Whether an object may have been created outside the innermost function. This includes the function's arguments. */
function mayBeOutside(object: SyntaxNode, module: ParsedModule): boolean {
  return (
    isOutside(object, module) || (originOf(object).type === "Identifier" && !isMadeInPlace(object, module))
  );
}

/** Whether a value was created outside the innermost function. */
function isOutside(target: SyntaxNode, module: ParsedModule): boolean {
  const root = originOf(target);
  if (root.type === "Identifier") return module.isCaptured(root);
  // A literal is created in this function. The origin of any other value is unknown, so it counts as outside.
  return !IN_PLACE.has(root.type) && !isFunction(root) && root.type !== "Literal";
}

/** Like `rootOf`, but also looks into optional chains. */
function originOf(node: SyntaxNode): SyntaxNode {
  const root = rootOf(node);
  return root.type === "ChainExpression" ? originOf(root.expression) : root;
}

const IN_PLACE: ReadonlySet<string> = new Set(["ArrayExpression", "ObjectExpression", "NewExpression"]);
