/**
 * Searches the size that the command asks for. If it is large, smaller sizes and the bug finder run beside its search,
 * and `--reduce` takes over from an ordinary search that has too many states.
 */
import { storedOf } from "../../report/counts.ts";
import { fitting } from "../options/changes.ts";
import { exhaustiveOptions } from "../simulate/spent/spent.ts";
import { findBug } from "./bug-finder.ts";
import { isLarge, statesAtForecast, TOO_MANY_STATES } from "./forecast.ts";
import {
  type EndedRow,
  hasFailed,
  hasFinding,
  isSearched,
  type SearchedRow,
  type SizedCheck,
  skippedRow,
  stopOf,
} from "./row.ts";
import { hasSafety, onlySafety, rowOptions } from "./row-options.ts";
import { type RowRunner, skippedFor } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";
import { expectedActions, smallerSizes } from "./smaller.ts";

const SHORTEST_WORK_MAX = 20;

/** Only the ordinary search learns an `m.ignore`, so it then gives way at this multiple of the states. */
const LEARNING_FACTOR = 10;

/** Returns the rows. Unless one has failed, the last one gives the answer for the main size. */
export async function searchMainSize(
  runner: RowRunner,
  main: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  cancelling.addEventListener("abort", main.cancel);
  const grows = await main.until((progress) => progress.found === undefined && isLarge(progress));
  if (!grows && !needsOthers(await main.done)) return [await main.done];
  const size = { run: (await main.loaded)!, options: runner.asked };
  const ending = new AbortController();
  ending.signal.addEventListener("abort", main.cancel);
  const signal = AbortSignal.any([cancelling, ending.signal]);
  const endAfterFailure = (rows: EndedRow[]): EndedRow[] => {
    if (rows.some(hasFailed)) ending.abort();
    return rows;
  };
  const smaller = searchSmaller(runner, size, signal).then(endAfterFailure);
  const own = await searchItself({ runner, size, smaller, signal }, main).then(endAfterFailure);
  const others = await smaller;
  const failed = [...own, ...others].find(hasFailed);
  if (failed === undefined) return [...others, ...own];
  const holding = others.filter((row) => row !== failed);
  return [...holding, await shortened(runner, failed as SearchedRow)];
}

/** A search may end before its progress shows that it is large. Only the check of a repair has a limit on its states. */
function needsOthers(row: SearchedRow): boolean {
  const { count, unit } = storedOf(row.result);
  const counts = {
    levels: row.result.levels,
    distinct: count,
    ...(unit !== "state" && { countsSets: true as const }),
  };
  return !hasFailed(row) && (isLarge(counts) || lacksRoom(row));
}

function lacksRoom(row: EndedRow): boolean {
  return stopOf(row) === "memory" || stopOf(row) === "capacity" || stopOf(row) === "states";
}

async function searchSmaller(
  runner: RowRunner,
  size: SizedCheck,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const rows: EndedRow[] = [];
  const request = {
    role: "smaller",
    actions: expectedActions(size),
    excludesItself: true,
    cancelling,
  } as const;
  for await (const row of smallerSizes(runner, size, request)) {
    rows.push(row);
    runner.announce(row);
  }
  return rows;
}

interface LargeSize {
  readonly runner: RowRunner;
  readonly size: SizedCheck;
  /** The bug finder begins after these rows. */
  readonly smaller: Promise<unknown>;
  readonly signal: AbortSignal;
}

async function searchItself(large: LargeSize, ordinary: RunningRow): Promise<EndedRow[]> {
  const { runner, size, signal } = large;
  const isOrdinary = !size.options.given.reduce && size.run.unlimitedRounds === undefined;
  const profile = isOrdinary && hasSafety(size) ? await runner.profileOf(size) : null;
  if (!profile?.allowsReduce) return withBugFinder(large, ordinary);
  const statesMax = TOO_MANY_STATES * (profile.learnsIgnore ? LEARNING_FACTOR : 1);
  // Otherwise a deadlock would fail the command only if the bug finder met it before `--reduce` has ended.
  const safety = { ...size, options: rowOptions(size.options, "support", onlySafety(size)) };
  const searched = profile.fitsReduce ? withLimit(ordinary, statesMax) : ordinary.done;
  const rows = await withBugFinder(
    profile.fitsReduce ? { ...large, size: safety } : large,
    ordinary,
    searched,
  );
  const own = rows.at(-1)!;
  if (!(profile.fitsReduce ? lacksRoom(own) : stopOf(own) === "states") || signal.aborted) return rows;
  const reduced = await searchReduced({ ...large, size: safety }, size);
  if (isSearched(reduced.at(-1)!)) return [own, ...reduced];
  const hasGivenWay = stopOf(await ordinary.done) === "interrupt";
  return [...reduced, hasGivenWay ? await runner.start(ordinary.row, signal).done.catch(() => own) : own];
}

/** Ends an ordinary search once it is expected to reach `statesMax`. The row then has the states of that level. */
async function withLimit(search: RunningRow, statesMax: number): Promise<SearchedRow> {
  const isTooLarge = await search.until(
    ({ levels, found }) => !found && statesAtForecast(levels, statesMax) !== null,
  );
  if (isTooLarge) search.cancel();
  const row = await search.done;
  if (!isTooLarge || stopOf(row) !== "interrupt") return row;
  const { result } = row;
  const states = {
    ...result.states,
    distinct: statesAtForecast(result.levels, statesMax) ?? result.states.distinct,
  };
  const stopped = { by: "states", message: "gave way to --reduce", growing: "" } as const;
  return { ...row, result: { ...result, states, stopped } };
}

/** The last row is skipped if `--reduce` refuses the spec. */
async function searchReduced(large: LargeSize, standsFor: SizedCheck): Promise<EndedRow[]> {
  const { maxStates } = standsFor.options.given;
  const given = {
    ...fitting("reduce", large.size.options.given),
    deadlock: undefined,
    reduce: true,
    maxStates,
  };
  const row = {
    role: "reduced",
    options: rowOptions(standsFor.options, "verdict", given),
    standsFor,
  } as const;
  const rows = await withBugFinder(large, large.runner.start(row, large.signal)).catch((error) => [
    skippedFor(row, error),
  ]);
  return rows.map((one) =>
    isSearched(one) && one.result.failure ? skippedRow(one, one.result.failure.message) : one,
  );
}

/** Returns the row of the search, or that of the bug finder if it fails first. A search that stops comes after the finder's row. */
async function withBugFinder(
  { runner, size, smaller, signal }: LargeSize,
  search: RunningRow,
  searched = search.done,
): Promise<EndedRow[]> {
  const ending = new AbortController();
  const finding = smaller.then(() => findBug(runner, size, search, AbortSignal.any([signal, ending.signal])));
  finding.then((rows) => rows.some(hasFinding) && search.cancel(), search.cancel);
  const own = await searched;
  if (!lacksRoom(own)) ending.abort();
  if (stopOf(own) === undefined) return [own];
  const found = await finding;
  return found.some(hasFinding) ? found : [...found, own];
}

/** Replaces a trace of the bug finder by a shortest one, if an ordinary search with its lowest bounds finds that. */
async function shortened(runner: RowRunner, found: SearchedRow): Promise<SearchedRow> {
  if (found.role !== "bug-finder") return found;
  const needed = (await runner.explain(found)).simulation?.exhaustive;
  if (needed === undefined) return found;
  const { given, parameters } = exhaustiveOptions(found.run, found.last.repeating, needed);
  const options = rowOptions(runner.asked, "verdict", { ...given, maxStates: undefined }, parameters);
  const row = await runner.attempt({ role: "smaller", options, workMax: SHORTEST_WORK_MAX });
  return hasFinding(row) ? (row as SearchedRow) : found;
}
