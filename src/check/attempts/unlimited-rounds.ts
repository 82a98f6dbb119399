/** Words the refusal of a check for any number of rounds. */

import { shellCommand } from "../../base/os/shell.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { Attempted } from "../../search/plan/follow-plan.ts";
import type { SearchResult } from "../../search/result.ts";
import { withValues } from "../options/changes.ts";
import { wordsFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { simulateCommand } from "../options/simulate-command.ts";

/** The number of rounds in the command that replaces a refused check. Most bugs of Raft need no more. */
const BOUNDED_ROUNDS = 3;

/** Explains the numbers of reduce/rounds/renumbering/numbers.ts. */
const LEGEND = " (1000 stands for the latest round, and 999 for an earlier one)";

/** Returns the result of the last attempt. If that has refused the rounds, its failure gets the command for a bounded model. */
export function withBoundedCheck(
  { plan, result, objection: last }: Attempted<SearchResult>,
  run: RunInfo | null,
  options: CheckedOptions,
): SearchResult {
  const objection = last?.reason === "nothing-found" ? plan.postponed!.objection : last;
  if (run?.unlimitedRounds === undefined || objection === null) return result;
  if (!("bounded" in objection || objection.reason === "unfit-model")) return result;
  const { budget, parameters: names, roundsMax } = run.unlimitedRounds;
  const { because, property, bounded, suspicion } = objection;
  const value = Math.min(roundsMax, Math.max(BOUNDED_ROUNDS, bounded?.rounds ?? 0));
  const parameters = withValues(options.parameters, Object.fromEntries(names.map((name) => [name, value])));
  // Without `m.rounds`, an exhaustive search of so many rounds seldom ends. A simulation does, and covers a small model whole.
  const command =
    bounded?.hasRounds === false
      ? simulateCommand(run, { ...options, parameters })
      : shellCommand([run.file, ...wordsFor({ ...options, parameters }, false)]);
  const remedy =
    property === undefined ? "Check" : `Leave out ${property} with --skip-property or --only, or check`;
  const legend = /\b(999|1000)\b/.test(because) ? LEGEND : "";
  const message = `cannot check any number of ${budget}, because ${because}${legend}. ${remedy} a bounded model: ${command}`;
  const failed = {
    ...result,
    failure: { ...result.failure!, message, location: null, ...(suspicion && { suspicion }) },
  };
  if (failed.reduce === undefined) return failed;
  // The advice on a growing log would repeat the refusal, and speed does not matter to a refused check.
  const { whySlow, ...reduce } = failed.reduce;
  return { ...failed, reduce };
}
