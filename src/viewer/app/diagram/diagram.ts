/**
 * Builds the data of a trace's space-time diagram: the lanes, the lane of each step, the messages, and the steps to
 * show. lines.ts and texts.ts lay out the lines and the labels.
 */

import { groups } from "../../../base/maps.ts";
import type { Itf, TraceStep } from "../../../engine/step/trace.ts";
import type { PageHeader, ShownTrace } from "../../../report/formats/page-data.ts";
import { mapEntries, recordFields, same, tupleItems } from "../../../report/itf.ts";
import {
  followMessages,
  isTransport,
  type MessageCopy,
  networksIn,
  nodesOf,
} from "../../../report/messages.ts";
import { entriesByNode } from "../../../report/node-table.ts";
import { chainOf, mostRelevant } from "./chain.ts";
import { type Lane, type RoleBands, rolesOf, sharedVariables } from "./lanes.ts";
import { type MessageLabel, messageLabels } from "./message-labels.ts";

/** The kind of mark that a step gets on its lane. */
export type StepMarkKind =
  "initial" | "local" | "delivery" | "fault" | "crash" | "restart" | "partition" | "heal";

export interface StepMark {
  readonly look: StepMarkKind;
  /** The lane that acts in this step. Null for the initial state, and if the diagram has no lanes. */
  readonly lane: string | null;
  /** The nodes that the step involves: senders, receivers, arguments, and nodes whose state changed. */
  readonly concerns: ReadonlySet<string>;
}

export interface Diagram {
  readonly lanes: readonly Lane[];
  readonly marks: readonly StepMark[];
  readonly copies: readonly MessageCopy[];
  /** One label for each element of `copies`. */
  readonly labels: readonly MessageLabel[];
  /** The ids of the messages that were overtaken: a message sent later on the same link arrived first. */
  readonly overtaken: ReadonlySet<number>;
  readonly roles: RoleBands | null;
  /** The causal chain of the failure, and its steps to show first (chain.ts). Empty if the causes are unknown. */
  readonly chain: ReadonlyMap<number, number>;
  readonly mostRelevant: ReadonlySet<number>;
  /** The first step that differs in another version of the spec, or null. No filter hides it. */
  readonly differsAt: number | null;
  /** The step after which the loop of a lasso begins, or null. */
  readonly loopTo: number | null;
}

export function diagramOf(
  { steps, failure }: Pick<ShownTrace, "steps" | "failure">,
  subject: PageHeader,
): Diagram {
  const copies = followMessages(steps, subject);
  const nodes = nodesOf(subject, copies);
  const variables = sharedVariables(steps, subject, failure);
  const marks = steps.map((step, at) => markOf(step, steps[at - 1] ?? null, { nodes, variables }, subject));
  const lanes: Lane[] = [
    ...nodes.map((name): Lane => ({ name, kind: "node" })),
    ...variables.map((name): Lane => ({ name, kind: "variable" })),
  ];
  const outside = steps.filter((_, at) => at > 0 && marks[at].lane === null);
  if (lanes.length > 0 && outside.length > 0) {
    const name = outside.every(({ fault }) => fault) ? "network" : "environment";
    lanes.push({ name, kind: "outside" });
    for (const [at, mark] of marks.entries())
      if (at > 0 && mark.lane === null) marks[at] = { ...mark, lane: name };
  }
  const chain = chainOf(steps, copies, failure);
  const differsAt = failure?.differsAt ?? null;
  return {
    lanes,
    marks,
    copies,
    labels: messageLabels(copies, subject.networks, differsAt),
    overtaken: overtakenOf(copies),
    roles: rolesOf(steps, subject, nodes),
    chain,
    mostRelevant: mostRelevant(steps, chain, failure),
    differsAt,
    loopTo: failure?.ending?.loopTo ?? null,
  };
}

const LOOKS: Readonly<Record<NonNullable<TraceStep["faultKind"]>, StepMarkKind>> = {
  crash: "crash",
  restart: "restart",
  amnesia: "restart",
  partition: "partition",
  disconnect: "partition",
  heal: "heal",
  loss: "fault",
  duplication: "fault",
  "write-error": "fault",
  pause: "fault",
  "clock-jump": "fault",
  corruption: "fault",
  other: "fault",
};

function markOf(
  step: TraceStep,
  before: TraceStep | null,
  { nodes, variables }: { readonly nodes: readonly string[]; readonly variables: readonly string[] },
  subject: PageHeader,
): StepMark {
  if (before === null) return { look: "initial", lane: null, concerns: new Set() };
  const isNode = (name: string | null): name is string => name !== null && nodes.includes(name);
  const named = Object.values(step.arguments).flatMap(namesIn).filter(isNode);
  const ends = [...step.received, ...step.sent, ...step.lost, ...step.doubled]
    .flatMap(({ from, to }) => [from, to])
    .filter(isNode);
  const changed = changedOwners(before, step, subject).filter(isNode);
  const concerns = new Set([...named, ...ends, ...changed]);
  if (step.faultKind === "partition" || isTransport(before, step, subject))
    return { look: faultLook(step), lane: null, concerns };
  const look = step.fault ? faultLook(step) : step.received.length > 0 ? "delivery" : "local";
  // A step that names a node but changes only a shared variable, such as a lock, goes on that variable's lane.
  const lane =
    [step.received[0]?.to ?? null, step.sent.find(({ from }) => from !== null)?.from ?? null].find(isNode) ??
    (changed.length > 0 || look === "crash" || look === "restart" ? (named[0] ?? changed[0]) : undefined) ??
    variables.find((name) => !same(before.state[name] ?? null, step.state[name] ?? null)) ??
    (step.sent.length > 0 ? null : (named[0] ?? null));
  return { look, lane, concerns };
}

function faultLook({ faultKind }: TraceStep): StepMarkKind {
  return LOOKS[faultKind ?? "other"] ?? "fault";
}

function namesIn(value: Itf): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  // For a message, take only its sender and receiver, not the nodes that other fields mention.
  const fields = recordFields(value);
  if (fields !== null) return [fields.to ?? null, fields.from ?? null].flatMap(namesIn);
  return Object.values(value).flatMap((part) => namesIn(part as Itf));
}

/** Returns the nodes whose entry in some per-node variable changed in a step. Ignores network variables. */
function changedOwners(before: TraceStep, after: TraceStep, { networks, declared }: PageHeader): string[] {
  const skipped = [...networks, ...networksIn([after])];
  return Object.entries(after.state).flatMap(([name, value]) => {
    const old = before.state[name];
    if (old === undefined || old === value || skipped.includes(name)) return [];
    const isPerNode = declared.variables.some((one) => one.name === name && one.role === "perNode");
    const [was, is] = [old, value].map(isPerNode ? entriesByNode : mapEntries);
    if (was === null || is === null || was.length !== is.length) return [];
    return is.flatMap(([owner, part], at) =>
      same(part, was[at][1])
        ? []
        : (tupleItems(owner) ?? [owner]).filter((one): one is string => typeof one === "string"),
    );
  });
}

function overtakenOf(copies: readonly MessageCopy[]): Set<number> {
  const received = copies.filter(
    ({ receivedAt, duplicateOf }) => receivedAt !== null && duplicateOf === null,
  );
  const links = groups(received, ({ network, from, to }) => JSON.stringify([network, from, to]));
  const overtaken = links.flatMap((link) =>
    link.filter((copy) =>
      link.some((other) => other.sentAt > copy.sentAt && other.receivedAt! < copy.receivedAt!),
    ),
  );
  return new Set(overtaken.map(({ id }) => id));
}

export interface DiagramFilter {
  /** The lanes to hide. A step is hidden too if it involves only hidden lanes. */
  readonly hiddenLanes: ReadonlySet<string>;
  /** Shows only the key steps. */
  readonly causeOnly: boolean;
}

/** Returns the positions of the steps to show, in order. The first, the last and the differing step are always shown. */
export function shownSteps(steps: readonly TraceStep[], diagram: Diagram, filter: DiagramFilter): number[] {
  const { hiddenLanes, causeOnly } = filter;
  return Array.from(steps.keys()).filter((at) => {
    if (at === 0 || at === steps.length - 1) return true;
    if (steps[at].step === diagram.differsAt) return true;
    if (causeOnly && !isKeyStep(steps[at], diagram)) return false;
    const { concerns, lane } = diagram.marks[at];
    const all = concerns.size === 0 && lane !== null ? [lane] : [...concerns];
    return all.length === 0 || all.some((one) => !hiddenLanes.has(one));
  });
}

/** The key steps are the whole loop, and the main steps of the causal chain. If that is unknown, the marked steps replace it. */
function isKeyStep({ step, relevant }: TraceStep, { chain, mostRelevant, loopTo }: Diagram): boolean {
  // No causes are computed among the given steps, which have the numbers up to 0.
  if (step <= 0 || (loopTo !== null && step > loopTo)) return true;
  return chain.size > 0 ? mostRelevant.has(step) : relevant;
}

/** Returns the row of a step's position. For a hidden step, returns a value between two rows, such as 2.5. */
export function rowOf(shown: readonly number[], position: number): number {
  let [low, high] = [0, shown.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (shown[middle] < position) low = middle + 1;
    else high = middle;
  }
  return shown[low] === position ? low : low - 0.5;
}

/** Returns the row intervals in which a node is down, each from a crash to the following restart. */
export function downRows(
  diagram: Diagram,
  shown: readonly number[],
  node: string,
): { readonly start: number; readonly end: number }[] {
  const found: { start: number; end: number }[] = [];
  let since: number | null = null;
  for (const [at, { look, lane: who }] of diagram.marks.entries()) {
    if (who !== node) continue;
    if (look === "crash") since ??= at;
    else if (look === "restart" && since !== null) {
      found.push({ start: rowOf(shown, since), end: rowOf(shown, at) });
      since = null;
    }
  }
  if (since !== null) found.push({ start: rowOf(shown, since), end: shown.length });
  return found;
}
