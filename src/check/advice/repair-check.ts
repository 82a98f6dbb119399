/**
 * After a counterexample, advises a check of the repair: `diff` with the trace, which chooses the model and the search
 * itself. If that command does not apply, a simulation advises the ordinary search with the lowest bounds.
 */

import { conclusionOf } from "../../report/conclusion.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { Needed } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { exhaustiveOptions } from "../simulate/spent/spent.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { diffCommand } from "./diff-command.ts";

const LOWERING_ENDS = {
  interrupt: "an interrupt",
  seconds: "its time limit",
  memory: "--max-memory",
  attempts: "its limit on attempts",
  error: "an error",
};

export interface RepairRequest extends Pick<AdvisedCheck, "path" | "bundling"> {
  /** The user's options, and those that repeat the failure. */
  readonly asked: CheckedOptions;
  readonly repeating: CheckedOptions;
  /** False unless a terminal gets the advice. The command of `diff` takes a thread to find. */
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
  const restored = needed?.command ? restoredBudgets(run, result, needed, request) : {};
  const preferred = Object.fromEntries(
    Object.entries(restored).filter(([name]) => run.parameters[name] === 0),
  );
  const trials = new Trials({ ...request, run, options: request.repeating }, signal);
  const diff = isTried && result.violations.length > 0 ? await diffCommand(trials, result, preferred) : null;
  const start = needed?.command ? `${needsInWords(needed, result.simulation!.spent!)}. ` : "";
  if (diff !== null) {
    const reason = `${start}To check a repair, ${diff.needsCopy ? "make it in a copy, and " : ""}run:`;
    return [{ topic: "repair", reason, commands: [diff.command] }];
  }
  if (!needed?.command) return [];
  const parameters = { ...needed.parameters, ...restored };
  const search = commandFor(
    run.file,
    exhaustiveOptions(run, request.repeating, { ...needed, parameters }),
    false,
  );
  return [
    {
      topic: "repair",
      reason: `${start}To check a repair, search exhaustively:`,
      commands: [search],
    },
  ];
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
