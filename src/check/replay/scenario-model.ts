/**
 * Decides, for each network, whether a replay applies `m.ignore` to drop messages. A scenario does not record whether
 * the original check used that shortcut, so the steps are tried both with and without it.
 */
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { reducedNetworks } from "../../engine/ignore/ignore-off.ts";
import {
  judge,
  runScenario,
  type Scenario,
  type ScenarioClaim,
  ScenarioError,
  type ScenarioRun,
} from "../../engine/step/scenario.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import type { Model } from "../../spec/model/model.ts";

export interface ScenarioAttempt {
  readonly model: Model;
  /** Null if a step cannot be taken. */
  readonly run: ScenarioRun | null;
  /** The number of the first step that cannot be taken. Greater than the number of steps if there is no such step. */
  readonly failsAt: number;
}

/**
 * Returns the model to replay with. That is `preferred`, unless a model with `m.ignore` turned off on some networks can
 * take more steps or gives a different result. `instantiate` returns a fresh model.
 */
export function modelForScenario(
  preferred: Model,
  instantiate: () => Model,
  { scenario, claim }: { readonly scenario: Scenario; readonly claim: ScenarioClaim | null },
): Model {
  if (preferred.ignores.length + preferred.ignoreOff.length === 0) return preferred;
  return muted(() => {
    const first = attempt(preferred, scenario);
    let best = first;
    for (const networks of subsetsOf(reducedNetworks(instantiate()).map(({ name }) => name))) {
      if (first.run !== null && networks.length <= preferred.ignoreOff.length) break;
      const off = networks.map((network) => ({
        network,
        because: "the scenario needs messages that m.ignore would drop",
      }));
      const other = attempt(instantiate().switchIgnoreOff(off), scenario);
      if (other.run !== null)
        return first.run === null || showsMore(other.run, first.run, claim) ? other.model : preferred;
      if (other.failsAt > best.failsAt) best = other;
    }
    return best.model;
  });
}

/** Returns the shortcuts of `m.replaysWith` if the steps fit only with them; else none. */
export function shortcutsForScenario(
  instantiate: (shortcutsOn: readonly string[]) => Model,
  usual: Model,
  request: { readonly scenario: Scenario; readonly claim: ScenarioClaim | null },
): readonly string[] {
  const offered = [...usual.replayShortcuts.keys()];
  const fitsWith = (shortcuts: readonly string[]): boolean => {
    const fresh = (): Model => instantiate(shortcuts);
    return fitsExactly(modelForScenario(fresh(), fresh, request), request.scenario);
  };
  return offered.length > 0 && !fitsWith([]) && fitsWith(offered) ? offered : [];
}

/** Whether a trace replays with exactly its recorded values. True if the spec throws: the real replay reports that. */
export function fitsExactly(model: Model, scenario: Scenario): boolean {
  return muted(() => attempt(model, scenario)).failsAt > scenario.steps.length;
}

export function attempt(model: Model, scenario: Scenario): ScenarioAttempt {
  const made = supposing((): ScenarioAttempt | null => {
    try {
      return { model, run: runScenario(new Stepper(model), scenario), failsAt: Number.POSITIVE_INFINITY };
    } catch (error) {
      if (error instanceof ScenarioError) return { model, run: null, failsAt: error.step };
      throw error;
    }
  });
  // The spec threw, or has an error. The real replay reports it.
  return made ?? { model, run: null, failsAt: scenario.steps.length + 1 };
}

/** Returns all subsets, largest first. */
function subsetsOf(names: readonly string[]): string[][] {
  return names
    .reduce<string[][]>((all, name) => all.flatMap((some) => [[...some, name], some]), [[]])
    .sort((a, b) => b.length - a.length);
}

/** Whether to report the `unreduced` replay, which keeps ignored messages, instead of the `reduced` replay. */
function showsMore(unreduced: ScenarioRun, reduced: ScenarioRun, claim: ScenarioClaim | null): boolean {
  const stepsOf = ({ trace }: ScenarioRun): string => JSON.stringify(trace.map((step) => step.arguments));
  if (stepsOf(unreduced) !== stepsOf(reduced))
    return claim !== null && judge(unreduced, claim) === null && judge(reduced, claim) !== null;
  // Do not count a deadlock of the reduced replay as a difference. The unreduced replay would reach the same deadlock
  // later, after it has delivered the ignored messages.
  const isLater = reduced.findings.some(({ kind }) => kind === "deadlock");
  const resultOf = ({ findings, reached, outside }: ScenarioRun): string =>
    JSON.stringify([
      findings.flatMap(({ kind, name, step }) => (isLater && kind === "deadlock" ? [] : [kind, name, step])),
      reached,
      outside,
    ]);
  return resultOf(unreduced) !== resultOf(reduced);
}
