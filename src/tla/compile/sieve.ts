/**
 * Finds the leading conditions in a quantifier's body that use the bound name only through its fields, such as
 * `m.type = "1b"`. A member that fails one of them cannot affect the result, so the buckets that store such members
 * need not be read. The search for conditions stops at the first one of any other form. Testing a later condition
 * before that one could hide an error.
 */
import { capturedBy, factsOf, LEVEL } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import {
  type Bound,
  childrenOf,
  isOperation,
  type Local,
  localsOf,
  operation,
  type Term,
  type TermOf,
} from "../terms/term.ts";
import type { Value } from "../values/value.ts";

export interface Condition {
  readonly term: Term;
  readonly fields: readonly Value[];
}

export interface Sieve {
  readonly conditions: readonly Condition[];
  /** Whether `conditions` covers the whole guard of the quantifier. */
  readonly isComplete: boolean;
}

export function sieveOf(quantifier: TermOf<"binder">, { locals, isTuple }: Bound): Sieve {
  const guard = isTuple ? null : guardOf(quantifier);
  const others = localsOf(quantifier).filter((local) => local !== locals[0]);
  const all: Condition[] = [];
  const add = (written: Term): boolean => {
    const term = unfolded(written);
    if (isOperation(term, "and")) return term.args.every(add);
    const fields: Value[] = [];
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
  return { conditions, isComplete: isComplete && conditions.length === all.length };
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
function addFields(term: Term, member: Local, fields: Value[]): boolean {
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
