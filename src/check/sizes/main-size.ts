/**
 * Searches the size that the command asks for. If it is large, smaller sizes and the bug finder run beside its search.
 * If the ordinary search cannot end, the rows of climb.ts come first, and then `--reduce` takes over.
 */
import { storedOf } from "../../report/counts.ts";
import { largestInWords } from "../../report/text/sizes-text.ts";
import { fitting } from "../options/changes.ts";
import type { Profile } from "../questions/profile.ts";
import { exhaustiveOptions } from "../simulate/spent.ts";
import { findBug, findBugOnce, findBugWithFaults } from "./bug-finder.ts";
import { Climb } from "./climb.ts";
import { fallbackRows } from "./fallback.ts";
import { isLarge, statesAtForecast, TOO_MANY_STATES } from "./forecast.ts";
import { listedRow } from "./listed-row.ts";
import {
  type EndedRow,
  hasFailed,
  hasFinding,
  holds,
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

/** In a check that may fall back, the reduced search of the main size is lost at this much work. */
const WORK_OF_REDUCED = 120;

/** The second turn of the bug finder with faults, for a size that may be out of reach. */
const LONG_TURN = 4;

/** Only the ordinary search learns an `m.ignore`, so it then gives way at this multiple of the states. */
const LEARNING_FACTOR = 10;

/** Returns the rows. Unless one has failed, the last one gives the answer for the main size. `finding` ends a large size. */
export async function searchMainSize(
  runner: RowRunner,
  main: RunningRow,
  cancelling: AbortSignal,
  finding?: Promise<void>,
): Promise<EndedRow[]> {
  cancelling.addEventListener("abort", main.cancel);
  const grows = await main.until((progress) => progress.found === undefined && isLarge(progress));
  if (!grows && !needsOthers(await main.done)) return [await main.done];
  const size = { run: (await main.loaded)!, options: runner.asked };
  const profile = await runner.profileOf(size);
  if (profile === null) return [await main.done];
  const large = new LargeSize(runner, size, profile, cancelling);
  void finding?.then(() => large.end());
  const rows = await large.rows(main);
  const failed = rows.findLast(hasFailed) as SearchedRow | undefined;
  if (failed === undefined) return rows;
  const holding = rows.filter((row) => holds(row) && row.role === "smaller");
  return [...holding, withUsedFaults(await shortened(runner, failed), profile)];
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

class LargeSize {
  readonly #runner: RowRunner;
  readonly #size: SizedCheck;
  readonly #profile: Profile;
  readonly #climb: Climb;
  /** The first failure ends all rows. */
  readonly #ending = new AbortController();
  readonly #signal: AbortSignal;
  /** An ordinary search that is expected to have this many states cannot end. */
  readonly #statesMax: number;

  constructor(runner: RowRunner, size: SizedCheck, profile: Profile, cancelling: AbortSignal) {
    this.#runner = runner;
    this.#size = size;
    this.#profile = profile;
    this.#signal = AbortSignal.any([cancelling, this.#ending.signal]);
    this.#climb = new Climb(runner, size, profile, this.#signal);
    const isOrdinary = !size.options.given.reduce && size.run.unlimitedRounds === undefined;
    const statesMax = TOO_MANY_STATES * (profile.learnsIgnore ? LEARNING_FACTOR : 1);
    this.#statesMax = isOrdinary && hasSafety(size) ? statesMax : Infinity;
  }

  async rows(main: RunningRow): Promise<EndedRow[]> {
    this.#ending.signal.addEventListener("abort", main.cancel);
    const isTooLarge = outgrows(main, this.#statesMax);
    const givesWay = this.#profile.fitsReduce || this.#mayBeLost;
    const ordinary = givesWay ? givingWay(main, isTooLarge, this.#statesMax) : main.done;
    const begun = this.#watched(isTooLarge.then((yes) => (yes ? this.#climb.begin() : [])));
    // The lowest size of the climb is the first answer, so it need not share the cores. That changes no result.
    if (statesAtForecast(main.progress?.levels ?? [], this.#statesMax) !== null) await begun;
    const found = this.#watched(findBugWithFaults(this.#runner, this.#size, 1, this.#signal));
    const smaller = this.#watched(this.#smaller());
    const climbed = this.#watched(begun.then(async () => ((await isTooLarge) ? this.#climb.continue() : [])));
    const foundLater = this.#watched(this.#afterClimb(isTooLarge, { smaller, climbed }));
    const own = this.#watched(this.#itself(main, ordinary, { smaller, climbed }));
    return (await Promise.all([smaller, found, foundLater, climbed, own])).flat();
  }

  end(): void {
    this.#ending.abort();
  }

  get #mayBeLost(): boolean {
    return this.#size.options.fallsBack === "all";
  }

  async #watched(search: Promise<EndedRow[]>): Promise<EndedRow[]> {
    const rows = await search;
    if (rows.some(hasFailed)) this.#ending.abort();
    return rows;
  }

  #smaller(): Promise<EndedRow[]> {
    const actions = expectedActions(this.#size);
    const request = { role: "smaller", actions, excludesItself: true, cancelling: this.#signal } as const;
    return Array.fromAsync(smallerSizes(this.#runner, this.#size, request));
  }

  /** If the size may be out of reach, says so, and gives the bug finder a longer turn with the faults. */
  async #afterClimb(isTooLarge: Promise<boolean>, { smaller, climbed }: OtherRows): Promise<EndedRow[]> {
    const rows = (await Promise.all([smaller, climbed])).flat();
    const { isAtTop, noPaths } = this.#climb;
    if (!(await isTooLarge) || isAtTop || this.#signal.aborted || this.#mayBeLost) return [];
    const largest = largestInWords(rows.map((row) => listedRow(row, this.#size.options)));
    await this.#runner.noteOutOfReach(largest, noPaths ?? "");
    return findBugWithFaults(this.#runner, this.#size, LONG_TURN, this.#signal);
  }

  async #itself(main: RunningRow, ordinary: Promise<SearchedRow>, others: OtherRows): Promise<EndedRow[]> {
    const { allowsReduce, fitsReduce } = this.#profile;
    const mayReduce = allowsReduce && this.#statesMax < Infinity;
    // Otherwise a deadlock would fail the command only if the bug finder met it before `--reduce` has ended.
    const safety = {
      ...this.#size,
      options: rowOptions(this.#size.options, "support", onlySafety(this.#size)),
    };
    const isReplaced = mayReduce && fitsReduce;
    const rows = await this.#withBugFinder(isReplaced ? safety : this.#size, main, others.smaller, ordinary);
    const own = rows.at(-1)!;
    if (!(fitsReduce ? lacksRoom(own) : stopOf(own) === "states")) return rows;
    await others.climbed;
    const by = this.#runner.shortage?.by;
    if (this.#signal.aborted || by === "interrupt" || by === "seconds") return rows;
    const largest = this.#mayBeLost ? this.#climb.rows.findLast(holds) : undefined;
    const isTried = mayReduce && (largest === undefined || this.#climb.isAtTop);
    const reduced = isTried ? await this.#reduced(safety, others.smaller, largest !== undefined) : [];
    if (largest !== undefined && reduced.every((row) => !isSearched(row) || stopOf(row) === "states")) {
      const sampled = await findBugOnce(this.#runner, this.#size, this.#signal);
      return fallbackRows(
        { size: this.#size, own: own as SearchedRow, sampled, obstacle: this.#climb.noPaths },
        largest,
      );
    }
    if (reduced.length > 0 && isSearched(reduced.at(-1)!)) return [own, ...reduced];
    const hasGivenWay = stopOf(await main.done) === "interrupt";
    const again = hasGivenWay ? await this.#runner.start(main.row, this.#signal).done.catch(() => own) : own;
    return [...reduced, again];
  }

  /** The last row is skipped if `--reduce` refuses the spec. */
  async #reduced(safety: SizedCheck, smaller: Promise<unknown>, isLimited: boolean): Promise<EndedRow[]> {
    const { maxStates } = this.#size.options.given;
    const given = {
      ...fitting("reduce", safety.options.given),
      deadlock: undefined,
      reduce: true,
      maxStates,
    };
    const options = rowOptions(this.#size.options, "verdict", given);
    const row = {
      role: "reduced",
      options: this.#climb.withMethod(options),
      standsFor: this.#size,
      ...(isLimited && { workMax: WORK_OF_REDUCED }),
    } as const;
    const search = this.#runner.start(row, this.#signal);
    const rows = await this.#withBugFinder(safety, search, smaller).catch((error) => [
      skippedFor(row, error),
    ]);
    return rows.map((one) =>
      isSearched(one) && one.result.failure ? skippedRow(one, one.result.failure.message) : one,
    );
  }

  /** Returns the row of the search, or that of the bug finder if it fails first. A search that stops comes after the finder's row. */
  async #withBugFinder(
    size: SizedCheck,
    search: RunningRow,
    smaller: Promise<unknown>,
    searched = search.done,
  ): Promise<EndedRow[]> {
    // The size may get no verdict, so a finding would depend on the speed of the finder.
    if (this.#mayBeLost) return [await searched];
    const ending = new AbortController();
    const signal = AbortSignal.any([this.#signal, ending.signal]);
    const finding = smaller.then(() => findBug(this.#runner, size, search, signal));
    finding.then((rows) => rows.some(hasFinding) && search.cancel(), search.cancel);
    const own = await searched;
    // After an ordinary search that has given way, the finder runs beside `--reduce`.
    if (!lacksRoom(own) || own !== (await search.done)) ending.abort();
    if (stopOf(own) === undefined) return [own];
    const found = await finding;
    return found.some(hasFinding) ? found : [...found, own];
  }
}

interface OtherRows {
  /** The bug finder without faults begins after these rows. */
  readonly smaller: Promise<EndedRow[]>;
  readonly climbed: Promise<EndedRow[]>;
}

/** Whether an ordinary search is expected to reach `statesMax`. Its end is tested too, because the progress may have missed that. */
async function outgrows(search: RunningRow, statesMax: number): Promise<boolean> {
  const isTooLarge = (levels: readonly number[]): boolean => statesAtForecast(levels, statesMax) !== null;
  if (isTooLarge(search.progress?.levels ?? []) && !search.progress!.found) return true;
  if (await search.until(({ levels, found }) => !found && isTooLarge(levels))) return true;
  const row = await search.done;
  return !hasFailed(row) && isTooLarge(row.result.levels);
}

/** Ends an ordinary search that is too large. Its listed count is that of the level that has shown this. */
async function givingWay(
  search: RunningRow,
  tooLarge: Promise<boolean>,
  statesMax: number,
): Promise<SearchedRow> {
  const isTooLarge = await tooLarge;
  if (isTooLarge) search.cancel();
  const row = await search.done;
  if (!isTooLarge || hasFailed(row)) return row;
  const { result } = row;
  const distinct = statesAtForecast(result.levels, statesMax) ?? result.states.distinct;
  const stopped = { by: "states", message: "gave way to --reduce", growing: "" } as const;
  return { ...row, result: { ...result, verdict: "stopped", stopped }, listedStates: distinct };
}

/** The report says how to opt out of the implied faults that the trace needs. */
function withUsedFaults(row: SearchedRow, { standardFaults }: Profile): SearchedRow {
  const steps = row.result.violations.flatMap(({ trace }) => trace.filter(({ fault }) => fault));
  const isUsed = (name: string): boolean =>
    standardFaults[name].actions.some((action) =>
      steps.some(({ actionName }) => actionName!.startsWith(action)),
    );
  return { ...row, impliedFaults: row.impliedFaults?.filter(isUsed) ?? [] };
}

/** Replaces a trace of the bug finder by a shortest one, if an ordinary search with its lowest bounds finds that. */
async function shortened(runner: RowRunner, found: SearchedRow): Promise<SearchedRow> {
  if (found.role !== "bug-finder") return found;
  const needed = (await runner.explain(found)).simulation?.exhaustive;
  if (needed === undefined) return found;
  const { given, parameters } = exhaustiveOptions(found.run, found.last.repeating, needed);
  const options = rowOptions(runner.asked, "verdict", { ...given, maxStates: undefined }, parameters);
  const row = await runner.attempt({
    role: "smaller",
    options,
    workMax: SHORTEST_WORK_MAX,
    impliedFaults: found.impliedFaults ?? [],
  });
  return hasFinding(row) ? (row as SearchedRow) : found;
}
