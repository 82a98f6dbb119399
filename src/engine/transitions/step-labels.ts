/**
 * Recovers the labels of a step from its action and its two states. Cached transitions hold no arguments, so that
 * searches without the option `sees` pay nothing for it. Each worker has its own StepLabels.
 */

import { IMPURITY, impure, RuleError } from "../../spec/errors.ts";
import type { Instance } from "../evaluation/instances.ts";
import type { StepLabel } from "../evaluation/step-label.ts";
import { equalWords } from "../parts/words.ts";
import type { Transitions } from "./transitions.ts";

interface LabelledStep {
  /** Null for an idle step that `--skip-idle` has turned into a stuttering step. */
  readonly label: StepLabel | null;
  readonly to: Int32Array;
}

export class StepLabels {
  readonly #transitions: Transitions;
  readonly #instancesByAction = new Map<number, readonly Instance[]>();
  /** By action: its steps from the state `#from`. Callers ask about all successors of a state in turn. */
  readonly #steps = new Map<number, readonly LabelledStep[]>();
  #from = new Int32Array(0);
  #version = -1;

  constructor(transitions: Transitions) {
    this.#transitions = transitions;
  }

  /** Returns the label of each step of a seen action from `from` to `to`. Different arguments may give one successor. */
  between(action: number, from: Int32Array, to: Int32Array): StepLabel[] {
    const { model, trees } = this.#transitions;
    // If the engine was emptied, which changes the version, the same ids mean another state.
    if (this.#version !== trees.version || !equalWords(this.#from, 0, from, from.length)) {
      this.#version = trees.version;
      this.#from = from.slice();
      this.#steps.clear();
    }
    try {
      const all = this.#steps.getOrInsertComputed(action, () => this.#stepsOf(action));
      const steps = all.filter((step) => equalWords(step.to, 0, to, to.length));
      if (steps.length > 0) return steps.flatMap(({ label }) => label ?? []);
      const { name } = model.actions[action];
      throw impure(`action ${name}`, IMPURITY.action, name);
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      this.#transitions.onSpecError(action, error);
      return [];
    }
  }

  #stepsOf(action: number): LabelledStep[] {
    const { instances, replay } = this.#transitions;
    const own = this.#instancesByAction.getOrInsertComputed(action, () =>
      instances.filter((instance) => instance.action.ordinal === action),
    );
    const found: LabelledStep[] = [];
    for (const instance of own)
      for (const { outcomes } of replay.memoizedEvaluationsOf(instance, this.#from))
        for (const { steps, label } of outcomes) {
          const to = replay.applyTo(steps, this.#from);
          if (to !== null) found.push({ label: label ?? null, to });
        }
    return found;
  }
}
