/** Derives the options of a row from those of another check, and says what a check asks for. */

import { firstByKey } from "../../base/maps.ts";
import { isTemporal } from "../../report/lasso.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { isNameList } from "../../spec/selection.ts";
import { decisive } from "../options/check-words.ts";
import { allowingReduce } from "../options/implied-reduce.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { type CheckedOptions, checkOptions } from "../options/options.ts";
import type { SizedCheck } from "./row.ts";

/**
 * "verdict": the row has every test of a check. "support": it leaves the cross-check and the test of shortcuts to the main size.
 * "look": it only looks for a counterexample, which is replayed. So it needs no audit either.
 */
export type RowPurpose = "verdict" | "support" | "look";

/** The row has the options `given`, and its `changes` replace parameters. It shares the files, the resources and the output. */
export function rowOptions(
  from: CheckedOptions,
  purpose: RowPurpose,
  given: CheckedOptions["given"],
  changes: readonly GivenParameter[] = [],
): CheckedOptions {
  const { caller, files, texts, holding, advisesRepair, skipsLowering, sizes, search } = from;
  const { maxSeconds, maxStates } = given;
  const options = checkOptions({ ...decisive(given), maxSeconds, maxStates }, caller);
  const { workers, others, memoryBytesMax } = search;
  const parameters = firstByKey([...from.parameters, ...changes], ({ name }) => name).map(
    (one) => changes.find(({ name }) => name === one.name) ?? one,
  );
  return allowingReduce({
    ...options,
    ...{ parameters, files, hasOtherParameters: true, sizes: sizes! },
    ...(texts && { texts }),
    ...(holding !== undefined && { holding }),
    ...(advisesRepair && { advisesRepair }),
    ...(skipsLowering && { skipsLowering }),
    ...(purpose !== "verdict" && { keepsShortcuts: true }),
    search: {
      ...options.search,
      ...{ workers, memoryBytesMax },
      ...(others && { others }),
      ...(purpose !== "verdict" && { crossCheck: false }),
      ...(purpose === "look" && { audit: false }),
    },
  });
}

/** Returns values as a command gives them. `faults` names those that are faults. */
export function changesOf(values: ParameterAssignment, faults: readonly string[] = []): GivenParameter[] {
  const optionOf = (name: string): GivenParameter["by"] => (faults.includes(name) ? "faults" : "set");
  return Object.entries(values).map(([name, value]) => ({
    name,
    value,
    by: name === "nodes" ? "nodes" : optionOf(name),
  }));
}

/** Returns the selected properties that are temporal, or the others. */
export function selectedNames({ run, options }: SizedCheck, areTemporal: boolean): string[] {
  const selection = options.search.properties;
  const isSelected = (name: string): boolean =>
    isNameList(selection) ? selection.includes(name) : !run.selected?.leftOut?.includes(name);
  return run.declared.properties.flatMap(({ name, kind }) =>
    isSelected(name) && isTemporal(kind) === areTemporal ? name : [],
  );
}

/** Whether the check of a size has an invariant, a step property or an assertion. */
export function hasSafety(size: SizedCheck): boolean {
  const goals = size.run.declared.properties
    .filter(({ kind }) => kind === "reachable")
    .map(({ name }) => name);
  const hasOnlyAssertions =
    size.run.hasAssertions === true &&
    !isNameList(size.options.search.properties) &&
    size.options.given.only !== "temporal";
  return hasOnlyAssertions || selectedNames(size, false).some((name) => !goals.includes(name));
}

/** Returns the options of a size without its limits, its deadlock check and its temporal properties. */
export function onlySafety(size: SizedCheck): CheckedOptions["given"] {
  const { only, properties, skipProperties, ...given } = decisive(size.options.given);
  const hasTemporal = selectedNames(size, true).length > 0;
  if (properties !== undefined || (only !== undefined && hasTemporal))
    return { ...given, deadlock: false, properties: selectedNames(size, false) };
  const isNeeded = only !== undefined || size.run.declared.properties.some(({ kind }) => isTemporal(kind));
  return { ...given, deadlock: false, skipProperties, only: isNeeded ? (only ?? "safety") : undefined };
}
