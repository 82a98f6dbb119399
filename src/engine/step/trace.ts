/**
 * Traces and violations as plain data, which can cross threads and be printed. Values are in ITF's encoding (Apalache
 * ADR-015): #map, #set, #tup and plain numbers, with model values written as their names.
 */
import type { Place } from "../../base/place.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { Subformula } from "../../spec/model/front-end.ts";

export type { Place };

/** A call on the stack of an error. */
export interface StackFrame extends Place {
  /** The text of the line. Absent while the place refers to the bundle. */
  readonly text?: string;
}

/** A value of the spec. Maps, sets and tuples are objects with the field `#map`, `#set` or `#tup`. An id is its name. */
export type Itf = null | boolean | number | string | readonly Itf[] | { readonly [field: string]: Itf };

/** The value of each variable. A variable with owners is a `#map` from the owner (or a `#tup` of owners) to a value. */
export type ItfState = Readonly<Record<string, Itf>>;

export interface TraceMessage {
  readonly network: string;
  readonly from: string | null;
  readonly to: string;
  readonly message: Itf;
  /** Only in TLA+: set for a received message that is still in the network. */
  readonly stays?: true;
}

/** The call or the end of a client's operation, which a step marked for the `m.linearizable` named `property`. */
export interface OperationEvent {
  readonly property: string;
  readonly does: "call" | "returns" | "timesOut" | "fails";
  readonly client: Itf;
  /** Absent if the spec ended an operation that was not open. */
  readonly operation?: Itf;
  readonly result?: Itf;
  /** Set if this event is the first that has no linearization: the results that the operation could have returned. */
  readonly possible?: readonly Itf[];
}

/** Stands for the history variable of an `m.linearizable` in causes, which show none of its values. */
export const OPERATIONS = "the operations of the clients";

export interface TraceStep {
  /** 0 for the initial state. */
  readonly step: number;
  /** The text of the step, such as `Timeout(n1)`; null for the initial state. */
  readonly action: string | null;
  readonly actionName: string | null;
  /** Where the action is declared. */
  readonly location: Place | null;
  /** In TLA+: the alternative that the step took inside its action, such as `A` in `(A \/ B) /\ C`. */
  readonly innerAction?: Subformula;
  /** The arguments by name. A delivery has `message`. */
  readonly arguments: Readonly<Record<string, Itf>>;
  /** Whether the step is a fault. */
  readonly fault: boolean;
  /** Absent if the step is not a fault. */
  readonly faultKind?: FaultKind;
  readonly state: ItfState;
  /** The value of a TLA+ spec's ALIAS, which is printed instead of the state. */
  readonly alias?: ItfState;
  /** Messages that the step sent. */
  readonly sent: readonly TraceMessage[];
  /** Messages that the step received. */
  readonly received: readonly TraceMessage[];
  /** Messages that were removed from a network unread, by the action or because their receivers ignore them. */
  readonly discarded: readonly TraceMessage[];
  /** Set if the action itself discarded a message, and not only `m.ignore`. */
  readonly discardsItself?: true;
  /** Messages that a network fault lost. */
  readonly lost: readonly TraceMessage[];
  /** Messages that a network fault duplicated. */
  readonly doubled: readonly TraceMessage[];
  /** The calls and ends of operations that the step marked for an `m.linearizable`; absent if none. */
  readonly operations?: readonly OperationEvent[];
  /** The events that the step recorded in histories; absent if none. */
  readonly recorded?: readonly { readonly history: string; readonly event: Itf }[];
  /** The values that a step with `recorded` read. */
  readonly read?: readonly Pick<ReadValue, "what" | "value">[];
  /** The texts of the steps that are enabled in `state`, such as `Timeout(n1)`. */
  readonly enabled: readonly string[];
  /** Whether the step is marked `*`: it last wrote a value that the failure read, or it is a main cause. */
  readonly relevant: boolean;
  /** Identifies this step among the steps with the same text; null if the text is unambiguous. */
  readonly choice: StepChoice | null;
  /** Only in step 0: the declared initial state and the steps of `m.startAfter`. The last of them has the number 0. */
  readonly given?: readonly TraceStep[];
}

/** A step without an action, a state or messages. Other steps are built by overriding its fields. */
export const BLANK_STEP: TraceStep = {
  step: 0,
  action: null,
  actionName: null,
  location: null,
  arguments: {},
  fault: false,
  state: {},
  sent: [],
  received: [],
  discarded: [],
  lost: [],
  doubled: [],
  enabled: [],
  relevant: false,
  choice: null,
};

export type AttemptedStep = Pick<TraceStep, "action" | "actionName" | "arguments" | "received">;

/** Selects one of several distinct next states that have the same step text, or one of several initial states. */
export interface StepChoice {
  /** The number of candidate states. */
  readonly of: number;
  /** A pattern for the arguments that narrows down the states; null if the arguments do not distinguish them. */
  readonly arguments: Readonly<Record<string, Itf>> | null;
  /** The position (from 1, in the Stepper's order) among the states that match `arguments`; null if only one does. */
  readonly place: number | null;
}

/** A value that the failed property read. */
export interface ReadValue {
  /** The path of the value, such as `server[n1].log`. */
  readonly what: string;
  /** Whether the value was read before or after the last step. Step properties read both states. */
  readonly side: "before" | "after";
  readonly value: Itf;
  /** The step that last wrote the value; 0 if it is still the initial value. */
  readonly writtenAt: number;
  /** For a list, set or map whose items come from several steps: the step that wrote each item. Absent after very many writes. */
  readonly itemsWrittenAt?: readonly number[];
}

/** Returns the steps that wrote the values in `reads`, or their items. Includes 0 for an initial value. */
export function writersOf(reads: readonly ReadValue[]): Set<number> {
  return new Set(reads.flatMap(({ writtenAt, itemsWrittenAt = [] }) => [writtenAt, ...itemsWrittenAt]));
}

/** A change that mattered: without it, a later step or the failure would have been different. */
export interface Cause {
  readonly step: number;
  /** The path of the changed value, such as `server[n3].votedFor`. */
  readonly what: string;
  readonly before: Itf;
  readonly after: Itf;
  /** The later step that depended on the change; null if the failure itself did. */
  readonly by: number | null;
  /** The effect that step `by` would lose without this change; null if that step would not be enabled at all. */
  readonly missing: Effect | null;
  /** Set if the change is the sending of this message, which `by` received. `what` then names the link. */
  readonly message?: TraceMessage;
  /** Set if undoing any one value that the failure read changes nothing. This value may then be irrelevant. */
  readonly uncertain?: true;
  /** Set if the failure read this value in a guard: without the change, it returns before it reads its other values. */
  readonly guard?: true;
  /** Set if the failure read a history, in which this step changed a count: the previous step that changed that count. */
  readonly countedAt?: number;
  /** Set for one cause of each marked step that has causes. 1 is the most important. */
  readonly rank?: number;
}

/** An effect of a step: a message that it sent, or the new value of a variable or field. */
export type Effect = { readonly message: TraceMessage } | { readonly what: string; readonly value: Itf };

/** An effect of a step that differs in a correct version of the spec. `undefined` stands for a missing map entry. */
export type EffectDifference =
  | {
      readonly path: string;
      readonly before: Itf | undefined;
      readonly actual: Itf | undefined;
      readonly correct: Itf | undefined;
    }
  | { readonly sent: TraceMessage | null; readonly sentByCorrect: TraceMessage | null }
  /** Both versions send both messages on one FIFO link, but in opposite orders. */
  | { readonly sentFirst: TraceMessage; readonly sentFirstByCorrect: TraceMessage }
  /** Only one version removes this message from the network. */
  | { readonly removed: TraceMessage; readonly isByCorrect: boolean };

/** A value that disables a step. With the value `enabling` in its place, the step would be enabled. */
export interface DisablingValue extends Pick<ReadValue, "what" | "value"> {
  readonly enabling: Itf;
}

/** `undefined` stands for a missing map entry or list item. */
export interface StepChange {
  readonly path: string;
  readonly before: Itf | undefined;
  readonly after: Itf | undefined;
}

/** The first step of a trace that differs in a correct version. Without `effects`, that version cannot take the step. */
export interface FirstDifference {
  readonly step: number;
  readonly effects: readonly EffectDifference[];
  readonly obstacle?: DisablingValue;
  /** Set if only the correct version writes a value here, and reads it in a later step of the trace. */
  readonly omitsNeededWrite?: true;
}

/**
 * The result of replaying a trace on a correct `version`, such as "the spec with bug=none", or why the replay failed.
 * `keptSince` is the step that wrote the value of the first effect, if the failing version keeps that value.
 * `prevented` is a change that the failure needs, if the correct version cannot take the step.
 * `sharedWith` names a version without the variant's change that fails in the same way.
 */
export type TraceComparison =
  | (FirstDifference & {
      readonly version: string;
      readonly keptSince?: number;
      readonly prevented?: StepChange;
    })
  | { readonly sharedWith: string }
  | { readonly failure: string };

/** The loop of a lasso. The steps after `loopTo` repeat forever; if there are none, the behaviour stutters. */
export interface LassoLoop {
  /** The step whose state equals the last state of the trace. */
  readonly loopTo: number;
  /** For `leadsTo`: the step where the premise is true and after which the goal is never reached. */
  readonly dueAt?: number;
  /** Shows that the loop is fair: says for each fairness condition how the loop satisfies it. */
  readonly fair: readonly FairProcess[];
  /** The actions that are enabled in the loop, but have no fairness. Absent if there are none, and in TLA+. */
  readonly unfair?: readonly string[];
}

/** An action, an action instance or a group of actions that has a fairness condition. */
export interface FairProcess {
  /** An instance such as `Timeout(n1)`, or the names of the actions. */
  readonly name: string;
  readonly strength: "weak" | "strong";
  /** The step of the loop that takes the action, or null. */
  readonly takenAt: number | null;
  /** If the action is not taken: a step of the loop after which it is disabled. */
  readonly impossibleAt: number | null;
  /** Set if the action is disabled in every state of the loop, which also satisfies strong fairness. */
  readonly isNeverPossible?: true;
}

/** A step that is enabled, but leaves the state as it is. */
export interface IdleStep {
  /** The text of the step, such as `Retry(n1)`. */
  readonly action: string;
  /** In the order in which the action read them. */
  readonly reads: readonly ReadValue[];
}

export type ViolationKind =
  | "invariant"
  | "step"
  | "deadlock"
  | "assertion"
  | "action-error"
  | "property-error"
  | "temporal"
  /** A simulation's fair runs from the end of the trace did not reach the goal of a temporal property. Not a proof. */
  | "no-progress"
  /** Not a failure: the trace is a replayed path. */
  | "scenario";

/** The outcome that a scenario expects if it ends in a violation of each kind (see `CLAIMS` in scenario.ts). */
export const OUTCOMES: Readonly<Record<ViolationKind, string | null>> = {
  invariant: "violated",
  step: "violated",
  // A replay is finite, so it cannot show that something never happens.
  temporal: null,
  "no-progress": null,
  assertion: "violated",
  deadlock: "deadlock",
  "action-error": "throws",
  "property-error": "throws",
  scenario: "reached",
};

/** The fields that say what has failed. An action may have the name of a property, so the name alone does not say it. */
interface Failed {
  readonly kind: string;
  readonly property: string;
}

export function isOfAction({ kind }: Pick<Failed, "kind">): boolean {
  return kind === "assertion" || kind === "action-error";
}

/** Whether a failure belongs to the property with this name, and not to an action or a deadlock. */
export function isOfProperty(failed: Failed, name: string): boolean {
  return failed.property === name && !isOfAction(failed) && failed.kind !== "deadlock";
}

/** Returns the description of the property that has failed; "" if there is none. */
export function meaningOf(failed: Failed, meanings: Readonly<Record<string, string>>): string {
  return isOfProperty(failed, failed.property) ? (meanings[failed.property] ?? "") : "";
}

export interface Violation {
  readonly kind: ViolationKind;
  /** The name of the property, the name of the action that threw or failed an assertion, or "deadlock". */
  readonly property: string;
  /** The name of an action's failure within a search, if it differs from `property`; see `failureOfAction`. @internal */
  readonly failureName?: string;
  /** Set if the error was thrown by a constraint (named by `property`) or by the property's `premise` function. */
  readonly question?: "constraint" | "premise";
  /** The parameter values for which the property failed, such as `(n1, n2)`; empty if it has no parameters. */
  readonly instance: string;
  /** The message of the failed assertion or thrown error; otherwise empty. */
  readonly message: string;
  readonly trace: readonly TraceStep[];
  /** The values that the property read, each with the step that wrote it. For a temporal one: its goal, in the last state. */
  readonly reads: readonly ReadValue[];
  /** The step after the end of `trace` whose action failed an assertion or threw. */
  readonly failedStep?: AttemptedStep;
  /** The line that threw, or else the declaration of the property or action. */
  readonly location: Place | null;
  /** After a throw or a failed assertion in TypeScript: the spec's own frames, the innermost first. */
  readonly stack?: readonly StackFrame[];
  /** The text from the option `explain` of the invariant. */
  readonly explanation?: string;
  /** In TLA+: the first false conjunct of the invariant. */
  readonly falseConjunct?: Subformula;
  /** Set if the violated TLA+ formula constrains only initial states. `kind` is then `invariant`. */
  readonly isInitial?: true;
  /** Set by the ordered search if TLC would report this temporal formula's violation with an invariant's exit code. */
  readonly isSafety?: true;
  /** Set for a deadlock that only the paths from its state show; see stuck/stuck-rule.ts. */
  readonly cannotEnd?: true;
  /** For a temporal property: the loop at the end of the trace. */
  readonly ending?: LassoLoop;
  /** The fair steps that only run without effect in the loop or the last state. In a deadlock, any such steps. Absent if none. */
  readonly idleSteps?: readonly IdleStep[];
  /** The steps that could change one of those states, but have no fairness, such as `Send(n1)`. Absent if none, and in TLA+. */
  readonly unfairSteps?: readonly string[];
  /** Set if the temporal property was shown to hold with weak fairness for these actions, each of which is needed. */
  readonly missingFairness?: readonly string[];
  /** The earlier changes that led to the failure. Absent if they are unknown, as for a deadlock. */
  readonly causes?: readonly Cause[];
  /** Absent if no correct version is known, if it cannot be compared, or if it takes the same steps. */
  readonly comparison?: TraceComparison;
  /** Set if a limit or an interrupt ended the search for `causes` early. */
  readonly isCutShort?: true;
}

/** A value that differs between a recorded trace and the current spec. Both values are formatted as in traces. */
export interface ValueDifference {
  /** A variable, or a path into it, such as `server[n1].term`. */
  readonly path: string;
  readonly recorded: string;
  readonly now: string;
}

export interface StepDifference extends ValueDifference {
  /** 0 for the initial state. */
  readonly step: number;
}
