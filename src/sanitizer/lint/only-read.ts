/**
 * Finds the state variables that no code can write: every use of the handle is the first argument of `get`, also
 * through an object that holds it. A search cannot tell this, because a correct spec may write a variable only on a failure that never happens.
 */
import { onlyRead } from "../../spec/source-facts.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, type SyntaxNode } from "./syntax.ts";

const DECLARING: readonly unknown[] = ["cell", "perNode", "perPair", "history"];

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

/** Whether an expression whose value is a handle leads only to reads. */
function isOnlyRead(module: ParsedModule, handle: SyntaxNode): boolean {
  const parent = module.parentOf(handle)!;
  if (parent.type === "VariableDeclarator")
    return module.readsOf(parent.id)?.every((use) => isOnlyRead(module, use)) ?? false;
  if (parent.type !== "Property") return isArgumentOfGet(module, handle);
  const key = keyName(parent.key, parent.computed);
  return key !== null && isFieldOnlyRead(module, module.parentOf(parent)!, key);
}

function isFieldOnlyRead(module: ParsedModule, object: SyntaxNode, key: string): boolean {
  const parent = module.parentOf(object)!;
  if (parent.type === "VariableDeclarator")
    return module.readsOf(parent.id)?.every((use) => isFieldOnlyRead(module, use, key)) ?? false;
  if (parent.type === "MemberExpression") {
    const name = propertyName(parent);
    const isCalled = module.parentOf(parent)!.type === "CallExpression" && !isArgument(module, parent);
    return name !== null && !isCalled && (name !== key || isOnlyRead(module, parent));
  }
  // A variant of the spec gets the result of `model`, and could take the handle by its name.
  return isResultOfModel(module, object) && !module.nodes.some((node) => takesField(module, node, key));
}

function isResultOfModel(module: ParsedModule, object: SyntaxNode): boolean {
  if (module.parentOf(object)!.type !== "ReturnStatement") return false;
  const owner = module.parentOf(module.ancestorsOf(object).find(isFunction)!)!;
  return owner.type === "Property" && keyName(owner.key, owner.computed) === "model";
}

function takesField(module: ParsedModule, node: SyntaxNode, key: string): boolean {
  if (node.type === "MemberExpression") return propertyName(node) === key && !isArgumentOfGet(module, node);
  if (node.type !== "Property" || module.parentOf(node)!.type !== "ObjectPattern") return false;
  return keyName(node.key, node.computed) === key;
}

function isArgument(module: ParsedModule, use: SyntaxNode): boolean {
  const call = module.parentOf(use)!;
  return call.type === "CallExpression" && call.callee !== use;
}

function isArgumentOfGet(module: ParsedModule, use: SyntaxNode): boolean {
  const call = module.parentOf(use)!;
  return call.type === "CallExpression" && call.arguments[0] === use && propertyName(call.callee) === "get";
}
