/** Follows the value of one call of a clock through a module, to decide if it is only printed; see printed-clocks.ts. */

import { keyName, type ParsedModule, propertyName, type Variable } from "./parsed-module.ts";
import {
  isFunction,
  lastOptionalLink,
  type NodeOf,
  PRIMITIVE,
  partsOf,
  type SyntaxNode,
  targetsOf,
} from "./syntax.ts";

const CLOCKS =
  /^(Date|now|instant|\w+ISO|random|hrtime|bigint|uptime|\w+Usage|rss|availableMemory|randomUUID(v7)?)$/;

const OWNERS = ["Date", "Temporal", "Math", "performance", "process", "crypto"];

/** Functions without effects, which only convert a value. */
const CONVERSIONS = ["Math", "Number", "String", "Date", "JSON", "BigInt", "parseInt", "parseFloat"];

/** Methods that only read or format their object. */
const READING =
  /^((get|to[A-Z]|pad|substr|replace)\w*|has|count|join|slice|split|valueOf|since|until|total)$/;

const WITH_EFFECT = /^((TaggedTemplate|Yield|Await|This)Expression|AssignmentPattern|ThrowStatement)$/;

export type CallSyntax = NodeOf<"CallExpression" | "NewExpression">;

export class ClockFlow {
  /** The expressions whose values must be plain data. */
  readonly data: SyntaxNode[] = [];
  /** The variables that the clock's value flows into. These count as only printed until a use shows otherwise. */
  readonly followed = new Set<Variable>();
  readonly #module: ParsedModule;

  constructor(module: ParsedModule) {
    this.#module = module;
  }

  isOnlyPrinted(node: SyntaxNode): boolean {
    const parent = this.#module.parentOf(node)!;
    switch (parent.type) {
      case "ExpressionStatement":
        return true;
      case "UnaryExpression":
        return parent.operator !== "delete" && this.isOnlyPrinted(parent);
      case "BinaryExpression":
      case "TemplateLiteral":
      case "ArrayExpression":
      case "SpreadElement":
      case "ChainExpression":
        return this.isOnlyPrinted(parent);
      case "UpdateExpression":
        return this.#isPrintedVariable(node) && this.isOnlyPrinted(parent);
      case "ObjectExpression":
        return isPlainLiteral(parent) && this.isOnlyPrinted(parent);
      case "Property":
        return this.#module.parentOf(parent)!.type === "ObjectExpression" && this.isOnlyPrinted(parent);
      case "MemberExpression":
        return parent.object === node && this.#isInert(parent.property) && this.isOnlyPrinted(parent);
      case "VariableDeclarator":
        return this.#isInert(parent.id) && targetsOf(parent.id).every((one) => this.#isPrintedVariable(one));
      case "AssignmentExpression": {
        // In `a ||= f()`, `a` decides whether `f` runs.
        const decides = parent.left === node && ["||=", "&&=", "??="].includes(parent.operator);
        return (
          (!decides || this.#isInert(parent)) &&
          this.#isPrintedVariable(parent.left) &&
          this.isOnlyPrinted(parent)
        );
      }
      case "CallExpression":
      case "NewExpression":
        return this.#isPrintedByCall(parent, node);
      case "ConditionalExpression":
        return (
          (parent.test !== node ||
            [parent.consequent, parent.alternate].every((one) => this.#isHarmless(one))) &&
          this.isOnlyPrinted(parent)
        );
      case "LogicalExpression":
        return (parent.right === node || this.#isPrintOrNote(parent.right)) && this.isOnlyPrinted(parent);
      // A busy-wait loop may test the value, as long as its body only prints.
      case "WhileStatement":
      case "ForStatement":
        return !("update" in parent && parent.update) && this.#isInert(node) && this.#onlyPrints(parent.body);
      case "IfStatement":
        return partsOf(parent)
          .slice(1)
          .every((one) => this.#onlyPrints(one));
      case "ReturnStatement":
      case "ArrowFunctionExpression":
        return this.#isPrintedResult(parent);
      default:
        return false;
    }
  }

  /** Whether the function that contains `node` has a name, and every use of that name is only printed. */
  #isPrintedResult(node: SyntaxNode): boolean {
    const parent = this.#module.parentOf(node)!;
    if (!isFunction(node)) return this.#isPrintedResult(parent);
    if (node.id && !this.#isPrintedVariable(node.id)) return false;
    if (node.type === "FunctionDeclaration") return node.id !== null;
    return parent.type === "VariableDeclarator" && this.#isPrintedVariable(parent.id);
  }

  #isPrintedByCall(call: CallSyntax, node: SyntaxNode): boolean {
    const { callee } = call;
    const called = constantValueOf(this.#module, callee);
    if (callee === node) {
      // The callee is a function that returns the value, or else a method of the value, such as toFixed(1).
      if (called && isFunction(called)) return this.isOnlyPrinted(call);
      if (callee.type !== "MemberExpression" || lastOptionalLink(callee.object) !== null) return false;
      this.data.push(callee.object);
      return (
        READING.test(propertyName(callee) ?? "") &&
        call.arguments.every((one) => this.#isInert(one)) &&
        this.isOnlyPrinted(call)
      );
    }
    if (isPrint(this.#module, call)) return true;
    // The value is the `start` of `end.since(start)`. Among plain data, only the values of Temporal have these methods.
    if (callee.type === "MemberExpression" && /^(since|until)$/.test(propertyName(callee) ?? ""))
      return this.#isPrintedByCall(call, callee);
    // JSON.stringify() and JSON.parse() call their second argument.
    if (isConversion(this.#module, call))
      return (
        (rootNameOf(this.#module, callee) !== "JSON" ||
          call.arguments.slice(1).every((one) => this.#isInert(one))) &&
        this.isOnlyPrinted(call)
      );
    if (!called || !isFunction(called)) return false;
    if (called.type !== "ArrowFunctionExpression" && usesArguments(called)) return false;
    if (call.arguments.some(({ type }) => type === "SpreadElement")) return false;
    const parameter = called.params[call.arguments.indexOf(node as never)] ?? called.params.at(-1);
    return (
      parameter !== undefined &&
      this.#isPrintedVariable(parameter.type === "RestElement" ? parameter.argument : parameter)
    );
  }

  /** Whether a variable is only printed. `a.b` qualifies if `a` holds an object literal and is only printed. */
  #isPrintedVariable(target: SyntaxNode): boolean {
    const variable = this.#module.variableOf(target.type === "MemberExpression" ? target.object : target);
    if (variable === null) return false;
    if (target.type === "MemberExpression" && !isPlainLiteral(constantValueOf(this.#module, target.object)))
      return false;
    if (this.followed.has(variable)) return true;
    this.followed.add(variable);
    return variable.references.every(
      (one) => one.isWriteOnly() || this.isOnlyPrinted(one.identifier as SyntaxNode),
    );
  }

  /** Whether a statement does nothing but print, and assign variables that are only printed. */
  #onlyPrints(statement: SyntaxNode): boolean {
    if (statement.type === "EmptyStatement") return true;
    if (statement.type === "BlockStatement") return statement.body.every((one) => this.#onlyPrints(one));
    if (statement.type === "IfStatement")
      return (
        this.#isInert(statement.test) &&
        partsOf(statement)
          .slice(1)
          .every((one) => this.#onlyPrints(one))
      );
    if (statement.type === "VariableDeclaration")
      return statement.declarations.every(
        ({ id, init }) => this.#isPrintedVariable(id) && (!init || this.#isHarmless(init)),
      );
    if (statement.type === "ReturnStatement") return !statement.argument && this.#skipsOnlyPrints(statement);
    return statement.type === "ExpressionStatement" && this.#isPrintOrNote(statement.expression);
  }

  /** Whether the rest of the function after a statement only prints. */
  #skipsOnlyPrints(statement: SyntaxNode): boolean {
    const parent = this.#module.parentOf(statement)!;
    if (parent.type === "IfStatement") return this.#skipsOnlyPrints(parent);
    if (parent.type !== "BlockStatement") return isFunction(parent);
    const rest = parent.body.slice(parent.body.indexOf(statement as never) + 1);
    return rest.every((one) => this.#onlyPrints(one)) && this.#skipsOnlyPrints(parent);
  }

  #isPrintOrNote(node: SyntaxNode): boolean {
    const isNote = node.type === "AssignmentExpression" || node.type === "UpdateExpression";
    return (isNote || (node.type === "CallExpression" && isPrint(this.#module, node))) && this.#isInert(node);
  }

  /** Whether an expression changes nothing but variables that are only printed, so that a clock may decide if it runs. */
  #isInert(node: SyntaxNode): boolean {
    if (node.type === "UpdateExpression" && !this.#isPrintedVariable(node.argument)) return false;
    if (
      node.type === "AssignmentExpression" &&
      !(this.#isPrintedVariable(node.left) && this.#isHarmless(node.right))
    )
      return false;
    if (node.type === "CallExpression" || node.type === "NewExpression") {
      if (isConversion(this.#module, node) || isPrint(this.#module, node))
        return node.arguments.every((one) => this.#isInert(one));
      if (!READING.test(propertyName(node.callee) ?? "")) return false;
    }
    // An assignment decides whether later reads get the old value, so that value must be plain too.
    const isAssignment = node.type === "AssignmentExpression";
    for (const one of this.#module.variableOf(isAssignment ? node.left : node)?.references ?? [])
      if (one.isReadOnly() && (isAssignment || one.identifier === node))
        this.data.push(one.identifier as SyntaxNode);
    const deletes = node.type === "UnaryExpression" && node.operator === "delete";
    return !deletes && !WITH_EFFECT.test(node.type) && partsOf(node).every((one) => this.#isInert(one));
  }

  /** Whether a value is inert, and is no object or function of the spec, through which later code could have effects. */
  #isHarmless(value: SyntaxNode): boolean {
    if (value.type === "Identifier") return this.followed.has(this.#module.variableOf(value)!);
    if (value.type !== "CallExpression" && value.type !== "NewExpression")
      return PRIMITIVE.test(value.type) && this.#isInert(value);
    return (
      (isClock(this.#module, value) || rootNameOf(this.#module, value.callee) === "Math") &&
      this.#isInert(value)
    );
  }
}

export function isClock(module: ParsedModule, call: CallSyntax): boolean {
  const name = propertyName(call.callee) ?? rootNameOf(module, call.callee);
  return (
    CLOCKS.test(name ?? "") &&
    OWNERS.includes(rootNameOf(module, call.callee) ?? "") &&
    call.arguments.every(({ type }) => type === "Identifier" || (type === "Literal" && name !== "Date"))
  );
}

function isPrint(module: ParsedModule, { callee }: CallSyntax): boolean {
  const root = rootNameOf(module, constantValueOf(module, callee) ?? callee);
  return root === "console" || (root === "process" && propertyName(callee) === "write");
}

function isConversion(module: ParsedModule, call: CallSyntax): boolean {
  return CONVERSIONS.includes(rootNameOf(module, call.callee) ?? "") || isClock(module, call);
}

function usesArguments(node: SyntaxNode): boolean {
  return node.type === "Identifier" ? node.name === "arguments" : partsOf(node).some(usesArguments);
}

/** Returns the global or imported name at the start of `a.b.c`, or null. */
function rootNameOf(module: ParsedModule, node: SyntaxNode): string | null {
  const imported = module.importOf(node);
  if (imported !== null) return imported.name;
  return (
    module.globalNameOf(node) ?? (node.type === "MemberExpression" ? rootNameOf(module, node.object) : null)
  );
}

/** Returns the initializer or function that an identifier always stands for, or null. */
function constantValueOf(module: ParsedModule, node: SyntaxNode): SyntaxNode | null {
  const { defs = [], references = [] } = module.variableOf(node) ?? {};
  const isConstant = defs.length === 1 && references.every((one) => !one.isWrite() || one.init);
  const isDestructured = defs[0]?.type === "Variable" && defs[0].node.id.type !== "Identifier";
  return isConstant && !isDestructured ? module.declaredValueOf(node) : null;
}

/** Whether an object has no method, getter, setter or prototype, which could reach its fields through `this`. */
function isPlainLiteral(node: SyntaxNode | null): boolean {
  if (node?.type !== "ObjectExpression") return false;
  return node.properties.every(
    (one) =>
      one.type !== "Property" ||
      (one.value.type !== "FunctionExpression" && keyName(one.key, one.computed) !== "__proto__"),
  );
}
