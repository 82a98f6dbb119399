/** The input of a search: the spec, the options, which can cross threads, and the hooks of the caller. */

import type { Violation } from "../engine/step/trace.ts";
import type { Observation } from "../spec/doubts.ts";
import type { PropertySelection } from "../spec/selection.ts";
import type { CheckpointOptions } from "./checkpoint/options.ts";
import type { WorkerTask } from "./methods/search-kind.ts";
import type { Plan } from "./plan/plan.ts";
import type { Progress } from "./result.ts";

export interface SearchOptions {
  /** The method and the reductions. */
  readonly plan: Plan;
  /** The program to run, if the method has several. */
  readonly task?: WorkerTask;
  /** The maximum number of worker threads; at least 1. */
  readonly workers: number;
  /**
   * When the other workers join the first one. "together": at the start of the search. "ready": as soon as each has
   * loaded the spec. "large": once the search is known to be large. "needed" (the default): as the work pays for each.
   */
  readonly others?: "together" | "ready" | "large" | "needed";
  readonly deadlock: boolean;
  readonly properties: PropertySelection;
  /** Stop when this many distinct states are stored. */
  readonly statesMax: number | null;
  /** With `statesMax` and one worker: the ordinary search also stops after this much work (work.ts). */
  readonly workMax?: number;
  /** Set if the limit on states applies only between levels. A sample always completes its levels. */
  readonly completesLevels?: true;
  /** Do not expand states at this depth. */
  readonly depthMax: number | null;
  readonly secondsMax: number | null;
  /** The limit on the resident memory of the process. */
  readonly memoryBytesMax: number;
  /** Continue after a violation, until every property is decided. */
  readonly keepGoing: boolean;
  /** Whether the audit checks that the spec is pure and symmetric; "full" audits every memoized evaluation. */
  readonly audit: boolean | "full" | "sample";
  /** Whether to test the claims of `m.ignore` even if `audit` is false. */
  readonly auditsIgnore?: boolean;
  /** False disables the splitting of Sets and Maps. */
  readonly split?: false;
  /** How many cases a compact search tests itself, if not the default of reduce/rounds/apart/tests-apart.ts. */
  readonly ownTestsMax?: number;
  /** Whether the VIEW of a TLA+ spec applies even if it may hide a violation. */
  readonly trustsView?: boolean;
  /** Whether the SYMMETRY of a spec in TLA+ applies without an audit. */
  readonly trustsSymmetry?: boolean;
  /** False disables the cross-check, so that tests can show what the search and the audit find without it. */
  readonly crossCheck?: boolean;
  /** False: a search that stops at a limit does not look for violations of temporal properties in its states. */
  readonly checksAtLimit?: false;
  /** The name of the failure that the user expects, or "deadlock". A search does not end early at another lasso. */
  readonly expectedFailure?: string;
  /** The time limit that messages name, if `secondsMax` is only this search's share of it. */
  readonly secondsGiven?: number | null;
  /** The search asks for a split if Sets and Maps have this many values in a level. If absent, it never does. */
  readonly splitFrom?: number;
  /** Absent if no checkpoint is written. */
  readonly checkpoint?: CheckpointOptions;
}

/** Returns the options of the attempt with this plan. */
export function withPlan(options: SearchOptions, plan: Plan): SearchOptions {
  return { ...options, plan, statesMax: options.statesMax ?? plan.statesMax };
}

/** A spec as workers load it: the URL of its bundled module, and the checked parameter values. */
export interface LoadedSpec {
  readonly moduleUrl: string;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
}

/**
 * A spec that the first worker has yet to load. This lets the worker's thread start before the spec is ready. When
 * `ask` resolves, the worker passes its value to the function `prepare`; see worker-thread.ts.
 */
export interface UnloadedSpec {
  /** The URL of the module that exports `prepare`. */
  readonly preparedBy: string;
  readonly ask: Promise<unknown>;
}

export interface SearchHooks {
  /** Called once the spec is loaded, with the data that `prepare` returned for the caller. */
  readonly onLoaded?: (told: unknown) => void;
  readonly onProgress?: (progress: Progress) => void;
  /** Called with each report of a batch of walks. The search does not read it; see walks/batch.ts. */
  onWalks?(report: object): void;
  /** Called with the lasso or stall of a guided search, before that search has audited the spec. */
  readonly onStuck?: (violation: Violation) => void;
  /** Called with the names of all failures so far, when the workers have found another. Traces follow later. */
  readonly onFound?: (names: readonly string[]) => void;
  /** Called for each new observation of each thread that runs the spec. Locations refer to the bundle. */
  readonly onObserved?: (observation: Observation) => void;
  /** Called at the end of an attempt, with the number of evaluations of the spec's functions. */
  readonly onCalls?: (count: number) => void;
  /** Returns the most workers that the search may have now, because other searches run beside it. */
  readonly workersMax?: () => number;
  /** Aborting ends the search with its results so far (`stopped` by `interrupt`). */
  readonly signal?: AbortSignal;
  /** True ends the search as its time limit does. Unlike `signal`, that leaves time to build all traces. */
  readonly isTimeUp?: () => boolean;
  /** The `performance.now()` from which the search is timed, if that is before the call. */
  readonly startedAt?: number;
  /** JSON data that identifies the search. It is stored in each checkpoint. */
  readonly aboutCheckpoint?: unknown;
  /** Called when the search restarts instead of resuming. `why` completes the sentence "the checkpoint ...". */
  readonly onRestart?: (why: string) => void;
  /** Called when a checkpoint cannot be written. With `isOver` the search has ended, and its progress is lost. */
  readonly onCheckpointFailed?: (why: string, isOver: boolean) => void;
}
