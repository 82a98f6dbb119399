/**
 * A plan is a list of steps to try. It is followed leniently: a step that is not enabled is skipped, and a delivery takes
 * another message of its link if its own is absent. So a plan still works after an election is removed from it, although
 * all later terms change.
 */
import type { Random } from "./random.ts";
import { type ActionInstance, endedPath, type System, type WalkStep, type WalkTrace } from "./system.ts";

export interface PlannedStep {
  readonly instance: ActionInstance;
  readonly content: number;
  readonly outcome: number;
  readonly node: number;
}

export type PlannedSteps = readonly PlannedStep[];

export function planOf(steps: readonly WalkStep<unknown>[]): PlannedSteps {
  return steps.map(({ choice: { instance, content }, outcome, node }) => ({
    instance,
    content,
    outcome,
    node,
  }));
}

export class PlanFollower<State> {
  /** The number of planned steps that were tried. It measures work in a way that is the same in every run. */
  work = 0;
  readonly #system: System<State>;
  readonly #random: Random;
  readonly #instances: ReadonlyMap<string, ActionInstance>;

  constructor(system: System<State>, random: Random) {
    this.#system = system;
    this.#random = random;
    this.#instances = new Map(system.instances.map((instance) => [instance.words.join("\n"), instance]));
  }

  /** Keeps the first `keptCount` steps of a path, and then follows `plan` until it ends or something fails. */
  follow({ start, steps: old }: WalkTrace<State>, keptCount: number, plan: PlannedSteps): WalkTrace<State> {
    const system = this.#system;
    const steps = old.slice(0, keptCount);
    let state = steps.at(-1)?.to ?? system.starts[start];
    for (const planned of plan) {
      this.work++;
      const step = this.#closestStep(state, planned);
      if (step === null) continue;
      const checked = system.check(state, step);
      if (checked === "outside") continue;
      steps.push(step);
      if (checked !== "inside") return { start, steps, failure: checked.failure };
      state = step.to;
    }
    return endedPath(system, { start, steps, failure: system.checkEnd(state) });
  }

  /** Returns a plan with other node names, without the action instances that this system lacks. It may come from another system. */
  renamed(plan: PlannedSteps, names: ReadonlyMap<string, string>): PlannedSteps {
    return plan.flatMap((planned) => {
      const instance = this.#instances.get(
        planned.instance.words.map((word) => names.get(word) ?? word).join("\n"),
      );
      return instance === undefined ? [] : [{ ...planned, instance }];
    });
  }

  #closestStep(state: State, { instance, content, outcome, node }: PlannedStep): WalkStep<State> | null {
    const choices = this.#system.choicesOf(state, instance);
    if (choices.length === 0) return null;
    const choice = choices.find((one) => one.content === content) ?? this.#random.pick(choices);
    const steps = this.#system.steps(state, choice);
    if (steps.length < 2) return steps[0] ?? null;
    if (steps[outcome]?.node === node) return steps[outcome];
    const ofNode = steps.filter((step) => step.node === node);
    return this.#random.pick(ofNode.length > 0 ? ofNode : steps);
  }
}
