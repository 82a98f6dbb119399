/**
 * A trace as JSON lines, for driving a real system from any language: a header, then a line for each step.
 * docs/schemas/script.json comes from these types. While `version` is 1, fields may be added but never changed.
 */
import type { AttemptedStep, Itf, ItfState, TraceStep, Violation } from "../../engine/step/trace.ts";
import { changesBesideMessages, listChangesIn, type StateChange } from "../changes.ts";
import { claimOf } from "../claim.ts";
import { type ItfEntries, mapEntries, ownerText, same } from "../itf.ts";
import { withoutLibrary } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { byPath, type ReportedChange, type ReportedStep } from "./json-step.ts";

const SCRIPT_VERSION = 1;

/** One line of the file that `--report script=FILE` writes. The first line is the header, and the others are steps. */
export type ScriptLine = HeaderLine | StepLine;

export interface HeaderLine extends Pick<RunInfo, "spec" | "file" | "command" | "parameters"> {
  readonly format: "dscheck-script";
  /** While this is 1, fields may be added, but never change. */
  readonly version: typeof SCRIPT_VERSION;
  /** The version of dscheck. */
  readonly dscheck: string;
  /** The names of all nodes. */
  readonly nodes: readonly string[];
  /** The same names, by id set. */
  readonly idSets: Readonly<Record<string, readonly string[]>>;
  /** Whether the spec has `m.initial`, `m.startAfter` or several initial states. Its nodes may then not start fresh. */
  readonly prepared: boolean;
  /** The number of lines that follow. */
  readonly steps: number;
  /** The claim, as in a scenario, or null. */
  readonly expect: string | null;
  /** The failure at the end; null if nothing fails. */
  readonly failure: Failure | null;
  /** N if the trace loops back to the state after step N; null unless a temporal property fails. */
  readonly loopTo: number | null;
  /** The initial state. */
  readonly state: ItfState;
}

interface Failure extends Pick<Violation, "kind" | "property" | "instance" | "message"> {
  /** The step whose action failed an assertion or threw. It has no line of its own. */
  readonly step?: StepStart & Pick<TraceStep, "received">;
}

interface StepStart extends Pick<TraceStep, "arguments"> {
  /** The number of the step, from 1. */
  readonly step: number;
  /** The name of the action, such as `Timeout`. */
  readonly action: string | null;
  /** The step as a trace prints it, such as `Timeout(n1)`. */
  readonly text: string | null;
  /** The receiver of a delivery. For other steps: the first node among the arguments, or null. */
  readonly node: string | null;
}

export interface StepLine
  extends StepStart,
    Pick<TraceStep, "fault" | "received" | "lost" | "discarded" | "sent" | "doubled">,
    Pick<ReportedStep, "faultKind" | "lists"> {
  /** The changes other than messages, by path, such as `server[n1].role`. Lists are compared by position. */
  readonly changed: Readonly<Record<string, ReportedChange>>;
  /** The new value of each changed variable. A per-node variable has only the changed nodes, by name. */
  readonly after: Readonly<Record<string, Itf>>;
}

export function scriptFile(run: RunInfo, violation: Violation): string {
  const { kind, property, instance, message, trace, ending, failedStep } = violation;
  const sets = nodeSetsOf(run);
  const nodes = sets.flatMap(({ members }) => members);
  const failed = failedStep && {
    step: { ...stepStart(trace.length, failedStep, nodes), received: failedStep.received },
  };
  const header: HeaderLine = {
    format: "dscheck-script",
    version: SCRIPT_VERSION,
    dscheck: run.version,
    spec: run.spec,
    file: run.file,
    command: run.command,
    parameters: run.parameters,
    nodes,
    idSets: Object.fromEntries(sets.map(({ name, members }) => [name, members])),
    prepared: run.isPrepared === true || trace[0]?.choice != null,
    steps: trace.length - 1,
    expect: claimOf(kind, property),
    failure: kind === "scenario" ? null : { kind, property, instance, message, ...failed },
    loopTo: ending?.loopTo ?? null,
    state: trace[0]?.state ?? {},
  };
  const lines = trace.slice(1).map((step, at) => stepLine(step, trace[at], run, nodes));
  return `${[header, ...lines].map((line) => JSON.stringify(line)).join("\n")}\n`;
}

function stepLine(step: TraceStep, before: TraceStep, run: RunInfo, nodes: readonly string[]): StepLine {
  const changes = (byPosition: boolean): StateChange[] =>
    withoutLibrary(() => changesBesideMessages(before.state, step.state, run.networks, step, byPosition));
  const lists = listChangesIn(changes(false));
  return {
    ...stepStart(step.step, step, nodes),
    fault: step.fault,
    ...(step.faultKind && { faultKind: step.faultKind }),
    received: step.received,
    lost: step.lost,
    discarded: step.discarded,
    sent: step.sent,
    doubled: step.doubled,
    changed: byPath(changes(true)),
    ...(Object.keys(lists).length === 0 ? {} : { lists }),
    after: changedParts(before.state, step.state, run),
  };
}

function stepStart(number: number, step: AttemptedStep, nodes: readonly string[]): StepStart {
  return {
    step: number,
    action: step.actionName,
    text: step.action,
    arguments: step.arguments,
    node: nodeOf(step, nodes),
  };
}

/** Returns the id sets that own variables or mailboxes. */
function nodeSetsOf({ declared }: RunInfo): RunInfo["declared"]["idSets"] {
  const owners = new Set(declared.variables.flatMap((variable) => variable.owners));
  return declared.idSets.filter(({ name }) => owners.has(name));
}

/** Returns the acting node: the receiver of a delivery, else the first argument that is a node, else null. */
function nodeOf({ arguments: given, received }: AttemptedStep, nodes: readonly string[]): string | null {
  if ("message" in given) return received[0]?.to ?? null;
  for (const value of Object.values(given))
    if (typeof value === "string" && nodes.includes(value)) return value;
  return null;
}

/** Returns the new values of the changed variables. A per-node variable includes only the nodes that changed. */
function changedParts(before: ItfState, after: ItfState, { networks }: RunInfo): Record<string, Itf> {
  const parts: Record<string, Itf> = {};
  for (const [name, value] of Object.entries(after)) {
    const old = before[name];
    if (networks.includes(name) || old === undefined || same(old, value)) continue;
    const [owned, oldOwned] = [mapEntries(value), mapEntries(old)];
    parts[name] = owned === null || oldOwned === null ? value : changedEntries(oldOwned, owned);
  }
  return parts;
}

function changedEntries(before: ItfEntries, after: ItfEntries): Itf {
  return Object.fromEntries(
    after
      .filter(([owner, value]) => !before.some(([other, old]) => same(owner, other) && same(old, value)))
      .map(([owner, value]) => [ownerText(owner), value]),
  );
}
