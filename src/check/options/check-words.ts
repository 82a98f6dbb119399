/** The command line that runs a check again. */

import { shellCommand } from "../system/shell.ts";
import { optionWords, parameterWords } from "./option-table.ts";
import type { CheckedOptions } from "./options.ts";

/**
 * Returns the command for the same verdict and trace. It has all options that decide them, and none about machine or
 * output. Limits of states, time and memory decide nothing unless the run stopped at one (`stopped`).
 */
export function commandFor(file: string, options: CheckedOptions, stopped: boolean): string {
  return options.command ?? shellCommand([file, ...wordsFor(options, stopped)]);
}

/** Returns the same without the file, as words. */
export function wordsFor({ parameters, given }: CheckedOptions, stopped: boolean): string[] {
  const decides = stopped ? ["search", "stopped"] : ["search"];
  return [...parameterWords(parameters), ...optionWords(given, (row) => decides.includes(row.decides))];
}
