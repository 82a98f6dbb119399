/** Runs the bug finder beside a large search. Each violation is one that this search would find if it ended, so no pass waits for it. */
import { fitting } from "../options/changes.ts";
import { decisive } from "../options/check-words.ts";
import { type EndedRow, hasFinding, type SearchedRow, type SizedCheck, stopOf } from "./row.ts";
import { changesOf, hasSafety, onlySafety, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

/** Each turn has twice as many states as the one before, and another seed. It begins when the search has doubled. */
const FIRST_STATES = 100_000;

/** Returns the row of the turn that has a finding, or else of the longest turn. It looks for deadlocks if `size` does. */
export async function findBug(
  runner: RowSource,
  size: SizedCheck,
  search: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const checksDeadlocks = size.run.deadlockChecked && size.options.search.deadlock;
  if (!checksDeadlocks && !hasSafety(size)) return [];
  const { searchValues = {} } = (await runner.profileOf(size)) ?? {};
  const { continue: _, ...given } = checksDeadlocks ? decisive(size.options.given) : onlySafety(size);
  let rows: EndedRow[] = [];
  for (let seed = 1, maxStates = FIRST_STATES; ; seed++, maxStates *= 2) {
    const simulation = { ...fitting("simulate", given), simulate: true, seed, maxStates };
    const options = rowOptions(size.options, "support", simulation, changesOf(searchValues));
    const countOfNext = 2 * search.count;
    const row = await runner.attempt({ role: "bug-finder", options }, cancelling);
    // A stall is no violation, and a search would not report it.
    if (hasFinding(row) && (row as SearchedRow).result.violations[0].kind !== "no-progress") return [row];
    if (stopOf(row) !== "sample") return rows;
    rows = [row];
    if (!(await search.until(({ distinct }) => distinct >= countOfNext))) return rows;
  }
}
