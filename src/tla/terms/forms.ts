/** Recognizes and decomposes common forms of terms. */
import { compare } from "../values/order.ts";
import type { TlaValue } from "../values/value.ts";
import { factsOf, isFixed } from "./level.ts";
import { unfold } from "./substitute.ts";
import { isOperation, type Local, type Term, type TermOf } from "./term.ts";

export function isFunctionTerm(term: Term): term is TermOf<"binder"> & { readonly binder: "function" } {
  return term.kind === "binder" && term.binder === "function";
}

/** Returns the constructors `[x \in S |-> e]` that a term may evaluate to, looking through IF, CASE and LET. */
export function functionsGivenBy(term: Term): TermOf<"binder">[] {
  if (term.kind === "let") return functionsGivenBy(term.body);
  if (isOperation(term, "if") || isOperation(term, "case")) return term.args.flatMap(functionsGivenBy);
  return isFunctionTerm(term) ? [term] : [];
}

export function appliesItself({ self, body }: TermOf<"binder">): boolean {
  return self !== null && factsOf(body).free.has(self);
}

/** Unfolds a term as long as it names a definition without parameters. */
export function meant(term: Term): Term {
  const isName = (term.kind === "call" || term.kind === "local") && term.args.length === 0;
  const next = isName ? unfold(term) : null;
  return next === null ? term : meant(next);
}

/** Returns `F` if the term is `LAMBDA a, b : F(a, b)` and `F` is a parameter; else null. */
export function operatorNamedBy({ parameters, body }: TermOf<"lambda">): Local | null {
  if (body.kind !== "local" || body.args.length !== parameters.length) return null;
  return body.args.every((arg, at) => nameIn(arg) === parameters[at]) ? body.local : null;
}

export function armsOf({ args }: TermOf<"operator">): { arms: [Term, Term][]; other: Term | null } {
  const arms = Array.from({ length: args.length >> 1 }, (_, n): [Term, Term] => [
    args[2 * n],
    args[2 * n + 1],
  ]);
  return { arms, other: args.length % 2 === 1 ? args.at(-1)! : null };
}

/** Returns the fields of `[a |-> x]` or `[a : S]`, sorted. */
export function fieldsOf(term: TermOf<"operator">): [TlaValue, Term][] {
  return armsOf(term)
    .arms.map(([key, one]): [TlaValue, Term] => [(key as TermOf<"value">).value, one])
    .sort(([one], [other]) => compare(one, other));
}

/** Matches `[k \in DOMAIN f \ S |-> f[k]]`, which removes keys from a function. Returns `f` and `S`, or null. */
export function removalIn({ bounds, body }: TermOf<"binder">): [f: Term, keys: Term] | null {
  const { set, locals, isTuple } = bounds[0];
  if (bounds.length > 1 || isTuple || set === null || !isOperation(set, "\\") || !isOperation(body, "apply"))
    return null;
  const [all, gone] = set.args as [Term, Term];
  const [f, key] = body.args as [Term, Term];
  const isOfSame = isOperation(all, "DOMAIN") && nameIn(all.args[0]) === nameIn(f);
  return isOfSame && nameIn(key) === locals[0] ? [f, gone] : null;
}

/** Returns the variable or local that a term names. Returns any other term unchanged. */
function nameIn(term: Term): object {
  return term.kind === "variable"
    ? term.variable
    : term.kind === "local" && term.args.length === 0
      ? term.local
      : term;
}

/** Recognizes `(CHOOSE ...).a[b]` and `LET x == CHOOSE ... IN x.a[b]`, which use only a part of the chosen member. */
export function projectedChoiceIn(term: Term): { choice: TermOf<"binder">; keys: Term[] } | null {
  const keys: Term[] = [];
  let base = term.kind === "let" ? term.body : term;
  for (; isOperation(base, "apply"); base = base.args[0]) keys.unshift(base.args[1]);
  if (term.kind === "let") {
    const isUsedOnce = !keys.some((key) => factsOf(key).free.has(term.local));
    if (base.kind !== "local" || base.local !== term.local || !isUsedOnce) return null;
    base = term.local.meaning!;
  }
  if (keys.length === 0 || base.kind !== "binder" || base.binder !== "CHOOSE") return null;
  return isFixed(base) || factsOf(term).hasEffect ? null : { choice: base, keys };
}
