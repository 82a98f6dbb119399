/** The reports that cover all checks of a configuration: JUnit, SARIF, annotations and the Markdown summary. */

import { firstByKey, groups } from "../../base/maps.ts";
import { duration, grouped, plural } from "../../base/text/layout.ts";
import { jsonText } from "../../check/command-line/terminal.ts";
import { assumedInWords } from "../../report/assumptions.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { storedInWords } from "../../report/counts.ts";
import { type Annotation, annotationLine, annotationsOf } from "../../report/formats/github.ts";
import { escaped, fenced, markdownReport, noteParagraphs, rowText } from "../../report/formats/markdown.ts";
import {
  blocksWithin,
  bytesOf,
  cutPage,
  rowsWithin,
  SUMMARY_BYTES_MAX,
  WHY_LEFT_OUT,
} from "../../report/formats/page-size.ts";
import type { Remark } from "../../report/formats/remarks.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { categoryId, sarifDocument } from "../../report/formats/sarif.ts";
import { repositoryPath } from "../../report/source-root.ts";
import { toleratedInWords } from "../../report/text/simulation-text.ts";
import { skippingInWords } from "../../report/text/verdict-text.ts";
import {
  branchAnnotations,
  type ChangeReport,
  changeMarkdown,
  weakerAnnotations,
} from "./change/change-text.ts";
import { type CiRow, isUnfinished, verdictLabel } from "./gate-text.ts";

export async function ciJunit(rows: readonly CiRow[]): Promise<string> {
  const { junitDocument } = await import("../../report/formats/junit.ts");
  const others = rows.flatMap(({ input, name, why, good }) =>
    input === null ? [{ name, message: why ?? "", hasPassed: good === true }] : [],
  );
  return junitDocument(inputsOf(rows), others);
}

function inputsOf(rows: readonly Pick<CiRow, "input">[]): ReportInput[] {
  return rows.flatMap(({ input }) => (input === null ? [] : [input]));
}

/**
 * Combines all checks into one SARIF run, because GitHub accepts at most 20 runs and only one per category. Returns
 * null if no check has a result. Expected failures are omitted rather than marked as suppressed, since a viewer may
 * ignore that mark. Findings with equal rule, message and location are merged.
 *
 * An upload replaces the previous upload of its category, so by default each configuration has its own category.
 */
export function ciSarif(rows: readonly Pick<CiRow, "input">[], config: string, category = ""): string | null {
  const inputs = inputsOf(rows);
  const documents = inputs.map((input) => sarifDocument(input, "spec"));
  const [first] = documents;
  if (first === undefined) return null;
  const runs = documents.map((document) => document.runs[0]);
  const rules = firstByKey(
    runs.flatMap((run) => run.tool.driver.rules),
    ({ id }) => id,
  );
  const findings = runs
    .flatMap((run) => run.results)
    .filter(({ suppressions }) => suppressions === undefined);
  const results = firstByKey(findings, ({ ruleId, message, locations }) =>
    JSON.stringify([ruleId, message, locations]),
  ).map((result) => ({ ...result, ruleIndex: rules.findIndex(({ id }) => id === result.ruleId) }));
  const { properties: _properties, ...run } = first.runs[0];
  const combined = {
    ...run,
    tool: { driver: { ...run.tool.driver, rules } },
    automationDetails: {
      id: categoryId(category || categoryOf(repositoryPath(config, inputs[0]?.sourceRoot))),
      description: { text: `All checks of ${config}` },
    },
    invocations: runs.flatMap((one) => one.invocations),
    results,
  };
  return jsonText({ ...first, runs: [combined] });
}

/** Returns the default SARIF category. It includes the configuration's path, unless that is `dscheck.config.*`. */
function categoryOf(config: string): string {
  return /^dscheck\.config\.\w+$/.test(config) ? "dscheck/ci" : `dscheck/ci/${config}`;
}

const LEVELS = ["error", "warning", "notice"] as const;

/**
 * Returns GitHub annotations for all checks, and merges equal ones. GitHub shows only ten of each level. So the kinds
 * are ranked, and the first annotation of every kind comes before the second of any.
 */
export function ciAnnotations(rows: readonly CiRow[], change: ChangeReport | null = null): string {
  const ofChecks = rows.flatMap(annotationsOfRow);
  const kinds = [
    ofChecks.filter(({ level }) => level === "error"),
    change === null ? [] : weakerAnnotations(change),
    warningsAtChecks(rows, ({ fellBack }) => (fellBack === undefined ? [] : [fellBack])),
    warningsAtChecks(rows, ({ good, input }) => (good ? toleratedInWords(input!.result) : [])),
    change === null ? [] : branchAnnotations(change),
    ofChecks.filter(({ level }) => level !== "error"),
    warningsAtChecks(rows, ({ unusedAllowances }) => unusedAllowances),
  ];
  const ranked = LEVELS.flatMap((level) => {
    const lists = kinds.map((list) => list.filter((one) => one.level === level));
    return [...lists.flatMap((list) => list.slice(0, 1)), ...lists.flatMap((list) => list.slice(1))];
  });
  return groups(ranked, (one) => annotationLine({ ...one, command: null }))
    .map(([first, ...others]) => `${annotationLine(first, others.length)}\n`)
    .join("");
}

/** A check that met its expectation contributes only warnings and assumptions, and no warning that it has stopped. */
function annotationsOfRow(row: CiRow): Annotation[] {
  const { input, good, name, differences } = row;
  if (input === null) return [];
  if (isUnfinished(row)) return [atCheck(row, "error", `${name} is unfinished`, differences.join("\n"))];
  const isShown = ({ level, kind }: Remark): boolean =>
    good === false || kind === "assumed" || (level === "warning" && kind !== "stopped");
  return annotationsOf(input, isShown);
}

function warningsAtChecks(
  rows: readonly CiRow[],
  messagesOf: (row: CiRow) => readonly string[],
): Annotation[] {
  return rows
    .filter((row) => row.input !== null && !isUnfinished(row))
    .flatMap((row) => messagesOf(row).map((message) => atCheck(row, "warning", row.name, message)));
}

function atCheck(
  { at, input }: CiRow,
  level: Annotation["level"],
  title: string,
  message: string,
): Annotation {
  return { level, place: at, title, message, command: null, sourceRoot: input?.sourceRoot };
}

/** The parts of the reports of `dscheck ci` that belong to no single check. */
export interface Overview {
  /** The last line of the log. */
  readonly end: string;
  /** Null without a base revision. */
  readonly change: ChangeReport | null;
}

/** Returns the changes, a table of all checks, then each failed check with as much of its trace as fits into `bytesMax`. */
export function ciMarkdown(
  rows: readonly CiRow[],
  { end, change }: Overview,
  bytesMax = SUMMARY_BYTES_MAX,
): string {
  const listed = rowsWithin(rows, bytesMax / 4, tableRow, ({ good }) => good === false);
  const table = [
    `# dscheck: ${end}`,
    "",
    ...(change === null ? [] : changeMarkdown(change, bytesMax / 8)),
    ...rows.flatMap(({ name, fellBack }) =>
      fellBack ? [`**Warning:** ${escaped(`${name}: ${fellBack}`)}`, ""] : [],
    ),
    "| | Check | Verdict | States | Time |",
    "| --- | --- | --- | ---: | ---: |",
    ...listed.map(tableRow),
    ...leftOut(rows.length - listed.length, "more check"),
    ...rows.flatMap(({ place, unusedAllowances }) =>
      unusedAllowances.flatMap((text) => ["", escaped(`${place}: ${text}`)]),
    ),
    ...passedNotes(rows, bytesMax / 8),
  ].join("\n");
  const failed = rows.filter((row) => row.good === false && row.input !== null);
  const shown = blocksWithin(failed, bytesMax - bytesOf(table) - 1_000, failureSection);
  const others = leftOut(failed.length - shown.length, "more failed check");
  return cutPage(`${[table, ...shown, ...others.slice(1)].join("\n\n")}\n`, bytesMax);
}

function failureSection(row: CiRow, bytesMax: number): string {
  const { input, name, differences, nextSteps = [] } = row;
  const why = differences.map((text) => `- ${escaped(text)}`).join("\n");
  const steps = nextSteps.flatMap(({ text, command }) => [
    escaped(text),
    ...(command === null ? [] : [fenced([command], "sh").join("\n")]),
  ]);
  const failed = {
    title: `${name}: ${isUnfinished(row) ? "unfinished" : "FAILED"}`,
    lead: why === "" ? [] : [why],
  };
  const report = markdownReport(input!, bytesMax - bytesOf(steps.join("\n\n")), failed);
  return [report.trimEnd(), ...steps].join("\n\n");
}

/** Returns the notes on the checks that passed, each once. A failed check has a section of its own. */
function passedNotes(rows: readonly CiRow[], bytesMax: number): string[] {
  const notes = [...new Set(rows.flatMap(notesOf))];
  const shown = rowsWithin(notes, bytesMax, (text) => text);
  return [...shown.flatMap((text) => ["", text]), ...leftOut(notes.length - shown.length, "more note")];
}

function notesOf({ good, name, input, caveats = [] }: CiRow): string[] {
  if (!good || input === null) return [];
  const { assumed } = conclusionOf(input.run, input.result);
  const notes = [
    ...toleratedInWords(input.result),
    ...skippingInWords(input),
    ...caveats,
    ...assumedInWords(assumed),
  ];
  return [...noteParagraphs(input), ...notes.map((note) => escaped(`${name}: ${note}`))];
}

/** Returns a blank line and a sentence that says how many items were omitted; no lines if `count` is 0. */
function leftOut(count: number, what: string): string[] {
  if (count === 0) return [];
  return ["", `${plural(count, what)} ${count === 1 ? "is" : "are"} left out here, ${WHY_LEFT_OUT}.`];
}

function tableRow(row: CiRow): string {
  const { good, name, input, why, cached, changed } = row;
  const since = changed === false ? ", unchanged" : "";
  const cells =
    input === null
      ? [good ? "ok" : "not run", escaped(name), escaped(why ?? ""), "", ""]
      : [
          good ? "ok" : isUnfinished(row) ? "unfinished" : "**FAILED**",
          escaped(name),
          `${escaped(verdictLabel(input))}${since}`,
          input.result.reduce?.applied ? storedInWords(input.result) : grouped(input.result.states.distinct),
          cached ? "cached" : duration(input.result.seconds),
        ];
  return rowText(cells);
}
