/**
 * Parses expressions by operator precedence. In a bulleted `/\` or `\/` list, an item continues as long as its tokens
 * stand to the right of its bullet.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { TlaError } from "../errors.ts";
import type { Binder, BuiltInOperator } from "../terms/term.ts";
import type { TokenCursor } from "./cursor.ts";
import type { Token } from "./lexer.ts";
import { INFIX, POSTFIX, PREFIX, type Precedence } from "./symbols.ts";
import type { Applied, BoundSyntax, Expression, Name, UnitSyntax } from "./tree.ts";

/** The operator whose operand is being read. */
type Waiting = Precedence & { readonly symbol: string };

/** Limits the nesting of expressions, because all later stages traverse them recursively. */
const NESTING_MAX = 400;

const CHAINS = new Map<string, BuiltInOperator>(
  Object.entries({ "/\\": "and", "\\/": "or", "\\X": "product" } as const),
);

/** Reads the rest of an expression, after the token that opens it. */
type RestReader = (this: ExpressionReader, opening: Token) => Expression;

export class ExpressionReader {
  readonly #cursor: TokenCursor;
  /** Reads one definition of a LET. */
  readonly #letUnit: () => UnitSyntax;
  /** The column of the innermost bullet. */
  #margin = -1;
  #nesting = 0;
  /** For each symbol that opens an expression, the function that reads the rest. */
  readonly #readers = new Map<string, RestReader>([
    ["(", this.#parentheses],
    ["{", this.#braces],
    ["[", this.#brackets],
    ["<<", this.#angles],
    ["IF", this.#ifThenElse],
    ["CASE", this.#cases],
    ["LET", this.#letIn],
    ["LAMBDA", this.#lambda],
    ["WF_", this.#fairness],
    ["SF_", this.#fairness],
    ["@", ({ place }) => named({ name: "@", place, args: [] })],
    ...["\\A", "\\E", "\\AA", "\\EE", "CHOOSE"].map((symbol) => [symbol, this.#quantifier] as const),
  ]);

  constructor(cursor: TokenCursor, letUnit: () => UnitSyntax) {
    this.#cursor = cursor;
    this.#letUnit = letUnit;
  }

  expression(waiting: Waiting | null = null): Expression {
    if (++this.#nesting > NESTING_MAX)
      throw this.#cursor.unexpected(`at most ${NESTING_MAX} levels of nesting`);
    let left = this.#operand();
    for (;;) {
      const symbol = this.#following();
      const precedence = INFIX.get(symbol);
      if (precedence === undefined || !this.#bindsTighter(symbol, precedence, waiting)) break;
      const chain = CHAINS.get(symbol);
      const { place } = this.#cursor.peek();
      const args = [left];
      do {
        this.#cursor.next();
        args.push(this.expression({ ...precedence, symbol }));
      } while (chain !== undefined && this.#following() === symbol);
      left = chain ? form(chain, args, left.place) : named({ name: symbol, place, args }, left.place);
    }
    this.#nesting--;
    return left;
  }

  /** Reads an expression, or an operator symbol without operands. */
  argument(): Expression {
    const symbol = this.#cursor.symbol();
    const isAlone = [",", ")"].includes(this.#cursor.symbol(1));
    const beginsExpression = PREFIX.has(symbol) || this.#cursor.peek().isBullet;
    if (isOperator(symbol) && (isAlone || !beginsExpression))
      return named({ ...this.#cursor.nextAsName(), args: [] });
    return this.expression();
  }

  bounds(): BoundSyntax[] {
    return this.#cursor.list(() => this.#oneBound(true)).flat();
  }

  #oneBound(needsSet: boolean): BoundSyntax[] {
    const isTuple = this.#cursor.take("<<");
    const names = this.#cursor.list(() => this.#cursor.name());
    if (isTuple) this.#cursor.expect(">>");
    const hasSet = needsSet || this.#cursor.symbol() !== ":";
    if (hasSet) this.#cursor.expect("\\in");
    const set = hasSet ? this.expression() : null;
    return isTuple ? [{ names, isTuple, set }] : names.map((name) => ({ names: [name], isTuple, set }));
  }

  /** Returns the next symbol, or "" if that token ends the current list item by being at or left of its bullet. */
  #following(): string {
    return this.#cursor.peek().indent > this.#margin ? this.#cursor.symbol() : "";
  }

  #bindsTighter(symbol: string, { low, high }: Precedence, waiting: Waiting | null): boolean {
    if (waiting === null || low > waiting.high) return true;
    if (high < waiting.low || (symbol === waiting.symbol && waiting.isAssociative)) return false;
    throw new TlaError(
      "syntax",
      this.#cursor.peek().place,
      `precedence conflict between ${waiting.symbol} and ${symbol}; add parentheses`,
    );
  }

  #operand(): Expression {
    const symbol = this.#cursor.symbol();
    if (this.#cursor.peek().isBullet) return this.#bullets();
    const precedence = PREFIX.get(symbol);
    if (precedence === undefined) return this.#suffixes(this.#primary());
    const { place } = this.#cursor.next();
    const name = symbol === "-" ? "-." : symbol;
    return named({ name, place, args: [this.expression({ ...precedence, symbol })] });
  }

  #bullets(): Expression {
    const { text, indent, place } = this.#cursor.peek();
    const outer = this.#margin;
    this.#margin = indent;
    const items: Expression[] = [];
    while (this.#cursor.peek().indent === indent && this.#cursor.peek().isBullet && this.#cursor.take(text)) {
      if (this.#cursor.peek().indent <= indent)
        throw this.#cursor.unexpected(`an expression to the right of ${text}`);
      items.push(this.expression());
    }
    this.#margin = outer;
    return form(CHAINS.get(text)!, items, place);
  }

  #suffixes(first: Expression): Expression {
    for (let left = first; ;) {
      const symbol = this.#following();
      if (POSTFIX.has(symbol)) left = named({ ...this.#cursor.nextAsName(), args: [left] }, left.place);
      else if (symbol === "[" || symbol === ".") left = form("apply", [left, this.#key()], left.place);
      else return left;
    }
  }

  /** Reads `.field` or `[a, b]`. */
  #key(): Expression {
    if (this.#cursor.take(".")) return this.#field();
    const opening = this.#cursor.peek();
    this.#cursor.expect("[");
    const keys = this.#cursor.list(() => this.expression());
    this.#cursor.expect("]", opening);
    return keys.length === 1 ? keys[0] : form("tuple", keys, opening.place);
  }

  #field(): Expression {
    const isKeyword = /^[A-Z]+$/.test(this.#cursor.symbol());
    const { name, place } = isKeyword ? this.#cursor.nextAsName() : this.#cursor.name("the name of a field");
    return { kind: "string", text: name, place };
  }

  #primary(): Expression {
    const token = this.#cursor.peek();
    const { kind, text, place } = token;
    if (
      kind === "name" ||
      kind === "step" ||
      (isOperator(this.#cursor.symbol()) && this.#cursor.symbol(1) === "(")
    )
      return this.#nameOrLabel();
    const read = kind === "symbol" ? this.#readers.get(text) : null;
    if (kind === "end" || read === undefined) throw this.#cursor.unexpected("an expression");
    this.#cursor.next();
    if (read !== null) return read.call(this, token);
    if (kind === "string") return { kind, text, place };
    if (kind === "number") return { kind, value: Number(text), written: token.written, place };
    return { kind: "unsupported", construct: `the real number ${text}`, remedy: "use integers", place };
  }

  #nameOrLabel(): Expression {
    const first = this.#applied();
    const { name, place } = first;
    if (this.#cursor.take("::")) return { kind: "group", label: name, body: this.expression(), place };
    const parts = [first];
    while (this.#following() === "!" && this.#cursor.take("!")) parts.push(this.#applied());
    return { kind: "name", parts, place };
  }

  #applied(): Applied {
    const { kind, place } = this.#cursor.peek();
    if (kind === "end") throw this.#cursor.unexpected("a name");
    const name = this.#cursor.symbol() === "(" ? "" : this.#cursor.next().text;
    if (this.#following() !== "(") return { name, place, args: [] };
    const opening = this.#cursor.next();
    const given = this.#cursor.list(() => this.#cursor.withText(() => this.argument()));
    this.#cursor.expect(")", opening);
    return { name, place, args: given.map(([arg]) => arg), written: given.map(([, text]) => text) };
  }

  #parentheses(opening: Token): Expression {
    const body = this.expression();
    this.#cursor.expect(")", opening);
    return { kind: "group", label: null, body, place: opening.place };
  }

  #braces(opening: Token): Expression {
    const { place } = opening;
    const items = this.#cursor.symbol() === "}" ? [] : this.#cursor.list(() => this.expression());
    let set = form("set", items, place);
    if (items.length === 1 && this.#cursor.take(":")) {
      const bound = asBound(items[0]);
      set = bound
        ? { kind: "binder", binder: "filter", bounds: [bound], body: this.expression(), place }
        : { kind: "binder", binder: "map", bounds: this.bounds(), body: items[0], place };
    }
    this.#cursor.expect("}", opening);
    return set;
  }

  #brackets(opening: Token): Expression {
    const { place } = opening;
    const separator = this.#cursor.symbol(1);
    let made: Expression;
    if (separator === "|->" || separator === ":") {
      const fields = this.#cursor.list(() => [this.#field(), this.#after(separator)]);
      made = form(separator === ":" ? "records" : "record", fields.flat(), place);
    } else if (isFunctionAhead(this.#cursor))
      made = { kind: "binder", binder: "function", bounds: this.bounds(), body: this.#after("|->"), place };
    else {
      made = this.expression();
      if (this.#cursor.take("]_")) return form("[A]_v", [made, this.#readSubscript()], place);
      if (this.#cursor.take("->")) made = form("functions", [made, this.expression()], place);
      else if (!this.#cursor.take("EXCEPT")) throw this.#cursor.unexpected("EXCEPT, ->, |-> or ]_");
      else
        do made = this.#change(made, place);
        while (this.#cursor.take(","));
    }
    this.#cursor.expect("]", opening);
    return made;
  }

  #change(base: Expression, place: SourceLocation): Expression {
    this.#cursor.expect("!");
    const path = [this.#key()];
    while ([".", "["].includes(this.#cursor.symbol())) path.push(this.#key());
    return { kind: "except", base, path, body: this.#after("="), place };
  }

  #angles(opening: Token): Expression {
    const items = this.#cursor.symbol() === ">>" ? [] : this.#cursor.list(() => this.expression());
    if (items.length === 1 && this.#cursor.take(">>_"))
      return form("<<A>>_v", [items[0], this.#readSubscript()], opening.place);
    this.#cursor.expect(">>", opening);
    return form("tuple", items, opening.place);
  }

  /** Reads the subscript `v` of `[A]_v` or `WF_v(A)`. After WF_ or SF_, `(A)` is not read as arguments of `v`. */
  #readSubscript(isOfFairness = false): Expression {
    const { kind, place } = this.#cursor.peek();
    if (kind !== "name" || !isOfFairness) return this.#primary();
    const parts: Applied[] = [];
    do parts.push(hasOwnArguments(this.#cursor) ? this.#applied() : { ...this.#cursor.name(), args: [] });
    while (this.#cursor.take("!"));
    return { kind: "name", parts, place };
  }

  #fairness(opening: Token): Expression {
    const subscript = this.#readSubscript(true);
    const action = this.#after("(", opening);
    this.#cursor.expect(")", opening);
    return form(opening.text === "WF_" ? "WF" : "SF", [action, subscript], opening.place);
  }

  #ifThenElse(opening: Token): Expression {
    const args = [this.expression(), this.#after("THEN", opening), this.#after("ELSE", opening)];
    return form("if", args, opening.place);
  }

  #cases(opening: Token): Expression {
    const args: Expression[] = [];
    do {
      if (args.length === 0 || !this.#cursor.take("OTHER")) args.push(this.expression());
      args.push(this.#after("->", opening));
    } while (args.length % 2 === 0 && this.#following() === "[]" && this.#cursor.take("[]"));
    return form("case", args, opening.place);
  }

  #letIn(opening: Token): Expression {
    const units: UnitSyntax[] = [];
    do units.push(this.#letUnit());
    while (this.#cursor.peek().kind === "name" || ["RECURSIVE", "-."].includes(this.#cursor.symbol()));
    return { kind: "let", units, body: this.#after("IN", opening), place: opening.place };
  }

  #lambda(opening: Token): Expression {
    const parameters = this.#cursor.list(() => this.#cursor.name());
    return { kind: "lambda", parameters, body: this.#after(":", opening), place: opening.place };
  }

  #quantifier(opening: Token): Expression {
    const { text, place } = opening;
    const bounds = this.#oneBound(false);
    if (this.#cursor.take(",")) bounds.push(...this.bounds());
    if (text === "CHOOSE" && bounds.length > 1)
      throw new TlaError("syntax", place, "expected one name or one tuple of names after CHOOSE");
    return { kind: "binder", binder: text as Binder, bounds, body: this.#after(":", opening), place };
  }

  #after(symbol: string, opening?: Token): Expression {
    this.#cursor.expect(symbol, opening);
    return this.expression();
  }
}

/** Whether the brackets that were just opened contain `|->` at their top level. */
function isFunctionAhead(cursor: TokenCursor): boolean {
  for (let ahead = 0, depth = 0; depth >= 0 && cursor.peek(ahead).kind !== "end"; ahead++) {
    const symbol = cursor.symbol(ahead);
    if (depth === 0 && (symbol === "|->" || symbol === "EXCEPT")) return symbol === "|->";
    if (symbol === "[") depth++;
    else if (symbol === "]" || symbol === "]_") depth--;
  }
  return false;
}

function hasOwnArguments(cursor: TokenCursor): boolean {
  if (cursor.symbol(1) !== "(") return false;
  let ahead = 2;
  for (let depth = 1; depth > 0 && cursor.peek(ahead).kind !== "end"; ahead++)
    depth += Number(cursor.symbol(ahead) === "(") - Number(cursor.symbol(ahead) === ")");
  return ["(", "!"].includes(cursor.symbol(ahead));
}

export function isOperator(symbol: string): boolean {
  return INFIX.has(symbol) || PREFIX.has(symbol) || POSTFIX.has(symbol);
}

function form(operator: BuiltInOperator, args: readonly Expression[], place: SourceLocation): Expression {
  return { kind: "form", operator, args, place };
}

function named(part: Applied, place = part.place): Expression {
  return { kind: "name", parts: [part], place };
}

/** Converts `x \in S` or `<<x, y>> \in S` to a bound. Returns null for any other expression. */
function asBound(expression: Expression): BoundSyntax | null {
  if (expression.kind !== "name" || expression.parts[0].name !== "\\in") return null;
  const [left, set] = expression.parts[0].args;
  if (left === undefined || set === undefined) return null;
  const isTuple = left.kind === "form" && left.operator === "tuple";
  const names: Name[] = [];
  for (const item of isTuple ? left.args : [left]) {
    if (item.kind !== "name" || item.parts.length > 1 || item.parts[0].args.length > 0) return null;
    names.push(item.parts[0]);
  }
  return names.length === 0 ? null : { names, isTuple, set };
}
