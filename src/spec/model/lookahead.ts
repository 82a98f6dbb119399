/**
 * Lets a spec ask about later declarations, as with `m.hasProperty`. The first answers are guesses. If
 * the finished model contradicts a guess, the model is declared again with the corrected answers.
 */
import { SpecError } from "../errors.ts";

export type LookaheadQuestion = "hasProperty" | "hasFault" | "hasFaultAction" | "isSeen" | "isTaken";
export type LookaheadAnswers = (question: LookaheadQuestion, name: string) => boolean;

/** How often a model may be declared again. A corrected answer can make the spec ask a new question, and so on. */
const PASSES_MAX = 8;

/** Calls `declare` repeatedly, until its result confirms every answer that it was given. */
export function declareWithLookahead<T extends { readonly declared: LookaheadAnswers }>(
  guesses: LookaheadAnswers,
  declare: (answers: LookaheadAnswers) => T,
): T {
  let answers = guesses;
  for (let pass = 1; ; pass++) {
    const given = answers;
    const asked: (readonly [LookaheadQuestion, string])[] = [];
    const model = declare((question, name) => {
      asked.push([question, name]);
      return given(question, name);
    });
    answers = model.declared;
    const wrong = asked.find((one) => given(...one) !== answers(...one));
    if (wrong === undefined) return model;
    if (pass === PASSES_MAX)
      throw new SpecError(
        `m.${wrong[0]}("${wrong[1]}") is circular: the call asks whether ${wrong[1]} is declared, but the spec uses the answer to decide whether to declare ${wrong[1]}; declare ${wrong[1]} independently of this call`,
      );
  }
}
