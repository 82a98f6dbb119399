/**
 * Writes the report files of `dscheck ci`, and the annotations, job summary and step outputs for GitHub. Each run lists
 * its files in files.json. The next run deletes them, so that an old trace is not mistaken for a new one.
 */

import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { orElse } from "../../check/errors.ts";
import { displayPath, pathInside, slashed } from "../../check/paths.ts";
import { REPORT_KINDS, reportFiles } from "../../report/formats/kinds.ts";
import { GITHUB_SUMMARY_BYTES_MAX, SUMMARY_BYTES_MAX } from "../../report/formats/page-size.ts";
import { categoryOfEnvironment, specFrom } from "../check/report-files.ts";
import { attempt } from "../files.ts";
import { ciAnnotations, ciJunit, ciMarkdown, ciSarif } from "./ci-documents.ts";
import { type CiRow, foremost, overallVerdict, type WrittenFile } from "./ci-text.ts";
import type { CiReport } from "./config.ts";
import type { LoadedConfig } from "./load-config.ts";
import { isCacheable } from "./result-cache.ts";

const LIST = "files.json";

/** The reports that are written for each check that has a counterexample. */
const TRACE_FILES: readonly (readonly [kind: CiReport, ending: string])[] = [
  ["html", ".html"],
  ["itf", ".itf.json"],
  ["scenario", ".yaml"],
];

export class ReportDirectory {
  readonly #directory: string;
  readonly #reports: ReadonlySet<CiReport>;
  readonly #config: string;
  readonly #category: string | undefined;
  readonly #files: WrittenFile[] = [];

  /** Creates the directory and removes the files of the previous run. */
  constructor({ reportDirectory, reports, file }: LoadedConfig, environment: NodeJS.ProcessEnv) {
    this.#category = categoryOfEnvironment(environment);
    this.#directory = reportDirectory;
    this.#reports = new Set(reports);
    this.#config = displayPath(file);
    this.#try(() => {
      mkdirSync(reportDirectory, { recursive: true });
      for (const old of this.#listed()) rmSync(old, { force: true });
    });
  }

  async write(rows: readonly CiRow[], end: string): Promise<readonly WrittenFile[]> {
    const wants = (report: CiReport): boolean => this.#reports.has(report);
    if (wants("junit")) this.#write(null, "junit", "junit.xml", await ciJunit(rows));
    const sarif = wants("sarif") ? ciSarif(rows, this.#config, this.#category) : null;
    if (sarif !== null) this.#write(null, "sarif", "results.sarif", sarif);
    if (wants("markdown")) this.#write(null, "markdown", "summary.md", ciMarkdown(rows, end));
    for (const row of rows) await this.#traces(row);
    const names = this.#files.map(({ file }) => slashed(relative(this.#directory, resolve(file))));
    this.#try(() => writeFileSync(join(this.#directory, LIST), `${JSON.stringify(names, null, 2)}\n`));
    return this.#files;
  }

  async #traces({ index, input }: CiRow): Promise<void> {
    if (input === null || input.result.violations.length === 0) return;
    const name = `${index + 1}-${input.run.spec.replaceAll(/[^\w.-]+/g, "-")}`;
    for (const [kind, ending] of TRACE_FILES) {
      if (!this.#reports.has(kind)) continue;
      const at = join(this.#directory, "traces", `${name}${ending}`);
      for (const { file, text } of await reportFiles(REPORT_KINDS[kind], at, input, specFrom(input)))
        if (text !== null) this.#write(index, kind, relative(this.#directory, file), text);
    }
  }

  #write(index: number | null, kind: string, name: string, text: string): void {
    const file = join(this.#directory, name);
    this.#try(() => {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    });
    this.#files.push({ index, kind, file: displayPath(file) });
  }

  /** Returns the files that the previous run listed, ignoring any path outside the directory. */
  #listed(): string[] {
    const list = join(this.#directory, LIST);
    if (!existsSync(list)) return [];
    const names = listIn(readFileSync(list, "utf8"));
    return names
      .map((name) => resolve(this.#directory, String(name)))
      .filter((file) => pathInside(this.#directory, file) !== null);
  }

  #try(work: () => void): void {
    attempt(`cannot write reports to ${displayPath(this.#directory)}`, work);
  }
}

/** Parses the list of files. Returns no names if it is truncated, for example by a full disk. */
function listIn(text: string): readonly unknown[] {
  const names: unknown = orElse(() => JSON.parse(text), null);
  return Array.isArray(names) ? names : [];
}

export function isOnGithub(environment: NodeJS.ProcessEnv): boolean {
  return environment.GITHUB_ACTIONS === "true";
}

/** Appends GitHub's job summary and step outputs. Returns the annotations, which the caller prints. */
export function reportToGithub(
  rows: readonly CiRow[],
  files: readonly WrittenFile[],
  directory: string,
  end: string,
  environment: NodeJS.ProcessEnv,
): string {
  const { GITHUB_STEP_SUMMARY: summary, GITHUB_OUTPUT: output } = environment;
  if (summary) append(summary, ciMarkdown(rows, end, summaryRoom(summary)));
  if (output) {
    const values = { ...outputsOf(rows, files), complete: isComplete(rows), reports: displayPath(directory) };
    append(
      output,
      Object.entries(values)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(""),
    );
  }
  return isOnGithub(environment) ? ciAnnotations(rows) : "";
}

/** Returns the bytes left for the job summary. Earlier commands of the same step count against GitHub's limit too. */
function summaryRoom(file: string): number {
  const { size } = statSync(file, { throwIfNoEntry: false }) ?? { size: 0 };
  return Math.min(SUMMARY_BYTES_MAX, GITHUB_SUMMARY_BYTES_MAX - size);
}

/**
 * Whether every check finished or was expected to stop. Only then may the SARIF file be uploaded, because code scanning
 * marks a finding as fixed when the next upload lacks it.
 */
function isComplete(rows: readonly CiRow[]): boolean {
  return rows.every(({ good, input }) => input !== null && (good === true || isCacheable(input)));
}

/** Returns the step outputs. Each value must fit on one line. */
function outputsOf(
  rows: readonly CiRow[],
  files: readonly WrittenFile[],
): { readonly verdict: string; readonly states: number; readonly trace: string } {
  const first = foremost(rows);
  const traces = files.filter(({ index }) => first !== null && index === first.index);
  return {
    verdict: overallVerdict(rows),
    states: rows.reduce((sum, { input }) => sum + (input?.result.states.distinct ?? 0), 0),
    trace: traces[0]?.file.replaceAll(/[\r\n]/g, " ") ?? "",
  };
}

function append(file: string, text: string): void {
  attempt(`cannot append to ${file}`, () => appendFileSync(file, text));
}
