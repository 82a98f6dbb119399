/**
 * After a pass, searches the main size with each fault that the spec implies, and then looks for a bug in the next larger sizes.
 * A correct protocol may stop with more faults, so these rows check only safety.
 *
 * The rows and their limits depend only on counts. They run side by side, but their results are read in order.
 */

import type { Resizing } from "../../search/bounds/resizing.ts";
import { asLimit } from "../../spec/faults/amounts.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { searchWithFault } from "./implied-fault.ts";
import { entriesLike, faultsToTry } from "./plan.ts";
import {
  countOf,
  type EndedRow,
  hasFailed,
  holds,
  isSearched,
  type SearchedRow,
  type SkippedRow,
  skippedRow,
  stopOf,
} from "./row.ts";
import { changesOf, hasSafety, onlySafety, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";
import { workOfPass } from "./work-limit.ts";

/**
 * The limits on work: of a row with a fault, of the first search of a larger size, and of all second searches together.
 * A larger pass raises the first, and the last up to `restMax`.
 */
const WORK = { fault: 3.5, first: 1, rest: 4, restMax: 6 };

/** A size beyond the neighbours is searched only if no row has needed more work, or if one has enabled an idle action. */
const SMALL_ROW_WORK = 0.6;

/** `entries` are the rows of the spec's `checks` and of smaller sizes. Returns the rows up to the first that fails. */
export async function searchLarger(
  runner: RowSource,
  main: SearchedRow,
  entries: readonly EndedRow[],
): Promise<EndedRow[]> {
  if (!hasSafety(main)) return [];
  const profile = await runner.profileOf(main);
  if (profile === null)
    return [{ ...skippedRow(main, "the command has stopped before its other sizes"), role: "larger" }];
  const searched = entries.filter(isSearched);
  const own = entriesLike(
    main,
    searched.filter(({ role }) => role === "declared"),
  );
  const climbed = searched.findLast((row) => holds(row) && hasValuesOf(main, row))?.impliedFaults ?? [];
  const implied = profile.impliedFaults.filter((name) => !climbed.includes(name));
  const raisesOnlyBounds = runner.asked.sizes === "higher-bounds";
  const isNamed = (name: string): boolean => runner.asked.parameters.some((one) => one.name === name);
  const faults = raisesOnlyBounds ? [] : faultsToTry(main, implied, own);
  const rising = profile.resizings.filter(
    (one) => mayRise(one, main, own) && (raisesOnlyBounds ? one.role === "bound" : !isNamed(one.name)),
  );
  const free = rising.filter(({ tiedTo }) => tiedTo === undefined);
  const rows = await new Look(runner, main, faults).rows(free, profile.repeatableFaults);
  return rows.some(hasFailed) ? rows : [...rows, ...rising.flatMap((one) => tiedRow(main, one))];
}

function hasValuesOf({ run }: SearchedRow, other: SearchedRow): boolean {
  return Object.entries(run.parameters).every(
    ([name, value]) => other.impliedFaults?.includes(name) || other.run.parameters[name] === value,
  );
}

/** A bound must have been hit. An entry with a higher value takes the place of the row. */
function mayRise(
  { name, role, value, step, limits }: Resizing,
  main: SearchedRow,
  entries: readonly SearchedRow[],
): boolean {
  const isHit = main.result.bounds.some((bound) => bound.hit && limits.includes(bound.name));
  const isDeclared = entries.some(({ run }) => Number(asLimit(run.parameters[name])) > value);
  return step !== null && !isDeclared && (role !== "bound" || isHit);
}

function tiedRow({ run }: SearchedRow, { name, value, step, tiedTo }: Resizing): SkippedRow[] {
  if (tiedTo === undefined) return [];
  const parameters = { ...run.parameters, [name]: value + step! };
  const atDefault = (run.atDefault ?? []).filter((other) => other !== name);
  return [{ role: "larger", parameters, atDefault, because: `${tiedTo} may have to rise with ${name}` }];
}

/** A size by its differences from the main one, and its search. */
interface Step {
  readonly changes: readonly GivenParameter[];
  readonly search: Promise<EndedRow>;
}

class Look {
  readonly #runner: RowSource;
  readonly #main: SearchedRow;
  readonly #faults: readonly string[];
  readonly #workOfPass: number;
  readonly #rows: EndedRow[] = [];
  /** The sizes whose first search has reached its limit. */
  readonly #unfinished: Step["changes"][] = [];

  constructor(runner: RowSource, main: SearchedRow, faults: readonly string[]) {
    this.#runner = runner;
    this.#faults = faults;
    this.#main = main;
    this.#workOfPass = workOfPass(main.result);
  }

  /** Every neighbour comes first. Small ones lead to a few further sizes, and the unfinished ones get the rest of the work. */
  async rows(rising: readonly Resizing[], repeatable: readonly string[]): Promise<EndedRow[]> {
    const workOfFault = Math.max(WORK.fault, this.#workOfPass / this.#faults.length);
    const withFaults = this.#faults.map((name) =>
      this.#withFault(name, repeatable.includes(name), workOfFault),
    );
    const isIds = ({ role }: Resizing): boolean => role === "cluster" || role === "ids";
    const withLimits = rising.filter((one) => !isIds(one)).flatMap((one) => this.#first(raised(one)));
    const withIds = rising.filter(isIds).flatMap((one) => this.#first(raised(one)));
    const joinable = await this.#read([...withFaults, ...withLimits]);
    const together =
      joinable.length > 1 && this.#isWorthJoining() ? [this.#look(joinable.flat(), WORK.first)] : [];
    const ended = [...joinable, ...(await this.#read(withIds))].flat().map(({ name }) => name);
    const further = this.#areSmall() ? furtherSizes(rising.filter(({ name }) => ended.includes(name))) : [];
    await this.#read([...together, ...further.map((changes) => this.#look(changes, WORK.first))], true);
    if (this.#hasFailed) return this.#rows;
    const workMax = Math.min(WORK.restMax, Math.max(WORK.rest, this.#workOfPass)) / this.#unfinished.length;
    const again = this.#unfinished.map((changes) => this.#look(changes, WORK.first + workMax));
    await this.#read(again, true);
    return this.#rows;
  }

  get #hasFailed(): boolean {
    return this.#rows.some(hasFailed);
  }

  #isWorthJoining(): boolean {
    const rows = this.#rows.filter(isSearched);
    const wakesAction = rows.some((row) =>
      enabledIn(row).some((name) => !enabledIn(this.#main).includes(name)),
    );
    return (!this.#hasFailed && wakesAction) || this.#areSmall();
  }

  #areSmall(): boolean {
    return !this.#hasFailed && this.#rows.filter(isSearched).every(({ work }) => work <= SMALL_ROW_WORK);
  }

  /** Lists the rows up to the first failure. Returns the sizes that have ended with more states than the main one. */
  async #read(steps: readonly Step[], isLast = false): Promise<Step["changes"][]> {
    const ended: Step["changes"][] = [];
    for (const { changes, search } of steps) {
      if (this.#hasFailed) break;
      const row = await search;
      // The spec's own assumptions have refused the values, so they are no size of it.
      if (row.role === "larger" && !isSearched(row) && row.isRefusedBySpec) continue;
      if (holds(row) && countOf(row as SearchedRow) !== countOf(this.#main)) ended.push(changes);
      if (stopOf(row) === "states" && !isLast) this.#unfinished.push(changes);
      else this.#rows.push(row);
    }
    return ended;
  }

  /** A larger size cannot end with less work than the pass. */
  #first(changes: Step["changes"]): Step[] {
    if (this.#workOfPass < WORK.first) return [this.#look(changes, WORK.first)];
    this.#unfinished.push(changes);
    return [];
  }

  #look(changes: Step["changes"], workMax: number): Step {
    const options = rowOptions(this.#main.options, "look", onlySafety(this.#main), changes);
    const [{ name }] = changes;
    const about =
      changes.length === 1 && this.#faults.includes(name)
        ? ({ role: "fault", name } as const)
        : ({ role: "larger" } as const);
    return stepOf(changes, this.#runner.attempt({ ...about, options, workMax, claimsNothing: true }));
  }

  #withFault(name: string, isRepeatable: boolean, workMax: number): Step {
    const search = searchWithFault(this.#runner, this.#main, { name, isRepeatable, workMax });
    return stepOf(changesOf({ [name]: 1 }, [name]), search);
  }
}

/** The error of a search counts only if no row before it fails. */
function stepOf(changes: Step["changes"], search: Promise<EndedRow>): Step {
  void Promise.allSettled([search]);
  return { changes, search };
}

/** A fourth node raises the majority, so many bugs of quorums need a fifth. Higher bounds only add states, so one size has them all. */
function furtherSizes(ended: readonly Resizing[]): Step["changes"][] {
  const twice = (role: Resizing["role"]): GivenParameter[][] =>
    ended.filter((one) => one.role === role).map((one) => raised(one, 2));
  return [twice("bound").flat(), ...twice("cluster")].filter((changes) => changes.length > 0);
}

function raised({ name, role, value, step }: Resizing, steps = 1): GivenParameter[] {
  return changesOf({ [name]: value + steps * step! }, role === "fault" ? [name] : []);
}

/** Returns the actions of the protocol that have run. */
function enabledIn({ run, result }: SearchedRow): string[] {
  const own = run.declared.actions.filter(({ fault, isBuiltIn }) => !fault && !isBuiltIn);
  return own.map(({ name }) => name).filter((name) => result.coverage.actions[name]?.enabled > 0);
}
