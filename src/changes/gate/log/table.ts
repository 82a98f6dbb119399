/** The rows of the log's table. A row is printed as soon as its check ends, so no width depends on a result. */

import { duration, hang, plural } from "../../../base/text/layout.ts";
import { inLine, unlikeCommand } from "../../../base/text/printable.ts";
import { type ConclusionKind, conclusionOf } from "../../../report/conclusion.ts";
import { storedOf } from "../../../report/counts.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";

export const WIDTH = 80;
export const MARK_COLUMNS = 8;
/** A longer name gets a line of its own. */
const NAME_COLUMNS_MAX = 20;
/** The result stands at the left of these columns, and the size at the right. */
const RESULT_COLUMNS = 39;
const TIME_COLUMNS = 9;

interface TableRow {
  readonly name: string;
  readonly input: ReportInput | null;
  /** The text of a row without an `input`. */
  readonly why: string | null;
  readonly cached: boolean;
}

export function nameColumnsOf(rows: readonly Pick<TableRow, "name">[]): number {
  return Math.max(0, ...rows.map(({ name }) => name.length).filter((length) => length <= NAME_COLUMNS_MAX));
}

/** Formats a check that has passed, or has not run. The first line starts with spaces in place of the mark. */
export function tableLines({ name, input, why, cached }: TableRow, nameColumns: number): string[] {
  const margin = "".padEnd(MARK_COLUMNS);
  const fits = inLine(name).length <= nameColumns;
  const above = fits ? [] : hang(margin, name, WIDTH);
  const start = `${margin}${(fits ? inLine(name) : "").padEnd(nameColumns)}  `;
  if (input === null) return [...above, ...hang(start, why ?? "", WIDTH)];
  const result = `${resultInWords(input)}  `;
  const { count, unit } = storedOf(input.result);
  const size = plural(count, unit).padStart(RESULT_COLUMNS - result.length);
  const time = cached ? "cached" : duration(input.result.seconds);
  const line = unlikeCommand(`${start}${result}${size}  ${time.padStart(TIME_COLUMNS)}`);
  return [...above, ...(line.length <= WIDTH ? [line] : hang(start, `${result}${size}  ${time}`, WIDTH))];
}

const PASSES: Partial<Record<ConclusionKind, string>> = {
  holds: "holds",
  "holds-within": "holds within bounds",
  refines: "refines",
  "refines-within": "refines within bounds",
  counted: "only counted",
  "nothing-found": "nothing found",
  "nothing-new": "nothing new",
};

function resultInWords({ run, result }: ReportInput): string {
  const { kind } = conclusionOf(run, result);
  return PASSES[kind] ?? `${kind.replaceAll("-", " ")} as expected`;
}
