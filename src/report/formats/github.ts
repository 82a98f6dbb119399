/** GitHub Actions annotations. The runner reads them from standard output (`--report github=-`), one per line. */

import { capital, plural, truncated } from "../../base/text/layout.ts";
import { printable } from "../../base/text/printable.ts";
import type { Place } from "../../engine/step/trace.ts";
import { judgementOf } from "../conclusion.ts";
import { stepName } from "../notation.ts";
import { outcomeWords } from "../outcome.ts";
import { repositoryPath, type SourceRoot } from "../source-root.ts";
import { outcomeOf, summaryText } from "../text/summary.ts";
import { lastPlace, type Remark, remarksOf } from "./remarks.ts";
import type { ReportInput } from "./report-input.ts";

/** The runner truncates longer messages (actions/runner, ExecutionContext.cs: `_maxIssueMessageLength`). */
const MESSAGE_MAX = 4_096;

export function githubReport(input: ReportInput): string {
  const summary = summaryAnnotations(input);
  const others = annotationsOf(input, ({ kind }) => summary.length === 0 || kind !== "assumed");
  // The summary comes first, because GitHub shows only the first ten notices of a step.
  return [...summary, ...others].map((one) => `${annotationLine(one)}\n`).join("");
}

/** Returns a notice with the verdict and its limits. A run that has only failed needs none, as its errors say it all. */
function summaryAnnotations(input: ReportInput): Annotation[] {
  const { run, result, sourceRoot } = input;
  const { verdict, claimsAbsence } = judgementOf(result);
  if (!claimsAbsence && verdict !== "stopped") return [];
  const title = `${capital(outcomeWords(outcomeOf(input)))} (${run.spec})`;
  const place = { file: run.file, line: 1, column: 1 };
  return [{ level: "notice", place, title, message: summaryText(input), command: run.command, sourceRoot }];
}

export interface Annotation extends Pick<Remark, "level" | "place" | "title" | "message"> {
  /** The command that reproduces the run; null if another annotation of the same run already shows the command. */
  readonly command: string | null;
  readonly sourceRoot: SourceRoot | undefined;
}

export function annotationsOf(input: ReportInput, isShown = (_: Remark): boolean => true): Annotation[] {
  return remarksOf(input)
    .filter(isShown)
    .flatMap((remark) => annotationsFor(remark, input));
}

/** Returns an annotation located at the failed property. Adds a notice at the last action, except for a lasso. */
function annotationsFor(remark: Remark, { run, sourceRoot, gateCommand }: ReportInput): Annotation[] {
  const { level, place, message, violation } = remark;
  const title = `${remark.title} (${run.spec})`;
  const found: Annotation[] = [
    { level, place, title, message, command: gateCommand ?? run.command, sourceRoot },
  ];
  const last = violation === null || violation.ending !== undefined ? null : lastPlace(violation);
  if (last !== null && !isSame(last, place))
    found.push({
      level: "notice",
      place: last,
      title: `Last step of the counterexample: ${remark.title}`,
      message: `${stepName(violation!.trace.at(-1)!)} is the last step of the trace.`,
      command: null,
      sourceRoot,
    });
  return found;
}

/** Formats an annotation as a workflow command. `others` is the number of other runs with the same annotation. */
export function annotationLine(
  { level, place, title, message, command, sourceRoot }: Annotation,
  others = 0,
): string {
  const more = [
    ...(others > 0 ? [`Also reported by ${plural(others, "other check")}.`] : []),
    ...(command === null ? [] : [`To run this again: ${command}`]),
  ];
  // Truncate a long message rather than lose the command after it.
  const room = Math.max(0, MESSAGE_MAX - more.join("\n").length - 1);
  const shown = truncated(printable(message), room);
  return annotation(level, place, title, [shown, ...more].join("\n"), sourceRoot);
}

/** Formats a workflow command, without a line break. */
export function annotation(
  level: Remark["level"],
  { file, line, column }: Place,
  title: string,
  message: string,
  sourceRoot: SourceRoot | undefined,
): string {
  const path = escapeProperty(repositoryPath(file, sourceRoot));
  return `::${level} file=${path},line=${line},col=${column},title=${escapeProperty(title)}::${escapeMessage(message)}`;
}

/** Escapes the same characters as GitHub's own toolkit. */
function escapeMessage(text: string): string {
  return printable(text).replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function escapeProperty(text: string): string {
  return escapeMessage(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

function isSame(a: Place, b: Place): boolean {
  return a.file === b.file && a.line === b.line && a.column === b.column;
}
