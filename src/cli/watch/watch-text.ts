/**
 * The text that `--watch` prints after a save: new or changed counterexamples first, then one line for each difference
 * from the previous run, or a single line if there is none. Time, memory and line numbers are ignored.
 */

import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { changedPairs } from "../../diff/paired.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { queuedOf, setsInWords } from "../../report/counts.ts";
import type { CheckReport, ReportedViolation } from "../../report/formats/json.ts";
import { columns, grouped, hang, plural } from "../../report/layout.ts";
import { noteFields } from "../../report/notes.ts";
import { boundsInWords, coverageInWords } from "../../report/text/coverage-text.ts";
import { noteLines } from "../../report/text/notes-text.ts";
import { type TextOptions, violationLines } from "../../report/text/trace-text.ts";
import { typesLines } from "../../report/text/types-text.ts";
import { verdictInWords } from "../../report/text/verdict-text.ts";
import { warningText } from "../../report/warnings.ts";

export function differenceText(before: CheckReport, after: FinishedRun, options: TextOptions): string {
  const { run, result, report } = after;
  const { isPass, label } = conclusionOf(run, result);
  const rows = differences(before, report);
  const remarks = [
    ...noteLines(noteFields(run.notes, run.notePolicy), run.notePolicy, options),
    ...typesLines(run.types, options),
  ];
  if (rows.length === 0) return [`No difference: ${inShort(label, report)}.`, ...remarks, ""].join("\n");
  const { paint, width } = options;
  const colour = isPass ? paint.good : label === "stopped" ? paint.unsure : paint.bad;
  const isChanged = (one: ReportedViolation): boolean => !isSame(earlier(one, before), one);
  const blocks = result.violations
    .filter((_, at) => !options.quiet && isChanged(report.violations[at]))
    .map((violation) => violationLines(violation, run, options));
  const verdict = hang("Verdict   ", verdictInWords(run, result), width).map(colour);
  const row = (label: string, texts: readonly string[]): string[] =>
    texts.flatMap((text) => hang(label.padEnd(10), text, width));
  blocks.push(columns(rows, "", width), [
    ...row("Warning", report.warnings.map(warningText)).map(paint.unsure),
    ...verdict,
    ...remarks,
    ...row("Bounds", report.verdict === "holds-within" ? boundsInWords(run, result, true) : []),
    ...row("Coverage", coverageInWords(run, result, true)),
    `States    ${counts(report)}`,
  ]);
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function counts({ states, reduce }: CheckReport): string {
  if (reduce?.sets !== undefined) return `sets of states: ${setsInWords(reduce.sets)}`;
  return `${grouped(states.generated)} generated, ${grouped(states.distinct)} distinct, depth ${grouped(states.depth)}`;
}

function inShort(label: string, report: CheckReport): string {
  const names = [...new Set(report.violations.map(({ property }) => property))].join(", ");
  return `${label}${names === "" ? "" : `: ${names}`}; ${counts(report)}`;
}

/** Returns one row for each difference: the item that changed, and how it changed. */
export function differences(before: CheckReport, after: CheckReport): string[][] {
  const changed = (prefix: string, factsOf: (report: CheckReport) => Record<string, unknown>): string[][] =>
    changedPairs([before, after], (report) => Object.entries(factsOf(report))).map((pair) => [
      prefix + pair.name,
      `${shown(pair.old)} -> ${shown(pair.new)}`,
    ]);
  return [
    ...changed("", ({ spec, verdict }) => ({ spec, verdict })),
    ...changed("", ({ types }) => ({ "type errors": types?.mistakes.length })),
    ...changed("", ({ notes = [] }) => ({ notes: notes.length })),
    ...changed("parameter ", ({ parameters }) => parameters),
    ...changed("", ({ symmetry }) => ({ symmetry: symmetry.join(", ") })),
    ...changed("", ({ states: { generated, distinct, depth } }) => ({ generated, distinct, depth })),
    ...changed("", ({ reduce }) => ({ "sets of states": reduce?.sets?.stored })),
    ...changed("", propertyVerdicts),
    ...actionRows(before, after),
    ...changed("bound ", ({ bounds }) =>
      Object.fromEntries(bounds.map(({ name, hit }) => [name, hit ? "reached" : "not reached"])),
    ),
    ...after.violations.flatMap((violation) => violationRows(earlier(violation, before), violation)),
    ...changed("", ({ error, stopped }) => ({ error: error?.message, "stopped by": stopped?.by })),
  ];
}

function propertyVerdicts({ properties, reached }: CheckReport): Record<string, string> {
  return Object.fromEntries(
    properties.map(({ name, verdict }) => {
      const steps = reached.findLast(({ property }) => property === name)?.steps ?? null;
      return [
        name,
        verdict === "reached" && steps !== null ? `reached in ${plural(steps, "step")}` : verdict,
      ];
    }),
  );
}

function actionRows(before: CheckReport, after: CheckReport): string[][] {
  const enabledOf = ({ coverage }: CheckReport) =>
    Object.entries(coverage.actions).map(([name, { enabled }]) => [name, enabled] as const);
  // A search that stopped early may not have reached a state that enables the action, so the row says "so far".
  const soFar = queuedOf(after) === 0 ? "" : " so far";
  return changedPairs([before, after], enabledOf).flatMap(({ name, old: was, new: is }) => {
    if (was === null) return [[`action ${name}`, is === 0 ? "new; never enabled" : "new"]];
    if (is === null) return [[`action ${name}`, "removed"]];
    if (was === 0 && is > 0) return [[`action ${name}`, "never enabled -> enabled"]];
    return was > 0 && is === 0 ? [[`action ${name}`, `enabled -> never enabled${soFar}`]] : [];
  });
}

function violationRows(was: ReportedViolation | undefined, is: ReportedViolation): string[][] {
  if (isSame(was, is)) return [];
  const change = was === undefined ? "new:" : `changed: ${was.steps} ->`;
  return [[`counterexample to ${is.property}${is.instance}`, `${change} ${plural(is.steps, "step")}`]];
}

/** Returns the violation of the same property instance in an earlier report. */
function earlier({ kind, property, instance }: ReportedViolation, { violations }: CheckReport) {
  return violations.findLast(
    (one) => one.kind === kind && one.property === property && one.instance === instance,
  );
}

/** Whether two violations have the same trace and message. Their source locations are ignored. */
function isSame(before: ReportedViolation | undefined, after: ReportedViolation): boolean {
  const contentOf = ({ message, trace }: ReportedViolation): string => JSON.stringify([message, trace]);
  return before !== undefined && contentOf(before) === contentOf(after);
}

function shown(value: unknown): string {
  if (value === null || value === "") return "none";
  return typeof value === "number" ? grouped(value) : String(value);
}
