/** Parses JavaScript, and has helpers for the syntax tree. */
import { type AnyNode, type Comment, Parser } from "acorn";

export type { Comment };

/** A node of the syntax tree. The `type` of a TypeScript node begins with "TS". */
export type Node = AnyNode;
export type NodeOf<Type extends Node["type"]> = Extract<Node, { readonly type: Type }>;

/** Parses the JavaScript of a bundle, and appends its comments to `comments`. */
export function parseJavaScript(source: string, comments: Comment[] = []): NodeOf<"Program"> {
  // eslint-scope needs the ranges.
  return Parser.parse(source, {
    sourceType: "module",
    ecmaVersion: "latest",
    ranges: true,
    onComment: comments,
  });
}

export interface Token {
  /** `name`, `string`, a keyword, or the punctuation itself. */
  readonly label: string;
  readonly value: unknown;
}

/** Returns the tokens of TypeScript source. Skips comments, and characters that JavaScript lacks, such as `@`. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  for (let rest = source; ; ) {
    const scanner = Parser.tokenizer(rest, { sourceType: "module", ecmaVersion: "latest" });
    try {
      for (const token of scanner) {
        const value: unknown = Reflect.get(token, "value");
        const followsOperand = ["name", "privateId", ")", "]"].includes(tokens.at(-1)?.label ?? "");
        // After the `!` of `a! / 2` the scanner would expect a regular expression.
        if (value === "!" && followsOperand && rest[token.start - 1] !== " ")
          Reflect.set(scanner, "exprAllowed", false);
        tokens.push({ label: token.type.label, value });
      }
      return tokens;
    } catch (error) {
      if (!(error instanceof SyntaxError && "pos" in error)) throw error;
      rest = rest.slice(Number(error.pos) + 1);
    }
  }
}

/** Returns the children of a node in source order, without type annotations. */
export function partsOf(node: Node): Node[] {
  const parts: Node[] = [];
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

function isPart(value: Node | null): boolean {
  return typeof value?.type === "string" && !isType(value);
}

const HOLDS_EXPRESSION = /^TS(?:As|Satisfies|NonNull|Instantiation)Expression$|^TSTypeAssertion$/;

function isType({ type }: Node): boolean {
  return type.startsWith("TS") && !HOLDS_EXPRESSION.test(type);
}

/** Returns the variables and members that an assignment to `pattern` writes. */
export function targetsOf(pattern: Node): Node[] {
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

/** Returns the object of a member expression or the callee of a call; null for other nodes. */
export function innerOf(node: Node): Node | null {
  return node.type === "MemberExpression" ? node.object : node.type === "CallExpression" ? node.callee : null;
}

/** Returns the value that an expression starts from: `s` for `s.get(log).size`. */
export function rootOf(node: Node): Node {
  const inner = innerOf(node);
  return inner === null ? node : rootOf(inner);
}

/** Returns the member expression or call with the last `?.` of a chain, or null if there is no `?.`. */
export function lastOptionalLink(node: Node): Node | null {
  const inner = innerOf(node);
  return inner && ("optional" in node && node.optional ? node : lastOptionalLink(inner));
}

export type FunctionNode = NodeOf<"FunctionDeclaration" | "FunctionExpression" | "ArrowFunctionExpression">;

const FUNCTIONS: ReadonlySet<string> = new Set([
  "FunctionDeclaration",
  "FunctionExpression",
  "ArrowFunctionExpression",
]);

export function isFunction(node: Node): node is FunctionNode {
  return FUNCTIONS.has(node.type);
}

/** The types of the expressions whose value is a primitive or a regular expression. */
export const PRIMITIVE = /^((Template)?Literal|(Unary|Binary|Update)Expression)$/;

/** Whether `node` or a part of it passes `test`. Does not look into nested functions. */
export function hasPart(node: Node, test: (part: Node) => boolean): boolean {
  return test(node) || partsOf(node).some((part) => !isFunction(part) && hasPart(part, test));
}

export const returnsValue = (node: Node): boolean => node.type === "ReturnStatement" && node.argument != null;
