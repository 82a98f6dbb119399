/** Builds the command that simulates the model of a check. */

import { shellCommand } from "../../base/os/shell.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { fitting } from "./changes.ts";
import { wordsFor } from "./check-words.ts";
import { optionWords } from "./option-words.ts";
import type { CheckedOptions } from "./options.ts";

export function simulateCommand(
  { file }: RunInfo,
  options: CheckedOptions,
  vary?: CheckedOptions["given"]["vary"],
): string {
  const words = wordsFor({ ...options, given: simulationOptions(options) }, true);
  return shellCommand([file, ...words, ...strictnessWords(options), "--simulate", ...optionWords({ vary })]);
}

/** Returns the options of a check that also apply to a simulation of its model. */
export function simulationOptions({ given, search }: CheckedOptions): CheckedOptions["given"] {
  // A simulation has its own limits.
  const { maxDepth, maxStates, maxSeconds, ...unlimited } = given;
  // A refused option, such as --skip-idle, may also have turned the deadlock check off.
  return { ...fitting("simulate", unlimited), deadlock: search.deadlock };
}

/** Returns the options that decide whether doubts fail the check. A checkpoint stores them itself. */
export function strictnessWords({ types, notePolicy }: CheckedOptions): string[] {
  const { isStrict, allowed } = notePolicy ?? {};
  return optionWords({ types: types ?? undefined, strict: isStrict, allowNotes: allowed });
}
