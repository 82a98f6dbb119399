/**
 * The advice to add `m.ignore`. Learning its test may repeat the search and save no state, so a trial on the first levels decides. It
 * cannot foresee a drop that only a later level shows to be wrong.
 */

import { listed } from "../../base/text/layout.ts";
import { planFor } from "../../search/plan/plan.ts";
import { sourcePlace } from "../load/source-map.ts";
import type { IgnoreTrial } from "../trials/questions/ignore.ts";
import type { AdvisedCheck, Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";
import { refusalsInWords } from "./refusals.ts";

const TRIAL = { statesMax: 5000, memoryBytesMax: 2 ** 29, secondsMax: 30 };

/** A change is advised only if it saves this factor. */
const FACTOR_MIN = 1.5;

/** `levels` has the widths of the search's levels. Returns null unless the trial supports an edit. */
export async function ignoreInWords(trials: Trials, levels: readonly number[]): Promise<string | null> {
  const { withoutIgnore = [], withLearnedIgnore = [] } = trials.check.run;
  const { depth, states } = firstLevels(levels);
  if (depth < 1 || withoutIgnore.length + withLearnedIgnore.length === 0) return null;
  const trial = trialOf(trials.check, { depthMax: depth, statesMax: states });
  const tried = answerOr(await trials.ask("withIgnore", trial, TRIAL.secondsMax), null);
  if (tried === null) return null;
  const asWritten = tried.asWritten ?? states;
  const consuming = tried.consuming ?? states;
  const needsReturns = asWritten >= FACTOR_MIN * consuming;
  const factor = states / (needsReturns ? consuming : asWritten);
  if (factor < FACTOR_MIN) return null;
  const calls = trial.networks.map((network) => `m.ignore(${network})`);
  const bundle = await trials.check.bundling;
  const sentences = [
    ...(calls.length === 0 ? [] : [`Add ${listed(calls)} to drop messages that can have no effect.`]),
    ...(needsReturns ? [refusalsInWords(tried.refusing, (location) => sourcePlace(location, bundle))] : []),
  ];
  const saved = Number(factor.toPrecision(2)).toLocaleString("en-US");
  return [...sentences, `In a trial of the first ${depth} levels, that saved a factor of ${saved}.`].join(
    " ",
  );
}

function trialOf(
  { run, options }: AdvisedCheck,
  limits: { readonly depthMax: number; readonly statesMax: number },
): IgnoreTrial {
  const { properties, deadlock, plan, memoryBytesMax } = options.search;
  return {
    networks: run.withoutIgnore ?? [],
    search: {
      plan: planFor("levels", { symmetry: plan.symmetry, skipsIdle: plan.asked.skipsIdle }),
      properties,
      deadlock,
      ...limits,
      memoryBytesMax: Math.min(memoryBytesMax, TRIAL.memoryBytesMax),
    },
  };
}

/** Returns the last depth that fits in a trial, and the number of states up to it. */
function firstLevels(levels: readonly number[]): { depth: number; states: number } {
  let [count, states] = [0, 0];
  while (count < levels.length && states + levels[count] <= TRIAL.statesMax) states += levels[count++];
  return { depth: count - 1, states };
}
