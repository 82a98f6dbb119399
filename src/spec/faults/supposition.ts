/** Enumerates all answers to the questions that one evaluation asks about outages, starting with "no" to each. */
import type { Id } from "../values/ids.ts";

/** The same question gets the same answer within an evaluation. */
type Question = readonly [status: "down" | "paused", node: Id] | readonly [status: "cut", from: Id, to: Id];

export class Supposition {
  /** In the order of asking. A deterministic action asks the same questions until an answer differs. */
  readonly #answers: { readonly question: Question; isYes: boolean }[] = [];

  answer(...question: Question): boolean {
    const known = this.#answers.find((one) => one.question.every((word, at) => word === question[at]));
    if (known === undefined) this.#answers.push({ question, isYes: false });
    return known?.isYes ?? false;
  }

  /** Prepares the answers for the next evaluation. Returns false if all have been tried. */
  advance(): boolean {
    while (this.#answers.at(-1)?.isYes) this.#answers.pop();
    const last = this.#answers.at(-1);
    if (last !== undefined) last.isYes = true;
    return last !== undefined;
  }
}
