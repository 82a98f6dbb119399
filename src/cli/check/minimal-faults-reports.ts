/**
 * `--report` with `--minimal-faults`. The kinds `text` and `json` hold the command's own output. The other kinds
 * describe the decisive searches, each with its own parameters, so that its traces can be replayed.
 */

import {
  filesOf,
  inEnvironment,
  type Target,
  writeReport,
  writeTexts,
} from "../../check/command-line/report-files.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { REPORT_KINDS, reportFiles } from "../../report/formats/kinds.ts";
import { bytesOf, SUMMARY_BYTES_MAX } from "../../report/formats/page-size.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";

export interface Analysis {
  /** The command's text, without colours. */
  readonly text: string;
  readonly json: string;
  /** Never empty. The first search has the first violation, if there is one. */
  readonly searches: readonly ReportInput[];
}

/** Writes the report files. Returns the reports for standard output, which the caller must print last. */
export async function writeAnalysis(targets: readonly Target[], analysis: Analysis): Promise<string> {
  const searches = analysis.searches.map(inEnvironment);
  let printed = "";
  for (const target of targets) {
    if (REPORT_KINDS[target.kind].of === "trace") {
      await writeTraces(target, searches);
      continue;
    }
    const text = await documentOf(target.kind, { ...analysis, searches });
    printed += writeTexts([target], () => text);
  }
  return printed;
}

/** Numbers the traces of all searches in one sequence. */
async function writeTraces(target: Target, searches: readonly ReportInput[]): Promise<void> {
  const { kind, file } = target;
  const failing = searches.filter(({ result }) => result.violations.length > 0);
  if (failing.length === 0) writeReport(target, { file, text: null });
  let count = 0;
  for (const search of failing) {
    const files = await filesOf(kind, file, search, count);
    for (const written of files) writeReport(target, written);
    count += files.length;
  }
}

async function documentOf(kind: string, { text, json, searches }: Analysis): Promise<string> {
  const [first] = searches;
  switch (kind) {
    case "text":
      return text;
    case "json":
      return json;
    case "junit":
      return (await import("../../report/formats/junit.ts")).junitDocument(searches, []);
    case "sarif": {
      const { ciSarif } = await import("../../changes/gate/documents.ts");
      const rows = searches.map((input) => ({ input }));
      return ciSarif(rows, first.run.file, first.category ?? `dscheck/${first.run.spec}/minimal-faults`)!;
    }
    case "github":
      return searches.map((await import("../../report/formats/github.ts")).githubReport).join("");
    case "markdown":
      return markdownOf(text, searches);
    default: {
      // A page shows one search. It must not show a pass if another search has none.
      const shown = searches.find(({ result }) => !judgementOf(result).isPass) ?? first;
      const [page] = await reportFiles(REPORT_KINDS[kind], "", shown);
      return page.text!;
    }
  }
}

async function markdownOf(text: string, searches: readonly ReportInput[]): Promise<string> {
  const { fenced, markdownReport } = await import("../../report/formats/markdown.ts");
  const summary = `${fenced(text.trimEnd().split("\n")).join("\n")}\n`;
  const bytesMax = Math.floor((SUMMARY_BYTES_MAX - bytesOf(summary)) / searches.length);
  return [summary, ...searches.map((search) => markdownReport(search, bytesMax))].join("\n");
}
