/**
 * Decides from a spec's code whether a parameter is only a limit: raising it adds steps, and changes no step and no
 * property. Only then does the model with "any" contain the bounded one. If in doubt, the answer is no.
 *
 * Two conditions suffice. The spec reads the parameter only to pass it to `m.bound` or `m.budget`, or to declare a goal.
 * And an action takes no step if `s.within` of that bound is false. The caller must check the goals in the bounded model.
 */
import { keyName, ParsedModule, propertyName } from "../../sanitizer/lint/parsed-module.ts";
import { isFunction, type Node } from "../../sanitizer/lint/syntax.ts";

/** `text` is the bundle as esbuild printed it. */
export function isOnlyLimit(parameter: string, text: string): boolean {
  const module = new ParsedModule(text, []);
  // A bound or budget has its number in the field `limit`.
  const reads = [...readsOf(module, parameter), ...readsOf(module, "limit")];
  const tests = module.nodes.filter((node) => calleeName(node) === "within" && mayTest(module, node, reads));
  return (
    reads.every((read) => isLimitArgument(module, read) || declaresGoal(module, read)) &&
    tests.every((test) => blocksStep(module, test))
  );
}

/** Returns the expressions that may have the value of a field. A string with its name may become a computed key. */
function readsOf(module: ParsedModule, field: string): Node[] {
  return module.nodes.flatMap((node): Node[] => {
    const parent = module.parentOf(node);
    if (node.type === "MemberExpression") return propertyName(node) === field ? [node] : [];
    if (node.type === "Literal") return node.value === field && !declaresLimit(parent) ? [node] : [];
    if (node.type !== "Property" || parent?.type !== "ObjectPattern") return [];
    if (keyName(node.key, node.computed) !== field) return [];
    const references = module.variableOf(node.value)?.references;
    return references?.filter((one) => one.isRead()).map(({ identifier }) => identifier as Node) ?? [node];
  });
}

function isLimitArgument(module: ParsedModule, read: Node): boolean {
  const parent = module.parentOf(read);
  return declaresLimit(parent) && argumentOf(parent, 1) === read;
}

/** Matches a read inside `m.reachable(...)`, or in the condition of an `if` that only calls it. */
function declaresGoal(module: ParsedModule, read: Node): boolean {
  const isGoal = (node: Node): boolean => {
    if (node.type === "IfStatement") return !node.alternate && isGoal(node.consequent);
    if (node.type === "BlockStatement") return node.body.length > 0 && node.body.every(isGoal);
    return calleeName(node.type === "ExpressionStatement" ? node.expression : node) === "reachable";
  };
  return module.ancestorsOf(read).some(isGoal);
}

/** Whether a call of `s.within` may test a bound whose limit is one of `reads`. */
function mayTest(module: ParsedModule, call: Node, reads: readonly Node[]): boolean {
  const given = argumentOf(call, 0);
  const bound = given && module.declaredValueOf(given);
  return !declaresLimit(bound) || reads.some((read) => read === argumentOf(bound, 1));
}

/** Whether the action returns no step if the expression `node` has this value. */
function blocksStep(module: ParsedModule, node: Node, value = false): boolean {
  const parent = module.parentOf(node)!;
  switch (parent.type) {
    case "UnaryExpression":
      return parent.operator === "!" && blocksStep(module, parent, !value);
    case "LogicalExpression":
      return parent.operator === (value ? "||" : "&&") && blocksStep(module, parent, value);
    case "ConditionalExpression":
      return (
        parent.test === node &&
        isNothing(module, value ? parent.consequent : parent.alternate) &&
        isResultOfAction(module, parent)
      );
    case "IfStatement":
      return value && returnsNothing(module, parent.consequent) && isInAction(module, parent);
    default:
      return !value && isResultOfAction(module, node);
  }
}

function returnsNothing(module: ParsedModule, statement: Node): boolean {
  if (statement.type === "BlockStatement")
    return statement.body.length === 1 && returnsNothing(module, statement.body[0]);
  return (
    statement.type === "ReturnStatement" && (!statement.argument || isNothing(module, statement.argument))
  );
}

function isNothing(module: ParsedModule, node: Node): boolean {
  return ["void 0", "false", "null", "[]"].includes(module.textOf(node));
}

function isResultOfAction(module: ParsedModule, node: Node): boolean {
  const { type } = module.parentOf(node)!;
  return (type === "ReturnStatement" || type === "ArrowFunctionExpression") && isInAction(module, node);
}

/** The caller of any other function could use its result to choose between two steps. */
function isInAction(module: ParsedModule, node: Node): boolean {
  const around = module.ancestorsOf(node).find(isFunction);
  return around !== undefined && ["action", "receive"].includes(calleeName(module.parentOf(around)) ?? "");
}

function declaresLimit(node: Node | null): boolean {
  return ["bound", "budget"].includes(calleeName(node) ?? "");
}

function calleeName(node: Node | null): string | null {
  return node?.type === "CallExpression" ? propertyName(node.callee) : null;
}

function argumentOf(call: Node | null, at: number): Node | null {
  return call?.type === "CallExpression" ? (call.arguments[at] ?? null) : null;
}
