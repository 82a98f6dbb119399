/** Collects the answers that the tests of stale messages give (untaken-steps.ts). The search has them in flight in every round. */

import type { FieldMask } from "../../sets/field-mask.ts";
import { off } from "../acts.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { ascending, ONLY_ORDER, OPEN } from "../renumbering/numbers.ts";
import { type CallWithRecord, Patterns } from "../renumbering/patterns.ts";
import { LEAST_WIDE_GAP } from "../renumbering/test-numbers.ts";
import { addRenamings } from "./opening-steps.ts";
import type { Relaxation } from "./relaxation.ts";

export class StaleAnswers {
  readonly #frame: RenumberingContext;
  readonly #relaxation: Relaxation;
  readonly #patterns: Patterns;

  constructor(frame: RenumberingContext, relaxation: Relaxation) {
    this.#frame = frame;
    this.#relaxation = relaxation;
    this.#patterns = new Patterns(frame);
  }

  /** Returns the same text for two cases whose tests are renamings of each other. The audit sees the tests themselves. */
  patternOf(one: CallWithRecord, fields: FieldMask): string {
    const { occurrences, numbers, clock } = this.#frame;
    const { messages } = occurrences;
    const dense = {
      ...one,
      message: messages.renumbered(one.message, numbers.dense(messages.roundsIn(one.message))),
      record: occurrences.record(
        one.record,
        numbers.dense(ascending(occurrences.inRecord(one.record, fields))),
      ),
    };
    const pattern = this.#patterns.ofRenamedCase(dense, fields) ?? this.#patterns.ofCase(dense, fields);
    return `${clock.ofRecord(one.record)} ${clock.ofMessage(one.message)} ${pattern}`;
  }

  /** Notes the answer of a test. The tests of one case must come with their small numbers first. */
  note(one: CallWithRecord, answer: number): void {
    const { space, clock, occurrences, numbers } = this.#frame;
    const { answers, rules } = this.#relaxation;
    const round = clock.ofMessage(answer);
    const refusal = (why: string): Error =>
      off(
        one,
        `answers the stale message ${clock.showMessage(one.message)} with ${clock.showMessage(answer)}, ${why}`,
      );
    if (round !== clock.ofRecord(one.record) && round !== clock.ofMessage(one.message))
      throw refusal("which has the round of neither the node nor that message");
    if (occurrences.messages.roundsIn(answer).some((other) => other !== round))
      throw refusal("which has two rounds; leave out the one that the receiver of this answer does not use");
    const form = occurrences.messages.renumbered(answer, new Map([[round, OPEN]]));
    if (answers.has(form)) return;
    // An answer that only large numbers give may have endless further forms.
    const isLarge = clock.ofRecord(one.record) >= numbers.initial + LEAST_WIDE_GAP;
    if (isLarge || ![OPEN, numbers.initial].includes(clock.ofMessage(form)))
      throw refusal(`which depends on the numbers of rounds; ${ONLY_ORDER}`);
    rules.add("stale-answers").add("lasting-messages");
    addRenamings(answers, form, this.#frame, (message, swap) =>
      space.engine.parts.renameMessage(clock.network.firstSlot, message, swap),
    );
  }
}
