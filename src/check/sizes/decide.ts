/** Chooses the row that gives a command its verdict, and joins the doubts of all rows. These are pure functions. */

import { firstByKey } from "../../base/maps.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { ACCEPTED, type Doubt, idOfDoubt } from "../../report/doubts.ts";
import type { SizeRow, SizeTable } from "../../report/sizes.ts";
import type { CheckedOptions } from "../options/options.ts";
import { doubtsOfRow, hasGoalThatNoRowReaches, isSettled } from "./evidence.ts";
import { completeSpendsOf, labelOf, listedRow, listedSteps } from "./listed-row.ts";
import { doubtsOfOmitted } from "./omitted.ts";
import { type EndedRow, hasFinding, holds, isRequired, isSearched, type SearchedRow } from "./row.ts";

/** Returns the row with the answer for the main size; undefined if an earlier row has failed. */
export function mainRow(rows: readonly EndedRow[]): SearchedRow | undefined {
  return rows.filter(isSearched).findLast(({ role }) => role === "main" || role === "reduced");
}

/** A counterexample comes first, then an error, then a missing verdict. The main size passes only if none of them is left. */
export function decidingRow(rows: readonly EndedRow[]): SearchedRow {
  const searched = rows.filter(isSearched);
  const main = mainRow(rows);
  const entries = searched.filter((row) => isEntry(row) && !searched.some(({ decides }) => decides === row));
  const required = [...(main === undefined ? [] : [main]), ...entries];
  const isOpen = (row: SearchedRow): boolean =>
    row === main ? !judgementOf(row.result).isPass : !holds(row);
  return (
    searched.find(hasFinding) ??
    searched.find(({ result }) => result.failure !== null) ??
    searched.find(({ result }) => result.unconfirmed !== undefined) ??
    required.find(isOpen) ??
    required.find((row) => hasGoalThatNoRowReaches(row, searched)) ??
    main ??
    searched[0]
  );
}

function isEntry(row: SearchedRow): boolean {
  return row.role === "declared" && isRequired(row);
}

export function sizesOf(rows: readonly EndedRow[], deciding: SearchedRow, asked: CheckedOptions): SizeTable {
  const listed = rows.flatMap((row) => {
    // The report has the counts of the deciding row, so its row must agree with them.
    const whole = listedRow(row === deciding ? { ...deciding, listedStates: undefined } : row, asked, rows);
    const steps = isSearched(row) ? listedSteps(row, row.run, completeSpendsOf(row), asked) : [];
    const last = row === deciding ? asReported(whole, deciding) : whole;
    return [...steps.map((step) => ({ ...step, limits: whole.limits! })), last];
  });
  if (!judgementOf(deciding.result).isPass) return { rows: listed, settled: [], doubts: [] };
  const searched = rows.filter(isSearched);
  const own = Object.groupBy(doubtsOfRow(deciding), (doubt) =>
    isSettled(doubt, deciding, searched) ? "settled" : "open",
  );
  const open = (own.open ?? []).map(idOfDoubt);
  const ofOthers = searched.filter(isEntry).flatMap((row) =>
    doubtsOfRow(row)
      .filter((doubt) => !open.includes(idOfDoubt(doubt)) && !isSettled(doubt, row, searched))
      .map((doubt) => withSize(doubt, labelOf(row, asked))),
  );
  return {
    rows: listed,
    settled: (own.settled ?? []).map(idOfDoubt),
    doubts: firstByKey([...ofOthers, ...doubtsOfOmitted(rows)], idOfDoubt),
  };
}

function withSize(doubt: Doubt, label: string): Doubt {
  if (doubt.kind === ACCEPTED) return doubt;
  return { ...doubt, message: `With ${label}: ${doubt.message}` };
}

/** A goal that a row has missed fails it only now that no other row has reached it. */
function asReported(listed: SizeRow, row: SearchedRow): SizeRow {
  const isUnreached = judgementOf(row.result).verdict === "unreached";
  return { ...listed, ...(isUnreached && { outcome: "unreached" }), isReported: true };
}
