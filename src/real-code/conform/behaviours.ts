/** Behaviours of a spec that explain a prefix of a log, and sets that keep one behaviour for each state. */

import type { Codec } from "../../engine/parts/codec.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { ClaimingLine } from "./claims.ts";
import { hashOf, isSame } from "./equality.ts";
import type { PropertyFailure } from "./properties.ts";
import { applyAll, type MatchedStep } from "./steps.ts";

/** A step of a behaviour, linked to the previous step. */
export interface LinkedStep {
  readonly previous: LinkedStep | null;
  readonly step: MatchedStep;
  /** The log line that the step explains. For an unseen step, which has no line of its own, the next line. */
  readonly line: ClaimingLine;
  readonly isUnseen: boolean;
}

/** A path through the spec. Only its first state is stored; `replayed` recomputes the other states. */
export interface LinkedTrace {
  readonly start: Parts;
  readonly last: LinkedStep | null;
}

export interface Behaviour extends LinkedTrace {
  readonly parts: Parts;
  /** For each machine: how many of its log lines the behaviour has explained. */
  readonly positions: readonly number[];
  readonly unseenCount: number;
  /** The first violated property, with the path up to the violation; null if there is none. */
  readonly broken: (PropertyFailure & LinkedTrace) | null;
}

export interface RecomputedStep {
  readonly link: LinkedStep;
  readonly before: Parts;
  readonly after: Parts;
}

export function linksOf({ last }: LinkedTrace): LinkedStep[] {
  const links: LinkedStep[] = [];
  for (let link = last; link !== null; link = link.previous) links.push(link);
  return links.reverse();
}

export function* replayed(path: LinkedTrace): Generator<RecomputedStep> {
  let before = path.start;
  for (const link of linksOf(path)) {
    const after = [...before];
    applyAll(link.step.operations, after);
    yield { link, before, after };
    before = after;
  }
}

/** Sorts the most plausible behaviours first: those without a violation, then those with fewer unseen steps. */
export function byPlausibility(one: Behaviour, other: Behaviour): number {
  return Number(one.broken !== null) - Number(other.broken !== null) || one.unseenCount - other.unseenCount;
}

/** A set that merges behaviours which agree in state, log positions, and whether a property was violated. */
export class BehaviourSet {
  readonly all: Behaviour[] = [];
  readonly #codec: Codec;
  readonly #slots: readonly number[];
  /** Maps a hash to indexes into `all`. Built only when a second behaviour is added, as most sets hold just one. */
  readonly #buckets = new Map<number, number[]>();

  constructor(codec: Codec, slots: readonly number[]) {
    this.#codec = codec;
    this.#slots = slots;
  }

  /** Returns whether the behaviour is new. Of two equivalent behaviours, keeps the one with fewer unseen steps. */
  add(behaviour: Behaviour): boolean {
    const { all } = this;
    if (all.length > 0) {
      if (this.#buckets.size === 0) this.#bucketOf(all[0]).push(0);
      const bucket = this.#bucketOf(behaviour);
      const twin = bucket.find((at) => this.#areOne(all[at], behaviour));
      if (twin !== undefined) {
        if (behaviour.unseenCount < all[twin].unseenCount) all[twin] = behaviour;
        return false;
      }
      bucket.push(all.length);
    }
    all.push(behaviour);
    return true;
  }

  #bucketOf({ parts, positions }: Behaviour): number[] {
    let hash = 0;
    for (const position of positions) hash = mixed(hash, position);
    for (const slot of this.#slots) hash = mixed(hash, hashOf(parts[slot]));
    return this.#buckets.getOrInsert(hash, []);
  }

  #areOne(one: Behaviour, other: Behaviour): boolean {
    return (
      (one.broken === null) === (other.broken === null) &&
      one.positions.every((position, machine) => position === other.positions[machine]) &&
      this.#slots.every((at) => isSame(this.#codec, one.parts[at], other.parts[at]))
    );
  }
}

function mixed(hash: number, more: number): number {
  const product = Math.imul(hash ^ more, 0x9e3779b1) + 1;
  return product ^ (product >>> 15);
}
