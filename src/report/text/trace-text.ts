/** A counterexample as text: what each step did and changed, and why the property failed at the end. */

import { groups } from "../../base/maps.ts";
import { columns, hang, hangProse, plural } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import type { Itf, ItfState, TraceStep, Violation } from "../../engine/step/trace.ts";
import { broadcasts, broadcastText } from "../broadcasts.ts";
import {
  changesBesideMessages,
  isSetChange,
  itemTexts,
  type StateChange,
  staysInNetwork,
} from "../changes.ts";
import { format, listItems, MESSAGE_WORDS, mapEntries, ownerText, setMembers } from "../itf.ts";
import { afterLast } from "../lasso.ts";
import { deliveryText, isOfView } from "../library.ts";
import { nodeTables } from "../node-table.ts";
import { inNotation, library, notation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { deliveriesToStale } from "../stale-reads.ts";
import { differingStep, hasEvidence, storyOf } from "../story.ts";
import { eventText, operationText, outcomeText, timelineOf } from "../timeline.ts";
import { foldedChanges, librarySummary, stepSummary } from "./compact-step.ts";
import { deadlockRemedy } from "./deadlock-remedy.ts";
import { failureLines, legend, placeInWords } from "./headline.ts";
import { labelled } from "./labels.ts";
import { nodeTableLines } from "./node-table-text.ts";
import { readRows, unchangedRows, withReadEvents } from "./read-rows.ts";
import { idleLines, stallLines } from "./stall-text.ts";
import type { Style } from "./style.ts";
import { conjunctRows, narrowRow, stepDetails } from "./tla-rows.ts";
import type { TraceOrigin } from "./trace-origin.ts";

export interface TextOptions extends Style {
  readonly fullStates: boolean;
  /** Print only the summary at the end of the report. */
  readonly quiet?: boolean;
  /** Set if the caller prints the cause of a failure itself. */
  readonly omitsCause?: boolean;
  /** Set if a verdict names the failure. */
  readonly omitsHeadline?: boolean;
  /** Set if the values that the failure read, with their steps, stand above its cause. */
  readonly omitsWrites?: boolean;
  /** Print the commands that repeat and debug a failure, for a reader who cannot add `--verbose`. */
  readonly hasCommands?: boolean;
  /** Also print the counts for each action. */
  readonly coverage?: boolean;
  /** A sentence for each report file that the command has written. */
  readonly written?: readonly string[];
}

/** The fields of RunInfo that are needed to print a trace. */
export type TracedModel = Pick<RunInfo, "networks" | "budgets" | "meanings" | "startAfter"> &
  Partial<Pick<RunInfo, "declared">>;

const INDENT = " ".repeat(9);

/** The maximum number of rows for one step or state, and of characters for one value. */
const ROWS_MAX = 500;
const VALUE_MAX = 10_000;

/** Lays out names and values as a table, truncated to ROWS_MAX and VALUE_MAX. */
function valueRows(rows: readonly (readonly string[])[], indent: string, width: number): string[] {
  const cells = (row: readonly string[]) => (notation() === undefined ? row : narrowRow(row)).map(cutShort);
  const lines = columns(rows.slice(0, ROWS_MAX).map(cells), indent, width);
  const more = rows.length - ROWS_MAX;
  if (more > 0) lines.push(`${indent}(${plural(more, "more row")}; --report json=FILE has them all)`);
  return lines;
}

function cutShort(text: string): string {
  const more = text.length - VALUE_MAX;
  return more <= 0
    ? text
    : `${text.slice(0, VALUE_MAX)}... (${plural(more, "more character")}; --report json=FILE has the whole value)`;
}

/** Formats a counterexample. `origin` decides whether the text may call the trace a shortest one. */
export function violationLines(
  violation: Violation,
  run: TracedModel,
  options: TextOptions,
  origin: TraceOrigin = "search",
): string[] {
  return inNotation(run, () => linesOf(violation, run, options, origin));
}

function linesOf(
  violation: Violation,
  run: TracedModel,
  options: TextOptions,
  origin: TraceOrigin,
): string[] {
  const { paint, width, omitsHeadline = false } = options;
  const lines = failureLines(violation, run, options);
  if (violation.trace.length === 0) return lines;
  if (!omitsHeadline) lines.push("");
  if (run.startAfter !== undefined) {
    const given = `${plural(run.startAfter.length, "given step")}: ${run.startAfter.join(", ")}`;
    lines.push(...hang("", `The search and the trace start after ${given}.`, width));
  }
  const { ending } = violation;
  const trace = withReadEvents(violation);
  let steps = trace.map((step, at) => stepLines(step, trace[at - 1] ?? null, run, options));
  const isAbbreviated =
    options.compact === true &&
    !options.fullStates &&
    trace[0].alias === undefined &&
    steps.reduce((sum, { length }) => sum + length, 0) > TRACE_LINES_MAX;
  if (isAbbreviated) {
    const short = trace.map((step, at) => abbreviated(step, trace[at - 1] ?? null, run, options));
    const full = stepsInFull(violation, (at) => steps[at].length - short[at].length);
    steps = steps.map((rows, at) => (full.has(at) ? rows : short[at]));
  }
  const text = legend(violation, run, {
    origin,
    isAbbreviated,
    hasPlace: omitsHeadline && !endsWithReads(violation),
  });
  lines.push(...hang("", text, width).map(paint.faint), ...(omitsHeadline ? [] : [""]));
  for (const [at, rows] of steps.entries()) {
    if (ending !== undefined && at === ending.loopTo + 1)
      lines.push(...besidesSteps("the following steps repeat forever:", options));
    for (const line of rows) lines.push(line);
  }
  if (ending !== undefined) lines.push(...besidesSteps(afterLast(ending, trace.length - 1), options));
  if (violation.kind !== "scenario") lines.push("", ...whyLines(violation, run, options));
  return options.omitsCause ? lines : [...lines, ...causeLines(violation, run, options)];
}

/** The compact form abbreviates a trace that would otherwise have more lines than this. */
const TRACE_LINES_MAX = 40;

/** An abbreviated trace may use this many extra lines to print steps in full. */
const DETAIL_LINES_MAX = 14;

/** It also prints up to this many deliveries in full that left a stale value unchanged. */
const DELIVERIES_MAX = 3;

/** Chooses the steps to print in full: the first that differs or else the most important, and the next ones while they fit. */
function stepsInFull(violation: Violation, extraLines: (step: number) => number): Set<number> {
  const { trace, reads, causes = [] } = violation;
  const differing = differingStep(violation);
  // The last step comes second, as does a step that is no cause, but wrote a value that the failure read.
  const rankOf = (at: number): number => {
    const own = causes.filter(({ step }) => step === at);
    const isWriter = own.length === 0 && reads.some(({ writtenAt }) => writtenAt === at);
    return own.find(({ rank }) => rank)?.rank ?? (isWriter || at === trace.length - 1 ? 1.5 : trace.length);
  };
  const marked = trace.filter(({ relevant }) => relevant).map(({ step }) => step);
  // A deadlock or lasso has no marks. Its last steps are the most telling ones.
  const last = trace.slice(1).slice(-DETAIL_LINES_MAX);
  if (marked.length === 0) marked.push(...last.map(({ step }) => step).reverse());
  const full: number[] = [];
  let left = DETAIL_LINES_MAX;
  marked.sort((a, b) => rankOf(a) - rankOf(b));
  for (const step of new Set(differing === undefined ? marked : [differing, ...marked])) {
    if (full.length > 0 && extraLines(step) > left) continue;
    full.push(step);
    left -= extraLines(step);
  }
  // A summary omits the content of a message. With evidence, the report already names the step to look at.
  if (!hasEvidence(violation))
    full.push(
      ...deliveriesToStale(violation)
        .filter((step) => !full.includes(step))
        .slice(0, DELIVERIES_MAX),
    );
  // The initial state is worth its lines only if the spec has several.
  return new Set(trace[0].choice === null || library() !== undefined ? full : [0, ...full]);
}

/** Returns the lines of the summary, if there is one. If they begin with the values that were read, their label is "Read". */
export function causeLines(violation: Violation, run: TracedModel, options: TextOptions): string[] {
  const { width, omitsWrites = false } = options;
  const story = violation.trace.length === 0 ? [] : storyOf(violation, run, omitsWrites);
  const label = hasEvidence(violation) || omitsWrites ? "Cause" : "Read";
  return story.length === 0 ? [] : labelled(label, [story.join(" ")], width);
}

/** Formats a note between two steps, aligned with the step numbers. */
function besidesSteps(text: string, { paint, width }: TextOptions): string[] {
  return hang(`${"--".padStart(7)}  `, text, width).map(paint.strong);
}

/** Returns the marks, number and action of a step. */
function headLines(step: TraceStep, isFirst: boolean, width: number, suffix = ""): string[] {
  const mark = `${step.relevant && !isFirst ? "*" : " "}${step.fault ? "!" : " "}`;
  return hang(
    `${mark} ${String(step.step).padStart(4)}  `,
    cutShort(step.action ?? "initial state") + suffix + (notation() === undefined ? "" : stepDetails(step)),
    width,
  );
}

/** A summary with less room than this next to the action gets a line of its own. */
const SUMMARY_ROOM_MIN = 28;

/** Formats a step as its action and a summary of its effects, usually on one line. */
function abbreviated(
  step: TraceStep,
  before: TraceStep | null,
  run: TracedModel,
  options: TextOptions,
): string[] {
  const { paint, width } = options;
  const lines = headLines(step, before === null, width, deliveryText(step));
  if (before === null)
    return library() === undefined
      ? lines
      : [...lines, ...stateLines(startOfLibrary(step.state), run, width)];
  const changes = changesBesideMessages(before.state, step.state, run.networks, step).filter(
    ({ path }) => !run.budgets.includes(path),
  );
  if (library() !== undefined) {
    const summary = logLine(librarySummary(step, changes));
    if (lines.at(-1)!.length + 2 + summary.length > width)
      return [...lines, ...hang(INDENT, summary, width).map(paint.faint)];
    return summary === "" ? lines : [...lines.slice(0, -1), `${lines.at(-1)}  ${paint.faint(summary)}`];
  }
  const start = lines.at(-1)!.length + 2 + SUMMARY_ROOM_MIN <= width ? `${lines.pop()}  ` : INDENT;
  return [
    ...lines,
    (start + paint.faint(logLine(stepSummary(step, changes, width - start.length)))).trimEnd(),
  ].filter((line) => line !== "");
}

/** Returns the views of an initial state, and the texts that say which initial state it is. */
function startOfLibrary(state: ItfState): ItfState {
  return Object.fromEntries(
    Object.entries(state).filter(([name, value]) => isOfView(name) || typeof value === "string"),
  );
}

/** Formats a step and its changes. For an initial state, prints all variables. */
export function stepLines(
  step: TraceStep,
  before: TraceStep | null,
  run: TracedModel,
  options: TextOptions,
): string[] {
  const { paint, width } = options;
  const lines = headLines(step, before === null, width).map(paint.strong);
  if (before === null || step.alias !== undefined)
    return [...lines, ...stateLines(step.alias ?? step.state, run, width)];
  const { messages, changes } = effectRows(step, before, run.networks, options.compact);
  const events = (step.recorded ?? []).map(({ history, event }) => [
    "recorded",
    `${format(event)} in ${history}`,
  ]);
  lines.push(...valueRows(messages, INDENT, width), ...valueRows([...events, ...changes], INDENT, width));
  if (messages.length === 0 && changes.length === 0) lines.push(`${INDENT}(changes nothing)`);
  if (options.fullStates)
    lines.push(`${INDENT}the whole state:`, ...stateLines(step.state, run, width, `${INDENT}  `));
  return lines;
}

/**
 * Returns the table rows of a step: its messages, and its other changes. The compact form folds broadcasts and equal
 * changes. It hides the messages that `m.ignore` dropped, unless the step has no other effect.
 */
export function effectRows(
  step: TraceStep,
  before: TraceStep,
  networks: readonly string[],
  compact = false,
): { readonly messages: readonly (readonly string[])[]; readonly changes: readonly (readonly string[])[] } {
  const changes = changesBesideMessages(before.state, step.state, networks, step);
  const hidesDiscarded = compact && !step.discardsItself && changes.length + step.sent.length > 0;
  const messages = MESSAGE_WORDS.filter((word) => word !== "discarded" || !hidesDiscarded).flatMap((word) =>
    (compact ? broadcasts(step[word]) : step[word].map((one) => [one])).map((all) => {
      const stays = word === "received" && staysInNetwork(all[0], before.state, step, networks);
      return [
        word === "doubled" ? "duplicated" : word,
        `${broadcastText(all, networks)}${stays ? "  (stays in the network)" : ""}`,
      ];
    }),
  );
  const operations = (step.operations ?? []).map((event) => ["operation", eventText(event)]);
  const shown = compact ? foldedChanges(changes) : changes;
  return { messages, changes: [...operations, ...shown.map((change) => [change.path, changeText(change)])] };
}

export function changeText(change: StateChange): string {
  if (!isSetChange(change)) return `${optional(change.before)} -> ${optional(change.after)}`;
  const parts = [
    ...(change.added.length === 0 ? [] : [`+ ${itemTexts(change, "added").join(", ")}`]),
    ...(change.removed.length === 0 ? [] : [`- ${itemTexts(change, "removed").join(", ")}`]),
  ];
  return parts.join("  ");
}

function optional(value: Itf | undefined): string {
  return value === undefined ? "(none)" : format(value);
}

/**
 * Formats a full state. Nodes with equal values share a line (`server[n1, n2, n3]`). All budgets are on one line. Empty
 * mailboxes and channels are omitted.
 */
export function stateLines(state: ItfState, run: TracedModel, width: number, indent = INDENT): string[] {
  if (notation() !== undefined) return valueRows(conjunctRows(state, width - indent.length), indent, width);
  const rows: string[][] = [];
  const budgets: string[] = [];
  for (const [name, value] of Object.entries(state)) {
    const owned = mapEntries(value);
    if (run.budgets.includes(name)) budgets.push(`${name}: ${format(value)}`);
    else if (run.networks.includes(name) && owned !== null) {
      const busy = owned.filter(([, part]) => !isEmpty(part));
      rows.push(...(busy.length === 0 ? [[name, "(empty)"]] : groupedByValue(name, busy)));
    } else if (owned === null || owned.length === 0) rows.push([name, format(value)]);
    else rows.push(...groupedByValue(name, owned));
  }
  if (budgets.length > 0) rows.push(["budgets left", budgets.join(", ")]);
  return valueRows(rows, indent, width);
}

function isEmpty(part: Itf): boolean {
  return (mapEntries(part) ?? listItems(part) ?? setMembers(part))?.length === 0;
}

function groupedByValue(name: string, owned: readonly (readonly [Itf, Itf])[]): string[][] {
  const all = groups(owned, ([, value]) => format(value));
  return all.map((group) => {
    const owners = group.map(([owner]) => ownerText(owner));
    const isEveryOne = all.length === 1 && owners.length > 4;
    return [
      `${name}[${isEveryOne ? `${owners[0]}..${owners.at(-1)}` : owners.join(", ")}]`,
      format(group[0][1]),
    ];
  });
}

/** Explains the failure by its values, and then in the spec's own words. */
export function whyLines(violation: Violation, run: TracedModel, options: TextOptions): string[] {
  const { explanation } = violation;
  const values = failureValueLines(violation, run, options);
  return explanation === undefined ? values : [...values, "", ...hangProse("", explanation, options.width)];
}

/**
 * Explains the failure by the values that the property or action read. A deadlock gets the full state instead, and so
 * do a behaviour that stops, and a failed action in the verbose form.
 */
function failureValueLines(violation: Violation, run: TracedModel, options: TextOptions): string[] {
  const { kind, property, instance, trace, reads, ending } = violation;
  const { paint, width } = options;
  const lastState = (): string[] => stateLines(trace.at(-1)!.state, run, width, "  ");
  if (ending !== undefined || kind === "no-progress") return stallLines(violation, lastState, options);
  const isAction = kind === "assertion" || kind === "action-error";
  if (kind === "deadlock") {
    const why = violation.message === "" ? "No action is enabled" : "No step of the protocol has an effect";
    const heading = violation.cannotEnd
      ? "The protocol cannot finish from this state:"
      : `${why} in this state:`;
    const remedy = notation() === undefined ? hang("", deadlockRemedy(violation, run), width) : [];
    return [paint.strong(heading), ...lastState(), ...idleLines(violation, options), ...remedy];
  }
  if (isAction && (!options.compact || reads.length === 0))
    return [paint.strong("The action failed in this state:"), ...lastState()];
  if (trace.at(-1)?.operations?.some((one) => one.property === property))
    return timelineLines(violation, options);
  if (reads.length === 0) return hang("", `${property}${instance} read no part of the state.`, width);
  return readLines(violation, run, options);
}

/** The heading of the values that a property read then names its place. */
function endsWithReads({ kind, reads, trace, property }: Violation): boolean {
  const hasTimeline = trace.at(-1)?.operations?.some((one) => one.property === property);
  return (kind === "invariant" || kind === "step") && reads.length > 0 && !hasTimeline;
}

/** Shows the nodes side by side, and lists the other values that the failure read. */
function readLines(violation: Violation, { declared }: TracedModel, options: TextOptions): string[] {
  const { kind, property, instance } = violation;
  const { paint, width, compact = false } = options;
  const { tables, others } = nodeTables(violation, declared, compact);
  const place = options.omitsHeadline && endsWithReads(violation) ? placeInWords(violation) : null;
  const sides = kind === "step" ? ", before and after the last step" : "";
  const marked = place === null ? "the values marked @N, which step N wrote" : "(@N: step N wrote it)";
  const what = tables.length === 0 ? `these values${sides}` : marked;
  const form = tables.length > 0 ? "mark" : compact ? "step" : "action";
  const blocks = [
    ...tables.map((table) => nodeTableLines(table, options)),
    valueRows([...readRows({ ...violation, reads: others }, form), ...unchangedRows(violation)], "  ", width),
  ].filter((lines) => lines.length > 0);
  return [
    ...hang("", `${property}${instance}${place === null ? "" : ` (${place})`} read ${what}:`, width).map(
      paint.strong,
    ),
    ...blocks.flatMap((lines, at) => (at === 0 ? lines : ["", ...lines])),
  ];
}

/** Draws a bar for each operation of a client. If the bars do not fit the width, gives the steps as numbers. */
function timelineLines({ trace, property }: Violation, { paint, width }: TextOptions): string[] {
  const { steps, spans } = timelineOf(trace, property);
  const cell = String(steps.at(-1)).length + 1;
  const fits = steps.length * cell <= width / 2;
  const rows = spans.map(({ from, to, last }) => {
    const start = from < 0 ? "" : "[".padStart(from * cell + 1);
    const bar = start.padEnd(to * cell, "-") + (last.does === "call" ? ">" : "]");
    // An operation that timed out may still take effect.
    const drawn = last.does === "timesOut" ? bar.padEnd(steps.length * cell + 1, ".") : bar;
    const when = fits ? drawn : `${steps[from] ?? ""}..${steps[to] ?? ""}`;
    const client = `${last.possible ? "*" : " "} ${format(last.client)}`;
    return [client, when, `${operationText(last)} ${outcomeText(last)}`];
  });
  const head = ["", fits ? steps.map((step) => String(step).padEnd(cell)).join("") : "steps", ""];
  const lines = columns([head, ...rows], "", width, width);
  return [paint.strong("The operations of the clients, by step:"), ...lines];
}
