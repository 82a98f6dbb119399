/**
 * One worker's part of the bug finder, which runs searches with few delays (delays/) and paced walks (paced/) side by side.
 * Its failures are only candidates. A guided search confirms them, as it does for any walk.
 *
 * Each track belongs to one worker, and works in slices. A slice has a rank: the first slices of all tracks come first, then
 * the second ones. The failure with the lowest rank counts. So if slices are measured in work and not in time, the result
 * does not depend on the number of workers.
 */
import { STOP } from "../../engine/stop.ts";
import { CONTROL, STATS, statsOf } from "../../engine/store/memory.ts";
import { emptyReport, type WalkBatch } from "../batch.ts";
import type { Reproduced } from "../lowering/along-path.ts";
import { Random } from "../random.ts";
import { shrinkToRoutes } from "../routes.ts";
import type { WalkerSetup } from "../subject.ts";
import { WalkNumbers } from "../walk-numbers.ts";
import { type FinderOrder, TRACKS_MAX } from "./order.ts";
import { findingWeightOf, workersOf } from "./shares.ts";
import type { Track } from "./track.ts";
import { Tracks } from "./tracks.ts";

/** The size of a slice of a track with the weight 1. */
const SLICE = { work: 500, ms: 15 } as const;

/** With a time limit, the tracks of the first model get this many slices before the others begin. Most bugs show there. */
const HEAD_START = 5;

/** A worker may start late, or never if memory is scarce. After this time, the others take its tracks. */
const CLAIM_ALL_MS = 5000;

interface Owned {
  readonly index: number;
  /** Null until the first slice. */
  track: Track | null;
  sliceCount: number;
  /** The time of all slices so far. */
  ms: number;
}

interface Found extends Reproduced {
  readonly rank: number;
  readonly owned: Owned;
}

export class Finder {
  readonly #setup: WalkerSetup;
  readonly #batch: WalkBatch;
  readonly #order: FinderOrder;
  readonly #tracks: Tracks;
  readonly #numbers: WalkNumbers;
  readonly #owned: Owned[] = [];
  readonly #slicesMax: number;

  constructor(setup: WalkerSetup, batch: WalkBatch, order: FinderOrder) {
    this.#setup = setup;
    this.#batch = batch;
    this.#order = order;
    this.#tracks = new Tracks(setup, batch, order);
    this.#numbers = new WalkNumbers(setup, batch);
    const workMax = order.workMax ?? Number.POSITIVE_INFINITY;
    this.#slicesMax = Math.ceil(workMax / (SLICE.work * findingWeightOf(this.#tracks.shares)));
  }

  run(): void {
    const { worker, options } = this.#setup;
    const workers = workersOf(this.#tracks.shares, options.workers);
    const claimAllAt = performance.now() + CLAIM_ALL_MS;
    let found: Found | null = null;
    this.#claim((index) => workers[index] === worker);
    while (!this.#isOver()) {
      // With a limit on work, all slices before a failure must run, also those of a worker that never starts.
      if (performance.now() > claimAllAt || (this.#next() === null && worker === 0)) this.#claim(() => true);
      const owned = this.#next();
      if (owned === null) break;
      found = this.#runSlice(owned) ?? found;
    }
    if (found?.rank === this.#numbers.firstFailed) this.#shrink(found);
  }

  #claim(isWanted: (index: number) => boolean): void {
    const claims = new Int32Array(this.#order.claims);
    // Pairs with the same exchange in the other workers, so that only one of them gets the track.
    for (const index of this.#tracks.shares.keys())
      if (isWanted(index) && Atomics.exchange(claims, index, 1) === 0)
        this.#owned.push(this.#notBegun(index));
  }

  #notBegun(index: number): Owned {
    const { shares } = this.#tracks;
    const waits = this.#order.workMax === null && shares[index].sized !== shares[0].sized;
    const sliceCount = waits ? HEAD_START : 0;
    return { index, track: null, sliceCount, ms: sliceCount * shares[index].weight * SLICE.ms };
  }

  /** With a time limit, the first failure ends all work. */
  #isOver(): boolean {
    const isStopped = this.#setup.memory.control[CONTROL.interrupt] !== STOP.none;
    return isStopped || (this.#order.workMax === null && this.#numbers.isClosed);
  }

  /** Returns the track whose next slice has the lowest rank; null if no further slice can matter. */
  #next(): Owned | null {
    const open = this.#owned.filter(
      ({ track, sliceCount }) => !track?.hasEnded && sliceCount < this.#slicesMax,
    );
    const [first] = open.toSorted((a, b) => rankOf(a) - rankOf(b));
    return first !== undefined && rankOf(first) < this.#numbers.firstFailed ? first : null;
  }

  #runSlice(owned: Owned): Found | null {
    const { weight } = this.#tracks.shares[owned.index];
    const rank = rankOf(owned);
    owned.track ??= this.#tracks.create(owned.index, () => this.#isOver());
    const { track } = owned;
    const due = weight * ++owned.sliceCount;
    const began = performance.now();
    const workBefore = track.work;
    const isSpent = (): boolean =>
      this.#order.workMax === null
        ? owned.ms + performance.now() - began >= due * SLICE.ms
        : track.work >= due * SLICE.work;
    let failing: Reproduced | null = null;
    while (failing === null && !track.hasEnded && !isSpent() && !this.#isOver()) failing = track.advance();
    owned.ms += performance.now() - began;
    statsOf(this.#setup.memory, this.#setup.worker)[STATS.generated] += track.work - workBefore;
    this.#setup.post({ ...emptyReport(), track: { track: owned.index, ...track.report() } });
    if (failing === null) return null;
    // While this count is not 0, a limit does not stop the workers, so a late failure still gets its trace.
    Atomics.add(this.#setup.memory.control, CONTROL.explored, 1);
    this.#numbers.noteFailure(rank);
    return { ...failing, rank, owned };
  }

  #shrink(found: Found): void {
    const setup = this.#setup;
    const { rank, owned, path } = found;
    const { method } = owned.track!.report();
    const endAt = performance.now() + 1000 * (this.#batch.shrinkSecondsMax ?? Number.POSITIVE_INFINITY);
    const setting = {
      setup,
      space: this.#tracks.space,
      newSystem: (sized: Reproduced["sized"]) => this.#tracks.newSystem(sized, null),
      keepsIgnored: setup.keepsIgnored,
    };
    shrinkToRoutes(found, setting, {
      random: new Random(this.#batch.seed, rank),
      mustStop: () =>
        setup.memory.control[CONTROL.interrupt] === STOP.interrupt ||
        this.#numbers.firstFailed < rank ||
        performance.now() > endAt,
      onRoute: (route) =>
        setup.post({ ...emptyReport(), candidate: { walk: rank, failure: path.failure!, route, method } }),
    });
  }
}

function rankOf({ sliceCount, index }: Owned): number {
  return sliceCount * TRACKS_MAX + index;
}
