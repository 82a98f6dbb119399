/**
 * After a counterexample, advises a check of the repair: the ordinary search with the lowest bounds, and `diff` with the
 * trace, which chooses the model and the search itself. A trial decides which command comes first.
 */

import type { ParameterValues } from "../../bounds/declare.ts";
import { commandFor } from "../../options/check-words.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { Needed } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { exhaustiveOptions } from "../../simulate/spent/spent.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { hasSearched } from "../trials/tried.ts";
import { type DiffCommand, diffCommand } from "./diff-command.ts";

const LOWERING_ENDS = {
  interrupt: "an interrupt",
  seconds: "its time limit",
  memory: "--max-memory",
  attempts: "its limit on attempts",
  error: "an error",
};

/** The limits of the trial of a repair's model. Each count takes several seconds with the specs of examples/paper. */
const TRIAL_SIZE = { states: 300_000, setsOfAnyRounds: 1500 };
const SECONDS_MAX = 20;

/** If an exhaustive search fails after fewer states or sets, the user can simply repeat it after the repair. */
const LARGE = { states: 100_000, sets: 2000 };

export interface RepairRequest extends Pick<AdvisedCheck, "path" | "bundling"> {
  /** The user's options, and those that repeat the failure. */
  readonly asked: CheckedOptions;
  readonly repeating: CheckedOptions;
  /** Without a trial, the advice is the search with the lowest bounds. */
  readonly isTried: boolean;
  readonly signal: AbortSignal | undefined;
}

export async function checkOfRepair(
  run: RunInfo,
  result: SearchResult,
  request: RepairRequest,
): Promise<Advice[]> {
  const { isTried, signal } = request;
  const needed = result.simulation?.exhaustive;
  const diffWith = (preferred: ParameterValues): Promise<DiffCommand | null> =>
    diffCommand(new Trials({ ...request, run, options: request.repeating }, signal), result, preferred);
  if (!needed?.command)
    return isTried && mayNotEnd(result, request.asked) ? diffAdvice(await diffWith({})) : [];
  const start = needsInWords(needed, result.simulation!.spent!);
  const to = needed.cutShortBy ? ". To" : "; to";
  const searching = (command: string, note = ""): Advice[] => [
    {
      topic: "repair",
      reason: `${start}${to} check a repair, search exhaustively${note}:`,
      commands: [command],
    },
  ];
  if (!isTried || signal?.aborted) return searching(needed.command);

  const restored = restoredBudgets(run, result, needed, request);
  const options = exhaustiveOptions(run, request.repeating, {
    ...needed,
    parameters: { ...needed.parameters, ...restored },
  });
  const note =
    Object.keys(restored).length === 0 ? "" : ", with no budget at 0, so that every action can occur";
  const search = commandFor(run.file, options, false);
  const diff = await diffWith(
    Object.fromEntries(Object.entries(restored).filter(([name]) => run.parameters[name] === 0)),
  );
  if (await new Trials({ ...request, run, options }, signal).within(SECONDS_MAX, ends))
    return [...searching(search, note), ...diffAdvice(diff)];
  const tooLarge = `${start}. The search of that model did not end in a short trial`;
  const reason =
    diff === null
      ? `${tooLarge}. If it does not end at all, only a simulation can test a repair at that size.`
      : `${tooLarge}. To check a repair, ${inCopy(diff)}let diff choose the model and the search, or try the ordinary one:`;
  return [{ topic: "repair", reason, commands: diff === null ? [search] : [diff.command, search] }];
}

/** Whether the same check may not end after the repair. A simulation may have failed in its first, exhaustive search. */
function mayNotEnd({ states, reduce }: SearchResult, { seed }: CheckedOptions): boolean {
  if (seed !== null || reduce?.paths !== undefined) return true;
  return states.distinct >= (reduce?.sets === undefined ? LARGE.states : LARGE.sets);
}

function diffAdvice(diff: DiffCommand | null): Advice[] {
  if (diff === null) return [];
  const reason = `To check a repair in the smallest model that shows this failure, ${inCopy(diff)}run:`;
  return [{ topic: "repair", reason, commands: [diff.command] }];
}

function inCopy({ needsCopy }: DiffCommand): string {
  return needsCopy ? "make it in a copy, and " : "";
}

/** Says "needs" only of the values below which a search has ended. The failure may occur below any other. */
function needsInWords(
  { parameters, ofTrace, necessary = [], fixedBudgets, cutShortBy }: Needed,
  spent: Readonly<Record<string, number>>,
): string {
  const assignments = (values: typeof parameters, names = Object.keys(values)): string[] =>
    names.map((name) => `${name}=${values[name]}`);
  const needs = assignments(parameters, [...necessary]).join(", ");
  const above = ofTrace === undefined ? "" : ` (the one above uses ${assignments(ofTrace).join(", ")})`;
  const lower = cutShortBy
    ? `. Lower values may suffice: the search for them was cut short by ${LOWERING_ENDS[cutShortBy]}`
    : "";
  const isSettled = (name: string): boolean => necessary.includes(name) || parameters[name] === 0;
  if (necessary.length > 0 && fixedBudgets.length === 0 && Object.keys(parameters).every(isSettled))
    return `The failure needs ${needs}${above && ` in another trace${above}`}${lower}`;
  const used = [
    ...assignments(parameters),
    ...fixedBudgets.map((name) => `${spent[name]} of the budget ${name}, which has no parameter`),
  ];
  const ofThese = necessary.length === 0 ? "" : `. Of these, the failure needs ${needs}`;
  return `${above ? "Another" : "This"} trace uses ${used.join(", ")}${above}${ofThese}${lower}`;
}

/**
 * A repair often waits for something that the bug did not need, such as a committed request. With a budget of 0, the repaired
 * action would then never be enabled. A fault enables nothing that a protocol may wait for, so it stays off.
 */
function restoredBudgets(
  run: RunInfo,
  result: SearchResult,
  needed: Needed,
  { repeating, asked }: RepairRequest,
): Record<string, number> {
  const faults = [...(run.faultsOff ?? []), ...Object.keys(conclusionOf(run, result).faults)];
  const values = { ...run.parameters, ...needed.parameters };
  const changed = [...Object.keys(needed.parameters), ...repeating.parameters.map(({ name }) => name)];
  const isOffByUser = (name: string): boolean =>
    asked.parameters.some((one) => one.name === name && Number(one.value) === 0);
  const zeros = changed.filter((name) => values[name] === 0 && !faults.includes(name) && !isOffByUser(name));
  return Object.fromEntries(zeros.map((name) => [name, 1]));
}

/** The repair has no violation at which its search could stop, so the trial continues after the failure. */
async function ends(trials: Trials): Promise<boolean> {
  const statesMax = trials.check.run.unlimitedRounds ? TRIAL_SIZE.setsOfAnyRounds : TRIAL_SIZE.states;
  const tried = await trials.run({ options: { continue: true, audit: false } }, { statesMax });
  return hasSearched(tried) && (tried.result.stopped?.by ?? "bounds") === "bounds";
}
