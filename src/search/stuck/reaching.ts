/** The pass that marks a state if it is final, or if a step that is no fault leads to a marked state. */
import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Pass } from "../../engine/state-space.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { STUCK } from "./control.ts";

/** The marks of the stored states. Only its own short search may change the mark of a state that is `alone`. */
export const MARK = { open: 0, reaches: 1, alone: 2 } as const;

export class Reaching implements Pass {
  readonly skipsStuttering = true;
  readonly #engine: Engine;
  readonly #finals: readonly Check[];
  readonly #ids: Int32Array;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#finals = engine.checks.all.filter(({ kind }) => kind === "final");
    this.#ids = new Int32Array(engine.model.slotCount);
  }

  wants(state: number): boolean {
    return this.#engine.memory.marks[state] === MARK.open;
  }

  onError(): void {}

  mustPause(): boolean {
    return this.isOver();
  }

  isOver(): boolean {
    return this.#engine.memory.control[CONTROL.interrupt] !== STOP.none;
  }

  /** Other workers set marks meanwhile. That race is harmless, because the sweeps repeat until no mark is new. */
  work(): void {
    const { space, memory } = this.#engine;
    const { marks, control } = memory;
    const { parents, parentOf, targets, count, parentCount } = space.batch;
    const needsOnlyStep = control[STUCK.needsOnlyStep] === 1;
    space.lookUp();
    for (let k = 0; k < count; k++) {
      const helps = needsOnlyStep ? space.isChange(k) : targets[k] >= 0 && marks[targets[k]] === MARK.reaches;
      if (helps && !space.isFault(k)) this.#mark(parents[parentOf[k]]);
    }
    for (let slot = 0; slot < parentCount; slot++)
      if (marks[parents[slot]] === MARK.open && this.#isFinal(parents[slot])) this.#mark(parents[slot]);
  }

  #mark(state: number): void {
    const { marks, control } = this.#engine.memory;
    marks[state] = MARK.reaches;
    if (control[STUCK.hasMarked] === 0) control[STUCK.hasMarked] = 1;
  }

  /** A test that throws counts as false here, because it may be written only for states without a step. */
  #isFinal(state: number): boolean {
    const { space, checks } = this.#engine;
    space.table.load(state, this.#ids);
    return this.#finals.some((check) => checks.some(check, this.#ids) === true);
  }
}
