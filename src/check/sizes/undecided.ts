/** Looks for the answer to a temporal property that the bounds have left undecided. */

import { decisive } from "../options/check-words.ts";
import { type EndedRow, hasFailed, holds, isSearched, type SearchedRow } from "./row.ts";
import { changesOf, rowOptions, selectedNames } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";

/** The budget of the test of progress. It counts states, so that every machine gives the same result. */
const PROGRESS_STATES = 20_000;

/** The limit on the work of the search with higher bounds. */
const WORK_MAX = 8;

/** Tests the progress, and then raises the bounds. A size with higher bounds contains the row's, so its pass takes that place. */
export async function searchUndecided(runner: RowSource, row: SearchedRow): Promise<EndedRow[]> {
  const tested = await testProgress(runner, row);
  const higher =
    tested.some(hasFailed) || runner.asked.sizes !== "several" ? {} : await higherBounds(runner, row);
  if (Object.keys(higher).length === 0) return tested;
  const options = rowOptions(row.options, "verdict", decisive(row.options.given), changesOf(higher));
  const raised = await runner.attempt({ role: "larger", options, workMax: WORK_MAX });
  if (!isSearched(raised) || hasFailed(raised)) return [...tested, raised];
  if (holds(raised))
    return [...tested, { ...raised, role: row.role, ...(row.name && { name: row.name }), decides: row }];
  return [...tested, raised, ...(await testProgress(runner, raised))];
}

/** A value that the command names stays. */
async function higherBounds(runner: RowSource, row: SearchedRow): Promise<Record<string, number>> {
  const { resizings = [] } = (await runner.profileOf(row)) ?? {};
  const refusing = row.result.stopped?.undecided?.flatMap(({ bounds }) => bounds) ?? [];
  const rising = resizings.filter(
    ({ name, role, step, limits }) =>
      role === "bound" &&
      step !== null &&
      limits.some((limit) => refusing.includes(limit)) &&
      !runner.asked.parameters.some((one) => one.name === name),
  );
  return Object.fromEntries(rising.map(({ name, value, step }) => [name, value + step!]));
}

/** Looks for a stall of the temporal properties that a row has not decided. */
export async function testProgress(runner: RowSource, row: SearchedRow): Promise<EndedRow[]> {
  const { searchValues = {} } = (await runner.profileOf(row)) ?? {};
  const { continue: _, reduce, skipIdle, only, skipProperties, ...kept } = decisive(row.options.given);
  const properties =
    row.result.stopped?.undecided?.map(({ property }) => property) ?? selectedNames(row, true);
  const given = {
    ...kept,
    properties,
    deadlock: false,
    simulate: true,
    requireProgress: true,
    maxStates: PROGRESS_STATES,
  };
  const options = rowOptions(row.options, "support", given, changesOf(searchValues));
  return [await runner.attempt({ role: "progress", options })];
}
