/**
 * Tells whether functions of a spec may know in which order they were called: `nodes.every((i) => { first ??= i; ...
 * })`. Quantifiers over interchangeable ids read no order, but the functions that they call can remember one, and
 * nothing that a run reads or makes shows it. So all runs of such a spec are audited.
 *
 * A function remembers if it changes something that was made outside of it. The text does not always show whether a
 * value changes in place or a new one is made (`log.push(entry)` of an Immutable.js List). In that case the function
 * counts as one that remembers. That costs the time of an audit, and changes no verdict.
 */

import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, type Node, type NodeOf, targetsOf } from "./syntax.ts";

/** Methods that change a value in place, unless it is one of Immutable.js. */
const CHANGES_ITEMS: ReadonlySet<string> = new Set([
  ...["push", "unshift", "pop", "shift", "splice", "fill", "copyWithin", "next", "append"],
  ...["enqueue", "write", "emit", "exec"],
]);
/** The same. Methods of Immutable.js and of the state that make a new value have these names, too. */
const CHANGES_MEMBERS: ReadonlySet<string> = new Set(["set", "add", "delete", "clear", "sort", "reverse"]);
/** Functions of these objects change their first argument. */
const CHANGERS: ReadonlySet<string> = new Set(["Atomics", "Reflect", "Object"]);
const CHANGING = /^(?:assign|define|delete|set|add|sub|and|or|xor|store|exchange|compareExchange)/;

export const sideEffects: Rule = (module) => ({
  finish() {
    const isNamed = (name: string): boolean => module.found.words.has(name);
    const hasEffects = module.nodes.some(
      (node) =>
        (isFunction(node) ? node.generator : changesOutside(node, module, module.parentOf(node))) &&
        module.isOwn(node) &&
        isInFunction(node, module),
    );
    // The order of calls matters for interchangeable ids, and for the members of a split collection. The syntax does not
    // tell a change of a mutable collection from that of an immutable one.
    if (hasEffects && isNamed("scalarset")) module.found.recordsCalls = "always";
    else if (hasEffects || isNamed("asMutable")) module.found.recordsCalls = "ifSplit";
  },
});

function isInFunction(node: Node | null, module: ParsedModule): boolean {
  return node !== null && (isFunction(node) || isInFunction(module.parentOf(node), module));
}

function changesOutside(node: Node, module: ParsedModule, parent: Node | null): boolean {
  switch (node.type) {
    case "AssignmentExpression":
      return targetsOf(node.left as Node).some((target) => writesOutside(target, module));
    case "UpdateExpression":
      return writesOutside(node.argument as Node, module);
    case "UnaryExpression":
      return node.operator === "delete" && writesOutside(node.argument as Node, module);
    case "ForOfStatement":
    case "ForInStatement":
      return (
        node.left.type !== "VariableDeclaration" &&
        targetsOf(node.left as Node).some((one) => writesOutside(one, module))
      );
    // Code outside that catches an error can tell by it which call threw.
    case "ThrowStatement":
      return node.argument.type !== "NewExpression";
    case "TryStatement":
      return node.handler?.param != null;
    case "CallExpression":
      return isChangingCall(node, module, parent);
    default:
      return false;
  }
}

function isChangingCall(node: NodeOf<"CallExpression">, module: ParsedModule, parent: Node | null): boolean {
  const callee = node.callee as Node;
  if (callee.type === "Identifier") return callee.name === "hash";
  if (callee.type !== "MemberExpression") return false;
  const { object } = callee;
  const name = propertyName(callee) ?? "";
  if (name === "hashCode" || name === "hash") return true;
  if (object.type === "Identifier" && CHANGERS.has(object.name)) {
    const [first] = node.arguments as Node[];
    return CHANGING.test(name) && first !== undefined && isOutside(first, module);
  }
  const isInPlace =
    // A new value that is ignored is refused elsewhere, so this call changes its object.
    parent?.type === "ExpressionStatement" ||
    isMadeInPlace(object, module) ||
    // push() of an array returns a number, which has no members to read.
    (CHANGES_ITEMS.has(name) && parent?.type !== "MemberExpression");
  // The function of withMutations() sets and deletes members of its parameter.
  const isShared =
    parent?.type === "ExpressionStatement" && CHANGES_ITEMS.has(name) ? mayBeOutside : isOutside;
  return (CHANGES_ITEMS.has(name) || CHANGES_MEMBERS.has(name)) && isInPlace && isShared(object, module);
}

function isMadeInPlace(object: Node, module: ParsedModule): boolean {
  const root = rootOf(object);
  if (root.type !== "Identifier") return false;
  const declared = module.variableOf(root)?.defs[0];
  if (declared?.type === "Variable") return IN_PLACE.has(declared.node.init?.type ?? "");
  return declared?.type === "FunctionName" || declared?.type === "ClassName";
}

function writesOutside(target: Node, module: ParsedModule): boolean {
  return target.type === "Identifier" ? isOutside(target, module) : mayBeOutside(target, module);
}

/** Whether an object may be from outside of the innermost function, as one is that a parameter names. */
function mayBeOutside(object: Node, module: ParsedModule): boolean {
  return (
    isOutside(object, module) || (rootOf(object).type === "Identifier" && !isMadeInPlace(object, module))
  );
}

/** Whether a value was made outside of the innermost function. */
function isOutside(target: Node, module: ParsedModule): boolean {
  const root = rootOf(target);
  if (root.type === "Identifier") return module.isCaptured(root);
  // Literals were made in this function. Where the result of a call was made is not known.
  return !IN_PLACE.has(root.type) && !isFunction(root) && root.type !== "Literal";
}

/** Returns the value that an expression starts from: `s` for `s.get(log, i).last()`. */
function rootOf(node: Node): Node {
  switch (node.type) {
    case "ChainExpression":
      return rootOf(node.expression as Node);
    case "MemberExpression":
      return rootOf(node.object as Node);
    case "CallExpression":
      return rootOf(node.callee as Node);
    default:
      return node;
  }
}

const IN_PLACE: ReadonlySet<string> = new Set(["ArrayExpression", "ObjectExpression", "NewExpression"]);
