/** Runs the bug finder on a large size. Each violation is one that the search of that size would find if it ended. */
import { setTimeout as pause } from "node:timers/promises";
import { fitting } from "../options/changes.ts";
import { decisive } from "../options/check-words.ts";
import {
  type EndedRow,
  hasFinding,
  hasSafety,
  isSearched,
  onlySafety,
  resized,
  type SizedCheck,
  stopOf,
} from "./row.ts";
import type { RowRunner } from "./row-runner.ts";

/** Each turn takes twice as long as the one before, and has another seed. */
const FIRST_SECONDS = 8;

/** The bug finder takes CPU time from the search, so it pauses for this multiple of each turn. */
const PAUSE_FACTOR = 3;

/** Returns the row of the turn that has a finding, or else of the longest turn. `wrapUp` allows no further turn. */
export async function findBug(
  runner: RowRunner,
  size: SizedCheck,
  cancelling: AbortSignal,
  wrapUp: AbortSignal,
): Promise<EndedRow[]> {
  if (!size.run.deadlockChecked && !hasSafety(size)) return [];
  const { searchValues = {} } = (await runner.profileOf(size)) ?? {};
  const { continue: _, ...given } = size.run.deadlockChecked
    ? decisive(size.options.given)
    : onlySafety(size);
  const ending = AbortSignal.any([cancelling, wrapUp]);
  let rows: EndedRow[] = [];
  for (let seed = 1, maxSeconds = FIRST_SECONDS; runner.hasTime && !cancelling.aborted; seed++) {
    const simulation = { ...fitting("simulate", given), simulate: true, seed, maxSeconds };
    const options = { ...resized(size, simulation, searchValues), keepsShortcuts: true as const };
    const row = await runner.attempt({ role: "bug-finder", options }, cancelling);
    // A stall is no violation, and a search would not report it.
    if (hasFinding(row) && isSearched(row) && row.result.violations[0].kind !== "no-progress") return [row];
    if (stopOf(row) !== "sample") break;
    rows = [row];
    await pause(PAUSE_FACTOR * maxSeconds * 1000, null, { signal: ending }).catch(() => {});
    if (ending.aborted) break;
    maxSeconds *= 2;
  }
  return rows;
}
