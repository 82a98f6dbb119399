/** A counterexample as text: what each step did and changed, and why the property failed at the end. */
import type {
  Ending,
  Itf,
  ItfState,
  ReadValue,
  TraceMessage,
  TraceStep,
  Violation,
} from "../../walk/trace.ts";
import { type Change, changesBesideMessages, isSetChange, itemTexts, staysInNetwork } from "../changes.ts";
import {
  format,
  formatMessage,
  listItems,
  MESSAGE_WORDS,
  mapEntries,
  ownerText,
  setMembers,
} from "../itf.ts";
import { afterLast, fairRows, loopText, NOTHING_MUST_HAPPEN, repeats } from "../lasso.ts";
import { capital, columns, hang, hangProse, listed, plural } from "../layout.ts";
import { inNotation, notation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { storyOf } from "../story.ts";
import type { Paint } from "./style.ts";
import { conjunctRows, narrowRow } from "./tla-rows.ts";

export interface TextOptions {
  readonly paint: Paint;
  readonly width: number;
  readonly fullStates: boolean;
  /** Print only the summary at the end of the report. */
  readonly quiet: boolean;
  /** Also print the counts for each action. */
  readonly coverage?: boolean;
  /** The path of RECIPES.md, as the user can open it. */
  readonly recipes?: string;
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
  const lines = columns(
    rows.slice(0, ROWS_MAX).map((row) => (notation() === undefined ? row : narrowRow(row)).map(cutShort)),
    indent,
    width,
  );
  const more = rows.length - ROWS_MAX;
  return more <= 0 ? lines : [...lines, `${indent}(${plural(more, "more row")}; --report json=FILE has all)`];
}

function cutShort(text: string): string {
  const more = text.length - VALUE_MAX;
  return more <= 0
    ? text
    : `${text.slice(0, VALUE_MAX)}... (${plural(more, "more character")}; --report json=FILE has all)`;
}

/** Formats a counterexample. `origin` decides whether the text may call the trace a shortest one. */
export function violationLines(
  violation: Violation,
  run: TracedModel,
  options: TextOptions,
  origin: Origin = "search",
): string[] {
  return inNotation(run, () => linesOf(violation, run, options, origin));
}

function linesOf(violation: Violation, run: TracedModel, options: TextOptions, origin: Origin): string[] {
  const { paint, width } = options;
  const meaning = run.meanings[violation.property];
  const lines = hang("", headline(violation), width).map(
    violation.kind === "scenario" ? paint.strong : paint.bad,
  );
  if (violation.kind !== "deadlock" && meaning !== undefined && meaning !== "")
    lines.push(...hangProse("  ", meaning, width));
  if (violation.message !== "") lines.push(...hangProse("  ", violation.message, width));
  lines.push("");
  if (violation.trace.length === 0) return lines;
  const story = storyOf(violation, run);
  if (story.length > 0) lines.push(...hang("", story.join(" "), width), "");
  if (run.startAfter !== undefined)
    lines.push(
      ...hang(
        "",
        `The search began after ${plural(run.startAfter.length, "given step")}, and the trace begins there: ${run.startAfter.join(", ")}.`,
        width,
      ),
      "",
    );
  lines.push(...hang("", legend(violation, origin), width).map(paint.faint), "");
  const { trace, ending } = violation;
  const last = trace.length - 1;
  for (const [at, step] of trace.entries()) {
    if (ending !== undefined && at === ending.loopTo + 1)
      lines.push(...besidesSteps("from here on, again and again:", options));
    for (const line of stepLines(step, trace[at - 1] ?? null, run, options)) lines.push(line);
  }
  if (ending !== undefined) lines.push(...besidesSteps(afterLast(ending, last), options));
  if (violation.kind !== "scenario") lines.push("", ...whyLines(violation, run, options));
  return lines;
}

/** Formats a note between two steps, aligned with the step numbers. */
function besidesSteps(text: string, { paint, width }: TextOptions): string[] {
  return hang(`${"--".padStart(7)}  `, text, width).map(paint.strong);
}

/** Returns a headline such as `Invariant ElectionSafety is violated after 7 steps (specs/raft.ts:123)`. */
export function headline(violation: Violation): string {
  const { kind, property, instance, location, trace, ending } = violation;
  // An error in TLA+ belongs to one expression, so its location includes the column.
  const isOfExpression = notation() !== undefined && kind !== "temporal" && violation.message !== "";
  const place =
    location === null
      ? ""
      : ` (${location.file}:${location.line}${isOfExpression ? `:${location.column}` : ""})`;
  const steps = trace.length - 1;
  const when =
    trace.length === 0 ? "" : steps === 0 ? " in an initial state" : ` after ${plural(steps, "step")}`;
  const which = instance === "" ? property : `${property}${instance}`;
  switch (kind) {
    case "invariant":
      return `${violation.isInitial === true ? "Property" : "Invariant"} ${which} is violated${when}${place}`;
    case "step":
      return `Step property ${which} is violated${steps > 0 ? ` by step ${steps}` : ""}${place}`;
    case "temporal":
      return `Temporal property ${which} is violated${ending === undefined ? "" : `: ${loopText(ending, steps)}`}${place}`;
    case "deadlock":
      return `Deadlock${when}: no action is enabled${notation() === undefined ? ", and the state is not declared final" : ""}`;
    case "assertion":
      return `An assertion in action ${which} failed${when}${place}`;
    case "action-error":
      return `Action ${which} threw${when}${place}`;
    case "property-error":
      return `${capital(thrower(violation))} threw${when}${place}`;
    case "scenario":
      return which === ""
        ? `A trace of ${plural(steps, "step")}`
        : `${which} is reached${steps === 0 ? " in an initial state" : ` in ${plural(steps, "step")}`}${place}`;
  }
}

/** Names the function that threw in a `property-error`, such as `constraint Small`. */
export function thrower({ property, instance, question }: Violation): string {
  const named = `${property}${instance}`;
  return question === "premise" ? `the premise of ${named}` : `${question ?? "property"} ${named}`;
}

/** How a trace was found, which determines whether it is a shortest one. */
type Origin = "search" | "simulation" | "walk" | "replay";

const ORIGIN_IN_WORDS: Readonly<Record<Origin, string>> = {
  search: "A shortest trace",
  simulation: "A trace found at random, without steps that it does not need; there may be shorter ones",
  walk: "A random walk; there may be shorter traces",
  replay: "The trace",
};

function legend({ trace, property, causes, ending }: Violation, origin: Origin): string {
  if (trace.length === 1) return "The trace is this one state.";
  // Say "shortest" only after a full search. A simulation's path is shortest only among the sampled states.
  const prefix = `${origin === "search" ? "The shortest" : "A"} way to where it stays broken`;
  const what =
    ending === undefined
      ? ORIGIN_IN_WORDS[origin]
      : `${prefix}${repeats(ending, trace.length - 1) ? ", then a loop that is fair" : ""}`;
  const faults = trace.filter((step) => step.fault).length;
  const marked = trace.some((step) => step.relevant && step.step > 0);
  return [
    notation() !== undefined
      ? `${what}; ${trace[0]?.alias === undefined ? "only what changed is shown" : "states are shown by the ALIAS"}.`
      : `${what}, ${faults === 0 ? "without faults" : `with ${plural(faults, "fault")}, marked !`}; only what changed is shown.`,
    ...(marked
      ? [
          causes === undefined
            ? `* marks the steps that last wrote what ${property} read.`
            : "* marks the steps that decided it.",
        ]
      : []),
  ].join(" ");
}

/** Formats a step and its changes. For an initial state, prints all variables. */
export function stepLines(
  step: TraceStep,
  before: TraceStep | null,
  run: TracedModel,
  options: TextOptions,
): string[] {
  const { paint, width } = options;
  const mark = `${step.relevant && before !== null ? "*" : " "}${step.fault ? "!" : " "}`;
  const start = `${mark} ${String(step.step).padStart(4)}  `;
  const at = notation() === undefined ? null : step.location;
  const place = at === null ? "" : `  (${at.file}:${at.line}:${at.column})`;
  const [head = "", ...more] = hang(start, cutShort(step.action ?? "initial state") + place, width);
  const lines = [paint.strong(head), ...more.map(paint.strong)];
  if (before === null || step.alias !== undefined)
    return [...lines, ...stateLines(step.alias ?? step.state, run, width)];
  const { messages, changes } = effectRows(step, before, run.networks);
  lines.push(...valueRows(messages, INDENT, width), ...valueRows(changes, INDENT, width));
  if (messages.length === 0 && changes.length === 0) lines.push(`${INDENT}(changes nothing)`);
  if (options.fullStates)
    lines.push(`${INDENT}the whole state:`, ...stateLines(step.state, run, width, `${INDENT}  `));
  return lines;
}

/** Returns the table rows of a step: its messages, and its other changes. */
export function effectRows(
  step: TraceStep,
  before: TraceStep,
  networks: readonly string[],
): { readonly messages: readonly (readonly string[])[]; readonly changes: readonly (readonly string[])[] } {
  const messages = MESSAGE_WORDS.flatMap((word) =>
    step[word].map((message) => {
      const stays = word === "received" && staysInNetwork(message, before.state, step);
      return [word, `${messageText(message, networks)}${stays ? "  (stays in the network)" : ""}`];
    }),
  );
  const changes = changesBesideMessages(before.state, step.state, networks, step);
  return { messages, changes: changes.map((change) => [change.path, changeText(change)]) };
}

function messageText({ network, from, to, message }: TraceMessage, networks: readonly string[]): string {
  const where = networks.length > 1 ? `${network} ` : "";
  return `${where}${from === null ? "" : format(from)}->${format(to)}  ${formatMessage(message, from, to)}`;
}

export function changeText(change: Change): string {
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
  const owners = new Map<string, string[]>();
  for (const [owner, value] of owned) {
    const text = format(value);
    const group = owners.get(text);
    if (group === undefined) owners.set(text, [ownerText(owner)]);
    else group.push(ownerText(owner));
  }
  return [...owners].map(([text, group]) => {
    const everyOne = owners.size === 1 && group.length > 4;
    return [`${name}[${everyOne ? `${group[0]}..${group[group.length - 1]}` : group.join(", ")}]`, text];
  });
}

/** Explains the failure: the values that the property read, or the full state for a deadlock or a failed action. */
export function whyLines(violation: Violation, run: TracedModel, options: TextOptions): string[] {
  const { kind, property, instance, trace, reads, ending } = violation;
  const { paint, width } = options;
  if (ending !== undefined) return whyFairLines(ending, trace, options);
  if (kind === "deadlock" || kind === "assertion" || kind === "action-error") {
    const why = kind === "deadlock" ? "no action is enabled in this state:" : "the action ran in this state:";
    const last = trace[trace.length - 1];
    return [paint.strong(`Why: ${why}`), ...stateLines(last.state, run, width, "  ")];
  }
  if (reads.length === 0) return [`Why: ${property}${instance} read no part of the state`];
  const verb = kind === "property-error" ? "threw" : "failed";
  const sides = kind === "step" ? ", before and after the last step" : "";
  return [
    ...hang("", `Why: ${property}${instance} ${verb} on these values${sides}:`, width).map(paint.strong),
    ...valueRows(readRows(reads, trace), "  ", width),
  ];
}

/** Lists the fair actions, and why the lasso is fair to each. */
function whyFairLines(ending: Ending, trace: readonly TraceStep[], { paint, width }: TextOptions): string[] {
  const rows = fairRows(ending).map(({ who, why }) => [who, why]);
  if (rows.length > 0) return [paint.strong("Why this run is fair:"), ...columns(rows, "  ", width)];
  const { enabled } = trace.at(-1)!;
  const could = enabled.length === 0 ? "" : ` What can happen need not: ${shortList(enabled)}.`;
  return hang("", `Why this run is fair: ${NOTHING_MUST_HAPPEN}.${could}`, width);
}

const LISTED_MAX = 4;

function shortList(texts: readonly string[]): string {
  const more = texts.length - LISTED_MAX;
  return listed(more <= 0 ? texts : [...texts.slice(0, LISTED_MAX), `${more} more`]);
}

/** Returns a row for each value read. For a step property, the values before and after the step share a row. */
function readRows(reads: readonly ReadValue[], trace: readonly TraceStep[]): string[][] {
  const rows: string[][] = [];
  const isStep = reads.some((read) => read.side === "before");
  for (const what of new Set(reads.map((read) => read.what))) {
    const [before, after] = ["before", "after"].map((side) =>
      reads.find((read) => read.what === what && read.side === side),
    );
    const written = writtenText(after ?? before!, trace);
    const value = !isStep
      ? format(after!.value)
      : before !== undefined && after !== undefined && format(before.value) === format(after.value)
        ? `${format(after.value)}, unchanged`
        : `${optional(before?.value)} -> ${optional(after?.value)}`;
    rows.push([what, `${value}${written}`]);
  }
  return rows;
}

function writtenText({ writtenAt }: ReadValue, trace: readonly TraceStep[]): string {
  const step = trace.find((candidate) => candidate.step === writtenAt);
  return writtenAt === 0 || step === undefined
    ? "  (initial value)"
    : `  (step ${writtenAt}, ${step.action ?? ""})`;
}
