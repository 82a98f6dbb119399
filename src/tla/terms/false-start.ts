/** Recognizes the initial predicate of a module that only tests assumptions, such as `FALSE /\ x = 0`. */
import { unfold } from "./substitute.ts";
import { isOperation, type Term } from "./term.ts";

/**
 * Only the first conjunct counts, because an earlier one could throw. A name to which the configuration gives a value is
 * no literal: that value may be a mistake.
 */
export function beginsWithFalse(term: Term, configured: readonly string[]): boolean {
  if (term.kind === "value") return term.value === false;
  if (term.kind === "call" && configured.includes(term.definition.name)) return false;
  const first = isOperation(term, "and") ? (term.args[0] ?? null) : unfold(term);
  return first !== null && beginsWithFalse(first, configured);
}
