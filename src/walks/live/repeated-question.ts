/**
 * One instance of a property. Its answer stands until a slot that it reads changes. It is then looked up by the fields
 * that it reads, and evaluated only if those have new values.
 */
import { ask, type SpecPredicate } from "../../engine/evaluation/evaluate-spec.ts";
import { readerOf } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import { type SeenStep, seesAction, withStep } from "../../spec/model/sees.ts";
import type { CheckedState, CheckedStep, SlotReader } from "./checked-step.ts";
import { MemoizedCall } from "./memoized-call.ts";

export class RepeatedQuestion implements SlotReader {
  readonly #question: SpecPredicate;
  readonly #bound: Record<string, unknown>;
  /** Only a step property reads two states. */
  readonly #first: CheckedState;
  readonly #second: CheckedState;
  readonly #answers: MemoizedCall<boolean | Error>;
  #answer: boolean | Error | null = null;

  constructor(
    question: SpecPredicate,
    bound: Record<string, unknown>,
    step: CheckedStep,
    library: LiveLibrary,
  ) {
    this.#question = question;
    this.#bound = bound;
    this.#first = question.kind === "step" ? step.before : step.after;
    this.#second = step.after;
    this.#answers = new MemoizedCall(library, (first, second) =>
      ask(question, bound, this.#first.registering(this, first), this.#second.registering(this, second)),
    );
  }

  /** Returns the answer for the checked step. An answer that depends on the step's `label` is not reused. */
  answer(label: SeenStep | null): boolean | Error {
    const question = this.#question;
    if (label !== null && question.kind === "step" && seesAction(question.of, label.action)) {
      const bound = withStep(question.of, this.#bound, label);
      return ask(question, bound, readerOf(this.#first.parts), readerOf(this.#second.parts));
    }
    this.#answer ??= this.#answers.resultIn(this.#first.parts, this.#second.parts);
    return this.#answer;
  }

  forget(): void {
    this.#answer = null;
  }
}
