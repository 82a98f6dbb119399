/**
 * Writes the report files of `dscheck ci`, and the annotations, job summary and step outputs for GitHub. Each run lists
 * its files in files.json. The next run deletes the reports among them, so that an old trace is not mistaken for a new one.
 * Scenarios stay, because they are needed after the repair.
 */

import { readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { orElse } from "../../base/errors.ts";
import {
  appendOutput,
  hasContent,
  makeDirectory,
  type Output,
  removeReport,
} from "../../base/files/outputs.ts";
import { displayPath, pathInside, realPath, slashed } from "../../base/os/paths.ts";
import { attempt } from "../../check/command-line/files.ts";
import { expectWritable, outputOf, saveOutput } from "../../check/command-line/output-files.ts";
import { categoryOfEnvironment, filesOf } from "../../check/command-line/report-files.ts";
import { jsonText, warn } from "../../check/command-line/terminal.ts";
import { tryWriting } from "../../check/command-line/unwritten.ts";
import { GITHUB_SUMMARY_BYTES_MAX, SUMMARY_BYTES_MAX } from "../../report/formats/page-size.ts";
import { tracesOf } from "../../report/text/findings.ts";
import type { CiReport } from "./config.ts";
import { REPORT_DIRECTORY } from "./config-shape.ts";
import { ciAnnotations, ciJunit, ciMarkdown, ciSarif, type Overview } from "./documents.ts";
import { type CiRow, foremost, type WrittenFile } from "./gate-text.ts";
import type { LoadedConfig } from "./load-config.ts";

const LIST = "files.json";
const SUMMARIES = { junit: "junit.xml", sarif: "results.sarif", markdown: "summary.md" } as const;

/** The reports that are written for each check that has a counterexample. */
const TRACE_FILES: readonly (readonly [kind: CiReport, ending: string])[] = [
  ["html", ".html"],
  ["itf", ".itf.json"],
  ["scenario", ".yaml"],
];

/** Creates the report directory, and removes the previous run's reports. Throws a UserError if a file of the user is in the way. */
export function clearReports(config: LoadedConfig): void {
  const { reportDirectory: directory, reports } = config;
  const failure = `cannot write reports to ${displayPath(directory)}`;
  attempt(failure, () => makeDirectory(directory));
  const summaries = Object.entries(SUMMARIES).filter(([kind]) => reports.includes(kind as CiReport));
  for (const file of [LIST, ...summaries.map(([, name]) => name)].map((name) => join(directory, name)))
    expectWritable(`${displayPath(file)} (reportDirectory)`, outputIn(config, file));
  attempt(failure, () => {
    for (const file of listedIn(directory)) removeReport(outputIn(config, file));
  });
}

/** A directory with another name than the default may have files of the user. The user may also edit a scenario. */
function outputIn(config: LoadedConfig, file: string, kind = "json"): Output {
  const inputs = [config.file, ...[...config.checks, ...config.scenarios].map(({ path }) => path)];
  const folder = join(realPath(dirname(config.reportDirectory)), REPORT_DIRECTORY);
  const isInside = hasContent(file) && pathInside(folder, realPath(file)) !== null;
  return { ...outputOf(kind, file, inputs), isOwn: isInside && !file.endsWith(".yaml") };
}

/** Returns the files that the previous run listed, unless they are outside the directory. */
function listedIn(directory: string): string[] {
  // The list may be missing or truncated.
  const names: unknown = orElse(() => JSON.parse(readFileSync(join(directory, LIST), "utf8")), null);
  const files = Array.isArray(names) ? names.map((name) => resolve(directory, String(name))) : [];
  return files.filter((file) => pathInside(directory, file) !== null);
}

export async function writeReports(
  config: LoadedConfig,
  rows: readonly CiRow[],
  overview: Overview,
): Promise<WrittenFile[]> {
  const { reportDirectory: directory, reports } = config;
  const files: WrittenFile[] = [];
  const write = (kind: string, file: string, text: string): string | null =>
    tryWriting(`cannot write the report ${displayPath(file)}`, () => {
      makeDirectory(dirname(file));
      return saveOutput(outputIn(config, file, kind), text);
    });
  const add = (index: number | null, kind: CiReport, name: string, text: string | null): void => {
    const saved = text && write(kind, resolve(directory, name), text);
    if (saved) files.push({ index, kind, file: displayPath(saved) });
  };
  const category = categoryOfEnvironment(process.env);
  if (reports.includes("junit")) add(null, "junit", SUMMARIES.junit, await ciJunit(rows));
  if (reports.includes("sarif"))
    add(null, "sarif", SUMMARIES.sarif, ciSarif(rows, displayPath(config.file), category));
  if (reports.includes("markdown")) add(null, "markdown", SUMMARIES.markdown, ciMarkdown(rows, overview));
  for (const { index, input } of rows) {
    if (input === null || tracesOf(input.result).length === 0) continue;
    const start = join(directory, "traces", `${index + 1}-${input.run.spec.replaceAll(/[^\w.-]+/g, "-")}`);
    for (const [kind, ending] of TRACE_FILES.filter(([kind]) => reports.includes(kind)))
      for (const { file, text } of await filesOf(kind, start + ending, input)) add(index, kind, file, text);
  }
  for (const file of listedIn(directory).filter(hasContent).map(displayPath))
    if (!files.some((written) => written.file === file))
      warn(`${file} is from an earlier run, and stays until you remove it`);
  write(
    "json",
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
  { verdict, ...overview }: Overview & { readonly verdict: string },
  environment: NodeJS.ProcessEnv,
): string {
  const { GITHUB_STEP_SUMMARY: summary, GITHUB_OUTPUT: output } = environment;
  if (summary) append(summary, ciMarkdown(rows, overview, summaryRoom(summary)));
  if (output) {
    const first = foremost(rows);
    const trace = files.find(({ index }) => index === first?.index);
    // Each value must fit on one line.
    const values = {
      verdict,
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
  tryWriting(`cannot append to ${file}`, () => appendOutput(file, text));
}
