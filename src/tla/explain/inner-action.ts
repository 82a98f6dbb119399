/**
 * Finds the alternative that a step took inside its action. Like TLC, dscheck does not split `(A \/ B) /\ C` into two
 * actions, so the step's own name mentions neither A nor B.
 */
import type { Subformula } from "../../spec/model/front-end.ts";
import { opened, type TlaAction } from "../model/split.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { isOperation, type Term, type TermOf } from "../terms/term.ts";
import type { Valuation } from "./valuation.ts";

interface Position {
  readonly valuation: Valuation;
  /** Whether the term is one of several alternatives. Any other call is a helper, such as `Send(m)`. */
  readonly isAlternative: boolean;
  /** Whether the only definition around the term is the next-state relation. */
  readonly isInNext: boolean;
}

/** Returns the innermost named alternative that the step satisfies; the first one, if it satisfies several. */
export function innerActionOf({ term, path }: TlaAction, valuation: Valuation): Subformula | null {
  const isInNext = path.filter(({ kind }) => kind === "call").length <= 1;
  const isAlternative = isInNext && path.some((one) => isOperation(one, "or") || one.kind === "binder");
  return search(term, { valuation, isAlternative, isInNext });
}

/** The step must satisfy `term`. */
function search(term: Term, position: Position): Subformula | null {
  if (levelOf(term) < LEVEL.action) return null;
  const { valuation } = position;
  const alternative = { ...position, isAlternative: true };
  if (term.kind === "call") return inCall(term, position);
  if (isOperation(term, "and")) return inConjunction(term.args, position);
  if (isOperation(term, "or")) {
    const taken = term.args.find((arg) => valuation.value(arg) === true);
    return taken === undefined ? null : search(taken, alternative);
  }
  if (isOperation(term, "if")) {
    const condition = valuation.value(term.args[0]);
    return condition === null ? null : search(term.args[condition ? 1 : 2], alternative);
  }
  if (term.kind === "binder" && term.binder === "\\E") {
    const chosen = valuation.witness(term.bounds, term.body, true);
    return chosen && search(term.body, { ...alternative, valuation: chosen });
  }
  const inner = opened(term);
  return inner && search(inner, position);
}

function inCall(call: TermOf<"call">, { valuation, isAlternative, isInNext }: Position): Subformula | null {
  if (!isAlternative && !isInNext) return null;
  const body = opened(call);
  const deeper = body && search(body, { valuation, isAlternative: false, isInNext: false });
  if (deeper !== null || !isAlternative) return deeper;
  const { name, place } = call.definition;
  const args = call.args.map((arg, at) => valuation.shortText(arg) ?? call.written?.[at] ?? "_");
  return { text: args.length === 0 ? name : `${name}(${args.join(", ")})`, location: place };
}

/** A conjunct names the whole alternative if the others are guards. In Next, they may also update variables. */
function inConjunction(conjuncts: readonly Term[], position: Position): Subformula | null {
  const actions = conjuncts.filter((one) => levelOf(one) === LEVEL.action);
  const candidates = position.isInNext ? actions.filter(({ kind }) => kind === "call") : actions;
  const isAlternative = position.isAlternative && candidates.length === 1;
  for (const action of actions) {
    const found = search(action, { ...position, isAlternative });
    if (found !== null) return found;
  }
  return null;
}
