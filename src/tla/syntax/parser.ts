/** Parses the declarations and definitions of a module. Skips proofs. */
import { Cursor } from "./cursor.ts";
import { Expressions, isOperator } from "./expressions.ts";
import { type SourceText, type Token, tokensOf, tokensOfModule } from "./lexer.ts";
import { INFIX, POSTFIX } from "./symbols.ts";
import type { Declared, Expression, InstanceSyntax, ModuleSyntax, Name, Unit } from "./tree.ts";

export interface ParsedFile {
  readonly module: ModuleSyntax;
  readonly tokens: readonly Token[];
  /** The modules in other files that this module extends, followed by the modules that it instantiates. */
  readonly imports: readonly Name[];
}

export function parseModule(source: SourceText): ParsedFile {
  const tokens = tokensOfModule(source);
  const parser = new Parser(tokens);
  const module = parser.module();
  return { module, tokens, imports: parser.imports.filter(({ name }) => !parser.inner.has(name)) };
}

export function parseExpression(source: SourceText): Expression {
  return new Parser(tokensOf(source)).loneExpression();
}

class Parser {
  readonly imports: Name[] = [];
  readonly inner = new Set<string>();
  readonly #in: Cursor;
  readonly #read: Expressions;

  constructor(tokens: readonly Token[]) {
    this.#in = new Cursor(tokens);
    this.#read = new Expressions(this.#in, () => this.#recursive() ?? this.#definition(false));
  }

  loneExpression(): Expression {
    const expression = this.#read.expression();
    if (this.#in.peek().kind !== "end") throw this.#in.unexpected("an operator or the end of the expression");
    return expression;
  }

  module(): ModuleSyntax {
    if (!this.#in.take("----")) throw this.#in.unexpected("a line such as ---- MODULE Name ----");
    this.#in.expect("MODULE");
    const name = this.#in.name("the name of the module");
    this.#in.expect("----");
    const extended = this.#in.take("EXTENDS") ? this.#in.list(() => this.#import()) : [];
    const units: Unit[] = [];
    while (!this.#in.take("====")) {
      if (this.#in.peek().kind === "end") throw this.#in.unexpected(`==== to end the module ${name.name}`);
      const unit = this.#unit();
      if (unit?.kind === "module") this.inner.add(unit.name);
      if (unit !== null) units.push(unit);
    }
    return { kind: "module", ...name, extended, units };
  }

  #import(): Name {
    this.imports.push(this.#in.name("the name of a module"));
    return this.imports.at(-1)!;
  }

  #unit(): Unit | null {
    const cursor = this.#in;
    const { place } = cursor.peek();
    if (cursor.symbol() === "----" && cursor.symbol(1) === "MODULE") return this.module();
    if (cursor.take("----")) return null;
    if (cursor.take("CONSTANT", "CONSTANTS"))
      return { kind: "constants", names: cursor.list(() => this.#declared()) };
    if (cursor.take("VARIABLE", "VARIABLES"))
      return { kind: "variables", names: cursor.list(() => ({ ...cursor.name(), arity: 0 })) };
    if (cursor.take("ASSUME", "ASSUMPTION"))
      return { kind: "assumption", name: this.#title(), body: this.#read.expression(), place };
    if (cursor.take("THEOREM", "LEMMA", "PROPOSITION", "COROLLARY", "AXIOM")) {
      const theorem: Unit = { kind: "theorem", name: this.#title(), body: this.#claim(), place };
      this.#skipProof();
      return theorem;
    }
    if (cursor.take("USE", "HIDE")) {
      this.#skipFacts();
      return null;
    }
    const isLocal = cursor.take("LOCAL");
    if (cursor.take("INSTANCE")) return this.#instance(isLocal, null, []);
    return this.#recursive() ?? this.#definition(isLocal);
  }

  #recursive(): Unit | null {
    if (!this.#in.take("RECURSIVE")) return null;
    return { kind: "recursive", names: this.#in.list(() => this.#declared()) };
  }

  #declared(): Declared {
    const cursor = this.#in;
    const hasLeft = cursor.take("_");
    if (isOperator(cursor.symbol())) {
      const name = cursor.nextAsName();
      if (POSTFIX.has(name.name)) return { ...name, arity: 1 };
      cursor.expect("_");
      return { ...name, arity: hasLeft ? 2 : 1 };
    }
    if (hasLeft) throw cursor.unexpected("an operator");
    return { ...cursor.name(), arity: this.#inParentheses(() => cursor.expect("_")).length };
  }

  #inParentheses<T>(item: () => T): T[] {
    const opening = this.#in.peek();
    if (!this.#in.take("(")) return [];
    const items = this.#in.list(item);
    this.#in.expect(")", opening);
    return items;
  }

  #definition(isLocal: boolean): Unit {
    const cursor = this.#in;
    const [name, parameters] = this.#head();
    const opening = cursor.peek();
    const bounds = parameters.length === 0 && cursor.take("[") ? this.#read.bounds() : null;
    if (bounds !== null) cursor.expect("]", opening);
    if (!cursor.take("==")) throw cursor.unexpected(`== to define ${name.name}`);
    if (bounds === null && cursor.take("INSTANCE")) return this.#instance(isLocal, name, parameters);
    let body = this.#read.expression();
    if (bounds !== null) body = { kind: "binder", binder: "function", bounds, body, place: name.place };
    return { kind: "definition", ...name, isLocal, parameters, isFunction: bounds !== null, body };
  }

  /** Reads the left side of a definition: `Op(a, b)`, `a + b`, `-. a` or `a ^+`. */
  #head(): [Name, Declared[]] {
    const cursor = this.#in;
    const parameter = (): Declared => ({ ...cursor.name(), arity: 0 });
    if (cursor.symbol() === "-.") return [cursor.nextAsName(), [parameter()]];
    const first = { ...cursor.name("a definition, a declaration or an operator"), arity: 0 };
    if (POSTFIX.has(cursor.symbol()) && cursor.symbol(1) === "==") return [cursor.nextAsName(), [first]];
    if (INFIX.has(cursor.symbol()) && cursor.symbol(2) === "==")
      return [cursor.nextAsName(), [first, parameter()]];
    return [first, this.#inParentheses(() => this.#declared())];
  }

  #instance(isLocal: boolean, name: Name | null, parameters: readonly Declared[]): InstanceSyntax {
    const cursor = this.#in;
    const module = this.#import();
    const substitution = (): InstanceSyntax["substitutions"][number] => {
      const replaced = isOperator(cursor.symbol()) ? cursor.nextAsName() : cursor.name();
      cursor.expect("<-");
      return { ...replaced, by: this.#read.argument() };
    };
    const substitutions = cursor.take("WITH") ? cursor.list(substitution) : [];
    return { kind: "instance", isLocal, name, parameters, module, substitutions };
  }

  #title(): Name | null {
    if (this.#in.symbol(1) !== "==") return null;
    const name = this.#in.name();
    this.#in.next();
    return name;
  }

  #claim(): Expression {
    const opening = this.#in.peek();
    if (!this.#in.take("ASSUME")) return this.#read.expression();
    for (let depth = 1; depth > 0; ) depth += this.#skipTo("PROVE", "ASSUME") === "ASSUME" ? 1 : -1;
    this.#read.expression();
    const remedy = "write it with \\A and =>";
    return { kind: "unsupported", construct: "ASSUME ... PROVE as a formula", remedy, place: opening.place };
  }

  /** Skips a proof. A list of steps always ends with QED, so skip to each QED until no further step follows. */
  #skipProof(): void {
    for (;;) {
      if (this.#in.peek().kind === "step") this.#skipTo("QED");
      else if (this.#in.take("BY")) this.#skipFacts();
      else if (!this.#in.take("PROOF", "OBVIOUS", "OMITTED")) return;
    }
  }

  #skipTo(...symbols: readonly string[]): string {
    while (!symbols.includes(this.#in.symbol())) {
      if (this.#in.peek().kind === "end") throw this.#in.unexpected(symbols[0]);
      this.#in.next();
    }
    return this.#in.next().text;
  }

  #skipFacts(): void {
    const cursor = this.#in;
    const fact = (): unknown => (cursor.take("MODULE") ? cursor.name() : this.#read.argument());
    cursor.take("ONLY");
    if (!["DEF", "DEFS"].includes(cursor.symbol())) cursor.list(fact);
    if (cursor.take("DEF", "DEFS")) cursor.list(() => (isOperator(cursor.symbol()) ? cursor.next() : fact()));
  }
}
