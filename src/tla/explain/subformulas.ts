/** Names the parts of a spec's formulas for reports. */
import type { Subformula, Subformulas } from "../../spec/model/front-end.ts";
import { Frame } from "../compile/frame.ts";
import { networksOf } from "../guess/networks.ts";
import { opened } from "../model/split.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { startOf } from "../notation-calls.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { brief } from "../values/text.ts";
import { innerActionOf } from "./inner-action.ts";
import { messagesOfStep } from "./step-messages.ts";
import { isRepeatable, Valuation } from "./valuation.ts";

export function subformulasOf(tla: TlaModel): Subformulas {
  const { program } = tla;
  const frameOf = (parts: readonly unknown[]): Frame => Frame.of(tla.join((slot) => parts[slot]));
  return {
    initial: program.init && initialOf(program.init),
    innerAction(name, bound, before, after) {
      const action = tla.actions.find((one) => one.name === name);
      if (action === undefined || !isRepeatable(action.term)) return null;
      const step = frameOf(before);
      step.next = frameOf(after);
      const row = action.parameters.map((parameter) => tla.fromStored(bound[parameter]));
      return innerActionOf(action, new Valuation(program, step).with(action.locals, row));
    },
    messages(name, bound, from, to) {
      const action = tla.actions.find((one) => one.name === name);
      if (action === undefined || networksOf(program).length === 0) return null;
      const [before, after] = [from, to].map((parts) => tla.join((slot) => parts[slot]));
      const step = Frame.of(before);
      step.next = Frame.of(after);
      const row = action.parameters.map((parameter) => tla.fromStored(bound[parameter]));
      return messagesOfStep(program, { action, row, before, after, valuation: new Valuation(program, step) });
    },
    falseConjunct(name, state) {
      const invariant = program.invariants.find((one) => one.name === name);
      if (invariant === undefined || !isRepeatable(invariant.term)) return null;
      return falseConjunctOf(invariant.term, name, new Valuation(program, frameOf(state)));
    },
  };
}

/** Names the initial predicate after its first conjunct. As in TLC, a formula without a name is called `Action`. */
function initialOf(init: Term): Subformula {
  const first = isOperation(init, "and") ? init.args[0] : init;
  return first.kind === "call"
    ? { text: first.definition.name, location: first.definition.place }
    : { text: "Action", location: first.place };
}

/**
 * Finds the innermost conjunct that makes an invariant false, through definitions, `\A` and the right side of `=>`.
 * `term` must be false, and is part of the definition `owner`. Returns null if there is no such conjunct.
 */
function falseConjunctOf(term: Term, owner: string, valuation: Valuation): Subformula | null {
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
