/**
 * Searches smaller sizes with the ordinary search, from the smallest upwards. Only a size in which every action runs says
 * something about the protocol, so no other is listed, unless it fails.
 */

import { judgementOf } from "../../report/conclusion.ts";
import { ACCEPTED } from "../../report/doubts.ts";
import type { Resizing } from "../../search/bounds/resizing.ts";
import { decisive } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import {
  type EndedRow,
  hasFailed,
  isSearched,
  type PlannedRow,
  type SearchedRow,
  type SizedCheck,
} from "./row.ts";
import { changesOf, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";

const WORK = { all: 12, row: 4 };

/** A parameter that is "any" rises to at most this. */
const ANY_MAX = 8;

type Values = Readonly<Record<string, number>>;

export interface SmallerRequest {
  readonly role: PlannedRow["role"];
  /** The actions that must run. */
  readonly actions: readonly string[];
  /** Set if the size itself is too large. */
  readonly excludesItself?: true;
  readonly cancelling?: AbortSignal;
}

/** Yields ever larger sizes, and ends after a failure. Two nodes and one round hide many bugs, so they are the last resort. */
export async function* smallerSizes(
  runner: RowSource,
  size: SizedCheck,
  request: SmallerRequest,
): AsyncGenerator<SearchedRow> {
  const { resizings = [] } = (await runner.profileOf(size)) ?? {};
  const usual = resizings.filter(({ lowest, value }) => lowest < value);
  const start = Object.fromEntries(usual.map(({ name, lowest }) => [name, lowest]));
  if (yield* climb(runner, size, request, { resizings, start, rising: usual })) return;
  if (resizings.every(({ least, lowest }) => least === lowest)) return;
  const least = Object.fromEntries(
    resizings.filter((one) => one.least < one.value).map((one) => [one.name, one.least]),
  );
  const rising = usual.filter(({ role }) => role === "bound" || role === "ids");
  yield* climb(runner, size, request, { resizings, start: least, rising });
}

interface Ladder {
  readonly resizings: readonly Resizing[];
  readonly start: Values;
  /** The parameters that may still rise, the next one first. */
  readonly rising: readonly Resizing[];
}

/** Returns whether it has yielded a size. */
async function* climb(
  runner: RowSource,
  size: SizedCheck,
  { role, actions, excludesItself, cancelling }: SmallerRequest,
  { resizings, start, ...ladder }: Ladder,
): AsyncGenerator<SearchedRow, boolean> {
  const rising = [...ladder.rising];
  let [best, values]: (Values | null)[] = [null, start];
  let hasYielded = false;
  for (let workLeft = WORK.all; values !== null && workLeft > 0;) {
    const isItself = Object.entries(values).every(([name, value]) => value === size.run.parameters[name]);
    if (cancelling?.aborted || (isItself && excludesItself)) break;
    const options = ordinaryOptions(size, values, resizings);
    const row = await runner.attempt({ role, options, workMax: WORK.row }, cancelling);
    if (!isSearched(row) && !row.isRefusedBySpec) break;
    workLeft -= isSearched(row) ? row.work : 0;
    const counts = hasFailed(row) || (sawAll(row) && runsAll(row, actions));
    if (counts) yield row as SearchedRow;
    hasYielded ||= counts;
    const isTooLarge = isSearched(row) && !sawAll(row);
    if (hasFailed(row) || (isTooLarge && best === null)) break;
    if (isTooLarge) rising.pop();
    else best = values;
    values = raised(best!, rising);
  }
  return hasYielded;
}

/** Raises the first parameter that can rise, and moves it to the end of the list. Returns null if there is none. */
export function raised(values: Values, rising: Resizing[]): Values | null {
  const highestOf = ({ value }: Resizing): number => (Number.isFinite(value) ? value : ANY_MAX);
  const at = rising.findIndex((one) => values[one.name] < highestOf(one));
  if (at < 0) return null;
  rising.push(...rising.splice(at, 1));
  const [{ name }, highest] = [rising.at(-1)!, highestOf(rising.at(-1)!)];
  // A large limit is doubled, so that it takes few rows.
  return { ...values, [name]: Math.min(highest, values[name] < 4 ? values[name] + 1 : 2 * values[name]) };
}

/** Returns the options for the ordinary search of a size, with these values changed. */
export function ordinaryOptions(
  size: SizedCheck,
  values: Values,
  resizings: readonly Resizing[],
): CheckedOptions {
  const { reduce, skipIdle, ...given } = decisive(size.options.given);
  const faults = resizings.filter(({ role }) => role === "fault").map(({ name }) => name);
  const changed = Object.entries(values).filter(([name, value]) => value !== size.run.parameters[name]);
  const deadlock = wantsDeadlocks(size.options) ? undefined : false;
  return rowOptions(
    size.options,
    "support",
    { ...given, deadlock },
    changesOf(Object.fromEntries(changed), faults),
  );
}

/** A method without a deadlock check owes one, unless the user has given `--no-deadlock` or `--only safety`. */
export function wantsDeadlocks({ given, search }: CheckedOptions): boolean {
  return search.deadlock || (given.deadlock !== false && given.only !== "safety");
}

/** Returns the actions of the protocol that the spec expects to run. */
export function expectedActions({ run }: SizedCheck): string[] {
  const accepted = (run.notes ?? []).filter(({ kind }) => kind === ACCEPTED).map(({ name }) => name);
  const mayBeIdle = (name: string): boolean =>
    accepted.includes("never-enabled") || accepted.includes(`never-enabled:${name}`);
  return run.declared.actions.flatMap(({ name, fault, isOptional, isBuiltIn }) =>
    fault || isOptional || isBuiltIn || mayBeIdle(name) ? [] : name,
  );
}

export function sawAll(row: EndedRow): row is SearchedRow {
  return isSearched(row) && judgementOf(row.result).sawAll;
}

export function runsAll({ result }: SearchedRow, actions: readonly string[]): boolean {
  return actions.every((name) => result.coverage.actions[name]?.enabled > 0);
}
