/**
 * What is noted of each state to decide temporal properties: in shared memory, beside the states.
 *
 * A node is a state with values for the parameters of a property, both in the names of the stored representative; without
 * parameters it is the state. Of each state there are the steps that lead into it, as a number; a bit for each node that
 * something was promised in and has not happened yet; and, for the trace of one property, how far each node is from the
 * end that breaks it.
 */

import { productOf } from "../../engine/evaluation/instances.ts";
import type { Check, CheckInstance, Checks } from "../../engine/properties/checks.ts";
import type { SharedMemory } from "../../engine/store/memory.ts";
import type { ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import { EvaluationError, rangesNotClosed } from "../../spec/errors.ts";
import { isTemporal, type TemporalKind } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";

export interface TemporalProperty {
  readonly kind: TemporalKind;
  /** What is to happen. */
  readonly check: Check;
  /** After what; null where that is not said. */
  readonly trigger: Check | null;
  /** Its first bit of what was promised; -1 where every state promises it. */
  readonly firstBit: number;
}

/** Whether what is to happen is promised by some states only. */
function isPending(kind: string): boolean {
  return kind === "eventually" || kind === "leadsTo";
}

/** Renamings of instances that are kept. */
const MOVED_MAX = 2 ** 16;

export class Nodes {
  readonly properties: readonly TemporalProperty[];
  readonly words: Int32Array;
  /** Words of a state. */
  readonly stride: number;
  readonly bitWords: number;
  readonly #checks: Checks;
  readonly #names: ScalarsetMembers;
  readonly #moved = new Map<number, Int32Array[]>();

  /** Words that a model needs for each state. */
  static words({ properties }: Model): number {
    const temporal = properties.filter(({ kind }) => isTemporal(kind) && kind !== "temporal");
    if (temporal.length === 0) return 0;
    const counts = temporal.map(({ bindings }) => productOf(bindings).length);
    const bits = counts.reduce((sum, count, at) => sum + (isPending(temporal[at].kind) ? count : 0), 0);
    return 1 + Math.ceil(bits / 32) + Math.max(...counts);
  }

  constructor(model: Model, checks: Checks, names: ScalarsetMembers, memory: SharedMemory) {
    this.#checks = checks;
    this.#names = names;
    this.words = memory.nodes;
    this.stride = Nodes.words(model);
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

  /** Where the steps into a state are counted. */
  countAt(state: number): number {
    return state * this.stride;
  }

  /** Where the bits of a state begin. */
  bitsAt(state: number): number {
    return state * this.stride + 1;
  }

  /** Where the distance of a node stands: one more than it is, or 0 if none is known. */
  distanceAt(state: number, value: number): number {
    return state * this.stride + 1 + this.bitWords + value;
  }

  /** Whether something was promised in a node, whether or not it has happened there. */
  isPending({ firstBit }: TemporalProperty, state: number, value: number): boolean {
    if (firstBit < 0) return true;
    const bit = firstBit + value;
    return (this.words[this.bitsAt(state) + (bit >>> 5)] & (1 << (bit & 31))) !== 0;
  }

  /** Notes that something was promised in a node. */
  setPending({ firstBit }: TemporalProperty, state: number, value: number): void {
    const bit = firstBit + value;
    Atomics.or(this.words, this.bitsAt(state) + (bit >>> 5), 1 << (bit & 31));
  }

  /** Whether a check is true in a state for one of its instances. */
  isTrue(check: Check, instance: CheckInstance, ids: Int32Array): boolean {
    const found = this.#checks.evaluateInstance(check, instance, ids, ids);
    // It was asked of every state before, and what threw has ended the search.
    if (found > 1) throw new EvaluationError("property", `${check.name} threw`);
    return found === 0;
  }

  /** By ordinal: which instance of a property each of its instances is under a renaming. */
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
