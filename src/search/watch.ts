/**
 * Watches over a search from the thread that started it: limits of time and memory, the caller's signal, progress, and
 * whether there is enough to do for more workers.
 *
 * A limit or a signal asks the workers to end, which they do at their next barrier with all that they know. What
 * cannot end so is given up: at once where a function of the spec does not return, else when it takes long. No
 * function of the spec runs in this thread, so that nothing keeps it from looking.
 */

import { STOP } from "../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS, total } from "../engine/store/memory.ts";
import { DISK } from "./disk/control.ts";
import { PHASE } from "./phase.ts";
import type { SearchHooks, SearchOptions } from "./result.ts";
import { CallReader } from "./spec-calls.ts";

/** How often time and memory are looked at, and how often progress is told. */
const LOOK_MS = 50;
const PROGRESS_MS = 250;

/** Another worker is worth its start, and its cold code, for so much work that is left. */
const WORKER_SECONDS = 4;

/** A search spends about so long on warming up, which says nothing about the work that is left. */
const WARM_SECONDS = 3;

/** Workers can share a level of so many states. */
const WIDE = 1000;

/** What is done for temporal properties before they are decided. */
const DECIDING: ReadonlySet<number> = new Set([PHASE.count, PHASE.trim, PHASE.follow, PHASE.fairScc]);

/** How long workers may take to end by themselves, and after how long a function of the spec is said not to return. */
const END_MS = 500;
const CALL_GRACE_MS = 1000;

/** The same for the engine, as where a state has very many orders of its names. */
const ENGINE_GRACE_MS = 2000;

/** The same after an interrupt, which must end the process within two seconds unless a checkpoint is written. */
const INTERRUPT_GRACE_MS = 1250;

/** The same while all states are encoded or indexed anew: so long, or this share of the time until then. */
const ROOM_GRACE_MS = 10_000;
const ROOM_GRACE_SHARE = 0.25;

export interface Watched {
  readonly control: Int32Array;
  /** Where threads say which function of the spec they are in. */
  readonly calls: SharedArrayBuffer;
  /** `unended`: the function that does not return, or null. */
  readonly giveUp: (unended: string | null) => void;
  /** All that must be told is, and what else there is takes too long. `atLimit`: a limit ended it. */
  readonly conclude: (atLimit: boolean) => void;
  /** There is enough to do for so many. */
  readonly useWorkers: (count: number) => void;
}

export class Watch {
  readonly #watched: Watched;
  readonly #options: SearchOptions;
  readonly #hooks: SearchHooks;
  readonly #started: number;
  readonly #calls: CallReader;
  readonly #timer: NodeJS.Timeout;
  /** Null until the model is known. */
  #memory: SharedMemory | null = null;
  #usageBefore = process.cpuUsage();
  #peakBytes = 0;
  #reportedAt = 0;
  readonly #levels: number[] = [];
  /** See Progress. */
  growing = "";
  /** That the search took in other processes, before it went on in this one. */
  secondsBefore = 0;
  /** The workers, once the verdict is known and only causes are looked for. Others may still be loading the spec. */
  explaining: ReadonlySet<number> | null = null;
  /** When the audit at the end of the search was seen to have begun. */
  #auditedAt: number | null = null;
  /** Since when causes are looked for. */
  #explainingSince: number | null = null;
  /** When the search was asked to end. */
  #askedAt: number | null = null;
  /** The limit that was reached last. Workers that work out a trace are not told of it. */
  #limit: number = STOP.none;

  constructor(watched: Watched, options: SearchOptions, hooks: SearchHooks) {
    this.#watched = watched;
    this.#options = options;
    this.#hooks = hooks;
    this.#started = hooks.startedAt ?? performance.now();
    this.#calls = new CallReader(watched.calls);
    this.#timer = setInterval(() => this.look(), LOOK_MS);
    hooks.signal?.addEventListener("abort", this.#onAbort);
    if (hooks.signal?.aborted === true) this.#onAbort();
  }

  get peakBytes(): number {
    return this.#peakBytes;
  }

  get seconds(): number {
    return this.secondsBefore + (performance.now() - this.#started) / 1000;
  }

  /** Whether the user has interrupted, and no checkpoint needs the workers to end in order. */
  get isHurried(): boolean {
    return this.#hooks.signal?.aborted === true && this.#options.checkpoint === undefined;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#hooks.signal?.removeEventListener("abort", this.#onAbort);
  }

  /** From now on there is progress to tell. */
  begin(memory: SharedMemory): void {
    this.#memory = memory;
    this.#usageBefore = process.cpuUsage();
  }

  look(): void {
    const now = performance.now();
    const { secondsMax, memoryBytesMax } = this.#options;
    const resident = process.memoryUsage.rss() + (this.#hooks.bytesBeside?.() ?? 0);
    this.#peakBytes = Math.max(this.#peakBytes, resident);
    if (this.#isAuditing) this.#auditedAt ??= now;
    if (resident > memoryBytesMax) this.#stop(STOP.memory);
    if (secondsMax !== null && now - this.#started > secondsMax * 1000) this.#stop(STOP.seconds);
    this.#calls.look(now);
    if (this.explaining !== null && this.#calls.unended(now, CALL_GRACE_MS, this.explaining) !== null)
      return this.#watched.conclude(false);
    if (this.explaining !== null) this.#explainingSince ??= now;
    // A trace with hundreds of steps may take minutes to explain. Its causes have a second after a limit.
    if (
      this.#askedAt !== null &&
      this.#explainingSince !== null &&
      this.#hooks.signal?.aborted !== true &&
      now - Math.max(this.#askedAt, this.#explainingSince) > CALL_GRACE_MS
    )
      return this.#watched.conclude(true);
    if (this.#askedAt !== null) this.#giveUpIfStuck(now, this.#askedAt);
    if (now - this.#reportedAt < PROGRESS_MS) return;
    this.#reportedAt = now;
    if (this.#memory === null) return;
    this.#reportProgress(this.#memory, resident);
    this.#watched.useWorkers(1 + Math.floor(this.#secondsLeft(this.#memory) / WORKER_SECONDS));
  }

  /**
   * Estimates the work of all workers together: for the states that are known and, while levels are wide and growing, as much
   * again as was done. It counts processor time, so that a busy machine changes nothing.
   */
  #secondsLeft(memory: SharedMemory): number {
    const expanded = total(memory, STATS.expanded);
    if (memory.control[CONTROL.explored] !== 0 || expanded === 0) return 0;
    // Memory was full of states, and there is more to do with those on disk than to expand them.
    if (memory.control[DISK.onDisk] !== 0) return Number.POSITIVE_INFINITY;
    const { user, system } = process.cpuUsage(this.#usageBefore);
    const seconds = (user + system) / 1e6;
    const queued = total(memory, STATS.distinct) - expanded;
    const width = memory.levels[2 * Math.max(0, memory.control[CONTROL.depth]) + 1];
    const isGrowing = queued >= Math.max(WIDE, width);
    return (queued * seconds) / expanded + (isGrowing ? Math.max(0, seconds - WARM_SECONDS) : 0);
  }

  get #isAuditing(): boolean {
    return this.#watched.control[CONTROL.phase] === PHASE.audit;
  }

  /** How long the audit at the end has gone on since the search was asked to end. */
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
    if (control[CONTROL.interrupt] !== STOP.none) return;
    // Once something is found, a limit leaves the time to work out its trace. The audit may find a little more before it ends.
    if (control[CONTROL.explored] === 0 || this.#auditedFor(now) > CALL_GRACE_MS)
      control[CONTROL.interrupt] = reason;
  }

  #giveUpIfStuck(now: number, askedAt: number): void {
    const { control, giveUp } = this.#watched;
    if (now - askedAt < END_MS) return;
    const unended = this.#calls.unended(now, CALL_GRACE_MS);
    if (unended !== null) {
      // The result names the limit as the reason.
      if (this.explaining === null) control[CONTROL.interrupt] ||= this.#limit;
      return giveUp(unended);
    }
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
      // Whoever interrupts a run does not wait for a trace that takes long.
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
    const depth = Math.max(0, control[CONTROL.depth]);
    // A worker writes how wide a level is before it announces the level.
    for (let at = this.#levels.length; at <= depth && memory.levels[2 * at + 1] > 0; at++)
      this.#levels.push(memory.levels[2 * at + 1]);
    onProgress({
      depth,
      levels: this.#levels.slice(0, depth + 1),
      generated: total(memory, STATS.generated),
      distinct,
      queued: distinct - total(memory, STATS.expanded),
      seconds: this.seconds,
      memoryBytes,
      ...(control[CONTROL.explored] === 0 && DECIDING.has(control[CONTROL.phase])
        ? { isDeciding: true }
        : {}),
      growing: this.growing,
    });
  }
}
