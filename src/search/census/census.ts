/**
 * Counts where the states of a large search come from: its variables, their fields, and its messages. It only reads stored
 * states, and runs in the serial section. It counts hashes in whole levels, so two runs may differ by a few values.
 */

import { groups } from "../../base/maps.ts";
import type { Engine } from "../../engine/engine.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Census, CountedVariable } from "./census-data.ts";
import type { Senders } from "./senders.ts";

/** A smaller search says little about a large one. */
const STATES_MIN = 10_000;

/** The main thread terminates workers that take long to stop, so the census reads only this many states and slots. */
const STATES_MAX = 200_000;
const SLOTS_MAX = 5_000_000;

/** The messages in flight are counted in this many states of the last level. */
const MESSAGE_SAMPLE = 2000;

export interface CensusSource {
  readonly engine: Engine;
  readonly senders: Senders;
  statesAt(depth: number, count: number): Iterable<Int32Array>;
}

/** Returns null if the first levels have too few states, and for TLA+, whose variables are stored in pieces with other names. */
export function censusOf(source: CensusSource): Census | null {
  const { model, memory } = source.engine;
  if (model.frontEnd !== null) return null;
  const lastWhole = memory.control[CONTROL.levelCount] - 1;
  const statesMax = Math.min(STATES_MAX, SLOTS_MAX / model.slotCount);
  let [levelCount, states] = [0, 0];
  while (levelCount <= lastWhole && states + memory.levels[2 * levelCount + 1] <= statesMax)
    states += memory.levels[2 * levelCount++ + 1];
  if (states < STATES_MIN) return null;
  const tallies = groups(model.variables, ({ partOf, name }) => partOf?.name ?? name).map(
    (pieces) => new Tally(pieces),
  );
  const withoutMessages = new Set<number>();
  for (let depth = 0; depth < levelCount; depth++)
    for (const ids of source.statesAt(depth, Number.POSITIVE_INFINITY)) {
      let others = 0;
      for (const tally of tallies) {
        const hash = tally.add(ids);
        if (!tally.isNetwork) others = avalanche(others ^ hash) + 1;
      }
      withoutMessages.add(asSmallInteger(others));
    }
  const sender = source.senders.busiestIn(source.statesAt(lastWhole, MESSAGE_SAMPLE));
  return {
    states,
    ...(tallies.some(({ isNetwork }) => isNetwork) && { withoutMessages: withoutMessages.size }),
    variables: tallies.map((tally) => tally.counted(source.engine)).sort((a, b) => b.values - a.values),
    ...(sender && { sender }),
  };
}

/** The values of one declared variable. The search may have split it into several pieces. */
class Tally {
  readonly isNetwork: boolean;
  readonly #declared: StateVariable;
  readonly #slots: readonly number[];
  /** Hashes, so a large count may be a little too low. */
  readonly #values = new Set<number>();
  /** The parts in the slots of an unsplit variable that is no network; else null. */
  readonly #parts: Set<number> | null;

  constructor(pieces: readonly StateVariable[]) {
    this.#declared = pieces[0].partOf ?? pieces[0];
    this.isNetwork = this.#declared.network !== null;
    this.#slots = pieces.flatMap(({ slots }) => slots);
    this.#parts = pieces.length === 1 && pieces[0].partOf === null && !this.isNetwork ? new Set() : null;
  }

  /** Returns the hash of the variable's value in this state. */
  add(ids: Int32Array): number {
    let hash = 0;
    for (const slot of this.#slots) hash = avalanche(hash ^ ids[slot]) + 1;
    const countBefore = this.#values.size;
    if (this.#values.add(asSmallInteger(hash)).size > countBefore)
      for (const slot of this.#slots) this.#parts?.add(ids[slot]);
    return hash;
  }

  counted({ parts }: Engine): CountedVariable {
    const { name, ordinal } = this.#declared;
    const stored = parts.kinds[ordinal];
    const byField = new Map<string, Set<number>>();
    for (const part of stored.form === "fields" ? (this.#parts ?? []) : [])
      for (const [field, position] of parts.shapeAt(stored, part).positions)
        byField.getOrInsertComputed(field, () => new Set()).add(parts.member(ordinal, part, position));
    const fields = [...byField].map(([field, values]) => ({ name: field, values: values.size }));
    return { name, values: this.#values.size, fields: fields.sort((a, b) => b.values - a.values) };
  }
}

/** A Set stores such numbers without allocating. */
function asSmallInteger(hash: number): number {
  return hash >> 1;
}
