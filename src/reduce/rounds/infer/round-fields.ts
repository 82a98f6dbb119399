/**
 * Completes an inferred declaration with each field in which an evaluation stores a round. The search gives rounds unusual
 * numbers, so their copies are easy to recognize. A wrong guess fails the tests of numberings.
 */
import { isCollection, isMap } from "immutable";
import { writesOf } from "../../../engine/transitions/action-evaluations.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import { fieldsOf } from "../fields.ts";
import { type RenumberingContext, supposed } from "../renumbering/frame.ts";
import { LAGGING, OPEN } from "../renumbering/numbers.ts";
import type { InferredRounds } from "./inferred-rounds.ts";

export class RoundFields {
  readonly #frame: RenumberingContext;
  readonly #inferred: InferredRounds;
  /** The writes that have been searched for rounds. */
  readonly #seen = new Set<number>();
  readonly #onChange: () => void;

  constructor(frame: RenumberingContext, inferred: InferredRounds, onChange: () => void) {
    this.#frame = frame;
    this.#inferred = inferred;
    this.#onChange = onChange;
  }

  /** Throws an AssumptionChanged if the outcomes of an evaluation store a round in a new field. */
  noteWrites(outcomes: readonly Int32Array[], state: Int32Array, message: number): void {
    const { space, clock, occurrences } = this.#frame;
    const { parts } = space.engine;
    for (const { slot, code } of outcomes.flatMap((steps) => writesOf({ steps }))) {
      if (this.#seen.has(code)) continue;
      this.#seen.add(code);
      const received = message < 0 ? [] : occurrences.messages.roundsIn(message);
      const rounds = new Set([OPEN, ...received, ...this.#frame.roundsIn(state)]);
      const { variable } = space.sets.components.cellAt[slot];
      if (variable === clock.network) this.#scan(parts.operations.describe(code).operand, null, rounds);
      else if (variable.role === "history") this.noteAppend(variable, [code], state[slot], rounds);
      else if (variable === clock.variable && (code < 0 || !parts.operations.isRecording(code)))
        this.#scan(
          parts.value(variable.ordinal, space.changes.operate(code, slot, state[slot])),
          null,
          rounds,
        );
    }
  }

  /** Like `noteWrites`, for the events of one step. */
  noteAppend(
    variable: StateVariable,
    codes: readonly number[],
    history: number,
    rounds = new Set([OPEN]),
  ): void {
    const { parts } = this.#frame.space.engine;
    const { byRound } = this.#inferred;
    const result = supposed(() => codes.reduce((part, code) => parts.operations.apply(code, part), history));
    const after = result === null ? null : parts.value(variable.ordinal, result);
    const isByRound = byRound.includes(variable);
    if (!isByRound && isMap(after) && [OPEN, LAGGING].some((round) => after.has(round))) {
      byRound.push(variable);
      this.#restart();
    }
    this.#scan(after, variable.name, rounds);
    for (const code of codes)
      this.#scan(parts.value(...parts.operations.appended(code)), isByRound ? null : variable.name, rounds);
  }

  /** Follows the rules of occurrences.ts. `field` is the innermost field around the value. */
  #scan(given: unknown, field: string | null, rounds: ReadonlySet<number>): void {
    const { fields } = this.#inferred;
    if (typeof given === "number" && field !== null && rounds.has(given) && !fields.has(field)) {
      fields.add(field);
      this.#restart();
    }
    if (isMap(given)) for (const key of given.keys()) this.#scan(key, null, rounds);
    if (isCollection(given)) for (const member of given.values()) this.#scan(member, field, rounds);
    for (const [name, member] of fieldsOf(given)) this.#scan(member, name, rounds);
  }

  #restart(): never {
    this.#onChange();
    throw new AssumptionChanged();
  }
}
