/**
 * The pass that marks all shortest paths to a finding. It expands the levels again, from the last to the first, and
 * marks a state if the finding occurs in it, or if it has a marked successor in the next level. A mark is 1 + the least
 * number of faults on a path from the state to the finding; 0 means unmarked. counterexample.ts follows the marks.
 */

import type { Engine } from "../../engine/engine.ts";
import type { StuckSteps } from "../../engine/loop/successors.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import type { Pass } from "../../engine/state-space.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { rangeOf } from "../bfs/levels.ts";
import { DISK } from "../disk/control.ts";
import { TRACE } from "./control.ts";

/** The largest cost that a mark can hold, since a mark is one byte and 0 means unmarked. */
const COST_MAX = 254;

export class Marking implements Pass {
  target: Finding | null = null;
  readonly #engine: Engine;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  onStuck(slot: number, ids: Int32Array, steps: StuckSteps): void {
    if (this.target!.kind !== "deadlock" || !this.#isLast()) return;
    if (this.#engine.transitions.standstillIn(ids, steps === "stuttering") === "deadlock")
      this.#mark(slot, 0);
  }

  onError(slot: number, action: number): void {
    if (this.target!.action === action && this.#isLast()) this.#mark(slot, 0);
  }

  mustPause(): boolean {
    return this.#engine.memory.control[CONTROL.interrupt] !== 0;
  }

  isOver(): boolean {
    return false;
  }

  work(): void {
    if (this.#isLast()) this.#markFinding();
    else this.#markAncestors();
  }

  #markFinding(): void {
    const { space, checks, findings } = this.#engine;
    const target = this.target!;
    const { check } = target;
    if (check === null) return;
    const irreflexive = check.kind === "step" ? checks.irreflexiveBits : 0;
    const always = check.seen.size > 0 ? check.bit : irreflexive;
    for (let k = 0; k < space.batch.count; k++) {
      if (((space.batch.concerned[k] | always) & check.bit) === 0) continue;
      space.loadStep(k);
      if (findings.violates(target, space.actionOf(k), space.from, space.to))
        this.#mark(space.batch.parentOf[k], space.isFault(k) ? 1 : 0);
    }
  }

  #markAncestors(): void {
    const { space, memory } = this.#engine;
    const { marks, control } = memory;
    const first = control[CONTROL.levelStart];
    const end = control[CONTROL.levelEnd];
    const isOnDisk = control[DISK.onDisk] === 1;
    // In a sampled search, a state that was not expanded can have a successor that was first stored many levels later.
    const nextEnd = isOnDisk
      ? first
      : rangeOf(memory, control[CONTROL.depth] + 1, space.table.roots.idCount)[1];
    space.lookUp();
    for (let k = 0; k < space.batch.count; k++) {
      const found = space.batch.targets[k];
      // Only successors in the next level count. That level has higher state ids than this one; with --disk, lower ids.
      if (found < 0 || found >= nextEnd || (!isOnDisk && found < end) || marks[found] === 0) continue;
      this.#mark(space.batch.parentOf[k], marks[found] - 1 + (space.isFault(k) ? 1 : 0));
    }
  }

  /** Whether the finding occurs in the level being expanded. */
  #isLast(): boolean {
    const { control } = this.#engine.memory;
    return control[CONTROL.depth] === control[TRACE.targetDepth];
  }

  #mark(slot: number, cost: number): void {
    const { marks } = this.#engine.memory;
    const state = this.#engine.space.batch.parents[slot];
    const mark = Math.min(cost, COST_MAX) + 1;
    if (marks[state] === 0 || marks[state] > mark) marks[state] = mark;
  }
}
