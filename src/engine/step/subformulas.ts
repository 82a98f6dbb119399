/** Adds the subformulas of a TLA+ spec to a counterexample. If their evaluation fails, the report omits them. */
import { supposing } from "../evaluation/evaluate-spec.ts";
import type { StepMessages } from "./step-text.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";
import type { TraceStep, Violation } from "./trace.ts";

export function innerActionIn({ model }: Stepper, made: Successor): Pick<TraceStep, "innerAction"> {
  const subformulas = model.frontEnd?.subformulas;
  const bound = made.argument as Readonly<Record<string, unknown>>;
  const innerAction =
    subformulas &&
    supposing(() => subformulas.innerAction(made.instance.action.name, bound, made.from, made.parts));
  return innerAction ? { innerAction } : {};
}

/** Returns the messages of a step in the networks that dscheck has guessed. */
export function guessedMessagesIn({ model }: Stepper, made: Successor): Partial<StepMessages> {
  const subformulas = model.frontEnd?.subformulas;
  const bound = made.argument as Readonly<Record<string, unknown>>;
  const messages =
    subformulas &&
    supposing(() => subformulas.messages(made.instance.action.name, bound, made.from, made.parts));
  return messages ? { ...messages, ...(messages.discarded.length > 0 && { discardsItself: true }) } : {};
}

/** The invariant must be false in `state`. */
export function falseConjunctIn(
  { model }: Stepper,
  invariant: string,
  state: Parts,
): Pick<Violation, "falseConjunct"> {
  const subformulas = model.frontEnd?.subformulas;
  const falseConjunct = subformulas && supposing(() => subformulas.falseConjunct(invariant, state));
  return falseConjunct ? { falseConjunct } : {};
}
