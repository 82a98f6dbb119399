/**
 * Terms: expressions whose names are resolved. Instances of modules are expanded, and the configuration's constants and
 * replacements are in place. A name is an object, so two names with the same text never mix.
 */
import type { Place } from "../errors.ts";
import type { Native } from "../library/native.ts";
import type { Value } from "../values/value.ts";
import type { Variable } from "./variable.ts";

export type { Variable };

/**
 * A name within a definition. `bound`: by a quantifier or the like, so it stands for a value. `parameter`: of an operator.
 * `let`: a definition without parameters. `argument`: the same, made for an argument when a call was expanded.
 */
export interface Local {
  readonly name: string;
  readonly role: "bound" | "parameter" | "let" | "argument";
  /** Above 0 for a parameter that is an operator. */
  readonly arity: number;
  /** The term that a `let` or an `argument` stands for. */
  readonly meaning: Term | null;
}

/** An operator or a constant. The body of an operator in a LET may use the locals around it. */
export interface Definition {
  readonly name: string;
  readonly place: Place;
  parameters: readonly Local[];
  /** Final once the specification is loaded. */
  body: Term;
}

/** `x \in set`, or `<<x, y>> \in set`. `x, y \in S` is two bounds. */
export interface Bound {
  readonly locals: readonly Local[];
  readonly isTuple: boolean;
  /** Null in `\E x : P`. */
  readonly set: Term | null;
}

/**
 * The operators of the language itself. `and`, `or` and `product` take any number of arguments. `case` takes pairs of
 * condition and result, then OTHER if there is one; `record` and `records` take pairs of field and term. `[A]_v`, `<<A>>_v`,
 * `WF` and `SF` take the action first and the subscript second. `r.a` is `apply` with a string.
 */
export type Operator =
  | ("and" | "or" | "~" | "=>" | "<=>" | "=" | "#" | "if" | "case")
  | ("\\in" | "\\notin" | "\\subseteq" | "\\cup" | "\\cap" | "\\" | "SUBSET" | "UNION" | "DOMAIN")
  | ("set" | "tuple" | "record" | "records" | "functions" | "product" | "apply" | "STRING")
  | ("'" | "UNCHANGED" | "ENABLED" | "[A]_v" | "<<A>>_v" | "\\cdot")
  | ("[]" | "<>" | "~>" | "-+->" | "WF" | "SF");

/** `filter` is `{x \in S : body}`, `map` is `{body : x \in S}`, `function` is `[x \in S |-> body]`. */
export type Binder = "\\A" | "\\E" | "CHOOSE" | "filter" | "map" | "function" | "\\AA" | "\\EE";

/** The root module or an instance, as the list of its mapped variables. Each has a list of its own, so identity distinguishes them. */
export type Giver = readonly Variable[];

/** `givenBy`: see givers.ts. */
export type Term = { readonly place: Place; readonly givenBy?: Giver } & (
  | { readonly kind: "value"; readonly value: Value }
  | { readonly kind: "variable"; readonly variable: Variable }
  | { readonly kind: "local"; readonly local: Local; readonly args: readonly Term[] }
  | {
      readonly kind: "call";
      readonly definition: Definition;
      readonly args: readonly Term[];
      /** The texts of the arguments, for the names of steps. */
      readonly written?: readonly string[];
      /** The mapped variables of the instance in whose text the call stands. */
      readonly own?: readonly Variable[];
      /** Set where a submodule calls a definition of the module around it: that module. */
      readonly definedBy?: Giver;
    }
  | {
      readonly kind: "operator";
      readonly operator: Operator;
      readonly args: readonly Term[];
      /** Of ENABLED, WF, SF and `\cdot` in an instance: its mapped variables, whose next values are free. */
      readonly own?: readonly Variable[];
    }
  /** A variable of an instantiated module. The one argument is the term that is substituted for it. */
  | { readonly kind: "mapped"; readonly variable: Variable; readonly args: readonly Term[] }
  /** An operator of a standard or community module that is computed in TypeScript. */
  | { readonly kind: "native"; readonly native: Native; readonly args: readonly Term[] }
  | {
      readonly kind: "binder";
      readonly binder: Binder;
      readonly bounds: readonly Bound[];
      readonly body: Term;
      /** The name by which a recursive function applies itself. */
      readonly self: Local | null;
    }
  | { readonly kind: "let"; readonly local: Local; readonly body: Term }
  /** An operator as an argument. */
  | { readonly kind: "lambda"; readonly parameters: readonly Local[]; readonly body: Term }
  /** `[base EXCEPT !path = body]`, in which `old` is `@`. Several changes are nested. */
  | {
      readonly kind: "except";
      readonly base: Term;
      readonly path: readonly Term[];
      readonly old: Local;
      readonly body: Term;
    }
  /** Refused if a formula that is checked uses it. */
  | { readonly kind: "unsupported"; readonly construct: string; readonly remedy: string }
);

export type TermOf<Kind extends Term["kind"]> = Extract<Term, { readonly kind: Kind }>;

export function operation(operator: Operator, args: readonly Term[], place: Place): Term {
  return { kind: "operator", operator, args, place };
}

/** Returns `ENABLED <<A>>_v` for `WF_v(A)` or `SF_v(A)`. */
export function enablingOf(fairness: TermOf<"operator">): TermOf<"operator"> {
  return { ...fairness, operator: "ENABLED", args: [operation("<<A>>_v", fairness.args, fairness.place)] };
}

export function isOperation<const O extends Operator>(
  term: Term,
  operator: O,
): term is TermOf<"operator"> & { readonly operator: O } {
  return term.kind === "operator" && term.operator === operator;
}

export function literal(value: Value, place: Place): Term {
  return { kind: "value", value, place };
}

export function newLocal(name: string, role: "bound" | "parameter", arity = 0): Local {
  return { name, role, arity, meaning: null };
}

/** Returns the term that names a local. An operator is wrapped in a lambda, as every operator that is an argument is. */
export function use(local: Local, place: Place): Term {
  if (local.arity === 0) return { kind: "local", local, args: [], place };
  return lambda(local.arity, (args) => ({ kind: "local", local, args, place }), place);
}

export function lambda(arity: number, bodyOf: (args: readonly Term[]) => Term, place: Place): Term {
  const parameters = Array.from({ length: arity }, () => newLocal("_", "parameter"));
  return { kind: "lambda", parameters, body: bodyOf(parameters.map((one) => use(one, place))), place };
}

/** Returns the terms that stand directly within a term. The body of a called definition is not among them. */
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

/** Returns the locals that a term introduces. */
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

/** Returns some terms, and all that are within them or within what they use. */
export function termsIn(...terms: readonly Term[]): Term[] {
  const all = new Set(terms);
  for (const one of all) {
    for (const child of childrenOf(one)) all.add(child);
    if (one.kind === "call") all.add(one.definition.body);
    if (one.kind === "local" && one.local.meaning !== null) all.add(one.local.meaning);
  }
  return [...all];
}
