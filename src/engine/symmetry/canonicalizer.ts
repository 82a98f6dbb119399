/**
 * Canonicalizes states under symmetry: all renamings of a state give the same representative.
 *
 * Each scalarset member ("name") has a signature: a sum of hashes of its occurrences, invariant under renaming. Members
 * are sorted by signature. Tied members are usually interchangeable: if swapping neighbours leaves the state unchanged,
 * every order gives the same state. tie-breaker.ts breaks the other ties. Nothing depends on part ids, so
 * representatives are the same in every run.
 */

import type { Model } from "../../spec/model/model.ts";
import type { PartStore } from "../parts/part-store.ts";
import { EMPTY_LINK } from "../parts/part-values.ts";
import { ColouredSignatures } from "./coloured-signatures.ts";
import type { Permutation } from "./permutation.ts";
import { TieBreaker } from "./tie-breaker.ts";

/** Limit on the total length of the `slots` arrays of the permutations that a worker caches. */
const PERMUTED_PLACES_MAX = 2 ** 22;

/** Limit in words on each variable's table in `renamed`. Renamings of higher part ids go to a direct-mapped cache. */
const PLACES_MAX = 2 ** 23;
const CACHE_SLOTS = 2 ** 18;

/** Words of a cache slot: kind, part, rank of the permutation, renamed part. */
const SLOT_WORDS = 4;

export interface CachedPermutation extends Permutation {
  /** By slot: the slot to which its part moves. */
  readonly slots: Int32Array;
}

export class Canonicalizer {
  readonly nameCount: number;
  readonly #parts: PartStore;
  readonly #coloured: ColouredSignatures;
  readonly #model: Model;
  readonly #starts: number[];
  readonly #sizes: number[];
  readonly #order: Int32Array;
  readonly #to: Int32Array;
  readonly #permutations = new Map<number, CachedPermutation>();
  readonly #swaps: (CachedPermutation | undefined)[] = [];
  /** One table per state variable. Entry `part * order + rank` is 1 + the renamed part's id; 0 if not computed yet. */
  readonly renamed: Int32Array[];
  /** A direct-mapped cache of renamings for the parts that do not fit into `renamed`. */
  #cache: Int32Array = new Int32Array(0);
  /** By slot: an id limit. Parts up to it contain no scalarset member (budgets, empty links) and need no renaming. */
  readonly namelessUpTo: Int32Array;
  /** For the benchmark: the states that needed tie breaking, and the total number of orders tried. */
  tiesSeen = 0;
  ordersTried = 0;

  constructor(model: Model, parts: PartStore) {
    const { names } = parts;
    this.#model = model;
    this.#parts = parts;
    this.#coloured = new ColouredSignatures(parts);
    this.nameCount = names.nameCount;
    this.#starts = [...names.starts];
    this.#sizes = [...names.sizes];
    this.#order = new Int32Array(names.nameCount);
    this.#to = new Int32Array(names.nameCount);
    this.renamed = model.variables.map(() => new Int32Array(0));
    this.namelessUpTo = Int32Array.from(parts.kindAt, (kind) => {
      const { role, rules } = model.variables[kind];
      return role === "budget" ? 2 ** 31 - 1 : rules !== null ? EMPTY_LINK : -1;
    });
  }

  /** Writes the signatures of all scalarset members in a state to `sums`, from `at` on. */
  sign(ids: Int32Array, arena: Int32Array, sums: Int32Array, at: number): void {
    const { nameCount } = this;
    sums.fill(0, at, at + nameCount);
    for (let slot = 0; slot < ids.length; slot++) {
      const id = ids[slot];
      // Skip budgets and empty links, because they do not tell scalarset members apart.
      if (id <= this.namelessUpTo[slot]) continue;
      const signatures = this.signaturesAt(slot, id);
      for (let name = 0; name < nameCount; name++)
        sums[at + name] = (sums[at + name] + arena[signatures + name]) | 0;
    }
  }

  signaturesAt(slot: number, id: number): number {
    return this.#parts.signaturesAt(this.#parts.kindAt[slot], id, slot);
  }

  /**
   * Writes the representative of the state `ids`, whose signatures are `sums[at..]`, to `out`. Returns the rank of the
   * permutation that gives it. If several do, the choice depends only on the state.
   */
  canonicalize(ids: Int32Array, sums: Int32Array, at: number, out: Int32Array): number {
    const order = this.#order;
    let tied = false;
    for (let s = 0; s < this.#starts.length; s++) {
      const start = this.#starts[s];
      const end = start + this.#sizes[s];
      for (let n = start; n < end; n++) {
        const sum = sums[at + n];
        let k = n;
        while (k > start && sums[at + order[k - 1]] > sum) {
          order[k] = order[k - 1];
          k--;
        }
        if (k > start && sums[at + order[k - 1]] === sum) tied = true;
        order[k] = n;
      }
    }
    if (tied && !this.#tiesInterchangeable(ids, sums, at)) return this.#breakTies(ids, sums, at, out);
    const permutation = this.permutationOf(order);
    this.#permute(ids, permutation, out);
    return permutation.rank;
  }

  representative(ids: Int32Array, arena: Int32Array): Int32Array {
    return this.represented(ids, arena).ids;
  }

  /** Returns the representative of a state, and the rank of the permutation that gives it. */
  represented(ids: Int32Array, arena: Int32Array): { readonly ids: Int32Array; readonly rank: number } {
    if (this.nameCount === 0) return { ids, rank: 0 };
    const sums = new Int32Array(this.nameCount);
    this.sign(ids, arena, sums, 0);
    const out = new Int32Array(ids.length);
    return { ids: out, rank: this.canonicalize(ids, sums, 0, out) };
  }

  /** Returns generators of the group of permutations that leave a state unchanged. */
  automorphisms(ids: Int32Array, arena: Int32Array): Permutation[] {
    const { names } = this.#parts;
    const sums = new Int32Array(this.nameCount);
    this.sign(ids, arena, sums, 0);
    const found: Permutation[] = [];
    let isMore = false;
    for (let a = 0; a < this.nameCount; a++)
      for (let b = a + 1; b < this.nameCount; b++) {
        if (names.setOf[a] !== names.setOf[b] || sums[a] !== sums[b]) continue;
        if (this.#interchangeable(ids, a, b)) found.push(this.#swap(a, b));
        else isMore = true;
      }
    if (!isMore) return found;
    const breaker = this.#breaker(ids);
    this.canonicalize(ids, sums, 0, new Int32Array(ids.length));
    breaker.representative(this.#tied(sums, 0));
    for (const [from, to] of breaker.twins) {
      const positions = new Int32Array(this.nameCount);
      from.forEach((name, n) => {
        positions[name] = names.positionOf[to[n]];
      });
      found.push({ rank: names.rank(positions), to: positions });
    }
    return found;
  }

  permute(ids: Int32Array, permutation: Permutation): Int32Array {
    const out = new Int32Array(ids.length);
    this.#permute(ids, this.withSlots(permutation), out);
    return out;
  }

  /** Returns the permutation that moves each scalarset member to its position in `order`. */
  permutationOf(order: Int32Array): CachedPermutation {
    const to = this.#to;
    for (let s = 0; s < this.#starts.length; s++) {
      const start = this.#starts[s];
      for (let n = 0; n < this.#sizes[s]; n++) to[order[start + n]] = n;
    }
    const rank = this.#parts.names.rank(to);
    return this.#permutations.get(rank) ?? this.withSlots({ rank, to: to.slice() });
  }

  withSlots(permutation: Permutation): CachedPermutation {
    const known = this.#permutations.get(permutation.rank);
    if (known !== undefined) return known;
    if (this.#permutations.size * this.#model.slotCount > PERMUTED_PLACES_MAX) this.#permutations.clear();
    // Copy the fields: callers pass objects of several classes, and the search is faster if all have one V8 shape.
    const { rank, to } = permutation;
    const made = { rank, to, slots: this.#slotsUnder(permutation) };
    this.#permutations.set(permutation.rank, made);
    return made;
  }

  #slotsUnder(permutation: Permutation): Int32Array {
    return this.#parts.names.slotsUnder(this.#model.variables, permutation);
  }

  #permute(ids: Int32Array, permutation: CachedPermutation, out: Int32Array): void {
    const { slots } = permutation;
    if (permutation.rank === 0) {
      out.set(ids);
      return;
    }
    const { kindAt } = this.#parts;
    const namelessUpTo = this.namelessUpTo;
    for (let at = 0; at < slots.length; at++) {
      const id = ids[at];
      out[slots[at]] = id <= namelessUpTo[at] ? id : this.rename(kindAt[at], id, permutation);
    }
  }

  rename(kind: number, id: number, permutation: Permutation): number {
    const { order } = this.#parts.names;
    let known = this.renamed[kind];
    const at = id * order + permutation.rank;
    if (at < known.length) {
      const renamed = known[at];
      if (renamed !== 0) return renamed - 1;
    } else {
      const words = order * (1 << (32 - Math.clz32(id + 1)));
      if (words > PLACES_MAX) return this.#renameCached(kind, id, permutation);
      const larger = new Int32Array(words);
      larger.set(known);
      this.renamed[kind] = known = larger;
    }
    const renamed = this.#parts.rename(kind, id, permutation);
    known[at] = renamed + 1;
    return renamed;
  }

  #renameCached(kind: number, id: number, permutation: Permutation): number {
    if (this.#cache.length === 0) this.#cache = new Int32Array(CACHE_SLOTS * SLOT_WORDS).fill(-1);
    const cache = this.#cache;
    const { rank } = permutation;
    const hash = Math.imul(id ^ Math.imul(rank, 0x85ebca6b), 0x9e3779b1) ^ Math.imul(kind, 0x2c1b3c6d);
    const at = ((hash ^ (hash >>> 15)) & (CACHE_SLOTS - 1)) * SLOT_WORDS;
    if (cache[at + 1] === id && cache[at + 2] === rank && cache[at] === kind) return cache[at + 3];
    const renamed = this.#parts.rename(kind, id, permutation);
    cache[at] = kind;
    cache[at + 1] = id;
    cache[at + 2] = rank;
    cache[at + 3] = renamed;
    return renamed;
  }

  #swap(a: number, b: number): CachedPermutation {
    const key = a * this.nameCount + b;
    let swap = this.#swaps[key];
    if (swap === undefined) {
      swap = this.withSlots(this.#parts.names.swap(a, b));
      this.#swaps[key] = swap;
    }
    return swap;
  }

  /** Whether swapping two scalarset members leaves the state unchanged. */
  #interchangeable(ids: Int32Array, a: number, b: number): boolean {
    const swap = a < b ? this.#swap(a, b) : this.#swap(b, a);
    const { slots } = swap;
    const { kindAt } = this.#parts;
    const { namelessUpTo } = this;
    for (let at = 0; at < slots.length; at++) {
      // A swap is its own inverse, so each pair of exchanged slots is compared only once.
      const other = slots[at];
      if (other < at) continue;
      const id = ids[at];
      if ((id <= namelessUpTo[at] ? id : this.rename(kindAt[at], id, swap)) !== ids[other]) return false;
    }
    return true;
  }

  #tiesInterchangeable(ids: Int32Array, sums: Int32Array, at: number): boolean {
    const order = this.#order;
    for (let s = 0; s < this.#starts.length; s++) {
      const start = this.#starts[s];
      const end = start + this.#sizes[s];
      for (let n = start + 1; n < end; n++)
        if (
          sums[at + order[n - 1]] === sums[at + order[n]] &&
          !this.#interchangeable(ids, order[n - 1], order[n])
        )
          return false;
    }
    return true;
  }

  #breakTies(ids: Int32Array, sums: Int32Array, at: number, out: Int32Array): number {
    const breaker = this.#breaker(ids);
    out.set(breaker.representative(this.#tied(sums, at)));
    this.tiesSeen++;
    this.ordersTried += breaker.leafCount;
    return this.permutationOf(breaker.order).rank;
  }

  #breaker(ids: Int32Array): TieBreaker {
    return new TieBreaker(
      {
        sign: (colours, into) => this.#coloured.add(ids, colours, into),
        isInterchangeable: (a, b) => this.#interchangeable(ids, a, b),
        arranged: (order) => {
          const state = new Int32Array(ids.length);
          this.#permute(ids, this.permutationOf(order), state);
          return state;
        },
      },
      this.nameCount,
      (a, b) => this.compare(a, b),
    );
  }

  /** Returns the scalarset members in sorted order, in groups of members with equal signatures. */
  #tied(sums: Int32Array, at: number): number[][] {
    const order = this.#order;
    const classes: number[][] = [];
    this.#starts.forEach((start, s) => {
      for (let n = start; n < start + this.#sizes[s]; n++)
        if (n > start && sums[at + order[n]] === sums[at + order[n - 1]]) classes.at(-1)!.push(order[n]);
        else classes.push([order[n]]);
    });
    return classes;
  }

  /** Orders states by the content of their parts. */
  compare(a: Int32Array, b: Int32Array): number {
    for (let at = 0; at < a.length; at++) {
      const order = this.#parts.compare(this.#parts.kindAt[at], a[at], b[at]);
      if (order !== 0) return order;
    }
    return 0;
  }
}
