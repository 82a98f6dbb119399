/** A step of a trace in the JSON reports of checks, replays and comparisons. */

import type { Itf, ItfState, TraceStep } from "../../engine/step/trace.ts";
import {
  changesByPosition,
  changesOf,
  isSetChange,
  type ListChanges,
  listChangesIn,
  type StateChange,
} from "../changes.ts";
import type { MESSAGE_WORDS } from "../itf.ts";
import { inNotation } from "../notation.ts";

/** A changed value, or the members that a set gained and lost. `before` or `after` is absent if there was no value. */
export type ReportedChange =
  | { readonly before?: Itf; readonly after?: Itf }
  | { readonly added: readonly Itf[]; readonly removed: readonly Itf[] };

/** A step of a trace. Step 0, the initial state, lacks the fields that describe an action. */
export interface ReportedStep
  extends Pick<TraceStep, "step" | "action" | "alias" | "innerAction">,
    Partial<
      Pick<
        TraceStep,
        | "location"
        | "arguments"
        | "fault"
        | "relevant"
        | "operations"
        | "recorded"
        | (typeof MESSAGE_WORDS)[number]
      >
    > {
  /** The kind of fault; absent if the step is not a fault. */
  readonly faultKind?: string;
  /** The changes by path, such as `server[n1].log[2]`. Lists are compared by position. Absent at step 0. */
  readonly changed?: Readonly<Record<string, ReportedChange>>;
  /** The items that were inserted into or removed from lists. `changed` also lists the items that merely shifted. */
  readonly lists?: ListChanges;
  /** Present at the first and the last step; at every step with `fullStates` or for a TLA+ spec. */
  readonly state?: ItfState;
}

export function reportedStep(
  trace: readonly TraceStep[],
  step: TraceStep,
  at: number,
  networks: readonly string[],
  fullStates: boolean,
): ReportedStep {
  const isWhole = fullStates || at === 0 || at === trace.length - 1;
  const state = { ...(isWhole && { state: step.state }), ...(step.alias && { alias: step.alias }) };
  if (at === 0) return { step: step.step, action: step.action, relevant: step.relevant, ...state };
  const lists = listChangesIn(inNotation(null, () => changesOf(trace[at - 1].state, step.state, networks)));
  return {
    step: step.step,
    action: step.action,
    location: step.location,
    ...(step.innerAction && { innerAction: step.innerAction }),
    arguments: step.arguments,
    fault: step.fault,
    ...(step.faultKind === undefined ? {} : { faultKind: step.faultKind }),
    relevant: step.relevant,
    sent: step.sent,
    received: step.received,
    discarded: step.discarded,
    lost: step.lost,
    doubled: step.doubled,
    ...(step.operations && { operations: step.operations }),
    ...(step.recorded && { recorded: step.recorded }),
    changed: changedByPath(trace[at - 1].state, step.state, networks),
    ...(Object.keys(lists).length === 0 ? {} : { lists }),
    ...state,
  };
}

export function changedByPath(
  before: ItfState,
  after: ItfState,
  networks: readonly string[],
): Record<string, ReportedChange> {
  return byPath(inNotation(null, () => changesByPosition(before, after, networks)));
}

export function byPath(changes: readonly StateChange[]): Record<string, ReportedChange> {
  const changed: Record<string, ReportedChange> = {};
  for (const change of changes)
    changed[change.path] = isSetChange(change)
      ? { added: change.added, removed: change.removed }
      : {
          ...(change.before === undefined ? {} : { before: change.before }),
          ...(change.after === undefined ? {} : { after: change.after }),
        };
  return changed;
}
