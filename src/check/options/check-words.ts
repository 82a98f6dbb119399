/** Builds the command line that repeats a check. */

import { shellCommand } from "../../base/os/shell.ts";
import { filterOf, isNameList, type PropertySelection } from "../../spec/selection.ts";
import { OPTION_ROWS } from "./option-table.ts";
import { optionWords, parameterWords } from "./option-words.ts";
import type { CheckedOptions } from "./options.ts";

/**
 * Returns a command that reproduces the verdict and trace. It omits options that affect only speed or output. It
 * includes the limits on states, time and memory only if `stopped`, which means that the run stopped at a limit.
 */
export function commandFor(file: string, options: CheckedOptions, stopped: boolean): string {
  return options.command ?? shellCommand([file, ...wordsFor(options, stopped)]);
}

/** Returns the arguments that follow the file name in `commandFor`. */
export function wordsFor({ parameters, given }: CheckedOptions, stopped: boolean): string[] {
  const decides = stopped ? ["search", "stopped"] : ["search"];
  return [...parameterWords(parameters), ...optionWords(given, (row) => decides.includes(row.decides))];
}

/** Returns the options that a printed command has. */
export function decisive(given: CheckedOptions["given"]): CheckedOptions["given"] {
  const names: readonly string[] = OPTION_ROWS.flatMap(([name, { decides }]) =>
    decides === "search" ? name : [],
  );
  return Object.fromEntries(Object.entries(given).filter(([name]) => names.includes(name)));
}

/** Returns the option that checks the selected properties except these. */
export function leavingOut(
  names: readonly string[],
  selection: PropertySelection,
): { properties?: string[]; skipProperties?: string[] } {
  return isNameList(selection)
    ? { properties: selection.filter((name) => !names.includes(name)) }
    : { skipProperties: [...(filterOf(selection)?.skipped ?? []), ...names] };
}
