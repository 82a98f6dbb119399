/**
 * Decides whether one box dominates another: whether some renaming makes each set of the smaller box a subset of the
 * corresponding set of the larger one. Sketches propose renamings, and an exact comparison of local states confirms one.
 * A wrong "no" only makes the search store one more box.
 */

import { assert } from "../../../base/assert.ts";
import type { PartStore } from "../../../engine/parts/part-store.ts";
import type { Permutation } from "../../../engine/symmetry/permutation.ts";
import type { Model } from "../../../spec/model/model.ts";
import { membersOf } from "../../../spec/values/ids.ts";
import type { Box, LocalSets } from "../local-sets.ts";
import { ABSENT, TripleCache } from "../tables.ts";
import { FILTER_WORDS, SKETCH, type Sketches } from "./sketches.ts";

/** A comparison gives up after this many partial renamings. The identity comes first, so equal boxes always match. */
const TRIES_MAX = 5000;

const CACHE_SLOTS = 2 ** 20;
const RENAMINGS_MAX = 2 ** 16;

/** The component of a scalarset member that is no node. */
const NO_COMPONENT = -1;

interface Renaming extends Permutation {
  /** By component and position: the position of that cell's image. Position 0 has the image of the component. */
  readonly cells: readonly (readonly number[])[];
}

export class Dominance {
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #sets: LocalSets;
  readonly #sketches: Sketches;
  /** By scalarset member. */
  readonly #componentOf: readonly number[];
  /** The components that no renaming moves. */
  readonly #fixed: readonly number[];
  readonly #renamings = new Map<number, Renaming>();
  readonly #renamedLocals = new TripleCache(CACHE_SLOTS);
  readonly #subsets = new TripleCache(CACHE_SLOTS);

  // The current comparison: the boxes, and the positions of their sets' sketches.
  #small: Box = [];
  #large: Box = [];
  readonly #ofSmall: Int32Array;
  readonly #ofLarge: Int32Array;
  /** By scalarset member: the positions in its scalarset that it may take, as bits. */
  readonly #allowed: Int32Array;
  /** The renaming so far; see `Permutation.to`. */
  readonly #to: Int32Array;
  #tries = 0;

  constructor(model: Model, parts: PartStore, sets: LocalSets, sketches: Sketches) {
    const { nodes, count } = sets.components;
    assert(
      parts.names.sizes.every((size) => size < 32),
      "the positions of a scalarset fit in one word",
    );
    this.#model = model;
    this.#parts = parts;
    this.#sets = sets;
    this.#sketches = sketches;
    this.#componentOf = parts.names.sets.flatMap((set) =>
      membersOf(set).map((id) => (nodes.includes(id) ? nodes.indexOf(id) + 1 : NO_COMPONENT)),
    );
    this.#fixed = Array.from({ length: count }, (_, at) => at).filter(
      (at) => !this.#componentOf.includes(at),
    );
    this.#ofSmall = new Int32Array(count);
    this.#ofLarge = new Int32Array(count);
    this.#allowed = new Int32Array(parts.names.nameCount);
    this.#to = new Int32Array(parts.names.nameCount);
  }

  dominates(large: Box, small: Box): boolean {
    this.#small = small;
    this.#large = large;
    for (let at = 0; at < small.length; at++) {
      this.#ofSmall[at] = this.#sketches.of(small[at]);
      this.#ofLarge[at] = this.#sketches.of(large[at]);
    }
    for (const component of this.#fixed) if (!this.#mayFit(component, component)) return false;
    for (let name = 0; name < this.#to.length; name++) {
      this.#allowed[name] = this.#positionsFor(name);
      if (this.#allowed[name] === 0) return false;
    }
    this.#tries = 0;
    return this.#completes(0, 0);
  }

  #positionsFor(name: number): number {
    const { setOf, starts, sizes } = this.#parts.names;
    const from = this.#componentOf[name];
    let positions = 0;
    for (let position = 0; position < sizes[setOf[name]]; position++) {
      const image = starts[setOf[name]] + position;
      const to = this.#componentOf[image];
      let fits = from === NO_COMPONENT || (this.#mayFit(from, to) && this.#hasRoles(from, name, to, image));
      for (let at = 0; fits && at < this.#fixed.length; at++)
        fits = this.#hasRoles(this.#fixed[at], name, this.#fixed[at], image);
      if (fits) positions |= 1 << position;
    }
    return positions;
  }

  #mayFit(from: number, to: number): boolean {
    const { words } = this.#sketches;
    const small = this.#ofSmall[from];
    const large = this.#ofLarge[to];
    if (words[small + SKETCH.size] > words[large + SKETCH.size]) return false;
    for (let at = SKETCH.filter; at < SKETCH.filter + FILTER_WORDS; at++)
      if ((words[small + at] & ~words[large + at]) !== 0) return false;
    return true;
  }

  /** Whether `image` may have all roles in the large box's set `to` that `name` has in the small box's set `from`. */
  #hasRoles(from: number, name: number, to: number, image: number): boolean {
    if (from === NO_COMPONENT) return true;
    const { words } = this.#sketches;
    return (
      (words[this.#ofSmall[from] + SKETCH.roles + name] &
        ~words[this.#ofLarge[to] + SKETCH.roles + image]) ===
      0
    );
  }

  /** Tries the positions for the members from `name` on. `taken`: the positions that its scalarset has used, as bits. */
  #completes(name: number, taken: number): boolean {
    if (name === this.#to.length) return this.#isInside(this.#renaming());
    const { setOf, sizes, positionOf } = this.#parts.names;
    const size = sizes[setOf[name]];
    const own = positionOf[name];
    for (let offset = 0; offset < size; offset++) {
      const position = (own + offset) % size;
      if ((this.#allowed[name] & ~taken & (1 << position)) === 0) continue;
      if (++this.#tries > TRIES_MAX) return false;
      this.#to[name] = position;
      if (
        this.#agreesWithEarlier(name) &&
        this.#completes(name + 1, own + 1 === size ? 0 : taken | (1 << position))
      )
        return true;
    }
    return false;
  }

  #agreesWithEarlier(name: number): boolean {
    const { setOf, starts } = this.#parts.names;
    const componentOf = this.#componentOf;
    const image = starts[setOf[name]] + this.#to[name];
    for (let other = 0; other < name; other++) {
      const otherImage = starts[setOf[other]] + this.#to[other];
      if (!this.#hasRoles(componentOf[name], other, componentOf[image], otherImage)) return false;
      if (!this.#hasRoles(componentOf[other], name, componentOf[otherImage], image)) return false;
    }
    return true;
  }

  /** The exact comparison. */
  #isInside(renaming: Renaming): boolean {
    for (let component = 0; component < this.#small.length; component++) {
      const small = this.#small[component];
      const large = this.#large[renaming.cells[component][0]];
      if (renaming.rank === 0 && small === large) continue;
      let isSubset = this.#subsets.get(small, renaming.rank, large);
      if (isSubset === ABSENT)
        isSubset = this.#subsets.set(
          small,
          renaming.rank,
          large,
          Number(this.#isSubset(small, renaming, large)),
        );
      if (isSubset === 0) return false;
    }
    return true;
  }

  #isSubset(small: number, renaming: Renaming, large: number): boolean {
    const { sets } = this.#sets;
    for (let at = sets.lengthOf(small) - 1; at >= 0; at--)
      if (!sets.has(large, this.#renamed(sets.at(small, at), renaming))) return false;
    return true;
  }

  /** Returns the renamed local state; ABSENT if the search has not met it. */
  #renamed(local: number, renaming: Renaming): number {
    if (renaming.rank === 0) return local;
    const known = this.#renamedLocals.get(local, renaming.rank, 0);
    if (known !== ABSENT) return known;
    const sets = this.#sets;
    const component = sets.componentOf(local);
    const images = renaming.cells[component];
    const row = images.slice();
    for (const cell of sets.components.cellsOf[component])
      row[images[cell.position]] = this.#parts.rename(
        cell.variable.ordinal,
        sets.partIn(local, cell),
        renaming,
      );
    return this.#renamedLocals.set(local, renaming.rank, 0, sets.locals.find(row));
  }

  #renaming(): Renaming {
    const { names } = this.#parts;
    const rank = names.rank(this.#to);
    const known = this.#renamings.get(rank);
    if (known !== undefined) return known;
    const to = this.#to.slice();
    const slots = names.slotsUnder(this.#model.variables, { rank, to });
    const { cellsOf, cellAt, outboxAt } = this.#sets.components;
    const cells = cellsOf.map((own, component) => {
      const images = own.map(({ slot, isOutbox }) => (isOutbox ? outboxAt : cellAt)[slots[slot]]!);
      return [images[0]?.component ?? component, ...images.map(({ position }) => position)];
    });
    if (this.#renamings.size === RENAMINGS_MAX) this.#renamings.clear();
    const renaming = { rank, to, cells };
    this.#renamings.set(rank, renaming);
    return renaming;
  }
}
