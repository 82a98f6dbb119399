/**
 * Monitors a search from the main thread: the limits of time and memory, the caller's signal, progress, and whether
 * there is enough work for more workers. The main thread never evaluates the spec, so the spec cannot block it.
 *
 * A limit or a signal asks the workers to stop. They normally stop at their next barrier and report all their results.
 * Workers that do not stop are terminated: soon if a spec's function is stuck, and otherwise after a grace period.
 */

import { STOP } from "../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS, total } from "../engine/store/memory.ts";
import { AUDIT } from "./audit/control.ts";
import { BFS } from "./bfs/control.ts";
import { DISK } from "./disk/control.ts";
import { LIVENESS } from "./liveness/control.ts";
import { MemoryGauge } from "./memory/memory-gauge.ts";
import { REDUCE } from "./methods/reduce-control.ts";
import { hasTrait } from "./methods/search-kind.ts";
import { WALKS } from "./methods/walks-control.ts";
import type { SearchHooks, SearchOptions } from "./options.ts";
import { PHASE } from "./phase.ts";
import { CallReader, type RunningCall } from "./spec-calls.ts";
import { type SearchSoFar, workersWanted } from "./threads/worker-demand.ts";

/** The intervals at which the limits are checked and progress is reported. */
const LOOK_MS = 50;
const PROGRESS_MS = 250;

/** After this time, the workers first look for variables that keep growing. The time between looks then doubles. */
const GROWTH_FIRST_MS = 10_000;

const DECIDING: ReadonlySet<number> = new Set([PHASE.count, PHASE.trim, PHASE.follow, PHASE.fairScc]);

/** The time that workers get to stop by themselves. */
const END_MS = 500;
/** The time after which a spec's function counts as stuck. */
const CALL_GRACE_MS = 1000;
/** The same where a slow call is no reason to fail. One action may give a library many commands. */
const LONG_GRACE_MS = 30_000;

/** At a simulation's time limit, a call that has asked no driver process gets this share of the search's time. */
const SIMULATED_GRACE_SHARE = 0.25;

/** The time after which the engine counts as stuck, e.g. on a state with very many permutations to try. */
const ENGINE_GRACE_MS = 2000;

/** The grace period after an interrupt. Unless a checkpoint is written, the process must end within 2 s. */
const INTERRUPT_GRACE_MS = 1250;

/** The grace period while tables are rebuilt is the longer of a fixed time and a share of the run time so far. */
const ROOM_GRACE_MS = 10_000;
const ROOM_GRACE_SHARE = 0.25;

/**
 * The checks of temporal properties after a limit may exceed the limits of time and memory by this share. They get at
 * least CALL_GRACE_MS.
 */
const AT_LIMIT_SHARE = 0.1;

export interface WatchedSearch {
  readonly control: Int32Array;
  /** The shared memory of spec-calls.ts. */
  readonly calls: SharedArrayBuffer;
  /** Terminates the workers. `unended`: the spec's function that does not return, or null. */
  readonly giveUp: (unended: string | null) => void;
  /** Ends a search that has its verdict but is too slow at finding causes. `atLimit`: a limit was reached. */
  readonly conclude: (atLimit: boolean) => void;
  /** Asks for `count` workers in total, as far as they fit in memory. */
  readonly useWorkers: (count: number) => void;
  /** Called at each look at the resident memory. */
  readonly onMemory: (residentBytes: number) => void;
}

export class SearchMonitor {
  readonly #watched: WatchedSearch;
  readonly #options: SearchOptions;
  readonly #hooks: SearchHooks;
  readonly #started: number;
  /** The time limit, counted from `#started`. */
  #limitMs: number;
  readonly #calls: CallReader;
  readonly #gauge = new MemoryGauge();
  readonly #timer: NodeJS.Timeout;
  /** Null until the model is known. */
  #memory: SharedMemory | null = null;
  #usageBefore = process.cpuUsage();
  #peakBytes = 0;
  #reportedAt = 0;
  #growthDueMs = GROWTH_FIRST_MS;
  readonly #levels: number[] = [];
  growing = "";
  /** The time that the search took in earlier processes, before it was resumed. */
  secondsBefore = 0;
  /** The workers that are looking for the causes of violations. Null until every worker has reported its results. */
  explaining: ReadonlySet<number> | null = null;
  /** When the watch first saw the audit phase. */
  #auditedAt: number | null = null;
  /** When the watch first saw the checks of temporal properties after a limit. */
  #checkedAt: number | null = null;
  /** When the watch first saw that the workers only look for causes. */
  #explainingSince: number | null = null;
  /** When the search was first asked to stop. */
  #askedAt: number | null = null;
  /** When the watch last waited for a call that was running at a simulation's time limit. */
  #awaitedAt = Number.NEGATIVE_INFINITY;
  /** The last limit that was reached. While traces are built, a limit is noted only here, not in CONTROL.interrupt. */
  #limit: number = STOP.none;

  constructor(watched: WatchedSearch, options: SearchOptions, hooks: SearchHooks) {
    this.#watched = watched;
    this.#options = options;
    this.#hooks = hooks;
    this.#started = hooks.startedAt ?? performance.now();
    this.#limitMs = 1000 * (options.secondsMax ?? Number.POSITIVE_INFINITY);
    this.#calls = new CallReader(watched.calls);
    this.#timer = setInterval(() => this.look(), LOOK_MS);
    hooks.signal?.addEventListener("abort", this.#onAbort);
    if (hooks.signal?.aborted === true) this.#onAbort();
  }

  get peakBytes(): number {
    return this.#peakBytes;
  }

  /** The memory that counts towards the limit. */
  get residentBytes(): number {
    return this.#gauge.bytes();
  }

  get seconds(): number {
    return this.secondsBefore + (performance.now() - this.#started) / 1000;
  }

  /** Whether the user has interrupted, and no checkpoint requires an orderly stop. */
  get isHurried(): boolean {
    return this.#hooks.signal?.aborted === true && this.#options.checkpoint === undefined;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#hooks.signal?.removeEventListener("abort", this.#onAbort);
  }

  begin(memory: SharedMemory): void {
    this.#memory = memory;
    this.#usageBefore = process.cpuUsage();
  }

  look(): void {
    const now = performance.now();
    const { memoryBytesMax } = this.#options;
    const resident = this.residentBytes;
    this.#peakBytes = Math.max(this.#peakBytes, resident);
    if (this.#isAuditing) this.#auditedAt ??= now;
    this.#watched.onMemory(resident);
    if (resident > memoryBytesMax) this.#stop(STOP.memory);
    if (this.#hooks.isTimeUp?.() === true) this.#limitMs = Math.min(this.#limitMs, now - this.#started);
    if (now - this.#started > this.#limitMs) this.#stop(STOP.seconds);
    if (this.#isCheckingAtLimit) this.#endCheckIfOverdue(now, resident);
    this.#calls.look(now);
    if (this.explaining !== null && this.#calls.unended(now, CALL_GRACE_MS, this.explaining) !== null)
      return this.#watched.conclude(false);
    if (this.explaining !== null) this.#explainingSince ??= now;
    // Finding the causes in a long trace may take minutes, so after a limit that analysis gets only one second.
    if (
      this.#askedAt !== null &&
      this.#explainingSince !== null &&
      this.#hooks.signal?.aborted !== true &&
      now - Math.max(this.#askedAt, this.#explainingSince) > CALL_GRACE_MS
    )
      return this.#watched.conclude(true);
    if (this.#askedAt !== null) this.#giveUpIfStuck(now, this.#askedAt);
    if (this.#askedAt === null && this.#memory !== null)
      this.#watched.useWorkers(this.#workersWanted(this.#memory));
    this.#askForGrowthIfDue(now);
    if (now - this.#reportedAt < PROGRESS_MS) return;
    this.#reportedAt = now;
    if (this.#memory !== null) this.#reportProgress(this.#memory, resident);
  }

  #workersWanted(memory: SharedMemory): number {
    const { control, levels } = memory;
    const expanded = total(memory, STATS.expanded);
    // The workers that solve cases have all started at once.
    if (control[CONTROL.explored] !== 0 || expanded === 0 || hasTrait(this.#options, "shares-cases"))
      return 1;
    // Use all workers once states are on disk: the search is large, and sorting and merging files adds work.
    if (control[DISK.onDisk] !== 0) return this.#options.workers;
    const { user, system } = process.cpuUsage(this.#usageBefore);
    const search: SearchSoFar = {
      depth: Math.max(0, control[CONTROL.depth]),
      widthAt: (depth) => Math.max(1, levels[2 * depth + 1]),
      expanded,
      queued: total(memory, STATS.distinct) - expanded,
      seconds: (user + system) / 1e6,
      workers: 1 + control[CONTROL.joined],
    };
    return workersWanted(search, this.#options);
  }

  #askForGrowthIfDue(now: number): void {
    const elapsedMs = now - this.#started;
    if (elapsedMs < this.#growthDueMs) return;
    this.#growthDueMs = 2 * elapsedMs;
    this.#watched.control[BFS.growthWanted] = 1;
  }

  get #isCheckingAtLimit(): boolean {
    return this.#watched.control[LIVENESS.isAtLimit] === 1;
  }

  /** See liveness/partial-checks.ts. */
  #endCheckIfOverdue(now: number, residentBytes: number): void {
    const { memoryBytesMax } = this.#options;
    const { control } = this.#watched;
    this.#checkedAt ??= now;
    const graceMs = Math.max(CALL_GRACE_MS, AT_LIMIT_SHARE * this.#limitMs);
    if (now > Math.max(this.#checkedAt, this.#started + this.#limitMs) + graceMs)
      control[CONTROL.interrupt] ||= STOP.seconds;
    if (residentBytes > (1 + AT_LIMIT_SHARE) * memoryBytesMax) control[CONTROL.interrupt] ||= STOP.memory;
  }

  get #isAuditing(): boolean {
    return this.#watched.control[CONTROL.phase] === PHASE.audit;
  }

  /** Returns how long the audit phase has run since the search was asked to stop. */
  #auditedFor(now: number): number {
    if (!this.#isAuditing || this.#auditedAt === null || this.#askedAt === null) return 0;
    return now - Math.max(this.#auditedAt, this.#askedAt);
  }

  readonly #onAbort = (): void => {
    this.#watched.control[CONTROL.interrupt] = STOP.interrupt;
    this.#askedAt ??= performance.now();
  };

  #stop(reason: number): void {
    const { control } = this.#watched;
    const now = performance.now();
    this.#askedAt ??= now;
    this.#limit = reason;
    // Pairs with the load in walks/walk-numbers.ts. While one worker shrinks a failure, no interrupt stops the others.
    if (this.#options.task?.name === "walk-batch") Atomics.store(control, WALKS.isClosed, 1);
    if (control[CONTROL.interrupt] !== STOP.none) return;
    // Once all states are explored, a limit stops only the audit, after a grace period. Traces are still built.
    if (control[CONTROL.explored] === 0 || this.#auditedFor(now) > CALL_GRACE_MS)
      control[CONTROL.interrupt] = reason;
  }

  /** Whether only its time limit stops a simulation. That is a pass, so it matters whether a running call returns. */
  get #endsSimulation(): boolean {
    const { task, memoryBytesMax } = this.#options;
    if (task?.name !== "walk-batch" && task?.name !== "sample") return false;
    const isUrgent = this.#hooks.signal?.aborted === true || this.#peakBytes > memoryBytesMax;
    return this.#limit === STOP.seconds && !isUrgent;
  }

  /** Returns the name of a spec's function that has used up its grace period, or null. */
  #unendedCall(now: number, askedAt: number): string | null {
    // Giving up after a walk has failed would lose the failure.
    const isShrinking =
      this.#options.task?.name === "walk-batch" && this.#watched.control[CONTROL.explored] !== 0;
    if (!this.#endsSimulation) return this.#calls.unended(now, isShrinking ? LONG_GRACE_MS : CALL_GRACE_MS);
    const share = Math.min(SIMULATED_GRACE_SHARE * (askedAt - this.#started), LONG_GRACE_MS);
    const ownGraceMs = isShrinking ? LONG_GRACE_MS : Math.max(CALL_GRACE_MS, share);
    // `answerSeconds` limits one wait. The other waits count, because a function may give commands forever.
    const isOverdue = ({ since, longestWaitMs }: RunningCall): boolean =>
      now - since >= (longestWaitMs === null ? ownGraceMs : LONG_GRACE_MS + longestWaitMs);
    return this.#calls.running.find(isOverdue)?.name ?? null;
  }

  /** Returns whether a call from the time limit still runs, or its worker needs time to report the outcome. */
  #awaitsCall(now: number, askedAt: number): boolean {
    if (this.#calls.running.some(({ since }) => since < askedAt + END_MS)) this.#awaitedAt = now;
    return now - this.#awaitedAt < ENGINE_GRACE_MS;
  }

  #giveUpIfStuck(now: number, askedAt: number): void {
    const { control, giveUp } = this.#watched;
    if (now - askedAt < END_MS) return;
    const unended = this.#unendedCall(now, askedAt);
    if (unended !== null) {
      // Record the limit, so that the result names it as the reason for stopping.
      if (this.explaining === null) control[CONTROL.interrupt] ||= this.#limit;
      return giveUp(unended);
    }
    if (this.#endsSimulation && this.#awaitsCall(now, askedAt)) return;
    if (this.isHurried && now - askedAt > INTERRUPT_GRACE_MS) {
      this.#onAbort();
      return giveUp(null);
    }
    if (this.#isAuditing) {
      const asked = this.#auditedFor(now);
      if (asked > CALL_GRACE_MS && this.#hooks.signal?.aborted === true) this.#onAbort();
      if (asked > CALL_GRACE_MS + ENGINE_GRACE_MS) giveUp(null);
      return;
    }
    if (control[CONTROL.explored] !== 0) {
      if (this.#hooks.signal?.aborted !== true) return;
      // A user who interrupts the run does not want to wait for a slow trace.
      if (now - askedAt > CALL_GRACE_MS) this.#onAbort();
    }
    const makesRoom = control[CONTROL.makingRoom] !== 0 || control[CONTROL.reindex] !== 0;
    const grace = makesRoom
      ? Math.max(ROOM_GRACE_MS, (askedAt - this.#started) * ROOM_GRACE_SHARE)
      : ENGINE_GRACE_MS;
    if (now - askedAt > grace) giveUp(null);
  }

  #reportProgress(memory: SharedMemory, memoryBytes: number): void {
    const { onProgress } = this.#hooks;
    if (onProgress === undefined) return;
    const { control } = memory;
    const distinct = total(memory, STATS.distinct);
    const countsSets = hasTrait(this.#options, "counts-sets");
    const depth = countsSets ? 0 : Math.max(0, control[CONTROL.depth]);
    // A worker writes the width of a level before it publishes the new depth.
    for (let at = this.#levels.length; at <= depth && memory.levels[2 * at + 1] > 0; at++)
      this.#levels.push(memory.levels[2 * at + 1]);
    // A resumed search sets its depth after it has read the checkpoint.
    const isRestoring = this.#options.checkpoint?.resume === true && depth === 0;
    const count = this.#isAuditing ? control[AUDIT.digestCount] : 0;
    onProgress({
      depth,
      levels: this.#levels.slice(0, depth + 1),
      generated: total(memory, STATS.generated),
      distinct,
      queued: distinct - total(memory, STATS.expanded),
      seconds: this.seconds,
      memoryBytes,
      ...(countsSets && { countsSets }),
      ...(hasTrait(this.#options, "shares-cases") && {
        countsCases: true,
        completeSpends: control[REDUCE.spendCount] - 1,
      }),
      ...((control[CONTROL.explored] === 0 || this.#isCheckingAtLimit) && DECIDING.has(control[CONTROL.phase])
        ? { isDeciding: true }
        : {}),
      ...(count > 0 && { audited: { done: Math.min(control[AUDIT.digests], count), count } }),
      ...(isRestoring && { isRestoring }),
      growing: this.growing,
    });
  }
}
