/**
 * The data that deciding temporal properties needs for each state, in shared memory.
 *
 * A node is a pair of a stored state and an instance of a property. The code calls the instance's ordinal `value`.
 * Under symmetry, the state is a representative, and the instance refers to the scalarset members of that state.
 * An obligation is the demand that the property's predicate becomes true. It is pending until that happens.
 *
 * Each state has three fields: its in-degree, one "obligation pending" bit per node, and one distance per node. The
 * distances are used only while the trace of a property is built (distances.ts).
 */

import { productOf } from "../../engine/evaluation/instances.ts";
import type { Check, CheckInstance } from "../../engine/properties/check.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { SharedMemory } from "../../engine/store/memory.ts";
import type { ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import { EvaluationError, rangesNotClosed } from "../../spec/errors.ts";
import { isTemporal, type TemporalKind } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { LIVENESS } from "./control.ts";

export interface TemporalProperty {
  readonly kind: TemporalKind;
  /** The predicate that must become true. */
  readonly check: Check;
  /** The left side of a `leadsTo`, which creates an obligation when it is true; null for other properties. */
  readonly trigger: Check | null;
  /** The first of the property's obligation bits; -1 if every state has the obligation. */
  readonly firstBit: number;
}

/** Returns whether this kind of property needs obligation bits, because only some states have its obligation. */
function isPending(kind: string): boolean {
  return kind === "eventually" || kind === "leadsTo";
}

/** The cache of `moved` is emptied above this many permutations. */
const MOVED_MAX = 2 ** 16;

export class LivenessNodes {
  readonly properties: readonly TemporalProperty[];
  readonly words: Int32Array;
  readonly stride: number;
  readonly bitWords: number;
  readonly #control: Int32Array;
  readonly #checks: Checks;
  readonly #names: ScalarsetMembers;
  readonly #moved = new Map<number, Int32Array[]>();

  static words({ properties }: Model): number {
    const temporal = properties.filter(({ kind }) => isTemporal(kind) && kind !== "temporal");
    if (temporal.length === 0) return 0;
    const counts = temporal.map(({ bindings }) => productOf(bindings).length);
    const bits = counts.reduce((sum, count, at) => sum + (isPending(temporal[at].kind) ? count : 0), 0);
    return 1 + Math.ceil(bits / 32) + Math.max(...counts);
  }

  constructor(model: Model, checks: Checks, names: ScalarsetMembers, memory: SharedMemory) {
    this.#control = memory.control;
    this.#checks = checks;
    this.#names = names;
    this.words = memory.nodes;
    this.stride = LivenessNodes.words(model);
    let bits = 0;
    this.properties = checks.all.flatMap((check) => {
      const { kind, name } = check;
      if (!isTemporal(kind)) return [];
      const trigger = checks.all.find((other) => other.kind === "premise" && other.name === name) ?? null;
      const firstBit = isPending(kind) ? bits : -1;
      if (firstBit >= 0) bits += check.instances.length;
      return [{ kind, check, trigger, firstBit }];
    });
    this.bitWords = Math.ceil(bits / 32);
  }

  /** Only the states whose ids are below this have nodes. */
  get stateEnd(): number {
    return this.#control[LIVENESS.stateEnd];
  }

  /** Returns whether a state is part of the liveness graph. A negative id means a state that is not stored. */
  covers(state: number): boolean {
    return state >= 0 && state < this.stateEnd;
  }

  /** Returns the index of a state's in-degree in `words`. */
  countAt(state: number): number {
    return state * this.stride;
  }

  /** Returns the index of a state's first word of obligation bits. */
  bitsAt(state: number): number {
    return state * this.stride + 1;
  }

  /** Returns the index of a node's distance. The word holds the distance plus 1, or 0 if none is known. */
  distanceAt(state: number, value: number): number {
    return state * this.stride + 1 + this.bitWords + value;
  }

  /** Whether an obligation arrives at a node or starts there. Ignores whether the node's own state fulfils it. */
  isPending({ firstBit }: TemporalProperty, state: number, value: number): boolean {
    if (firstBit < 0) return true;
    const bit = firstBit + value;
    return (this.words[this.bitsAt(state) + (bit >>> 5)] & (1 << (bit & 31))) !== 0;
  }

  setPending({ firstBit }: TemporalProperty, state: number, value: number): void {
    const bit = firstBit + value;
    Atomics.or(this.words, this.bitsAt(state) + (bit >>> 5), 1 << (bit & 31));
  }

  isTrue(check: Check, instance: CheckInstance, ids: Int32Array): boolean {
    const found = this.#checks.evaluateInstance(check, instance, ids, ids);
    // This should not happen: the search has evaluated the predicate in every state, and stops if it throws.
    if (found > 1) throw new EvaluationError("property", `${check.name} threw`);
    return found === 0;
  }

  /** Returns how a permutation maps the instances of a property, by ordinal. */
  moved(property: TemporalProperty, rank: number): Int32Array {
    if (this.#moved.size > MOVED_MAX) this.#moved.clear();
    let moved = this.#moved.get(rank);
    if (moved === undefined) {
      const permutation = this.#names.permutationOf(rank);
      moved = this.properties.map(({ check }) =>
        Int32Array.from(check.instances, (instance) => {
          const renamed = check.renamed.of(instance, permutation);
          if (renamed !== null) return renamed.ordinal;
          throw rangesNotClosed(check.name, check.name);
        }),
      );
      this.#moved.set(rank, moved);
    }
    return moved[this.properties.indexOf(property)];
  }
}
