/** A check for any number of rounds. Its model is infinite, so no other exhaustive search can take over. */
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchOutcome } from "../../search/restart/restart.ts";
import { simulateCommand } from "../advice/next-commands.ts";
import { wordsFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { shellCommand } from "../system/shell.ts";

/** The number of rounds in the command that replaces a refused check. Most bugs of Raft need no more. */
const BOUNDED_ROUNDS = 3;

/** Explains the numbers of search/reduce/rounds/renumbering/numbers.ts. */
const LEGEND = " (1000 stands for the latest round, and 999 for an earlier one)";

/** Turns the request for a search without rounds into a failure, which has the command for a bounded model. */
export function withoutFallback(
  outcome: SearchOutcome,
  run: RunInfo | null,
  options: CheckedOptions,
): SearchOutcome {
  if (run?.unlimitedRounds === undefined || !("restart" in outcome)) return outcome;
  const { restart, abandoned } = outcome;
  if (restart.reason !== "rounds-off" && restart.reason !== "reduce-off") return outcome;
  const { budget, parameters: names, roundsMax } = run.unlimitedRounds;
  const { property, bounded } = restart.reason === "rounds-off" ? restart : {};
  const value = Math.min(roundsMax, Math.max(BOUNDED_ROUNDS, bounded?.rounds ?? 0));
  const parameters = [
    ...options.parameters.filter(({ name }) => !names.includes(name)),
    ...names.map((name) => ({ name, value, by: "set" as const })),
  ];
  // Without `m.rounds`, an exhaustive search of so many rounds seldom ends. A simulation does, and covers a small model whole.
  const command =
    bounded?.hasRounds === false
      ? simulateCommand(run, { ...options, parameters })
      : shellCommand([run.file, ...wordsFor({ ...options, parameters }, false)]);
  const remedy =
    property === undefined ? "Check" : `Leave out ${property} with --skip-property or --only, or check`;
  const legend = /\b(999|1000)\b/.test(restart.because) ? LEGEND : "";
  const message = `cannot check any number of ${budget}, because ${restart.because}${legend}. ${remedy} a bounded model: ${command}`;
  const failed = { ...abandoned, failure: { ...abandoned.failure!, message, location: null } };
  if (failed.reduce === undefined) return failed;
  // The advice on a growing log would repeat the refusal, and speed does not matter to a refused check.
  const { whySlow, ...reduce } = failed.reduce;
  return { ...failed, reduce };
}
