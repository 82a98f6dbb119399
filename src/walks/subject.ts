/** The interface between a worker's loop of walks and the kind of model that it walks on. */

import type { SharedMemory } from "../engine/store/memory.ts";
import type { SizedModel } from "../search/bounds/declare.ts";
import type { SearchOptions } from "../search/options.ts";
import type { Spec } from "../spec/define-spec.ts";
import type { GuidedSearchInput, WalkReport, WalkScope } from "./batch.ts";
import type { CausedFailure } from "./causes/traced.ts";
import type { SampledTest } from "./progress/sampling.ts";
import type { Random } from "./random.ts";
import type { WalkedSystem, WalkTrace } from "./system.ts";
import type { Schedule } from "./walk.ts";

export interface WalkerSetup {
  readonly spec: Spec;
  readonly given: SizedModel;
  /** The memory that all workers share. Walks use only its control words and counters. */
  readonly memory: SharedMemory;
  readonly worker: number;
  readonly options: SearchOptions;
  /** Whether written `m.ignore` tests are off. */
  readonly keepsIgnored: boolean;
  readonly post: (report: WalkReport) => void;
}

export interface Shrinking {
  readonly random: Random;
  readonly mustStop: () => boolean;
  /** Receives each route to the failure. The last one is the best. */
  readonly onRoute: (route: GuidedSearchInput) => void;
}

export interface Examining extends Omit<Shrinking, "onRoute"> {
  /** Called before a walk is shrunk to learn its cause. */
  readonly onShrinking: (failure: string) => void;
}

export interface ExaminedWalk {
  /** The failure that ends the batch, or null. */
  readonly failure: string | null;
  /** Whether the walk has a failure whose cause was not determined. */
  readonly isSkipped: boolean;
}

export interface WalkedModel<State> {
  readonly varied: WalkScope["varied"];
  readonly fixed?: WalkScope["fixed"];
  readonly givenSizes?: WalkScope["givenSizes"];
  readonly alternatives?: WalkScope["alternatives"];
  readonly undivided?: WalkScope["undivided"];
  /** Stale walks end a batch only during this many first steps of a worker. */
  readonly staleStepsMax: number;
  /** Returns the system for the walk with this number. The states of earlier walks become invalid. */
  nextSystem(random: Random, walk: number): WalkedSystem<State>;
  nextSchedule(random: Random, walk: number): Schedule;
  /** Tests the temporal properties on the last walk, which has not failed. Returns null if this walk gets no test. */
  testProgress?(path: WalkTrace<State>, walk: number): SampledTest | null;
  /** Replaces the failure of the last walk by one with a new cause, if any. Returns null if causes are not named. */
  examine?(path: WalkTrace<State>, examining: Examining): ExaminedWalk | null;
  /**
   * Shrinks the path of the last walk, or the finding of its progress test.
   * Reports a route even if shrinking throws. No walk may follow, unless `learn` comes first.
   */
  shrink(path: WalkTrace<State>, shrinking: Shrinking): void;
  /** Lets the later walks of a continuing batch pass a failure that a worker has traced. */
  learn?(caused: CausedFailure): void;
}

/** A walk keeps its states, so its length needs a limit even if --max-depth is huge. */
const DEPTH_MAX = 100_000;

export function depthOfWalks({ depthMax }: SearchOptions): number {
  return Math.min(depthMax ?? DEPTH_MAX, DEPTH_MAX);
}
