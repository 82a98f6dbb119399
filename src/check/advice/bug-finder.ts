/** Builds the command that looks for a bug of unknown size: a simulation, with `--vary` if the spec has something to vary. */

import type { BundleFile } from "../../load/bundle.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { simulateCommand, simulationOptions } from "../../options/simulate-command.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { firstInThread } from "./beyond.ts";

export async function bugFinderCommand(
  run: RunInfo,
  options: CheckedOptions,
  bundle: BundleFile,
  signal?: AbortSignal,
): Promise<string> {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  if (!isOwnModel || signal?.aborted) return simulateCommand(run, options);
  const given = { ...simulationOptions(options), simulate: true, vary: true };
  const candidates = [{ given, parameters: options.parameters }];
  const found = await firstInThread({ file: run.file, bundle, searched: run.parameters, candidates }, signal);
  return simulateCommand(run, options, found?.given.vary);
}
