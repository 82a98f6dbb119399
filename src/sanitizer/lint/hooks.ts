/** Helpers for the rules that insert calls of sanitizer/runtime into a bundle. */
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import { lastOptionalLink, type NodeOf, type SyntaxNode } from "./syntax.ts";

/** The name under which a bundle imports sanitizer/runtime/index.ts. */
export const RUNTIME = "__dscheck";

/** The member expressions whose `.` has become `?.`. Several rules may wrap one object. */
const madeOptional = new WeakSet<SyntaxNode>();

/**
 * Rewrites `object.member` as `hook(object).member`. The hook must return a nullish object unchanged.
 * `argument` is the text of a second argument of the hook.
 */
export function wrapObjectOf(
  module: ParsedModule,
  node: NodeOf<"MemberExpression">,
  hook: string,
  argument?: string,
): void {
  if (node.object.type === "Super") return;
  const { edits } = module;
  const end = argument === undefined ? ")" : `, ${argument})`;
  const dot = tokenAfter(module, node.object.end);
  const object = { start: node.start, end: dot };
  const link = node.optional ? null : lastOptionalLink(node.object);
  // Wrapping `a?.b` in `a?.b.includes(x)` ends the optional chain, so `.includes` must become `?.includes`.
  // The original throws a TypeError if `a` exists but `a.b` does not. `linked` still throws that error.
  if (link !== null && !madeOptional.has(node)) {
    madeOptional.add(node);
    edits.replace({ start: dot, end: dot + 1 }, node.computed ? "?.[" : "?.");
  }
  if (link?.type !== "MemberExpression") return edits.wrap(object, `${RUNTIME}.${hook}(`, end);
  const base = `__base${node.property.start}`;
  const name = JSON.stringify(propertyName(node) ?? module.textOf(node.property));
  edits.wrap(object, `${RUNTIME}.${hook}(${RUNTIME}.linked(`, `, ${base}, ${name})${end}`);
  edits.wrap(link.object, `(${base} = (`, "))");
  declareTemporary(module, base);
}

/**
 * Declares a variable of the module for inserted code. It is emptied after the job: Node.js never unloads a module, and
 * a proxy in the variable would keep the memory of the whole search, so that the thread could take no further job.
 */
export function declareTemporary({ edits }: ParsedModule, name: string): void {
  edits.append(`var ${name}; ${RUNTIME}.afterJob(() => { ${name} = null; });`);
}

export function isWritten(module: ParsedModule, node: SyntaxNode): boolean {
  const parent = module.parentOf(node)!;
  if (parent.type === "Property") return module.parentOf(parent)!.type === "ObjectPattern";
  if (parent.type === "UnaryExpression") return parent.operator === "delete";
  if (parent.type === "AssignmentExpression" || parent.type === "AssignmentPattern")
    return parent.left === node;
  return ["UpdateExpression", "ArrayPattern", "RestElement"].includes(parent.type);
}

/** Returns the offset of the next token after an expression, skipping its closing parentheses and comments. */
export function tokenAfter({ text, comments }: ParsedModule, from: number): number {
  let at = from;
  while (text[at] === "/" || ") \n\t\r".includes(text[at]))
    at = text[at] === "/" ? comments.find(({ start }) => start === at)!.end : at + 1;
  return at;
}
