/**
 * One worker's part of the breadth-first search: stores successors, checks the new states, and records findings. A
 * finding holds only a depth and no state (findings.ts), so the result does not depend on which worker records it.
 */

import type { Engine } from "../../engine/engine.ts";
import type { StuckSteps } from "../../engine/loop/successors.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Pass, StateSpace } from "../../engine/state-space.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS, statsOf } from "../../engine/store/memory.ts";
import { DISK } from "../disk/control.ts";
import type { Sample } from "../result.ts";
import { ownCalls } from "../spec-calls.ts";
import { workOf } from "../work.ts";
import { BatchChecks } from "./batch-checks.ts";
import { BFS } from "./control.ts";
import type { Roles } from "./roles.ts";

/** The random numbers of `#drawn` are below this. */
const DRAW_END = 2 ** 32;

/** Returns the threshold for sampling a level: a state is expanded if its random number is below the threshold. */
function drawLimitOf({ width }: Sample, levelWidth: number): number {
  return levelWidth <= width ? DRAW_END : Math.floor((width / levelWidth) * DRAW_END);
}

/** Hashes the content of a state, so the result is the same in every engine and for any number of workers. */
export function hashOfState(parts: PartStore, ids: Int32Array, seed: number): number {
  let hash = seed;
  for (let at = 0; at < ids.length; at++) hash = avalanche(hash ^ parts.hashOfPart(at, ids[at]));
  return hash >>> 0;
}

interface BreadthFirstOptions {
  readonly deadlock: boolean;
  readonly worker: number;
  /** Absent if this is the only worker, and so evaluates the spec itself. */
  readonly roles?: Roles | null;
  readonly sample: Sample | null;
  readonly workMax?: number | undefined;
  /** The hashes of the only states to expand; null if the search has no guide. */
  readonly guided?: ReadonlySet<number> | null;
  /** Returns whether the states in memory must go to disk before more are stored. */
  readonly isFull: () => boolean;
  /** Called for each batch that is committed. */
  readonly onSteps?: () => void;
}

export class BreadthFirstPass implements Pass {
  readonly skipsKnown = true;
  readonly skipsStuttering: boolean;
  unevaluated: number[] | null = null;
  readonly #roles: Roles | null;
  readonly #engine: Engine;
  readonly #memory: SharedMemory;
  readonly #space: StateSpace;
  readonly #batchChecks: BatchChecks;
  readonly #deadlock: boolean;
  readonly #workMax: number;
  readonly #isFull: () => boolean;
  readonly #onSteps: (() => void) | null;
  readonly #stats: Float64Array;

  // The counts and findings of the current batch. They take effect in `#commit`.
  #boundTerminal = 0;
  #excused = 0;
  readonly #staged: (() => void)[] = [];

  // A sampling search expands only the states whose random number is below `#drawLimit`.
  readonly #sample: Sample | null;
  #drawLimit = DRAW_END;
  readonly #guided: ReadonlySet<number> | null;
  readonly #ids: Int32Array;

  constructor(engine: Engine, options: BreadthFirstOptions) {
    const { space, memory, checks, findings } = engine;
    this.#engine = engine;
    this.#roles = options.roles ?? null;
    if (this.#roles?.isEvaluator === false) this.unevaluated = [];
    this.#isFull = options.isFull;
    this.#workMax = options.workMax ?? Number.POSITIVE_INFINITY;
    this.#onSteps = options.onSteps ?? null;
    this.skipsStuttering =
      this.#onSteps === null && checks.all.every(({ stuttering }) => stuttering.size === 0);
    this.#space = space;
    this.#memory = memory;
    this.#deadlock = options.deadlock;
    this.#sample = options.sample;
    this.#guided = options.guided ?? null;
    this.#stats = statsOf(memory, options.worker);
    this.#batchChecks = new BatchChecks(space, checks, findings);
    this.#ids = new Int32Array(checks.slotCount);
  }

  refresh(): void {
    this.#batchChecks.refresh();
    this.#drawLimit = this.#sample === null ? DRAW_END : drawLimitOf(this.#sample, this.#levelWidth());
  }

  #levelWidth(): number {
    const { control, levels } = this.#memory;
    return levels[2 * Math.max(0, control[CONTROL.depth]) + 1];
  }

  beforeBlock(first: number[]): void {
    this.#roles?.beforeBlock(first);
    // A worker that has become an evaluator must still queue the states that it has skipped in this batch.
    if (this.#roles?.isEvaluator === true && this.unevaluated?.length === 0) this.unevaluated = null;
  }

  wants(state: number): boolean {
    if (this.#guided !== null) return this.#guided.has(this.#drawn(state));
    return this.#drawLimit === DRAW_END || this.#drawn(state) < this.#drawLimit;
  }

  /** Returns a random number for a state. */
  #drawn(state: number): number {
    const ids = this.#ids;
    this.#space.table.load(state, ids);
    return hashOfState(this.#engine.parts, ids, this.#sample!.seed);
  }

  onStuck(_: number, ids: Int32Array, steps: StuckSteps, boundsHit: number): void {
    const { transitions, findings } = this.#engine;
    const isAsked = this.#deadlock || this.#engine.model.monitors.size > 0;
    // The test of a final state also notes its open operations.
    const found = isAsked ? transitions.standstillIn(ids, steps === "stuttering") : null;
    if (found === "bound") this.#engine.parts.clientCalls.noteEnd(ids, found);
    const standstill = this.#deadlock ? found : null;
    if (standstill === "bound") this.#excused++;
    if (standstill === "deadlock") this.#staged.push(() => findings.noteDeadlock());
    if (steps !== "none" || boundsHit === 0) return;
    if (standstill === "bound" || transitions.replay.isCut(ids, boundsHit)) this.#boundTerminal++;
  }

  onError(_: number, action: number): void {
    this.#staged.push(() => this.#engine.findings.noteActionError(action));
  }

  onExcluded(check: Check, found: number): void {
    this.#engine.findings.noteFound(check, found);
  }

  mustPause(): boolean {
    const { control } = this.#memory;
    const statesMax = control[BFS.statesMax];
    if (statesMax > 0 && this.#isAtLimit(statesMax) && !this.isOver())
      control[CONTROL.interrupt] = STOP.states;
    return this.isOver() || this.#isFull();
  }

  #isAtLimit(statesMax: number): boolean {
    const distinct = this.#space.table.roots.idCount;
    const work = workOf({ distinct, generated: this.#stats[STATS.generated], calls: ownCalls() });
    return distinct >= statesMax || work >= this.#workMax;
  }

  isOver(): boolean {
    return this.#memory.control[CONTROL.interrupt] !== STOP.none;
  }

  hasRoom(): boolean {
    return this.#space.reserve();
  }

  work(): void {
    const space = this.#space;
    const stored = space.store();
    // With states on disk, a state that is new in memory may already be in a file. The merge counts it later.
    if (this.#memory.control[DISK.onDisk] === 0) this.#stats[STATS.distinct] += stored;
    const { roots, inner } = space.table;
    if (roots.full || inner.full) {
      this.#memory.control[BFS.isTorn] = 1;
      this.#engine.findings.noteCapacity("states");
    }
    this.#batchChecks.run();
    this.#onSteps?.();
    this.#commit();
  }

  clear(): void {
    this.#boundTerminal = 0;
    this.#excused = 0;
    this.#staged.length = 0;
    if (this.unevaluated !== null) this.unevaluated.length = 0;
  }

  #commit(): void {
    const stats = this.#stats;
    const { parents, parentCount, enabled, generated, boundsHit } = this.#space.batch;
    const { unevaluated } = this;
    stats[STATS.expanded] += parentCount - (unevaluated?.length ?? 0);
    if (unevaluated !== null) for (const slot of unevaluated) this.#roles!.queueState(parents[slot]);
    stats[STATS.boundTerminal] += this.#boundTerminal;
    stats[STATS.excused] += this.#excused;
    for (let action = 0; action < generated.length; action++) {
      stats[STATS.generated] += generated[action];
      stats[STATS.first + 2 * action] += enabled[action];
      stats[STATS.first + 2 * action + 1] += generated[action];
    }
    if (boundsHit !== 0) Atomics.or(this.#memory.control, BFS.boundsHit, boundsHit);
    for (const note of this.#staged) note();
  }
}
