/** Formats the result of `dscheck conform` for a terminal. */

import { duration, grouped, hang, plural } from "../../base/text/layout.ts";
import { inLine, logLine, unlikeCommand } from "../../base/text/printable.ts";
import type { LogResult } from "../../real-code/conform/result.ts";
import type { Paint } from "../../report/text/style.ts";
import { type ConformReport, VERDICTS } from "./conform-report.ts";
import { findingsOf } from "./findings.ts";

const WORDS: Readonly<Record<LogResult["verdict"], readonly [headline: string, ofLogs: string]>> = {
  conforms: ["CONFORMS", "explained by the spec"],
  mismatch: ["DOES NOT CONFORM", "with a line that the spec does not explain"],
  violated: ["VIOLATED", "explained by the spec, but with a property violation"],
  stopped: ["NO VERDICT", "stopped at a limit"],
  failed: ["NO VERDICT", "not checked because of an error"],
};

/** Formats the findings and the summary. A log that could not be checked is only counted; its error goes to stderr. */
export function conformText(report: ConformReport, paint: Paint, width: number): string {
  const row = (start: string, text: string): string[] => hang(start, inLine(text), width).map(unlikeCommand);
  const blocks = report.logs
    .filter(({ verdict }) => verdict !== "failed")
    .flatMap((log) => [
      ...findingsOf(log).map(({ at, title, rows }) => [
        paint.strong(logLine(`${at.file}:${at.line}: ${title}`)),
        ...rows.flatMap(([label, text]) => row(`  ${label.padEnd(10)}`, text)),
      ]),
      log.notes.flatMap((note) => row("Note      ", note)),
    ]);
  const summary = summaryOf(report).flatMap(([label, text]) => row(label.padEnd(10), text));
  const [headline] = WORDS[report.verdict];
  summary[0] = summary[0].replace(
    headline,
    report.verdict === "conforms" ? paint.good(headline) : paint.bad(headline),
  );
  return [...blocks, summary]
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join("\n")}\n`)
    .join("\n");
}

export function summaryOf(report: ConformReport): (readonly [label: string, text: string])[] {
  const { verdict, logs, unseen, lifted, properties, coverage } = report;
  const counts = VERDICTS.flatMap((one) => {
    const count = logs.filter((log) => log.verdict === one).length;
    return count === 0 ? [] : [`${plural(count, "log")} ${WORDS[one][1]}`];
  });
  const { states, at } = logs
    .map(({ widest }) => widest)
    .reduce((most, one) => (one.states > most.states ? one : most));
  const lines = logs.reduce((sum, log) => sum + log.lines, 0);
  const gaps = [
    ...(coverage.never.length === 0 ? [] : [`never taken: ${coverage.never.join(", ")}`]),
    ...(coverage.onlyUnseen.length === 0 ? [] : [`taken but not logged: ${coverage.onlyUnseen.join(", ")}`]),
  ];
  return [
    ["Verdict", `${WORDS[verdict][0]}: ${counts.join("; ")}.`],
    [
      "Lines",
      `${grouped(lines)} explained; the spec had at most ${plural(states, "possible state")} after any line${at === null ? "" : ` (${at.file}:${at.line})`}`,
    ],
    [
      "Unseen",
      unseen.actions.length === 0
        ? "none; every step must have a log line"
        : `up to ${plural(unseen.max, "unlogged step")} between two log lines; actions: ${unseen.actions.join(", ")}`,
    ],
    ["Checked", properties.join(", ") || "no property"],
    ...(lifted.length === 0 ? [] : [["Lifted", `spec limits ignored: ${lifted.join(", ")}`] as const]),
    ["Actions", gaps.join("; ") || "all were taken"],
    ["Time", duration(report.seconds)],
  ];
}
