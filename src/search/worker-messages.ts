/** The data that the main thread of a search and its workers exchange. */

import type { Objection } from "../engine/objections/objection.ts";
import type { Cause, Violation } from "../engine/step/trace.ts";
import type { Full } from "../engine/stop.ts";
import type { MemoryBuffers } from "../engine/store/memory.ts";
import type { OuterChange } from "../sanitizer/outer-changes.ts";
import type { Observation } from "../spec/doubts.ts";
import type { Model } from "../spec/model/model.ts";
import type { Halt } from "./attempt/outcome.ts";
import type { Costliest } from "./bottleneck.ts";
import type { CheckpointSchema } from "./checkpoint/checkpoint.ts";
import type { LoadedSpec, SearchOptions, UnloadedSpec } from "./options.ts";
import type { WalkerReport } from "./ordered/walk-program.ts";
import type { Method } from "./plan/plan.ts";
import type { Effort } from "./result.ts";
import type { SearchData } from "./result-data.ts";

export type WorkerMessage =
  | { readonly type: "loaded"; readonly loaded: FirstLoaded }
  | { readonly type: "refused"; readonly why: unknown }
  /** For the checkpoint writer; sent after "loaded". */
  | { readonly type: "schema"; readonly schema: CheckpointSchema }
  /** The search restarts instead of resuming its checkpoint. */
  | { readonly type: "restart"; readonly why: string }
  | { readonly type: "began again"; readonly objection: Objection }
  | { readonly type: "discarded"; readonly effort: Effort }
  | { readonly type: "costliest"; readonly costliest: Costliest }
  | { readonly type: "wants tester" }
  | { readonly type: "growing"; readonly growing: string }
  | { readonly type: "observed"; readonly observation: Observation }
  | { readonly type: "found"; readonly names: readonly string[] }
  | { readonly type: "outcomes"; readonly outcomes: SearchData }
  | { readonly type: "violation"; readonly place: number; readonly violation: Violation }
  /** This worker has reported everything that the verdict depends on. Causes may follow. */
  | { readonly type: "reported"; readonly worker: number; readonly changes: readonly OuterChange[] }
  | { readonly type: "causes"; readonly place: number; readonly causes: readonly Cause[] }
  /** The first spec error that this worker found. Of all workers' errors, the one with the least `place` is shown. */
  | { readonly type: "refusal"; readonly place: number; readonly failure: Halt }
  | { readonly type: "walks"; readonly report: object }
  /** The lasso or stall that the path of a guided search shows. */
  | { readonly type: "stuck"; readonly violation: Violation }
  /** A worker of `dscheck tlc -simulate` has ended its walks. */
  | { readonly type: "walked"; readonly report: WalkerReport }
  | { readonly type: "finished" }
  | { readonly type: "capacity"; readonly full: Full }
  | { readonly type: "failed"; readonly failure: Halt };

/** The data that the first worker sends after loading, for the main thread and the other workers. */
export interface FirstLoaded {
  readonly spec: LoadedSpec;
  readonly method: Method;
  readonly buffers: MemoryBuffers;
  /** Names of the actions, in the order in which workers count them. */
  readonly actions: readonly string[];
  readonly loadInfo: unknown;
  /** Whether the spec needs the ordered search, which has only one worker, or the walks of `dscheck tlc -simulate`. */
  readonly isOrdered: boolean;
  /** The memory of this thread alone, with one copy of the spec. */
  readonly threadBytes: number;
}

export interface WorkerData {
  /** Only the first worker may get an unloaded spec. It then waits for a message with the argument for `prepare`. */
  readonly spec: LoadedSpec | Pick<UnloadedSpec, "preparedBy">;
  readonly options: SearchOptions;
  readonly worker: number;
  /** The shared control words. The main thread creates them before the rest of the shared memory exists. */
  readonly control: SharedArrayBuffer;
  /** The shared memory of spec-calls.ts. */
  readonly calls: SharedArrayBuffer;
  /** The shared memory of ordered/walk-team.ts, or of methods/case-board.ts. */
  readonly board: SharedArrayBuffer;
  /** Null for the first worker. */
  readonly buffers: MemoryBuffers | null;
}

/** The result of the function `prepare` of an UnloadedSpec. */
export type Prepared =
  | { readonly spec: LoadedSpec; readonly model: Model; readonly loadInfo: unknown }
  | { readonly refused: unknown };
