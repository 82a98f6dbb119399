/**
 * Passes the members that the spec's own code reads to sanitizer/runtime/members.ts, which refuses an unknown field, the
 * `length` or `[k]` of a collection, and a method that is not called. A read that expects a missing member is exempt.
 */
import { declareTemporary, isWritten, RUNTIME, tokenAfter, wrapObjectOf } from "./hooks.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { hasPart, innerOf, isFunction, type NodeOf, type SyntaxNode } from "./syntax.ts";

type Member = NodeOf<"MemberExpression">;

/** The members of a collection that stand for an array's `length`, and for its `[k]`. */
const SIZES = /^(size|count|isEmpty)$/;
const GETTERS = /^(get|first|last)$/;

/** These methods need no argument, so `log.last !== undefined` looks like the test of a field. */
const QUERIES = /^(isEmpty|first|last|count|min|max|peek)$/;

/** These methods call a function to test each item. */
const QUANTIFIERS = /^(every|some|count|filter|filterNot|find|findLast|findIndex|findKey)$/;

/** An object that is the last argument of these is no data. */
const DECLARING_METHODS = /^(network|action|receive|invariant|stepProperty|reachable)$/;
const DECLARING_FUNCTIONS = /^(defineSpec|integer|flag|choice|faultBudget)$/;

/** Holds the object of a member expression, from its evaluation until the member is read. */
const OBJECT = "__object";

export const members: Rule = (module) => {
  const keys = keysOfLiterals(module);
  const called = calledMembers(module);
  return {
    MemberExpression(node) {
      if (!isData(module, node) || !module.isOwn(node)) return;
      if (isIndex(node)) {
        if (!isProbe(module, node)) wrapObjectOf(module, node, "indexed");
        return;
      }
      const name = propertyName(node)!;
      // `all.toArray ? all.toArray() : all` tests whether the method exists.
      if (called.get(name)?.some((callee) => isSameMember(module, callee, node))) return;
      const need = needOf(module, node, name, keys);
      if (need !== null) passMember(module, node, `${JSON.stringify(name)}, "${need}"`);
    },
    // A pattern often takes the fields of several types of message at once, so only an unheard-of name is a mistake.
    ObjectPattern(pattern) {
      if (!module.isOwn(pattern) || !isDeclaring(module, pattern)) return;
      for (const field of pattern.properties) {
        if (field.type !== "Property" || field.value.type !== "Identifier") continue;
        const name = keyName(field.key, field.computed);
        if (name === null || keys.has(name) || name === "size") continue;
        if ((module.readsOf(field.value) ?? []).some((read) => expectsAbsence(module, read))) continue;
        const owner = `${OBJECT}${field.start}`;
        const check = ` = ${RUNTIME}.member(${owner}, void 0, ${JSON.stringify(name)}, "required")`;
        module.edits.wrap(field, `[${RUNTIME}.SELF]: ${owner}, `, check);
      }
    },
    finish: () => declareTemporary(module, OBJECT),
  };
};

function passMember(module: ParsedModule, node: Member, rest: string): void {
  const { edits } = module;
  if (module.parentOf(node)!.type === "ChainExpression") return wrapObjectOf(module, node, "owner", rest);
  const isVariable = module.variableOf(node.object) !== null;
  edits.wrap(node, `${RUNTIME}.member(${isVariable ? `${module.textOf(node.object)}, ` : ""}`, `, ${rest})`);
  const object = { start: node.start, end: tokenAfter(module, node.object.end) };
  if (!isVariable) edits.wrapOutermost(object, `${OBJECT} = (`, `), ${OBJECT}`);
}

/** Returns how much a read relies on its member (`Need` of the runtime), or null if there is nothing to check. */
function needOf(module: ParsedModule, node: Member, name: string, keys: ReadonlySet<string>): string | null {
  if (name === "length") return isProbe(module, node) ? null : "required";
  const uses = usesOf(module, node);
  if (uses.some((use) => expectsAbsence(module, use))) {
    const isTypeOf = module.textOf(module.parentOf(node)!).startsWith("typeof");
    return QUERIES.test(name) && !isTypeOf ? "optional" : null;
  }
  return keys.has(name) && uses.some((use) => isCondition(module, use)) ? "tested" : "required";
}

/** Returns the member expressions that the bundle calls, by their name. */
function calledMembers(module: ParsedModule): Map<string | null, SyntaxNode[]> {
  const called = new Map<string | null, SyntaxNode[]>();
  for (const node of module.nodes)
    if (node.type === "CallExpression") called.getOrInsert(propertyName(node.callee), []).push(node.callee);
  return called;
}

/** Whether two expressions have the same text, and are in the same function. */
function isSameMember(module: ParsedModule, one: SyntaxNode, other: SyntaxNode): boolean {
  if (one.end - one.start !== other.end - other.start || module.textOf(one) !== module.textOf(other))
    return false;
  return module.ancestorsOf(one).find(isFunction) === module.ancestorsOf(other).find(isFunction);
}

/** Returns the names of the fields that any code of the bundle gives to an object. */
function keysOfLiterals(module: ParsedModule): Set<string> {
  const keys = new Set<string>();
  for (const node of module.nodes)
    if (node.type === "Property" && module.parentOf(node)!.type === "ObjectExpression")
      if (!isOptions(module, module.parentOf(node)!)) keys.add(keyName(node.key, node.computed) ?? "");
  return keys;
}

/** Whether an object holds the options of a declaration, and so is no data. */
function isOptions(module: ParsedModule, object: SyntaxNode): boolean {
  const call = module.parentOf(object)!;
  if (call.type !== "CallExpression" || call.arguments.at(-1) !== object) return false;
  if (module.importOf(call.callee) !== null)
    return DECLARING_FUNCTIONS.test(module.importOf(call.callee)!.name);
  return call.arguments.length > 2 && DECLARING_METHODS.test(propertyName(call.callee) ?? "");
}

/** False for a member of a global, for the target of an assignment, and where `undefined` throws anyway. */
function isData(module: ParsedModule, node: Member): boolean {
  const whole = module.parentOf(node)!.type === "ChainExpression" ? module.parentOf(node)! : node;
  const parent = module.parentOf(whole)!;
  if (parent.type === "CallExpression" && parent.callee === whole) return false;
  if (parent.type === "UnaryExpression" && parent.operator === "delete") return false;
  if (parent.type === "TaggedTemplateExpression" || isInCalleeOfNew(module, node)) return false;
  if (/^(Super|MetaProperty)$/.test(node.object.type) || module.globalNameOf(node.object) !== null)
    return false;
  // The runtime also refuses `log[0] = entry`.
  if (isIndex(node)) return true;
  const isLoopVariable = /^For(In|Of)/.test(parent.type) && "left" in parent && parent.left === node;
  if (isLoopVariable || isWritten(module, node) || node.property.type === "PrivateIdentifier") return false;
  return innerOf(parent) !== whole;
}

function isIndex(node: Member): boolean {
  return /^\d*$/.test(propertyName(node) ?? "");
}

function isInCalleeOfNew(module: ParsedModule, node: SyntaxNode): boolean {
  const parent = module.parentOf(node)!;
  if (parent.type === "NewExpression") return parent.callee === node;
  return parent.type === "MemberExpression" && parent.object === node && isInCalleeOfNew(module, parent);
}

/** Whether a pattern declares its variables, and so may get a further one. */
function isDeclaring(module: ParsedModule, pattern: SyntaxNode): boolean {
  const outer = module
    .ancestorsOf(pattern)
    .find(({ type }) => !/Pattern$|^Property$|^RestElement$/.test(type))!;
  return outer.type === "VariableDeclarator" || isFunction(outer);
}

/** Whether code is written for both arrays and collections, as `all.length ?? all.size` is. */
function isProbe(module: ParsedModule, node: Member): boolean {
  const uses = usesOf(module, node);
  if (!node.computed && uses.some((use) => testsExistence(module, use))) return true;
  if (!uses.some((use) => isCondition(module, use) || expectsAbsence(module, use))) return false;
  return hasFallback(module, node);
}

/** Whether the function around `node` also uses the same object as a collection. */
function hasFallback(module: ParsedModule, node: Member): boolean {
  return hasPart(
    module.ancestorsOf(node).find(isFunction) ?? module.program,
    (part) =>
      part.type === "MemberExpression" &&
      (isIndex(node) ? GETTERS : SIZES).test(propertyName(part) ?? "") &&
      module.textOf(part.object) === module.textOf(node.object),
  );
}

/** Returns the expressions that have the value of `node`: itself, or the reads of the variable that it initializes. */
function usesOf(module: ParsedModule, node: SyntaxNode): SyntaxNode[] {
  const parent = module.parentOf(node)!;
  if (parent.type === "ChainExpression") return usesOf(module, parent);
  return parent.type === "VariableDeclarator" && parent.id.type === "Identifier"
    ? (module.readsOf(parent.id) ?? [])
    : [node];
}

/** Matches `typeof x`, `Number.isInteger(x)`, and a comparison of `x` with `undefined` or `null`. */
function testsExistence(module: ParsedModule, use: SyntaxNode): boolean {
  const parent = module.parentOf(use)!;
  if (parent.type === "UnaryExpression") return parent.operator === "typeof";
  if (parent.type === "CallExpression") return /^(Number|Array)\.is/.test(module.textOf(parent.callee));
  // esbuild prints `undefined` as `void 0`.
  const isNullish = (side: SyntaxNode): boolean => ["void 0", "null"].includes(module.textOf(side));
  return parent.type === "BinaryExpression" && [parent.left, parent.right].some(isNullish);
}

/** Also matches `x ?? y` and `x?.y`. */
function expectsAbsence(module: ParsedModule, use: SyntaxNode): boolean {
  const parent = module.parentOf(use)!;
  if (parent.type === "LogicalExpression" && parent.operator === "??")
    return parent.left === use || expectsAbsence(module, parent);
  return ("optional" in parent && parent.optional && innerOf(parent) === use) || testsExistence(module, use);
}

/** Whether the code only tests a value: its truth, or whether it equals a literal. */
function isCondition(module: ParsedModule, use: SyntaxNode): boolean {
  const parent = module.parentOf(use)!;
  if (parent.type === "UnaryExpression") return parent.operator === "!";
  if (parent.type === "BinaryExpression")
    return (
      /^[!=]=/.test(parent.operator) && [parent.left, parent.right].some(({ type }) => type === "Literal")
    );
  if (parent.type === "ArrowFunctionExpression") {
    const call = module.parentOf(parent)!;
    return call.type === "CallExpression" && QUANTIFIERS.test(propertyName(call.callee) ?? "");
  }
  return (
    /^(LogicalExpression|SwitchStatement)$/.test(parent.type) || ("test" in parent && parent.test === use)
  );
}
