/**
 * An action without a message may fail on a forgotten record, as when a leader that has forgotten its followers takes a
 * client's request. The search needs only the steps of such a record into later rounds, so it takes the failure as
 * "no step". Two tests justify that after the search: no behaviour has the record, and the real records that it stands
 * for have no step of that action into a later round (untaken-steps.ts).
 */

import { attempted } from "../../engine/evaluation/attempted.ts";
import { evaluateAction } from "../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { Recorder } from "../../engine/evaluation/observe.ts";
import type { RuleError } from "../../spec/errors.ts";
import type { BoxSpace } from "../sets/box-space.ts";
import { type EvaluatedRow, evaluatedRow } from "../sets/evaluated-row.ts";
import { off } from "./acts.ts";
import type { RoundFunctions } from "./clock.ts";

export interface AttemptedRow extends EvaluatedRow {
  /** The rule of dscheck that the action has broken. The caller must report it. */
  readonly specError?: RuleError;
}

/** Like `evaluatedRow`. If an action without a message fails, the row reads each slot that the action used as a whole. */
export function attemptedRow(
  space: BoxSpace,
  instance: Instance,
  message: number,
  state: Int32Array,
): AttemptedRow {
  if (message >= 0) return evaluatedRow(space, instance, message, state);
  const { transitions, parts } = space.engine;
  const { onSpecError } = transitions;
  const errors: RuleError[] = [];
  let row: EvaluatedRow;
  transitions.onSpecError = (_, error) => void errors.push(error);
  try {
    row = evaluatedRow(space, instance, message, state);
  } finally {
    transitions.onSpecError = onSpecError;
  }
  if (!row.threw) return row;
  // The row of a spec error has no reads.
  const recorder = new Recorder();
  attempted(() => evaluateAction(instance, null, parts.observed(state), recorder));
  const reads = [...recorder.reads.map(({ slot }) => space.trees.view(slot)), ...row.reads];
  return { ...row, reads, ...(errors.length > 0 && { specError: errors[0] }) };
}

export class UnrealFailures {
  readonly #clock: RoundFunctions;
  /** By slot and record: an action that has failed on it. */
  readonly #failed = new Map<number, Map<number, Instance>>();

  constructor(clock: RoundFunctions) {
    this.#clock = clock;
  }

  note(instance: Instance, slot: number, record: number): void {
    this.#failed.getOrInsertComputed(slot, () => new Map()).set(record, instance);
  }

  /** `recordsAt` returns the records that behaviours put in a slot. */
  expectUnreal(recordsAt: (slot: number) => ReadonlySet<number>): void {
    for (const [slot, failed] of this.#failed) {
      const real = recordsAt(slot);
      for (const [record, instance] of failed)
        if (real.has(record)) throw off({ instance }, `fails for ${this.#clock.showRecord(record)}`);
    }
  }
}
