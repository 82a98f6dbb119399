/**
 * Collects names that a spec treats as optional, source locations of field names, imports with computed names, and
 * calls that pass `undefined` explicitly. The engine consults those calls when an evaluation stores `undefined`.
 */
import { ASSERT_CALL, CRASH_OUTCOME } from "../../spec/source-facts.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, rootOf, type SyntaxNode } from "./syntax.ts";

/** These globals read data that no hash covers, and need no import. */
const READING_GLOBALS: readonly (string | null)[] = ["fetch", "WebSocket", "localStorage"];

export const names: Rule = (module) => {
  const { optionalNames, words, computedImports, callsWithUndefined } = module.found;
  const noteWord = (word: string | null, node: SyntaxNode): void => {
    if (word === null) return;
    const known = words.get(word);
    if (known === undefined || (!module.isOwn(known) && module.isOwn(node))) words.set(word, node);
  };
  const noteOptional = (name: string | null, node: SyntaxNode): void => {
    if (name !== null && module.isOwn(node)) optionalNames.add(name);
  };
  const noteReader = (node: SyntaxNode): void => {
    if (READING_GLOBALS.includes(module.globalNameOf(node)) && module.isOwn(node))
      computedImports.add(module.fileOf(node)!.path!);
  };
  return {
    Identifier: noteReader,
    MemberExpression(node) {
      noteReader(node);
      const name = propertyName(node);
      noteWord(name, node.property);
      if ((name === "loadEnvFile" || name === "getBuiltinModule") && module.isOwn(node))
        computedImports.add(module.fileOf(node)!.path!);
    },
    CallExpression({ callee, arguments: [first] }) {
      const name = callee.type === "MemberExpression" ? propertyName(callee) : keyName(callee, false);
      // esbuild may append a number to a name.
      if (/^byzantineQuorum\d*$/.test(name ?? "")) noteWord("byzantineQuorum()", callee);
      if (name === "asFault" && first && keyName(first, true) === "crash") noteWord(CRASH_OUTCOME, callee);
      if (isAssert(module, callee, name) && mayRunInSearch(module, callee)) noteWord(ASSERT_CALL, callee);
    },
    BinaryExpression({ operator, right }) {
      if (operator === "instanceof") noteWord(`instanceof ${module.textOf(right)}`, right);
    },
    ImportSpecifier(node) {
      if (keyName(node.imported, false) === "loadEnvFile" && module.isOwn(node))
        computedImports.add(module.fileOf(node)!.path!);
    },
    Property({ key, computed, value }) {
      const name = keyName(key, computed);
      noteWord(name, key);
      if (name === "type" && value.type === "Literal" && typeof value.value === "string")
        noteWord(`type: ${JSON.stringify(value.value)}`, key);
      // A default value makes a name optional: const { slow = false } = p
      if (value.type === "AssignmentPattern") noteOptional(name, key);
    },
    // `p.slow ?? false` makes a name optional, but `log.last()?.term ?? 0` does not.
    LogicalExpression({ operator, left }) {
      if (operator === "??" && left.type === "MemberExpression" && left.object.type === "Identifier")
        noteOptional(propertyName(left), left);
    },
    // esbuild prints `undefined` as `void 0`.
    UnaryExpression(node) {
      for (const at of node.operator === "void" ? module.ancestorsOf(node) : [])
        if (at.type === "CallExpression" && at.callee.end <= node.start) callsWithUndefined.add(at);
    },
    ImportExpression(node) {
      if (keyName(node.source, true) === null && module.isOwn(node))
        computedImports.add(module.fileOf(node)!.path!);
    },
  };
};

/** Matches the `assert` of dscheck, and the assertions of Node.js. */
function isAssert(module: ParsedModule, callee: SyntaxNode, name: string | null): boolean {
  const imported = module.importOf(rootOf(callee));
  if (imported !== null && /^(node:)?assert(\/strict)?$/.test(imported.from)) return true;
  return /^assert\d*$/.test(imported?.name ?? name ?? "");
}

/** False at the top level and directly in `model()`, because that code runs before the search. */
function mayRunInSearch(module: ParsedModule, node: SyntaxNode): boolean {
  const enclosing = module.ancestorsOf(node).find(isFunction);
  if (enclosing === undefined) return false;
  const owner = module.parentOf(enclosing)!;
  return owner.type !== "Property" || keyName(owner.key, owner.computed) !== "model";
}
