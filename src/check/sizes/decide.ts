/** Chooses the row that gives a command its verdict, and joins the doubts of all rows. These are pure functions. */

import { firstByKey } from "../../base/maps.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { closes, doubtsOf, isAbsence, MAY_BE_STUCK } from "../../report/doubts.ts";
import { ACCEPTED, idOfNote, type Note } from "../../report/notes.ts";
import type { SizeRow, SizeTable } from "../../report/sizes.ts";
import type { CheckedOptions } from "../options/options.ts";
import { labelOf, listedRow } from "./listed-row.ts";
import { coversDeadlocks, doubtsOfOmitted } from "./omitted.ts";
import { type EndedRow, hasFinding, holds, isRequired, isSearched, type SearchedRow } from "./row.ts";

/** Returns the row with the answer for the main size; undefined if an earlier row has failed. */
export function mainRow(rows: readonly EndedRow[]): SearchedRow | undefined {
  return rows.filter(isSearched).findLast(({ role }) => role === "main" || role === "reduced");
}

/** A counterexample comes first, then an error, then a missing verdict. The main size passes only if none of them is left. */
export function decidingRow(rows: readonly EndedRow[]): SearchedRow {
  const searched = rows.filter(isSearched);
  const main = mainRow(rows);
  const required = [
    ...(main === undefined ? [] : [main]),
    ...searched.filter(({ role }) => role === "declared"),
  ];
  const isOpen = (row: SearchedRow): boolean =>
    row === main ? !judgementOf(row.result).isPass : !holds(row);
  return (
    searched.find(hasFinding) ??
    searched.find((row) => required.includes(row) && row.result.failure !== null) ??
    searched.find(({ result }) => result.unconfirmed !== undefined) ??
    required.find(isOpen) ??
    required.find((row) => hasGoalThatNoRowReaches(row, searched)) ??
    main!
  );
}

function hasGoalThatNoRowReaches({ result }: SearchedRow, all: readonly SearchedRow[]): boolean {
  const isReached = (goal: string): boolean =>
    all.some((row) =>
      row.result.properties.some(({ name, verdict }) => name === goal && verdict === "reached"),
    );
  return result.properties.some(({ name, verdict }) => verdict === "unreached" && !isReached(name));
}

export function sizesOf(rows: readonly EndedRow[], deciding: SearchedRow, asked: CheckedOptions): SizeTable {
  const listed = rows.map((row) => (row === deciding ? reportedRow(deciding, asked) : listedRow(row, asked)));
  if (!judgementOf(deciding.result).isPass) return { rows: listed, settled: [], doubts: [] };
  const searched = rows.filter(isSearched);
  const own = doubtsOf(deciding.run, deciding.result);
  const ofOthers = searched
    .filter((row) => row.role === "declared")
    .flatMap((row) => doubtsOfRow(row).map((doubt) => withSize(doubt, labelOf(row, asked))))
    .filter((doubt) => !own.some((one) => idOfNote(one) === idOfNote(doubt)));
  return {
    rows: listed,
    settled: [...own, ...ofOthers].filter((doubt) => isSettled(doubt, searched)).map(idOfNote),
    doubts: firstByKey([...ofOthers, ...doubtsOfOmitted(rows)], idOfNote),
  };
}

/** Another row may reach a goal that this one has missed, so the row counts as a pass. */
function doubtsOfRow({ run, result }: SearchedRow): Note[] {
  const properties = result.properties.filter(({ verdict }) => verdict !== "unreached");
  return doubtsOf(run, result.verdict === "unreached" ? { ...result, verdict: "holds", properties } : result);
}

function withSize(doubt: Note, label: string): Note {
  if (doubt.kind === ACCEPTED) return doubt;
  return { ...doubt, message: `With ${label}: ${doubt.message}` };
}

/** One size need not be large enough for every action and property. */
function isSettled(doubt: Note, rows: readonly SearchedRow[]): boolean {
  const lacksIt = (row: SearchedRow): boolean =>
    isRequired(row) && holds(row) && !doubtsOfRow(row).some((one) => idOfNote(one) === idOfNote(doubt));
  if (doubt.kind === "unused" || doubt.kind === "unwritten") return rows.some(lacksIt);
  if (doubt.kind === "never-final") return rows.some((row) => row.run.deadlockChecked && lacksIt(row));
  // Its remedy is a check with a number.
  if (doubt.kind === "any")
    return rows.some((row) => lacksIt(row) && Number.isFinite(row.run.parameters[doubt.name]));
  if (idOfNote(doubt) === idOfNote(MAY_BE_STUCK)) return coversDeadlocks(rows);
  if (doubt.kind === "not-checked") return rows.some((row) => isRequired(row) && closes(row, doubt));
  return isAbsence(doubt) && rows.some((row) => closes(row, doubt));
}

/** A goal that a row has missed fails it only now that no other row has reached it. */
function reportedRow(row: SearchedRow, asked: CheckedOptions): SizeRow {
  const isUnreached = judgementOf(row.result).verdict === "unreached";
  return { ...listedRow(row, asked), ...(isUnreached && { outcome: "unreached" }), isReported: true };
}
