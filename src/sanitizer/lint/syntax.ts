/** Parses JavaScript, and has helpers for the syntax tree. */
import { type Comment, Parser } from "acorn";
import type { NodeOf, SyntaxNode } from "../../spec/syntax-tree.ts";

export type { FunctionNode, NodeOf, SyntaxNode } from "../../spec/syntax-tree.ts";
export { hasPart, isFunction, partsOf, returnsValue, targetsOf } from "../../spec/syntax-tree.ts";
export type { Comment };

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

export interface JavaScriptToken {
  /** `name`, `string`, a keyword, or the punctuation itself. */
  readonly label: string;
  readonly value: unknown;
}

/** Returns the tokens of TypeScript source. Skips comments, and characters that JavaScript lacks, such as `@`. */
export function tokensOf(source: string): JavaScriptToken[] {
  const tokens: JavaScriptToken[] = [];
  for (let rest = source; ;) {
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

/** Returns the object of a member expression or the callee of a call; null for other nodes. */
export function innerOf(node: SyntaxNode): SyntaxNode | null {
  return node.type === "MemberExpression" ? node.object : node.type === "CallExpression" ? node.callee : null;
}

/** Returns the value that an expression starts from: `s` for `s.get(log).size`. */
export function rootOf(node: SyntaxNode): SyntaxNode {
  const inner = innerOf(node);
  return inner === null ? node : rootOf(inner);
}

/** Returns the member expression or call with the last `?.` of a chain, or null if there is no `?.`. */
export function lastOptionalLink(node: SyntaxNode): SyntaxNode | null {
  const inner = innerOf(node);
  return inner && ("optional" in node && node.optional ? node : lastOptionalLink(inner));
}

/** The types of the expressions whose value is a primitive or a regular expression. */
export const PRIMITIVE = /^((Template)?Literal|(Unary|Binary|Update)Expression)$/;
