/** The last remedy: the largest whole model whose search ends in a trial. If there is none, the suggestion says so. */

import { neverEnabledOf } from "../../report/doubts.ts";
import { listed } from "../../report/layout.ts";
import { type Searched, sizeOfTrial } from "../trials/tried.ts";
import type { LargeCheck, Remedy, Suggestion } from "./remedy.ts";
import { ownMethod, SmallerModels, type Values } from "./smaller-model.ts";

export const LOWER_BOUNDS: Remedy = {
  applies: ({ dimensions }) => dimensions.length > 0,
  try: lowerBounds,
};

async function lowerBounds(check: LargeCheck): Promise<Suggestion | null> {
  const models = new SmallerModels(check, check.dimensions, ownMethod(check));
  const smallest = await models.smallest();
  // After an interrupt, nothing is known about smaller models.
  if (!("tried" in smallest) && check.trials.isInterrupted) return null;
  if (!("tried" in smallest))
    return {
      reason: `dscheck found no smaller model that ends and still runs every action: ${smallest.because}.`,
      evidence: "So a verdict may be out of reach.",
      change: null,
    };
  const { values, tried } = await models.largestFrom(smallest);
  const lowered = models.lowered(values);
  // A check with very low limits may stop although its own model ends in a trial.
  if (Object.keys(lowered).length === 0) return null;
  return { reason: `Lower ${listed(Object.keys(lowered))}.`, ...outcomeOf(tried, lowered) };
}

function outcomeOf(tried: Searched, values: Values): Pick<Suggestion, "evidence" | "change"> {
  if (tried.outcome === "failed")
    return { evidence: "A trial of this model has found a violation.", change: { values } };
  const goals = tried.result.properties.filter(({ verdict }) => verdict === "unreached");
  const skip = goals.map(({ name }) => name);
  const caveat = skip.length === 0 ? "" : `, but it is too small for ${listed(skip)}`;
  return {
    evidence: `A trial of this model has ended with ${sizeOfTrial(tried)}${caveat}. ${actionsInWords(tried)} A pass may miss a bug that needs higher values.`,
    change: { values, skip },
  };
}

/** A whole model may lack the actions that the asked model has never run either. */
function actionsInWords({ run, result }: Searched): string {
  const dead = neverEnabledOf(run, result).map(({ name }) => name);
  return dead.length === 0
    ? "Every action ran."
    : `Every action ran except ${listed(dead)}, which random walks at the asked size did not run either.`;
}
