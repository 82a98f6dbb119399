/**
 * Decides whether "nothing found" means anything. A simulation must have taken a step in a walk, or searched every
 * state. It must also have checked at least one of the selected properties. With `--vary`, a search of the given
 * parameters does not replace the walks.
 */

import { listed } from "../../base/text/layout.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { SearchOptions } from "../../search/options.ts";
import type { PropertyResult, SearchResult } from "../../search/result.ts";
import { isTargeted, selectedAmong } from "../../spec/selection.ts";
import { isExhaustive } from "./outcome.ts";

export interface SimulationEvidence {
  readonly options: SearchOptions;
  readonly deadlockChecked: boolean;
  readonly hasAssertions: boolean;
  /** Whether the walks were to go beyond the given parameters. */
  readonly varies: boolean;
  /** The steps of all walks, and the properties that the walks check or a search has decided. */
  readonly steps: number;
  readonly checked: readonly string[];
  /** A search for which `skipsNothing` is true, or null. */
  readonly full: SearchResult | null;
  /** Why the required progress has no evidence, or null. */
  readonly missingProgress: string | null;
}

/** Returns whether a search has expanded every state that a walk with the same parameters can reach. */
export function skipsNothing(result: SearchResult): boolean {
  return isExhaustive(result) || (result.stopped?.by === "depth" && result.states.depth > 0);
}

/** Returns why a simulation that found nothing must not count as a pass; null if it may. */
export function missingEvidence(result: SearchResult, simulated: SimulationEvidence): string | null {
  const { options, deadlockChecked, hasAssertions, varies, steps, checked, full } = simulated;
  const needsWalks = full === null || (varies && isOutOfTime(result, options));
  if (steps === 0 && needsWalks) return whyNoWalk(result, options);
  if (simulated.missingProgress !== null) return simulated.missingProgress;
  const selected = selectedAmong(result.properties, options.properties);
  if (selected.length === 0)
    return deadlockChecked || hasAssertions
      ? null
      : "it checked neither a property nor deadlocks; select an invariant";
  // Without --property, the spec's assertions are among the things that the user wants checked.
  if (hasAssertions && !isTargeted(options.properties)) return null;
  const isChecked = ({ name, kind, role }: PropertyResult): boolean =>
    ((kind === "invariant" || kind === "step") && role === undefined) || checked.includes(name);
  if (selected.some(isChecked) || reachesAllGoals(selected)) return null;
  if (judgementOf(result).isPass) return null;
  const names = listed(selected.map(({ name }) => name));
  return `it decided no selected property (${names}). Walks check no temporal property in TLA+, on a real library, or if the spec fails beyond its bounds, and cannot show that a goal is unreachable; select an invariant, or search without --simulate`;
}

function reachesAllGoals(properties: readonly PropertyResult[]): boolean {
  const goals = properties.filter(({ kind, verdict }) => kind === "reachable" && verdict !== "not-checked");
  return goals.length > 0 && goals.every(({ verdict }) => verdict === "reached");
}

function isOutOfTime({ seconds }: SearchResult, { secondsMax }: SearchOptions): boolean {
  return secondsMax !== null && seconds >= secondsMax;
}

function whyNoWalk(result: SearchResult, options: SearchOptions): string {
  const { inOrder } = result;
  const { secondsMax, depthMax } = options;
  if (inOrder !== undefined)
    return `it took no walk: ${inOrder} depends on the order of the search; search without --simulate`;
  if (depthMax === 0) return "--max-depth 0 allows no step";
  if (isOutOfTime(result, options))
    return `it took no step of a walk within --max-seconds ${secondsMax}: raise the limit, or use --max-states instead`;
  return "no walk took a step; raise --max-states";
}
