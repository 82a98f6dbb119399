/** The objects that the phases of one worker share. */

import { Engine } from "../engine/engine.ts";
import { type PendingSpecError, SpecErrors } from "../engine/evaluation/spec-errors.ts";
import { IdleSteps } from "../engine/idle/idle-steps.ts";
import { IgnoreLearner } from "../engine/ignore/learner.ts";
import type { Objection } from "../engine/objections/objection.ts";
import type { PartStore } from "../engine/parts/part-store.ts";
import type { StateSpace } from "../engine/state-space.ts";
import type { FailedTrace } from "../engine/step/causes.ts";
import type { Cause, Violation } from "../engine/step/trace.ts";
import { STOP } from "../engine/stop.ts";
import { Barrier } from "../engine/store/barrier.ts";
import { CONTROL, type SharedMemory, statsOf } from "../engine/store/memory.ts";
import { Savepoint } from "../engine/store/savepoint.ts";
import { searchedView } from "../spec/model/front-end.ts";
import type { Model } from "../spec/model/model.ts";
import { AuditHooks } from "./audit/hooks.ts";
import { statesAt } from "./bfs/levels.ts";
import { type ViewFilter, viewFilter } from "./bfs/view-filter.ts";
import { type Costliest, timeEvaluations } from "./bottleneck.ts";
import { Senders } from "./census/senders.ts";
import type { Checkpoint } from "./checkpoint/checkpoint.ts";
import { DISK } from "./disk/control.ts";
import { type DiskMarks, diskMarks } from "./disk/disk-marks.ts";
import { type DiskSearch, diskSearch } from "./disk/disk-search.ts";
import { DiskStates } from "./disk/disk-states.ts";
import type { Storage } from "./disk/storage.ts";
import { FormulaSearch } from "./liveness/formula-search.ts";
import { TemporalSearch } from "./liveness/temporal-search.ts";
import { watchBroadcasts } from "./methods/all-to-all.ts";
import { hasTrait } from "./methods/search-kind.ts";
import type { SearchOptions } from "./options.ts";
import type { Phase, PhaseId, Phases } from "./phase.ts";
import type { Effort } from "./result.ts";
import { ResultData, type SearchData } from "./result-data.ts";

/** Sends a worker's results to the main thread. `place` is the index of a violation in the search's final result. */
export interface Reporter {
  /** Reports the variables that keep growing in a long search, or why a reduced search is slow; "" for neither. */
  readonly growing: (growing: string) => void;
  readonly costliest?: (costliest: Costliest) => void;
  readonly outcomes: (outcomes: SearchData) => void;
  /** Reports the names of all findings so far, in case the search ends before it has their traces. */
  readonly found?: (names: readonly string[]) => void;
  readonly violation: (place: number, violation: Violation) => void;
  /** Reports the causes of a violation that was reported earlier. */
  readonly causes: (place: number, causes: readonly Cause[]) => void;
  /** Reports the first spec error that this worker found. */
  readonly refusal: (refusal: PendingSpecError) => void;
  /** Reports that the program has begun another attempt by itself, so that it can keep what it has learned. */
  readonly beganAgain?: (objection: Objection) => void;
  /** Reports the counts that the program discards for a new pass. */
  readonly discarded?: (effort: Effort) => void;
  /** Asks for the second worker of a reduced search. */
  readonly wantsTester?: () => void;
  /** Reports why the search starts from the beginning instead of resuming the checkpoint. */
  readonly restart?: (why: string) => void;
}

export interface WorkerSetup {
  readonly memory: SharedMemory;
  readonly worker: number;
  readonly options: SearchOptions;
  /** Stores the states that do not fit in memory; null to keep all states in memory. */
  readonly storage?: Storage | null;
  /** Opens the checkpoint to resume; null for a new search. Only one worker calls it. */
  readonly openCheckpoint?: (() => Checkpoint) | null;
  /** A second instance of the model, from a copy of its module, for the cross-check. The first worker needs one. */
  readonly copy?: Model | null;
  /** The hashes of the states that a guided search expands. */
  readonly guided?: ReadonlySet<number> | null;
  /** Called after each batch of steps that this worker has generated. */
  readonly onSteps?: (space: StateSpace, parts: PartStore) => void;
}

export class WorkerContext {
  readonly engine: Engine;
  readonly control: Int32Array;
  readonly options: SearchOptions;
  readonly reporter: Reporter;
  /** This worker's counters; see STATS. */
  readonly stats: Float64Array;
  readonly resultData: ResultData;
  readonly barrier: Barrier;
  readonly specErrors: SpecErrors;
  readonly audit: AuditHooks;
  readonly senders: Senders;
  readonly temporal: TemporalSearch | FormulaSearch;
  /** Null unless the VIEW of a TLA+ spec applies. */
  readonly viewFilter: ViewFilter | null;
  /** Null if the search writes no checkpoints. */
  readonly savepoint: Savepoint | null;
  /** Null if all states stay in memory. */
  readonly disk: { states: DiskStates; search: DiskSearch; marks: DiskMarks } | null = null;
  /** See WorkerSetup. */
  readonly guided: ReadonlySet<number> | null;
  readonly phases: Phases = {};
  /** The violations that this worker has reported. It looks for their causes after the search. */
  readonly failed: { readonly place: number; readonly path: FailedTrace }[] = [];
  #retiredAt = -2;

  constructor(model: Model, setup: WorkerSetup, reporter: Reporter) {
    const { memory, options, worker, storage = null } = setup;
    const engine = new Engine(model, memory, { ...options, symmetry: options.plan.symmetry }, worker);
    const view = hasTrait(options, "applies-view") ? searchedView(model.frontEnd, options.trustsView) : null;
    this.engine = engine;
    this.control = memory.control;
    this.options = options;
    this.reporter = reporter;
    this.guided = setup.guided ?? null;
    this.stats = statsOf(memory, worker);
    this.resultData = new ResultData(engine, options);
    this.viewFilter = view && viewFilter(engine, view, options.audit !== false);
    this.temporal =
      model.frontEnd === null
        ? new TemporalSearch(engine)
        : new FormulaSearch(engine, view, options.depthMax);
    this.barrier = new Barrier(memory.control, options.others === "together" ? options.workers : 1, worker);
    // Temporal properties need all states in memory at once.
    if (storage !== null && !this.temporal.isNeeded) {
      const states = new DiskStates(engine, this.barrier, storage, setup);
      this.disk = { states, search: diskSearch(states), marks: diskMarks(states) };
    }
    this.specErrors = new SpecErrors(memory.control);
    this.savepoint = options.checkpoint === undefined ? null : new Savepoint(memory);
    const learner = model.learnedNetworks.size === 0 ? null : new IgnoreLearner(engine, options.plan.learned);
    engine.ignored.learned = learner;
    engine.noteSpecErrors(this.specErrors);
    watchBroadcasts(engine);
    this.senders = new Senders(engine);
    // Most evaluations of TLA+ take a shorter way, which is not timed.
    if (
      worker === 0 &&
      options.task === undefined &&
      model.frontEnd === null &&
      reporter.costliest !== undefined
    )
      timeEvaluations(engine, reporter.costliest);
    if (options.plan.skipsIdle) engine.idle = new IdleSteps(engine, this.specErrors);
    const hasWholeLevels = () => view === null && !this.isOnDisk && !this.resultData.isSampled;
    const finalChecks = { hasWholeLevels, learner, isFirst: worker === 0 };
    this.audit = new AuditHooks(engine, options, this.specErrors, finalChecks);
  }

  /** The current phase; undefined at PHASE.end. */
  get phase(): Phase | undefined {
    return this.phases[this.control[CONTROL.phase] as PhaseId];
  }

  get isOnDisk(): boolean {
    return this.control[DISK.onDisk] === 1;
  }

  /** Whether a limit or an interrupt has asked the workers to stop. */
  get mustStop(): boolean {
    return this.control[CONTROL.interrupt] !== STOP.none;
  }

  /** Sets the phase. The worker loop calls this with the result of `Phase.next`, but a phase may call it earlier. */
  enter(phase: PhaseId): void {
    this.control[CONTROL.phase] = phase;
  }

  /** Updates this worker's own data after a serial section has changed shared memory. */
  refresh(): void {
    this.engine.refresh();
    // Stop evaluating decided properties only between levels, so that the findings do not depend on timing.
    if (this.#retiredAt !== this.control[CONTROL.depth]) {
      this.#retiredAt = this.control[CONTROL.depth];
      this.engine.findings.retire();
    }
    this.phase?.refresh?.();
  }

  /** Yields up to about `count` states of a level. The array is reused for each state. */
  statesAt(depth: number, count: number): Iterable<Int32Array> {
    return this.isOnDisk ? this.disk!.search.statesAt(depth, count) : statesAt(this.engine, depth, count);
  }
}
