/** Calls the functions of `m.rounds` on parts and messages, and memoizes their results. */
import type { Engine } from "../../engine/engine.ts";
import { attempted } from "../../engine/evaluation/attempted.ts";
import { ask } from "../../engine/evaluation/evaluate-spec.ts";
import { Recorder } from "../../engine/evaluation/observe.ts";
import { type Renaming, swapsOf } from "../../engine/symmetry/renamings.ts";
import type { RoundsDefinition } from "../../spec/model/definitions.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { show } from "../../spec/values/show.ts";
import { breaksRounds } from "../reduce-off.ts";
import { ALL_FIELDS, type FieldMask, maskOf, NO_FIELDS, unionOf } from "../sets/field-mask.ts";
import { ABSENT, IdMap, PairMap } from "../sets/tables.ts";

const ROUND_MAX = 2 ** 30;

export class RoundFunctions {
  /** The variable of the nodes. Its parts are called records here. */
  readonly variable: StateVariable;
  readonly network: StateVariable;
  /** The swaps of neighbouring ids, which generate all renamings. */
  readonly swaps: readonly Renaming[];
  /** The mask of the fields that `of` has read. */
  fieldsRead = NO_FIELDS;
  /** The mask of the fields that `forget` has changed. */
  fieldsForgotten = NO_FIELDS;
  /** The results of `forget` that differ from their argument. */
  readonly forgettings: { readonly slot: number; readonly record: number; readonly forgotten: number }[] = [];
  readonly #engine: Engine;
  readonly #definition: RoundsDefinition;
  readonly #ofRecord = new IdMap();
  readonly #ofMessage = new IdMap();
  readonly #forgotten = new PairMap();

  constructor(engine: Engine, definition: RoundsDefinition) {
    this.#engine = engine;
    this.#definition = definition;
    this.variable = definition.variable.kind;
    this.network = definition.network;
    this.swaps = swapsOf(engine.model, engine.parts.names, true);
  }

  ofRecord(record: number): number {
    const known = this.#ofRecord.get(record);
    if (known !== ABSENT) return known;
    const round = this.#askRecord(record);
    for (const swap of this.swaps)
      if (this.#askRecord(this.#engine.parts.rename(this.variable.ordinal, record, swap)) !== round)
        throw breaksRounds("the function `of` is not symmetric");
    return this.#ofRecord.set(record, round);
  }

  ofMessage(message: number): number {
    const known = this.#ofMessage.get(message);
    if (known !== ABSENT) return known;
    const value = this.#engine.parts.message(this.network.ordinal, message);
    const round = attempted(() => this.#definition.ofMessage(value));
    return this.#ofMessage.set(
      message,
      expectRound(round, "ofMessage", () => value),
    );
  }

  /** Returns the record in a slot after its node has missed the start of a later round. */
  forgotten(slot: number, record: number): number {
    const known = this.#forgotten.get(slot, record);
    if (known !== ABSENT) return known;
    const forgotten = this.#forget(slot, record);
    if (forgotten !== record) {
      if (this.ofRecord(forgotten) !== this.ofRecord(record) || this.#forget(slot, forgotten) !== forgotten)
        throw breaksRounds(`\`forget\` changes the round of ${this.showRecord(record)}, or its own result`);
      this.fieldsForgotten = unionOf(this.fieldsForgotten, this.difference(record, forgotten));
      this.forgettings.push({ slot, record, forgotten });
    }
    return this.#forgotten.set(slot, record, forgotten);
  }

  /** Returns the mask of the fields in which two records differ. */
  difference(one: number, other: number): FieldMask {
    const { parts } = this.#engine;
    const [ours, theirs] = [one, other].map((record) =>
      parts.content(parts.kinds[this.variable.ordinal], record),
    );
    if (ours[0] !== theirs[0]) return ALL_FIELDS;
    return ours.reduce<FieldMask>(
      (mask, id, field) => (id === theirs[field] ? mask : unionOf(mask, maskOf(field))),
      NO_FIELDS,
    );
  }

  showRecord(record: number): string {
    return show(this.#engine.parts.value(this.variable.ordinal, record));
  }

  showMessage(message: number): string {
    return show(this.#engine.parts.message(this.network.ordinal, message));
  }

  #askRecord(record: number): number {
    const { result, fields } = this.observed(this.#definition.of, record);
    this.fieldsRead = unionOf(this.fieldsRead, fields);
    return expectRound(result, "of", () => this.#engine.parts.value(this.variable.ordinal, record));
  }

  /** Calls a function of `m.rounds` on a record. Returns its result, or null if it fails, and the fields that it has read. */
  observed(of: (me: unknown) => unknown, record: number): { result: unknown; fields: FieldMask } {
    const { parts, model } = this.#engine;
    const { ordinal, firstSlot } = this.variable;
    const state = new Int32Array(model.slotCount);
    state[firstSlot] = record;
    let result: unknown = null;
    const test = (view: StateView): boolean => {
      result = of(view.get(this.#definition.variable, this.variable.ownerIds(firstSlot)[0]));
      return true;
    };
    const recorder = new Recorder();
    const observed = parts.observed(state);
    const question = { kind: "constraint", of: { name: "m.rounds", test, location: null } } as const;
    const answer = attempted(() => ask(question, {}, observed, observed, recorder));
    const masks = recorder.reads.map(({ field }) => maskOf(parts.positionOf(ordinal, record, field)));
    return { result: answer === true ? result : null, fields: masks.reduce(unionOf, NO_FIELDS) };
  }

  #forget(slot: number, record: number): number {
    const { forget } = this.#definition;
    if (forget === null) return record;
    const { parts } = this.#engine;
    const { ordinal } = this.variable;
    const [node] = this.variable.ownerIds(slot);
    const forgotten = attempted(() => parts.intern(ordinal, forget(parts.value(ordinal, record), node)));
    if (forgotten === null) throw breaksRounds(`\`forget\` fails for ${this.showRecord(record)}`);
    return forgotten;
  }
}

function expectRound(round: unknown, name: string, given: () => unknown): number {
  if (typeof round === "number" && Number.isInteger(round) && round >= 0 && round < ROUND_MAX) return round;
  throw breaksRounds(`\`${name}\` gives no whole number from 0 to 2^30 for ${show(given())}`);
}
