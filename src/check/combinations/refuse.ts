/** Applies the table. A run learns its features in stages, and each stage refuses the pairs that it knows. */
import { type Caller, labelOf, OPTION_ROWS, type OptionName } from "../options/option-table.ts";
import type { Cell } from "./cells.ts";
import { type Feature, type Features, MODES, type Mode } from "./features.ts";
import { CONFLICTS, TABLE } from "./table.ts";

/** Throws the first refusal of the modes among `features`, starting with the last mode. Then tries the conflicts. */
export function refuseCombinations(features: Features, caller: Caller): void {
  for (const mode of MODES.toReversed()) refuseInMode(mode, features, caller);
  refuseConflicts(features, caller);
}

/** Throws the first refusal in the row of one mode. Does nothing unless `features` has that mode. */
export function refuseInMode(mode: Mode, features: Features, caller: Caller = "command"): void {
  for (const [other, cell] of Object.entries(TABLE[mode]))
    refusePair([mode, other as Feature, cell], features, caller);
}

/** Throws if two features conflict in every mode. */
export function refuseConflicts(features: Features, caller: Caller = "command"): void {
  for (const conflict of CONFLICTS) refusePair(conflict, features, caller);
}

function refusePair(
  [first, second, cell]: readonly [Feature, Feature, Cell],
  features: Features,
  caller: Caller,
): void {
  const { [first]: mode, [second]: usage } = features;
  if (mode === undefined || usage === undefined || cell.works || cell.error === undefined) return;
  if (cell.when?.(features) === false) return;
  throw cell.error({ mode: mode.label, other: usage.label, usage, label: (name) => labelOf(name, caller) });
}

/** Returns the cell of a mode and another feature; undefined if they form no pair. Of two modes, the later has the cell. */
export function cellOf(mode: Mode, feature: Feature | OptionName): Cell | undefined {
  const other = MODES.find((name) => name === feature);
  return TABLE[mode][feature as Feature] ?? (other && TABLE[other][mode]);
}

/** Returns whether a mode accepts another feature, at least with some values. */
export function accepts(mode: Mode, feature: Feature | OptionName): boolean {
  const cell = cellOf(mode, feature);
  return cell !== undefined && (cell.works || cell.when !== undefined);
}

/** Returns the features that the options of `check()` select. The values need not be valid. */
export function optionFeatures(raw: { readonly [name: string]: unknown }, caller: Caller): Features {
  const used = OPTION_ROWS.filter(([name, { off }]) => {
    // `false` selects nothing, unless the option has a flag such as --no-audit.
    return raw[name] !== undefined && (raw[name] !== false || off !== undefined);
  });
  const usages = used.map(([name]) => [name, { label: labelOf(name, caller), value: raw[name] }]);
  return { check: { label: "check" }, ...Object.fromEntries(usages) };
}
