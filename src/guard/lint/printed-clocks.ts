/**
 * Finds calls of clocks and random generators whose value is only printed, and exempts them from the guard in
 * guard/patches/clocks.ts. The analysis follows a value through arithmetic, formatting, variables and parameters. Any
 * other use may affect a result.
 */
import { RUNTIME } from "./identity.ts";
import { keyName, type ParsedModule, propertyName, type Variable } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, type Node, type NodeOf, partsOf } from "./syntax.ts";

const CLOCKS = /^(Date|now|random|hrtime|bigint|uptime|cpuUsage|memoryUsage|randomUUID)$/;
const OWNERS = ["Date", "Math", "performance", "process", "crypto"];

/** Functions without effects, which only convert a value. */
const CONVERSIONS = ["Math", "Number", "String", "Date", "JSON", "BigInt"];

/** Methods that only read or format their object. */
const READING = /^(get\w*|to[A-Z]\w*|has|count|join|slice|pad\w+)$/;

const PRIMITIVES = ["Literal", "TemplateLiteral", "BinaryExpression", "UnaryExpression"];
const WITH_EFFECT = ["TaggedTemplateExpression", "YieldExpression"];
const CONSTANTS = ["Literal", "UnaryExpression", "ObjectExpression"];

export const printedClocks: Rule = (module) => {
  const visit = (call: NodeOf<"CallExpression" | "NewExpression">): void => {
    if (!isClock(module, call) || !flowsOnlyToPrints(module, call)) return;
    module.edits.wrap(call, `${RUNTIME}.printed(() => `, ")");
  };
  return { CallExpression: visit, NewExpression: visit };
};

function isClock(module: ParsedModule, call: NodeOf<"CallExpression" | "NewExpression">): boolean {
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

/** Whether a variable always holds the object of its own literal. */
function ownsObject({ defs, references }: Variable): boolean {
  const declared = defs[0]?.node as Node | undefined;
  if (declared?.type !== "VariableDeclarator" || declared.id.type !== "Identifier") return false;
  const isConstant = references.filter((one) => one.isWrite()).length === 1;
  return isConstant && declared.init?.type === "ObjectExpression" && isPlainLiteral(declared.init);
}

/** Whether an object has no method, getter, setter or prototype, which could reach its fields through `this`. */
function isPlainLiteral({ properties }: NodeOf<"ObjectExpression">): boolean {
  return properties.every(
    (one) =>
      one.type !== "Property" ||
      (one.value.type !== "FunctionExpression" && keyName(one.key, one.computed) !== "__proto__"),
  );
}

function flowsOnlyToPrints(module: ParsedModule, clock: Node): boolean {
  /** The variables that the clock's value flows into. They count as only printed until a use shows otherwise. */
  const followed = new Set<Variable>();
  return isOnlyPrinted(clock);

  function isOnlyPrinted(node: Node): boolean {
    const parent = module.parentOf(node)!;
    switch (parent.type) {
      case "ExpressionStatement":
        return true;
      case "BinaryExpression":
      case "UnaryExpression":
      case "TemplateLiteral":
      case "ArrayExpression":
      case "SpreadElement":
      case "ChainExpression":
      case "UpdateExpression":
        return isOnlyPrinted(parent);
      case "ObjectExpression":
        return isPlainLiteral(parent) && isOnlyPrinted(parent);
      case "Property":
        return module.parentOf(parent)!.type === "ObjectExpression" && isOnlyPrinted(parent);
      case "MemberExpression":
        return parent.object === node && isOnlyPrinted(parent);
      case "VariableDeclarator":
        return isPrintedVariable(parent.id);
      case "AssignmentExpression":
        return (parent.left === node || isPrintedVariable(parent.left)) && isPrintedWrite(parent, node);
      case "CallExpression":
      case "NewExpression":
        return isPrintedByCall(parent, node);
      case "ConditionalExpression":
        return parent.test !== node && isOnlyPrinted(parent);
      case "LogicalExpression":
        return (parent.right === node || isPrintOrNote(parent.right)) && isOnlyPrinted(parent);
      // A busy-wait loop may test the value, as long as its body only prints.
      case "WhileStatement":
      case "ForStatement":
        return !("update" in parent && parent.update) && isInert(node) && onlyPrints(parent.body);
      case "IfStatement":
        return onlyPrints(parent.consequent) && (!parent.alternate || onlyPrints(parent.alternate));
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
    if (node.type === "FunctionDeclaration") return node.id !== null && isPrintedVariable(node.id);
    return parent.type === "VariableDeclarator" && isPrintedVariable(parent.id);
  }

  /** Whether an operand of an assignment is only printed. In `a ||= f()`, `a` is not: it decides whether `f` runs. */
  function isPrintedWrite(assignment: NodeOf<"AssignmentExpression">, node: Node): boolean {
    const decides = assignment.left === node && ["||=", "&&=", "??="].includes(assignment.operator);
    return !decides && isOnlyPrinted(assignment);
  }

  function isPrintedByCall(call: NodeOf<"CallExpression" | "NewExpression">, node: Node): boolean {
    const { callee } = call;
    // The call is a method of the value itself, such as toFixed(1).
    if (callee === node) {
      // A method whose result is not used is called for its effect.
      const isUsed = !["ExpressionStatement", "ChainExpression"].includes(module.parentOf(call)!.type);
      return isUsed && call.arguments.every(({ type }) => CONSTANTS.includes(type)) && isOnlyPrinted(call);
    }
    if (isPrint(call)) return true;
    const root = rootNameOf(module, callee) ?? "";
    if (CONVERSIONS.includes(root) || isClock(module, call)) return isOnlyPrinted(call);
    const called = module.declaredValueOf(callee);
    if (!called || !isFunction(called)) return false;
    if (called.type !== "ArrowFunctionExpression" && usesArguments(called)) return false;
    const { defs, references } = module.variableOf(callee)!;
    if (defs.length > 1 || references.some((one) => one.isWrite() && !one.init)) return false;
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

  function isPrint({ callee }: NodeOf<"CallExpression" | "NewExpression">): boolean {
    const root = rootNameOf(module, callee);
    return root === "console" || (root === "process" && propertyName(callee) === "write");
  }

  /** Whether a variable is only printed. `a.b` qualifies if `a` holds an object literal and is only printed. */
  function isPrintedVariable(target: Node): boolean {
    const variable = module.variableOf(target.type === "MemberExpression" ? target.object : target);
    if (variable === null) return false;
    if (target.type === "MemberExpression" && !ownsObject(variable)) return false;
    if (followed.has(variable)) return true;
    followed.add(variable);
    return variable.references.every((one) => one.isWriteOnly() || isOnlyPrinted(one.identifier as Node));
  }

  /** Whether a statement does nothing but print, and assign variables that are only printed. */
  function onlyPrints(statement: Node): boolean {
    if (statement.type === "EmptyStatement") return true;
    if (statement.type === "BlockStatement") return statement.body.every(onlyPrints);
    if (statement.type === "ReturnStatement") return !statement.argument && skipsOnlyPrints(statement);
    return statement.type === "ExpressionStatement" && isPrintOrNote(statement.expression);
  }

  /** Whether an `if (...) return;` directly in a function body skips only statements that print. */
  function skipsOnlyPrints(exit: Node): boolean {
    const test = module.parentOf(exit)!;
    const body = module.parentOf(test)!;
    if (body.type !== "BlockStatement" || !isFunction(module.parentOf(body)!)) return false;
    return body.body.slice(body.body.indexOf(test as never) + 1).every(onlyPrints);
  }

  function isPrintOrNote(node: Node): boolean {
    const isNote = node.type === "AssignmentExpression" || node.type === "UpdateExpression";
    return (isNote || (node.type === "CallExpression" && isPrint(node))) && isInert(node);
  }

  /** Whether an expression changes nothing but variables that are only printed, so that a clock may decide if it runs. */
  function isInert(node: Node): boolean {
    if (node.type === "UpdateExpression") return isPrintedVariable(node.argument);
    if (node.type === "AssignmentExpression")
      return isPrintedVariable(node.left) && isNoAlias(node.right) && isInert(node.right);
    if (node.type === "CallExpression" || node.type === "NewExpression") {
      const converts = CONVERSIONS.includes(rootNameOf(module, node.callee) ?? "") || isClock(module, node);
      if (!converts && !isPrint(node) && !READING.test(propertyName(node.callee) ?? "")) return false;
    }
    const deletes = node.type === "UnaryExpression" && node.operator === "delete";
    return !deletes && !WITH_EFFECT.includes(node.type) && partsOf(node).every(isInert);
  }

  /** Whether a value cannot be an object or function of the spec, through which a later statement could have effects. */
  function isNoAlias(value: Node): boolean {
    if (value.type === "Identifier") return followed.has(module.variableOf(value)!);
    if (value.type !== "CallExpression" && value.type !== "NewExpression")
      return PRIMITIVES.includes(value.type);
    return isClock(module, value) || rootNameOf(module, value.callee) === "Math";
  }
}
