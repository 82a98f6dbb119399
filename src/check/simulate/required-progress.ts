/** A simulation that requires progress passes only if each temporal property was tested, or decided by a search. */
import { listed } from "../../base/text/layout.ts";
import { obstacleInWords } from "../../report/text/simulation-text.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { FinishedSearch, SimulationState } from "./state.ts";

/** TLA+ specs and real libraries get no progress test. */
export function hasProgressTest({ loadedInfo }: FinishedSearch): boolean {
  return loadedInfo?.implementation === undefined && loadedInfo?.declared.notation === undefined;
}

/** Returns the temporal properties whose progress is required, but for which there is no evidence so far. */
export function untestedProperties(state: SimulationState): string[] {
  const { widest, totals } = state;
  if (!state.requiresProgress || widest === null || !hasProgressTest(widest)) return [];
  const temporal = widest.found.properties.filter(({ kind }) => isTemporal(kind)).map(({ name }) => name);
  return temporal.filter((name) => !totals.tested.includes(name) && !state.holdingAsGiven.includes(name));
}

/** Returns why the required progress has no evidence; null if it has. */
export function missingProgress(state: SimulationState): string | null {
  const { totals, options } = state;
  const untested = untestedProperties(state);
  const moreTime = "raise --max-seconds, or use only --max-states";
  if (untested.length === 0) {
    const suspected = [...new Set(totals.sum.cutTests.flatMap(({ properties }) => properties))];
    if (!state.requiresProgress || suspected.length === 0) return null;
    return `the time ended while it tested a possible stall of ${listed(suspected)}; ${moreTime}`;
  }
  const missing = `the progress of ${listed(untested)} is required, but no fair run had a result`;
  const unfinished = totals.unfinishedRuns.find(({ property }) => untested.includes(property));
  if (unfinished !== undefined) return `${missing}: ${obstacleInWords(unfinished.obstacle)}`;
  return `${missing}; ${options.search.secondsMax === null || state.seconds < state.secondsMax ? "raise --max-states" : moreTime}`;
}
