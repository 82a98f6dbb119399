/** Runs of a spec that explain the beginning of a log, and sets of them with one run for each state. */
import type { Codec } from "../engine/parts/codec.ts";
import type { Parts } from "../walk/stepper.ts";
import type { Line } from "./claims.ts";
import { hashOf, isSame } from "./equality.ts";
import type { Failure } from "./properties.ts";
import { applyAll, type Step } from "./steps.ts";

/** A step of a run, linked to the steps before it. */
export interface Link {
  readonly previous: Link | null;
  readonly step: Step;
  /** The line that the step is; of an unseen step the next line. */
  readonly line: Line;
  readonly isUnseen: boolean;
}

/** A path through the spec. It keeps no states but the first; `replayed` makes them again. */
export interface Path {
  readonly start: Parts;
  readonly last: Link | null;
}

export interface Run extends Path {
  readonly parts: Parts;
  /** How many lines of each machine it explains. */
  readonly positions: readonly number[];
  readonly unseenCount: number;
  /** The first property that it violates, with the path to there. */
  readonly broken: (Failure & Path) | null;
}

export interface Replayed {
  readonly link: Link;
  readonly before: Parts;
  readonly after: Parts;
}

export function linksOf({ last }: Path): Link[] {
  const links: Link[] = [];
  for (let link = last; link !== null; link = link.previous) links.push(link);
  return links.reverse();
}

export function* replayed(path: Path): Generator<Replayed> {
  let before = path.start;
  for (const link of linksOf(path)) {
    const after = [...before];
    applyAll(link.step.operations, after);
    yield { link, before, after };
    before = after;
  }
}

/** Orders runs from the most plausible: no violation, then few unseen steps. */
export function byPlausibility(one: Run, other: Run): number {
  return Number(one.broken !== null) - Number(other.broken !== null) || one.unseenCount - other.unseenCount;
}

/** Two runs count as one if they have the same future: equal states and positions, and both or neither violate a property. */
export class RunSet {
  readonly runs: Run[] = [];
  readonly #codec: Codec;
  readonly #slots: readonly number[];
  /** Indexes of runs by hash. A single run is not hashed: most lines of most logs leave one. */
  readonly #buckets = new Map<number, number[]>();

  constructor(codec: Codec, slots: readonly number[]) {
    this.#codec = codec;
    this.#slots = slots;
  }

  /** Returns whether the run is new. Of two that count as one, the set keeps that with fewer unseen steps. */
  add(run: Run): boolean {
    const { runs } = this;
    if (runs.length > 0) {
      if (this.#buckets.size === 0) this.#bucketOf(runs[0]).push(0);
      const bucket = this.#bucketOf(run);
      const twin = bucket.find((at) => this.#areOne(runs[at], run));
      if (twin !== undefined) {
        if (run.unseenCount < runs[twin].unseenCount) runs[twin] = run;
        return false;
      }
      bucket.push(runs.length);
    }
    runs.push(run);
    return true;
  }

  #bucketOf({ parts, positions }: Run): number[] {
    let hash = 0;
    for (const position of positions) hash = mixed(hash, position);
    for (const slot of this.#slots) hash = mixed(hash, hashOf(parts[slot]));
    const bucket = this.#buckets.get(hash) ?? [];
    this.#buckets.set(hash, bucket);
    return bucket;
  }

  #areOne(one: Run, other: Run): boolean {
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
