/** Finds the conjunct that makes an invariant false, through definitions, `\A` and the right side of `=>`. */
import type { Subformula } from "../../spec/model/front-end.ts";
import { opened } from "../model/split.ts";
import { startOf } from "../notation-calls.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { brief } from "../values/text.ts";
import type { Probe } from "./probe.ts";

/** `term` must be false, and is part of the definition `owner`. Returns the innermost false conjunct, or null. */
export function falseConjunctOf(term: Term, owner: string, probe: Probe): Subformula | null {
  if (isOperation(term, "and")) return inConjunction(term.args, owner, probe);
  if (isOperation(term, "=>")) return falseConjunctOf(term.args[1], owner, probe);
  if (term.kind === "binder" && term.binder === "\\A") {
    const chosen = probe.witness(term.bounds, term.body, false);
    return chosen && falseConjunctOf(term.body, owner, chosen);
  }
  const inner = opened(term);
  return inner && falseConjunctOf(inner, term.kind === "call" ? term.definition.name : owner, probe);
}

function inConjunction(conjuncts: readonly Term[], owner: string, probe: Probe): Subformula | null {
  const conjunct = conjuncts.find((one) => probe.value(one) === false);
  if (conjunct === undefined) return null;
  const deeper = falseConjunctOf(conjunct, owner, probe);
  if (deeper !== null || conjuncts.length === 1) return deeper;
  const isNamed = conjunct.kind === "call" && /^\w/.test(conjunct.definition.name);
  const subject = isNamed ? `${conjunct.definition.name} in ${owner}` : `in ${owner}`;
  const values = [...probe.bound].map(([{ name }, value]) => `${name} = ${brief(value)}`);
  return {
    text: values.length === 0 ? subject : `${subject}, for ${values.join(", ")}`,
    location: startOf(conjunct),
  };
}
