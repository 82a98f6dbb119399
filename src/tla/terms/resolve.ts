/** Turns expressions into terms: resolves each name, and checks the number and arity of arguments. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { UndefinedName, wrong } from "../errors.ts";
import type { Applied, Expression, ExpressionOf, Name, NameWithArity, UnitSyntax } from "../syntax/tree.ts";
import type { AtomTable } from "../values/names.ts";
import { FiniteSet, type TlaValue } from "../values/value.ts";
import type { TlcQueries } from "./answers.ts";
import { type DefinitionMeaning, type Meaning, NameScope } from "./scope.ts";
import { subexpression } from "./subexpression.ts";
import {
  type BuiltInOperator,
  type Definition,
  type Local,
  lambda,
  literal,
  type ModuleIdentity,
  newLocal,
  type Term,
  type Variable,
} from "./term.ts";

export interface ResolvingContext {
  readonly names: AtomTable;
  readonly answers: TlcQueries;
  /** The mapped variables of the enclosing instance; see `own` in Term. */
  readonly own: readonly Variable[];
  /** In a submodule, returns the enclosing module if that module defines `name`. Otherwise returns null. */
  enclosingOf(name: string, meaning: Meaning): ModuleIdentity | null;
  /** Adds the definitions of a LET to a scope. Returns the locals that were created for them. */
  defineAll(units: readonly UnitSyntax[], scope: NameScope): Local[];
  /** Returns the definition for `M(a)!Op(b)`: a copy of Op that takes the instance's `parameters` before its own. */
  alias(definition: Definition, parameters: readonly Local[]): Definition;
}

/** A resolved name that still needs its last list of arguments. */
interface UnappliedName {
  readonly arities: readonly number[];
  readonly call: (args: readonly Term[]) => Term;
}

const VALUES = new Map<string, TlaValue>(
  Object.entries({ TRUE: true, FALSE: false, BOOLEAN: new FiniteSet([false, true]) }),
);

/** The built-in operators that are written as a symbol or keyword, indexed by arity. */
const SYMBOLS: readonly (readonly BuiltInOperator[])[] = [
  ["STRING"],
  ["~", "'", "[]", "<>", "ENABLED", "UNCHANGED", "SUBSET", "UNION", "DOMAIN"],
  ["=>", "<=>", "=", "#", "\\in", "\\notin", "\\subseteq", "\\cup", "\\cap", "\\", "\\cdot", "~>", "-+->"],
];
const BUILT_IN = new Map<string, readonly [BuiltInOperator, number]>([
  ...SYMBOLS.flatMap((all, arity) => all.map((operator) => [operator, [operator, arity]] as const)),
  ["/\\", ["and", 2]],
  ["\\/", ["or", 2]],
]);

export function isBuiltInName(name: string): boolean {
  return VALUES.has(name) || BUILT_IN.has(name);
}

export function declareLocal(
  scope: NameScope,
  name: Name | NameWithArity,
  role: "bound" | "parameter",
): Local {
  const local = newLocal(name.name, role, "arity" in name ? name.arity : 0);
  scope.add(name, { kind: "local", local });
  return local;
}

export class Resolver {
  readonly #around: ResolvingContext;

  constructor(around: ResolvingContext) {
    this.#around = around;
  }

  term(expression: Expression, scope: NameScope): Term {
    const { place } = expression;
    switch (expression.kind) {
      case "number":
        if (expression.value < 2 ** 31) return literal(expression.value, place);
        return {
          kind: "unsupported",
          construct: `the number ${expression.written.replace(/(?<=^.{30}).+/, "...")}`,
          remedy: "as in TLC, integers have 32 bits: the largest is 2147483647",
          place,
        };
      case "string":
        return literal(this.#around.names.string(expression.text), place);
      case "group":
        return this.term(expression.body, scope);
      case "unsupported":
        return expression;
      case "name": {
        const { arities, call } = this.#callee(expression, scope);
        return this.#around.answers.to(call(this.#argumentsOf(expression.parts.at(-1)!, arities, scope)));
      }
      case "form":
        if (expression.operator === "record" || expression.operator === "records")
          checkFields(expression.args);
        if (expression.operator === "functions") this.#checkArrow(expression.args[0], scope);
        return this.#operationOf(
          expression.operator,
          expression.args.map((arg) => this.term(arg, scope)),
          place,
        );
      case "binder":
        return this.binder(expression, scope, null);
      case "let": {
        const inner = new NameScope(scope);
        return this.#around
          .defineAll(expression.units, inner)
          .reduceRight<Term>(
            (body, local) => ({ kind: "let", local, body, place }),
            this.term(expression.body, inner),
          );
      }
      case "except": {
        const inner = new NameScope(scope);
        const old = declareLocal(inner, { name: "@", place }, "bound");
        const [base, ...path] = [expression.base, ...expression.path].map((one) => this.term(one, scope));
        return { kind: "except", base: base, path, old, body: this.term(expression.body, inner), place };
      }
      case "lambda":
        throw wrong(
          place,
          "expected a value, found a LAMBDA; a LAMBDA is allowed only where an operator argument is expected",
        );
    }
  }

  /** Resolves a binder. `name` is the function's name in a definition `f[x \in S] == e`, and otherwise null. */
  binder(
    { binder, bounds: written, body, place }: ExpressionOf<"binder">,
    scope: NameScope,
    name: Name | null,
  ): Term {
    const inner = new NameScope(scope);
    const bounds = written.map(({ names, isTuple, set }) => ({
      set: set && this.term(set, scope),
      locals: names.map((one) => declareLocal(inner, one, "bound")),
      isTuple,
    }));
    const self = name && declareLocal(inner, { name: name.name, place }, "bound");
    return { kind: "binder", binder, bounds, self, body: this.term(body, inner), place };
  }

  /** Resolves an argument: to a plain term if `arity` is 0, and otherwise to a lambda. */
  argument(expression: Expression, arity: number, scope: NameScope): Term {
    if (arity === 0) return this.term(expression, scope);
    const { place } = expression;
    if (expression.kind === "lambda" && expression.parameters.length === arity) {
      const inner = new NameScope(scope);
      const parameters = expression.parameters.map((one) => declareLocal(inner, one, "parameter"));
      return { kind: "lambda", parameters, body: this.term(expression.body, inner), place };
    }
    if (expression.kind === "name" && expression.parts.at(-1)!.args.length === 0) {
      const { arities, call } = this.#callee(expression, scope);
      if (arities.length === arity && arities.every((one) => one === 0)) return lambda(arity, call, place);
    }
    throw wrong(place, `expected an operator that takes ${counted(arity)}`);
  }

  /** Explains `[x \in S -> e]`. It parses as a set of functions with the domain `x \in S`, where x is undefined. */
  #checkArrow(domain: Expression, scope: NameScope): void {
    if (domain.kind !== "name" || domain.parts[0].name !== "\\in") return;
    const [member] = domain.parts[0].args;
    try {
      if (member !== undefined) this.term(member, scope);
    } catch (error) {
      if (!(error instanceof UndefinedName)) throw error;
      throw new UndefinedName(error.at, error.missing, "; to define a function, write |-> instead of ->");
    }
  }

  #operationOf(operator: BuiltInOperator, args: readonly Term[], place: SourceLocation): Term {
    const term = { kind: "operator", operator, args, place } as const;
    return ["ENABLED", "WF", "SF", "\\cdot"].includes(operator)
      ? { ...term, own: this.#around.own }
      : this.#around.answers.to(term);
  }

  #argumentsOf({ name, place, args }: Applied, arities: readonly number[], scope: NameScope): Term[] {
    if (args.length !== arities.length)
      throw wrong(place, `${name} takes ${counted(arities.length)}, not ${args.length}`);
    return args.map((arg, at) => this.argument(arg, arities[at], scope));
  }

  #callee(expression: ExpressionOf<"name">, scope: NameScope): UnappliedName {
    return this.#builtInCallee(expression) ?? this.#declaredCallee(expression, scope);
  }

  #builtInCallee({ parts, place }: ExpressionOf<"name">): UnappliedName | null {
    const first = parts[0];
    const value = VALUES.get(first.name);
    if (value !== undefined) return { arities: [], call: () => literal(value, place) };
    const [operator, arity = 0] = BUILT_IN.get(first.name) ?? [];
    if (operator === undefined) return null;
    return {
      arities: Array<number>(arity).fill(0),
      call: (args) => this.#operationOf(operator, args, place),
    };
  }

  #declaredCallee({ parts, place }: ExpressionOf<"name">, scope: NameScope): UnappliedName {
    const first = parts[0];
    const parameters: Local[] = [];
    const given: Term[] = [];
    let meaning = scope.get(first);
    const enclosing = this.#around.enclosingOf(first.name, meaning);
    let at = 0;
    while (meaning.kind === "instance") {
      const { name } = parts[at];
      parameters.push(...meaning.parameters);
      given.push(...this.#argumentsOf(parts[at], aritiesOf(meaning.parameters), scope));
      if (++at === parts.length) throw wrong(place, `${name} is an instance of a module; write ${name}!Name`);
      meaning = meaning.scope.get(parts[at]);
    }
    const selectors = parts.slice(at + 1);
    let definition = meaning.kind === "definition" ? meaning.definition : null;
    if (selectors.length > 0) {
      definition = meaning.kind === "definition" ? this.#selected(meaning, selectors) : null;
      const construct = `the subexpression name ${parts.map(({ name }) => name).join("!")}`;
      if (definition === null)
        return {
          arities: parts.at(-1)!.args.map(() => 0),
          call: () => ({ kind: "unsupported", construct, remedy: "give it its own definition", place }),
        };
      given.push(...this.#argumentsOf(parts[at], aritiesOf(definition.parameters), scope));
    }
    if (meaning.kind === "variable")
      return {
        arities: [],
        call: () => ({ ...meaning.term, ...(enclosing && { givenBy: enclosing }), place }),
      };
    if (meaning.kind === "local") {
      const { local } = meaning;
      return {
        arities: Array<number>(local.arity).fill(0),
        call: (args) => ({ kind: "local", local, args, place }),
      };
    }
    const written = parts.flatMap((part) => part.written ?? []);
    const called = at === 0 ? definition! : this.#around.alias(definition!, parameters);
    return {
      arities: aritiesOf(called.parameters.slice(given.length)),
      call: (args) => ({
        kind: "call",
        definition: called,
        args: [...given, ...args],
        written,
        own: this.#around.own,
        ...(enclosing && { definedBy: enclosing }),
        place,
      }),
    };
  }

  #selected({ definition, source }: DefinitionMeaning, selectors: readonly Applied[]): Definition | null {
    const part = source && subexpression(source.body, selectors);
    return part ? { ...definition, body: this.term(part, new NameScope(source.scope, true)) } : null;
  }
}

function aritiesOf(parameters: readonly Local[]): number[] {
  return parameters.map(({ arity }) => arity);
}

export function counted(count: number): string {
  return count === 1 ? "1 argument" : `${count} arguments`;
}

function checkFields(pairs: readonly Expression[]): void {
  const seen = new Set<string>();
  for (const [at, field] of pairs.entries()) {
    if (at % 2 === 1 || field.kind !== "string") continue;
    if (seen.has(field.text)) throw wrong(field.place, `the field ${field.text} is given twice`);
    seen.add(field.text);
  }
}
