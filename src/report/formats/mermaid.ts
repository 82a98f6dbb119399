/**
 * A trace as a Mermaid sequence diagram, with nodes as participants. Mermaid's arrows take no time, so a message is
 * drawn at the step that receives it, and labelled with the step that sent it. A lost message ends in a cross. Notes
 * show local changes and the messages in flight at the end. Steps relevant to the failure are highlighted.
 */
import type { TraceStep, Violation } from "../../walk/trace.ts";
import { formatMessage } from "../itf.ts";
import { fairRows, loopText, repeats } from "../lasso.ts";
import { plural, truncated } from "../layout.ts";
import { fateOf, followMessages, type MessageCopy, type MessageFate } from "../messages.ts";
import { printable } from "../printable.ts";
import type { RunInfo } from "../run-info.ts";
import { changeSummaries, readSummaries } from "../text/step-summary.ts";
import { shortTitle } from "./remarks.ts";

/** Mermaid's default limit on the length of a diagram, which GitHub does not raise. */
export const DIAGRAM_MAX = 50_000;
const LINE_MAX = 72;
const CHANGES_MAX = 8;

/** Returns the diagram. Omits the changes of the steps if they would make it too long for Mermaid. */
export function mermaidDiagram(run: RunInfo, violation: Violation): string {
  const full = new Diagram(run, violation, true).text();
  return full.length <= DIAGRAM_MAX ? full : new Diagram(run, violation, false).text();
}

/** Labels for the fate of a sent message. The label precedes the content, so truncation does not remove it. */
const END_OF_SENT: Readonly<Record<MessageFate, string>> = {
  received: "",
  lost: " (lost)",
  discarded: " (discarded)",
  merged: " (an equal message is already in flight)",
  "in-flight": " (never delivered)",
};

class Diagram {
  readonly #run: RunInfo;
  readonly #violation: Violation;
  readonly #withChanges: boolean;
  readonly #copies: readonly MessageCopy[];
  /** The message copies by the step that sent them, and by the step that received or lost them. */
  readonly #sentAt = new Map<number, MessageCopy[]>();
  readonly #endingAt = new Map<number, MessageCopy[]>();
  /** The names of the nodes. The diagram refers to them as `p0`, `p1`, ..., so that no name can break its syntax. */
  readonly #participants: readonly string[];
  readonly #lines: string[] = ["sequenceDiagram"];

  constructor(run: RunInfo, violation: Violation, withChanges: boolean) {
    this.#run = run;
    this.#violation = violation;
    this.#withChanges = withChanges;
    this.#copies = followMessages(violation.trace, run);
    this.#participants = participantsOf(run, this.#copies);
    for (const copy of this.#copies) {
      addTo(this.#sentAt, copy.sentAt, copy);
      for (const end of new Set([copy.receivedAt, copy.lostAt])) addTo(this.#endingAt, end, copy);
    }
  }

  text(): string {
    const { trace, ending } = this.#violation;
    this.#participants.forEach((name, at) => {
      this.#lines.push(`  participant p${at} as ${escaped(name)}`);
    });
    trace.forEach((step, at) => {
      if (at - 1 === ending?.loopTo) this.#lines.push("  loop forever");
      this.#step(step, trace[at - 1]);
    });
    if (this.#isLoop) this.#lines.push("  end");
    this.#end();
    return `${this.#lines.join("\n")}\n`;
  }

  get #isLoop(): boolean {
    const { trace, ending } = this.#violation;
    return ending !== undefined && repeats(ending, trace.length - 1);
  }

  #step(step: TraceStep, before: TraceStep | undefined): void {
    if (before === undefined) return;
    const marked = step.relevant;
    if (marked) this.#lines.push("  rect rgba(255, 200, 0, 0.25)");
    const indent = marked ? "    " : "  ";
    const at = step.step;
    for (const copy of this.#endingAt.get(at) ?? []) {
      const sent = copy.sentAt === 0 ? "in flight initially" : `sent at step ${copy.sentAt}`;
      if (copy.receivedAt === at) this.#arrow(indent, copy, "->>", `${at} (${sent}) ${content(copy)}`);
      if (copy.lostAt === at)
        this.#arrow(
          indent,
          copy,
          "-x",
          `${at} ${copy.discarded ? "discarded" : "lost"} (${sent}) ${content(copy)}`,
        );
    }
    this.#note(indent, this.#nodesOf(step), this.#noteLines(step, before));
    if (marked) this.#lines.push("  end");
  }

  #noteLines(step: TraceStep, before: TraceStep): string[] {
    const lines = [`${step.step} ${step.action ?? ""}${step.fault ? " (fault)" : ""}`];
    for (const copy of this.#sentAt.get(step.step) ?? []) {
      // Do not list a redelivery as a send. The diagram already has an arrow for that delivery.
      if (copy.duplicateOf !== null && !step.fault) continue;
      const verb = copy.duplicateOf === null ? "sends" : "duplicates";
      const fate = fateOf(copy);
      // A message that is in flight at the end of a loop may arrive in the next iteration.
      const end = fate === "in-flight" && this.#isLoop ? " (not delivered in this trace)" : END_OF_SENT[fate];
      lines.push(`${verb} to ${copy.to}${end}: ${content(copy)}`);
    }
    if (!this.#withChanges) return lines;
    const { budgets } = this.#run;
    const changes = changeSummaries(step, before, this.#run)
      .filter(({ path }) => !budgets.includes(path))
      .map(({ path, text }) => `${path}: ${text}`);
    const more = changes.length - CHANGES_MAX;
    return [
      ...lines,
      ...changes.slice(0, CHANGES_MAX),
      ...(more > 0 ? [`and ${plural(more, "more change")}`] : []),
    ];
  }

  #end(): void {
    const flying = this.#copies.filter((copy) => fateOf(copy) === "in-flight");
    if (flying.length > 0)
      this.#note(
        "  ",
        [],
        [
          "In flight after the last step:",
          ...flying.slice(0, CHANGES_MAX).map((copy) => `${copy.from ?? ""}->${copy.to} ${content(copy)}`),
          ...(flying.length > CHANGES_MAX ? [`and ${flying.length - CHANGES_MAX} more`] : []),
        ],
      );
    const { message, ending } = this.#violation;
    const reads = readSummaries(this.#violation, this.#run).map(
      ({ what, value, writtenAt }) =>
        `${what}: ${value} (${writtenAt === 0 ? "initial value" : `step ${writtenAt}`})`,
    );
    const fair = ending === undefined ? [] : fairRows(ending).map(({ who, why }) => `${who}: ${why}`);
    this.#note("  ", [], [...this.#titles(), ...(message === "" ? [] : [message]), ...reads, ...fair]);
  }

  /** Returns the title lines. A lasso's loop is described on a second line, so that it is not truncated. */
  #titles(): string[] {
    const { ending, ...violation } = this.#violation;
    const title = shortTitle(violation, this.#run);
    return ending === undefined ? [title] : [title, loopText(ending, violation.trace.length - 1)];
  }

  #arrow(indent: string, copy: MessageCopy, arrow: string, label: string): void {
    const to = this.#participants.indexOf(copy.to);
    const from = copy.from === null ? to : this.#participants.indexOf(copy.from);
    this.#lines.push(`${indent}p${from}${arrow}p${to}: ${escaped(truncated(label, LINE_MAX))}`);
  }

  /** Adds a note over these nodes, or over all nodes if the list is empty. */
  #note(indent: string, nodes: readonly string[], lines: readonly string[]): void {
    const places = nodes.map((name) => this.#participants.indexOf(name)).sort((a, b) => a - b);
    const [first, last] = [places[0] ?? 0, places.at(-1) ?? this.#participants.length - 1];
    const over = first === last ? `p${first}` : `p${first},p${last}`;
    this.#lines.push(
      `${indent}Note over ${over}: ${lines.map((line) => escaped(truncated(line, LINE_MAX))).join("<br/>")}`,
    );
  }

  /** Returns the nodes at which a step happens: its receivers, else a node in its arguments, else its sender. */
  #nodesOf(step: TraceStep): string[] {
    const known = (names: readonly (string | null)[]): string[] => [
      ...new Set(names.filter((name) => name !== null && this.#participants.includes(name)) as string[]),
    ];
    const named = known(
      Object.values(step.arguments).map((value) => (typeof value === "string" ? value : null)),
    );
    const receivers = known(step.received.map(({ to }) => to));
    if (receivers.length > 0) return receivers;
    // If the arguments name several nodes, assume that the first one acts.
    return named.length > 0 ? named.slice(0, 1) : known(step.sent.map(({ from }) => from)).slice(0, 1);
  }
}

/** Returns the ids that send, receive or own state; the spec's name if there are none. */
function participantsOf(run: RunInfo, copies: readonly MessageCopy[]): string[] {
  const { idSets, variables } = run.declared;
  const owners = (roles: readonly string[]): string[] => [
    ...new Set(variables.filter(({ role }) => roles.includes(role)).flatMap((variable) => variable.owners)),
  ];
  const networks = owners(["mailbox", "channel"]);
  const sets = networks.length > 0 ? networks : owners(["perNode"]);
  const declared = idSets.filter(({ name }) => sets.includes(name)).flatMap(({ members }) => members);
  const ends = copies.flatMap(({ from, to }) => (from === null ? [to] : [from, to]));
  const all = [...new Set([...declared, ...ends])];
  return all.length > 0 ? all : [run.spec];
}

function addTo(copies: Map<number, MessageCopy[]>, step: number | null, copy: MessageCopy): void {
  if (step === null) return;
  const there = copies.get(step);
  if (there === undefined) copies.set(step, [copy]);
  else there.push(copy);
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
