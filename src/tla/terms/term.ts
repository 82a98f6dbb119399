/**
 * Terms are expressions with resolved names. Module instances are expanded, and the configuration's constants and
 * replacements are applied. A name is an object, so two names with the same text are never confused.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { Native } from "../library/native.ts";
import type { TlaValue } from "../values/value.ts";
import type { Variable } from "./variable.ts";

export type { Variable };

/**
 * A name inside a definition. Its role is one of:
 * - `bound`: bound to a value by a quantifier or another binder
 * - `parameter`: a parameter of an operator
 * - `let`: a LET definition without parameters
 * - `argument`: like `let`, but created for an argument when a call is expanded
 */
export interface Local {
  readonly name: string;
  readonly role: "bound" | "parameter" | "let" | "argument";
  /** Above 0 for a parameter that is an operator. */
  readonly arity: number;
  /** The term that a `let` or an `argument` stands for. */
  readonly meaning: Term | null;
}

/** An operator or a constant. The body of an operator in a LET may use the locals of enclosing scopes. */
export interface Definition {
  readonly name: string;
  readonly place: SourceLocation;
  /** Whether the definition belongs to an instantiated module. */
  readonly isOfInstance?: boolean;
  parameters: readonly Local[];
  /** Does not change after the specification is loaded. */
  body: Term;
}

/** `x \in set`, or `<<x, y>> \in set`. `x, y \in S` is two bounds. */
export interface QuantifierBound {
  readonly locals: readonly Local[];
  readonly isTuple: boolean;
  /** Null in `\E x : P`. */
  readonly set: Term | null;
}

/**
 * The operators of the language itself. `and`, `or` and `product` take any number of arguments. `case` takes pairs of
 * condition and result, then OTHER if there is one; `record` and `records` take pairs of field and term. `[A]_v`,
 * `<<A>>_v`, `WF` and `SF` take the action first and the subscript second. `r.a` is `apply` with a string.
 */
export type BuiltInOperator =
  | ("and" | "or" | "~" | "=>" | "<=>" | "=" | "#" | "if" | "case")
  | ("\\in" | "\\notin" | "\\subseteq" | "\\cup" | "\\cap" | "\\" | "SUBSET" | "UNION" | "DOMAIN")
  | ("set" | "tuple" | "record" | "records" | "functions" | "product" | "apply" | "STRING")
  | ("'" | "UNCHANGED" | "ENABLED" | "[A]_v" | "<<A>>_v" | "\\cdot")
  | ("[]" | "<>" | "~>" | "-+->" | "WF" | "SF");

/** `filter` is `{x \in S : body}`, `map` is `{body : x \in S}`, `function` is `[x \in S |-> body]`. */
export type Binder = "\\A" | "\\E" | "CHOOSE" | "filter" | "map" | "function" | "\\AA" | "\\EE";

/** Identifies the root module or an instance, by its array of mapped variables (see Term). Compare it with `===`. */
export type ModuleIdentity = readonly Variable[];

/** `givenBy` is the module that passed the term as an argument; see givers.ts. */
export type Term = { readonly place: SourceLocation; readonly givenBy?: ModuleIdentity } & (
  | { readonly kind: "value"; readonly value: TlaValue }
  | { readonly kind: "variable"; readonly variable: Variable }
  | { readonly kind: "local"; readonly local: Local; readonly args: readonly Term[] }
  | {
      readonly kind: "call";
      readonly definition: Definition;
      readonly args: readonly Term[];
      /** The source text of each argument, for the names of steps. */
      readonly written?: readonly string[];
      /** The mapped variables of the instance that contains the call. */
      readonly own?: readonly Variable[];
      /** The enclosing module, if a submodule calls one of that module's definitions. */
      readonly definedBy?: ModuleIdentity;
    }
  | {
      readonly kind: "operator";
      readonly operator: BuiltInOperator;
      readonly args: readonly Term[];
      /** For ENABLED, WF, SF and `\cdot`: the enclosing instance's variables, which the operator assigns directly. */
      readonly own?: readonly Variable[];
    }
  /** A *mapped variable*: a variable of an instantiated module. `args[0]` is the term that WITH substitutes. */
  | { readonly kind: "mapped"; readonly variable: Variable; readonly args: readonly Term[] }
  /** An operator of a standard or community module that is computed in TypeScript. */
  | { readonly kind: "native"; readonly native: Native; readonly args: readonly Term[] }
  | {
      readonly kind: "binder";
      readonly binder: Binder;
      readonly bounds: readonly QuantifierBound[];
      readonly body: Term;
      /** The name by which a recursive function applies itself. */
      readonly self: Local | null;
    }
  | { readonly kind: "let"; readonly local: Local; readonly body: Term }
  /** An operator as an argument. */
  | { readonly kind: "lambda"; readonly parameters: readonly Local[]; readonly body: Term }
  /** `[base EXCEPT !path = body]`; the local `old` stands for `@`. An EXCEPT with several changes is nested terms. */
  | {
      readonly kind: "except";
      readonly base: Term;
      readonly path: readonly Term[];
      readonly old: Local;
      readonly body: Term;
    }
  /** A construct that is refused only if a checked formula uses it. */
  | { readonly kind: "unsupported"; readonly construct: string; readonly remedy: string }
);

export type TermOf<Kind extends Term["kind"]> = Extract<Term, { readonly kind: Kind }>;

export function operation(operator: BuiltInOperator, args: readonly Term[], place: SourceLocation): Term {
  return { kind: "operator", operator, args, place };
}

/** Returns `ENABLED <<A>>_v` for `WF_v(A)` or `SF_v(A)`. */
export function enablingOf(fairness: TermOf<"operator">): TermOf<"operator"> {
  return { ...fairness, operator: "ENABLED", args: [operation("<<A>>_v", fairness.args, fairness.place)] };
}

export function isOperation<const O extends BuiltInOperator>(
  term: Term,
  operator: O,
): term is TermOf<"operator"> & { readonly operator: O } {
  return term.kind === "operator" && term.operator === operator;
}

export function literal(value: TlaValue, place: SourceLocation): Term {
  return { kind: "value", value, place };
}

export function newLocal(name: string, role: "bound" | "parameter", arity = 0): Local {
  return { name, role, arity, meaning: null };
}

/** Returns a term that refers to a local. An operator is wrapped in a lambda, as operator arguments must be. */
export function use(local: Local, place: SourceLocation): Term {
  if (local.arity === 0) return { kind: "local", local, args: [], place };
  return lambda(local.arity, (args) => ({ kind: "local", local, args, place }), place);
}

export function lambda(arity: number, bodyOf: (args: readonly Term[]) => Term, place: SourceLocation): Term {
  const parameters = Array.from({ length: arity }, () => newLocal("_", "parameter"));
  return { kind: "lambda", parameters, body: bodyOf(parameters.map((one) => use(one, place))), place };
}

/** Returns the direct subterms of a term. The body of a called definition is not a subterm. */
export function childrenOf(term: Term): readonly Term[] {
  switch (term.kind) {
    case "value":
    case "variable":
    case "unsupported":
      return [];
    case "binder":
      return [...term.bounds.flatMap(({ set }) => set ?? []), term.body];
    case "let":
      return [term.local.meaning!, term.body];
    case "lambda":
      return [term.body];
    case "except":
      return [term.base, ...term.path, term.body];
    default:
      return term.args;
  }
}

/** Whether a term has more than `count` subterms. It takes time in proportion to `count`, however large the term is. */
export function isLargerThan(term: Term, count: number): boolean {
  const found = [term];
  for (const one of found) for (const child of childrenOf(one)) if (found.push(child) > count) return true;
  return false;
}

export function localsOf(term: Term): readonly Local[] {
  switch (term.kind) {
    case "binder":
      return [...term.bounds.flatMap(({ locals }) => locals), ...(term.self === null ? [] : [term.self])];
    case "let":
      return [term.local];
    case "lambda":
      return term.parameters;
    case "except":
      return [term.old];
    default:
      return [];
  }
}

/** Returns the given terms and all their subterms, following calls and locals into their definitions. */
export function termsIn(...terms: readonly Term[]): Term[] {
  return termsOutside(terms, () => false);
}

/** Like `termsIn`, but does not look into the terms for which `isClosed` is true. */
export function termsOutside(terms: readonly Term[], isClosed: (term: Term) => boolean): Term[] {
  const all = new Set(terms);
  for (const one of all) {
    if (isClosed(one)) continue;
    for (const child of childrenOf(one)) all.add(child);
    if (one.kind === "call") all.add(one.definition.body);
    if (one.kind === "local" && one.local.meaning !== null) all.add(one.local.meaning);
  }
  return [...all];
}
