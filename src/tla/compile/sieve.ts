/**
 * Finds the conditions by which a quantifier selects members, such as `m.type = "1b"` in
 * `\E m \in msgs : m.type = "1b" /\ ...`. A member that fails such a condition cannot affect the result. So a bucket
 * (split/buckets.ts) whose members all fail it need not be read.
 *
 * A condition may use the bound name only through its fields. Conditions are collected from left to right, up to the
 * first conjunct of another form. Later conditions are not used, because they could hide an error in that conjunct.
 */
import { capturedBy, factsOf, LEVEL } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import {
  childrenOf,
  isOperation,
  type Local,
  localsOf,
  operation,
  type QuantifierBound,
  type Term,
  type TermOf,
} from "../terms/term.ts";
import type { TlaValue } from "../values/value.ts";

export interface SelectingCondition {
  readonly term: Term;
  readonly fields: readonly TlaValue[];
}

export interface Sieve {
  readonly conditions: readonly SelectingCondition[];
  /** Whether `conditions` covers the whole guard of the quantifier. */
  readonly isComplete: boolean;
  /** The number of leading conditions that depend on nothing but the member. */
  readonly constantCount: number;
}

export function sieveOf(quantifier: TermOf<"binder">, { locals, isTuple }: QuantifierBound): Sieve {
  const guard = isTuple ? null : guardOf(quantifier);
  const others = localsOf(quantifier).filter((local) => local !== locals[0]);
  const all: SelectingCondition[] = [];
  const add = (written: Term): boolean => {
    const term = unfolded(written);
    if (isOperation(term, "and")) return term.args.every(add);
    const fields: TlaValue[] = [];
    const { level, free, hasEffect } = factsOf(term);
    const isUsable =
      level <= LEVEL.state &&
      !hasEffect &&
      !others.some((one) => free.has(one)) &&
      addFields(term, locals[0], fields);
    if (isUsable) all.push({ term, fields });
    return isUsable;
  };
  const isComplete = guard !== null && add(guard);
  const conditions = all.slice(0, all.findLastIndex(({ fields }) => fields.length > 0) + 1);
  const varying = conditions.findIndex(({ term }) => {
    const { level, free, draws } = factsOf(term);
    return level > LEVEL.constant || draws || [...free].some((one) => one !== locals[0]);
  });
  const constantCount = varying < 0 ? conditions.length : varying;
  return { conditions, isComplete: isComplete && conditions.length === all.length, constantCount };
}

/** Returns a condition that a member must satisfy to affect the quantifier's result, or null if there is none. */
function guardOf({ binder, body }: TermOf<"binder">): Term | null {
  if (binder !== "\\A") return binder === "map" || binder === "function" ? null : body;
  const claim = unfolded(body);
  return isOperation(claim, "=>") || isOperation(claim, "~")
    ? claim.args[0]
    : operation("~", [claim], claim.place);
}

/** Adds to `fields` each `f` for which `term` reads `member.f`. Returns false if `term` uses `member` otherwise. */
function addFields(term: Term, member: Local, fields: TlaValue[]): boolean {
  if (!factsOf(term).free.has(member)) return true;
  if (term.kind === "local") return false;
  if (term.kind === "call" && capturedBy(term.definition).includes(member)) return false;
  if (isOperation(term, "apply")) {
    const [base, key] = term.args as [Term, Term];
    if (base.kind === "local" && base.local === member && key.kind === "value")
      return fields.push(key.value) > 0;
  }
  return childrenOf(term).every((child) => addFields(child, member, fields));
}
