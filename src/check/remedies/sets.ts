/**
 * The remedies that store sets of states: `--reduce`, which includes the search by paths, and the check for any number of
 * rounds. Sets have no levels that could be compared with those of the check. So both searches run on a small, whole model.
 */
import { ANY } from "../../spec/faults/amounts.ts";
import type { Change } from "../trials/change.ts";
import { answerOr, hasSearched, sizeOfTrial } from "../trials/tried.ts";
import { factorInWords, type LargeCheck, type Remedy, type Suggestion } from "./remedy.ts";
import { type Method, ownMethod, type Smaller, SmallerModels, valuesInWords } from "./smaller-model.ts";

/** A set takes far longer than a state, so a smaller factor saves no time. */
const FACTOR_MIN = 10;

/** The question takes walks, and competes with the workers for the cores. */
const ROUNDS_SECONDS_MAX = 30;

export const REDUCE: Remedy = {
  applies: (check) => hasBoundedRounds(check) && !check.trials.check.options.given.reduce,
  try: async (check) => (check.fitsPaths ? await byPaths(check) : null) ?? bySets(check),
};

export const ANY_ROUNDS: Remedy = {
  applies: (check) => hasBoundedRounds(check) && check.trials.check.run.networks!.length === 1,
  try: anyRounds,
};

function hasBoundedRounds({ trials }: LargeCheck): boolean {
  const { unlimitedRounds, networks = [] } = trials.check.run;
  return unlimitedRounds === undefined && networks.length > 0;
}

/** Cases and states cannot be compared. The search by paths grows slowest with the bounds, so it needs no factor to come first. */
async function byPaths(check: LargeCheck): Promise<Suggestion | null> {
  const change: Change = { mode: "reduce" };
  const found = await smallModel(check, { change, unit: "localStates" });
  if (found?.tried.size.unit !== "case") return null;
  const outcome =
    found.tried.outcome === "failed" ? "found a violation" : `ended after ${sizeOfTrial(found.tried)}`;
  return {
    reason: "Check safety with --reduce, which keeps these bounds, and searches a large model by paths.",
    evidence: `In a trial${valuesInWords(found.values)}, that search ${outcome}.`,
    change,
  };
}

function bySets(check: LargeCheck): Promise<Suggestion | null> {
  const reason = "Check safety with --reduce, which stores sets of states.";
  return withFactor(check, reason, { change: { mode: "reduce" }, unit: "sets" });
}

async function anyRounds(check: LargeCheck): Promise<Suggestion | null> {
  const name = answerOr(await check.trials.ask("parameterOfRounds", null, ROUNDS_SECONDS_MAX), null);
  if (name === null) return null;
  // A search by paths grows more slowly with the other bounds, so only a trial that keeps them speaks for replacing it.
  const dimensions = check.usesPaths ? [] : check.dimensions.filter((one) => one.name !== name);
  // "any" selects `--reduce` by itself, so the command does not name it.
  const options = { reduce: check.trials.check.options.given.reduce };
  const change: Change = { mode: "reduce", values: { [name]: ANY }, options };
  const reason = "Check safety for any number of rounds.";
  return withFactor({ ...check, dimensions }, reason, { change, unit: "setsOfAnyRounds" });
}

async function withFactor(check: LargeCheck, reason: string, method: Method): Promise<Suggestion | null> {
  const found = await smallModel(check, method);
  if (found === null || found.tried.size.unit !== "set" || found.tried.result.isAllToAll) return null;
  const { values, tried: after } = found;
  const trial = `In a trial${valuesInWords(values)}`;
  const { change } = method;
  if (after.outcome === "failed") return { reason, evidence: `${trial}, that found a violation.`, change };
  if (check.usesPaths)
    return { reason, evidence: `${trial}, that ended with ${sizeOfTrial(after)}.`, change };
  const before = await new SmallerModels(check, check.dimensions, ownMethod(check)).search(values);
  if (!hasSearched(before)) return null;
  const factor = before.size.count / Math.max(1, after.size.count);
  if (factor < FACTOR_MIN) return null;
  const over = before.outcome === "too-large" ? "over " : "";
  const counts = `${sizeOfTrial(after)} instead of ${over}${sizeOfTrial(before)}`;
  const evidence = `${trial}, that saved a factor of ${over}${factorInWords(factor)} (${counts}).`;
  return { reason, evidence, change, factor };
}

/** Returns a small model with the check's numbers of nodes, and only its lowered values. The gain grows with the nodes. */
async function smallModel(check: LargeCheck, method: Method): Promise<Smaller | null> {
  const limits = check.dimensions.filter(({ role }) => role !== "size");
  const models = new SmallerModels(check, limits, method);
  const found = await models.smallest();
  return "tried" in found ? { ...found, values: models.lowered(found.values) } : null;
}
