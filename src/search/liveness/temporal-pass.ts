/** What all passes over stored states have in common that decide temporal properties: they find successors, and store none. */
import type { Check } from "../../engine/properties/check.ts";
import type { Pass, StateSpace } from "../../engine/state-space.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import type { Nodes } from "./nodes.ts";

export abstract class TemporalPass implements Pass {
  protected readonly space: StateSpace;
  protected readonly memory: SharedMemory;
  protected readonly nodes: Nodes;

  constructor(space: StateSpace, memory: SharedMemory, nodes: Nodes) {
    this.space = space;
    this.memory = memory;
    this.nodes = nodes;
  }

  abstract work(): void;

  onEnd(_: number, __: Int32Array, ___: number): void {}

  onError(_: number, __: number): void {}

  onExcluded(_: Check, __: number): void {}

  mustPause(): boolean {
    return this.isOver();
  }

  isOver(): boolean {
    return this.memory.control[CONTROL.interrupt] !== STOP.none;
  }

  hasRoom(): boolean {
    return true;
  }

  clear(): void {}

  /** Whether a state is one that the range has handed out already. */
  protected hasPassed(state: number): boolean {
    // Pairs with the addition by which a worker takes states of the range: what was written before this is read after it.
    return state < Atomics.load(this.memory.control, CONTROL.levelNext);
  }
}
