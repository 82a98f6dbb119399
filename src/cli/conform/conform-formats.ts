/** The formats of `dscheck conform --report`. Findings are located at lines of the logs, and notes in the spec. */

import { printable } from "../../base/text/printable.ts";
import { jsonText } from "../../check/command-line/terminal.ts";
import type { ReadValue, TraceStep } from "../../engine/step/trace.ts";
import { stepLabel } from "../../real-code/conform/logs/prefix-trace.ts";
import type { LogPlace, LogResult } from "../../real-code/conform/result.ts";
import { type DoubtFields, doubtsWithFailure } from "../../report/doubts.ts";
import { annotationLine } from "../../report/formats/github.ts";
import { snapshotPage } from "../../report/formats/html.ts";
import type { ShownTrace } from "../../report/formats/page-data.ts";
import { SARIF_SCHEMA } from "../../report/formats/sarif.ts";
import { leadOf } from "../../report/outcome.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { repositoryPath, type SourceRoot, uriOf } from "../../report/source-root.ts";
import { doubtSummary } from "../../report/text/summary.ts";
import type { ConformReport } from "./conform-report.ts";
import { summaryOf } from "./conform-text.ts";
import { findingsOf, type LogFinding, sentencesOf } from "./findings.ts";

export interface FormatInput {
  readonly report: ConformReport & DoubtFields;
  readonly run: RunInfo;
  /** One trace for each log. */
  readonly traces: readonly (readonly TraceStep[])[];
  readonly sourceRoot: SourceRoot | undefined;
  readonly category: string | undefined;
}

export const FORMATS: Readonly<Record<string, (input: FormatInput) => string>> = {
  json: ({ report }) => jsonText(report),
  sarif,
  github,
  html,
};

function findingsAndDoubts({ report }: FormatInput): LogFinding[] {
  const notes = (report.notes ?? []).map(
    ({ id, message, location, fails }): LogFinding => ({
      rule: "dscheck/note",
      level: fails ? "error" : "warning",
      at: location ?? { file: report.file, line: 1 },
      title: `Doubt ${id}`,
      rows: [["reason", message]],
      location: null,
    }),
  );
  return [...report.logs.flatMap(findingsOf), ...notes];
}

function github(input: FormatInput): string {
  const { sourceRoot } = input;
  return findingsAndDoubts(input)
    .map((finding) => {
      const { level, at, title } = finding;
      const message = sentencesOf(finding).join("\n");
      return `${annotationLine({ level, place: { ...at, column: 1 }, title, message, command: null, sourceRoot })}\n`;
    })
    .join("");
}

function sarif(input: FormatInput): string {
  const { report, sourceRoot, category } = input;
  const findings = findingsAndDoubts(input);
  const located = ({ file, line }: LogPlace): object => {
    const uri = uriOf(repositoryPath(file, sourceRoot));
    return { physicalLocation: { artifactLocation: { uri }, region: { startLine: line } } };
  };
  const results = findings.map((finding) => {
    const { rule, level, at, location } = finding;
    // In a SARIF message, square brackets would start a link.
    const text = printable(sentencesOf(finding).join("\n")).replaceAll(/[\\[\]]/g, "\\$&");
    return {
      ruleId: rule,
      level,
      message: { text: location === null ? text : `${text}\nSee [the spec](1).` },
      locations: [located(at)],
      relatedLocations: location === null ? [] : [{ id: 1, ...located(location) }],
    };
  });
  const rules = [...new Set(findings.map(({ rule }) => rule))].map((id) => ({ id }));
  const run = {
    tool: { driver: { name: "dscheck", version: report.dscheck, rules } },
    automationDetails: { id: `${category ?? `dscheck/conform/${report.spec}`}/` },
    invocations: [
      { executionSuccessful: report.logs.every(({ error }) => error === null), exitCode: report.exitCode },
    ],
    results,
  };
  return jsonText({ $schema: SARIF_SCHEMA, version: "2.1.0", runs: [run] });
}

/** Returns the values that explain a failure. `writtenAt` is the step that wrote a value; 0 if not among `steps`. */
function readsOf({ mismatches: [first], violation }: LogResult, steps: readonly TraceStep[]): ReadValue[] {
  const values = first?.cause === "state" ? first.differences : (first ?? violation)?.reads;
  return (values ?? []).map(({ what, spec: value, written }) => {
    const writer = written && steps.findLast(({ action }) => action === stepLabel(written));
    return { what, value, side: "after", writtenAt: writer?.step ?? 0 };
  });
}

/** Returns a page that shows the logs that do not conform, or the first log if all conform. */
function html({ report, run, traces }: FormatInput): string {
  const shown = report.logs.flatMap((log, at): ShownTrace[] => {
    const [finding] = findingsOf(log);
    const trace = { steps: traces[at], omitsEnabled: true } as const;
    if (finding === undefined)
      return at === 0 && report.verdict === "conforms"
        ? [{ ...trace, title: `${log.files.join(", ")} conforms`, failure: null }]
        : [];
    const { location } = finding;
    const story = findingsOf(log).flatMap(sentencesOf).slice(1);
    const failure = {
      kind: "scenario",
      property: log.mismatches[0]?.event ?? log.violation?.property ?? "the spec",
      instance: "",
      message: "",
      reads: readsOf(log, trace.steps),
      location,
      story,
    } as const;
    const title = `${finding.at.file}:${finding.at.line}: ${finding.title}`;
    return [{ ...trace, title, failure: trace.steps.length === 0 ? null : failure }];
  });
  const summary = [
    ...summaryOf(report).map(([label, text]) => ({ label, text: [text] })),
    ...doubtSummary(doubtsWithFailure(report)),
  ];
  if (shown.length === 0) shown.push({ title: leadOf(summary), steps: [], failure: null });
  const subject = { ...run, verdict: null, summary, facts: [] };
  return snapshotPage(`${run.spec}: ${report.verdict}`, { subject, traces: shown });
}
