/** Builds the command that looks for a bug of unknown size: a simulation, with `--vary` if the spec has something to vary. */
import { simulateCommand, simulationOptions } from "../options/simulate-command.ts";
import type { Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";

export async function bugFinderCommand(trials: Trials): Promise<string> {
  const { run, options } = trials.check;
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  if (!isOwnModel) return simulateCommand(run, options);
  const given = { ...simulationOptions(options), simulate: true, vary: true };
  const found = answerOr(await trials.ask("firstWider", [{ given, parameters: options.parameters }]), null);
  return simulateCommand(run, options, found?.given.vary);
}
