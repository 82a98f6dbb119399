/** One instance of a property. It is evaluated again only if a slot that it has read holds another object. */
import { ask, type Question } from "../../../engine/evaluation/evaluate-spec.ts";
import { type SeenStep, seesAction, withStep } from "../../../spec/model/sees.ts";
import { type Parts, readerOf } from "../../../step/stepper.ts";

interface Read {
  readonly isAfter: boolean;
  readonly slot: number;
  readonly part: unknown;
}

export class RepeatedQuestion {
  readonly #question: Question;
  readonly #bound: Record<string, unknown>;
  #reads: Read[] = [];
  #answer: boolean | Error | null = null;

  constructor(question: Question, bound: Record<string, unknown>) {
    this.#question = question;
    this.#bound = bound;
  }

  /** Only a step property reads `after`. An answer that depends on the step's `label` is not reused. */
  answer(before: Parts, after: Parts, label: SeenStep | null = null): boolean | Error {
    const question = this.#question;
    if (label !== null && question.kind === "step" && seesAction(question.of, label.action))
      return ask(question, withStep(question.of, this.#bound, label), readerOf(before), readerOf(after));
    if (this.#answer !== null && this.#readsSame(before, after)) return this.#answer;
    this.#reads = [];
    this.#answer = ask(question, this.#bound, this.#reader(before, false), this.#reader(after, true));
    return this.#answer;
  }

  #readsSame(before: Parts, after: Parts): boolean {
    for (const { isAfter, slot, part } of this.#reads)
      if ((isAfter ? after : before)[slot] !== part) return false;
    return true;
  }

  #reader(parts: Parts, isAfter: boolean): (slot: number) => unknown {
    return (slot) => {
      this.#reads.push({ isAfter, slot, part: parts[slot] });
      return parts[slot];
    };
  }
}
