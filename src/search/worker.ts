/**
 * A worker thread explores level by level, then marks and explains what was found.
 *
 * Workers meet at a barrier when a level is used up or when one of them needs a change that all must see
 * (a larger table, another layout). The last to arrive runs the serial section: it makes room, moves the
 * search to the next level or phase, and in the end tells the result. Every worker runs the same program;
 * which one is last does not matter, nor when one joins: all that they have to know is in shared memory.
 */

import { Engine } from "../engine/engine.ts";
import type { DecisionTree } from "../engine/evaluation/decision-tree.ts";
import { supposing } from "../engine/evaluation/evaluate-spec.ts";
import { memoizesCalls } from "../engine/evaluation/recorded-calls.ts";
import { type PendingSpecError, SpecErrors } from "../engine/evaluation/spec-errors.ts";
import type { IgnoredMessages } from "../engine/ignore/ignored.ts";
import { growBits } from "../engine/layout.ts";
import { CapacityError } from "../engine/parts/capacity-error.ts";
import { PartStore } from "../engine/parts/part-store.ts";
import { refuseTooLarge } from "../engine/parts/size.ts";
import type { Checks } from "../engine/properties/checks.ts";
import type { Finding, Findings } from "../engine/properties/findings.ts";
import { SplitWanted } from "../engine/split/split-wanted.ts";
import type { StateSpace } from "../engine/state-space.ts";
import type { StateTable } from "../engine/state-table.ts";
import { STOP } from "../engine/stop.ts";
import { Barrier } from "../engine/store/barrier.ts";
import { CONTROL, headerOf, type MemoryNeeds, type SharedMemory, STATS } from "../engine/store/memory.ts";
import { PairTable } from "../engine/store/pair-table.ts";
import { Savepoint } from "../engine/store/savepoint.ts";
import type { Transitions } from "../engine/transitions/transitions.ts";
import { Audit, auditRenamings } from "../guard/audit/audit.ts";
import { AuditPlan } from "../guard/audit/audit-plan.ts";
import { type AuditContext, RenamedStates, sortedText } from "../guard/audit/audited-evaluation.ts";
import { CrossCheck } from "../guard/audit/cross-check.ts";
import { settle } from "../guard/audit/disagreement.ts";
import { IgnoredAudit } from "../guard/audit/ignored-audit.ts";
import { mute } from "../guard/patches/spec-console.ts";
import { RuleError, SpecError } from "../spec/errors.ts";
import { appliedView, searchedView } from "../spec/model/front-end.ts";
import type { Model } from "../spec/model/model.ts";
import { runningCopy } from "../spec/values/record-types.ts";
import { causesOf, type FailedPath } from "../walk/causes.ts";
import { Stepper } from "../walk/stepper.ts";
import type { Cause, Violation } from "../walk/trace.ts";
import { BreadthFirst } from "./bfs/breadth-first.ts";
import { initialStates, refuseAllOutside } from "./bfs/initial-states.ts";
import { takeLevel, takeRange } from "./bfs/levels.ts";
import { expectSameAsWhole, finerPlans, STORED_MAX } from "./bfs/slow-collections.ts";
import { growing } from "./bfs/unbounded.ts";
import { ViewFilter } from "./bfs/view-filter.ts";
import {
  type Checkpoint,
  CheckpointError,
  type CheckpointSchema,
  isUnderstood,
  restore,
  restoreStates,
  schemaOf,
} from "./checkpoint/checkpoint.ts";
import { DiskMarks } from "./disk/disk-marks.ts";
import { DiskSearch } from "./disk/disk-search.ts";
import { DiskStates } from "./disk/disk-states.ts";
import { PARTITIONS } from "./disk/state-bytes.ts";
import { StateFiles } from "./disk/state-files.ts";
import type { Storage } from "./disk/storage.ts";
import { FormulaSearch } from "./liveness/formula-search.ts";
import { Nodes } from "./liveness/nodes.ts";
import { TemporalSearch } from "./liveness/temporal-search.ts";
import { concluded } from "./ordered/conclusion.ts";
import { orderOf, searchInOrder } from "./ordered/ordered-program.ts";
import { PHASE } from "./phase.ts";
import type { SearchOptions } from "./result.ts";
import { type Outcomes, ResultData } from "./result-data.ts";
import { explained, type TraceContext } from "./trace/counterexample.ts";
import { Marking } from "./trace/marking.ts";

export type { Outcomes };

/**
 * How a worker tells what was found. Which worker explains which violation depends on timing, so each tells its
 * own, with its place in the order of all.
 */
export interface Reporter {
  /** Which variables keep growing in a search that takes long, or "". */
  readonly growing: (growing: string) => void;
  readonly outcomes: (outcomes: Outcomes) => void;
  readonly violation: (place: number, violation: Violation) => void;
  /** Of a violation that was told. */
  readonly causes: (place: number, causes: readonly Cause[]) => void;
  /** The first rule that this worker saw broken. */
  readonly refusal: (refusal: PendingSpecError) => void;
  /** Why the search does not go on from what was kept, and begins. */
  readonly anew?: (why: string) => void;
}

/** A search that nothing bounds never ends. After so long it is looked what grows, and again after twice as long. */
const GROWTH_MS = 10_000;

const ON_DISK: ReadonlySet<number> = new Set([PHASE.write, PHASE.merge, PHASE.take, PHASE.join]);

/** States that a search looks at again which goes on from a checkpoint. */
const LOOKED_AT_AGAIN = 1000;

/** Slots that the indexes of states begin with. */
const SLOTS_FIRST = 2 ** 18;

export interface WorkerSetup {
  readonly memory: SharedMemory;
  readonly worker: number;
  readonly options: SearchOptions;
  /** Where states go for which memory has no room; null if nowhere. */
  readonly storage?: Storage | null;
  /** Opens what the search goes on from; null where it begins. One worker does. */
  readonly kept?: (() => Checkpoint) | null;
  /** For the second opinion: the model once more, from a copy of its module. One worker has it. */
  readonly copy?: Model | null;
  /** Called with each batch of steps that this worker has made, before the next. */
  readonly onSteps?: (space: StateSpace, parts: PartStore) => void;
}

/** `workers`: how many may put states on disk; 0 if none. */
export function memoryNeeds(model: Model, workers = 0): MemoryNeeds {
  refuseTooLarge(model);
  return {
    fileWords: workers === 0 ? 0 : StateFiles.words(model.slotCount),
    groupWords: workers * (PARTITIONS + 1),
    statsPerWorker: 2 * model.actions.length,
    stateVariables: PartStore.kindCount(model),
    tableWords: Engine.tableWords(model) + AuditPlan.tableWords(Audit.functionCount(model)),
    rootWords: Engine.rootWords(model),
    nodeWords: Nodes.words(model),
  };
}

/** Makes the memory of a search that has ended fit for the next. Hundreds of small searches would else wait for the garbage collector. */
export function wipeMemory(memory: SharedMemory): void {
  const {
    roots,
    rootIndex,
    inner,
    innerIndex,
    stats,
    tables,
    headers,
    control,
    saved,
    deferred,
    files,
    audited,
  } = memory;
  new PairTable(roots, rootIndex, headerOf(memory, "roots")).wipe();
  new PairTable(inner, innerIndex, headerOf(memory, "inner")).wipe();
  PartStore.wipe(memory);
  for (const region of [stats, tables, headers, control, saved, deferred, files, audited]) region.fill(0);
}

/** Why a search does not go on, in one line. */
function unfit(directory: string, error: Error): Error {
  if (error instanceof CheckpointError) return error;
  const what = `the checkpoint in ${directory}`;
  return error instanceof CapacityError
    ? new CheckpointError(`${what} needs more memory; raise --max-memory`, { hasRemedy: true })
    : new CheckpointError(
        `${what} does not fit this version of dscheck: ${error.message}; remove the directory and begin anew`,
      );
}

export class WorkerProgram {
  readonly #model: Model;
  readonly #memory: SharedMemory;
  readonly #options: SearchOptions;
  readonly #worker: number;
  readonly #copy: Model | null;
  readonly #kept: (() => Checkpoint) | null;
  /** For the thread that writes checkpoints. */
  readonly schema: CheckpointSchema;
  readonly #engine: Engine;
  readonly #parts: PartStore;
  readonly #tree: DecisionTree;
  readonly #checks: Checks;
  readonly #ignored: IgnoredMessages;
  readonly #transitions: Transitions;
  readonly #findings: Findings;
  readonly #resultData: ResultData;
  readonly #space: StateSpace;
  readonly #table: StateTable;
  readonly #breadthFirst: BreadthFirst;
  readonly #marking: Marking;
  readonly #temporal: TemporalSearch | FormulaSearch;
  /** Null unless the VIEW of a spec in TLA+ applies. */
  readonly #viewFilter: ViewFilter | null;
  readonly #barrier: Barrier;
  readonly #specErrors: SpecErrors;
  /** Null where no checkpoint is written. */
  readonly #savepoint: Savepoint | null;
  /** Null where all states stay in memory. */
  readonly #disk: {
    readonly states: DiskStates;
    readonly search: DiskSearch;
    readonly marks: DiskMarks;
  } | null;
  #audit: Audit | null = null;
  #auditPlan: AuditPlan | null = null;
  /** Whether the search has begun without this worker. */
  readonly #joins: boolean;
  #ignoredAudit: IgnoredAudit | null = null;
  readonly #tell: Reporter;
  #retiredAt = -2;
  /** This worker has explained these violations. */
  readonly #failed: { readonly place: number; readonly path: FailedPath }[] = [];
  /** When this worker looks again at what grows. */
  #growthAt = GROWTH_MS;

  constructor(model: Model, setup: WorkerSetup, tell: Reporter) {
    const { memory, options, worker } = setup;
    this.#model = model;
    this.#memory = memory;
    this.#options = options;
    this.#worker = worker;
    this.#copy = setup.copy ?? null;
    this.#kept = setup.kept ?? null;
    this.#tell = tell;
    const engine = new Engine(model, memory, options, worker);
    this.#engine = engine;
    this.schema = schemaOf(engine);
    this.#parts = engine.parts;
    this.#tree = engine.tree;
    this.#checks = engine.checks;
    this.#ignored = engine.ignored;
    this.#transitions = engine.transitions;
    this.#findings = engine.findings;
    this.#space = engine.space;
    this.#table = engine.space.table;
    this.#resultData = new ResultData(engine, options);
    const view = searchedView(model.frontEnd, options.trustsView);
    this.#viewFilter = view && new ViewFilter(engine, view);
    this.#temporal =
      model.frontEnd === null
        ? new TemporalSearch(model, memory, this.#space, engine)
        : new FormulaSearch(engine, view);
    this.#marking = new Marking(this.#space, memory, this.#transitions, this.#checks, this.#findings);
    const together = options.others === "together" ? options.workers : 1;
    this.#barrier = new Barrier(memory.control, together, worker);
    this.#joins = worker >= together;
    const { storage = null, onSteps } = setup;
    // Temporal properties are decided on all states at once.
    const states =
      storage === null || this.#temporal.isNeeded
        ? null
        : new DiskStates(this.#space, memory, this.#barrier, storage, {
            worker,
            statesMax: options.checkpoint?.statesInMemory ?? Number.POSITIVE_INFINITY,
          });
    this.#disk = states && {
      states,
      search: new DiskSearch(states, this.#space, memory, this.#barrier),
      marks: new DiskMarks(states, this.#space, memory, this.#barrier),
    };
    this.#breadthFirst = new BreadthFirst(this.#space, engine, {
      deadlock: options.deadlock,
      worker,
      sample: options.sample ?? null,
      isFull: () => states?.isFull() ?? false,
      ...(onSteps && { onSteps: () => onSteps(this.#space, this.#parts) }),
    });
    this.#specErrors = new SpecErrors(memory.control);
    this.#savepoint = options.checkpoint === undefined ? null : new Savepoint(memory);
    engine.noteSpecErrors(this.#specErrors);
    if (options.audit === false) return;
    for (const { plain } of [this.#transitions, this.#checks])
      if (plain !== null) plain.isOn = options.audit !== "full";
    const renamings = auditRenamings(model, this.#parts.names);
    const plan = new AuditPlan({ tree: this.#tree, root: engine.spareRoot }, memory, engine.spareTables, {
      functionCount: Audit.functionCount(model),
      isSample: options.audit === "sample",
      isCounted: (of) => of < model.actions.length,
      isFull:
        options.audit === "full" || model.picksByOrder || memoizesCalls(model, options.plans !== undefined),
    });
    this.#audit = new Audit(this.#auditContext(), renamings, plan, this.#specErrors);
    this.#auditPlan = plan;
    const audit = this.#audit;
    this.#transitions.onEvaluation = (instance, message, ids, run) =>
      audit.afterRun(instance, message, ids, run);
    this.#transitions.onAppend = (...append) => audit.afterAppend(...append);
    this.#checks.onEvaluation = (run) => audit.afterAnswer(run);
    this.#ignored.onAsked = (asked) => audit.afterIgnoring(asked);
    if (model.ignores.length === 0) return;
    const ignored = new IgnoredAudit(
      engine,
      (error) => this.#specErrors.note(Number.MAX_SAFE_INTEGER, error),
      () => memory.control[CONTROL.interrupt] !== STOP.none,
      this.#savepoint !== null,
    );
    this.#ignoredAudit = ignored;
    this.#transitions.onChange = (...change) => ignored.note(...change);
    this.#transitions.onEvaluation = (instance, message, ids, run) => {
      if (audit.isActive) ignored.noteRun(instance, message, ids, run);
      return audit.afterRun(instance, message, ids, run);
    };
  }

  run(): void {
    const { control } = this.#memory;
    if (orderOf(this.#model, this.#options)) return this.#runInOrder();
    if (this.#joins) this.#barrier.join();
    else this.#barrier.meet(() => (this.#kept === null ? this.#begin() : this.#resume(this.#kept())));
    for (;;) {
      if (control[CONTROL.reindex] !== 0) this.#reindex();
      this.#refresh();
      const phase = control[CONTROL.phase];
      if (phase === PHASE.end) break;
      this.#work(phase);
      this.#space.release();
      if (this.#savepoint !== null) {
        this.#parts.release();
        this.#savepoint.noteDeferred(this.#worker, this.#space.postponed);
      }
      Atomics.add(control, CONTROL.postponed, this.#space.postponed.length);
      this.#barrier.meet(() => this.#serial());
    }
    if (this.#specErrors.first !== null) this.#tell.refusal(this.#specErrors.first);
  }

  #runInOrder(): void {
    if (this.#worker > 0) return;
    const { outcomes, violations } = searchInOrder(this.#engine, this.#options);
    for (const [place, violation] of violations.entries()) this.#tell.violation(place, violation);
    this.#tell.outcomes(concluded(this.#engine, this.#options, outcomes));
  }

  #work(phase: number): void {
    if (phase === PHASE.repeat) return this.#finishAudit();
    if (phase === PHASE.explore) return this.#space.run(this.#breadthFirst);
    if (phase === PHASE.mark) return this.#space.run(this.#marking);
    if (ON_DISK.has(phase)) return this.#workOnDisk(phase);
    const { rank } = this.#barrier;
    if (phase === PHASE.view)
      return rank === 0 ? this.#applyView(this.#memory.control[CONTROL.levelEnd]) : undefined;
    const target = this.#target;
    if (this.#temporal instanceof FormulaSearch)
      return this.#show(this.#temporal.work(phase, rank, target, () => this.#traceContext()));
    const pass = this.#temporal.passOf(phase, target);
    if (pass !== null) return this.#space.run(pass);
    if (phase === PHASE.fairScc) this.#temporal.judge(rank);
    else if (phase === PHASE.target) this.#temporal.aim(rank, target!);
    else if (phase === PHASE.begin) this.#temporal.begin(rank, target!);
    else this.#show(this.#temporal.show(rank, target!, this.#traceContext()));
  }

  /** `first`: the first state of the level that is complete now. */
  #applyView(first: number): void {
    this.#stats(this.#worker)[STATS.distinct] -= this.#viewFilter?.thin(first) ?? 0;
  }

  #workOnDisk(phase: number): void {
    const { states, search, marks } = this.#disk!;
    const { control } = this.#memory;
    // The thread that ends the search waits until the files are written.
    control[CONTROL.makingRoom] = 1;
    states.refresh();
    (control[CONTROL.explored] === 0 ? search : marks).work(phase);
    states.close();
  }

  /** The finding that is being explained, or null. */
  get #target(): Finding | null {
    return this.#findings.violations()[this.#memory.control[CONTROL.targetIndex]] ?? null;
  }

  #show(violation: Violation | null): void {
    if (violation !== null) this.#tell.violation(this.#memory.control[CONTROL.targetIndex], violation);
  }

  /** Shows what can be shown at the end alone. */
  #finishAudit(): void {
    this.#audit?.repeat();
    this.#transitions.onChange = null;
    if (this.#ignoredAudit?.finish() === false) this.#memory.control[CONTROL.unshown] = 1;
    if (this.#specErrors.first === null && this.#hasCrossCheck) this.#crossCheck();
  }

  /** It needs all states of a level in memory. */
  get #hasCrossCheck(): boolean {
    if (this.#viewFilter !== null || this.#model.frontEnd?.hasBehaviour === false) return false;
    return this.#options.secondOpinion !== false && !this.#isOnDisk && !this.#resultData.isSampled;
  }

  /** The first worker alone has a copy of the model. */
  #crossCheck(): void {
    const copy = this.#copy;
    if (copy === null) return;
    const { control } = this.#memory;
    const opinion = new CrossCheck(this.#engine, copy, {
      deadlock: this.#options.deadlock,
      isComplete:
        control[CONTROL.stoppedBy] === STOP.none &&
        (this.#options.keepGoing || this.#findings.violations().length === 0),
      mustEnd: () => control[CONTROL.interrupt] !== STOP.none,
    });
    // The spec's functions printed their lines when the search called them.
    mute(true);
    const { states, disagreement } = runningCopy(() => opinion.look());
    mute(false);
    control[CONTROL.crossChecked] = states;
    if (disagreement !== null) settle(disagreement, this.#auditContext(), this.#specErrors);
  }

  #auditContext(): AuditContext {
    return {
      model: this.#model,
      parts: this.#parts,
      transitions: this.#transitions,
      checks: this.#checks,
      ignored: this.#ignored,
      canonicalizer: this.#space.canonicalizer,
      renamedStates: new RenamedStates(this.#space.canonicalizer),
    };
  }

  /** An index has become larger: every worker makes its share of it, and then the serial section goes on. */
  #reindex(): void {
    const { control } = this.#memory;
    const { roots, inner } = this.#table;
    const { rank, size } = this.#barrier;
    const tables = [roots, inner].filter((_, n) => (control[CONTROL.reindex] & (1 << n)) !== 0);
    for (const table of tables) table.clearShare(rank, size);
    this.#barrier.meet(() => {});
    for (const table of tables) table.indexShare(rank, size);
    this.#barrier.meet(() => {
      control[CONTROL.reindex] = 0;
      this.#refresh();
      this.#advance();
    });
  }

  #refresh(): void {
    this.#engine.refresh();
    const { control } = this.#memory;
    // Within a level every worker checks the same things, so that what is found does not depend on when.
    if (this.#retiredAt !== control[CONTROL.depth]) {
      this.#retiredAt = control[CONTROL.depth];
      this.#findings.retire();
    }
    if (control[CONTROL.phase] === PHASE.mark) {
      for (const check of this.#checks.all) check.active = false;
      this.#marking.target = this.#target;
    } else if (control[CONTROL.phase] === PHASE.explore) this.#breadthFirst.refresh();
  }

  // --- serial sections -------------------------------------------------------------------------------

  /** `filesBefore`: see CheckpointOptions. */
  #begin(filesBefore = this.#options.checkpoint?.filesBefore ?? 0): void {
    const { control } = this.#memory;
    this.#disk?.states.files.beginAfter(filesBefore);
    this.#engine.begin(SLOTS_FIRST);
    this.#limitStates();
    control[CONTROL.depth] = -1;
    this.#refresh();
    const stats = this.#stats(this.#worker);
    const states = initialStates(this.#engine);
    if (
      this.#audit !== null &&
      this.#transitions.plain?.isOn !== true &&
      sortedText(states) !== sortedText(initialStates(this.#engine, true))
    )
      this.#specErrors.note(
        -1,
        new RuleError(
          "initial state: there were others when they were made again; what makes them must not read time, Math.random, module variables or the order of unordered collections",
        ),
      );
    if (states.length === 0)
      throw new SpecError(
        "the spec has no initial state; what m.initial() is given must return at least one",
      );
    const hasBehaviour = this.#model.frontEnd?.hasBehaviour ?? true;
    let insideCount = 0;
    for (const ids of hasBehaviour ? states : []) {
      stats[STATS.generated]++;
      if (this.#ignoredAudit !== null)
        for (const [slot, part] of ids.entries()) this.#ignoredAudit.note(slot, part, part, ids, null);
      // A spec in TLA+ may have initial states by the 100,000.
      if (this.#model.frontEnd !== null) this.#tree.makeRoom();
      if (!this.#findings.checkInitial(ids)) continue;
      insideCount++;
      this.#insert(this.#space.canonicalizer.representative(ids, this.#memory.arena));
      if (this.#table.roots.inserted) stats[STATS.distinct]++;
    }
    if (hasBehaviour) refuseAllOutside(this.#engine, insideCount);
    this.#space.release();
    this.#applyView(0);
    control[CONTROL.depth] = 0;
    this.#beginLevel(0, 0);
    if (this.#specErrors.any) control[CONTROL.phase] = PHASE.end;
    else {
      this.#savepoint?.takeAtStart();
      if (this.#mustEndLevels()) this.#endLevels();
    }
    this.#engine.forgetOutdated();
  }

  #limitStates(): void {
    this.#memory.control[CONTROL.statesMax] = Math.min(this.#options.statesMax ?? 0, 2 ** 31 - 1);
  }

  /**
   * Goes on where another process was. What properties and actions have read is known by its notes, or checks would be skipped
   * in states that they concern.
   */
  #resume(kept: Checkpoint): void {
    if (!isUnderstood(kept, this.schema)) {
      this.#tell.anew?.("is of a model that this version of dscheck declares in another way");
      return this.#begin(kept.search.files?.last);
    }
    const { isAtStart, putOff } = kept.search;
    try {
      this.#restore(kept);
      this.#expectRepresentatives();
    } catch (error) {
      throw unfit(this.#options.checkpoint!.directory, error as Error);
    }
    if (this.#isOnDisk) return this.#resumeOnDisk(isAtStart);
    if (!isAtStart) {
      for (const state of putOff) this.#space.postponed.push(state);
      return;
    }
    this.#savepoint!.takeAtStart();
    if (this.#mustJudgeEarly()) this.#memory.control[CONTROL.phase] = PHASE.fairScc;
    else if (this.#mustEndLevels()) this.#endLevels();
    else this.#endIfSlow(this.#memory.control[CONTROL.depth]);
  }

  /** Puts in its place what was kept, and makes anew what follows from it. */
  #restore(kept: Checkpoint): void {
    const { control } = this.#memory;
    restore(this.#engine, this.schema, kept);
    this.#engine.forgetRuns();
    this.#limitStates();
    this.#auditPlan?.restart();
    this.#ignoredAudit?.restore();
    // All that was ever read is in the keys from now on.
    control[CONTROL.groupsGrew] = 1;
    this.#transitions.regroup();
    control[CONTROL.depth] = control[CONTROL.levelCount] - 1;
    this.#setChunk();
    this.#transitions.refresh();
    this.#table.refresh();
    if (!restoreStates(this.#engine, kept, SLOTS_FIRST)) throw new CapacityError("states");
    this.#refresh();
  }

  /**
   * A state is found again only if its representative is the one that is stored. Looks at some of the last level: an engine that
   * chooses others should have another number (src/formats.ts).
   */
  #expectRepresentatives(): void {
    const { canonicalizer } = this.#space;
    const depth = this.#memory.control[CONTROL.depth];
    const states = this.#isOnDisk
      ? this.#disk!.search.statesAt(depth, LOOKED_AT_AGAIN)
      : this.#statesAt(depth, LOOKED_AT_AGAIN);
    for (const ids of states) {
      const representative = canonicalizer.representative(ids, this.#memory.arena);
      if (ids.some((part, at) => part !== representative[at]))
        throw new Error("a state is stored in another way now");
    }
  }

  #resumeOnDisk(isAtStart: boolean): void {
    const { control } = this.#memory;
    control[CONTROL.statesMax] = 0;
    if (isAtStart && this.#mustEndLevels()) this.#endLevels();
    else this.#goOnFromDisk();
  }

  /** Inserts a state, making another layout and larger tables as often as it takes. */
  #insert(ids: Int32Array): void {
    const { roots, inner } = this.#table;
    while (this.#table.insert(ids) < 0) {
      if (roots.full || inner.full) throw new CapacityError("states");
      this.#relayout();
      this.#refresh();
    }
    this.#growAtOnce(roots);
    this.#growAtOnce(inner);
  }

  /** Serial: makes the index of a table larger if it should grow. */
  #growAtOnce(table: PairTable): void {
    if (!table.wantsGrowth) return;
    table.release();
    table.grow(table.idCount);
    table.refresh();
  }

  #serial(): void {
    const { control } = this.#memory;
    control[CONTROL.pause] = 0;
    this.#barrier.admit();
    this.#makeRoom();
    // Nothing can be looked up before the larger index has been made.
    if (control[CONTROL.reindex] === 0) this.#advance();
  }

  /** Goes on to the next level, or phase, if this one is done. */
  #advance(): void {
    const { control } = this.#memory;
    const postponed = control[CONTROL.postponed];
    control[CONTROL.postponed] = 0;
    const levelDone = postponed === 0 && control[CONTROL.levelNext] >= control[CONTROL.levelEnd];
    const phase = control[CONTROL.phase];
    if (ON_DISK.has(phase)) return this.#afterDisk(phase);
    if (phase === PHASE.repeat) return this.#afterAudit();
    if (phase === PHASE.explore) {
      if (levelDone) this.#engine.checkIgnoredSteps();
      this.#saveWithin();
      if (this.#specErrors.any && (levelDone || control[CONTROL.interrupt] !== STOP.none))
        control[CONTROL.phase] = PHASE.end;
      else if (this.#mustWrite(levelDone)) control[CONTROL.phase] = PHASE.write;
      else if (control[CONTROL.interrupt] !== STOP.none) this.#endExploration();
      else if (levelDone && this.#viewFilter !== null) control[CONTROL.phase] = PHASE.view;
      else if (levelDone) this.#nextLevel();
    } else if (phase === PHASE.view) {
      control[CONTROL.phase] = PHASE.explore;
      this.#nextLevel();
    } else if (control[CONTROL.explored] === 0) {
      if (this.#specErrors.any && levelDone) control[CONTROL.phase] = PHASE.end;
      else if (control[CONTROL.interrupt] !== STOP.none) this.#endExploration();
      else if (this.#temporal instanceof FormulaSearch && this.#temporal.isEarly) this.#expandLevel();
      else if (levelDone) this.#nextTemporal(phase);
    } else if (control[CONTROL.interrupt] === STOP.interrupt) this.#finish();
    else if (levelDone && phase === PHASE.mark) this.#nextMark();
    else if (levelDone) this.#nextTemporal(phase);
    if (levelDone) this.#engine.forgetOutdated();
  }

  get #isOnDisk(): boolean {
    return this.#memory.control[CONTROL.onDisk] === 1;
  }

  /** Whether what is in memory goes to disk now, be it to make room or to be kept when the search is interrupted. */
  #mustWrite(levelDone: boolean): boolean {
    const disk = this.#disk;
    const { control } = this.#memory;
    const reason = control[CONTROL.interrupt];
    if (disk === null || reason === STOP.capacity || control[CONTROL.isTorn] === 1) return false;
    if (!disk.search.mustWrite(levelDone || reason !== STOP.none)) return false;
    if (this.#isOnDisk || disk.states.hasRoom) return true;
    control[CONTROL.interrupt] = STOP.disk;
    this.#savepoint?.takeWithin();
    return false;
  }

  /** Goes on where states are on disk; see disk/disk-search.ts. */
  #afterDisk(phase: number): void {
    const { control } = this.#memory;
    if (control[CONTROL.explored] === 1) return this.#afterMarking(phase);
    const { search } = this.#disk!;
    if (phase === PHASE.write) {
      // The tables are emptied, and the last savepoint has its states there. Later ones have them in files.
      if (!this.#isOnDisk) this.#savepoint?.drop();
      search.afterWrite();
      if (!this.#specErrors.any) this.#savepoint?.takeWithin();
    } else if (phase === PHASE.join) search.afterJoin();
    else if (phase === PHASE.merge) {
      search.afterMerge();
      this.#nextLevel();
      this.#engine.forgetOutdated();
      if (control[CONTROL.explored] === 1) return;
    } else if (search.mustTakeMore()) return;
    // The last savepoint has all that was found, as nothing was expanded since.
    if (control[CONTROL.interrupt] !== STOP.none) this.#endExploration();
    else if (phase === PHASE.take) {
      this.#setChunk();
      control[CONTROL.phase] = PHASE.explore;
    } else this.#goOnFromDisk();
  }

  /** Goes on with marks on disk, or explains what they show. */
  #afterMarking(phase: number): void {
    const next = this.#disk!.marks.after(phase);
    if (next !== null) {
      this.#memory.control[CONTROL.phase] = next;
      return;
    }
    this.#explain();
    this.#nextTarget();
  }

  /** Chooses the next phase when memory has no states. */
  #goOnFromDisk(): void {
    const { control } = this.#memory;
    const { search, states } = this.#disk!;
    if (search.mustJoin) control[CONTROL.phase] = PHASE.join;
    else if (states.hasSource) {
      states.beginTaking();
      control[CONTROL.phase] = PHASE.take;
    } else control[CONTROL.phase] = PHASE.merge;
  }

  /**
   * Lets a checkpoint be written in the middle of a level, if the writer wants one or the search ends here. A batch for which
   * there was no more room may be stored in part, and a broken rule is known to this process alone.
   */
  #saveWithin(): void {
    const { control } = this.#memory;
    const reason = control[CONTROL.interrupt];
    // A view removes states when their level is complete, and a checkpoint is only ever added to.
    if (this.#viewFilter !== null) return;
    // With states on disk there is one whenever all of them are there.
    if (this.#isOnDisk || control[CONTROL.isTorn] === 1) return;
    if (reason === STOP.none && control[CONTROL.savepointWanted] === 0) return;
    if (reason !== STOP.capacity && !this.#specErrors.any) this.#savepoint?.takeWithin();
  }

  #makeRoom(): void {
    const { control } = this.#memory;
    control[CONTROL.makingRoom] = 1;
    this.#parts.makeRoom();
    this.#tree.makeRoom();
    this.#transitions.makeRoom();
    this.#transitions.regroup();
    if (control[CONTROL.layoutOverflow] === 1) this.#relayout();
    const { roots, inner } = this.#table;
    // No index grows ahead of need: one that fills up in the middle of a level is grown there, at a pause.
    const plans = [roots, inner].map((table) => table.planGrowth());
    plans.forEach(({ mustReindex }, n) => {
      if (mustReindex) control[CONTROL.reindex] |= 1 << n;
    });
    if (plans.some(({ fits }) => !fits)) this.#findings.noteCapacity("states");
    if (this.#parts.full) this.#findings.noteCapacity("values");
    control[CONTROL.makingRoom] = 0;
  }

  /** Widens what has become too narrow and encodes all stored states anew. */
  #relayout(): void {
    const { control } = this.#memory;
    control[CONTROL.layoutOverflow] = 0;
    const { roots, inner } = this.#table;
    const count = roots.idCount;
    const states: Int32Array = roots.pairs.slice(0, 2 * count);
    const reader = this.#table.reader(states, inner.pairs.slice(0, 2 * inner.idCount));
    const { bits, bitsUsed, places } = this.#transitions;
    if (!growBits(this.#model, bits, bitsUsed, (kind) => this.#parts.countOf(kind))) return;
    control[CONTROL.layoutVersion]++;
    this.#transitions.entries.reset();
    const rewrite = (): void => {
      inner.clear();
      this.#refresh();
      const ids = new Int32Array(this.#model.slotCount);
      for (let state = 0; state < count; state++) {
        if (states[2 * state] === -1) continue;
        reader(state, ids);
        this.#table.rewrite(state, ids);
        if (inner.full) throw new CapacityError("states");
        this.#growAtOnce(inner);
      }
      inner.release();
    };
    // A savepoint of a search on disk has no states in the tables.
    if (this.#savepoint === null || this.#isOnDisk) rewrite();
    else this.#savepoint.rewriting([bits, bitsUsed, places, headerOf(this.#memory, "inner")], rewrite);
    roots.rebuild(roots.slotCount);
    this.#refresh();
  }

  #beginLevel(depth: number, start: number): void {
    this.#auditPlan?.beginLevel();
    const { control, levels } = this.#memory;
    takeRange(this.#memory, start, this.#table.roots.idCount);
    this.#setChunk();
    levels[2 * depth] = start;
    const stored = this.#resultData.total(STATS.distinct);
    levels[2 * depth + 1] = stored - control[CONTROL.storedBefore];
    control[CONTROL.storedBefore] = stored;
    control[CONTROL.levelCount] = depth + 1;
  }

  /** Ids for new states are taken by as many at once as pays where a level is as wide as this one. */
  #setChunk(): void {
    const { control } = this.#memory;
    const width = control[CONTROL.levelEnd] - control[CONTROL.levelStart];
    control[CONTROL.chunk] = Math.max(1, Math.min(512, Math.floor(width / (this.#options.workers * 16))));
  }

  #nextLevel(): void {
    const { control } = this.#memory;
    const depth = control[CONTROL.depth];
    this.#beginLevel(depth + 1, control[CONTROL.levelEnd]);
    this.#savepoint?.takeAtStart();
    if (this.#mustJudgeEarly()) control[CONTROL.phase] = PHASE.fairScc;
    else this.#expandLevel();
  }

  /** See temporal/formula-search.ts. */
  #mustJudgeEarly(): boolean {
    const temporal = this.#temporal;
    if (!(temporal instanceof FormulaSearch && temporal.isNeeded && temporal.isEarly)) return false;
    const { keepGoing, depthMax, sample } = this.#options;
    if (sample != null || (!keepGoing && this.#findings.violations().length > 0)) return false;
    return this.#memory.control[CONTROL.levelCount] - 1 === depthMax || (!keepGoing && temporal.isDue);
  }

  /** Expands the last level, unless the search ends before it. */
  #expandLevel(): void {
    if (this.#mustEndLevels()) return this.#endLevels();
    const { control } = this.#memory;
    const depth = control[CONTROL.levelCount] - 1;
    control[CONTROL.phase] = PHASE.explore;
    control[CONTROL.depth] = depth;
    this.#endIfSlow(depth);
    this.#tellGrowth(depth);
  }

  /** Throws a SplitWanted if the level that begins shows that variables should be split. */
  #endIfSlow(depth: number): void {
    const { splitFrom } = this.#options;
    if (splitFrom === undefined || this.#isOnDisk || this.#resultData.total(STATS.distinct) > STORED_MAX)
      return;
    const width = this.#memory.levels[2 * depth + 1];
    const states = (): Iterable<Int32Array> => this.#statesAt(depth, Number.POSITIVE_INFINITY);
    const plans = finerPlans(this.#engine, { width, states }, splitFrom);
    if (plans !== null) throw new SplitWanted(plans);
  }

  #tellGrowth(depth: number): void {
    const now = performance.now();
    if (now < this.#growthAt) return;
    const { levels } = this.#memory;
    // An endless search has levels that do not shrink, so the worker looks for growth only at those.
    if (levels[2 * depth + 1] < levels[2 * depth - 1]) return this.#tell.growing("");
    this.#growthAt = 2 * now;
    this.#tell.growing(this.#growing(false));
  }

  #mustEndLevels(): boolean {
    const { control, levels } = this.#memory;
    const next = control[CONTROL.levelCount] - 1;
    if (levels[2 * next + 1] === 0) return true;
    if (this.#findings.violations().length > 0 && !this.#options.keepGoing) return true;
    if (
      this.#options.statesMax !== null &&
      this.#resultData.total(STATS.distinct) >= this.#options.statesMax
    ) {
      control[CONTROL.interrupt] = STOP.states;
      return true;
    }
    if (next === this.#options.depthMax) {
      control[CONTROL.interrupt] = STOP.depth;
      return true;
    }
    if (next >= levels.length / 2 - 2) {
      this.#findings.noteCapacity("levels");
      return true;
    }
    return false;
  }

  #stats(worker: number): Float64Array {
    const { stats, statsStride } = this.#memory;
    return stats.subarray(worker * statsStride, (worker + 1) * statsStride);
  }

  // --- the end ---------------------------------------------------------------------------------------

  /** All states are stored, or as many as there will be. */
  #endLevels(): void {
    const isOpen = this.#options.keepGoing || this.#findings.violations().length === 0;
    const isComplete = this.#memory.control[CONTROL.interrupt] === STOP.none && !this.#resultData.isSampled;
    if (this.#temporal.isNeeded && isOpen && isComplete) this.#temporal.start();
    else this.#endExploration();
  }

  /** Goes on with temporal properties: to decide them, and then to tell how one is broken. */
  #nextTemporal(phase: number): void {
    const { control } = this.#memory;
    const next = this.#temporal.next(phase, this.#target);
    if (next !== null) control[CONTROL.phase] = next;
    else if (phase === PHASE.fairScc) this.#endExploration();
    else if (phase === PHASE.begin) this.#markFrom(control[CONTROL.targetDepth]);
    else this.#nextTarget();
  }

  /** Marks the ways to states of a level that are marked already. */
  #markFrom(depth: number): void {
    if (depth === 0) {
      this.#memory.control[CONTROL.phase] = PHASE.lasso;
      return;
    }
    this.#memory.control[CONTROL.phase] = PHASE.mark;
    takeLevel(this.#memory, depth - 1, this.#table.roots.idCount);
  }

  /** The audit has the last word before anything is told. */
  #endExploration(): void {
    const { control } = this.#memory;
    expectSameAsWhole(this.#engine, this.#options.keepGoing);
    control[CONTROL.explored] = 1;
    control[CONTROL.stoppedBy] = control[CONTROL.interrupt];
    control[CONTROL.interrupt] = STOP.none;
    control[CONTROL.statesMax] = 0;
    if (this.#audit === null && !this.#hasCrossCheck) this.#explainFindings();
    else control[CONTROL.phase] = PHASE.repeat;
  }

  /** A limit or an interrupt may have ended the audit; then it has ended the search, too. */
  #afterAudit(): void {
    const { control } = this.#memory;
    const reason = control[CONTROL.interrupt];
    if (this.#specErrors.any) control[CONTROL.phase] = PHASE.end;
    else {
      const isCut = control[CONTROL.unshown] !== 0;
      if (isCut && control[CONTROL.stoppedBy] === STOP.none) control[CONTROL.stoppedBy] = reason;
      if (reason === STOP.interrupt) return this.#finish();
      // Violations are explained all the same, as after any limit.
      control[CONTROL.interrupt] = STOP.none;
      this.#explainFindings();
    }
  }

  #explainFindings(): void {
    this.#memory.control[CONTROL.targetIndex] = -1;
    this.#nextTarget();
  }

  /** Starts the marking pass of the next finding, or ends the search. */
  #nextTarget(): void {
    const { control } = this.#memory;
    const targets = this.#targets();
    for (;;) {
      const at = control[CONTROL.targetIndex] + 1;
      control[CONTROL.targetIndex] = at;
      if (at >= targets.length) return this.#finish();
      const target = targets[at];
      if (target.kind === "temporal") {
        control[CONTROL.phase] = PHASE.target;
        return;
      }
      if (target.levelDepth < 0) {
        this.#explain();
        continue;
      }
      control[CONTROL.targetDepth] = target.levelDepth;
      if (this.#isOnDisk) {
        control[CONTROL.phase] = this.#disk!.marks.begin(target.levelDepth);
        return;
      }
      this.#memory.marks.fill(0, 0, this.#table.roots.idCount);
      control[CONTROL.phase] = PHASE.mark;
      takeLevel(this.#memory, target.levelDepth, this.#table.roots.idCount);
      return;
    }
  }

  #targets(): ReturnType<Findings["violations"]> {
    const all = this.#findings.violations();
    return this.#options.keepGoing ? all : all.slice(0, 1);
  }

  #nextMark(): void {
    if (this.#isOnDisk) return this.#afterMarking(PHASE.mark);
    const depth = this.#memory.control[CONTROL.depth];
    if (depth > 0) {
      takeLevel(this.#memory, depth - 1, this.#table.roots.idCount);
      return;
    }
    if (this.#target!.kind === "temporal") {
      this.#memory.control[CONTROL.phase] = PHASE.lasso;
      return;
    }
    this.#explain();
    this.#nextTarget();
  }

  #explain(): void {
    const { control } = this.#memory;
    const finding = this.#targets()[control[CONTROL.targetIndex]];
    this.#refresh();
    const place = control[CONTROL.targetIndex];
    const { violation, path } = explained(finding, this.#traceContext());
    this.#tell.violation(place, violation);
    if (path !== null) this.#failed.push({ place, path });
  }

  readonly #markOf = (ids: Int32Array, depth: number): number => {
    const { marks, levels } = this.#memory;
    const state = this.#space.find(ids);
    return state < levels[2 * depth] ? 0 : marks[state];
  };

  #traceContext(): TraceContext {
    return {
      model: this.#model,
      memory: this.#memory,
      parts: this.#parts,
      transitions: this.#transitions,
      checks: this.#checks,
      findings: this.#findings,
      space: this.#space,
      initialStates: initialStates(this.#engine),
      markOf: this.#isOnDisk ? (ids, depth) => this.#disk!.marks.markOf(ids, depth) : this.#markOf,
      isSampled: this.#resultData.isSampled,
      audit: this.#audit,
    };
  }

  /**
   * When all else is told: from here on the thread may be ended (see causes.ts). Whatever goes wrong, the verdict stands, and
   * the trace is told without causes.
   */
  tellCauses(): void {
    for (const { place, path } of this.#failed) {
      const causes = supposing(() => causesOf(new Stepper(this.#engine.values.declared), path));
      if (causes !== null) this.#tell.causes(place, causes);
    }
  }

  #finish(): void {
    this.#memory.control[CONTROL.phase] = PHASE.end;
    const outcomes = this.#resultData.outcomes({
      growing: this.#growingAtEnd(),
      storedBytes: this.#storedBytes(),
      isOnDisk: this.#isOnDisk,
      audit: this.#auditPlan?.share ?? null,
      crossChecked: this.#hasCrossCheck ? this.#memory.control[CONTROL.crossChecked] : null,
    });
    this.#tell.outcomes(concluded(this.#engine, this.#options, outcomes));
  }

  /** Told where there is no violation: then the search ended with a level, or in the middle of the last one. */
  #growingAtEnd(): string {
    const stop = this.#resultData.stop;
    if (stop === STOP.none || stop === STOP.sample || this.#findings.violations().length > 0) return "";
    return this.#growing(stop === STOP.depth);
  }

  /** See unbounded.ts. */
  #growing(isExact: boolean): string {
    const { control, levels } = this.#memory;
    const depth = control[CONTROL.levelCount] - 1;
    const disk = this.#isOnDisk ? this.#disk!.search : null;
    const { frontEnd } = this.#model;
    return growing(
      {
        variables: this.#model.variables,
        depth,
        width: (at) => levels[2 * at + 1],
        statesAt: (at, count) => disk?.statesAt(at, count) ?? this.#statesAt(at, count),
        value: (kind, part) => this.#parts.value(kind, part),
      },
      isExact,
      frontEnd && {
        hasIdleView: frontEnd.view !== null && appliedView(frontEnd, this.#options.trustsView) === null,
      },
    );
  }

  /** States of a level in memory. */
  *#statesAt(depth: number, count: number): Iterable<Int32Array> {
    const { control, levels } = this.#memory;
    const first = levels[2 * depth];
    const isLast = depth === control[CONTROL.levelCount] - 1;
    const end = isLast ? control[CONTROL.levelEnd] : levels[2 * depth + 2];
    const stride = Math.max(1, Math.ceil((end - first) / count));
    const parts = new Int32Array(this.#model.slotCount);
    for (let state = first; state < end; state += stride) {
      if (!this.#table.has(state)) continue;
      this.#table.load(state, parts);
      yield parts;
    }
  }

  #storedBytes(): number {
    const { roots, inner } = this.#table;
    if (this.#isOnDisk) return this.#disk!.search.byteCount;
    return 8 * (roots.idCount + inner.idCount) + 4 * (roots.slotCount + inner.slotCount);
  }
}
