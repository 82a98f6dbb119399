/**
 * The last remedy: lower bounds with which the search ends. It starts from the smallest model, and raises each parameter in turn
 * for as long as a trial still ends.
 */

import { leavingOut } from "../../../options/check-words.ts";
import { listed, plural } from "../../../report/layout.ts";
import type { Advice, RunInfo } from "../../../report/run-info.ts";
import { type Proposal, sizeOfTrial, type Trials, type Tried, withChanges } from "../trial.ts";
import { lowerable } from "./parameters.ts";
import type { Lowerable } from "./parameters-thread.ts";

type Values = Readonly<Record<string, number>>;

interface Smaller {
  readonly values: Values;
  readonly tried: Tried;
}

/** Returns nothing if not even the smallest model ends in a trial. */
export async function lowerBounds(run: RunInfo, trials: Trials): Promise<Advice[]> {
  const parameters = await lowerable(run, trials);
  const found = parameters.length === 0 ? null : await largestThatEnds(run, parameters, trials);
  const lowered = parameters.filter(({ name, value }) => found !== null && found.values[name] < value);
  if (found === null || lowered.length === 0) return [];
  const values = Object.fromEntries(lowered.map(({ name }) => [name, found.values[name]]));
  const proposal = withChanges(trials.asked, values);
  const start = `Lower ${listed(lowered.map(({ name }) => name))}.`;
  const { result, size, countsSets } = found.tried;
  if (result.violations.length > 0)
    return [
      {
        reason: `${start} A trial of this model has found a violation:`,
        commands: [trials.commandFor(proposal)],
      },
    ];
  const missed = result.properties.filter(({ verdict }) => verdict === "unreached").map(({ name }) => name);
  const caveat = missed.length === 0 ? "" : `, but it is too small for ${listed(missed)}`;
  return [
    {
      reason: `${start} A trial of this model has ended with ${plural(size, countsSets ? "set" : "state")}${caveat}. A pass may miss a bug that needs higher values, so raise them one by one afterwards:`,
      commands: [trials.commandFor(withoutGoals(proposal, missed, trials))],
    },
  ];
}

async function largestThatEnds(
  run: RunInfo,
  parameters: readonly Lowerable[],
  trials: Trials,
): Promise<Smaller | null> {
  const statesMax = sizeOfTrial(trials.asked, run.unlimitedRounds !== undefined);
  const ending = async (values: Values): Promise<Smaller | null> => {
    const tried = await trials.run(withChanges(trials.asked, values), statesMax);
    return tried?.hasEnded ? { values, tried } : null;
  };
  let best = await ending(Object.fromEntries(parameters.map(({ name, lowest }) => [name, lowest])));
  const rising = [...parameters];
  while (best !== null && best.tried.result.violations.length === 0 && rising.length > 0) {
    const parameter = rising.shift()!;
    const value: number = nextValue(best.values[parameter.name], parameter);
    const larger: Smaller | null = await ending({ ...best.values, [parameter.name]: value });
    if (larger !== null && value < parameter.value) rising.push(parameter);
    best = larger ?? best;
  }
  return best;
}

/** Counts up to four, and then doubles, so that a large limit takes few trials. */
function nextValue(current: number, { value }: Lowerable): number {
  return Math.min(value, current < 4 ? current + 1 : 2 * current);
}

function withoutGoals(proposal: Proposal, goals: readonly string[], { spec }: Trials): Proposal {
  if (goals.length === 0) return proposal;
  return { ...proposal, given: { ...proposal.given, ...leavingOut(goals, spec.options.search.properties) } };
}
