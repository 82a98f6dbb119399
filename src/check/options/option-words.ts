/** Converts options and parameters back to the words of a command line. */
import { type GivenParameter, OPTION_ROWS, type OptionName, type OptionRow } from "./option-table.ts";

/** Returns the command-line arguments for these options. For spec parameters, see `parameterWords`. */
export function optionWords(
  values: { readonly [K in OptionName]?: unknown },
  isWanted: (row: OptionRow) => boolean = () => true,
): string[] {
  return OPTION_ROWS.flatMap(([name, row]) => {
    const value = values[name];
    if (value === undefined || !isWanted(row)) return [];
    const { on, off } = row;
    if (off !== undefined && (value === false || (Array.isArray(value) && value.length === 0)))
      return [`--${off.name}`];
    // No flag can express this value. It must be the default, so it needs no argument.
    if (on === undefined || value === false || (value === true && on.value !== undefined)) return [];
    if (on.takesNames && Array.isArray(value)) return [`--${on.name}=${value.join(",")}`];
    if (on.value === undefined) return [`--${on.name}`];
    return (Array.isArray(value) ? value : [value]).flatMap((one) => [`--${on.name}`, String(one)]);
  });
}

export function parameterWords(parameters: readonly GivenParameter[]): string[] {
  return parameters.flatMap(({ name, value, by }) => [
    `--${by}`,
    by === "nodes" ? String(value) : `${name}=${value}`,
  ]);
}
