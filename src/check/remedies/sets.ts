/**
 * The remedies that store sets of states: `--reduce`, which includes the search by paths, and the check for any number of
 * rounds. Sets have no levels that could be compared with those of the check. So both searches run on a small, whole model.
 */
import { plural } from "../../report/layout.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import type { Change } from "../trials/change.ts";
import { answerOr, hasSearched, type Searched, sizeOfTrial, type Tried } from "../trials/tried.ts";
import { factorInWords, type LargeCheck, type Remedy, type Suggestion } from "./remedy.ts";
import { type Method, ownMethod, SmallerModels, valuesInWords } from "./smaller-model.ts";

/** A set takes far longer than a state, so a smaller factor saves no time. */
const FACTOR_MIN = 10;

/** In a model with fewer states, a remedy has nothing to save. Its limits then rise, but only so often. */
const STATES_MIN = 1000;
const RAISES_MAX = 2;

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

/** The search by paths grows slowest with the bounds, so it comes first, whatever its factor is. */
async function byPaths(check: LargeCheck): Promise<Suggestion | null> {
  const change: Change = { mode: "reduce" };
  const found = await compared(check, { change, unit: "localStates" });
  const paths = found?.after.result.reduce?.paths;
  if (found === null || paths === undefined) return null;
  const reason = "Check safety with --reduce, which keeps these bounds, and searches a large model by paths.";
  const { trial, before, after } = found;
  if (after.outcome === "failed") return { reason, evidence: `${trial}, that found a violation.`, change };
  if (before.outcome !== "too-large" && before.size.count < FACTOR_MIN * paths.localStates) return null;
  const evidence = `${trial}, that ended with ${plural(paths.localStates, "local state")} instead of ${sizeBefore(before)}.`;
  return { reason, evidence, change };
}

function bySets(check: LargeCheck): Promise<Suggestion | null> {
  const reason = "Check safety with --reduce, which stores sets of states.";
  return withFactor(check, reason, { change: { mode: "reduce" }, unit: "sets" });
}

async function anyRounds(check: LargeCheck): Promise<Suggestion | null> {
  const name = answerOr(await check.trials.ask("parameterOfRounds", null, ROUNDS_SECONDS_MAX), null);
  if (name === null) return null;
  // "any" selects `--reduce` by itself, so the command does not name it.
  const options = { reduce: check.trials.check.options.given.reduce };
  const change: Change = { mode: "reduce", values: { [name]: ANY }, options };
  const reason = "Check safety for any number of rounds.";
  const method: Method = { change, unit: "setsOfAnyRounds" };
  if (check.usesPaths) return atAskedSize(check, reason, method);
  const dimensions = check.dimensions.filter((one) => one.name !== name);
  return withFactor({ ...check, dimensions }, reason, method);
}

/** A search by paths grows more slowly with the other bounds, so only a trial that keeps them speaks for replacing it. */
async function atAskedSize(check: LargeCheck, reason: string, method: Method): Promise<Suggestion | null> {
  const tried = await new SmallerModels(check, [], method).search({});
  if (tried.outcome !== "ended" && tried.outcome !== "failed") return null;
  return { reason, evidence: `A trial has ended with ${sizeOfTrial(tried)}.`, change: method.change };
}

async function withFactor(check: LargeCheck, reason: string, method: Method): Promise<Suggestion | null> {
  const found = await compared(check, method);
  if (found === null || found.after.size.unit !== "set" || found.after.result.isAllToAll) return null;
  const { trial, before, after } = found;
  const { change } = method;
  if (after.outcome === "failed") return { reason, evidence: `${trial}, that found a violation.`, change };
  const factor = before.size.count / Math.max(1, after.size.count);
  if (factor < FACTOR_MIN) return null;
  const over = before.outcome === "too-large" ? "over " : "";
  const counts = `${sizeOfTrial(after)} instead of ${sizeBefore(before)}`;
  const evidence = `${trial}, that saved a factor of ${over}${factorInWords(factor)} (${counts}).`;
  return { reason, evidence, change, factor };
}

function sizeBefore(before: Searched): string {
  return `${before.outcome === "too-large" ? "over " : ""}${sizeOfTrial(before)}`;
}

/** The searches of one model, without and with a remedy. */
interface Compared {
  /** Such as "In a trial with requests=1". */
  readonly trial: string;
  readonly before: Searched;
  readonly after: Searched;
}

/** The model keeps the check's numbers of nodes, because the gain grows with them. Returns null unless the remedy ends. */
async function compared(check: LargeCheck, method: Method): Promise<Compared | null> {
  const limits = check.dimensions.filter(({ role }) => role !== "size");
  const [own, remedied] = [ownMethod(check), method].map((one) => new SmallerModels(check, limits, one));
  const smallest = await remedied.smallest();
  if (!("tried" in smallest)) return null;
  let { values } = smallest;
  let before = await own.search(values);
  for (let count = 0; count < RAISES_MAX && isTiny(before); count++) {
    values = own.allRaised(values);
    before = await own.search(values);
  }
  const after = values === smallest.values ? smallest.tried : await remedied.search(values);
  if (!hasSearched(before) || !hasSearched(after) || after.outcome === "too-large") return null;
  return { trial: `In a trial${valuesInWords(own.lowered(values))}`, before, after };
}

function isTiny(tried: Tried): boolean {
  return tried.outcome === "ended" && tried.size.count < STATES_MIN;
}
