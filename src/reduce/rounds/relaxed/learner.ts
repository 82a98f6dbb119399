/** Shows each evaluation of an action to the parts of a relaxed search that learn from it. */
import { type FieldMask, unionOf } from "../../sets/field-mask.ts";
import { RoundFields } from "../infer/round-fields.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { LAGGING } from "../renumbering/numbers.ts";
import type { CallWithRecord } from "../renumbering/patterns.ts";
import { LiveFields } from "./live-fields.ts";
import { OpeningSteps } from "./opening-steps.ts";
import type { Relaxation } from "./relaxation.ts";
import { StaleAnswers } from "./stale-answers.ts";

interface Outcome {
  readonly after: number;
  readonly written: FieldMask;
}

export class RelaxationLearner {
  readonly relaxation: Relaxation;
  readonly live: LiveFields;
  readonly stale: StaleAnswers;
  /** Null if the spec declares its rounds. */
  readonly roundFields: RoundFields | null;
  readonly #frame: RenumberingContext;
  readonly #openingSteps: OpeningSteps;

  constructor(frame: RenumberingContext, relaxation: Relaxation, start: Int32Array) {
    this.#frame = frame;
    this.relaxation = relaxation;
    this.live = new LiveFields(frame, relaxation, start);
    this.stale = new StaleAnswers(frame, relaxation);
    const { inferred } = relaxation;
    this.roundFields = inferred && new RoundFields(frame, inferred, () => relaxation.forgetNumbered());
    this.#openingSteps = new OpeningSteps(frame, relaxation, this.live);
  }

  /** Throws an AssumptionChanged if the search must keep more. For a lagging node's own steps, give only those that enter a round. */
  note(one: CallWithRecord, allRead: FieldMask, outcomes: readonly Outcome[]): void {
    const { clock } = this.#frame;
    const { live } = this;
    const round = clock.ofRecord(one.record);
    const read = live.deciding(one.instance.action, allRead);
    const isOwnStep = one.message < 0 || clock.ofMessage(one.message) === round;
    // The search has evaluated the own steps of a lagging node on its real record, while that round was open.
    if (round !== LAGGING || !isOwnStep) live.noteRead(one.record, read);
    for (const { after, written } of outcomes) {
      const next = clock.ofRecord(after);
      if (next > round && isOwnStep) this.#openingSteps.note(one, read);
      // Such a delivery must have no effect, which depends on the old values.
      if (next === LAGGING) live.noteRead(one.record, unionOf(read, written));
      else if (next === round || round === LAGGING) live.noteStep(one.record, after, written);
    }
  }
}
