/** Recognizes the calls of a spec by the name of their method. */
import { propertyName } from "../lint/parsed-module.ts";
import type { Node } from "../lint/syntax.ts";

export function calls(node: Node | null, ...methods: readonly string[]): boolean {
  return node?.type === "CallExpression" && methods.includes(propertyName(node.callee) ?? "");
}

export function argumentOf(call: Node | null, at: number): Node | null {
  return call?.type === "CallExpression" ? (call.arguments[at] ?? null) : null;
}

export function declaresLimit(node: Node | null): boolean {
  return calls(node, "bound", "budget", "faultBudget");
}
