/**
 * Runs the tracks of the bug finder in this thread, in the slices that finder.ts gives them under a limit on work.
 * The course of a track depends on no other track. So each runs only once, however many races it is part of.
 */
import type { Spec } from "dscheck";
import type { ParameterAssignment } from "../../../src/search/bounds/declare.ts";
import { planFor } from "../../../src/search/plan/plan.ts";
import type { WalkBatch } from "../../../src/walks/batch.ts";
import { SLICE } from "../../../src/walks/finder/finder.ts";
import type { FinderOrder } from "../../../src/walks/finder/order.ts";
import type { Track } from "../../../src/walks/finder/track.ts";
import { Tracks } from "../../../src/walks/finder/tracks.ts";
import type { WalkerSetup } from "../../../src/walks/subject.ts";

export interface Question {
  readonly values: ParameterAssignment;
  /** Null for all properties. */
  readonly properties: readonly string[] | null;
  readonly varies: boolean;
}

export interface Win {
  readonly row: string;
  readonly failure: string;
  /** The work of all tracks until the failure. */
  readonly work: number;
}

/** A track, and the course that it has taken so far. */
class Runner {
  readonly #track: Track;
  #failed: { readonly failure: string; readonly after: number } | null = null;

  constructor(track: Track) {
    this.#track = track;
  }

  /** Returns the failure that the track finds if it may do this much work, or null. */
  failureWithin(due: number): string | null {
    const track = this.#track;
    while (this.#failed === null && !track.hasEnded && track.work < due) {
      const after = track.work;
      const found = track.advance();
      if (found !== null) this.#failed = { failure: found.path.failure!, after };
    }
    return this.#failed !== null && this.#failed.after < due ? this.#failed.failure : null;
  }

  /** Call `failureWithin` first. */
  workWithin(due: number): number {
    return Math.min(due, this.#track.work);
  }
}

interface Entrant {
  readonly row: string;
  readonly sliceWork: number;
  readonly runner: Runner;
}

/** The races on one bug. */
export class Races {
  readonly #setup: WalkerSetup;
  readonly #varies: boolean;
  readonly #runners = new Map<string, Runner>();
  readonly #entrantsBySeed = new Map<number, Entrant[]>();

  constructor(spec: Spec, { values, properties, varies }: Question) {
    const parameters = spec.resolve(values);
    const plan = planFor("simulation", { symmetry: true, skipsIdle: false });
    const options = { plan, properties, deadlock: true, depthMax: 200, workers: 1, memoryBytesMax: 2 ** 33 };
    // The tracks read no other field of the setup, of the batch and of the order.
    const given = { parameters, model: spec.instantiate(parameters) };
    this.#setup = { spec, given, options, keepsIgnored: false } as WalkerSetup;
    this.#varies = varies;
  }

  rows(seed: number): string[] {
    return this.#entrants(seed).map(({ row }) => row);
  }

  /** Returns the first failure of the tracks of these rows; null if there is none. */
  run(seed: number, rows: readonly string[], workMax: number): Win | null {
    const entrants = this.#entrants(seed).filter(({ row }) => rows.includes(row));
    const works = entrants.map(() => 0);
    for (let round = 1, before = -1; before < sum(works) && sum(works) < workMax; round++) {
      before = sum(works);
      for (const [at, { row, sliceWork, runner }] of entrants.entries()) {
        const failure = runner.failureWithin(round * sliceWork);
        works[at] = runner.workWithin(round * sliceWork);
        if (failure !== null) return { row, failure, work: Math.round(sum(works)) };
      }
    }
    return null;
  }

  #entrants(seed: number): Entrant[] {
    return this.#entrantsBySeed.getOrInsertComputed(seed, () => {
      const batch = { seed, varies: this.#varies, choice: "cluster", known: [] } as unknown as WalkBatch;
      const tracks = new Tracks(this.#setup, batch, { workMax: Infinity, round: 0 } as FinderOrder);
      return tracks.shares.map(({ name, sized, rules, weight }, index) => {
        // Only walks depend on the seed.
        const key = JSON.stringify(rules === null ? [seed, index] : [sized.parameters, rules]);
        const runner = this.#runners.getOrInsertComputed(
          key,
          () => new Runner(tracks.create(index, () => false)),
        );
        return { row: name, sliceWork: SLICE.work * weight, runner };
      });
    });
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
