/** The syntax tree of a module, without proofs. Names are plain strings here; terms/resolve.ts resolves them. */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { Binder, BuiltInOperator } from "../terms/term.ts";

export interface Name {
  readonly name: string;
  readonly place: SourceLocation;
}

/** A declared name with its arity: `x`, `Op(_, _)` or `_ + _`. */
export interface NameWithArity extends Name {
  readonly arity: number;
}

/** One part of `M(a)!Op(b)`. */
export interface Applied extends Name {
  readonly args: readonly Expression[];
  /** The source text of each argument, if the arguments are written in parentheses. */
  readonly written?: readonly string[];
}

export interface BoundSyntax {
  readonly names: readonly Name[];
  readonly isTuple: boolean;
  readonly set: Expression | null;
}

export type Expression = { readonly place: SourceLocation } & (
  | { readonly kind: "number"; readonly value: number; readonly written: string }
  | { readonly kind: "string"; readonly text: string }
  /** A name or an operator symbol with its arguments. */
  | { readonly kind: "name"; readonly parts: readonly Applied[] }
  /** An operator with special syntax, such as IF or a tuple. */
  | { readonly kind: "form"; readonly operator: BuiltInOperator; readonly args: readonly Expression[] }
  | {
      readonly kind: "binder";
      readonly binder: Binder;
      readonly bounds: readonly BoundSyntax[];
      readonly body: Expression;
    }
  | { readonly kind: "let"; readonly units: readonly UnitSyntax[]; readonly body: Expression }
  | { readonly kind: "lambda"; readonly parameters: readonly Name[]; readonly body: Expression }
  | {
      readonly kind: "except";
      readonly base: Expression;
      readonly path: readonly Expression[];
      readonly body: Expression;
    }
  /** An expression in parentheses, or with a label. */
  | { readonly kind: "group"; readonly label: string | null; readonly body: Expression }
  | { readonly kind: "unsupported"; readonly construct: string; readonly remedy: string }
);

export type ExpressionOf<Kind extends Expression["kind"]> = Extract<Expression, { readonly kind: Kind }>;

export interface DefinitionSyntax extends Name {
  readonly kind: "definition";
  readonly isLocal: boolean;
  readonly parameters: readonly NameWithArity[];
  /** True for `f[x \in S] == e`. The body is then the function, which may be recursive. */
  readonly isFunction: boolean;
  readonly body: Expression;
}

export interface InstanceSyntax {
  readonly kind: "instance";
  readonly isLocal: boolean;
  readonly name: Name | null;
  readonly parameters: readonly NameWithArity[];
  readonly module: Name;
  readonly substitutions: readonly (Name & { readonly by: Expression })[];
}

export interface ModuleSyntax extends Name {
  readonly kind: "module";
  readonly extended: readonly Name[];
  readonly units: readonly UnitSyntax[];
}

export interface StatementSyntax {
  readonly kind: "assumption" | "theorem";
  readonly name: Name | null;
  readonly body: Expression;
  readonly place: SourceLocation;
}

export type UnitSyntax =
  | DefinitionSyntax
  | InstanceSyntax
  | ModuleSyntax
  | StatementSyntax
  | { readonly kind: "constants" | "variables" | "recursive"; readonly names: readonly NameWithArity[] };
