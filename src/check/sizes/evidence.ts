/** Decides which doubts and goals of one row another row settles. It does so only by what it has checked, in the same protocol. */

import { type Doubt, doubtFields, failingDoubts, idOfDoubt } from "../../report/doubts.ts";
import { closes, doubtsOf, isAbsence, MAY_BE_STUCK } from "../../report/doubts-of-check.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { coversDeadlocks } from "./omitted.ts";
import {
  type EndedRow,
  hasFailed,
  holds,
  isRequired,
  isSameProtocol,
  isSearched,
  type SearchedRow,
} from "./row.ts";
import type { RowSource } from "./row-runner.ts";
import { ordinaryOptions } from "./smaller.ts";

/** The limit on the work of a size that is searched again with all properties. */
const WORK_MAX = 20;

/** Another row may reach a goal that this one has missed, so the row counts as a pass. */
export function doubtsOfRow({ run, result }: SearchedRow): Doubt[] {
  const properties = result.properties.filter(({ verdict }) => verdict !== "unreached");
  return doubtsOf(run, result.verdict === "unreached" ? { ...result, verdict: "holds", properties } : result);
}

/** dscheck chooses these rows, and leaves out deadlocks and temporal properties. */
function checksLess({ role, claimsNothing }: SearchedRow): boolean {
  return role === "fault" || claimsNothing === true;
}

function witnessesFor(row: SearchedRow, rows: readonly SearchedRow[]): SearchedRow[] {
  return rows.filter((other) => holds(other) && !checksLess(other) && isSameProtocol(row, other));
}

export function hasGoalThatNoRowReaches(row: SearchedRow, rows: readonly SearchedRow[]): boolean {
  const isReached = (goal: string): boolean =>
    witnessesFor(row, rows).some((other) => verdictOf(other, goal) === "reached");
  return row.result.properties.some(({ name, verdict }) => verdict === "unreached" && !isReached(name));
}

/** One size need not be large enough for every action and property. */
export function isSettled(doubt: Doubt, row: SearchedRow, rows: readonly SearchedRow[]): boolean {
  if (idOfDoubt(doubt) === idOfDoubt(MAY_BE_STUCK)) return coversDeadlocks(rows);
  return witnessesFor(row, rows).some((other) => settles(other, doubt, row));
}

function settles(other: SearchedRow, doubt: Doubt, row: SearchedRow): boolean {
  const lacksIt = (): boolean => !doubtsOfRow(other).some((one) => idOfDoubt(one) === idOfDoubt(doubt));
  if (doubt.kind === "unused" || doubt.kind === "unwritten")
    return isRequired(other) && checksAsMuch(other, row, () => true) && lacksIt();
  if (doubt.kind === "never-final") return isRequired(other) && other.run.deadlockChecked && lacksIt();
  // Its remedy is a check with a number.
  if (doubt.kind === "any")
    return isRequired(other) && Number.isFinite(other.run.parameters[doubt.name]) && lacksIt();
  if (doubt.kind === "not-checked") return isRequired(other) && closes(other, doubt);
  // An action that runs only in the other row must meet the invariants there. Its other classes are the spec's choice.
  const isSafety = (kind: string): boolean =>
    doubt.kind === "never-enabled" && (kind === "invariant" || kind === "step");
  return isAbsence(doubt) && closes(other, doubt) && checksAsMuch(other, row, isSafety);
}

/** Whether a row has checked each property of these kinds that another has. */
function checksAsMuch(row: SearchedRow, other: SearchedRow, isMeant: (kind: string) => boolean): boolean {
  return other.result.properties.every(
    ({ name, kind }) => !isMeant(kind) || !hasChecked(other, name) || hasChecked(row, name),
  );
}

function verdictOf({ result }: SearchedRow, property: string): string {
  return result.properties.find(({ name }) => name === property)?.verdict ?? "not-checked";
}

function hasChecked(row: SearchedRow, property: string): boolean {
  return verdictOf(row, property) !== "not-checked";
}

/**
 * An action may run only with a fault or a higher bound. The deadlocks and temporal properties of the main size then say nothing
 * about it. So the first size in which it runs is searched again, with everything that the command checks.
 */
export async function searchForEvidence(
  runner: RowSource,
  main: SearchedRow,
  ended: readonly EndedRow[],
): Promise<EndedRow[]> {
  const rows = ended.filter(isSearched);
  const doubts = failingDoubts(doubtFields(doubtsOfRow(main), { isStrict: true, allowed: [] })).filter(
    isAbsence,
  );
  const added: EndedRow[] = [];
  for (const row of rows.filter((one) => holds(one) && isSameProtocol(main, one))) {
    const known = [...rows, ...added.filter(isSearched)];
    if (!doubts.some((doubt) => closes(row, doubt) && !isSettled(doubt, main, known))) continue;
    const options = ordinaryOptions(
      { ...row, options: { ...runner.asked, parameters: withOneFault(row) } },
      {},
      [],
    );
    added.push(await runner.attempt({ role: "omitted", options, workMax: WORK_MAX }));
    if (added.some(hasFailed)) break;
  }
  return added;
}

/** Progress cannot be expected while faults never stop. */
function withOneFault({ role, name, options }: SearchedRow): GivenParameter[] {
  return options.parameters.map((one) =>
    role === "fault" && one.name === name ? { ...one, value: 1 } : one,
  );
}
