/** Recognizes the calls of a spec by the name of their method. */
import { propertyName } from "../lint/parsed-module.ts";
import type { SyntaxNode } from "../lint/syntax.ts";

export function calls(node: SyntaxNode | null, ...methods: readonly string[]): boolean {
  return node?.type === "CallExpression" && methods.includes(propertyName(node.callee) ?? "");
}

export function argumentOf(call: SyntaxNode | null, at: number): SyntaxNode | null {
  return call?.type === "CallExpression" ? (call.arguments[at] ?? null) : null;
}

export function declaresLimit(node: SyntaxNode | null): boolean {
  return calls(node, "bound", "budget", "faultBudget");
}
