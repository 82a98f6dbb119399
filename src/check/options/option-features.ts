/** Converts options into the features of the table of combinations. */
import type { Features } from "./combinations/features.ts";
import { type Caller, FEATURE_ROWS, labelOf } from "./option-table.ts";

/** Returns the features that the options of `check()` select. The values need not be valid. */
export function optionFeatures(raw: { readonly [name: string]: unknown }, caller: Caller): Features {
  // `false` selects nothing, unless the option has a flag such as --no-audit.
  const used = FEATURE_ROWS.filter(
    ([name, { off }]) => raw[name] !== undefined && (raw[name] !== false || off !== undefined),
  );
  const usages = used.map(([name]) => [name, { label: labelOf(name, caller), value: raw[name] }]);
  return { check: { label: "check" }, ...Object.fromEntries(usages) };
}
