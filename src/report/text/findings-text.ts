/** The text of the findings of `--simulate --continue` on a library: a trace for each, and their table. */

import { columns, hang } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import type { LibraryFinding } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import type { RunInfo } from "../run-info.ts";
import { findingRows } from "./findings.ts";
import { labelled } from "./labels.ts";
import { originOf } from "./trace-origin.ts";
import { causeLines, type TextOptions, violationLines } from "./trace-text.ts";

/** A known finding gets only its command, so that the new ones stand out. */
export function findingBlocks(run: RunInfo, result: SearchResult, options: TextOptions): string[][] {
  return (result.findings ?? []).map(({ name, status, violation, command }, at) => [
    options.paint.strong(logLine(`Finding ${at + 1} (${status}): ${name}`)),
    ...(status === "known"
      ? []
      : [
          ...violationLines(violation, run, { ...options, omitsCause: true }, originOf(result)),
          ...causeLines(violation, run, options),
        ]),
    ...labelled("Command", [{ code: command }], options.width),
  ]);
}

export function findingTableLines(
  findings: readonly LibraryFinding[],
  { paint, width }: TextOptions,
): string[] {
  const rows = findingRows(findings).map((row) => row.slice(0, -1));
  const violated = findingRows(findings).map((row) => row.at(-1)!);
  const indent = " ".repeat(columns(rows, "  ", Number.POSITIVE_INFINITY)[0].indexOf("name") + 2);
  // No line is wrapped, so that the user can copy a name to --known.
  const lines = columns(rows, "  ", Number.POSITIVE_INFINITY).flatMap((line, at) =>
    at === 0
      ? [line]
      : [
          line,
          ...detailsOf(findings[at - 1], violated[at]).flatMap((text) =>
            hang(indent, text, Number.POSITIVE_INFINITY),
          ),
        ],
  );
  const advice = "--report scenario=FILE writes a scenario for each finding. --known NAME accepts one.";
  return [paint.strong("Findings"), ...lines, ...hang("  ", advice, width)];
}

/** Returns what the name of a finding does not say. */
function detailsOf({ name, names, violation, others }: LibraryFinding, violated: string): string[] {
  const further = names.filter((one) => one !== name);
  if (further.length > 0) return further.map((one) => `also: ${one}`);
  return others.length === 0 && name.startsWith(violation.property)
    ? []
    : [`leads to a violation of ${violated}`];
}
