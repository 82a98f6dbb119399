/**
 * After a simulation's counterexample, advises a check of the repair. A trial decides between the ordinary search and `diff
 * --max-nodes`, which chooses among the searches.
 */

import { extname } from "node:path";
import { commandFor } from "../../options/check-words.ts";
import { optionWords, parameterWords } from "../../options/option-table.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { Needed } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { exhaustiveOptions } from "../../simulate/spent/spent.ts";
import { shellCommand } from "../../system/shell.ts";
import { TRIAL_SIZE } from "../remedies/smaller-model.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { hasSearched } from "../trials/tried.ts";

const LOWERING_ENDS = {
  interrupt: "an interrupt",
  seconds: "its time limit",
  memory: "--max-memory",
  attempts: "its limit on attempts",
  error: "an error",
};

/** The trial of a repair's model may be larger than others, because it is the only one. */
const STATES_MAX = 3 * TRIAL_SIZE.states;
const SECONDS_MAX = 20;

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
  if (!needed?.command) return [];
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
  if (await new Trials({ ...request, run, options }, signal).within(SECONDS_MAX, ends))
    return searching(search, note);
  const tooLarge = `${start}. The search of that model did not end in a short trial`;
  const diff = diffCommand(run, options);
  const reason =
    diff === null
      ? `${tooLarge}. If it does not end at all, only a simulation can test a repair at that size.`
      : `${tooLarge}, so only a simulation may be able to test a repair at that size. Make the repair in a copy, and let diff choose the search, or try the ordinary one:`;
  return [{ topic: "repair", reason, commands: diff === null ? [search] : [diff, search] }];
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
  const statesMax = trials.check.run.unlimitedRounds ? TRIAL_SIZE.setsOfAnyRounds : STATES_MAX;
  const tried = await trials.run({ options: { continue: true, audit: false } }, { statesMax });
  return hasSearched(tried) && (tried.result.stopped?.by ?? "bounds") === "bounds";
}

/** Returns null for a spec without ids, because `--max-nodes` needs a size. */
function diffCommand(
  { file, declared, ...run }: RunInfo,
  { given, parameters }: CheckedOptions,
): string | null {
  if (declared.idSets.length === 0) return null;
  const extension = extname(file);
  const copy = `${file.slice(0, file.length - extension.length)}-repaired${extension}`;
  const nodes =
    parameters.find(({ name }) => name === "nodes")?.value ??
    run.parameters.nodes ??
    Math.max(...declared.idSets.map(({ members }) => members.length));
  const { properties, only, deadlock } = given;
  const selection = optionWords({ properties, only, deadlock });
  const words = [...parameterWords(parameters), ...selection, "--simulate", "--max-nodes", String(nodes)];
  return shellCommand(["diff", file, copy, ...words]);
}
