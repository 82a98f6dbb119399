/** Shows the author of a spec a line with a plain object or array, rewritten with `value()` or `List()`. */
import { readFileSync } from "node:fs";
import type { Place } from "../../engine/step/trace.ts";
import { partsOf, type SyntaxNode } from "../../sanitizer/lint/syntax.ts";
import { parse } from "./typescript-syntax.ts";

/** Functions that accept a literal and store its contents. Record types, List, Set and Map begin with a capital. */
const CONVERTING = /^(?:[A-Z].*|value|changed|merge|send(?:Once|IfNew)?|record|apply|call|returns)$/;
/** Functions that store their arguments, or what their callback returns. */
const STORING = /^(?:set|update|add|push|unshift|map|anyOf|cell|history|change)$/;
/** Functions that store only the argument at this position. */
const STORED_AT = new Map(Object.entries({ perNode: 2, perPair: 2, setIn: 1, updateIn: 1 }));

const allIn = (node: SyntaxNode): SyntaxNode[] => [node, ...partsOf(node).flatMap(allIn)];
const nameIn = (callee: SyntaxNode): SyntaxNode =>
  callee.type === "MemberExpression" ? callee.property : callee;
const testOf = (node: SyntaxNode): SyntaxNode | undefined =>
  node.type === "LogicalExpression" && node.operator === "&&"
    ? node.left
    : (node as { test?: SyntaxNode }).test;

/** Returns advice about the call at `place`; "" if its literals are not in the file, as when a package made them. */
export function rewrittenLine({ file, line, column }: Place): string {
  let source: string;
  let nodes: SyntaxNode[];
  try {
    source = readFileSync(file, "utf8");
    nodes = allIn(parse(source));
  } catch {
    // The refusal must not be lost if the file has changed, or has syntax that only the bundler knows.
    return "";
  }
  const text = ({ start, end }: SyntaxNode): string => source.slice(start, end);
  const literals: SyntaxNode[] = [];
  const seen = new Set<SyntaxNode>();
  /** `free` is the number of nested levels at which a literal is allowed, such as 2 in `Map([[key, value]])`. */
  const visit = (node: SyntaxNode | null | undefined, free: number): void => {
    if (node == null || seen.has(node)) return;
    seen.add(node);
    if (node.type === "ObjectExpression" || node.type === "ArrayExpression") {
      if (free <= 0) literals.push(node);
      if (node.type === "ArrayExpression") for (const item of node.elements) visit(item, free - 1);
      else for (const field of node.properties) if (field.type === "Property") visit(field.value, 0);
    } else if (node.type === "CallExpression") {
      const name = text(nameIn(node.callee));
      const converts = CONVERTING.test(name) ? (/^(?:Map|OrderedMap|send.*)$/.test(name) ? 2 : 1) : 0;
      for (const [at, given] of node.arguments.entries())
        if (converts > 0 || STORING.test(name) || STORED_AT.get(name) === at)
          visit(given, name === "map" ? free : converts);
      // The items that `map` reads are not stored.
      visit(partsOf(node.callee)[0] ?? node.callee, name === "map" && free > 0 ? Infinity : free);
    } else if (node.type === "Identifier") {
      const declared = nodes.filter((one) => one.type === "VariableDeclarator" && text(one.id) === node.name);
      if (declared.length === 1) visit(partsOf(declared[0])[1], free);
    } else if (node.type === "ArrowFunctionExpression") visit(node.body, free);
    else if (/^(?:Conditional|Logical|TS\w+)Expression$|^(?:Block|If|Return)Statement$/.test(node.type))
      for (const part of partsOf(node)) if (part !== testOf(node)) visit(part, free);
  };
  const isThere = ({ loc }: SyntaxNode): boolean =>
    loc!.start.line === line && loc!.start.column === column - 1;
  const call = nodes.find((node) => node.type === "CallExpression" && isThere(nameIn(node.callee)));
  visit(call, 0);
  const [first] = literals;
  // A type assertion, as in `[] as Node[]`, would have to change too.
  const isCast = (node: SyntaxNode): boolean =>
    node.type.startsWith("TS") && literals.includes(partsOf(node)[0]);
  if (first === undefined || nodes.some(isCast)) return "";
  const [from, to] = [source.lastIndexOf("\n", first.start) + 1, `${source}\n`.indexOf("\n", first.end)];
  const characters = source.slice(from, to).split("");
  for (const { type, start, end } of literals.filter(({ start, end }) => start >= from && end <= to)) {
    characters[start - from] = type === "ArrayExpression" ? "List([" : "value({";
    characters[end - from - 1] += ")";
  }
  const code = characters.join("").replaceAll(/\s\/\/.*/g, "");
  return `. Write line ${first.loc!.start.line} as \`${code.trim().replaceAll(/\s+/g, " ")}\``;
}
