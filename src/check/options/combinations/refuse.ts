/** Applies the table. A run learns its features in stages, and each stage refuses the pairs that it knows. */
import type { Compatibility, Remedy } from "./cells.ts";
import { type Caller, type Feature, type Features, MODES, type RunMode } from "./features.ts";
import { CONFLICTS, TABLE } from "./table.ts";

const FLAGS: Readonly<Record<Remedy, string>> = {
  simulate: "--simulate",
  checkpoint: "--checkpoint",
  disk: "--disk",
  properties: "--property",
};

/** Throws the first refusal of the modes among `features`, starting with the last mode. Then tries the conflicts. */
export function refuseCombinations(features: Features, caller: Caller): void {
  for (const mode of MODES.toReversed()) refuseInMode(mode, features, caller);
  refuseConflicts(features, caller);
}

/** Throws the first refusal in the row of one mode. Does nothing unless `features` has that mode. */
export function refuseInMode(mode: RunMode, features: Features, caller: Caller = "command"): void {
  for (const [other, cell] of Object.entries(TABLE[mode]))
    refusePair([mode, other as Feature, cell], features, caller);
}

/** Throws if two features conflict in every mode. */
export function refuseConflicts(features: Features, caller: Caller = "command"): void {
  for (const conflict of CONFLICTS) refusePair(conflict, features, caller);
}

function refusePair(
  [first, second, cell]: readonly [Feature, Feature, Compatibility],
  features: Features,
  caller: Caller,
): void {
  const { [first]: mode, [second]: usage } = features;
  if (mode === undefined || usage === undefined || cell.works || cell.error === undefined) return;
  if (cell.when?.(features) === false) return;
  const label = (name: Remedy): string => (caller === "command" ? FLAGS[name] : name);
  throw cell.error({ mode: mode.label, other: usage.label, usage, label });
}

/** Returns the cell of a mode and another feature; undefined if they form no pair. Of two modes, the later has the cell. */
export function cellOf(mode: RunMode, feature: Feature): Compatibility | undefined {
  const other = MODES.find((name) => name === feature);
  return TABLE[mode][feature] ?? (other && TABLE[other][mode]);
}

/** Returns whether a mode accepts another feature, at least with some values. */
export function accepts(mode: RunMode, feature: Feature): boolean {
  const cell = cellOf(mode, feature);
  return cell !== undefined && (cell.works || cell.when !== undefined);
}
