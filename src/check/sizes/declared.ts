/** Searches the main size and the entries of a spec's `checks`, side by side. */

import { EXIT, UserError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { searchMainSize } from "./main-size.ts";
import { cheapFirst, type Planned, planOf } from "./plan.ts";
import { type EndedRow, hasFinding, isSearched, type PlannedRow, type SkippedRow } from "./row.ts";
import { type RowRunner, skippedFor } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

/** Returns the rows in their declared order, up to the first that fails. `main` has begun already. */
export async function searchDeclared(runner: RowRunner, run: RunInfo, main: RunningRow): Promise<EndedRow[]> {
  const plan = planOf(runner.asked, run);
  const order = cheapFirst(plan);
  // With a free lane the main size continues, because it is usually the largest.
  const isPostponed = runner.lanes.count === 1 && order[0].row.role !== "main";
  if (isPostponed) main.cancel();
  const cancellers = plan.map(() => new AbortController());
  const searches = new Map<Planned, Promise<EndedRow[]>>();
  for (const planned of order) {
    const at = plan.indexOf(planned);
    const search = searchPlanned(runner, planned, isPostponed ? null : main, cancellers[at].signal);
    searches.set(planned, search);
    const cancelLater = (): void => {
      for (const later of cancellers.slice(at + 1)) later.abort();
    };
    search.then((rows) => rows.some(decides) && cancelLater(), cancelLater);
  }
  const rows: EndedRow[] = [];
  for (const planned of plan) {
    rows.push(...(await searches.get(planned)!));
    if (rows.some(decides)) break;
  }
  return rows;
}

/** A reduction may refuse a spec because of its bug, so a later row may still have the trace. */
function decides(row: EndedRow): boolean {
  return (
    hasFinding(row) || (isSearched(row) && row.result.failure !== null && row.result.reduce === undefined)
  );
}

async function searchPlanned(
  runner: RowRunner,
  planned: Planned,
  main: RunningRow | null,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const { row } = planned;
  const rows =
    "options" in row
      ? await searchRow(runner, row, main, cancelling).catch((error) => afterRefusal(runner, planned, error))
      : [row];
  if (!cancelling.aborted) for (const one of rows) runner.announce(one);
  return rows;
}

async function searchRow(
  runner: RowRunner,
  row: PlannedRow,
  main: RunningRow | null,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  if (row.role === "main") return searchMainSize(runner, main ?? runner.start(row), cancelling);
  return [await runner.start(row, cancelling).done];
}

/** The spec may refuse an entry together with the command's other values. An entry that is wrong by itself is an error. */
async function afterRefusal(
  runner: RowRunner,
  { row, alone }: Planned,
  error: unknown,
): Promise<SkippedRow[]> {
  const skipped = skippedFor(row as PlannedRow, error);
  if (!skipped.isRefusedBySpec) return [skipped];
  if (alone === undefined) throw error;
  // A variant inherits entries that only look for a bug, and its model may refuse their values.
  const namesProperty = (alone.given.properties ?? alone.given.skipProperties) !== undefined;
  if ((row as PlannedRow).claimsNothing && !namesProperty) return [skipped];
  const tried = await runner.attempt({ role: "smaller", options: alone, workMax: 0 });
  if (isSearched(tried) || !tried.isRefusedBySpec) return [skipped];
  const entry = JSON.stringify(skipped.name ?? skipped.parameters);
  throw new UserError(EXIT.spec, `the entry ${entry} of checks: ${tried.because}`);
}
