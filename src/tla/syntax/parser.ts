/** Parses the declarations and definitions of a module. Skips proofs. */
import { TokenCursor } from "./cursor.ts";
import { ExpressionReader, isOperator } from "./expressions.ts";
import { type SourceText, type Token, tokensOf, tokensOfModule } from "./lexer.ts";
import { claim, skipFacts, skipProof } from "./proofs.ts";
import { INFIX, POSTFIX } from "./symbols.ts";
import type { Expression, InstanceSyntax, ModuleSyntax, Name, NameWithArity, UnitSyntax } from "./tree.ts";

export interface ParsedFile {
  readonly module: ModuleSyntax;
  readonly tokens: readonly Token[];
  /** The modules in other files that this module extends, followed by the modules that it instantiates. */
  readonly imports: readonly Name[];
}

const parsedFiles = new WeakMap<SourceText, ParsedFile>();

export function parseModule(source: SourceText): ParsedFile {
  return parsedFiles.getOrInsertComputed(source, () => parsed(source));
}

function parsed(source: SourceText): ParsedFile {
  const tokens = tokensOfModule(source);
  const parser = new Parser(tokens);
  const module = parser.wholeModule();
  return { module, tokens, imports: parser.imports.filter(({ name }) => !parser.inner.has(name)) };
}

export function parseExpression(source: SourceText): Expression {
  return new Parser(tokensOf(source)).loneExpression();
}

class Parser {
  /** The modules that are extended or instantiated. */
  readonly imports: Name[] = [];
  /** The names of the submodules. */
  readonly inner = new Set<string>();
  readonly #cursor: TokenCursor;
  readonly #read: ExpressionReader;

  constructor(tokens: readonly Token[]) {
    this.#cursor = new TokenCursor(tokens);
    this.#read = new ExpressionReader(this.#cursor, () => this.#recursive() ?? this.#definition(false));
  }

  loneExpression(): Expression {
    const expression = this.#read.expression();
    if (this.#cursor.peek().kind !== "end")
      throw this.#cursor.unexpected("an operator or the end of the expression");
    return expression;
  }

  wholeModule(): ModuleSyntax {
    if (!this.#cursor.take("----")) throw this.#cursor.unexpected("a line such as ---- MODULE Name ----");
    this.#cursor.expect("MODULE");
    const name = this.#cursor.name("the name of the module");
    this.#cursor.expect("----");
    const extended = this.#cursor.take("EXTENDS") ? this.#cursor.list(() => this.#imported()) : [];
    const units: UnitSyntax[] = [];
    while (!this.#cursor.take("====")) {
      if (this.#cursor.peek().kind === "end")
        throw this.#cursor.unexpected(`==== to end the module ${name.name}`);
      const unit = this.#nextUnit();
      if (unit?.kind === "module") this.inner.add(unit.name);
      if (unit !== null) units.push(unit);
    }
    return { kind: "module", ...name, extended, units };
  }

  #imported(): Name {
    this.imports.push(this.#cursor.name("the name of a module"));
    return this.imports.at(-1)!;
  }

  #nextUnit(): UnitSyntax | null {
    const { place } = this.#cursor.peek();
    if (this.#cursor.symbol() === "----" && this.#cursor.symbol(1) === "MODULE") return this.wholeModule();
    if (this.#cursor.take("----")) return null;
    if (this.#cursor.take("CONSTANT", "CONSTANTS"))
      return { kind: "constants", names: this.#cursor.list(() => this.#declared()) };
    if (this.#cursor.take("VARIABLE", "VARIABLES"))
      return { kind: "variables", names: this.#cursor.list(() => ({ ...this.#cursor.name(), arity: 0 })) };
    if (this.#cursor.take("ASSUME", "ASSUMPTION"))
      return { kind: "assumption", name: this.#title(), body: this.#read.expression(), place };
    if (this.#cursor.take("THEOREM", "LEMMA", "PROPOSITION", "COROLLARY", "AXIOM")) {
      const theorem: UnitSyntax = {
        kind: "theorem",
        name: this.#title(),
        body: claim(this.#cursor, this.#read),
        place,
      };
      skipProof(this.#cursor, this.#read);
      return theorem;
    }
    if (this.#cursor.take("USE", "HIDE")) {
      skipFacts(this.#cursor, this.#read);
      return null;
    }
    const isLocal = this.#cursor.take("LOCAL");
    if (this.#cursor.take("INSTANCE")) return this.#instance(isLocal, null, []);
    return this.#recursive() ?? this.#definition(isLocal);
  }

  #recursive(): UnitSyntax | null {
    if (!this.#cursor.take("RECURSIVE")) return null;
    return { kind: "recursive", names: this.#cursor.list(() => this.#declared()) };
  }

  #declared(): NameWithArity {
    const hasLeft = this.#cursor.take("_");
    if (isOperator(this.#cursor.symbol())) {
      const name = this.#cursor.nextAsName();
      if (POSTFIX.has(name.name)) return { ...name, arity: 1 };
      this.#cursor.expect("_");
      return { ...name, arity: hasLeft ? 2 : 1 };
    }
    if (hasLeft) throw this.#cursor.unexpected("an operator");
    return { ...this.#cursor.name(), arity: this.#inParentheses(() => this.#cursor.expect("_")).length };
  }

  #inParentheses<T>(item: () => T): T[] {
    const opening = this.#cursor.peek();
    if (!this.#cursor.take("(")) return [];
    const items = this.#cursor.list(item);
    this.#cursor.expect(")", opening);
    return items;
  }

  #definition(isLocal: boolean): UnitSyntax {
    const [name, parameters] = this.#head();
    const opening = this.#cursor.peek();
    const bounds = parameters.length === 0 && this.#cursor.take("[") ? this.#read.bounds() : null;
    if (bounds !== null) this.#cursor.expect("]", opening);
    if (!this.#cursor.take("==")) throw this.#cursor.unexpected(`== to define ${name.name}`);
    if (bounds === null && this.#cursor.take("INSTANCE")) return this.#instance(isLocal, name, parameters);
    let body = this.#read.expression();
    if (bounds !== null) body = { kind: "binder", binder: "function", bounds, body, place: name.place };
    return { kind: "definition", ...name, isLocal, parameters, isFunction: bounds !== null, body };
  }

  /** Reads the left side of a definition: `Op(a, b)`, `a + b`, `-. a` or `a ^+`. */
  #head(): [Name, NameWithArity[]] {
    const parameter = (): NameWithArity => ({ ...this.#cursor.name(), arity: 0 });
    if (this.#cursor.symbol() === "-.") return [this.#cursor.nextAsName(), [parameter()]];
    const first = { ...this.#cursor.name("a definition, a declaration or an operator"), arity: 0 };
    if (POSTFIX.has(this.#cursor.symbol()) && this.#cursor.symbol(1) === "==")
      return [this.#cursor.nextAsName(), [first]];
    if (INFIX.has(this.#cursor.symbol()) && this.#cursor.symbol(2) === "==")
      return [this.#cursor.nextAsName(), [first, parameter()]];
    return [first, this.#inParentheses(() => this.#declared())];
  }

  #instance(isLocal: boolean, name: Name | null, parameters: readonly NameWithArity[]): InstanceSyntax {
    const module = this.#imported();
    const substitution = (): InstanceSyntax["substitutions"][number] => {
      const replaced = isOperator(this.#cursor.symbol()) ? this.#cursor.nextAsName() : this.#cursor.name();
      this.#cursor.expect("<-");
      return { ...replaced, by: this.#read.argument() };
    };
    const substitutions = this.#cursor.take("WITH") ? this.#cursor.list(substitution) : [];
    return { kind: "instance", isLocal, name, parameters, module, substitutions };
  }

  #title(): Name | null {
    if (this.#cursor.symbol(1) !== "==") return null;
    const name = this.#cursor.name();
    this.#cursor.next();
    return name;
  }
}
