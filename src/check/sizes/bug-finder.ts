/** Runs the bug finder beside a large search. */
import { fitting } from "../options/changes.ts";
import { decisive } from "../options/check-words.ts";
import { entriesLike, faultsToTry, planOf } from "./plan.ts";
import { type EndedRow, hasFinding, type SearchedRow, type SizedCheck, stopOf } from "./row.ts";
import { changesOf, hasSafety, onlySafety, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

/** Each turn has another seed, and twice as many states as the one before. */
const FIRST_STATES = 25_000;

/** The first turn without faults. */
const FAULTLESS_TURN = 3;

/**
 * Returns the row of the turn that has a finding, or else of the longest turn. It looks for deadlocks if `size` does.
 * A turn begins when the search has doubled. Each violation is one that the search would find, so no pass waits for it.
 */
export async function findBug(
  runner: RowSource,
  size: SizedCheck,
  search: RunningRow,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const checksDeadlocks = size.run.deadlockChecked && size.options.search.deadlock;
  if (!checksDeadlocks && !hasSafety(size)) return [];
  const given = checksDeadlocks ? decisive(size.options.given) : onlySafety(size);
  let rows: EndedRow[] = [];
  for (let turn = FAULTLESS_TURN; ; turn++) {
    const countOfNext = 2 * (search.progress?.distinct ?? 0);
    const row = await takeTurn(runner, size, { given, turn, faults: [] }, cancelling);
    if (hasViolation(row)) return [row];
    if (stopOf(row) !== "sample") return rows;
    rows = [row];
    if (!(await search.until(({ distinct }) => distinct >= countOfNext))) return rows;
  }
}

/** Takes one turn with the implied faults and those of `checks`. The search would miss its violations, so a pass waits for it. */
export async function findBugWithFaults(
  runner: RowSource,
  size: SizedCheck,
  turn: number,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const { impliedFaults = [], standardFaults = {} } = (await runner.profileOf(size)) ?? {};
  // A lasting fault may need the nodes of its entry.
  const declared = valuesOfEntries(size).filter((name) => standardFaults[name]?.isPassing);
  const faults = faultsToTry(size, [...new Set([...impliedFaults, ...declared])], []);
  if (faults.length === 0 || !hasSafety(size)) return [];
  const row = await takeTurn(runner, size, { given: onlySafety(size), turn, faults }, cancelling);
  if (!hasViolation(row) && stopOf(row) !== "sample") return [];
  return [row];
}

/** Takes the first turn without faults, in a size that gets no search. */
export async function findBugOnce(
  runner: RowSource,
  size: SizedCheck,
  cancelling: AbortSignal,
): Promise<EndedRow> {
  return takeTurn(runner, size, { given: onlySafety(size), turn: FAULTLESS_TURN, faults: [] }, cancelling);
}

/** Returns the parameters that are off, and that an entry of the same protocol switches on. */
function valuesOfEntries(size: SizedCheck): string[] {
  const entries = planOf(size.options, size.run).flatMap(({ row }) => ("options" in row ? row : []));
  return entriesLike(size, entries)
    .flatMap(({ options }) => options.parameters)
    .flatMap(({ name, value }) => (value && !size.run.parameters[name] ? name : []));
}

interface Turn {
  readonly given: SizedCheck["options"]["given"];
  /** From 1. */
  readonly turn: number;
  readonly faults: readonly string[];
}

async function takeTurn(
  runner: RowSource,
  size: SizedCheck,
  { given: { continue: _, ...given }, turn, faults }: Turn,
  cancelling: AbortSignal,
): Promise<EndedRow> {
  const { searchValues = {} } = (await runner.profileOf(size)) ?? {};
  const maxStates = FIRST_STATES * 2 ** (turn - 1);
  const simulation = { ...fitting("simulate", given), simulate: true, seed: turn, maxStates };
  const values = { ...searchValues, ...Object.fromEntries(faults.map((name) => [name, 1])) };
  const options = rowOptions(size.options, "support", simulation, changesOf(values, faults));
  return runner.attempt({ role: "bug-finder", options, impliedFaults: faults }, cancelling);
}

/** A stall is no violation, and a search would not report it. */
function hasViolation(row: EndedRow): boolean {
  return hasFinding(row) && (row as SearchedRow).result.violations[0].kind !== "no-progress";
}
