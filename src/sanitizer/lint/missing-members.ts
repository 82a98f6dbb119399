/**
 * Finds reads that are silently undefined on some values of a state: `log.length` and `log[k]` of a collection, and
 * `i.name` and `i.number` of an interchangeable id. Passes their object to sanitizer/runtime/missing-members.ts.
 *
 * Code that is written for both arrays and collections may probe for a member, as in `all.length ?? all.size`. Probes
 * and the code of packages are not checked.
 */
import { RUNTIME, wrapObjectOf } from "./hooks.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { hasPart, isFunction, type Node, type NodeOf } from "./syntax.ts";

type Member = NodeOf<"MemberExpression">;

const HOOKS: ReadonlyMap<string | null, string> = new Map([
  ["length", "indexed"],
  ["name", "named"],
  ["number", "named"],
]);

/** The members of a collection that stand for an array's `length`, and for its `[k]`. */
const SIZES = /^(size|count|isEmpty)$/;
const GETTERS = /^(get|first|last)$/;

export const missingMembers: Rule = (module) => ({
  MemberExpression(node) {
    const hook = isIndex(node) ? "indexed" : HOOKS.get(propertyName(node));
    if (hook !== undefined && module.isOwn(node) && isData(module, node) && !isProbe(module, node))
      wrapObjectOf(module, node, hook);
  },
  VariableDeclarator({ id, init }) {
    if (id.type !== "ObjectPattern" || !init || !module.isOwn(id)) return;
    const fields = id.properties.filter((one) => one.type === "Property");
    if (fields.some(({ key, computed }) => keyName(key, computed) === "size")) return;
    for (const { key, computed, value } of fields) {
      const hook = HOOKS.get(keyName(key, computed));
      if (hook === undefined || value.type !== "Identifier") continue;
      if (!readsOf(module, value).some((read) => testsExistence(module, read)))
        return module.edits.wrap(init, `${RUNTIME}.${hook}((`, "))");
    }
  },
});

function isIndex(node: Member): boolean {
  return node.computed && /^\d*$/.test(propertyName(node) ?? "");
}

/** False for a method, which fails anyway if it is missing, and for the operand of `new` or `delete`. */
function isData(module: ParsedModule, node: Node): boolean {
  const parent = module.parentOf(node)!;
  if (parent.type === "ChainExpression") return isData(module, parent);
  if (parent.type === "CallExpression" && parent.callee === node) return false;
  if (parent.type === "UnaryExpression" && parent.operator === "delete") return false;
  return !module
    .ancestorsOf(node)
    .some((above) => above.type === "NewExpression" && node.end <= above.callee.end);
}

/** Whether the code expects that the member may be missing. `log[k] ?? 0` expects only a short log, so it is no probe. */
function isProbe(module: ParsedModule, node: Member): boolean {
  const uses = usesOf(module, node);
  if (!isIndex(node) && uses.some((use) => testsExistence(module, use))) return true;
  const isTested = uses.some((use) => isCondition(module, use) || testsExistence(module, use));
  if (HOOKS.get(propertyName(node)) === "named") return isTested;
  const [parent, outer] = module.ancestorsOf(node);
  if (isTested) return hasFallback(module, node, module.ancestorsOf(node).find(isFunction) ?? parent);
  // all.length === 0 || all.size === 0
  return outer.type === "LogicalExpression" && outer.operator === "||" && hasFallback(module, node, outer);
}

/** Returns the expressions that have the value of `node`: itself, or the reads of the variable that it initializes. */
function usesOf(module: ParsedModule, node: Node): Node[] {
  const parent = module.parentOf(node)!;
  if (parent.type === "ChainExpression") return usesOf(module, parent);
  return parent.type === "VariableDeclarator" ? readsOf(module, parent.id) : [node];
}

function readsOf(module: ParsedModule, name: Node): Node[] {
  const references = module.variableOf(name)?.references ?? [];
  return references.filter((one) => one.isRead()).map(({ identifier }) => identifier as Node);
}

/** Matches `typeof x`, `Number.isInteger(x)`, and a comparison of `x` with `undefined` or `null`. */
function testsExistence(module: ParsedModule, use: Node): boolean {
  const parent = module.parentOf(use)!;
  if (parent.type === "UnaryExpression") return parent.operator === "typeof";
  if (parent.type === "CallExpression") return module.textOf(parent.callee).startsWith("Number.is");
  // esbuild prints `undefined` as `void 0`.
  const isNullish = (side: Node): boolean => ["void 0", "null"].includes(module.textOf(side));
  return parent.type === "BinaryExpression" && [parent.left, parent.right].some(isNullish);
}

function isCondition(module: ParsedModule, use: Node): boolean {
  const parent = module.parentOf(use)!;
  if (parent.type === "UnaryExpression") return parent.operator === "!";
  return parent.type === "LogicalExpression" || ("test" in parent && parent.test === use);
}

/** Whether `scope` also asks the same object in the way of a collection. */
function hasFallback(module: ParsedModule, node: Member, scope: Node): boolean {
  const names = isIndex(node) ? GETTERS : SIZES;
  return hasPart(
    scope,
    (part) =>
      part.type === "MemberExpression" &&
      names.test(propertyName(part) ?? "") &&
      module.textOf(part.object) === module.textOf(node.object),
  );
}
