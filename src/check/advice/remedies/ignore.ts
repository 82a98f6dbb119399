/**
 * The remedy `m.ignore`. Learning its test may repeat the search and save no state, so a trial on the first levels decides. It
 * cannot foresee a drop that only a later level shows to be wrong.
 */

import { bundleData } from "../../../load/bundle.ts";
import { sourcePlace } from "../../../load/source-map.ts";
import { adviceFrom, SpecThread } from "../../../load/spec-thread.ts";
import { planFor } from "../../../plan/plan.ts";
import { listed } from "../../../report/layout.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import type { Trials } from "../trial.ts";
import type { IgnoreTrial, IgnoreTried } from "./ignore-thread.ts";
import { refusalsInWords } from "./refusals.ts";
import { factorInWords, type Remedy } from "./remedy.ts";

const TRIAL = { statesMax: 5000, memoryBytesMax: 2 ** 29, secondsMax: 30 };

/** A change is advised only if it saves this factor. */
const FACTOR_MIN = 1.5;

/** `levels` has the widths of the check's levels. It is empty for `--reduce`, which does not use an m.ignore without a test. */
export async function remedyOfIgnore(
  run: RunInfo,
  levels: readonly number[],
  trials: Trials,
): Promise<Remedy[]> {
  const { depth, states } = firstLevels(levels);
  const networks = run.withoutIgnore ?? [];
  if (depth < 1 || networks.length + (run.withLearnedIgnore ?? []).length === 0) return [];
  const tried = await inThread(run, { depthMax: depth, statesMax: states }, trials);
  if (tried === null) return [];
  const asWritten = networks.length === 0 ? states : (tried.asWritten ?? states);
  const consuming = tried.consuming ?? states;
  const needsReturns = asWritten >= FACTOR_MIN * consuming;
  const factor = states / (needsReturns ? consuming : asWritten);
  if (factor < FACTOR_MIN) return [];
  const calls = networks.map((network) => `m.ignore(${network})`);
  const bundle = await trials.spec.bundling;
  const sentences = [
    ...(calls.length === 0 ? [] : [`Add ${listed(calls)} to drop messages that can have no effect.`]),
    ...(needsReturns ? [refusalsInWords(tried.refusing, (location) => sourcePlace(location, bundle))] : []),
  ];
  const evidence = `In a trial of the first ${depth} levels, that saved a factor of ${factorInWords(factor)}.`;
  return [{ reason: sentences.join(" "), evidence, factor, commands: [] }];
}

async function inThread(
  run: RunInfo,
  limits: { readonly depthMax: number; readonly statesMax: number },
  { spec, signal }: Trials,
): Promise<IgnoreTried | null> {
  const { properties, deadlock, plan, memoryBytesMax } = spec.options.search;
  const trial: IgnoreTrial = {
    file: run.file,
    bundle: bundleData(await spec.bundling),
    parameters: run.parameters,
    networks: run.withoutIgnore ?? [],
    search: {
      plan: planFor("levels", { symmetry: plan.symmetry, skipsIdle: plan.asked.skipsIdle }),
      properties,
      deadlock,
      ...limits,
      memoryBytesMax: Math.min(memoryBytesMax, TRIAL.memoryBytesMax),
    },
  };
  if (signal.aborted) return null;
  const thread = new SpecThread<typeof import("./ignore-thread.ts")>(
    new URL("./ignore-thread.js", import.meta.url),
  );
  return adviceFrom(thread, () => thread.callOnce("tryIgnore", trial), signal, TRIAL.secondsMax);
}

/** Returns the last depth that fits in a trial, and the number of states up to it. */
function firstLevels(levels: readonly number[]): { depth: number; states: number } {
  let [count, states] = [0, 0];
  while (count < levels.length && states + levels[count] <= TRIAL.statesMax) states += levels[count++];
  return { depth: count - 1, states };
}
