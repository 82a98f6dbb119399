/**
 * Finds calls of clocks and random generators whose value is only printed, and exempts them from the guard in
 * guard/patches/clocks.ts. The analysis follows a value through arithmetic, formatting, variables and parameters. Any
 * other use may affect a result. So may a write through such a variable, unless it holds its own object literal.
 *
 * The syntax does not show which code a method, getter or iterator runs, nor what throws. So two rules are tested at run
 * time: code that the value controls may use only plain data, and a `try` block that uses the value may not catch
 * one of JavaScript's own errors.
 */
import { RUNTIME } from "./identity.ts";
import { keyName, type ParsedModule, propertyName, type Variable } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import {
  isFunction,
  lastOptionalLink,
  type Node,
  type NodeOf,
  PRIMITIVE,
  partsOf,
  targetsOf,
} from "./syntax.ts";

const CLOCKS = /^(Date|now|random|hrtime|bigint|uptime|cpuUsage|memoryUsage|randomUUID)$/;
const OWNERS = ["Date", "Math", "performance", "process", "crypto"];

/** Functions without effects, which only convert a value. */
const CONVERSIONS = ["Math", "Number", "String", "Date", "JSON", "BigInt", "parseInt", "parseFloat"];

/** Methods that only read or format their object. */
const READING = /^((get|to[A-Z]|pad|substr|replace)\w*|has|count|join|slice|split|valueOf)$/;

const WITH_EFFECT = /^((TaggedTemplate|Yield|Await|This)Expression|AssignmentPattern|ThrowStatement)$/;

type Call = NodeOf<"CallExpression" | "NewExpression">;

export const printedClocks: Rule = (module) => {
  const tested = new Set<Node>();
  const counted = new Set<Node>();
  let isAnyPrinted = false;
  const visit = (call: Call): void => {
    const data: Node[] = [];
    const followed = new Set<Variable>();
    if (!isClock(module, call) || !flowsOnlyToPrints(module, call, data, followed)) return;
    module.edits.wrap(call, `${RUNTIME}.printed(() => `, ")");
    isAnyPrinted = true;
    for (const node of data) tested.add(node);
    for (const one of [...followed].flatMap(({ references }) => references.filter((use) => use.isRead())))
      counted.add(one.isReadOnly() ? (one.identifier as Node) : module.parentOf(one.identifier as Node)!);
  };
  const finish = (): void => {
    for (const node of new Set([...tested, ...counted])) {
      const count = counted.has(node) ? `${RUNTIME}.prints.count++, ` : "";
      const [open, close] = tested.has(node)
        ? [`${RUNTIME}.plainData((`, `), ${module.isOwn(node)})`]
        : ["", ""];
      module.expandShorthand(node);
      module.edits.wrapOutermost(node, `(${count}${open}`, `${close})`);
    }
    for (const node of isAnyPrinted ? module.nodes : []) {
      if (node.type !== "TryStatement") continue;
      const begin = `{ const __since = ${RUNTIME}.prints.count; try `;
      const rethrow = ` catch (error) { throw ${RUNTIME}.catchable(error, __since); } }`;
      // A `finally` that jumps also drops an error.
      const jumps = node.finalizer && /\b(return|break|continue)\b/.test(module.textOf(node.finalizer));
      for (const block of [(node.handler || jumps) && node.block, jumps && node.handler?.body])
        if (block) module.edits.wrapOutermost(block, begin, rethrow);
    }
  };
  return { CallExpression: visit, NewExpression: visit, finish };
};

function isClock(module: ParsedModule, call: Call): boolean {
  const name = propertyName(call.callee) ?? rootNameOf(module, call.callee);
  return (
    CLOCKS.test(name ?? "") &&
    OWNERS.includes(rootNameOf(module, call.callee) ?? "") &&
    call.arguments.every(({ type }) => type === "Identifier")
  );
}

/** Returns the global or imported name at the start of `a.b.c`, or null. */
function rootNameOf(module: ParsedModule, node: Node): string | null {
  const imported = module.importOf(node);
  if (imported !== null) return imported.name;
  return (
    module.globalNameOf(node) ?? (node.type === "MemberExpression" ? rootNameOf(module, node.object) : null)
  );
}

/** Returns the initializer or function that an identifier always stands for, or null. */
function constantValueOf(module: ParsedModule, node: Node): Node | null {
  const { defs = [], references = [] } = module.variableOf(node) ?? {};
  const isConstant = defs.length === 1 && references.every((one) => !one.isWrite() || one.init);
  const isDestructured = defs[0]?.type === "Variable" && defs[0].node.id.type !== "Identifier";
  return isConstant && !isDestructured ? module.declaredValueOf(node) : null;
}

/** Whether an object has no method, getter, setter or prototype, which could reach its fields through `this`. */
function isPlainLiteral(node: Node | null): boolean {
  if (node?.type !== "ObjectExpression") return false;
  return node.properties.every(
    (one) =>
      one.type !== "Property" ||
      (one.value.type !== "FunctionExpression" && keyName(one.key, one.computed) !== "__proto__"),
  );
}

/**
 * Appends to `data` the expressions whose values must be plain data, and to `followed` the variables that the clock's
 * value flows into. These count as only printed until a use shows otherwise.
 */
function flowsOnlyToPrints(
  module: ParsedModule,
  clock: Node,
  data: Node[],
  followed: Set<Variable>,
): boolean {
  return isOnlyPrinted(clock);

  function isOnlyPrinted(node: Node): boolean {
    const parent = module.parentOf(node)!;
    switch (parent.type) {
      case "ExpressionStatement":
        return true;
      case "UnaryExpression":
        return parent.operator !== "delete" && isOnlyPrinted(parent);
      case "BinaryExpression":
      case "TemplateLiteral":
      case "ArrayExpression":
      case "SpreadElement":
      case "ChainExpression":
        return isOnlyPrinted(parent);
      case "UpdateExpression":
        return isPrintedVariable(node) && isOnlyPrinted(parent);
      case "ObjectExpression":
        return isPlainLiteral(parent) && isOnlyPrinted(parent);
      case "Property":
        return module.parentOf(parent)!.type === "ObjectExpression" && isOnlyPrinted(parent);
      case "MemberExpression":
        return parent.object === node && isInert(parent.property) && isOnlyPrinted(parent);
      case "VariableDeclarator":
        return isInert(parent.id) && targetsOf(parent.id).every(isPrintedVariable);
      case "AssignmentExpression": {
        // In `a ||= f()`, `a` decides whether `f` runs.
        const decides = parent.left === node && ["||=", "&&=", "??="].includes(parent.operator);
        return (!decides || isInert(parent)) && isPrintedVariable(parent.left) && isOnlyPrinted(parent);
      }
      case "CallExpression":
      case "NewExpression":
        return isPrintedByCall(parent, node);
      case "ConditionalExpression":
        return (
          (parent.test !== node || [parent.consequent, parent.alternate].every(isHarmless)) &&
          isOnlyPrinted(parent)
        );
      case "LogicalExpression":
        return (parent.right === node || isPrintOrNote(parent.right)) && isOnlyPrinted(parent);
      // A busy-wait loop may test the value, as long as its body only prints.
      case "WhileStatement":
      case "ForStatement":
        return !("update" in parent && parent.update) && isInert(node) && onlyPrints(parent.body);
      case "IfStatement":
        return partsOf(parent).slice(1).every(onlyPrints);
      case "ReturnStatement":
      case "ArrowFunctionExpression":
        return isPrintedResult(parent);
      default:
        return false;
    }
  }

  /** Whether the function that contains `node` has a name, and every use of that name is only printed. */
  function isPrintedResult(node: Node): boolean {
    const parent = module.parentOf(node)!;
    if (!isFunction(node)) return isPrintedResult(parent);
    if (node.id && !isPrintedVariable(node.id)) return false;
    if (node.type === "FunctionDeclaration") return node.id !== null;
    return parent.type === "VariableDeclarator" && isPrintedVariable(parent.id);
  }

  function isPrintedByCall(call: Call, node: Node): boolean {
    const { callee } = call;
    const called = constantValueOf(module, callee);
    if (callee === node) {
      // The callee is a function that returns the value, or else a method of the value, such as toFixed(1).
      if (called && isFunction(called)) return isOnlyPrinted(call);
      if (callee.type !== "MemberExpression" || lastOptionalLink(callee.object) !== null) return false;
      data.push(callee.object);
      return READING.test(propertyName(callee) ?? "") && call.arguments.every(isInert) && isOnlyPrinted(call);
    }
    if (isPrint(call)) return true;
    // JSON.stringify() and JSON.parse() call their second argument.
    if (isConversion(call))
      return (
        (rootNameOf(module, callee) !== "JSON" || call.arguments.slice(1).every(isInert)) &&
        isOnlyPrinted(call)
      );
    if (!called || !isFunction(called)) return false;
    if (called.type !== "ArrowFunctionExpression" && usesArguments(called)) return false;
    if (call.arguments.some(({ type }) => type === "SpreadElement")) return false;
    const parameter = called.params[call.arguments.indexOf(node as never)] ?? called.params.at(-1);
    return (
      parameter !== undefined &&
      isPrintedVariable(parameter.type === "RestElement" ? parameter.argument : parameter)
    );
  }

  function usesArguments(node: Node): boolean {
    return node.type === "Identifier" ? node.name === "arguments" : partsOf(node).some(usesArguments);
  }

  function isPrint({ callee }: Call): boolean {
    const root = rootNameOf(module, constantValueOf(module, callee) ?? callee);
    return root === "console" || (root === "process" && propertyName(callee) === "write");
  }

  function isConversion(call: Call): boolean {
    return CONVERSIONS.includes(rootNameOf(module, call.callee) ?? "") || isClock(module, call);
  }

  /** Whether a variable is only printed. `a.b` qualifies if `a` holds an object literal and is only printed. */
  function isPrintedVariable(target: Node): boolean {
    const variable = module.variableOf(target.type === "MemberExpression" ? target.object : target);
    if (variable === null) return false;
    if (target.type === "MemberExpression" && !isPlainLiteral(constantValueOf(module, target.object)))
      return false;
    if (followed.has(variable)) return true;
    followed.add(variable);
    return variable.references.every((one) => one.isWriteOnly() || isOnlyPrinted(one.identifier as Node));
  }

  /** Whether a statement does nothing but print, and assign variables that are only printed. */
  function onlyPrints(statement: Node): boolean {
    if (statement.type === "EmptyStatement") return true;
    if (statement.type === "BlockStatement") return statement.body.every(onlyPrints);
    if (statement.type === "IfStatement")
      return isInert(statement.test) && partsOf(statement).slice(1).every(onlyPrints);
    if (statement.type === "VariableDeclaration")
      return statement.declarations.every(
        ({ id, init }) => isPrintedVariable(id) && (!init || isHarmless(init)),
      );
    if (statement.type === "ReturnStatement") return !statement.argument && skipsOnlyPrints(statement);
    return statement.type === "ExpressionStatement" && isPrintOrNote(statement.expression);
  }

  /** Whether the rest of the function after a statement only prints. */
  function skipsOnlyPrints(statement: Node): boolean {
    const parent = module.parentOf(statement)!;
    if (parent.type === "IfStatement") return skipsOnlyPrints(parent);
    if (parent.type !== "BlockStatement") return isFunction(parent);
    const rest = parent.body.slice(parent.body.indexOf(statement as never) + 1);
    return rest.every(onlyPrints) && skipsOnlyPrints(parent);
  }

  function isPrintOrNote(node: Node): boolean {
    const isNote = node.type === "AssignmentExpression" || node.type === "UpdateExpression";
    return (isNote || (node.type === "CallExpression" && isPrint(node))) && isInert(node);
  }

  /** Whether an expression changes nothing but variables that are only printed, so that a clock may decide if it runs. */
  function isInert(node: Node): boolean {
    if (node.type === "UpdateExpression" && !isPrintedVariable(node.argument)) return false;
    if (node.type === "AssignmentExpression" && !(isPrintedVariable(node.left) && isHarmless(node.right)))
      return false;
    if (node.type === "CallExpression" || node.type === "NewExpression") {
      if (isConversion(node) || isPrint(node)) return node.arguments.every(isInert);
      if (!READING.test(propertyName(node.callee) ?? "")) return false;
    }
    // An assignment decides whether later reads get the old value, so that value must be plain too.
    const isAssignment = node.type === "AssignmentExpression";
    for (const one of module.variableOf(isAssignment ? node.left : node)?.references ?? [])
      if (one.isReadOnly() && (isAssignment || one.identifier === node)) data.push(one.identifier as Node);
    const deletes = node.type === "UnaryExpression" && node.operator === "delete";
    return !deletes && !WITH_EFFECT.test(node.type) && partsOf(node).every(isInert);
  }

  /** Whether a value is inert, and is no object or function of the spec, through which later code could have effects. */
  function isHarmless(value: Node): boolean {
    if (value.type === "Identifier") return followed.has(module.variableOf(value)!);
    if (value.type !== "CallExpression" && value.type !== "NewExpression")
      return PRIMITIVE.test(value.type) && isInert(value);
    return (isClock(module, value) || rootNameOf(module, value.callee) === "Math") && isInert(value);
  }
}
