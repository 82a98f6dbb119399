/**
 * A counterexample as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/), which draws it as a space-time diagram.
 * States have no vector clocks, so they are computed here along the trace.
 *
 * Each step is one event at the acting node (see `actorOf`): the receiver of a delivery, else the sender, else the node
 * whose variables change. Network faults, and steps without a single acting node, happen at a host named "environment".
 * A send happens before the receipt, loss or duplication of its message. Discarding a message unread creates no
 * happens-before edge. Neither does reading another node's variables, as abstract specs do.
 */

import { printable } from "../../base/text/printable.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { formatMessage, mapEntries, nodeName, same, tupleItems } from "../itf.ts";
import { afterLast } from "../lasso.ts";
import { followMessages, isTransport, type MessageCopy } from "../messages.ts";
import { stepName } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { changeSummaries } from "../text/step-summary.ts";

/** The regular expression with which ShiViz parses the log. It is also ShiViz's default. */
export const SHIVIZ_EXPRESSION = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

/** Returns the log. ShiViz takes line 1 as its parser, and line 2 (left empty) as the separator of executions. */
export function shivizLog(run: RunInfo, { trace, ending }: Violation): string {
  const lines = [SHIVIZ_EXPRESSION, ""];
  const last = trace.length - 1;
  for (const { step, host, clock } of clockedEvents(run, trace)) {
    const end = step === last && ending !== undefined ? `; ${afterLast(ending, last)}` : "";
    lines.push(`${eventText(run, trace, step)}${end}`, `${host} ${JSON.stringify(clock)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** Returns each step's host and vector clock, in order. Includes step 0 only if it is alone, or its messages are used. */
export function clockedEvents(run: RunInfo, trace: readonly TraceStep[]) {
  const environment = nameOfEnvironment(run);
  const hosts = trace.map((step, at) => (at === 0 ? null : actorOf(run, trace[at - 1], step)) ?? environment);
  const before = sendsBefore(followMessages(trace, run), (step) => hosts[step] === environment);
  const latest = new Map<string, Readonly<Record<string, number>>>();
  const clocks = new Map<number, Readonly<Record<string, number>>>();
  // Include the initial state if it is the whole trace, because ShiViz rejects a log without events.
  const first = trace.length === 1 || [...before.values()].some((sends) => sends.includes(0)) ? 0 : 1;
  return trace.slice(first).map((step, at) => {
    const host = hosts[first + at];
    const clock: Record<string, number> = { ...latest.get(host) };
    for (const send of before.get(step.step) ?? [])
      for (const [other, time] of Object.entries(clocks.get(send) ?? {}))
        clock[other] = Math.max(clock[other] ?? 0, time);
    clock[host] = (latest.get(host)?.[host] ?? 0) + 1;
    latest.set(host, clock);
    clocks.set(step.step, clock);
    return { step: step.step, host, clock };
  });
}

/** For each step that receives, loses or duplicates messages, returns the earlier steps that sent those messages. */
function sendsBefore(copies: readonly MessageCopy[], isEnvironment: (step: number) => boolean) {
  const before = new Map<number, number[]>();
  const add = (step: number | null, send: number): void => {
    if (step !== null && send < step) before.getOrInsert(step, []).push(send);
  };
  for (const { sentAt, receivedAt, lostAt, duplicateOf } of copies) {
    add(receivedAt, sentAt);
    if (lostAt !== null && isEnvironment(lostAt)) add(lostAt, sentAt);
    if (duplicateOf !== null) add(sentAt, copies[duplicateOf].sentAt);
  }
  return before;
}

/** Returns the node that takes a step, or null. If several nodes change, picks the first one named in the arguments. */
export function actorOf(run: RunInfo, before: TraceStep, step: TraceStep): string | null {
  if (isTransport(before, step, run)) return null;
  const [received] = step.received;
  if (received !== undefined) return received.to;
  const senders = new Set(step.sent.map(({ from }) => from));
  const [sender] = senders;
  if (senders.size === 1 && sender !== null && sender !== undefined) return sender;
  const changed = changedNodes(run, before, step);
  const named = Object.values(step.arguments).find(
    (value): value is string => typeof value === "string" && changed.has(value),
  );
  if (named !== undefined) return named;
  const [only] = changed;
  return changed.size === 1 && only !== undefined ? only : null;
}

/** Returns the nodes whose per-node variables the step changed. */
function changedNodes(run: RunInfo, before: TraceStep, step: TraceStep): Set<string> {
  const nodes = new Set<string>();
  for (const { name, role } of run.declared.variables) {
    if (role !== "perNode") continue;
    const old = mapEntries(before.state[name] ?? null) ?? [];
    for (const [owner, value] of mapEntries(step.state[name] ?? null) ?? [])
      if (!old.some(([other, was]) => same(owner, other) && same(value, was)))
        nodes.add(nodeName(tupleItems(owner)?.[0] ?? owner));
  }
  return nodes;
}

function nameOfEnvironment({ declared }: RunInfo): string {
  const taken = new Set(declared.idSets.flatMap(({ members }) => members));
  let name = "environment";
  while (taken.has(name)) name += "_";
  return name;
}

/** Formats a step as `3 Timeout(n1): sent RequestVote to n2; server[n1].role: follower -> candidate`. */
function eventText(run: RunInfo, trace: readonly TraceStep[], number: number): string {
  if (number === 0) return "0 initial state";
  const step = trace[number];
  const sent = step.sent.map(({ message, from, to }) => `sent ${formatMessage(message, from, to)} to ${to}`);
  const changes = changeSummaries(step, trace[number - 1], run)
    .filter(({ path }) => !run.budgets.includes(path))
    .map(({ path, text }) => `${path}: ${text}`);
  const what = [...sent, ...changes];
  const title = `${number} ${stepName(step)}${step.fault ? " (fault)" : ""}`;
  // Remove line breaks, because SHIVIZ_EXPRESSION expects each event on one line.
  return printable((what.length === 0 ? title : `${title}: ${what.join("; ")}`).replaceAll(/\s*\n\s*/g, " "));
}
