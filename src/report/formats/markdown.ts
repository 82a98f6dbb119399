/**
 * A run as Markdown, for GitHub's job summary ($GITHUB_STEP_SUMMARY) or a comment. GitHub drops a summary over 1 MiB.
 * To fit, a page first omits diagrams, then initial states, then steps from the middle of a trace, each with a note.
 */

import { capital, grouped, plural } from "../../base/text/layout.ts";
import { printable } from "../../base/text/printable.ts";
import {
  type LassoLoop,
  meaningOf,
  type Place,
  type TraceStep,
  type Violation,
} from "../../engine/step/trace.ts";
import { judgementOf } from "../conclusion.ts";
import { countFacts } from "../counts.ts";
import { doubtsInWords } from "../doubts.ts";
import { afterLast, fairRows, NO_FAIR_ACTION, repeats } from "../lasso.ts";
import { inNotation, stepName } from "../notation.ts";
import { leadOf, outcomeWords, type SummaryLine, withoutRepetition } from "../outcome.ts";
import { placeOf } from "../run-info.ts";
import { repositoryPath, type SourceRoot } from "../source-root.ts";
import { storyOf } from "../story.ts";
import { propertyVerdict } from "../text/coverage-text.ts";
import { findingRows, tracesOf } from "../text/findings.ts";
import { resizedInWords } from "../text/simulation-text.ts";
import { changeSummaries, messageSummaries, readSummaries } from "../text/step-summary.ts";
import { outcomeOf, summaryOf } from "../text/summary.ts";
import { stateLines } from "../text/trace-text.ts";
import { DIAGRAM_MAX, mermaidDiagram } from "./mermaid.ts";
import { blocksWithin, bytesOf, cutPage, rowsWithin, SUMMARY_BYTES_MAX, WHY_LEFT_OUT } from "./page-size.ts";
import { shortTitle } from "./remarks.ts";
import type { ReportInput } from "./report-input.ts";

const CELL_MAX = 2_000;
/** Room reserved for the notes about omitted steps, diagrams and initial states. */
const NOTES_BYTES = 1_000;

/** A check that has failed in CI, whatever its verdict says. */
export interface FailedCheck {
  readonly title: string;
  /** The paragraphs of Markdown that follow the heading. */
  readonly lead: readonly string[];
}

export function markdownReport(
  input: ReportInput,
  bytesMax = SUMMARY_BYTES_MAX,
  failed?: FailedCheck,
): string {
  const violations = tracesOf(input.result);
  const opening = failed === undefined ? [heading(input)] : [`## ${escaped(failed.title)}`, ...failed.lead];
  const before = [...opening, head(input, bytesMax / 8, failed !== undefined), ...findingTable(input)].join(
    "\n\n",
  );
  const after = [
    propertyTable(input, bytesMax / 4),
    actionTable(input, bytesMax / 8),
    runAgain(input),
  ].filter((block) => block !== "");
  const room = bytesMax - bytesOf([before, ...after].join("\n\n")) - NOTES_BYTES;
  const shown = blocksWithin(violations, room, (violation, share) => violationBlock(violation, input, share));
  const others = leftOut(violations.length - shown.length, "more counterexample");
  return cutPage(`${[before, ...shown, ...others, ...after].join("\n\n")}\n`, bytesMax);
}

function findingTable({ result: { findings = [] } }: ReportInput): string[] {
  if (findings.length === 0) return [];
  const [titles, ...rows] = findingRows(findings);
  const cells = rows.map(([number, status, steps, ...names]) => [number, status, steps, ...names.map(code)]);
  return ["### Findings", table(titles, cells).join("\n")];
}

function leftOut(count: number, what: string): string[] {
  if (count === 0) return [];
  const [are, them] = count === 1 ? ["is", "it"] : ["are", "them all"];
  return [
    `${plural(count, what)} ${are} left out here, ${WHY_LEFT_OUT}; \`--report text=FILE\` writes ${them}.`,
  ];
}

function heading(input: ReportInput): string {
  return `## ${escaped(input.run.spec)}: ${outcomeWords(outcomeOf(input))}`;
}

function head(input: ReportInput, room: number, hasFailed: boolean): string {
  const { run, result, expected, replay } = input;
  // The expectation has a row of its own.
  const summary = summaryOf({ ...input, expected: null });
  const lead = leadOf(summary);
  const verdict = escaped(cutLine(lead));
  // A reader would take a bold "HOLDS" or "NOTHING FOUND" for a pass.
  const isMisleading = (hasFailed || expected?.met === false) && result.violations.length === 0;
  const parameters = Object.entries(run.parameters).map(([name, value]) => `${name}=${value}`);
  const rows = [
    ["Spec", `${code(run.file)}`],
    ...(parameters.length === 0 ? [] : [["Parameters", parameters.map(code).join(" ")]]),
    ...(expected === null || (hasFailed && expected.met)
      ? []
      : [["Expected", `${code(expected.outcome)}: ${expected.met ? "met" : "**not met**"}`]]),
    ...(replay === undefined ? countFacts(result) : []).map(({ label, value }) => [capital(label), value]),
    ...summaryRows(withoutRepetition(summary, lead)),
  ];
  const doubts = noteParagraphs({ run });
  const shown = rowsWithin(doubts, room, (text) => text);
  return [
    isMisleading ? verdict : `**${verdict}**`,
    "",
    ...[...shown, ...leftOut(doubts.length - shown.length, "more doubt")].flatMap((text) => [text, ""]),
    ...table(["", ""], rows),
  ].join("\n");
}

/** The lines of the summary that get paragraphs of their own, outside the table. */
const OWN_PARAGRAPHS = ["Accepted", "Warning", "Doubt"];

function summaryRows(lines: readonly SummaryLine[]): string[][] {
  return lines
    .filter(({ label }) => !OWN_PARAGRAPHS.includes(label))
    .map(({ label, text }) => [label, text.map((one) => escaped(cutLine(one))).join("<br>")]);
}

export function noteParagraphs({ run }: Pick<ReportInput, "run">): string[] {
  return doubtsInWords(run.doubts, true).map(({ label, text }) => `${label}: ${escaped(cutLine(text))}`);
}

function propertyTable({ run, result, sourceRoot }: ReportInput, room: number): string {
  if (result.properties.length === 0) return "";
  const steps = new Map(result.reached.map(({ property, steps: count }) => [property, count]));
  const { sawAll } = judgementOf(result);
  const rows = result.properties.map((property) => {
    const { name, kind: declared, verdict, isInitial } = property;
    const kind = isInitial ? "initial states only" : declared;
    const place = placeOf(name, run.declared.properties);
    const words = escaped(propertyVerdict(property, steps.get(name) ?? null, sawAll));
    const shown = verdict === "holds" && isInitial && sawAll ? "holds initially" : words;
    const loud = verdict === "violated" || (verdict === "unreached" && sawAll);
    return [
      code(name),
      kind === "step" ? "step property" : kind,
      loud ? `**${shown}**` : shown,
      escaped(run.meanings[name] ?? ""),
      place === null ? "" : placeCode(place, sourceRoot),
    ];
  });
  const good = new Set<readonly string[]>(
    rows.filter((_, at) => ["holds", "reached"].includes(result.properties[at].verdict)),
  );
  const header = ["Property", "Kind", "Verdict", "Meaning", "Location"];
  return ["### Properties", "", ...tableWithin(header, rows, room, (row) => !good.has(row))].join("\n");
}

function actionTable({ result }: ReportInput, room: number): string {
  const rows = Object.entries(result.coverage.actions).map(([name, { enabled, generated }]) => [
    code(name),
    grouped(enabled),
    grouped(generated),
  ]);
  // A reduced search does not count the states or steps of an action.
  if (rows.length === 0 || result.reduce?.applied) return "";
  const lines = tableWithin(["Action", "Enabled in states", "Steps"], rows, room);
  return collapsed("How often each action was taken", lines).join("\n");
}

function runAgain({ run, gateCommand }: ReportInput): string {
  return ["To run this again:", "", ...fenced([gateCommand ?? run.command], "sh")].join("\n");
}

function violationBlock(violation: Violation, input: ReportInput, room: number): string {
  const { run, sourceRoot } = input;
  const { trace, location, ending, explanation } = violation;
  const last = trace.length - 1;
  const story = [...storyOf(violation, run), ...resizedInWords(run, input.result)];
  const meaning = meaningOf(violation, run.meanings);
  const lines = [
    `### ${escaped(shortTitle(violation, run))}`,
    "",
    ...(meaning === "" ? [] : [escaped(meaning), ""]),
    ...(violation.message === "" ? [] : [escaped(cutLine(violation.message)), ""]),
    ...(explanation === undefined ? [] : [escaped(cutLine(explanation)), ""]),
    ...(location === null ? [] : [placeCode(location, sourceRoot), ""]),
    ...(story.length === 0 ? [] : [escaped(story.join(" ")), ""]),
  ];
  if (trace.length === 0) return lines.join("\n").trimEnd();
  const why = whyLines(violation, input.run, room / 4);
  const legend = [
    "Each step shows only the values that changed.",
    ...(trace.some(({ relevant }) => relevant)
      ? ["**\\*** marks the steps that led to the values that were read."]
      : []),
    ...(trace.some(({ fault }) => fault) ? ["**!** marks faults."] : []),
    ...(ending !== undefined && repeats(ending, last) ? ["**↻** marks the steps that repeat forever."] : []),
  ].join(" ");
  const rows = trace.map((step, at) => stepRow(step, trace[at - 1], input, at > (ending?.loopTo ?? last)));
  const after = ending === undefined ? [] : ["", `After step ${last}: ${afterLast(ending, last)}.`];
  let left = room - bytesOf([...lines, legend, ...why].join("\n")) - NOTES_BYTES;
  const stepBytes = bytesOf(rows.map(rowText).join("\n"));
  // The table of steps has priority. Another block is kept only if the block and all steps fit together, or if the
  // block needs at most a quarter of the remaining room.
  const beside = (block: readonly string[], otherwise: string): readonly string[] => {
    const bytes = bytesOf(block.join("\n"));
    if (bytes > left / 4 && bytes + stepBytes > left) return [otherwise];
    left -= bytes;
    return block;
  };
  const start = beside(
    initialState(trace[0], input),
    "The initial state does not fit in this summary; use `--report text=FILE` to see it.",
  );
  const drawn = beside(
    sequenceDiagram(violation, input),
    "The sequence diagram does not fit in this summary; use `--report mermaid=FILE` to get it.",
  );
  const kept = keep(rows, left, trace);
  return [
    ...lines,
    legend,
    "",
    ...table(["", "Step", "Action", "Messages", "Changes"], kept.rows),
    ...after,
    ...(kept.left === "" ? [] : ["", kept.left]),
    ...(why.length === 0 ? [] : ["", ...why]),
    "",
    ...start,
    "",
    ...drawn,
  ].join("\n");
}

function sequenceDiagram(violation: Violation, { run }: ReportInput): string[] {
  const diagram = mermaidDiagram(run, violation);
  if (diagram.length > DIAGRAM_MAX)
    return ["The trace is too long for a sequence diagram on GitHub; use `--report mermaid=FILE` instead."];
  return collapsed("Sequence diagram", fenced([diagram.trimEnd()], "mermaid"));
}

function initialState({ state }: TraceStep, { run }: ReportInput): string[] {
  const lines = inNotation(run, () => stateLines(state, run, 100, "")).map(cutLine);
  return collapsed("Initial state", fenced(lines));
}

function stepRow(
  step: TraceStep,
  before: TraceStep | undefined,
  { run }: ReportInput,
  isRepeated: boolean,
): string[] {
  const mark = `${step.relevant && before !== undefined ? "\\*" : ""}${step.fault ? "!" : ""}${isRepeated ? "↻" : ""}`;
  const messages = messageSummaries(step, run).map(([word, text]) => `${word} ${code(text)}`);
  const changes = changeSummaries(step, before, run).map(({ path, text }) => `${code(path)}: ${code(text)}`);
  return [
    mark === "" ? "" : `**${mark}**`,
    String(step.step),
    step.action === null ? "initial state" : code(stepName(step)),
    joined(messages),
    joined(changes),
  ];
}

/** Joins the lines of a table cell. Lines beyond the cell's size limit are only counted. */
function joined(texts: readonly string[]): string {
  let length = 0;
  const kept = texts.filter((text) => {
    length += text.length;
    return length <= CELL_MAX * 2;
  });
  return [...kept, ...(kept.length < texts.length ? [`and ${texts.length - kept.length} more`] : [])].join(
    "<br>",
  );
}

/** Drops rows from the middle until the rest fit into `room`. The first and the last rows each get half of it. */
function keep(rows: readonly (readonly string[])[], room: number, trace: readonly TraceStep[]) {
  if (rowsWithin(rows, room, rowText).length === rows.length) return { rows, left: "" };
  const first = rowsWithin(rows, room / 2, rowText).length;
  const last = rows.length - rowsWithin(rows.slice(first).reverse(), room / 2, rowText).length;
  const steps = `${trace[first].step} to ${trace[last - 1].step}`;
  return {
    rows: [...rows.slice(0, first), ["", "...", `steps ${steps} are left out`, "", ""], ...rows.slice(last)],
    left: `${plural(last - first, "step")} (${steps}) are left out here, ${WHY_LEFT_OUT}; \`--report text=FILE\` writes them all.`,
  };
}

const WHY: Partial<Record<Violation["kind"], string>> = {
  "property-error": "threw an error after reading",
  "action-error": "threw an error after reading",
  assertion: "failed an assertion after reading",
};

function whyLines(violation: Violation, run: ReportInput["run"], room: number): string[] {
  if (violation.ending !== undefined) return whyFairLines(violation.ending, room);
  const reads = readSummaries(violation, run);
  if (reads.length === 0) return [];
  const rows = reads.map(({ what, value, writtenAt }) => [
    code(what),
    code(value),
    writtenAt === 0 ? "initial value" : `step ${writtenAt}`,
  ]);
  return [
    `Why: ${code(violation.property + violation.instance)} ${WHY[violation.kind] ?? "is false for"} these values:`,
    "",
    ...tableWithin(["Value", "", "Written"], rows, room),
  ];
}

function whyFairLines(ending: LassoLoop, room: number): string[] {
  const rows = fairRows(ending).map(({ who, why }) => [code(who), why]);
  if (rows.length === 0) return [`Why this behaviour is fair: ${NO_FAIR_ACTION}.`];
  return ["Why this behaviour is fair:", "", ...tableWithin(["Fair action", ""], rows, room)];
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return [rowText(header), rowText(header.map(() => "---")), ...rows.map(rowText)];
}

/** Returns a table with as many rows as fit, preferring the rows for which `matters` is true. */
function tableWithin(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  room: number,
  matters?: (row: readonly string[]) => boolean,
): string[] {
  const kept = rowsWithin(rows, room, rowText, matters);
  const others = leftOut(rows.length - kept.length, "more row");
  return [...table(header, kept), ...(others.length === 0 ? [] : ["", ...others])];
}

export function rowText(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}

function cutLine(text: string): string {
  return text.length <= CELL_MAX ? text : `${text.slice(0, CELL_MAX)}… (${grouped(text.length)} characters)`;
}

/** Formats a value as code, so that it cannot contain markup, mention a user, or end a table cell. */
function code(text: string): string {
  return `<code>${escaped(cutLine(text))}</code>`;
}

function placeCode({ file, line }: Place, sourceRoot: SourceRoot | undefined): string {
  return code(`${repositoryPath(file, sourceRoot)}:${line}`);
}

/** Replaces each character that is special in Markdown or HTML by its numeric entity. */
export function escaped(text: string): string {
  return printable(text)
    .replaceAll(/\s+/g, " ")
    .replaceAll(/[&<>|`*_[\]~#@\\$!]/g, (char) => `&#${char.codePointAt(0)};`);
}

/** Returns a code block. Its fence is longer than any sequence of backticks in `lines`. */
export function fenced(lines: readonly string[], language = ""): string[] {
  const longest = Math.max(2, ...(lines.join("\n").match(/`+/g) ?? []).map(({ length }) => length));
  const fence = "`".repeat(longest + 1);
  return [fence + language, ...lines, fence];
}

function collapsed(summary: string, lines: readonly string[]): string[] {
  return [`<details><summary>${summary}</summary>`, "", ...lines, "", "</details>"];
}
