/**
 * Finds conditions that may never vary, and passes their values to sanitizer/runtime/constant-conditions.ts: a method
 * without its parentheses, as in `!log.isEmpty`, and a test for `undefined` where an absent value is `null`, or the
 * reverse. The code of packages is not checked.
 */
import { RUNTIME, wrapObjectOf } from "./hooks.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { hasPart, isFunction, type Node, type NodeOf } from "./syntax.ts";

/** esbuild prints `undefined` like this. */
const UNDEFINED = "void 0";

/** These methods of collections return `undefined` if they find nothing. */
const SEARCHES = /^(first|last|find|findLast|findKey|keyOf|(min|max)(By)?)$/;

/** These methods call a function to test each item. */
const QUANTIFIERS = /^(every|some|count|filter|filterNot|find|findLast|findIndex|findKey)$/;

/** The methods of collections that need no argument, and whose result a condition may test. */
const QUERIES = ["isEmpty", "first", "last", "count", "min", "max", "peek"];

export const constantConditions: Rule = (module) => {
  const methods = new Set<string | null>([...QUERIES, ...module.nodes.flatMap(declaredMethod)]);
  return {
    MemberExpression(node) {
      const name = propertyName(node);
      if (!methods.has(name) || !module.isOwn(node) || module.globalNameOf(node) !== null) return;
      if (isCondition(module, node) && !isAlsoCalled(module, node))
        wrapObjectOf(module, node, "tested", JSON.stringify(name));
    },
    BinaryExpression(node) {
      if (["===", "!=="].includes(node.operator) && module.isOwn(node)) watchAbsence(module, node);
    },
  };
};

/** Returns the name of a method of a class, which may extend a Record. Returns nothing for other nodes. */
function declaredMethod(node: Node): string | [] {
  return (
    (node.type === "MethodDefinition" && node.kind === "method" && keyName(node.key, node.computed)) || []
  );
}

function watchAbsence(module: ParsedModule, { left, right }: NodeOf<"BinaryExpression">): void {
  const [operand, absent] = isAbsent(module, left) ? [right, left] : [left, right];
  if (!isAbsent(module, absent)) return;
  const [hook, other, name] =
    module.textOf(absent) === UNDEFINED
      ? ["notNull", "null", nameOfStored(module, operand)]
      : ["notUndefined", UNDEFINED, nameOfSearch(operand)];
  if (name !== null && !isAlsoCompared(module, operand, other))
    module.edits.wrap(operand, `${RUNTIME}.${hook}(`, `, ${JSON.stringify(name)})`);
}

function isAbsent(module: ParsedModule, node: Node): boolean {
  return [UNDEFINED, "null"].includes(module.textOf(node));
}

/** Whether the code tests the truth of an expression, or compares it with `undefined` or `null`. */
function isCondition(module: ParsedModule, node: Node): boolean {
  const parent = module.parentOf(node)!;
  switch (parent.type) {
    case "ChainExpression":
      return isCondition(module, parent);
    case "UnaryExpression":
      return parent.operator === "!";
    case "LogicalExpression":
      return parent.left === node || isCondition(module, parent);
    case "BinaryExpression":
      return isAbsent(module, parent.left) || isAbsent(module, parent.right);
    case "ArrowFunctionExpression":
      return isPredicate(module, parent);
    case "ReturnStatement":
      return isPredicate(module, scopeOf(module, parent));
    default:
      return "test" in parent && parent.test === node;
  }
}

function isPredicate(module: ParsedModule, callback: Node): boolean {
  const call = module.parentOf(callback);
  return call?.type === "CallExpression" && QUANTIFIERS.test(propertyName(call.callee) ?? "");
}

/** Matches `all.toArray ? all.toArray() : all`, which tests whether the method exists. */
function isAlsoCalled(module: ParsedModule, node: NodeOf<"MemberExpression">): boolean {
  const text = module.textOf(node);
  return hasPart(
    scopeOf(module, node),
    (part) => part.type === "CallExpression" && module.textOf(part.callee) === text,
  );
}

function isAlsoCompared(module: ParsedModule, operand: Node, other: string): boolean {
  const texts = [module.textOf(operand), other];
  return hasPart(
    scopeOf(module, operand),
    (part) =>
      part.type === "BinaryExpression" &&
      texts.every((text) => [part.left, part.right].some((side) => module.textOf(side) === text)),
  );
}

/** Returns `votedFor` for the field `me.votedFor`, and for the variable `s.get(votedFor, i)`. Otherwise returns null. */
function nameOfStored(module: ParsedModule, node: Node): string | null {
  if (node.type === "MemberExpression") return node.computed ? null : propertyName(node);
  if (node.type !== "CallExpression" || propertyName(node.callee) !== "get") return null;
  const [variable] = node.arguments;
  // A key of a Map is not declared by the model, and its value may well be null.
  const declared = variable && module.declaredValueOf(variable);
  const isVariable =
    declared?.type === "CallExpression" &&
    /^(cell|perNode|history)$/.test(propertyName(declared.callee) ?? "");
  return isVariable ? module.textOf(variable) : null;
}

function nameOfSearch(node: Node): string | null {
  const name = node.type === "CallExpression" ? propertyName(node.callee) : null;
  return SEARCHES.test(name ?? "") ? name : null;
}

function scopeOf(module: ParsedModule, node: Node): Node {
  return module.ancestorsOf(node).find(isFunction) ?? module.program;
}
