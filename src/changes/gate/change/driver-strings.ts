/**
 * Recognizes the strings that name the programs of a driver. These programs are under test, so an edit of
 * them weakens nothing.
 *
 * The rule: the string is used only for the option `driver`, and the code of that option opens no file. The
 * analysis follows variables and functions. Any use that it does not understand makes the file a data file.
 */
import { OWN_URLS } from "../../../check/load/compile.ts";
import type { SpecCode } from "../../../sanitizer/limits/only-limit.ts";
import { keyName, type ParsedModule, propertyName } from "../../../sanitizer/lint/parsed-module.ts";
import { partsOf, type SyntaxNode, targetsOf } from "../../../sanitizer/lint/syntax.ts";

/** A use is harmless if it only tests that the file exists, or is a part of an error. */
type Use = "driver" | "harmless" | "other";

const FILE_MODULE = /^(node:)?fs(\/promises)?$/;

export function isOnlyForDriver(code: SpecCode, string: SyntaxNode): boolean {
  const { module } = code;
  const hasDriver = module.nodes.some((node) => node.type === "Identifier" && node.name === "implementation");
  if (!hasDriver) return false;
  const uses = usesOf(module, string, (node, parent) => {
    if (parent.type === "ThrowStatement") return ["harmless"];
    if (parent.type === "CallExpression" && isExistsSync(module, parent.callee)) return ["harmless"];
    if (parent.type !== "Property" || keyName(parent.key, parent.computed) !== "driver") return null;
    return mayOpenFiles(module, node) ? ["other"] : usesOfOptions(code, parent);
  });
  return uses.includes("driver") && !uses.includes("other");
}

/** Any object may have a field `driver`. It is the option only if dscheck alone gets the object. */
function usesOfOptions(code: SpecCode, field: SyntaxNode): Use[] {
  return usesOf(code.module, field, (node, parent) => {
    if (parent.type === "AssignmentExpression") return ["other"];
    const isCall = parent.type === "CallExpression" || parent.type === "NewExpression";
    if (!isCall || parent.callee === node) return null;
    return [isOfDscheck(code, parent.callee) ? "driver" : "other"];
  });
}

/**
 * Follows a value to the code around it, and from a declaration to each reference. `endAt` returns null
 * where the value flows on into `parent`.
 */
function usesOf(
  module: ParsedModule,
  start: SyntaxNode,
  endAt: (node: SyntaxNode, parent: SyntaxNode) => Use[] | null,
): Use[] {
  const uses: Use[] = [];
  const reached = new Set([start]);
  for (const node of reached) {
    const parent = module.parentOf(node);
    const ends = parent === null ? ["other" as const] : endAt(node, parent);
    const next = ends === null ? (referencesTo(module, parent!) ?? [parent!]) : [];
    // A declaration without references exists only for its effects.
    if (next.length === 0) uses.push(...(ends ?? ["other" as const]));
    for (const one of next) reached.add(one);
  }
  return uses;
}

/** Returns the code that reads the names of a declaration; null for any other node. */
function referencesTo(module: ParsedModule, node: SyntaxNode): SyntaxNode[] | null {
  if (node.type !== "VariableDeclarator" && node.type !== "FunctionDeclaration") return null;
  if (node.id === null) return null;
  const variables = targetsOf(node.id).flatMap((name) => module.variableOf(name) ?? []);
  return variables.flatMap(({ references }) =>
    references.flatMap((reference) => (reference.isRead() ? (reference.identifier as SyntaxNode) : [])),
  );
}

/** Whether an expression uses `node:fs`, or needs a declaration that does. */
function mayOpenFiles(module: ParsedModule, expression: SyntaxNode): boolean {
  const reached = new Set([expression]);
  for (const node of reached) {
    const source = node.type === "Literal" ? node.value : module.importOf(node)?.from;
    if (isExistsSync(module, node)) continue;
    if (FILE_MODULE.test(String(source))) return true;
    // The declaration of a parameter is its whole function, which is no part of the expression.
    const definitions = module.variableOf(node)?.defs.filter(({ type }) => type !== "Parameter") ?? [];
    const declarations = definitions.map((definition) => definition.node as SyntaxNode);
    for (const next of [...partsOf(node), ...declarations]) reached.add(next);
  }
  return false;
}

function isExistsSync(module: ParsedModule, node: SyntaxNode): boolean {
  return (module.importOf(node)?.name ?? propertyName(node)) === "existsSync";
}

/** A bundle imports dscheck by its URL, and contains the code of the packaged specs. */
function isOfDscheck({ module, isTrusted }: SpecCode, callee: SyntaxNode): boolean {
  if (propertyName(callee) === "implementation") return true;
  const declared = module.declaredValueOf(callee);
  return declared === null ? OWN_URLS.includes(module.importOf(callee)?.from ?? "") : isTrusted(declared);
}
