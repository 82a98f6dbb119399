/** The actions, goals and guards that the traces have yet to cover. */
import type { Check } from "../../../engine/properties/check.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep, WalkTrace } from "../../../walks/system.ts";
import type { Missed } from "../api.ts";
import { isDisabled, type TestedSystem } from "./tested-system.ts";

export class Targets {
  readonly #actions: Set<string>;
  readonly #goals: Set<string>;
  readonly #guards: Set<string>;

  constructor(system: TestedSystem, triedActions: readonly string[]) {
    this.#guards = new Set(triedActions);
    this.#actions = new Set(system.walked.engine.model.actions.map(({ name }) => name));
    this.#goals = new Set(goalsOf(system).map(({ name }) => name));
  }

  get missed(): Missed {
    return { actions: [...this.#actions], goals: [...this.#goals], guards: [...this.#guards] };
  }

  get areCovered(): boolean {
    return this.#actions.size + this.#goals.size + this.#guards.size === 0;
  }

  /** Notes a path, and returns whether it covers something new. */
  notePath(system: TestedSystem, { start, steps }: WalkTrace<Ids>): boolean {
    let isNew = this.noteState(system, system.starts[start]);
    for (const step of steps) {
      if (this.noteAction(step)) isNew = true;
      if (this.noteState(system, step.to)) isNew = true;
    }
    return isNew;
  }

  noteAction(step: WalkStep<Ids>): boolean {
    return (isDisabled(step) ? this.#guards : this.#actions).delete(step.choice.instance.words[0]);
  }

  noteState(system: TestedSystem, state: Ids): boolean {
    if (this.#goals.size === 0) return false;
    const { checks } = system.walked.engine;
    const reached = goalsOf(system).filter(
      (goal) => this.#goals.has(goal.name) && checks.some(goal, state) === true,
    );
    for (const { name } of reached) this.#goals.delete(name);
    return reached.length > 0;
  }
}

function goalsOf({ walked }: TestedSystem): Check[] {
  return walked.engine.checks.all.filter(({ kind, active }) => kind === "reachable" && active);
}
