/**
 * Evaluates a function of the spec for all values of the fields that it reads, in states that need not be reachable.
 *
 * A field is "chosen" once its value is fixed. If an evaluation reads an unchosen field, it is repeated with other
 * values of that field's variable. The candidates are all values that the variable ever had, at any owner and under any
 * renaming. A candidate must agree with the chosen fields. Of candidates that agree on the fields read, one is tried.
 * An evaluation that reads only chosen fields has the same result in all states that agree on those fields.
 */
import type { Read } from "../../engine/evaluation/observe.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { Projection } from "../../engine/parts/projection.ts";
import type { Permutation } from "../../engine/symmetry/permutation.ts";
import { locateMessage } from "../../spec/state/messages.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";

export const ALL = -1;

/** A state under construction. `chosen` has, for each slot, the bit mask of the fields whose values are fixed. */
export interface PartialState {
  readonly ids: Int32Array;
  readonly chosen: Map<number, number>;
}

export type ChosenValues = ReturnType<typeof chosenValues>;

/** Every renaming must be a composition of `swaps`. */
export function chosenValues(
  variables: readonly StateVariable[],
  parts: PartStore,
  swaps: readonly Permutation[],
) {
  /** The variables for which all renamings of their stored values have been stored too. */
  const closed = new Set<number>();
  return { lookedAt, isChosen, forAll, projectionsOf };

  /** Returns the bit mask of the fields that a read covers. */
  function lookedAt({ slot, field }: Read, ids: Int32Array): number {
    const position = parts.positionOf(parts.kindAt[slot], ids[slot], field);
    return position < 0 || position > 30 ? ALL : 1 << position;
  }

  function isChosen({ chosen }: PartialState, slot: number, looked: number): boolean {
    return ((chosen.get(slot) ?? 0) & looked) === looked;
  }

  /**
   * Calls `then` for each value of the fields in the bit mask `looked`, and returns the first non-null result. The
   * state `ids` keeps the value that gave this result. If all results are null, `ids` and `chosen` are restored.
   */
  function forAll<T>(
    { ids, chosen }: PartialState,
    slot: number,
    looked: number,
    then: () => T | null,
  ): T | null {
    const kind = parts.kindAt[slot];
    if (!closed.has(kind)) {
      parts.closeValues(kind, swaps);
      closed.add(kind);
    }
    const before = chosen.get(slot) ?? 0;
    const part = ids[slot];
    const fixed = projectionsOf(kind, before);
    const projections = projectionsOf(kind, before | looked);
    const tried = new Set<number>();
    chosen.set(slot, before | looked);
    for (let other = 0; other < parts.storedCount(kind); other++) {
      if (fixed.of(other) !== fixed.of(part) || tried.has(projections.of(other))) continue;
      if (!canStand(slot, other)) continue;
      tried.add(projections.of(other));
      ids[slot] = other;
      const found = then();
      if (found !== null) return found;
    }
    ids[slot] = part;
    if (before === 0) chosen.delete(slot);
    else chosen.set(slot, before);
    return null;
  }

  /** Returns whether a value is possible in a slot. A link can hold only messages with its own sender and receiver. */
  function canStand(slot: number, part: number): boolean {
    const variable = variables[parts.kindAt[slot]];
    if (variable.rules === null) return true;
    const [first] = parts.messagesIn(variable.ordinal, part, true);
    if (first === undefined) return true;
    return locateMessage(variable, parts.message(variable.ordinal, first) as Addressed) === slot;
  }

  /** Returns a mapping that gives two values of a variable the same id if they agree on the fields in mask `seen`. */
  function projectionsOf(kind: number, seen: number): Projection {
    return Projection.seenBy(parts, kind, seen);
  }
}
