/** Chooses between a spec's current and former models (`m.isModelOf`) for recorded steps. */

import { judge, type Scenario, type ScenarioClaim } from "../../engine/step/scenario.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { asInRelease, MODEL_OF } from "../../spec/variants/former-models.ts";
import type { LoadedFile } from "../load/load-spec.ts";
import { attempt, modelForScenario, shortcutsForScenario } from "./scenario-model.ts";

type Values = Readonly<Record<string, ParameterValue>>;

export interface RecordedScenario {
  readonly scenario: Scenario;
  readonly claim: ScenarioClaim | null;
  readonly writtenBy?: string;
}

/**
 * Returns the parameters of the model that fits the steps best; `given` itself for the `usual` model. In a tie, the model
 * of the release that wrote the steps wins, or else the current one.
 */
export function parametersForSteps(
  loaded: LoadedFile,
  given: Values,
  usual: Model,
  recorded: RecordedScenario,
): Values {
  const { formerModels } = usual;
  if (formerModels.size === 0 || Object.hasOwn(given, MODEL_OF)) return given;
  const preferred = asInRelease(given, formerModels, recorded.writtenBy);
  const others = [given, ...[...formerModels].map((release) => asInRelease(given, formerModels, release))];
  return [preferred, ...others.filter((one) => one[MODEL_OF] !== preferred[MODEL_OF])]
    .map((values) => ({ values, fit: fitOf(modelWith(loaded, values, recorded), recorded) }))
    .reduce((best, one) => (one.fit > best.fit ? one : best)).values;
}

function modelWith(loaded: LoadedFile, values: Values, recorded: RecordedScenario): Model {
  const instantiate = (on: readonly string[]): Model => loaded.instantiate(values, [], on);
  const on = shortcutsForScenario(instantiate, instantiate([]), recorded);
  return modelForScenario(instantiate(on), () => instantiate(on), recorded);
}

/**
 * Grows with the steps that the model takes, because a repaired spec refuses a step in every model. It is highest if the
 * steps also show the claimed failure or goal. The claim `holds` does not count, so that no choice hides a failure.
 */
function fitOf(model: Model, { scenario, claim }: RecordedScenario): number {
  if (!scenario.steps.every(({ action }) => hasAction(model, action))) return -1;
  const { run, failsAt } = muted(() => attempt(model, scenario));
  if (run === null) return failsAt;
  const showsClaim = claim !== null && claim.outcome !== "holds" && judge(run, claim) === null;
  return scenario.steps.length + (showsClaim ? 2 : 1);
}

/** Returns whether the model has the action of a step. Its name may contain parentheses: `Crash (power loss)(n1)`. */
export function hasAction({ actions }: Model, step: string): boolean {
  return actions.some(({ name }) => step === name || step.startsWith(`${name}(`));
}
