/** The lists of renamings that the audit tries. Each list starts with the identity. One worker uses an instance. */

import { avalanche } from "../../../engine/parts/words.ts";
import type { ScalarsetMembers } from "../../../engine/symmetry/permutation.ts";
import { allRenamingsOf, Renaming, swapsOf } from "../../../engine/symmetry/renamings.ts";
import type { Model } from "../../../spec/model/model.ts";
import { arrangementCount, arrangements } from "./alike-ids.ts";

/**
 * All renamings are tried if there are at most this many, otherwise each swap of two members. The limit is higher for
 * evaluations that read the order of ids, because they may single out several ids at once.
 */
const ORDER_MAX = 24;
const ORDER_MAX_OF_PICKED = 720;
const ORDER_MAX_OF_TLA = 5040; // above it, the search turns SYMMETRY off instead of trusting a sample

/** The cache of renamings is emptied when it has this many. */
const CACHED_MAX = 2 ** 13;

export class AuditRenamings {
  readonly identity: Renaming;
  /** Reverses the order of each set of interchangeable ids; null without symmetry. */
  readonly reversal: Renaming | null;
  /** The renamings of the full audit, for evaluations that read no order. */
  readonly usual: readonly Renaming[];
  /** The rotations of each set, and the reversal. They put each id at each position, and each pair in both orders. */
  readonly rotations: readonly Renaming[];
  /** Whether the full audit always tries all renamings. */
  readonly areFew: boolean;
  /** Whether an evaluation that reads an order cannot be audited. */
  readonly areTooMany: boolean;
  readonly #model: Model;
  readonly #names: ScalarsetMembers;
  readonly #orderMax: number;
  readonly #byRank = new Map<number, Renaming>();
  #forOrder: readonly Renaming[] | null = null;

  constructor(model: Model, names: ScalarsetMembers) {
    this.#model = model;
    this.#names = names;
    this.#orderMax = model.frontEnd === null ? ORDER_MAX_OF_PICKED : ORDER_MAX_OF_TLA;
    this.areFew = names.order <= ORDER_MAX;
    this.areTooMany = model.frontEnd !== null && names.order > ORDER_MAX_OF_TLA;
    this.identity = this.of(names.positionOf);
    const reversal = this.of(names.positionOf.map((at, name) => names.sizes[names.setOf[name]] - 1 - at));
    this.reversal = names.order > 1 ? reversal : null;
    this.usual = this.areFew || model.picksByOrder ? this.forOrder : this.#swaps();
    this.rotations = [...new Set([this.identity, reversal, ...this.#rotations()])];
  }

  /** The renamings for evaluations that read the order of ids. Only moving three or more ids may expose those. */
  get forOrder(): readonly Renaming[] {
    this.#forOrder ??=
      this.#names.order <= this.#orderMax ? allRenamingsOf(this.#model, this.#names) : this.#sample();
    return this.#forOrder;
  }

  /** Returns the renaming that moves each id to the position `to[id]` of its set. */
  of(to: Int32Array): Renaming {
    const rank = this.#names.rank(to);
    if (this.#byRank.size === CACHED_MAX) this.#byRank.clear();
    return this.#byRank.getOrInsertComputed(rank, () => new Renaming(this.#model, this.#names, { rank, to }));
  }

  /** Returns the renaming that sorts each set by the signatures of its ids. Tied ids keep their order. */
  sorting(signatures: Int32Array): Renaming {
    const { starts, setOf, nameCount } = this.#names;
    const to = new Int32Array(nameCount);
    for (let id = 0; id < nameCount; id++)
      for (let earlier = starts[setOf[id]]; earlier < id; earlier++)
        to[signatures[earlier] <= signatures[id] ? id : earlier]++;
    return this.of(to);
  }

  /** Returns the renamings that keep the order within each class (alike-ids.ts); null if there are too many. */
  upToAlike(classes: readonly (readonly number[])[]): Renaming[] | null {
    if (arrangementCount(this.#names, classes) > this.#orderMax) return null;
    return arrangements(this.#names, classes).map((to) => this.of(to));
  }

  /** Returns `renamings` with `last`, and with a path of swaps to it. The path lets an error name two ids. */
  including(renamings: readonly Renaming[], last: Renaming): readonly Renaming[] {
    const all = new Map(renamings.map((one) => [one.rank, one]));
    const to = this.#names.positionOf.slice();
    for (let id = 0; id < to.length; id++) {
      const other = to.indexOf(last.to[id], id);
      [to[id], to[other]] = [to[other], to[id]];
      const step = this.of(to.slice());
      all.set(step.rank, step);
    }
    return [...all.values()];
  }

  #swaps(): Renaming[] {
    return [this.identity, ...swapsOf(this.#model, this.#names, false)];
  }

  #rotations(): Renaming[] {
    const { sets, positionOf, setOf } = this.#names;
    return sets.flatMap(({ size }, set) =>
      Array.from({ length: size }, (_, by) =>
        this.of(positionOf.map((at, id) => (setOf[id] === set ? (at + by) % size : at))),
      ),
    );
  }

  /** Returns the swaps and a fixed pseudo-random sample, for a model with too many renamings to try all. */
  #sample(): Renaming[] {
    const names = this.#names;
    const swaps = this.#swaps();
    const left = Math.max(0, ORDER_MAX_OF_PICKED - swaps.length);
    const ranks = Array.from({ length: left }, (_, n) => 1 + ((avalanche(n + 1) >>> 0) % (names.order - 1)));
    return [...swaps, ...ranks.map((rank) => this.of(names.permutationOf(rank).to))];
  }
}
