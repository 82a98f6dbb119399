/**
 * Refuses `log === List([1])`, which is never true, and `all.toArray().includes(value({ term: 1 }))`. Other comparisons
 * are checked at run time (identity.ts). Also passes the fields of a new record to patches/record-fields.ts.
 */
import { RUNTIME } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { type NodeOf, partsOf, type SyntaxNode } from "./syntax.ts";

const MAKERS = ["List", "Map", "Set", "OrderedMap", "OrderedSet", "Stack", "value", "changed"];

export const comparedNew: Rule = (module) => ({
  NewExpression: (call) => passFields(module, call),
  CallExpression(call) {
    passFields(module, call);
    const [first] = call.arguments;
    const hasItems = /^(Array|Object)Expression$/.test(first?.type ?? "") && partsOf(first).length > 0;
    if (!hasItems || !isMaker(module, call.callee) || !module.isOwn(call)) return;
    const name = module.textOf(call.callee);
    const parent = module.parentOf(call)!;
    if (parent.type === "BinaryExpression" && ["===", "!==", "==", "!="].includes(parent.operator))
      module.refuse(call, `compares with a new ${name} object, which is never identical; use same(a, b)`);
    else if (parent.type === "CallExpression" && parent.arguments[0] === call && searchesArray(parent.callee))
      module.refuse(
        call,
        `searches an array for a newly created ${name}, which is never found, because arrays compare items by object identity; use a List, or array.some((item) => is(item, wanted))`,
      );
  },
});

function passFields(module: ParsedModule, call: NodeOf<"CallExpression" | "NewExpression">): void {
  const [fields] = call.arguments;
  if (!fields || fields.type === "SpreadElement" || !isFactory(module, call.callee) || !module.isOwn(call))
    return;
  module.edits.wrapOutermost(fields, `${RUNTIME}.recordFields(${module.textOf(call.callee)}, (`, "))");
}

function isImported(module: ParsedModule, node: SyntaxNode, names: readonly string[]): boolean {
  const imported = module.importOf(node);
  return imported?.from.startsWith("file:") === true && names.includes(imported.name);
}

function isFactory(module: ParsedModule, callee: SyntaxNode): boolean {
  const value = module.declaredValueOf(callee);
  return value?.type === "CallExpression" && isImported(module, value.callee, ["Record"]);
}

function isMaker(module: ParsedModule, callee: SyntaxNode): boolean {
  return isFactory(module, callee) || isImported(module, callee, MAKERS);
}

function searchesArray(callee: SyntaxNode): boolean {
  if (callee.type !== "MemberExpression") return false;
  const { object } = callee;
  return (
    ["includes", "indexOf", "lastIndexOf"].includes(propertyName(callee) ?? "") &&
    (object.type === "ArrayExpression" ||
      (object.type === "CallExpression" && propertyName(object.callee) === "toArray"))
  );
}
