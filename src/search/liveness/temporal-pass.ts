/** The base of the passes that decide temporal properties. They look up successors and store no states. */
import type { Pass, StateSpace } from "../../engine/state-space.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import type { LivenessNodes } from "./nodes.ts";

export abstract class TemporalPass implements Pass {
  protected readonly space: StateSpace;
  protected readonly memory: SharedMemory;
  protected readonly nodes: LivenessNodes;
  /** States that need expanding although the pass has gone by them. This worker expands them next. */
  protected readonly late: number[] = [];

  constructor(space: StateSpace, memory: SharedMemory, nodes: LivenessNodes) {
    this.space = space;
    this.memory = memory;
    this.nodes = nodes;
  }

  abstract work(): void;

  next(): number {
    return this.late.pop() ?? -1;
  }

  onError(): void {}

  mustPause(): boolean {
    return this.isOver();
  }

  isOver(): boolean {
    return this.memory.control[CONTROL.interrupt] !== STOP.none;
  }

  /** Returns whether the pass has reached `state`, that is, whether some worker has already claimed it. */
  protected hasPassed(state: number): boolean {
    // This load pairs with the Atomics.add that claims states, so a worker that claims `state` later sees our writes.
    return state < Atomics.load(this.memory.control, CONTROL.levelNext);
  }
}
