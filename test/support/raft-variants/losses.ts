/** Runs the searches of `dscheck diff --reductions` in this thread. */

import { ComparedSearches } from "../../../src/changes/diff/reductions/comparisons.ts";
import type { ComparedSearch } from "../../../src/changes/diff/reductions/reductions-report.ts";
import { planFor } from "../../../src/search/plan/plan.ts";
import { searchHere } from "../../../src/search/search-here.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import type { ParameterValue } from "../../../src/spec/parameters.ts";

interface Options {
  /** By default, all reductions that are on. */
  readonly off?: readonly string[];
  readonly statesMax?: number;
}

export function trialOf(
  spec: Pick<Spec, "resolve" | "instantiate">,
  values: Readonly<Record<string, ParameterValue>>,
  { off, statesMax = 50_000 }: Options = {},
): ComparedSearch {
  const declare = (names: readonly string[]) => spec.instantiate(spec.resolve(values), names);
  const settings = { statesMax, memoryBytesMax: 2 ** 28, deadlock: false };
  const model = declare([]);
  const { violations: known, properties: verdicts } = searchHere(model, {
    ...settings,
    plan: planFor("levels"),
    properties: null,
  });
  return new ComparedSearches(declare, { ...settings, known, verdicts }).without(
    off ?? [...model.shortcutsOn.keys()],
  );
}

/** Returns the names of the failed properties, and the lost values. */
export const lossesOf = ({ losses }: ComparedSearch): string[] =>
  losses.map(({ preserved, violation }) =>
    preserved === null ? violation.property : `${preserved}: ${violation.message}`,
  );
