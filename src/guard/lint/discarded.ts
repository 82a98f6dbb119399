/**
 * Finds calls whose result nothing can use, and passes the result to guard/runtime/discarded.ts. The syntax does not show whether
 * that is a mistake: `log.push(1);` changes an array, but does nothing to a List, and `mark(s);` may return a new state.
 */
import { lastOptionalLink, RUNTIME } from "./identity.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { type FunctionNode, isFunction, type Node, type NodeOf } from "./syntax.ts";

type Call = NodeOf<"CallExpression">;

/** Methods of immutable collections and records that return a changed copy. */
const CHANGES: ReadonlySet<string | null> = new Set([
  ...["set", "setIn", "update", "updateIn", "merge", "mergeIn", "mergeWith", "mergeDeep", "mergeDeepIn"],
  ...["delete", "deleteIn", "deleteAll", "remove", "removeIn", "removeAll", "clear", "withMutations"],
  ...["push", "pushAll", "pop", "shift", "unshift", "insert", "splice", "setSize", "concat"],
  ...["sort", "sortBy", "reverse", "slice", "take", "skip", "butLast", "rest", "filter", "filterNot"],
  ...["add", "union", "subtract", "intersect"],
]);

const LOOPS = ["ForStatement", "ForInStatement", "ForOfStatement", "WhileStatement", "DoWhileStatement"];

/** `dropped`: no code gets the result. `unread`: a variable gets it and is not read again, which matters only for a state. */
type Fate = "used" | "dropped" | "unread";

export const discarded: Rule = (module) => {
  const { edits } = module;
  let hasBox = false;
  return {
    CallExpression(call) {
      if (call.callee.type === "Super" || !module.isOwn(call)) return;
      const [given] = call.arguments;
      if (propertyName(call.callee) === "forEach" && given?.type === "Identifier")
        edits.wrap(given, `${RUNTIME}.discarding(`, ")");
      const parent = module.parentOf(call)!;
      const whole = parent.type === "ChainExpression" ? parent : call;
      const fate = fateOf(module, whole);
      if (fate === "used") return;
      const names = call.arguments.flatMap((one) => (one.type === "Identifier" ? [one.name] : [])).join(", ");
      if (fate === "unread") return edits.wrap(whole, `${RUNTIME}.unread(`, `, [${names}])`);
      if (!isChange(call)) return edits.wrap(whole, `${RUNTIME}.dropped(`, `, [${names}])`);
      const { object } = call.callee as NodeOf<"MemberExpression">;
      // Brackets around the object would end its optional chain. Of an array's methods, only these two return an item.
      if (lastOptionalLink(object) !== null) {
        const isUnknown = ["pop", "shift"].includes(propertyName(call.callee)!);
        return edits.wrap(whole, `${RUNTIME}.droppedChange(${isUnknown ? "[]" : "null"}, `, ")");
      }
      // The box is read before the object is evaluated, so that one variable serves nested and recursive calls.
      edits.wrap(whole, `${RUNTIME}.droppedChange(__box = [], `, ")");
      edits.wrap(object, "(__box[0] = (", "))");
      if (!hasBox) edits.append("var __box;");
      hasBox = true;
    },
  };
};

const isChange = ({ callee }: Call): boolean =>
  callee.type === "MemberExpression" && callee.object.type !== "Super" && CHANGES.has(propertyName(callee));

function fateOf(module: ParsedModule, node: Node): Fate {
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
      // The declaration is the only reference.
      return module.variableOf(parent.id)?.references.length === 1 ? "unread" : "used";
    case "AssignmentExpression":
      return parent.right === node && fateOf(module, parent) === "dropped"
        ? fateOfStore(module, parent)
        : "used";
    case "ArrowFunctionExpression":
      return parent.body === node ? fateOfResult(module, parent) : "used";
    case "ReturnStatement":
      return fateOfResult(module, ancestorsOf(module, parent).find(isFunction)!);
    default:
      return "used";
  }
}

/** The fate of what a function returns. */
function fateOfResult(module: ParsedModule, callback: FunctionNode): Fate {
  const call = module.parentOf(callback)!;
  if (call.type !== "CallExpression" || call.arguments[0] !== callback) return "used";
  const method = propertyName(call.callee);
  return method === "forEach" || (method === "map" && fateOf(module, call) === "dropped")
    ? "dropped"
    : "used";
}

/** The fate of a value that is assigned to a variable. To assign a parameter does not change the caller's value. */
function fateOfStore(module: ParsedModule, assignment: NodeOf<"AssignmentExpression">): Fate {
  const variable = module.variableOf(assignment.left);
  const around = ancestorsOf(module, assignment);
  const depth = around.findIndex(isFunction);
  if (variable === null || depth === -1 || around.slice(0, depth).some(({ type }) => LOOPS.includes(type)))
    return "used";
  const mayBeRead = variable.references.some(({ identifier }, at) => {
    const node = identifier as Node;
    return module.isCaptured(node) || (variable.references[at]!.isRead() && node.start >= assignment.end);
  });
  if (mayBeRead) return "used";
  return variable.defs[0]?.type === "Parameter" ? "dropped" : "unread";
}

/** From the parent of a node up to the program. */
function ancestorsOf(module: ParsedModule, node: Node): Node[] {
  const parent = module.parentOf(node);
  return parent === null ? [] : [parent, ...ancestorsOf(module, parent)];
}
