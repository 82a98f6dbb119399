/**
 * Finds the mutants of a source file. Each mutant replaces one expression. The mutation operators are the usual ones,
 * limited to those that matter for a protocol: each drops or alters a condition, a bound, an update or a constant. A
 * subexpression is not mutated if a mutant of the whole expression would reveal the same gap. For example, `===` never
 * becomes `!==`, because the whole condition is already replaced by `true` and by `false`.
 */

import { parse } from "../../check/load/typescript-syntax.ts";
import { isFunction, type NodeOf, partsOf, type SyntaxNode } from "../../sanitizer/lint/syntax.ts";
import { methodCallOf } from "../../spec/syntax-tree.ts";
import type { Edit } from "./edit.ts";

export type MutationOperator =
  /** Removes `if (...) return;`. */
  | "guard"
  /** Makes a condition always true or always false, or removes one operand of `&&` or `||`. */
  | "condition"
  /** Swaps `<` and `<=`, or `>` and `>=`. */
  | "boundary"
  /** Removes `+ 1`, swaps `+` and `-`, or replaces `Math.max(a, b)` with one argument. */
  | "arithmetic"
  /** Negates a boolean literal, or adds 1 to a number. */
  | "constant"
  /** Removes a field from a `merge` or from a record constructor. */
  | "field"
  /** Removes a call from a chain of updates. */
  | "update";

export interface Mutant extends Edit {
  readonly operator: MutationOperator;
  /** An equivalent edit that reads better in the report, such as a removed statement instead of `if (false)`. */
  readonly shown?: Edit;
  readonly isStatement: boolean;
  /** The name of the innermost function or declaration around the mutant, such as an action; "" if there is none. */
  readonly owner: string;
  /** Set if the mutant changes an assertion, which is a check and no rule of the protocol. */
  readonly isInAssertion?: true;
}

/** Removable methods: each returns its receiver's type. The methods of bounds and histories are left out on purpose. */
const UPDATES: ReadonlySet<string> = new Set(
  [
    "set setIn update updateIn merge mergeIn delete deleteIn remove add push union subtract intersect insert concat",
    "take skip filter butLast rest apply sync send sendOnce sendIfNew discard clear disconnect",
  ].flatMap((names) => names.split(" ")),
);

/** Matches `next = next.record(...);`. Such a statement only writes history for properties, so it is not mutated. */
function onlyRecords(statement: SyntaxNode): boolean {
  if (statement.type === "BlockStatement")
    return statement.body.length > 0 && statement.body.every(onlyRecords);
  if (statement.type !== "ExpressionStatement") return false;
  const { expression } = statement;
  return expression.type === "AssignmentExpression" && isRecording(expression.right);
}

function isRecording(node: SyntaxNode): boolean {
  const call = methodCallOf(node);
  return call?.name === "record" && (call.object.type === "Identifier" || isRecording(call.object));
}

const BOUNDARIES: Readonly<Record<string, string>> = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };
const COMPARISONS: ReadonlySet<string> = new Set(["===", "!==", "==", "!=", ...Object.keys(BOUNDARIES)]);

/** Names that suggest a boolean function or variable. */
const BOOLEAN_NAMES = /^(?:is|has|may|can|does|must|should|includes|every|some|equals)(?![a-z])/;

/** Returns all mutants in source order. Throws a SyntaxError if the source does not parse. */
export function mutantsIn(source: string): Mutant[] {
  const finder = new MutantFinder(source);
  finder.visit(parse(source));
  return finder.found.sort((a, b) => a.start - b.start || b.end - a.end);
}

class MutantFinder {
  readonly found: Mutant[] = [];
  readonly #source: string;
  /** The expression of the innermost enclosing expression statement. */
  #enclosing: SyntaxNode | null = null;
  #surroundings: Pick<Mutant, "owner" | "isInAssertion"> = { owner: "" };

  constructor(source: string) {
    this.#source = source;
  }

  /** Finds the mutants in `node`. `isCovered`: the parent's mutants have the same effect as making `node` constant. */
  visit(node: SyntaxNode, isCovered = false): void {
    const outer = this.#surroundings;
    const owner = ownerNameOf(node);
    if (isAssertion(node)) this.#surroundings = { ...outer, isInAssertion: true };
    else if (owner !== null) this.#surroundings = { ...outer, owner };
    this.#visitByType(node, isCovered);
    this.#surroundings = outer;
  }

  #visitByType(node: SyntaxNode, isCovered: boolean): void {
    switch (node.type) {
      case "IfStatement":
        return this.#visitIf(node);
      case "ConditionalExpression":
        return this.#visitConditional(node, isCovered);
      case "LogicalExpression":
        return this.#visitLogical(node, isCovered);
      case "BinaryExpression":
        return this.#visitBinary(node, isCovered);
      case "UnaryExpression":
        if (node.operator === "!" && !isCovered) this.#addCondition(node);
        return this.visit(node.argument, true);
      case "Literal":
        if (isCovered) return;
        if (typeof node.value === "boolean") this.#add("constant", node, String(!node.value));
        if (typeof node.value === "number") this.#add("constant", node, String(node.value + 1));
        return;
      case "CallExpression":
        return this.#visitCall(node);
      case "ChainExpression":
        return this.#visitOptional(node.expression);
      case "MemberExpression":
        this.visit(node.object);
        if (node.computed) this.visit(node.property, true);
        return;
      case "Property":
        if (node.computed) this.visit(node.key, true);
        return this.visit(node.value);
      case "ArrowFunctionExpression":
      case "FunctionExpression":
      case "FunctionDeclaration":
        return this.visit(node.body);
      case "WhileStatement":
      case "DoWhileStatement":
        // Do not mutate the condition: an always-true loop would never end.
        this.visit(node.test, true);
        return this.visit(node.body);
      case "ForStatement":
        for (const part of [node.init, node.test]) if (part) this.visit(part, true);
        return this.visit(node.body);
      case "SwitchCase":
        for (const statement of node.consequent) this.visit(statement);
        return;
      case "VariableDeclarator":
        if (node.init) this.visit(node.init);
        return;
      case "AssignmentExpression":
        return this.visit(node.right);
      case "ExpressionStatement":
        return this.#visitStatement(node);
      case "ImportDeclaration":
      case "UpdateExpression":
        return;
      default:
        for (const part of partsOf(node)) this.visit(part);
    }
  }

  #visitIf(node: NodeOf<"IfStatement">): void {
    const { test, consequent, alternate } = node;
    if (!alternate && onlyRecords(consequent)) return;
    const statement = { start: node.start, end: node.end, text: "" };
    if (alternate) this.#addCondition(test);
    else this.#add(leaves(consequent) ? "guard" : "condition", test, "false", statement);
    this.visit(test, true);
    this.visit(consequent);
    if (alternate) this.visit(alternate);
  }

  #visitConditional(node: NodeOf<"ConditionalExpression">, isCovered: boolean): void {
    const { test, consequent, alternate } = node;
    for (const kept of [consequent, alternate]) this.#add("condition", node, this.#textOf(kept));
    this.visit(test, true);
    this.visit(consequent, isCovered);
    this.visit(alternate, isCovered);
  }

  #visitStatement(node: NodeOf<"ExpressionStatement">): void {
    const outer = this.#enclosing;
    this.#enclosing = node.expression;
    this.visit(node.expression);
    this.#enclosing = outer;
  }

  #visitLogical(node: NodeOf<"LogicalExpression">, isCovered: boolean): void {
    const operands = this.#operandsOf(node);
    if (node.operator !== "??") {
      if (!isCovered && operands.every(isBoolean)) this.#addCondition(node);
      for (const [at, operand] of operands.entries()) {
        // Keep a last operand that is not boolean: in `isLeader && s.set(...)`, it is the state that is returned.
        // An arithmetic one is a tie-breaker, as in `a.term - b.term || a.id - b.id`.
        const isResult = !isBoolean(operand) && operand.type !== "BinaryExpression";
        if (!isCovered && at > 0 && at === operands.length - 1 && isResult) continue;
        const ends = operands.map((one) => this.#withParentheses(one));
        const from = at === 0 ? node.start : ends[at - 1].end;
        const to = at === 0 ? ends[1].start : ends[at].end;
        const text = this.#source.slice(node.start, from) + this.#source.slice(to, node.end);
        const [one, other] = operands;
        const { start, end } = at === 0 ? other : one;
        this.#add("condition", node, operands.length > 2 ? text : this.#source.slice(start, end));
      }
    }
    const last = operands.at(-1)!;
    for (const operand of operands) this.visit(operand, isCovered || operand !== last || isBoolean(operand));
  }

  #visitBinary(node: NodeOf<"BinaryExpression">, isCovered: boolean): void {
    const { left, operator, right } = node;
    const [a, b] = [this.#textOf(left), this.#textOf(right)];
    if (COMPARISONS.has(operator) && !isCovered) this.#addCondition(node);
    const boundary = BOUNDARIES[operator];
    if (boundary !== undefined) this.#add("boundary", node, `${a} ${boundary} ${b}`);
    if (operator === "+" || operator === "-") {
      if (right.type === "Literal") {
        if (typeof right.value === "number") this.#add("arithmetic", node, a);
      } else if (!isText(left) && !isText(right))
        this.#add("arithmetic", node, `${a} ${operator === "+" ? "-" : "+"} ${b}`);
    }
    for (const operand of [left, right]) this.visit(operand, true);
  }

  #visitCall(node: NodeOf<"CallExpression">): void {
    const { callee, arguments: given } = node;
    if (callee.type === "MemberExpression" && callee.property.type === "Identifier" && !callee.computed) {
      const { name } = callee.property;
      // `super` alone is no expression.
      if (UPDATES.has(name) && callee.object.type !== "Super")
        this.#add("update", node, this.#textOf(callee.object));
      if (this.#textOf(callee.object) === "Math" && /^(?:max|min)$/.test(name) && given.length === 2)
        for (const kept of given) this.#add("arithmetic", node, this.#withOnly(callee, kept));
      if (name === "merge") for (const fields of given) this.#addFields(fields);
    }
    // A capitalized function is taken to be a record constructor, whose argument lists the fields.
    if (callee.type === "Identifier" && /^[A-Z]/.test(callee.name))
      for (const fields of given) this.#addFields(fields);
    this.visit(callee);
    for (const one of given) this.visit(one);
  }

  /** In an optional chain `a?.b(c).d(e)`, mutates only the arguments. Wrapping a link would break the short circuit. */
  #visitOptional(node: SyntaxNode): void {
    if (node.type === "CallExpression") {
      this.#visitOptional(node.callee);
      for (const one of node.arguments) this.visit(one);
    } else if (node.type === "MemberExpression") this.#visitOptional(node.object);
    else if (node.type !== "Identifier") for (const part of partsOf(node)) this.#visitOptional(part);
  }

  #add(operator: MutationOperator, { start, end }: SyntaxNode, text: string, shown?: Edit): void {
    const isStatement = start === this.#enclosing?.start;
    // Skip an expression that is only the first part of a statement, such as `a` in `a && f();`. switched-source.ts
    // would put it in parentheses, and a line that starts with `(` could continue the previous line.
    if (isStatement && end !== this.#enclosing!.end) return;
    this.found.push({
      operator,
      start,
      end,
      text,
      isStatement,
      ...this.#surroundings,
      ...(shown && { shown }),
    });
  }

  /** Returns a call of `Math.max` or `Math.min` with one argument. A spread alone is no expression, so it keeps the call. */
  #withOnly(callee: SyntaxNode, kept: SyntaxNode): string {
    const text = this.#textOf(kept);
    return kept.type === "SpreadElement" ? `${this.#textOf(callee)}(${text})` : text;
  }

  #addCondition(node: SyntaxNode): void {
    for (const text of ["true", "false"]) this.#add("condition", node, text);
  }

  /** Adds one mutant for each field, which removes the field and its comma. */
  #addFields(node: SyntaxNode): void {
    if (node.type !== "ObjectExpression" || node.properties.length < 2) return;
    const { properties } = node;
    for (const [at, { start, end }] of properties.entries()) {
      const next = properties[at + 1];
      const [from, to] = next === undefined ? [properties[at - 1].end, end] : [start, next.start];
      const text = this.#source.slice(node.start, from) + this.#source.slice(to, node.end);
      this.#add("field", node, text);
    }
  }

  /** Flattens `a && b && c` into its three operands. A parenthesized operand is not flattened. */
  #operandsOf(node: NodeOf<"LogicalExpression">): SyntaxNode[] {
    const { left, operator, right } = node;
    const isSame = left.type === "LogicalExpression" && left.operator === operator;
    const isChain = isSame && this.#withParentheses(left).start === left.start;
    return [...(isChain ? this.#operandsOf(left) : [left]), right];
  }

  /** Returns the source of an expression including its parentheses, so that it can be embedded in another. */
  #textOf(node: SyntaxNode): string {
    const { start, end } = this.#withParentheses(node);
    return this.#source.slice(start, end);
  }

  #withParentheses({ start, end }: SyntaxNode): Pick<Edit, "start" | "end"> {
    for (;;) {
      const before = /\(\s*$/.exec(this.#source.slice(Math.max(0, start - 200), start));
      const after = /^\s*\)/.exec(this.#source.slice(end, end + 200));
      if (before === null || after === null) return { start, end };
      start -= before[0].length;
      end += after[0].length;
    }
  }
}

function isAssertion(node: SyntaxNode): boolean {
  return node.type === "CallExpression" && node.callee.type === "Identifier" && node.callee.name === "assert";
}

/** Returns the name of a function, or of a declaration such as `m.action("Timeout", ...)`; null for other nodes. */
function ownerNameOf(node: SyntaxNode): string | null {
  if (node.type === "FunctionDeclaration") return node.id?.name ?? null;
  if (node.type === "VariableDeclarator")
    return node.id.type === "Identifier" && node.init && isFunction(node.init) ? node.id.name : null;
  if (node.type !== "CallExpression" || !node.arguments.some(isFunction)) return null;
  const [first] = node.arguments;
  return first.type === "Literal" && typeof first.value === "string" ? first.value : null;
}

/** Whether a statement ends in `return`, `throw`, `continue` or `break`. */
function leaves(node: SyntaxNode): boolean {
  if (node.type === "BlockStatement") return node.body.length > 0 && leaves(node.body.at(-1)!);
  return /^(?:Return|Throw|Continue|Break)Statement$/.test(node.type);
}

/** Guesses from syntax and names whether an expression is boolean. */
function isBoolean(node: SyntaxNode): boolean {
  switch (node.type) {
    case "BinaryExpression":
      return COMPARISONS.has(node.operator);
    case "UnaryExpression":
      return node.operator === "!";
    case "LogicalExpression":
      return isBoolean(node.left) && isBoolean(node.right);
    case "Literal":
      return typeof node.value === "boolean";
    case "Identifier":
      return BOOLEAN_NAMES.test(node.name);
    case "MemberExpression":
      return isBoolean(node.property);
    case "CallExpression":
      return isBoolean(node.callee);
    default:
      return false;
  }
}

function isText(node: SyntaxNode): boolean {
  return node.type === "TemplateLiteral" || (node.type === "Literal" && typeof node.value === "string");
}
