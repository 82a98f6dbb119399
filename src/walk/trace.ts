/**
 * A trace and what failed at its end, as plain data that crosses threads and can be printed. Values are in ITF's encoding
 * (Apalache ADR-015): #map, #set, #tup, plain numbers; model values by name.
 */
import type { FaultKind } from "../spec/faults/kinds.ts";

/** A place in a source file; line and column count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A value in ITF's encoding. */
export type Itf = null | boolean | number | string | readonly Itf[] | { readonly [field: string]: Itf };

/** A state: a value per variable; a variable with owners is a `#map` from owner (or `#tup` of owners) to value. */
export type ItfState = Readonly<Record<string, Itf>>;

export interface TraceMessage {
  readonly network: string;
  readonly from: string | null;
  readonly to: string;
  readonly message: Itf;
}

export interface TraceStep {
  /** 0 for the initial state. */
  readonly step: number;
  /** `Timeout(n1)`; null for the initial state. */
  readonly action: string | null;
  readonly actionName: string | null;
  /** Where the action is declared. */
  readonly location: Place | null;
  readonly arguments: Readonly<Record<string, Itf>>;
  readonly fault: boolean;
  /** Which kind of fault; left out for other steps. */
  readonly faultKind?: FaultKind;
  readonly state: ItfState;
  /** The value of the ALIAS of a spec in TLA+, which is printed in place of the state. */
  readonly alias?: ItfState;
  readonly sent: readonly TraceMessage[];
  readonly received: readonly TraceMessage[];
  /** Taken out of a network unread: by the action, or because their receivers ignore them. */
  readonly discarded: readonly TraceMessage[];
  /** What the network did by itself, within its budgets of faults. */
  readonly lost: readonly TraceMessage[];
  readonly doubled: readonly TraceMessage[];
  /** What is possible in the state after this step: `Timeout(n1)`, ... */
  readonly enabled: readonly string[];
  /** Whether this step was the last to write something that the failed property read. */
  readonly relevant: boolean;
  /** What tells this step from others with the same text; null where the text is enough. */
  readonly choice: StepChoice | null;
}

/** One of several different next states that the same text leads to (or one of several initial states). */
export interface StepChoice {
  /** How many there are. */
  readonly of: number;
  /** The part of the arguments that leaves the fewest of them; null when the arguments tell nothing apart. */
  readonly arguments: Readonly<Record<string, Itf>> | null;
  /** The place among those that are left, from 1, in the order of the Stepper; null when it is the only one. */
  readonly place: number | null;
}

/** A value that the failed property read. */
export interface ReadValue {
  /** `server[n1].log` */
  readonly what: string;
  /** Step properties read the state before and after the last step. */
  readonly side: "before" | "after";
  readonly value: Itf;
  /** The step that last wrote it; 0 when it is as in the initial state. */
  readonly writtenAt: number;
}

/** Something that a step changed, and that mattered: had it stayed as it was, another step or the end were different. */
export interface Cause {
  readonly step: number;
  /** `server[n3].votedFor` */
  readonly what: string;
  readonly before: Itf;
  readonly after: Itf;
  /** The step for which it mattered; null for the failure itself. */
  readonly by: number | null;
  /** What that step would not have done, of what was needed later; null where it would not have been possible. */
  readonly missing: Effect | null;
}

/** What a step did: a message that it sent, or what it made of a variable or a field. */
export type Effect = { readonly message: TraceMessage } | { readonly what: string; readonly value: Itf };

/** How a run goes on for ever after its last step: it takes the steps after `loopTo` again and again, or none if that is the last. */
export interface Ending {
  /** The step whose state is the last one, too. */
  readonly loopTo: number;
  /** Of `leadsTo`: the step since which it is due and stays undone. */
  readonly dueAt?: number;
  /** Why the run is fair, for each that can go on somewhere in it. */
  readonly fair: readonly FairProcess[];
}

/** What must go on happening where it can. */
export interface FairProcess {
  /** `Timeout(n1)`, or names of actions. */
  readonly name: string;
  readonly strength: "weak" | "strong";
  /** The step that takes it, if one does; else a state of the loop, by its step, in which it is not possible. */
  readonly takenAt: number | null;
  readonly impossibleAt: number | null;
  /** Set where it is possible in no state of the loop, so that strong fairness allows it, too. */
  readonly isNeverPossible?: true;
}

export type ViolationKind =
  | "invariant"
  | "step"
  | "deadlock"
  | "assertion"
  | "action-error"
  | "property-error"
  | "temporal"
  /** No failure: a path that was replayed. */
  | "scenario";

export interface Violation {
  readonly kind: ViolationKind;
  /** The property; the action for assertions and errors in actions; "deadlock". */
  readonly property: string;
  /** What threw, where it is not the property itself: a constraint, which is named as if it were one, or its premise. */
  readonly question?: "constraint" | "premise";
  /** Values of the property's parameters for which it failed: `(n1, n2)`, or empty. */
  readonly instance: string;
  /** What was thrown, for assertions and errors; else empty. */
  readonly message: string;
  readonly trace: readonly TraceStep[];
  readonly reads: readonly ReadValue[];
  /** The line that threw; else where the property or action is declared. */
  readonly location: Place | null;
  /** Set where an initial state violates a formula of TLA+ that says nothing of later ones. The kind is `invariant`. */
  readonly isInitial?: true;
  /** Set by the ordered search for a temporal formula of TLA+ to which TLC gives the exit code of an invariant. */
  readonly isSafety?: true;
  /** Of a temporal property: how the run goes on for ever. */
  readonly ending?: Ending;
  /** By what earlier steps changed; left out where that is not known, as of a deadlock. */
  readonly causes?: readonly Cause[];
  /** Set where a limit or an interrupt ended the search for causes. */
  readonly isCutShort?: true;
}

/** A value that a recorded trace has otherwise than the spec gives it now. Both are texts, as traces print them. */
export interface ValueDifference {
  /** The variable, or the part of it: `server[n1].term`. */
  readonly path: string;
  readonly recorded: string;
  readonly now: string;
}

export interface StepDifference extends ValueDifference {
  /** 0 for the initial state. */
  readonly step: number;
}
