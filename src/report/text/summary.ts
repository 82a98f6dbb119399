/**
 * Every claim of a run and every limit of that claim, as the labelled lines that the terminal prints. The other formats
 * show these lines, and do not word a result themselves. test/report/conclusion.test.ts compares them with the text.
 */

import { groups } from "../../base/maps.ts";
import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { type DoubtLine, doubtsInWords, doubtsWithFailure } from "../doubts.ts";
import { leadOf, type ResultKind, type SummaryLine } from "../outcome.ts";
import type { Expected, RunInfo } from "../run-info.ts";
import { claimParagraphs, measurementsInWords } from "./claim-text.ts";
import type { Paragraph } from "./labels.ts";
import { type ReplaySummary, replayLines } from "./replay-lines.ts";
import { commonInWords, sizeRowText, tabledRows } from "./sizes-text.ts";

export interface Concluded {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly expected: Expected | null;
  /** Set if `result` only wraps the trace of a replay. */
  readonly replay?: ReplaySummary;
}

export function outcomeOf({ run, result, replay }: Concluded): ResultKind {
  if (replay === undefined) return conclusionOf(run, result).kind;
  if (replay.expected === null) return "replayed";
  return replay.expected.met ? "claim-met" : "claim-not-met";
}

/** Returns the lines in the terminal's order, without counts, times and advice. */
export function summaryOf({ run, result, expected, replay }: Concluded): SummaryLine[] {
  if (replay !== undefined)
    return [
      ...replayLines(run, replay, result.violations[0]),
      ...doubtSummary(doubtsWithFailure(run.doubts)),
    ];
  const claim = claimParagraphs(run, result, expected, true);
  const measurements = new Set<Paragraph>(measurementsInWords(result));
  const rows = tabledRows(run, result);
  const common = rows.length === 0 ? [] : commonInWords(run, rows);
  return [
    lineOf("Sizes", (run.sizes?.rows ?? []).map(sizeRowText)),
    lineOf("Checked", claim.checked),
    lineOf("Bounds", [
      ...claim.bounds,
      ...(common.length === 0 ? [] : [`in every size: ${common.join(", ")}`]),
    ]),
    lineOf("Faults", claim.faults),
    lineOf("Tried", claim.tried),
    lineOf("Left out", claim.leftOut),
    lineOf("Assumed", claim.assumed),
    lineOf(
      "Search",
      claim.search.filter((one) => !measurements.has(one)),
    ),
    doubtSummary(doubtsInWords(run.doubts, true)),
    lineOf("Verdict", claim.verdict),
  ].flat();
}

export function doubtSummary(lines: readonly DoubtLine[]): SummaryLine[] {
  return groups(lines, ({ label }) => label).map((same) => ({
    label: same[0].label,
    text: same.map(({ text }) => text),
  }));
}

function lineOf(label: string, paragraphs: readonly Paragraph[]): SummaryLine[] {
  const text = paragraphs.map((one) => (typeof one === "string" ? one : one.code.trim()));
  return text.length === 0 ? [] : [{ label, text }];
}

/** Returns the summary as plain text. The verdict comes first, because some readers cut a long message off. */
export function summaryText(concluded: Concluded): string {
  const summary = summaryOf(concluded);
  const lead = leadOf(summary);
  const lines = summary.flatMap(({ label, text }) =>
    `${label} ${text[0]}` === lead ? [] : text.filter((one) => one !== lead).map((one) => `${label}: ${one}`),
  );
  return [lead, ...lines].join("\n");
}
