/**
 * Tells whether functions of a spec may know in which order they were called: `nodes.every((i) => { first ??= i; ...
 * })`. Quantifiers over interchangeable ids read no order, but the functions that they call can remember one, and
 * nothing that a run reads or makes shows it. So all runs of such a spec are audited.
 *
 * A function remembers if it changes something that was made outside of it. The text does not always show whether a
 * value changes in place or a new one is made (`log.push(entry)` of an Immutable.js List). In that case the function
 * counts as one that remembers. That costs the time of an audit, and changes no verdict.
 */

import { type Node, type NodeOf, parseJavaScript, partsOf } from "../../guard/lint/syntax.ts";
import type { IsOwn } from "./module-mistakes.ts";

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

interface Scope {
  /**
   * By the names that are declared here: whether the value is an array, an object or made by `new`, so that it changes
   * in place.
   */
  readonly names: Map<string, boolean>;
  /** Null outside of all functions. */
  readonly outer: Scope | null;
}

/** `text`: a module as esbuild prints it. */
export function hasMemory(text: string, isOwn: IsOwn): boolean {
  const module = parseJavaScript(text);
  const names = new Map<string, boolean>();
  addDeclared(module, names);
  return remembers(module, { names, outer: null }, null, isOwn);
}

/** `parent`: the node that this one is a part of. */
function remembers(node: Node, scope: Scope, parent: Node | null, isOwn: IsOwn): boolean {
  const { start } = node as unknown as { readonly start: number };
  if (scope.outer === null && node.type !== "Program" && !isOwn(start)) return false;
  if (isFunction(node)) {
    const inner: Scope = { names: new Map(), outer: scope };
    for (const one of node.params) addNames(one as Node, false, inner.names);
    if (node.body !== null) addDeclared(node.body as Node, inner.names);
    if (node.generator === true) return true;
    return somePartRemembers(node, inner, isOwn);
  }
  if (scope.outer !== null && changesOutside(node, scope, parent)) return true;
  return somePartRemembers(node, scope, isOwn);
}

function somePartRemembers(node: Node, scope: Scope, isOwn: IsOwn): boolean {
  return partsOf(node).some((part) => !isLeaf(part) && remembers(part, scope, node, isOwn));
}

/** Names and literals have no parts, and neither declare nor change anything. */
function isLeaf({ type }: Node): boolean {
  return type === "Identifier" || type === "Literal";
}

function changesOutside(node: Node, scope: Scope, parent: Node | null): boolean {
  switch (node.type) {
    case "AssignmentExpression":
      return targetsOf(node.left as Node).some((target) => writesOutside(target, scope));
    case "UpdateExpression":
      return writesOutside(node.argument as Node, scope);
    case "UnaryExpression":
      return node.operator === "delete" && writesOutside(node.argument as Node, scope);
    case "ForOfStatement":
    case "ForInStatement":
      return (
        node.left.type !== "VariableDeclaration" &&
        targetsOf(node.left as Node).some((one) => writesOutside(one, scope))
      );
    // Code outside that catches an error can tell by it which call threw.
    case "ThrowStatement":
      return node.argument.type !== "NewExpression";
    case "TryStatement":
      return node.handler?.param != null;
    case "CallExpression":
      return isChangingCall(node, scope, parent);
    default:
      return false;
  }
}

function isChangingCall(node: NodeOf<"CallExpression">, scope: Scope, parent: Node | null): boolean {
  const callee = node.callee as Node;
  if (callee.type === "Identifier") return callee.name === "hash";
  if (callee.type !== "MemberExpression") return false;
  const { object, property } = callee as { readonly object: Node; readonly property: Node };
  const name =
    property.type === "Identifier"
      ? property.name
      : property.type === "Literal"
        ? String(property.value)
        : "";
  if (name === "hashCode" || name === "hash") return true;
  if (object.type === "Identifier" && CHANGERS.has(object.name)) {
    const [first] = node.arguments as Node[];
    return CHANGING.test(name) && first !== undefined && isOutside(first, scope);
  }
  const isInPlace =
    // A new value that is ignored is refused elsewhere, so this call changes its object.
    parent?.type === "ExpressionStatement" ||
    isMadeInPlace(object, scope) ||
    // push() of an array returns a number, which has no members to read.
    (CHANGES_ITEMS.has(name) && parent?.type !== "MemberExpression");
  // The function of withMutations() sets and deletes members of its parameter.
  const isShared =
    parent?.type === "ExpressionStatement" && CHANGES_ITEMS.has(name) ? mayBeOutside : isOutside;
  return (CHANGES_ITEMS.has(name) || CHANGES_MEMBERS.has(name)) && isInPlace && isShared(object, scope);
}

function isMadeInPlace(object: Node, scope: Scope): boolean {
  const root = rootOf(object);
  if (root.type !== "Identifier") return false;
  let at: Scope | null = scope;
  while (at !== null && !at.names.has(root.name)) at = at.outer;
  return at?.names.get(root.name) === true;
}

function writesOutside(target: Node, scope: Scope): boolean {
  return target.type === "Identifier" ? isOutside(target, scope) : mayBeOutside(target, scope);
}

/** Whether an object may be from outside of the innermost function, as one is that a parameter names. */
function mayBeOutside(object: Node, scope: Scope): boolean {
  return isOutside(object, scope) || (rootOf(object).type === "Identifier" && !isMadeInPlace(object, scope));
}

/** Whether a value was made outside of the innermost function. */
function isOutside(target: Node, { names }: Scope): boolean {
  const root = rootOf(target);
  if (root.type === "Identifier") return !names.has(root.name);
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

/** Returns the places that an assignment writes to. */
function targetsOf(pattern: Node): Node[] {
  switch (pattern.type) {
    case "ObjectPattern":
      return pattern.properties.flatMap((one) =>
        targetsOf((one.type === "RestElement" ? one.argument : one.value) as Node),
      );
    case "ArrayPattern":
      return pattern.elements.flatMap((one) => (one === null ? [] : targetsOf(one as Node)));
    case "AssignmentPattern":
      return targetsOf(pattern.left as Node);
    case "RestElement":
      return targetsOf(pattern.argument as Node);
    default:
      return [pattern];
  }
}

type FunctionNode = NodeOf<"FunctionDeclaration" | "FunctionExpression" | "ArrowFunctionExpression">;

const FUNCTIONS: ReadonlySet<string> = new Set([
  "FunctionDeclaration",
  "FunctionExpression",
  "ArrowFunctionExpression",
]);

function isFunction(node: Node): node is FunctionNode {
  return FUNCTIONS.has(node.type);
}

function addNames(pattern: Node, isInPlace: boolean, names: Map<string, boolean>): void {
  for (const target of targetsOf(pattern))
    if (target.type === "Identifier") names.set(target.name, isInPlace);
}

const IN_PLACE: ReadonlySet<string> = new Set(["ArrayExpression", "ObjectExpression", "NewExpression"]);

/** Adds the names that are declared in a function, without those in functions within it. */
function addDeclared(node: Node, names: Map<string, boolean>): void {
  if (node.type === "VariableDeclaration")
    for (const { id, init } of node.declarations)
      addNames(id as Node, init != null && IN_PLACE.has(init.type), names);
  if (node.type === "FunctionDeclaration" || node.type === "ClassDeclaration") {
    if (node.id !== null) names.set(node.id.name, true);
    if (node.type === "FunctionDeclaration") return;
  }
  if (isFunction(node)) return;
  for (const part of partsOf(node)) if (!isLeaf(part)) addDeclared(part, names);
}
