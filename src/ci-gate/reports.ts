/**
 * Writes the report files of `dscheck ci`, and the annotations, job summary and step outputs for GitHub. Each run lists
 * its files in files.json. The next run deletes them, so that an old trace is not mistaken for a new one.
 */

import { appendFileSync, existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { attempt } from "../io/files.ts";
import { categoryOfEnvironment, specFrom } from "../io/report-files.ts";
import { jsonText } from "../io/terminal.ts";
import { REPORT_KINDS, reportFiles } from "../report/formats/kinds.ts";
import { GITHUB_SUMMARY_BYTES_MAX, SUMMARY_BYTES_MAX } from "../report/formats/page-size.ts";
import { tracesOf } from "../report/text/findings.ts";
import { removeFile } from "../search/system/files.ts";
import { writeWhole } from "../search/system/whole-file.ts";
import { orElse } from "../system/errors.ts";
import { displayPath, pathInside, slashed } from "../system/paths.ts";
import { isRefused } from "./change/change-text.ts";
import type { CiReport } from "./config.ts";
import { ciAnnotations, ciJunit, ciMarkdown, ciSarif, type Overview } from "./documents.ts";
import { type CiRow, foremost, overallVerdict, type WrittenFile } from "./gate-text.ts";
import type { LoadedConfig } from "./load-config.ts";

const LIST = "files.json";

/** The reports that are written for each check that has a counterexample. */
const TRACE_FILES: readonly (readonly [kind: CiReport, ending: string])[] = [
  ["html", ".html"],
  ["itf", ".itf.json"],
  ["scenario", ".yaml"],
];

/** Creates the report directory and removes the files that the previous run listed, unless they are outside it. */
export function clearReports({ reportDirectory: directory }: LoadedConfig): void {
  attempt(`cannot write reports to ${displayPath(directory)}`, () => {
    mkdirSync(directory, { recursive: true });
    const list = join(directory, LIST);
    const text = existsSync(list) ? readFileSync(list, "utf8") : "[]";
    // The list may be truncated, for example by a full disk.
    const names: unknown = orElse(() => JSON.parse(text), null);
    const files = Array.isArray(names) ? names.map((name) => resolve(directory, String(name))) : [];
    for (const file of files) if (pathInside(directory, file) !== null) removeFile(file);
  });
}

export async function writeReports(
  config: LoadedConfig,
  rows: readonly CiRow[],
  overview: Overview,
): Promise<WrittenFile[]> {
  const { reportDirectory: directory, reports } = config;
  const files: WrittenFile[] = [];
  const write = (file: string, text: string): void =>
    attempt(`cannot write reports to ${displayPath(directory)}`, () => {
      mkdirSync(dirname(file), { recursive: true });
      writeWhole(file, text);
    });
  const add = (index: number | null, kind: CiReport, name: string, text: string | null): void => {
    if (text === null) return;
    write(resolve(directory, name), text);
    files.push({ index, kind, file: displayPath(resolve(directory, name)) });
  };
  const category = categoryOfEnvironment(process.env);
  if (reports.includes("junit")) add(null, "junit", "junit.xml", await ciJunit(rows));
  if (reports.includes("sarif"))
    add(null, "sarif", "results.sarif", ciSarif(rows, displayPath(config.file), category));
  if (reports.includes("markdown")) add(null, "markdown", "summary.md", ciMarkdown(rows, overview));
  for (const { index, input } of rows) {
    if (input === null || tracesOf(input.result).length === 0) continue;
    const start = join(directory, "traces", `${index + 1}-${input.run.spec.replaceAll(/[^\w.-]+/g, "-")}`);
    for (const [kind, ending] of TRACE_FILES.filter(([kind]) => reports.includes(kind)))
      for (const { file, text } of await reportFiles(
        REPORT_KINDS[kind],
        start + ending,
        input,
        specFrom(input),
      ))
        add(index, kind, file, text);
  }
  write(
    join(directory, LIST),
    jsonText(files.map(({ file }) => slashed(relative(directory, resolve(file))))),
  );
  return files;
}

export function isOnGithub(environment: NodeJS.ProcessEnv): boolean {
  return environment.GITHUB_ACTIONS === "true";
}

/** Appends GitHub's job summary and step outputs. Returns the annotations, which the caller prints. */
export function reportToGithub(
  rows: readonly CiRow[],
  files: readonly WrittenFile[],
  directory: string,
  overview: Overview,
  environment: NodeJS.ProcessEnv,
): string {
  const { GITHUB_STEP_SUMMARY: summary, GITHUB_OUTPUT: output } = environment;
  if (summary) append(summary, ciMarkdown(rows, overview, summaryRoom(summary)));
  if (output) {
    const first = foremost(rows);
    const trace = files.find(({ index }) => index === first?.index);
    // Each value must fit on one line.
    const values = {
      verdict: overallVerdict(rows, overview.change !== null && isRefused(overview.change)),
      states: rows.reduce((sum, { input }) => sum + (input?.result.states.distinct ?? 0), 0),
      trace: trace?.file.replaceAll(/[\r\n]/g, " ") ?? "",
      complete: rows.every(isFinished),
      reports: displayPath(directory),
    };
    const lines = Object.entries(values).map(([name, value]) => `${name}=${value}\n`);
    append(output, lines.join(""));
  }
  return isOnGithub(environment) ? ciAnnotations(rows, overview.change) : "";
}

/** Returns the bytes left for the job summary. Earlier commands of the same step count against GitHub's limit too. */
function summaryRoom(file: string): number {
  const { size } = statSync(file, { throwIfNoEntry: false }) ?? { size: 0 };
  return Math.min(SUMMARY_BYTES_MAX, GITHUB_SUMMARY_BYTES_MAX - size);
}

/**
 * Whether a check finished or was expected to stop. The SARIF file may be uploaded only if all did, because code
 * scanning marks a finding as fixed when the next upload lacks it.
 */
function isFinished({ good, input, statesKept }: CiRow): boolean {
  if (good === true) return true;
  if (input === null || input.result.failure !== null || statesKept > 0) return false;
  const { stopped, violations } = input.result;
  if (stopped === null || stopped.by === "depth") return true;
  // With `continue`, a simulation uses its whole budget even after a violation.
  if (stopped.by === "sample" && violations.length > 0) return true;
  // A type error or a note fails the row, but does not change whether the search met its expectation.
  return input.report.expected?.met === true;
}

function append(file: string, text: string): void {
  attempt(`cannot append to ${file}`, () => appendFileSync(file, text));
}
