/** Converts options into the features of the table of combinations. */
import type { Features } from "./combinations/features.ts";
import { type Caller, FEATURE_ROWS, labelOf } from "./option-table.ts";

/**
 * With `--simulate --vary`, `--reduce` is no mode of its own. It only selects the search of the neighbours.
 */
export function reducesNeighbours({ reduce, simulate, vary }: { readonly [name: string]: unknown }): boolean {
  return reduce === true && simulate === true && vary !== undefined && vary !== false;
}

/** Returns the features that the options of `check()` select. The values need not be valid. */
export function optionFeatures(raw: { readonly [name: string]: unknown }, caller: Caller): Features {
  const used = FEATURE_ROWS.filter(([name, { off }]) => {
    if (name === "reduce" && reducesNeighbours(raw)) return false;
    // `false` selects nothing, unless the option has a flag such as --no-audit.
    return raw[name] !== undefined && (raw[name] !== false || off !== undefined);
  });
  const usages = used.map(([name]) => [name, { label: labelOf(name, caller), value: raw[name] }]);
  return { check: { label: "check" }, ...Object.fromEntries(usages) };
}
