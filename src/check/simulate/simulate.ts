/**
 * `--simulate` looks for violations in a model that is too large to search. It runs three kinds of search:
 *
 * 1. An exhaustive search that ends at the first wide level (levels.ts). It gives a small model its verdict and a
 *    shortest trace.
 * 2. Random walks (walks.ts). A guided search confirms each failure that they find (confirm.ts).
 * 3. Searches that expand a sample of each level (levels.ts). Each sample is four times as large as the last, so a model
 *    of medium size is eventually searched in full.
 *
 * schedule.ts alternates between the last two. Only a search that has skipped no state can say
 * that a property holds.
 */

import { onAbort } from "../../base/disposal.ts";
import { MODEL_OF } from "../../spec/variants/former-models.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { RepeatKey } from "../options/repeat-keys.ts";
import { withModelOf } from "../stored-searches/upgrade/former-model.ts";
import { endedBy, endedByThrow, type StageResult } from "./ending.ts";
import { searchAlong } from "./guided.ts";
import { searchLevels, searchNarrowLevels, searchToDepth } from "./levels.ts";
import { type FinishedSimulation, resultOf } from "./result.ts";
import { alternate } from "./schedule.ts";
import { type Search, type SimulationHooks, SimulationState } from "./state.ts";
import { finishProgressTests, repeatWalkKey, walkBeyondBounds, walkForOtherCauses } from "./walks.ts";

/** After an interrupt, a search that confirms a failure gets this time. CI systems kill a job 7 to 10 s after their first signal. */
const CONFIRM_GRACE_MS = 5000;

export async function simulate(
  options: CheckedOptions,
  seed: number,
  hooks: SimulationHooks,
  search: Search,
): Promise<FinishedSimulation> {
  const state = new SimulationState(options, seed, hooks, search);
  const startGrace = (): void => void setTimeout(() => state.graceOver.abort(), CONFIRM_GRACE_MS).unref();
  using _listener = onAbort(hooks.signal, startGrace);
  const repeated = await repeat(state).catch((error) => afterThrow(state, error));
  if (repeated !== null) return resultOf(state, repeated);
  return (
    (await repeatOnFormerModels(state)) ??
    resultOf(state, await runStages(state).catch((error) => afterThrow(state, error)))
  );
}

/** Runs the stages until one returns an ending. Returns null if the time or the budget of states runs out first. */
async function runStages(state: SimulationState): Promise<StageResult> {
  const ending = (await searchNarrowLevels(state)) ?? (await alternate(state));
  if (ending === null) return finishProgressTests(state);
  // Walks may still find more than a search that has covered the model.
  return (await walkBeyondBounds(state, ending)) ?? (await walkForOtherCauses(state, ending)) ?? ending;
}

/** Each search loads the spec again. That fails if a driver no longer starts, and must not hide a finding. */
function afterThrow({ latest, findings }: SimulationState, error: unknown): StageResult {
  if (latest === null || findings.isEmpty) throw error;
  return endedByThrow(latest, error);
}

/** Runs the searches that `--repeat` names. If they find nothing new, as after a repair, the simulation runs as usual. */
async function repeat(state: SimulationState): Promise<StageResult> {
  const { options, findings } = state;
  if (options.repeat === undefined) return null;
  for (const key of options.repeat) {
    const outcome = await repeatKey(state, key);
    if (outcome !== null) return outcome;
  }
  if (findings.hasNew) return endedBy(state.latest!);
  state.isNotRepeated = findings.isEmpty && findings.tolerated.length === 0;
  return null;
}

/** A key does not name its release. So keys that have found nothing get a try on each former model of the spec. */
async function repeatOnFormerModels(state: SimulationState): Promise<FinishedSimulation | null> {
  const run = state.latest?.loadedInfo;
  if (!state.isNotRepeated || run == null || Object.hasOwn(run.parameters, MODEL_OF)) return null;
  for (const release of run.formerModels ?? []) {
    const former = state.trialWith(withModelOf(state.options, { [MODEL_OF]: release }));
    const outcome = await repeat(former).catch((error) => afterThrow(former, error));
    if (outcome !== null && !former.findings.isEmpty) return resultOf(former, outcome);
  }
  return null;
}

async function repeatKey(state: SimulationState, key: RepeatKey): Promise<StageResult> {
  if ("width" in key) return (await searchLevels(state, key, state.secondsMax)).outcome;
  if ("depth" in key) return searchToDepth(state, key);
  if ("guide" in key) return (await searchAlong(state, key)).outcome;
  return repeatWalkKey(state, key);
}
