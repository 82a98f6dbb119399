/**
 * Finds calls whose result is unused, and passes the result to sanitizer/runtime/discarded.ts. Syntax alone does not show
 * whether that is a mistake: `log.push(1);` changes an array but does nothing to a List, and `mark(s);` may return a
 * new state. An action that returns a state needs no help from syntax for its other states (spec/state/outcomes.ts).
 */

import { isDryRun } from "./dry-runs.ts";
import { RUNTIME } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import {
  type FunctionNode,
  hasPart,
  isFunction,
  lastOptionalLink,
  type NodeOf,
  returnsValue,
  type SyntaxNode,
} from "./syntax.ts";

type Call = NodeOf<"CallExpression">;

/** Methods that derive a new collection. */
const DERIVES: ReadonlySet<string | null> = new Set([
  ...["sort", "sortBy", "reverse", "slice", "butLast", "rest", "filter", "filterNot"],
  ...["take", "skip"].flatMap((verb) => ["", "Last", "While", "Until"].map((end) => verb + end)),
  ...["concat", "union", "subtract", "intersect"],
]);

/** An unread result of these methods is tolerated. The last `queue = queue.shift()` of a function is normal. */
const LEFT_OVER: ReadonlySet<string | null> = new Set([...DERIVES, "pop", "shift"]);

/** Methods of immutable collections and records that return a changed copy. */
const CHANGES: ReadonlySet<string | null> = new Set([
  ...["set", "setIn", "update", "updateIn", "merge", "mergeIn", "mergeWith", "mergeDeep", "mergeDeepIn"],
  ...["delete", "deleteIn", "deleteAll", "remove", "removeIn", "removeAll", "clear", "withMutations"],
  ...["push", "pushAll", "pop", "shift", "unshift", "insert", "splice", "setSize", "add", "mergeDeepWith"],
  ...DERIVES,
]);

const LOOPS = ["ForStatement", "ForInStatement", "ForOfStatement", "WhileStatement", "DoWhileStatement"];

/**
 * The use of the result of a call:
 * - `dropped`: no code receives it
 * - `unread`: it is stored in a variable that is not read afterwards
 */
type Fate = "used" | "dropped" | "unread";

/** Arguments of these node types skip the run-time check. Either they are never state data, or wrapping them fails. */
const NOT_BOXED = /^(Literal|TemplateLiteral|SpreadElement|(Object|Array|Class)Expression)$/;

export const discarded: Rule = (module) => {
  const { edits } = module;
  /** Wraps a call so that the run-time function named `check` receives its result and the values of `operands`. */
  const pass = (check: string, whole: SyntaxNode, operands: readonly SyntaxNode[]): void => {
    edits.wrap(whole, `${RUNTIME}.${check}(${RUNTIME}.box(${whole.end}), `, ")");
    for (const operand of operands) edits.wrap(operand, `${RUNTIME}.put(${whole.end}, (`, "))");
  };
  const noteReturned = (returned: SyntaxNode | null | undefined): void => {
    if (!returned) return;
    if (returned.type === "ConditionalExpression")
      for (const branch of [returned.consequent, returned.alternate]) noteReturned(branch);
    if (returned.type === "LogicalExpression") noteReturned(returned.right);
    if (!module.isOwn(returned)) return;
    if (isKept(module, returned)) return edits.wrap(returned, `${RUNTIME}.kept((`, "))");
    const method = copyingMethodOf(module, returned);
    if (method !== null) edits.wrap(returned, `${RUNTIME}.returnedCopy("${method}", (`, "))");
  };
  return {
    ReturnStatement: ({ argument }) => noteReturned(argument),
    ArrowFunctionExpression: ({ body }) => noteReturned(body),
    UnaryExpression({ operator, argument }) {
      if (operator === "void" && argument.type !== "Literal")
        edits.wrap(argument, `${RUNTIME}.voided((`, "))");
    },
    CallExpression(call) {
      if (call.callee.type === "Super" || !module.isOwn(call)) return;
      const [given] = call.arguments;
      const isLoop = propertyName(call.callee) === "forEach";
      const parent = module.parentOf(call)!;
      const whole = parent.type === "ChainExpression" ? parent : call;
      const fate = fateOf(module, whole);
      if (fate !== "used" && !isChange(call) && isDryRun(module, call))
        return edits.wrap(whole, `${RUNTIME}.voided(`, ")");
      if (given?.type === "Identifier" && dropsResults(module, call))
        edits.wrap(given, `${RUNTIME}.discarding(`, ")");
      if (fate === "used" || isLoop) return;
      const isLeftOver = fate === "unread" && LEFT_OVER.has(propertyName(call.callee));
      if (isLeftOver || !isChange(call)) {
        const operands = call.arguments.filter((one) => !NOT_BOXED.test(one.type) && !isFunction(one));
        return pass(fate === "dropped" ? "dropped" : "unread", whole, operands);
      }
      const check = fate === "dropped" ? "droppedChange" : "unreadChange";
      const { object } = call.callee as NodeOf<"MemberExpression">;
      if (object.type !== "Identifier" && lastOptionalLink(object) === null)
        return pass(check, whole, [object]);
      // `object` is an identifier or an optional chain, and neither can be wrapped. A wrapper would hide the
      // identifier's name in a TypeError, so pass the identifier as a separate argument; reading it twice is safe.
      // A wrapper would also end the chain, so in that case pass only the method's name.
      const operand = object.type === "Identifier" ? object.name : `"${propertyName(call.callee)}"`;
      edits.wrap(whole, `${RUNTIME}.${check}(${RUNTIME}.box(${whole.end}, ${operand}), `, ")");
    },
  };
};

/** If `value` comes from a method such as `push`, directly or via a local variable, returns its name; else null. */
function copyingMethodOf(module: ParsedModule, value: SyntaxNode | null | undefined): string | null {
  if (value?.type === "ChainExpression") return copyingMethodOf(module, value.expression);
  if (value?.type === "CallExpression") {
    const method = propertyName(value.callee);
    return isChange(value) && !DERIVES.has(method) ? method : null;
  }
  const uses = (value && module.variableOf(value)?.references) ?? [];
  // If the variable is passed to a call or put into a literal, its value may be stored, so the copy need not be lost.
  const mayBeStored = uses.some(({ identifier }) =>
    /^(Call|New|Array)Expression$|^Property$/.test(module.parentOf(identifier as SyntaxNode)!.type),
  );
  const writes = uses.flatMap(({ writeExpr }) =>
    writeExpr?.type === "Identifier" ? [] : [writeExpr as SyntaxNode],
  );
  return mayBeStored ? null : (writes.map((one) => copyingMethodOf(module, one)).find(Boolean) ?? null);
}

/** Whether `returned` is also stored outside the function, so that the caller may ignore the result. */
function isKept(module: ParsedModule, returned: SyntaxNode): boolean {
  if (returned.type === "AssignmentExpression")
    return returned.left.type === "MemberExpression" || module.isCaptured(returned.left);
  if (returned.type === "MemberExpression")
    return ["ThisExpression", "Identifier"].includes(returned.object.type);
  const isAssignedOutside = module.variableOf(returned)?.references.some(({ identifier }) => {
    const parent = module.parentOf(identifier as SyntaxNode)!;
    return parent.type === "AssignmentExpression" && parent.right === identifier && isKept(module, parent);
  });
  return isAssignedOutside === true || module.isCaptured(returned);
}

const isChange = ({ callee }: Call): boolean =>
  callee.type === "MemberExpression" && callee.object.type !== "Super" && CHANGES.has(propertyName(callee));

function fateOf(module: ParsedModule, node: SyntaxNode): Fate {
  const parent = module.parentOf(node)!;
  switch (parent.type) {
    case "ExpressionStatement":
      return "dropped";
    case "LogicalExpression":
      return parent.right === node ? fateOf(module, parent) : "used";
    case "ConditionalExpression":
      return parent.test === node ? "used" : fateOf(module, parent);
    case "SequenceExpression":
      return parent.expressions.at(-1) === node ? fateOf(module, parent) : "dropped";
    case "VariableDeclarator":
      // A single reference is the declaration itself, so the variable is never read.
      return module.variableOf(parent.id)?.references.length === 1 ? "unread" : "used";
    case "AssignmentExpression":
      return parent.right === node && fateOf(module, parent) === "dropped"
        ? fateOfStore(module, parent)
        : "used";
    case "ArrowFunctionExpression":
      return parent.body === node ? fateOfResult(module, parent) : "used";
    case "ReturnStatement":
      return fateOfResult(module, module.ancestorsOf(parent).find(isFunction)!);
    default:
      return "used";
  }
}

/** Returns whether a callback's result is used. `forEach` drops it, and so does a `map` whose own result is dropped. */
function fateOfResult(module: ParsedModule, callback: FunctionNode): Fate {
  const call = module.parentOf(callback)!;
  const isGiven = call.type === "CallExpression" && call.arguments[0] === callback;
  return isGiven && dropsResults(module, call) ? "dropped" : "used";
}

function dropsResults(module: ParsedModule, call: Call): boolean {
  const method = propertyName(call.callee);
  return method === "forEach" || (method === "map" && fateOf(module, call) === "dropped");
}

/** Whether a local variable is read only to compute its own next value, as in a loop whose result is never used. */
function isOnlyAccumulated(module: ParsedModule, name: SyntaxNode): boolean {
  const variable = module.variableOf(name)!;
  const feedsItself = (node: SyntaxNode): boolean =>
    module
      .ancestorsOf(node)
      .some(
        (above) =>
          above.type === "AssignmentExpression" &&
          module.variableOf(above.left) === variable &&
          module.parentOf(above)!.type === "ExpressionStatement",
      );
  return (
    variable.scope.variableScope.type === "function" &&
    variable.references.every((one) => !one.isRead() || feedsItself(one.identifier as SyntaxNode))
  );
}

/** Returns whether the value that an assignment stores is used. A store to a parameter does not reach the caller. */
function fateOfStore(module: ParsedModule, assignment: NodeOf<"AssignmentExpression">): Fate {
  const variable = module.variableOf(assignment.left);
  const around = module.ancestorsOf(assignment);
  const depth = around.findIndex(isFunction);
  if (variable === null || depth === -1) return "used";
  const isRepeated =
    module.isCaptured(assignment.left) || around.slice(0, depth).some(({ type }) => LOOPS.includes(type));
  if (isRepeated) return isOnlyAccumulated(module, assignment.left) ? "unread" : "used";
  const mayBeRead = variable.references.some(({ identifier }, at) => {
    const node = identifier as SyntaxNode;
    return module.isCaptured(node) || (variable.references[at].isRead() && node.start >= assignment.end);
  });
  if (mayBeRead) return "used";
  const isOnlyEffect = variable.defs[0]?.type === "Parameter" && !hasPart(around[depth], returnsValue);
  return isOnlyEffect ? "dropped" : "unread";
}
