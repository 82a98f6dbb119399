/** Formats the report on a change for the log, the summary and GitHub's annotations. */

import type { Change } from "../../diff/outline/change.ts";
import type { Annotation } from "../../report/formats/github.ts";
import { escaped } from "../../report/formats/markdown.ts";
import { rowsWithin, WHY_LEFT_OUT } from "../../report/formats/page-size.ts";
import { hang, listed, plural } from "../../report/layout.ts";
import { logLine } from "../../report/printable.ts";
import type { SourceRoot } from "../../report/source-root.ts";
import type { Paint } from "../../report/text/style.ts";
import { groups } from "../../util/maps.ts";
import type { BranchCoverage } from "./branches.ts";

export interface GateChange {
  readonly revision: string;
  readonly changes: readonly Change[];
  /** Whether the gate is weaker, and that fails the run. */
  readonly isRefused: boolean;
  /** The label with which this pull request may weaken the gate; null if no label decides. */
  readonly label: string | null;
}

/** A change, with what the checks have shown about it. */
export interface ChangeReport extends GateChange {
  readonly branches: BranchCoverage;
  readonly sourceRoot: SourceRoot | undefined;
}

/** Returns a text such as `changed bound requests in restart: 2 -> 1`. */
function changeText({ change, kind, name, within, detail }: Change): string {
  const where = within.length === 0 ? "" : ` in ${listed(within)}`;
  return `${change} ${kind} ${name}${where}${detail === "" ? "" : `: ${detail}`}`;
}

/** Joins the changes that differ only in their names. */
function joined(changes: readonly Change[]): Change[] {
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
  const lines = joined(gate.changes).flatMap((change) =>
    change.isWeaker
      ? hang("WEAKER  ", changeText(change), width).map(paint.unsure)
      : hang("        ", changeText(change), width),
  );
  return [logLine(title(gate)), ...lines, ""];
}

/** Returns the words that a weaker gate adds to the last line of a run; "" if it is not weaker. */
export function weakerText({ changes, isRefused, label }: GateChange): string {
  const count = changes.filter(({ isWeaker }) => isWeaker).length;
  if (count === 0) return "";
  const failure = label === null ? ": FAILED (--fail-on-weaker)" : ": FAILED";
  return `${plural(count, "change")} may weaken the gate${isRefused ? failure : ""}`;
}

/** Returns the sentence that names the label, if a label decides about a weaker gate. */
export function labelInWords({ changes, isRefused, label }: GateChange): string[] {
  if (label === null || !changes.some(({ isWeaker }) => isWeaker)) return [];
  return [
    isRefused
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
  const items = joined(report.changes).map(
    (change) => `- ${change.isWeaker ? "**Weaker:** " : ""}${escaped(changeText(change))}`,
  );
  const shown = rowsWithin(items, bytesMax, (text) => text);
  const more = shown.length < items.length ? [`- Further changes are left out here, ${WHY_LEFT_OUT}.`] : [];
  const list = items.length === 0 ? [] : [...shown, ...more, ""];
  const warnings = branchWarnings(report).flatMap((text) => [`**Warning:** ${escaped(text)}`, ""]);
  const label = labelInWords(report).flatMap((text) => [escaped(text), ""]);
  return [`${escaped(title(report))}${items.length === 0 ? "." : ":"}`, "", ...list, ...label, ...warnings];
}

export function weakerAnnotations(report: ChangeReport): Annotation[] {
  return joined(report.changes.filter(({ isWeaker }) => isWeaker)).map((change) => ({
    level: report.isRefused ? "error" : "warning",
    place: change.location,
    title: "This change may weaken the gate",
    message: [changeText(change), ...labelInWords(report)].join("\n"),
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
