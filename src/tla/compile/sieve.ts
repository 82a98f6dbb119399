/**
 * Finds the first conditions of a quantifier that ask for nothing but fields of its bound name, as `m.type = "1b"` does.
 * Members that fail them do not matter, so parts of a variable that hold only such members need not be read. Conditions
 * behind one of another kind are not used: to try them first could hide an error.
 */
import { capturedBy, factsOf, LEVEL, levelOf } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import { childrenOf, isOperation, type Local, type Term, type TermOf } from "../terms/term.ts";
import type { Value } from "../values/value.ts";

export interface Condition {
  readonly term: Term;
  readonly fields: readonly Value[];
}

export function sieveOf({ binder, bounds, body }: TermOf<"binder">): Condition[] {
  const [bound, second] = bounds;
  if (second !== undefined || bound!.isTuple || binder === "map" || binder === "function") return [];
  const plain = binder === "\\A" ? unfolded(body) : body;
  const guard = binder !== "\\A" ? body : isOperation(plain, "=>") ? plain.args[0]! : null;
  const conditions: Condition[] = [];
  const add = (written: Term): boolean => {
    const term = unfolded(written);
    if (isOperation(term, "and")) return term.args.every(add);
    const fields: Value[] = [];
    const isUsable = levelOf(term) <= LEVEL.state && addFields(term, bound!.locals[0]!, fields);
    if (isUsable) conditions.push({ term, fields });
    return isUsable;
  };
  if (guard !== null) add(guard);
  return conditions.slice(0, conditions.findLastIndex(({ fields }) => fields.length > 0) + 1);
}

/** Collects the fields of `member` that a term uses. Returns false if it may use it in another way. */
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
