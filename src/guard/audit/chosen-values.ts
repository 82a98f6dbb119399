/**
 * Tries a function of the spec for all values of what it looks at, one after the other, in states that need not be reachable.
 *
 * What was looked at and given a value is chosen; a run that looks at something else is made again for every value that any
 * variable of that kind ever had, under all names, and that agrees with what was chosen: for one of each two that are alike in
 * what was looked at. So a run that looks at nothing but what is chosen stands for all states that agree on it.
 */
import type { Read } from "../../engine/evaluation/observe.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { PartViews } from "../../engine/parts/projection.ts";
import type { Permutation } from "../../engine/symmetry/permutation.ts";
import { locateMessage } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";

/** Stands for all of a part among positions of fields as bits. */
export const ALL = -1;

/** A state, and by location the positions of fields that were chosen in it, as bits. */
export interface Choice {
  readonly ids: Int32Array;
  readonly chosen: Map<number, number>;
}

export class ChosenValues {
  readonly #variables: readonly StateVariable[];
  readonly #parts: PartStore;
  readonly #swaps: readonly Permutation[];
  /** Kinds whose values are there under all names. */
  readonly #closed = new Set<number>();
  readonly #views = new Map<string, PartViews>();

  /** `swaps`: exchanges of names that generate all renamings. */
  constructor(variables: readonly StateVariable[], parts: PartStore, swaps: readonly Permutation[]) {
    this.#variables = variables;
    this.#parts = parts;
    this.#swaps = swaps;
  }

  /** What a read looks at, as bits. */
  lookedAt({ slot, field }: Read, ids: Int32Array): number {
    const position = this.#parts.positionOf(this.#parts.kindAt[slot], ids[slot], field);
    return position < 0 || position > 30 ? ALL : 1 << position;
  }

  isChosen({ chosen }: Choice, slot: number, looked: number): boolean {
    return ((chosen.get(slot) ?? 0) & looked) === looked;
  }

  /**
   * Calls `then` for each value of what is looked at; what it gives first that is not null. The choice is then left as it was
   * made, else as it was before.
   */
  forAll<T>({ ids, chosen }: Choice, slot: number, looked: number, then: () => T | null): T | null {
    const kind = this.#parts.kindAt[slot];
    if (!this.#closed.has(kind)) {
      this.#parts.closeValues(kind, this.#swaps);
      this.#closed.add(kind);
    }
    const before = chosen.get(slot) ?? 0;
    const part = ids[slot];
    const fixed = this.viewsOf(kind, before);
    const views = this.viewsOf(kind, before | looked);
    const tried = new Set<number>();
    chosen.set(slot, before | looked);
    for (let other = 0; other < this.#parts.countOf(kind); other++) {
      if (fixed.of(other) !== fixed.of(part) || tried.has(views.of(other))) continue;
      if (!this.#canStand(slot, other)) continue;
      tried.add(views.of(other));
      ids[slot] = other;
      const found = then();
      if (found !== null) return found;
    }
    ids[slot] = part;
    if (before === 0) chosen.delete(slot);
    else chosen.set(slot, before);
    return null;
  }

  /** Whether a part may be at a location: messages are on the link that they name. */
  #canStand(slot: number, part: number): boolean {
    const variable = this.#variables[this.#parts.kindAt[slot]];
    if (variable.rules === null) return true;
    const [first] = this.#parts.messagesIn(variable.ordinal, part, true);
    if (first === undefined) return true;
    return locateMessage(variable, this.#parts.message(variable.ordinal, first) as Addressed) === slot;
  }

  /** What is seen of parts of a kind by whoever sees some positions. */
  viewsOf(kind: number, seen: number): PartViews {
    const key = `${kind} ${seen}`;
    let views = this.#views.get(key);
    if (views === undefined) {
      views = PartViews.seenBy(this.#parts, kind, seen);
      this.#views.set(key, views);
    }
    return views;
  }
}
