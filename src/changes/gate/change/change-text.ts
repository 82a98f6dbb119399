/** Formats the report on a change for the log, the summary and GitHub's annotations. */

import { groups } from "../../../base/maps.ts";
import { hang, listed, plural } from "../../../base/text/layout.ts";
import { inLine, logLine } from "../../../base/text/printable.ts";
import type { Annotation } from "../../../report/formats/github.ts";
import { escaped } from "../../../report/formats/markdown.ts";
import { rowsWithin, WHY_LEFT_OUT } from "../../../report/formats/page-size.ts";
import type { SourceRoot } from "../../../report/source-root.ts";
import type { Paint } from "../../../report/text/style.ts";
import { MISTAKE, type OutlineChange } from "../../diff/outline/change.ts";
import { countsInWords, type MutantCounts } from "../mistakes/counts.ts";
import type { BranchCoverage } from "./branches.ts";

export interface GateChange {
  readonly revision: string;
  readonly changes: readonly OutlineChange[];
  /** Whether a weaker gate fails the run. */
  readonly fails: boolean;
  /** The label with which this pull request may weaken the gate; null if no label decides. */
  readonly label: string | null;
}

export function isRefused({ changes, fails }: GateChange): boolean {
  return fails && changes.some(({ isWeaker }) => isWeaker);
}

/** A change, with what the checks have shown about it. */
export interface ChangeReport extends GateChange {
  readonly branches: BranchCoverage;
  readonly mutants: readonly MutantCounts[];
  readonly sourceRoot: SourceRoot | undefined;
}

/** Returns a text such as `changed bound requests in restart: 2 -> 1`. */
function changeText({ change, kind, name, within, detail, evidence }: OutlineChange): string {
  if (kind === MISTAKE) return evidence!;
  const where = within.length === 0 ? "" : ` in ${listed(within)}`;
  const text = `${change} ${kind} ${name}${where}${detail === "" ? "" : `: ${detail}`}`;
  return evidence === undefined ? text : `${text}. ${evidence}`;
}

/** Returns the edit of a lost mistake and its commands. These lines must not be wrapped. */
function mistakeLines({ mistake }: OutlineChange): string[] {
  if (mistake === undefined) return [];
  const { file, line, before, after, commands, baseCommands } = mistake;
  const edit = [...before.map((text) => `- ${text}`), ...after.map((text) => `+ ${text}`)];
  const indented = (lines: readonly string[]): string[] => lines.map((text) => `  ${inLine(text)}`);
  return [
    inLine(`${file}:${line}`),
    ...indented(edit),
    "To see that it passes now:",
    ...indented(commands),
    "To see that it fails in the base:",
    ...indented(baseCommands),
  ];
}

/** Joins the changes that differ only in their names. */
function joined(changes: readonly OutlineChange[]): OutlineChange[] {
  return groups(changes, ({ name: _name, location: _location, ...same }) => JSON.stringify(same)).map(
    (same) => ({ ...same[0], name: same.map(({ name }) => name).join(", ") }),
  );
}

function title({ revision, changes }: GateChange): string {
  return changes.length === 0
    ? `No property, action, check or bound has changed since ${revision}`
    : `Changes since ${revision}`;
}

export function changeLines(gate: GateChange, paint: Paint, width: number): string[] {
  return [logLine(title(gate)), ...listOf(gate.changes, paint, width), ""];
}

/** Returns the lines that follow the checks: how many mistakes they still catch, and the changes that needed a search. */
export function judgedLines(
  { revision, mutants }: ChangeReport,
  judged: readonly OutlineChange[],
  paint: Paint,
  width: number,
): string[] {
  const counts = mutants.flatMap((one) => hang("", countsInWords(one, revision), width).map(logLine));
  const lines = [...counts, ...listOf(judged, paint, width)];
  return lines.length === 0 ? [] : ["", ...lines, ""];
}

const INDENT = "        ";

function listOf(changes: readonly OutlineChange[], paint: Paint, width: number): string[] {
  return joined(changes).flatMap((change) => {
    const text = hang(change.isWeaker ? "WEAKER  " : INDENT, changeText(change), width);
    const details = mistakeLines(change).map((line) => INDENT + logLine(line));
    return [...(change.isWeaker ? text.map(paint.unsure) : text), ...details];
  });
}

/** Returns the words that a weaker gate adds to the last line of a run; "" if it is not weaker. */
export function weakerText({ changes, fails, label }: GateChange): string {
  const count = changes.filter(({ isWeaker }) => isWeaker).length;
  if (count === 0) return "";
  const failure = label === null ? ": FAILED (--fail-on-weaker)" : ": FAILED";
  return `${plural(count, "change")} may weaken the gate${fails ? failure : ""}`;
}

/** Returns the sentence that names the label, if a label decides about a weaker gate. */
export function labelInWords({ changes, fails, label }: GateChange): string[] {
  if (label === null || !changes.some(({ isWeaker }) => isWeaker)) return [];
  return [
    fails
      ? `To accept a weaker gate, add the label "${label}" to the pull request.`
      : `The label "${label}" accepts a weaker gate.`,
  ];
}

const TO_RUN_BRANCH = "Raise a bound, or add a check with the fault or parameter that this code needs.";

function notRunText(notRun: BranchCoverage["notRun"]): string {
  const places = [...new Set(notRun.map(({ file, line }) => `${file}:${line}`))];
  return `No check ran the changed code at ${listed(places)}. ${TO_RUN_BRANCH}`;
}

export function branchWarnings({ branches: { notRun, unmeasured } }: ChangeReport): string[] {
  const warnings = notRun.length === 0 ? [] : [notRunText(notRun)];
  if (unmeasured.length > 0)
    warnings.push(
      `The changed code that ran is unknown for ${listed(unmeasured)}, because an earlier run did some of the work. To measure it, add --no-cache.`,
    );
  return warnings;
}

export function changeMarkdown(report: ChangeReport, bytesMax: number): string[] {
  const items = joined(report.changes).map((change) => {
    const item = `- ${change.isWeaker ? "**Weaker:** " : ""}${escaped(changeText(change))}`;
    // An indented block of code needs no fence, which the spec's text could close.
    const code = mistakeLines(change).map((line) => `      ${line}`);
    return code.length === 0 ? item : [item, "", ...code, ""].join("\n");
  });
  const counts = report.mutants.flatMap((one) => [escaped(countsInWords(one, report.revision)), ""]);
  const shown = rowsWithin(items, bytesMax, (text) => text);
  const more = shown.length < items.length ? [`- Further changes are left out here, ${WHY_LEFT_OUT}.`] : [];
  const list = items.length === 0 ? [] : [...shown, ...more, ""];
  const warnings = branchWarnings(report).flatMap((text) => [`**Warning:** ${escaped(text)}`, ""]);
  const label = labelInWords(report).flatMap((text) => [escaped(text), ""]);
  return [
    `${escaped(title(report))}${items.length === 0 ? "." : ":"}`,
    "",
    ...list,
    ...counts,
    ...label,
    ...warnings,
  ];
}

export function weakerAnnotations(report: ChangeReport): Annotation[] {
  return joined(report.changes.filter(({ isWeaker }) => isWeaker)).map((change) => ({
    level: report.fails ? "error" : "warning",
    place: change.location,
    title: "This change may weaken the gate",
    message: [changeText(change), ...mistakeLines(change), ...labelInWords(report)].join("\n"),
    command: null,
    sourceRoot: report.sourceRoot,
  }));
}

/** All branches share one annotation, which stands at the first of them. */
export function branchAnnotations({ branches: { notRun }, sourceRoot }: ChangeReport): Annotation[] {
  if (notRun.length === 0) return [];
  const title = "No check ran this changed code";
  return [
    { level: "warning", place: notRun[0], title, message: notRunText(notRun), command: null, sourceRoot },
  ];
}
