/**
 * Rewrites every identity comparison to go through sanitizer/runtime: `===`, `!==`, `==`, `!=`, `switch`, `Object.is`,
 * array searches, and native Sets and Maps. Packages are rewritten too, because they receive values from the state.
 */

import { isWritten, RUNTIME, tokenAfter, wrapObjectOf } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { type NodeOf, PRIMITIVE, partsOf, type SyntaxNode } from "./syntax.ts";

const OPERATORS: Readonly<Record<string, string>> = {
  "===": `${RUNTIME}.strict(`,
  "!==": `!${RUNTIME}.strict(`,
  "==": `${RUNTIME}.loose(`,
  "!=": `!${RUNTIME}.loose(`,
};

const WRAPPERS: ReadonlyMap<string | null, string> = new Map([
  ["includes", "searched"],
  ["indexOf", "searched"],
  ["lastIndexOf", "searched"],
  ["wasAltered", "altered"],
]);

const ASSERTIONS: readonly unknown[] = ["assert", "assert/strict", "util"].flatMap((name) => [
  name,
  `node:${name}`,
]);

const OBJECT_METHODS: readonly (string | null)[] = ["is", "keys", "values", "entries"];

const TABLES: readonly (string | null)[] = ["Set", "Map", "WeakSet", "WeakMap"];

export const identity: Rule = (module) => {
  const { edits } = module;
  const global = (node: SyntaxNode): void => {
    const name = module.globalNameOf(node);
    if (name === null || isWritten(module, node)) return;
    const parent = module.parentOf(node)!;
    if (TABLES.includes(name)) {
      module.expandShorthand(node);
      edits.replace(node, `${RUNTIME}.Spec${name}`);
    }
    const isTakenApart = parent.type === "VariableDeclarator" && parent.id.type === "ObjectPattern";
    if (name === "Object" && (isTakenApart || OBJECT_METHODS.includes(propertyName(parent))))
      edits.replace(node, `${RUNTIME}.objects`);
  };
  return {
    Identifier: global,
    CallExpression({ callee }) {
      const imported = module.importOf(callee);
      if (imported?.name === "is" && imported.from.endsWith("/immutable.es.js"))
        edits.replace(callee, `${RUNTIME}.is`);
      if (callee.type === "MemberExpression" && propertyName(callee) === "equals" && module.isOwn(callee))
        wrapObjectOf(module, callee, "equated");
    },
    BinaryExpression(node) {
      const call = OPERATORS[node.operator];
      if (call === undefined || isPrimitive(module, node.left) || isPrimitive(module, node.right)) return;
      const start = tokenAfter(module, node.left.end);
      edits.replace({ start, end: start + node.operator.length }, ",");
      const outer = module.parentOf(node)!;
      const rest = node.operator === "===" ? returnedAfterFastPath(module, outer) : null;
      if (rest !== null) {
        edits.replace({ start: outer.start, end: node.start }, `return ${RUNTIME}.shortcut(`);
        edits.replace({ start: node.end, end: rest.start }, ", () => (");
        return edits.insertAfter({ start: outer.start, end: rest.end }, "), true)");
      }
      if (outer.type !== "LogicalExpression" || !isShortcut(module, outer, node))
        return edits.wrap(node, isGeneric(module, node) ? call.replace("strict", "generic") : call, ")");
      const next = tokenAfter(module, node.end);
      edits.wrap(
        outer,
        `${RUNTIME}.shortcut(`,
        `, ${outer.operator === "||"}${module.isOwn(node) ? "" : ", false"})`,
      );
      edits.replace({ start: next, end: next + 2 }, ", () =>");
    },
    ImportDeclaration({ source }) {
      if (ASSERTIONS.includes(source.value)) edits.append(`${RUNTIME}.watchAssertions();`);
    },
    SwitchStatement(node) {
      const tests = node.cases.flatMap(({ test }) => test ?? []);
      if (tests.every((test) => isPrimitive(module, test))) return;
      edits.wrap(node, "{ let __switched; ", " }");
      edits.wrap(node.discriminant, `__switched = new ${RUNTIME}.Switched((`, "))");
      for (const test of tests) edits.wrap(test, "__switched.matching((", "))");
    },
    MemberExpression(node) {
      global(node);
      const wrapper = WRAPPERS.get(propertyName(node));
      if (wrapper === undefined || isWritten(module, node)) return;
      const parent = module.parentOf(node)!;
      const [wanted] = parent.type === "CallExpression" && parent.callee === node ? parent.arguments : [];
      if (wanted !== undefined && isPrimitive(module, wanted)) return;
      wrapObjectOf(module, node, wrapper);
    },
  };
};

/** Whether a comparison begins `a === b || rest` or `a !== b && rest`, where `rest` has no effects. */
function isShortcut(
  module: ParsedModule,
  outer: NodeOf<"LogicalExpression">,
  test: NodeOf<"BinaryExpression">,
): boolean {
  return (
    outer.left === test &&
    outer.start === test.start &&
    ["===||", "!==&&"].includes(test.operator + outer.operator) &&
    hasNoEffects(module, outer.right)
  );
}

/** Whether a comparison is in a package, or is an `if (a === b)` on two parameters of the enclosing function. */
function isGeneric(module: ParsedModule, node: NodeOf<"BinaryExpression">): boolean {
  const isParameter = (one: SyntaxNode): boolean =>
    module.variableOf(one)?.defs[0]?.type === "Parameter" && !module.isCaptured(one);
  const isTest = module.parentOf(node)!.type === "IfStatement";
  return !module.isOwn(node) || (isTest && isParameter(node.left) && isParameter(node.right));
}

/** Matches `if (a === b) return true; return rest;` where `rest` has no effects. Returns `rest`, or null. */
function returnedAfterFastPath(module: ParsedModule, statement: SyntaxNode): SyntaxNode | null {
  const block = module.parentOf(statement);
  if (statement.type !== "IfStatement" || statement.alternate || block?.type !== "BlockStatement")
    return null;
  const { consequent } = statement;
  const [exit, more] = consequent.type === "BlockStatement" ? consequent.body : [consequent];
  const next = block.body[block.body.indexOf(statement) + 1];
  if (more !== undefined || exit?.type !== "ReturnStatement" || next?.type !== "ReturnStatement") return null;
  const isTrue = exit.argument?.type === "Literal" && exit.argument.value === true;
  const rest = next.argument;
  // Require that no parenthesis stands between `return` and `rest`, because the rewrite would unbalance it.
  return isTrue && rest?.start === next.start + "return ".length && hasNoEffects(module, rest) ? rest : null;
}

const READING = /^(Identifier|Literal|(Member|Binary|Logical|Chain)Expression)$/;

function hasNoEffects(module: ParsedModule, node: SyntaxNode): boolean {
  const isEquality = (callee: SyntaxNode): boolean =>
    propertyName(callee) === "equals" || ["is", "same"].includes(module.importOf(callee)?.name ?? "");
  const isReading =
    READING.test(node.type) ||
    (node.type === "UnaryExpression" && node.operator !== "delete") ||
    (node.type === "CallExpression" && isEquality(node.callee));
  return isReading && partsOf(node).every((part) => hasNoEffects(module, part));
}

/** Whether the syntax shows that a value is not an object. */
function isPrimitive(module: ParsedModule, node: SyntaxNode): boolean {
  return PRIMITIVE.test(node.type) || module.globalNameOf(node) === "undefined";
}
