/**
 * The next steps after a simulation that has found nothing. The first widens the model: it switches on the faults that were
 * off, raises the parameters that stayed fixed, and adds `--vary`. A bug may need several of these, so one command has them
 * all. The second step gives the same simulation more time.
 */

import { listed } from "../../base/text/layout.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { commandFor } from "../options/check-words.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { Widened, WideningRequest } from "../trials/questions/wider.ts";
import type { AdvisedCheck, Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";

const LIMIT_FACTOR = 10;

/** The faults that a spec need not declare, and that most protocols must tolerate. A spec may refuse them. */
const USUAL_FAULTS = ["restart", "duplication"];

export async function afterNothingFound(trials: Trials, result: SearchResult): Promise<Advice[]> {
  // `dscheck tlc` has other options.
  if (trials.check.options.command !== undefined) return [];
  return [...(await wider(trials, result)), longer(trials.check)];
}

/** A TLA+ spec declares neither faults nor budgets, and a real library has its own advice. */
async function wider(trials: Trials, result: SearchResult): Promise<Advice[]> {
  const { run, options } = trials.check;
  if (run.declared.notation !== undefined || run.implementation !== undefined) return [];
  const found = answerOr(await trials.ask("widened", wideningOf(trials.check, result)), null);
  const gaps = found === null ? [] : gapsOf(trials.check, found);
  if (gaps.length === 0) return [];
  const command = commandFor(run.file, { ...options, ...found }, true);
  return [{ reason: `A bug may need ${listed(gaps)}. To try that:`, commands: [command] }];
}

function wideningOf({ run, options }: AdvisedCheck, result: SearchResult): WideningRequest {
  const { repeat, ...given } = options.given;
  // A user who names the parameters to vary may have a reason to leave the others alone, such as a constant quorum.
  const fixed =
    options.varied === undefined ? Object.entries(result.simulation?.fixed?.parameters ?? {}) : [];
  const changes: GivenParameter[] = [
    ...faultsOffIn(run).map((name) => ({ name, value: 1, by: "faults" as const })),
    ...fixed.map(([name, value]) => ({ name, value: value + 1, by: "set" as const })),
  ];
  return { base: { given, parameters: options.parameters }, changes };
}

function faultsOffIn({ faultsOff = [], parameters }: RunInfo): string[] {
  return [...faultsOff, ...USUAL_FAULTS.filter((name) => !Object.hasOwn(parameters, name))];
}

function gapsOf({ run, options }: AdvisedCheck, { changed, given }: Widened): string[] {
  const faults = changed.filter((name) => faultsOffIn(run).includes(name));
  const fixed = changed.filter((name) => !faults.includes(name));
  return [
    ...(faults.length === 0 ? [] : [`a fault that was off (${faults.join(", ")})`]),
    ...(fixed.length === 0 ? [] : [`more of a parameter that stayed fixed (${fixed.join(", ")})`]),
    ...(options.varies || !given.vary ? [] : ["higher bounds or another number of nodes"]),
  ];
}

function longer({ run, options }: AdvisedCheck): Advice {
  const { secondsMax, statesMax } = options.search;
  const { repeat, ...kept } = options.given;
  const given = {
    ...kept,
    ...(secondsMax !== null && { maxSeconds: Math.ceil(LIMIT_FACTOR * secondsMax) }),
    ...(statesMax !== null && { maxStates: LIMIT_FACTOR * statesMax }),
  };
  return { reason: "To look for longer:", commands: [commandFor(run.file, { ...options, given }, true)] };
}
