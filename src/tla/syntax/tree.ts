/** The syntax tree of a module. Names are texts here; terms/resolve.ts finds what they mean. Proofs are left out. */
import type { Place } from "../errors.ts";
import type { Binder, Operator } from "../terms/term.ts";

export interface Name {
  readonly name: string;
  readonly place: Place;
}

/** `x`, `Op(_, _)` or `_ + _`. */
export interface Declared extends Name {
  readonly arity: number;
}

/** One part of `M(a)!Op(b)`. */
export interface Applied extends Name {
  readonly args: readonly Expression[];
  /** The texts of arguments that stand in parentheses. */
  readonly written?: readonly string[];
}

export interface BoundSyntax {
  readonly names: readonly Name[];
  readonly isTuple: boolean;
  readonly set: Expression | null;
}

export type Expression = { readonly place: Place } & (
  | { readonly kind: "number"; readonly value: number; readonly written: string }
  | { readonly kind: "string"; readonly text: string }
  /** A name or an operator symbol with its arguments. */
  | { readonly kind: "name"; readonly parts: readonly Applied[] }
  /** An operator that has a notation of its own. */
  | { readonly kind: "form"; readonly operator: Operator; readonly args: readonly Expression[] }
  | {
      readonly kind: "binder";
      readonly binder: Binder;
      readonly bounds: readonly BoundSyntax[];
      readonly body: Expression;
    }
  | { readonly kind: "let"; readonly units: readonly Unit[]; readonly body: Expression }
  | { readonly kind: "lambda"; readonly parameters: readonly Name[]; readonly body: Expression }
  | {
      readonly kind: "except";
      readonly base: Expression;
      readonly path: readonly Expression[];
      readonly body: Expression;
    }
  /** An expression in parentheses, or with a label. */
  | { readonly kind: "group"; readonly label: string | null; readonly body: Expression }
  | { readonly kind: "unsupported"; readonly construct: string }
);

export type ExpressionOf<Kind extends Expression["kind"]> = Extract<Expression, { readonly kind: Kind }>;

export interface DefinitionSyntax extends Name {
  readonly kind: "definition";
  readonly isLocal: boolean;
  readonly parameters: readonly Declared[];
  /** `f[x \in S] == e`: the body is the function, which may apply itself. */
  readonly isFunction: boolean;
  readonly body: Expression;
}

export interface InstanceSyntax {
  readonly kind: "instance";
  readonly isLocal: boolean;
  readonly name: Name | null;
  readonly parameters: readonly Declared[];
  readonly module: Name;
  readonly substitutions: readonly (Name & { readonly by: Expression })[];
}

export interface ModuleSyntax extends Name {
  readonly kind: "module";
  readonly extended: readonly Name[];
  readonly units: readonly Unit[];
}

export interface StatementSyntax {
  readonly kind: "assumption" | "theorem";
  readonly name: Name | null;
  readonly body: Expression;
  readonly place: Place;
}

export type Unit =
  | DefinitionSyntax
  | InstanceSyntax
  | ModuleSyntax
  | StatementSyntax
  | { readonly kind: "constants" | "variables" | "recursive"; readonly names: readonly Declared[] };
