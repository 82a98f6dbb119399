/** The data that the closing of rounds and all its tests share. */

import { attempted } from "../../../engine/evaluation/attempted.ts";
import type { ObjectionError } from "../../../engine/objections/objection-error.ts";
import { holdingObservations } from "../../../spec/doubts.ts";
import type { RenumberDefinition } from "../../../spec/model/definitions.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { breaksRounds } from "../../reduce-off.ts";
import type { BoxSpace } from "../../sets/box-space.ts";
import {
  ALL_FIELDS,
  FIELDS_MAX,
  type FieldMask,
  hasField,
  maskOf,
  NO_FIELDS,
} from "../../sets/field-mask.ts";
import type { RoundFunctions } from "../clock.ts";
import { entriesOf, merged } from "./by-round.ts";
import { INITIAL_MAX, LAGGING, type Numbering } from "./numbers.ts";
import { Occurrences } from "./occurrences.ts";
import { TestNumbers } from "./test-numbers.ts";

interface FrameSetup {
  readonly definition: RenumberDefinition;
  readonly starts: readonly Int32Array[];
}

/** An answer of `keepsRound`. If it is true, it is so for all records that agree in these fields. */
interface Keeping {
  readonly keeps: boolean;
  readonly fields: FieldMask;
}

export class RenumberingContext {
  readonly space: BoxSpace;
  readonly clock: RoundFunctions;
  readonly definition: RenumberDefinition;
  readonly numbers: TestNumbers;
  readonly occurrences: Occurrences;
  readonly histories: readonly StateVariable[];
  /** The mask of the field that holds a node's round. */
  readonly roundMask: FieldMask;
  readonly roundField: string;
  /** By the name of a field: its position in a record. */
  readonly positions: ReadonlyMap<string, number>;
  readonly #firstRecord: number;
  readonly #keepings = new Map<number, Keeping>();

  constructor(space: BoxSpace, clock: RoundFunctions, { definition, starts }: FrameSetup) {
    const { parts, model } = space.engine;
    const record = starts[0][clock.variable.firstSlot];
    const initial = clock.ofRecord(record);
    this.space = space;
    this.clock = clock;
    this.definition = definition;
    this.numbers = new TestNumbers(initial);
    this.occurrences = new Occurrences(parts, clock, definition, initial);
    this.histories = model.variables.filter(({ role }) => role === "history");
    const { positions } = parts.shapeAt(parts.kinds[clock.variable.ordinal], record);
    if ([...positions.values()].some((position) => position > FIELDS_MAX))
      throw breaksRounds(`the records of ${clock.variable.name} have more than ${FIELDS_MAX} fields`);
    const read = [...positions].filter(([, position]) => hasField(clock.fieldsRead, position));
    if (read.length !== 1 || !definition.fields.has(read[0][0])) throw noRoundField();
    this.roundField = read[0][0];
    this.positions = positions;
    this.#firstRecord = record;
    this.roundMask = maskOf(read[0][1]);
    for (const start of starts) this.#expectNoRounds(start);
  }

  /** Returns a record after its round has closed, but before its rounds get new numbers. */
  lagging(slot: number, record: number): number {
    const { clock } = this;
    const { parts } = this.space.engine;
    const { ordinal } = clock.variable;
    const forgotten = clock.forgotten(slot, record);
    // The masks of fields mean the same only within one type of record.
    if (parts.member(ordinal, forgotten, 0) !== parts.member(ordinal, this.#firstRecord, 0))
      throw breaksRounds(`the values of ${clock.variable.name} do not all have the same fields`);
    const raising = parts.operations.internChange(slot, forgotten, [[this.roundField, LAGGING]]);
    const raised = parts.operations.apply(raising, forgotten);
    if (clock.ofRecord(raised) !== LAGGING) throw noRoundField();
    return raised;
  }

  /** Renumbers a history. If it is kept by round, the entries of all rounds but `open` are merged. */
  closedHistory(
    variable: StateVariable,
    history: number,
    numbering: Numbering,
    open: number | null = null,
  ): number {
    const { parts } = this.space.engine;
    const { whole } = this.occurrences.history(variable);
    if (!this.definition.byRound.includes(variable)) return whole.renumbered(history, numbering);
    const entries = entriesOf(variable, parts.value(variable.ordinal, history));
    const fewer = merged(entries, (round) => round <= this.numbers.initial || round === open);
    return whole.renumbered(parts.intern(variable.ordinal, fewer), numbering);
  }

  /** Returns the rounds in the records and histories of a state, with repetitions. */
  roundsIn(state: Int32Array): number[] {
    const { occurrences, clock } = this;
    return [
      ...clock.variable.slots.flatMap((slot) => occurrences.inRecord(state[slot], ALL_FIELDS)),
      ...this.histories.flatMap((one) => occurrences.history(one).content.roundsIn(state[one.firstSlot])),
    ];
  }

  keepingOf(record: number): Keeping {
    return this.#keepings.getOrInsertComputed(record, () => {
      if (!this.#keepsRound(record)) return { keeps: false, fields: NO_FIELDS };
      const { result, fields } = this.clock.observed(this.definition.keepsRound!, record);
      return { keeps: result === true, fields };
    });
  }

  #keepsRound(record: number): boolean {
    const { keepsRound } = this.definition;
    if (keepsRound === null) return false;
    const answer = attempted(() =>
      keepsRound(this.space.engine.parts.value(this.clock.variable.ordinal, record)),
    );
    if (typeof answer === "boolean") return answer;
    throw breaksRounds(`\`keepsRound\` gives no boolean for ${this.clock.showRecord(record)}`);
  }

  #expectNoRounds(start: Int32Array): void {
    const { initial } = this.numbers;
    const keys = this.histories.flatMap((one) =>
      this.occurrences.history(one).whole.roundsIn(start[one.firstSlot]),
    );
    if (initial > INITIAL_MAX) throw breaksRounds(`the nodes start in a round above ${INITIAL_MAX}`);
    if (this.clock.ofRecord(start[this.clock.variable.firstSlot]) !== initial)
      throw breaksRounds("the initial states are of different rounds");
    if (keys.length + this.roundsIn(start).length > 0)
      throw breaksRounds(`an initial state stores a round after round ${initial}`);
  }
}

function noRoundField(): ObjectionError {
  return breaksRounds("`of` must return one field of a record, and `renumber.fields` must name it");
}

/** Calls the spec on values that no behaviour may have. Drops its doubts, and returns null if it breaks a rule. */
export function supposed<Result>(evaluate: () => Result): Result | null {
  return holdingObservations({ known: new Set(), hold: () => {} }, () => attempted(evaluate));
}
