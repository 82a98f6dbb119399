/** The interface between a worker's loop of walks and the kind of model that it walks on. */
import type { SharedMemory } from "../../engine/store/memory.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { SearchOptions } from "../result.ts";
import type { Random } from "./random.ts";
import type { Candidate, WalkReport } from "./round.ts";
import type { Path, WalkedSystem } from "./system.ts";
import type { Variant } from "./variants.ts";
import type { Schedule } from "./walk.ts";

export interface WalkerSetup {
  readonly spec: Spec;
  readonly given: Variant;
  /** The memory that all workers share. Walks use only its control words and counters. */
  readonly memory: SharedMemory;
  readonly worker: number;
  readonly options: SearchOptions;
  readonly post: (report: WalkReport) => void;
}

export type Shrunk = Pick<Candidate, "guide" | "parameters">;

export interface Subject<State> {
  readonly varied: WalkReport["varied"];
  /** Stale walks end a round only during this many first steps of a worker. */
  readonly staleStepsMax: number;
  /** Returns the system for the next walk. The states of earlier walks become invalid. */
  nextSystem(random: Random): WalkedSystem<State>;
  nextSchedule(random: Random): Schedule;
  /** Shrinks the path of the last walk. No walk may follow. */
  shrunk(path: Path<State>, random: Random, mustStop: () => boolean): Shrunk;
}

/** A walk keeps its states, so its length needs a limit even if --max-depth is huge. */
const DEPTH_MAX = 100_000;

export function depthOfWalks({ depthMax }: SearchOptions): number {
  return Math.min(depthMax ?? DEPTH_MAX, DEPTH_MAX);
}
