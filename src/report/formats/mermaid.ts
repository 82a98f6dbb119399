/**
 * A trace as a Mermaid sequence diagram, with nodes as participants. Mermaid's arrows take no time, so a message is
 * drawn at the step that receives it, and labelled with the step that sent it. A lost message ends in a cross. Notes
 * show local changes and the messages in flight at the end. Steps relevant to the failure are highlighted.
 */

import { plural, truncated } from "../../base/text/layout.ts";
import { printable } from "../../base/text/printable.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { formatMessage } from "../itf.ts";
import { fairRows, loopText, repeats } from "../lasso.ts";
import { fateOf, followMessages, type MessageCopy, type MessageFate, nodesOf } from "../messages.ts";
import { stepName } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { changeSummaries, readSummaries } from "../text/step-summary.ts";
import { shortTitle } from "./remarks.ts";

/** Mermaid's default limit on the length of a diagram, which GitHub does not raise. */
export const DIAGRAM_MAX = 50_000;
const LINE_MAX = 72;
const CHANGES_MAX = 8;

/** Returns the diagram. Omits the changes of the steps if they would make it too long for Mermaid. */
export function mermaidDiagram(run: RunInfo, violation: Violation): string {
  const full = diagram(run, violation, true);
  return full.length <= DIAGRAM_MAX ? full : diagram(run, violation, false);
}

/** Labels for the fate of a sent message. The label precedes the content, so truncation does not remove it. */
const END_OF_SENT: Readonly<Record<MessageFate, string>> = {
  received: "",
  lost: " (lost)",
  discarded: " (discarded)",
  merged: " (an equal message is already in flight)",
  "in-flight": " (never delivered)",
};

function diagram(run: RunInfo, violation: Violation, withChanges: boolean): string {
  const { trace, ending } = violation;
  const isLoop = ending !== undefined && repeats(ending, trace.length - 1);
  const copies = followMessages(trace, run);
  const nodes = nodesOf(run, copies);
  // The diagram refers to the nodes as `p0`, `p1`, ..., so that no name can break its syntax.
  const participants = nodes.length > 0 ? nodes : [run.spec];
  const sentAt = Map.groupBy(copies, (copy) => copy.sentAt);
  const endingAt = new Map<number | null, MessageCopy[]>();
  for (const copy of copies)
    for (const end of new Set([copy.receivedAt, copy.lostAt])) endingAt.getOrInsert(end, []).push(copy);

  const stepLines = (step: TraceStep, before: TraceStep): string[] => {
    const arrows = (endingAt.get(step.step) ?? []).flatMap((copy) => arrowsAt(step.step, copy, participants));
    const texts = [
      `${step.step} ${stepName(step)}${step.fault ? " (fault)" : ""}`,
      ...(sentAt.get(step.step) ?? []).flatMap((copy) => sendText(copy, step, isLoop) ?? []),
      ...(withChanges ? changeTexts(step, before, run) : []),
    ];
    const lines = [...arrows, note(participants, actors(step, participants), texts)];
    return step.relevant ? ["rect rgba(255, 200, 0, 0.25)", ...lines.map(indented), "end"] : lines;
  };
  const lines = [
    ...participants.map((name, at) => `participant p${at} as ${escaped(name)}`),
    ...trace
      .slice(1)
      .flatMap((step, at) => [
        ...(at === ending?.loopTo ? ["loop forever"] : []),
        ...stepLines(step, trace[at]),
      ]),
    ...(isLoop ? ["end"] : []),
    ...[inFlightTexts(copies), failureTexts(violation, run)]
      .filter((texts) => texts.length > 0)
      .map((texts) => note(participants, [], texts)),
  ];
  return `sequenceDiagram\n${lines.map(indented).join("\n")}\n`;
}

function indented(line: string): string {
  return `  ${line}`;
}

/** Returns the arrows for the receipt and for the loss of a message at step `at`. */
function arrowsAt(at: number, copy: MessageCopy, participants: readonly string[]): string[] {
  const [from, to] = [participants.indexOf(copy.from ?? copy.to), participants.indexOf(copy.to)];
  const sent = copy.sentAt === 0 ? "in flight initially" : `sent at step ${copy.sentAt}`;
  const arrow = (shape: string, start: string): string =>
    `p${from}${shape}p${to}: ${escaped(truncated(`${start} (${sent}) ${content(copy)}`, LINE_MAX))}`;
  return [
    ...(copy.receivedAt === at ? [arrow("->>", `${at}`)] : []),
    ...(copy.lostAt === at ? [arrow("-x", `${at} ${copy.discarded ? "discarded" : "lost"}`)] : []),
  ];
}

/** Returns a note over `nodes`, or over all participants if the list is empty. */
function note(participants: readonly string[], nodes: readonly string[], texts: readonly string[]): string {
  const places = nodes.map((name) => participants.indexOf(name)).sort((a, b) => a - b);
  const [first, last] = [places[0] ?? 0, places.at(-1) ?? participants.length - 1];
  const over = first === last ? `p${first}` : `p${first},p${last}`;
  return `Note over ${over}: ${texts.map((text) => escaped(truncated(text, LINE_MAX))).join("<br/>")}`;
}

/** Returns the nodes at which a step happens: its receivers, else a node in its arguments, else its sender. */
function actors(step: TraceStep, participants: readonly string[]): string[] {
  const isNode = (name: unknown): name is string => typeof name === "string" && participants.includes(name);
  const receivers = step.received.map(({ to }) => to).filter(isNode);
  if (receivers.length > 0) return receivers;
  // If the arguments name several nodes, assume that the first one acts.
  return [...Object.values(step.arguments), ...step.sent.map(({ from }) => from)].filter(isNode).slice(0, 1);
}

function sendText(copy: MessageCopy, step: TraceStep, isLoop: boolean): string | null {
  // Do not list a redelivery as a send. The diagram already has an arrow for that delivery.
  if (copy.duplicateOf !== null && !step.fault) return null;
  const fate = fateOf(copy);
  // A message that is in flight at the end of a loop may arrive in the next iteration.
  const end = fate === "in-flight" && isLoop ? " (not delivered in this trace)" : END_OF_SENT[fate];
  return `${copy.duplicateOf === null ? "sends" : "duplicates"} to ${copy.to}${end}: ${content(copy)}`;
}

function changeTexts(step: TraceStep, before: TraceStep, run: RunInfo): string[] {
  const changes = changeSummaries(step, before, run)
    .filter(({ path }) => !run.budgets.includes(path))
    .map(({ path, text }) => `${path}: ${text}`);
  const more = changes.length - CHANGES_MAX;
  return [...changes.slice(0, CHANGES_MAX), ...(more > 0 ? [`and ${plural(more, "more change")}`] : [])];
}

function inFlightTexts(copies: readonly MessageCopy[]): string[] {
  const flying = copies.filter((copy) => fateOf(copy) === "in-flight");
  if (flying.length === 0) return [];
  return [
    "In flight after the last step:",
    ...flying.slice(0, CHANGES_MAX).map((copy) => `${copy.from ?? ""}->${copy.to} ${content(copy)}`),
    ...(flying.length > CHANGES_MAX ? [`and ${flying.length - CHANGES_MAX} more`] : []),
  ];
}

/** Describes the failure. A lasso's loop gets a line of its own after the title, so that it is not truncated. */
function failureTexts({ ending, ...violation }: Violation, run: RunInfo): string[] {
  return [
    shortTitle(violation, run),
    ...(ending === undefined ? [] : [loopText(ending, violation.trace.length - 1)]),
    ...(violation.message === "" ? [] : [violation.message]),
    ...(violation.explanation === undefined ? [] : [violation.explanation]),
    ...readSummaries(violation, run).map(
      ({ what, value, writtenAt }) =>
        `${what}: ${value} (${writtenAt === 0 ? "initial value" : `step ${writtenAt}`})`,
    ),
    ...(ending === undefined ? [] : fairRows(ending).map(({ who, why }) => `${who}: ${why}`)),
  ];
}

function content({ message, from, to }: MessageCopy): string {
  return formatMessage(message, from, to);
}

/** Escapes what Mermaid would interpret: HTML markup, `;`, `#` entities, `$$` formulas, `end` and `wrap:`. */
export function escaped(text: string): string {
  return printable(text)
    .replaceAll(/\s+/g, " ")
    .replaceAll(/[#;<>&"$%\\`]/g, (char) => `#${char.codePointAt(0)!};`)
    .replaceAll(/\b(e)(nd)\b/gi, (_, e: string, nd: string) => `#${e.codePointAt(0)!};${nd}`)
    .replaceAll(/^(\s*(?:no)?wrap):/gi, "$1#58;");
}
