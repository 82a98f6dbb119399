/**
 * Lets one evaluation serve all its renamings. For example, `Timeout(n3)` is evaluated as `Timeout(n1)`, with the two nodes
 * exchanged in its input and in its result. The audit tests that symmetry, as it does for the representatives of any search.
 * An evaluation that may depend on the order of ids is never shared.
 */
import { Renaming } from "../../../engine/symmetry/renamings.ts";
import { type Id, indexOfId, membersOf } from "../../../spec/values/ids.ts";
import { cached } from "../../../util/maps.ts";
import { BUDGETS, type Layout, NO_ENTRY, type Place } from "./layout.ts";
import { type Evaluation, type Memoized, resultOf, type ValueAt } from "./tree.ts";

export class RenamedPlaces {
  readonly renaming: Renaming;
  readonly #layout: Layout;
  readonly #places = new Map<Place, Place>();

  constructor(layout: Layout, renaming: Renaming) {
    this.#layout = layout;
    this.renaming = renaming;
  }

  place(place: Place): Place {
    let renamed = this.#places.get(place);
    if (renamed === undefined) {
      renamed = place.node === BUDGETS ? place : this.#moved(place);
      this.#places.set(place, renamed);
    }
    return renamed;
  }

  #moved({ field, slot, key, isAfter }: Place): Place {
    const layout = this.#layout;
    const { places } = layout.storedAt(this.renaming.slots[slot])!.find((stored) => stored.field === field)!;
    const place = places[key === null ? 0 : field!.keys.indexOf(this.id(key))];
    return isAfter ? layout.afterStep(place) : place;
  }

  id(id: Id): Id {
    const { model, parts } = this.#layout.engine;
    const set = model.idSets.find(({ name }) => name === id.set)!;
    const first = parts.names.firstName[set.ordinal];
    return first < 0 ? id : membersOf(set)[this.renaming.to[first + indexOfId(id)]];
  }

  value({ field, key }: Place, value: number): number {
    const { parts } = this.#layout.engine;
    if (field === null || (key !== null && value === NO_ENTRY)) return value;
    if (key === null) return parts.rename(field.kind, value, this.renaming);
    return 1 + parts.rename(parts.kinds[field.variable.ordinal].members, value - 1, this.renaming);
  }
}

/** A renaming that turns a function into the one that is evaluated in its place, and its inverse. */
export interface Sharing {
  readonly forth: RenamedPlaces;
  readonly back: RenamedPlaces;
}

export class Sharings {
  readonly #layout: Layout;
  readonly #byRank = new Map<number, Sharing>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Returns the renaming that gives the first names to these arguments; null if they have them. */
  of(given: readonly unknown[]): Sharing | null {
    const layout = this.#layout;
    const { model, parts } = layout.engine;
    const to = new Int32Array(parts.names.nameCount);
    for (const set of parts.names.sets) {
      const members: readonly unknown[] = membersOf(set);
      const inOrder = new Set([...given.filter((one) => members.includes(one)), ...members]);
      for (const [position, id] of [...inOrder].entries()) to[parts.names.nameOf(id as Id)] = position;
    }
    const rank = parts.names.rank(to);
    if (rank === 0) return null;
    return cached(this.#byRank, rank, () => {
      const renaming = new Renaming(model, parts.names, { rank, to });
      return {
        forth: new RenamedPlaces(layout, renaming),
        back: new RenamedPlaces(layout, renaming.inverse),
      };
    });
  }
}

/** Returns the result of the shared function on the renamed state, with its reads in the caller's names. */
export function sharedEvaluation<Leaf>(
  shared: Memoized<Leaf>,
  { forth, back }: Sharing,
  valueAt: ValueAt,
): Evaluation<Leaf> {
  const reads: Place[] = [];
  const renamedValueAt = (place: Place): number => forth.value(place, valueAt(back.place(place)));
  const leaf = resultOf(shared, renamedValueAt, (place) => reads.push(back.place(place)));
  return { reads, leaf };
}
