/** Formats a replay as text: the spec, the trace, the failure in its last state, and whether the claim is met. */

import { hang } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import type { Violation } from "../../engine/step/trace.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { modelInWords, outcomeLines, type ReplaySummary } from "../../report/text/replay-lines.ts";
import { causeLines, type TextOptions, violationLines } from "../../report/text/trace-text.ts";

/** `ending` holds the trace. If the last state of the trace has a violation, `ending` also describes that. */
export function replayText(
  run: RunInfo,
  report: ReplaySummary,
  ending: Violation,
  options: TextOptions,
): string {
  const { paint, width } = options;
  const settings = Object.entries(run.parameters).map(([name, value]) => `${name}=${value}`);
  const title = [
    paint.strong(logLine(`${run.spec}  ${run.file}`)),
    ...(settings.length === 0 ? [] : hang("  ", settings.join("  "), width)),
    ...modelInWords(run, report).flatMap((text) => hang("  ", text, width)),
  ];
  const blocks = [
    title,
    violationLines(ending, run, { ...options, omitsCause: true }, "replay"),
    [...causeLines(ending, run, options), ...lastLines(report, ending, options)],
  ];
  return `${blocks.map((lines) => lines.join("\n").replace(/\n+$/, "")).join("\n\n")}\n`;
}

function lastLines(report: ReplaySummary, ending: Violation, { paint, width }: TextOptions): string[] {
  const ofClaim = report.expected && (report.expected.met ? paint.good : paint.bad);
  const colours: Record<string, ((text: string) => string) | null> = {
    Differs: paint.unsure,
    Also: paint.unsure,
    Outside: paint.unsure,
    Claim: ofClaim,
  };
  return outcomeLines(report, ending).flatMap(({ label, text }) =>
    text.flatMap((one) => hang(label.padEnd(10), one, width)).map(colours[label] ?? String),
  );
}
