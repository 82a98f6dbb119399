/**
 * Decides which sizes of a model a check searches. Each search is a row, with its own bounds and its own result:
 *
 * 1. The main size (main-size.ts), and the entries of the spec's `checks` (plan.ts).
 * 2. Rows for the deadlocks and temporal properties that these have not decided (undecided.ts, omitted.ts).
 * 3. The faults that the spec implies, and larger sizes (larger.ts).
 * 4. A full check of such a size, if only that can settle a doubt (evidence.ts).
 *
 * A check of one model has only its main search, and step 2. One row gives the verdict (decide.ts).
 * The rows of a pass depend only on the spec, the command and counts. If time or memory ends a row, there is no pass.
 */
import { after } from "../../base/os/timers.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withoutVerdict } from "../simulate/outcome.ts";
import { decidingRow, mainRow, sizesOf } from "./decide.ts";
import { searchDeclared } from "./declared.ts";
import { searchForEvidence } from "./evidence.ts";
import { searchLarger } from "./larger.ts";
import { searchMainSize } from "./main-size.ts";
import { searchOmitted } from "./omitted.ts";
import { type EndedRow, isSearched, type SearchedRow, stopOf } from "./row.ts";
import type { RowRunner } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";
import { searchUndecided } from "./undecided.ts";

/** After this time, a free lane gets the profile ready. A shorter search leaves a thread that does so faster than a new one. */
const PREPARE_MS = 1000;

/** Returns the row that gives the verdict. Its `run.sizes` lists all rows. */
export async function searchSizes(runner: RowRunner, main: RunningRow, run: RunInfo): Promise<SearchedRow> {
  const sizes = run.implementation === undefined ? runner.asked.sizes : "one";
  const looksBeyond = sizes === "several" || sizes === "higher-bounds";
  const prepare = (): void => void runner.profileOf({ run, options: runner.asked });
  using _preparing = looksBeyond && runner.lanes.count > 1 ? after(PREPARE_MS, prepare) : null;
  const rows = await searchRequired(runner, main, run, sizes);
  const passes = (): boolean => judgementOf(decidingRow(rows).result).isPass && runner.shortage === null;
  for (let open: SearchedRow | null = null; open !== decidingRow(rows);) {
    open = decidingRow(rows);
    if (isUndecided(runner, open)) rows.push(...(await searchUndecided(runner, open)));
  }
  const first = decidingRow(rows);
  if (!judgementOf(first.result).isPass && rows.length === 1 && first.role === "main")
    return { ...first, result: withShortage(runner, first) };
  const entries = rows.filter(({ role }) => role === "declared" || role === "smaller");
  if (passes() && expectsPass(runner)) rows.push(...(await searchOmitted(runner, rows)));
  const hasMainSize = !rows.some((row) => row.role === "main" && "isLost" in row);
  if (passes() && looksBeyond && hasMainSize)
    rows.push(...(await searchLarger(runner, mainRow(rows)!, entries)));
  if (passes() && sizes === "several") rows.push(...(await searchForEvidence(runner, mainRow(rows)!, rows)));
  await runner.cancelAll();
  return reportedRow(runner, rows);
}

async function searchRequired(
  runner: RowRunner,
  main: RunningRow,
  run: RunInfo,
  sizes: CheckedOptions["sizes"],
): Promise<EndedRow[]> {
  if (sizes === "several" && run.checks !== undefined) return searchDeclared(runner, run, main);
  if (sizes === "several" || sizes === "main")
    return searchMainSize(runner, main, new AbortController().signal);
  return [await main.done];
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
  const { obstacle } = runner;
  const sizes = { ...sizesOf(rows, deciding, runner.asked), ...(obstacle !== "" && { obstacle }) };
  const isPass = judgementOf(deciding.result).isPass;
  const isAlone = rows.length === 1 && sizes.doubts.length === 0 && runner.asked.sizes === "one";
  if (isAlone) return deciding;
  const result = isPass ? passOfAll(runner, rows, deciding.result) : withShortage(runner, deciding);
  // A pass is a claim about all rows, so the command of one row would not repeat it.
  const isOfAllRows = isPass && (runner.asked.sizes === "several" || runner.shortage !== null);
  const command = isOfAllRows
    ? commandFor(deciding.run.file, runner.asked, runner.shortage !== null)
    : deciding.run.command;
  return { ...deciding, run: { ...deciding.run, sizes, command }, result };
}

/** A row that has given way to another one must name the real cause of the end. */
function withShortage({ shortage }: RowRunner, row: SearchedRow): SearchResult {
  const isReplaced = shortage !== null && stopOf(row) === "states";
  return isReplaced ? { ...row.result, stopped: { ...shortage, growing: "" } } : row.result;
}

/** The main size has passed. That is no verdict if time, memory or an interrupt has ended another row. */
function passOfAll({ shortage }: RowRunner, rows: readonly EndedRow[], pass: SearchResult): SearchResult {
  const peakBytes = Math.max(...rows.filter(isSearched).map(({ result }) => result.memory.peakBytes));
  const whole = { ...pass, memory: { ...pass.memory, peakBytes } };
  return shortage === null ? whole : withoutVerdict(whole, { ...shortage, growing: "" });
}
