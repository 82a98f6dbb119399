/**
 * Searches the size that the command asks for. If it is large, smaller sizes and the bug finder run beside its search,
 * and `--reduce` takes over from an ordinary search that will not end.
 */
import { fitting } from "../options/changes.ts";
import { exhaustiveOptions } from "../simulate/spent/spent.ts";
import { findBug } from "./bug-finder.ts";
import { isLarge, mayEnd } from "./forecast.ts";
import {
  type EndedRow,
  hasFinding,
  hasSafety,
  holds,
  isSearched,
  onlySafety,
  optionsOfRow,
  type PlannedRow,
  resized,
  type SearchedRow,
  type SizedCheck,
  stopOf,
} from "./row.ts";
import type { RowRunner } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";
import { expectedActions, smallerSizes } from "./smaller.ts";

const SHORTEST_WORK_MAX = 20;

/**
 * The forecast of an ordinary search, in seconds, at which `--reduce` begins beside it, and at which it gives way: after
 * `--reduce` has passed, and before. Only the ordinary search checks deadlocks at this size.
 */
const FORECAST = { beginsReduce: 30, afterPass: 60, givesWay: 900 };

/** The forecast is usually far too low, so `--reduce` also begins after this time. */
const REDUCE_AFTER_SECONDS = 90;

/** Returns the rows. Unless one has a finding, the last one gives the answer for the main size. */
export async function searchMainSize(
  runner: RowRunner,
  main: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  cancelling.addEventListener("abort", main.cancel);
  const grows = await main.until((progress) => isLarge(progress, runner.asked.search.secondsMax));
  if (!grows && !lacksRoom(await main.done)) return [await main.done];
  const size = { run: (await main.loaded)!, options: runner.asked };
  const [endBeside, endMain, wrapUp] = [new AbortController(), new AbortController(), new AbortController()];
  endMain.signal.addEventListener("abort", main.cancel);
  const beside = searchBeside(runner, size, AbortSignal.any([cancelling, endBeside.signal]), wrapUp.signal);
  void beside.then((rows) => rows.some(hasFinding) && endMain.abort());
  const own = await searchItself(runner, size, main, AbortSignal.any([cancelling, endMain.signal]));
  (lacksRoom(own.at(-1)!) ? wrapUp : endBeside).abort();
  const others = await beside;
  const found = others.find(hasFinding);
  if (found === undefined || hasFinding(own.at(-1)!))
    return [...others.filter((row) => row !== found), ...own];
  return [...others.filter((row) => row !== found), await shortened(runner, found as SearchedRow)];
}

function isOutOfMemory(row: EndedRow): boolean {
  return stopOf(row) === "memory" || stopOf(row) === "capacity";
}

/** Only the check of a repair has several sizes and a limit on states. */
function lacksRoom(row: EndedRow): boolean {
  return isOutOfMemory(row) || stopOf(row) === "states";
}

/** `wrapUp` ends the bug finder after its present turn. */
async function searchBeside(
  runner: RowRunner,
  size: SizedCheck,
  cancelling: AbortSignal,
  wrapUp: AbortSignal,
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
  return rows.some(hasFinding) ? rows : [...rows, ...(await findBug(runner, size, cancelling, wrapUp))];
}

async function searchItself(
  runner: RowRunner,
  size: SizedCheck,
  ordinary: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const { memoryBytesMax } = runner.asked.search;
  const isOrdinary = !size.options.given.reduce && size.run.unlimitedRounds === undefined;
  const profile = isOrdinary && hasSafety(size) ? await runner.profileOf(size) : null;
  if (!profile?.fitsReduce) {
    const own = await ordinary.done;
    return profile?.allowsReduce && stopOf(own) === "states"
      ? race(runner, size, ordinary, cancelling)
      : [own];
  }
  const isSlow = await ordinary.until((now) =>
    profile.learnsIgnore
      ? !mayEnd(now, FORECAST.givesWay, memoryBytesMax)
      : now.seconds >= Math.min(REDUCE_AFTER_SECONDS, runner.secondsLeft) ||
        !mayEnd(now, FORECAST.beginsReduce, memoryBytesMax),
  );
  if (!isSlow && !lacksRoom(await ordinary.done)) return [await ordinary.done];
  return race(runner, size, ordinary, cancelling);
}

/** Runs `--reduce` beside the ordinary search. Returns the row with the best answer last. */
async function race(
  runner: RowRunner,
  size: SizedCheck,
  ordinary: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const { maxStates } = size.options.given;
  const given = { ...fitting("reduce", onlySafety(size)), deadlock: undefined, reduce: true, maxStates };
  const row: PlannedRow = { role: "reduced", options: resized(size, given, {}), standsFor: size };
  const endReduced = new AbortController();
  let patience: number | null = FORECAST.givesWay;
  const reducing = runner.attempt(row, AbortSignal.any([cancelling, endReduced.signal])).then((reduced) => {
    patience = holds(reduced) ? FORECAST.afterPass : null;
    if (holds(reduced)) runner.announce(reduced);
    if (hasFinding(reduced)) ordinary.cancel();
    return reduced;
  });
  const { memoryBytesMax } = runner.asked.search;
  const givesWay = await ordinary.until(
    (now) =>
      patience !== null &&
      now.found === undefined &&
      !mayEnd(now, Math.min(patience, runner.secondsLeft), memoryBytesMax),
  );
  if (givesWay) ordinary.cancel();
  const own = await ordinary.done;
  if (stopOf(own) === undefined || stopOf(own) === "bounds") endReduced.abort();
  let reduced = await reducing;
  if (endReduced.signal.aborted) return holds(reduced) ? [reduced, own] : [own];
  // The memory of the ordinary search has counted too.
  if (isOutOfMemory(reduced) && isOutOfMemory(own)) reduced = await runner.attempt(row, cancelling);
  if (isSearched(reduced) && (givesWay || stopOf(reduced) === undefined)) return [own, reduced];
  return [reduced, givesWay && !cancelling.aborted ? await runner.start(ordinary.row, cancelling).done : own];
}

/** Replaces a trace of the bug finder by a shortest one, if an ordinary search with its lowest bounds finds that in time. */
async function shortened(runner: RowRunner, found: SearchedRow): Promise<SearchedRow> {
  if (found.role !== "bug-finder") return found;
  const needed = (await runner.explain(found)).simulation?.exhaustive;
  if (needed === undefined || !runner.hasTime) return found;
  const { given, parameters } = exhaustiveOptions(found.run, found.last.repeating, needed);
  const options = optionsOfRow(runner.asked, { ...given, maxSeconds: undefined }, parameters);
  const row = await runner.attempt({ role: "smaller", options, workMax: SHORTEST_WORK_MAX });
  return hasFinding(row) ? (row as SearchedRow) : found;
}
