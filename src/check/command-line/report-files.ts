/**
 * `--report KIND=FILE`: validates the targets and writes the reports. FILE may be `-` if that kind of report is a
 * single file. The report is then printed to standard output, after the command's own text.
 */

import { dirname, relative, resolve } from "node:path";
import { orElse, wrongOption } from "../../base/errors.ts";
import { hasContent, type Output, removeReport } from "../../base/files/outputs.ts";
import { isSamePath, slashed } from "../../base/os/paths.ts";
import { statOf } from "../../base/os/stat.ts";
import type { ReportFile } from "../../report/formats/kinds.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SourceRoot } from "../../report/source-root.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { pathOfRead } from "../load/data-files.ts";
import type { CommandArguments } from "./arguments.ts";
import { expectWritable, inputsAtRisk, numberedFiles, outputOf, saveOutput } from "./output-files.ts";
import { warn } from "./terminal.ts";
import { noteUnwritten, tryWriting } from "./unwritten.ts";

export interface Target {
  readonly kind: string;
  readonly file: string;
  /** The files that the command reads, as far as the report could replace them. */
  readonly inputs: readonly string[];
  /** Set if passing walks are written in this format. A missing counterexample is then no news. */
  readonly hasWalks?: true;
}

const STANDARD_OUTPUT = "-";

const WALK_KINDS = ["itf", "script"];

/** Parses the --report options. Rejects an unusable path now, not after hours of search. */
export async function reportTargets(given: CommandArguments): Promise<Target[]> {
  const { values } = given;
  const { REPORT_KINDS } = await import("../../report/formats/kinds.ts");
  const kinds = Object.keys(REPORT_KINDS);
  const texts = values.get("report") ?? [];
  const files = texts.map((text) => text.slice(text.indexOf("=") + 1));
  const numbered = files.flatMap((file) => [...numberedFiles(file, ""), ...numberedFiles(file, "walk-")]);
  const inputs = await inputsAtRisk(given, [...files, ...numbered]);
  const targets = texts.map((text): Target => {
    if (text === "json" || text === "json=")
      throw wrongOption(
        "--report json needs a file, as in json=report.json; to print JSON, give --format json",
      );
    const at = text.indexOf("=");
    const [kind, file] = [text.slice(0, at), text.slice(at + 1)];
    if (at <= 0 || file === "")
      throw wrongOption(`--report ${text}: expected KIND=FILE, such as json=report.json`);
    if (!kinds.includes(kind))
      throw wrongOption(`--report: unknown kind ${JSON.stringify(kind)}${didYouMean(kind, kinds)}`);
    if (file === STANDARD_OUTPUT) return standardOutput(kind, REPORT_KINDS[kind].of, values);
    checkOutput(`--report ${text}`, outputOf(kind, file, inputs));
    if (!values.has("walks") || !WALK_KINDS.includes(kind)) return { kind, file, inputs };
    for (const walk of numberedFiles(file, "walk-")) expectWritable(walk, { file: walk, inputs });
    return { kind, file, inputs, hasWalks: true };
  });
  const repeated = targets.findIndex(({ file }, at) =>
    targets.slice(0, at).some((earlier) => isSamePath(earlier.file, file)),
  );
  if (repeated >= 0) throw wrongOption(`--report: ${targets[repeated].file} is given twice`);
  return targets;
}

/** Throws a UserError, whose message starts with `option`, if the output cannot be written. */
export function checkOutput(option: string, output: Output): void {
  const { file } = output;
  if (statOf(dirname(resolve(file)))?.isDirectory() !== true)
    throw wrongOption(`${option}: the directory ${dirname(file)} does not exist`);
  if (statOf(file)?.isDirectory() === true) throw wrongOption(`${option}: ${file} is a directory`);
  expectWritable(option, output);
}

/** Throws a UserError if a target is not of one of the `kinds` that `command` can write. */
export function expectKinds(targets: readonly Target[], kinds: readonly string[], command: string): void {
  for (const { kind, file } of targets)
    if (!kinds.includes(kind))
      throw wrongOption(
        `--report ${kind}=${file}: ${command} does not support this format; use one of ${kinds.join(", ")}${kind === "json" ? ", or use --format json" : ""}`,
      );
}

/** For a command that writes no report if it fails. Empties its earlier reports, which could be mistaken for its result. */
export async function emptiedTargets(
  given: CommandArguments,
  kinds: readonly string[],
  command: string,
): Promise<Target[]> {
  const targets = await reportTargets(given);
  expectKinds(targets, kinds, command);
  writeTexts(
    targets.filter(({ file }) => hasContent(file)),
    () => "",
  );
  return targets;
}

function standardOutput(kind: string, of: "run" | "trace", values: CommandArguments["values"]): Target {
  if (of === "trace")
    throw wrongOption(
      `--report ${kind}=-: ${kind} writes one file for each counterexample, so it cannot use standard output; give a file name`,
    );
  if (values.get("format")?.includes("json") === true)
    throw wrongOption(
      `--report ${kind}=- and --format json cannot both use standard output; write the report to a file`,
    );
  return { kind, file: STANDARD_OUTPUT, inputs: [] };
}

/** Writes the report files. Returns the reports for standard output, which the caller must print last. */
export async function writeReports(
  targets: readonly Target[],
  given: ReportInput,
  announce = onTerminal,
): Promise<string> {
  const input = inEnvironment(given);
  let printed = "";
  for (const target of targets.map((one) => withDataFiles(one, input)))
    for (const written of await filesOf(target.kind, target.file, input))
      if (target.file === STANDARD_OUTPUT) printed += written.text ?? "";
      else writeReport(target, written, announce);
  return printed;
}

/** Returns the files of a report; none if it cannot be formatted, for example because it is too long for a string. */
export async function filesOf(
  kind: string,
  file: string,
  input: ReportInput,
  earlier = 0,
): Promise<ReportFile[]> {
  const { REPORT_KINDS, reportFiles } = await import("../../report/formats/kinds.ts");
  return reportFiles(REPORT_KINDS[kind], file, input, specFrom(input), earlier).catch((error) => {
    noteUnwritten(`cannot write the report ${file}`, error);
    return [];
  });
}

/** A TLA+ spec may compute the names of its data files, so some inputs are known only after the search. */
export function withDataFiles(target: Target, { run, variablesRead = [] }: ReportInput): Target {
  const read = variablesRead.flatMap(([name]) => pathOfRead(name, run.file) ?? []);
  return { ...target, inputs: [...target.inputs, ...read] };
}

/** Adds the settings that a CI system gives in the environment. */
export function inEnvironment(input: ReportInput): ReportInput {
  return { ...input, sourceRoot: sourceRoot(), category: categoryOfEnvironment(process.env) };
}

/** Like `writeReports`, for a command that has its own formats. */
export function writeTexts(targets: readonly Target[], textOf: (kind: string) => string): string {
  let printed = "";
  for (const target of targets)
    if (target.file === STANDARD_OUTPUT) printed += textOf(target.kind);
    else writeReport(target, { file: target.file, text: textOf(target.kind) });
  return printed;
}

/** Returns a function that takes an output file, and returns the path from that file's directory to the spec. */
export function specFrom({ run }: { readonly run: Pick<RunInfo, "file"> }): (file: string) => string {
  return (file) => {
    const path = slashed(relative(dirname(resolve(file)), resolve(run.file)));
    return /^\.{0,2}\//.test(path) || /^[A-Za-z]:/.test(path) ? path : `././${path}`;
  };
}

/** Returns GitHub's workspace, if set. GitHub expects paths relative to the workspace, not the working directory. */
export function sourceRoot(): SourceRoot | undefined {
  const { GITHUB_WORKSPACE: root } = process.env;
  return root === undefined || root === "" ? undefined : { root: resolve(root), directory: process.cwd() };
}

/** Returns the category for GitHub code scanning. Each CI job sets its own, so it is read from the environment. */
export function categoryOfEnvironment({ DSCHECK_CATEGORY: category }: NodeJS.ProcessEnv): string | undefined {
  return category === "" ? undefined : category;
}

/** A script may treat any text on standard error as a failure. */
function onTerminal(sentence: string): void {
  if (process.stderr.isTTY) warn(sentence);
}

/** Never throws; see unwritten.ts. */
export function writeReport(target: Target, { file, text }: ReportFile, announce = onTerminal): void {
  const { kind, inputs, hasWalks } = target;
  const output = outputOf(kind, file, inputs);
  const kept = orElse(() => hasContent(file), false) ? ", so it is still that of an earlier run" : "";
  tryWriting(`cannot write the report ${file}${kept}`, () => {
    if (text !== null) {
      const saved = saveOutput(output, text);
      if (text !== "") announce(`Wrote the ${kind} report to ${saved}`);
      return;
    }
    // The trace of an earlier run could be mistaken for this run's. A scenario or a test stays, so the report must say that.
    removeReport(output);
    const stale = hasContent(file) ? "; the existing file is not from this run, and stays unchanged" : "";
    if (!hasWalks) warn(`there is no counterexample, so ${file} (${kind}) was not written${stale}`);
  });
}
