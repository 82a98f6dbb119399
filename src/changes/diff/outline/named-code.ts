/** Finds the code of a declaration that gets its name and function from a table or a wrapper. Its own call has only variables. */

import { parseJavaScript, partsOf, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";

/** Returns, for each name, the entries of tables and the calls that have this name beside other code. */
export function codeBesideNames(text: string): Map<string, string[]> {
  const found = new Map<string, string[]>();
  const visit = (node: SyntaxNode): void => {
    for (const name of namesIn(node)) found.getOrInsert(name, []).push(text.slice(node.start, node.end));
    for (const part of partsOf(node)) visit(part);
  };
  visit(parseJavaScript(text));
  return found;
}

function namesIn(node: SyntaxNode): string[] {
  switch (node.type) {
    case "Property":
      return node.key.type === "Identifier" ? [node.key.name] : stringsAmong([node.key, node.value]);
    case "CallExpression":
      return stringsAmong(node.arguments);
    case "ArrayExpression":
      return stringsAmong(node.elements);
    case "ObjectExpression":
      return stringsAmong(node.properties.map((one) => (one.type === "Property" ? one.value : one)));
    default:
      return [];
  }
}

/** A plain list of names, as in `m.guarantees`, has no code. */
function stringsAmong(parts: readonly (SyntaxNode | null)[]): string[] {
  if (parts.every((part) => part?.type === "Literal")) return [];
  return parts.flatMap((part) =>
    part?.type === "Literal" && typeof part.value === "string" ? part.value : [],
  );
}
