/**
 * Finds the state variables that no code can write: every use of the handle is the first argument of `get`. A search cannot
 * tell this, because a correct spec may write a variable only on a failure that never happens.
 */
import { onlyRead } from "../../spec/source-facts.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { Node } from "./syntax.ts";

const DECLARING: readonly unknown[] = ["cell", "perNode", "history"];

export const onlyReadVariables: Rule = (module) => {
  const mayBeWritten = new Set<string>();
  return {
    CallExpression(node) {
      const name = DECLARING.includes(propertyName(node.callee)) ? node.arguments[0] : undefined;
      const text = name === undefined ? null : keyName(name, true);
      if (text === null) return;
      // Several calls may declare one name, for example in two branches.
      if (!isOnlyRead(module, node)) mayBeWritten.add(text);
      if (mayBeWritten.has(text)) module.found.words.delete(onlyRead(text));
      else module.found.words.set(onlyRead(text), node);
    },
  };
};

function isOnlyRead(module: ParsedModule, declaration: Node): boolean {
  const parent = module.parentOf(declaration)!;
  if (parent.type !== "VariableDeclarator") return false;
  const uses = module.variableOf(parent.id)?.references.filter((one) => one.isRead());
  return uses?.every(({ identifier }) => isArgumentOfGet(module, identifier as Node)) ?? false;
}

function isArgumentOfGet(module: ParsedModule, use: Node): boolean {
  const call = module.parentOf(use)!;
  return call.type === "CallExpression" && call.arguments[0] === use && propertyName(call.callee) === "get";
}
