/** Finds the conjunct that makes an invariant false, through definitions, `\A` and the right side of `=>`. */
import type { Subformula } from "../../spec/model/front-end.ts";
import { opened } from "../model/split.ts";
import { startOf } from "../notation-calls.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { brief } from "../values/text.ts";
import type { Valuation } from "./valuation.ts";

/** `term` must be false, and is part of the definition `owner`. Returns the innermost false conjunct, or null. */
export function falseConjunctOf(term: Term, owner: string, valuation: Valuation): Subformula | null {
  if (isOperation(term, "and")) return inConjunction(term.args, owner, valuation);
  if (isOperation(term, "=>")) return falseConjunctOf(term.args[1], owner, valuation);
  if (term.kind === "binder" && term.binder === "\\A") {
    const chosen = valuation.witness(term.bounds, term.body, false);
    return chosen && falseConjunctOf(term.body, owner, chosen);
  }
  const inner = opened(term);
  return inner && falseConjunctOf(inner, term.kind === "call" ? term.definition.name : owner, valuation);
}

function inConjunction(conjuncts: readonly Term[], owner: string, valuation: Valuation): Subformula | null {
  const conjunct = conjuncts.find((one) => valuation.value(one) === false);
  if (conjunct === undefined) return null;
  const deeper = falseConjunctOf(conjunct, owner, valuation);
  if (deeper !== null || conjuncts.length === 1) return deeper;
  const isNamed = conjunct.kind === "call" && /^\w/.test(conjunct.definition.name);
  const subject = isNamed ? `${conjunct.definition.name} in ${owner}` : `in ${owner}`;
  const values = [...valuation.bound].map(([{ name }, value]) => `${name} = ${brief(value)}`);
  return {
    text: values.length === 0 ? subject : `${subject}, for ${values.join(", ")}`,
    location: startOf(conjunct),
  };
}
