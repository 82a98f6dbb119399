/** Searches the main size and the entries of a spec's `checks`, side by side. */

import { EXIT, UserError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { Progress } from "../../search/result.ts";
import { isLarge } from "./forecast.ts";
import { searchMainSize } from "./main-size.ts";
import { cheapFirst, type Planned, planOf } from "./plan.ts";
import {
  type EndedRow,
  hasAnyRounds,
  hasFinding,
  isSearched,
  type PlannedRow,
  type SearchedRow,
  type SkippedRow,
  skippedRow,
  specErrorOf,
  whyOutOfReach,
} from "./row.ts";
import { type RowRunner, skippedFor } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

/** In a check that may fall back, an entry is lost at this much work. */
const WORK_OF_ENTRY = { bounded: 100, anyRounds: 40 };

/** A search for any number of rounds takes seconds for this many sets. */
const LONG_SETS = 1000;

/** Returns the rows in their declared order, up to the first that fails. `main` has begun already. */
export async function searchDeclared(runner: RowRunner, run: RunInfo, main: RunningRow): Promise<EndedRow[]> {
  const plan = planOf(runner.asked, run);
  const order = cheapFirst(plan);
  // With a free lane the main size continues, because it is usually the largest.
  const isPostponed = runner.lanes.count === 1 && order[0].row.role !== "main";
  if (isPostponed) main.cancel();
  const cancellers = plan.map(() => new AbortController());
  const searches = new Map<Planned, Promise<EndedRow[]>>();
  const finding = Promise.withResolvers<void>();
  for (const planned of order) {
    const at = plan.indexOf(planned);
    const ends = { cancelling: cancellers[at].signal, finding: finding.promise };
    const search = searchPlanned(runner, planned, isPostponed ? null : main, ends);
    searches.set(planned, search);
    const cancelLater = (): void => {
      for (const later of cancellers.slice(at + 1)) later.abort();
    };
    search.then((rows) => {
      if (rows.some(decides)) cancelLater();
      if (rows.some(hasFinding)) finding.resolve();
    }, cancelLater);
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

interface Ends {
  readonly cancelling: AbortSignal;
  /** Resolves if some row has a counterexample. That does not wait for the long entries before it. */
  readonly finding: Promise<void>;
}

async function searchPlanned(
  runner: RowRunner,
  planned: Planned,
  main: RunningRow | null,
  ends: Ends,
): Promise<EndedRow[]> {
  const { row } = planned;
  if (!("options" in row)) return [row];
  return searchRow(runner, row, main, ends).catch((error) => afterRefusal(runner, planned, error));
}

async function searchRow(
  runner: RowRunner,
  row: PlannedRow,
  main: RunningRow | null,
  { cancelling, finding }: Ends,
): Promise<EndedRow[]> {
  if (row.role === "main") return searchMainSize(runner, main ?? runner.start(row), cancelling, finding);
  const mayBeLost = runner.asked.fallsBack !== undefined && !row.claimsNothing;
  const workMax = WORK_OF_ENTRY[hasAnyRounds(row.options.parameters) ? "anyRounds" : "bounded"];
  const search = runner.start(mayBeLost ? { ...row, workMax } : row, cancelling);
  void finding.then(() => search.until(isLong)).then((yes) => yes && search.cancel());
  const ended = await search.done;
  if (search.isCancelled && !hasFinding(ended)) return [];
  const isLost = mayBeLost && specErrorOf(ended.result) === undefined && whyOutOfReach(ended) !== null;
  return [isLost ? { ...skippedRow(ended, whyLost(ended)), isLost } : ended];
}

function whyLost({ result: { failure, attempts = [] } }: SearchedRow): string {
  const refusal = attempts.findLast(({ objection }) => objection?.reason !== "nothing-found")?.objection;
  return failure === null || refusal === undefined ? "it is too large" : refusal.because;
}

function isLong(progress: Progress): boolean {
  const { found, countsCases, countsSets, distinct } = progress;
  return (
    !found && (isLarge(progress) || countsCases === true || (countsSets === true && distinct >= LONG_SETS))
  );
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
