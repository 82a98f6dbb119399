/**
 * Parses the functions of a running spec, and walks syntax trees. Ask the tree about a function, never its text: a
 * pattern also matches inside strings and comments. In a bundle, a function has the edits of the lint rules.
 */
import { type AnyNode, type Options, Parser } from "acorn";
import { specScope } from "../base/spec-scope.ts";
import { unwrapped } from "./doubts.ts";

/** A node of the syntax tree. The `type` of a TypeScript node begins with "TS". */
export type SyntaxNode = AnyNode;
export type NodeOf<Type extends SyntaxNode["type"]> = Extract<SyntaxNode, { readonly type: Type }>;

export type FunctionNode = NodeOf<"FunctionDeclaration" | "FunctionExpression" | "ArrowFunctionExpression">;

const FUNCTIONS: ReadonlySet<string> = new Set([
  "FunctionDeclaration",
  "FunctionExpression",
  "ArrowFunctionExpression",
]);

export function isFunction(node: SyntaxNode): node is FunctionNode {
  return FUNCTIONS.has(node.type);
}

/** A function may use `import.meta`, `super` and the private names of the code around it. */
const OUT_OF_CONTEXT: Options = {
  ecmaVersion: "latest",
  allowImportExportEverywhere: true,
  allowSuperOutsideMethod: true,
  checkPrivateFields: false,
};

export function sourceOfFunction(run: object): string {
  return Function.prototype.toString.call(unwrapped(run));
}

/**
 * Returns a function that answers a question about the tree of a function. The tree is null for a native or bound
 * function. Answers are cached by text, because every evaluation makes new closures.
 */
export function askingTree<Answer>(ask: (tree: FunctionNode | null) => Answer): (run: object) => Answer {
  const answers = specScope.collection(new Map<string, { readonly answer: Answer }>());
  return (run) => {
    const text = sourceOfFunction(run);
    return answers.getOrInsertComputed(text, () => ({ answer: ask(parseFunction(text)) })).answer;
  };
}

function parseFunction(text: string): FunctionNode | null {
  const expression = parseExpression(`(${text})`);
  if (expression !== null) return isFunction(expression) ? expression : null;
  // The text of a method is no expression.
  const holder = parseExpression(`class { ${text} }`);
  const method = holder?.type === "ClassExpression" ? holder.body.body[0] : null;
  return method?.type === "MethodDefinition" ? method.value : null;
}

function parseExpression(text: string): SyntaxNode | null {
  try {
    return Parser.parseExpressionAt(text, 0, OUT_OF_CONTEXT);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/** Returns the children of a node in source order, without type annotations. */
export function partsOf(node: SyntaxNode): SyntaxNode[] {
  const parts: SyntaxNode[] = [];
  const values = Object.values(node);
  // An indexed loop is faster before V8 has optimized it, and this runs for every node whenever a spec is linted.
  for (let at = 0; at < values.length; at++) {
    const value = values[at];
    if (typeof value !== "object") continue;
    if (isPart(value)) parts.push(value);
    else if (Array.isArray(value)) for (const item of value) if (isPart(item)) parts.push(item);
  }
  return parts;
}

function isPart(value: SyntaxNode | null): boolean {
  return typeof value?.type === "string" && !isType(value);
}

const HOLDS_EXPRESSION = /^TS(?:As|Satisfies|NonNull|Instantiation)Expression$|^TSTypeAssertion$/;

function isType({ type }: SyntaxNode): boolean {
  return type.startsWith("TS") && !HOLDS_EXPRESSION.test(type);
}

/** Returns the variables and members that an assignment to `pattern` writes. */
export function targetsOf(pattern: SyntaxNode): SyntaxNode[] {
  switch (pattern.type) {
    case "ObjectPattern":
      return pattern.properties.flatMap((one) =>
        targetsOf((one.type === "RestElement" ? one.argument : one.value) as SyntaxNode),
      );
    case "ArrayPattern":
      return pattern.elements.flatMap((one) => (one === null ? [] : targetsOf(one as SyntaxNode)));
    case "AssignmentPattern":
      return targetsOf(pattern.left as SyntaxNode);
    case "RestElement":
      return targetsOf(pattern.argument as SyntaxNode);
    default:
      return [pattern];
  }
}

/** Whether `node` or a part of it passes `test`. Does not look into nested functions. */
export function hasPart(node: SyntaxNode, test: (part: SyntaxNode) => boolean): boolean {
  return test(node) || partsOf(node).some((part) => !isFunction(part) && hasPart(part, test));
}

export const returnsValue = (node: SyntaxNode): boolean =>
  node.type === "ReturnStatement" && node.argument != null;

/** Returns a node and all nodes below it, also those of nested functions. */
export function nodesOf(node: SyntaxNode): SyntaxNode[] {
  return [node, ...partsOf(node).flatMap(nodesOf)];
}

/** Returns the expressions that a function itself returns or yields. */
export function resultsOf({ body }: FunctionNode): SyntaxNode[] {
  const resultsIn = (node: SyntaxNode): SyntaxNode[] => {
    if (node.type === "ReturnStatement" || node.type === "YieldExpression")
      return node.argument ? [node.argument] : [];
    return isFunction(node) ? [] : partsOf(node).flatMap(resultsIn);
  };
  return body.type === "BlockStatement" ? resultsIn(body) : [body];
}

/** Returns the identifiers in `node` that may mean the variable `name` of the scope around it. */
export function usesOf(name: string, node: SyntaxNode): SyntaxNode[] {
  if (node.type === "Identifier") return node.name === name ? [node] : [];
  if (node.type === "MemberExpression" && !node.computed) return usesOf(name, node.object);
  if (node.type === "Property" && !node.computed) return usesOf(name, node.value);
  if (isFunction(node) && hasParameter(node, name)) return [];
  return partsOf(node).flatMap((part) => usesOf(name, part));
}

function hasParameter({ type, params }: FunctionNode, name: string): boolean {
  if (name === "arguments") return type !== "ArrowFunctionExpression";
  return params.flatMap(targetsOf).some((one) => one.type === "Identifier" && one.name === name);
}

/** Whether a function reads its own `arguments`. */
export function readsArguments(tree: FunctionNode): boolean {
  return (
    hasParameter(tree, "arguments") && partsOf(tree).some((part) => usesOf("arguments", part).length > 0)
  );
}

/** Returns the name of the method that a node calls, and its object; null if the node is no such call. */
export function methodCallOf(
  node: SyntaxNode,
): { readonly name: string; readonly object: SyntaxNode } | null {
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return null;
  const { object, property, computed } = node.callee;
  if (property.type === "Literal") return { name: String(property.value), object };
  return property.type === "Identifier" && !computed ? { name: property.name, object } : null;
}
