/**
 * Decides which sizes of a model a check searches. Each search is a row, with its own bounds and its own result:
 *
 * 1. The main size (main-size.ts), and the sizes in the spec's `checks` (declared.ts).
 * 2. Rows for the deadlocks and temporal properties that these have not decided (omitted.ts).
 * 3. After a pass without `checks`, larger sizes (larger.ts).
 *
 * A check of one model has only its main search, and step 2. One row gives the verdict (decide.ts).
 */
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { withoutVerdict } from "../simulate/outcome.ts";
import { decidingRow, mainRow, sizesOf } from "./decide.ts";
import { searchDeclared, usesChecks } from "./declared.ts";
import { searchLarger } from "./larger.ts";
import { searchMainSize } from "./main-size.ts";
import { searchOmitted, testProgress } from "./omitted.ts";
import { type EndedRow, isSearched, type SearchedRow, stopOf } from "./row.ts";
import type { RowRunner } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

/** Returns the row that gives the verdict. Its `run.sizes` lists all rows. */
export async function searchSizes(runner: RowRunner, main: RunningRow, run: RunInfo): Promise<SearchedRow> {
  const sizes = run.implementation === undefined ? runner.asked.sizes : "one";
  const isDeclared = sizes === "several" && usesChecks(runner.asked, run);
  const hasOthers = sizes === "several" || sizes === "main";
  const looksBeyond = (sizes === "several" && !isDeclared) || sizes === "higher-bounds";
  const rows = await (isDeclared ? searchDeclared(runner, run, main) : searchAlone(runner, main, hasOthers));
  const passes = (): boolean => judgementOf(decidingRow(rows).result).isPass;
  if (isUndecided(runner, decidingRow(rows))) rows.push(...(await testProgress(runner, decidingRow(rows))));
  if (!passes() && rows.length === 1 && rows[0].role === "main") return decidingRow(rows);
  for (const row of rows) runner.announce(row);
  if (passes() && expectsPass(runner)) rows.push(...(await searchOmitted(runner, rows)));
  if (passes() && looksBeyond && mainRow(rows)!.role === "main")
    rows.push(...(await searchLarger(runner, mainRow(rows)!)));
  await runner.cancelAll();
  for (const row of rows) runner.announce(row);
  return reportedRow(runner, rows);
}

async function searchAlone(runner: RowRunner, main: RunningRow, hasOthers: boolean): Promise<EndedRow[]> {
  return hasOthers ? searchMainSize(runner, main, new AbortController().signal) : [await main.done];
}

/** A check that expects no verdict needs no further evidence. Walks test no progress on a library. */
function isUndecided(runner: RowRunner, row: SearchedRow): boolean {
  return stopOf(row) === "bounds" && expectsPass(runner) && row.run.implementation === undefined;
}

function expectsPass({ asked: { expect } }: RowRunner): boolean {
  return expect === null || expect.outcome.startsWith("holds");
}

function reportedRow(runner: RowRunner, rows: readonly EndedRow[]): SearchedRow {
  const deciding = decidingRow(rows);
  const sizes = sizesOf(rows, deciding, runner.asked);
  if (rows.length === 1 && sizes.doubts.length === 0 && runner.asked.sizes === "one") return deciding;
  const result = judgementOf(deciding.result).isPass
    ? passOfAll(runner, rows, deciding.result)
    : deciding.result;
  return { ...deciding, run: { ...deciding.run, sizes }, result };
}

/** The main size has passed. That is no verdict after an interrupt, or while a required row has not begun. */
function passOfAll(runner: RowRunner, rows: readonly EndedRow[], pass: SearchResult): SearchResult {
  const peakBytes = Math.max(...rows.filter(isSearched).map(({ result }) => result.memory.peakBytes));
  const whole = { ...pass, memory: { ...pass.memory, peakBytes } };
  if (!runner.isInterrupted && rows.every((row) => isSearched(row) || !row.isNotBegun)) return whole;
  const by = runner.isInterrupted ? "interrupt" : "seconds";
  return withoutVerdict(whole, {
    by,
    message: "stopped while other sizes were searched; no verdict",
    growing: "",
  });
}
