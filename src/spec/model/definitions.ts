/** What a spec declares, as data: actions, properties, predicates, and where they stand in the source. */
import type { SourceLocation } from "../call-site.ts";
import type { UnsupportedError } from "../errors.ts";
import type { FaultKind } from "../faults/kinds.ts";
import type { Outcome, State, StateView } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Call, Decide } from "./front-end.ts";

export type { SourceLocation };

/** A parameter of an action or property that ranges over fixed values. */
export interface Binding {
  readonly name: string;
  readonly values: readonly unknown[];
}

/** A parameter of an action that ranges over values computed from the state. */
export interface ComputedBinding {
  readonly name: string;
  readonly values: (state: State, fixed: Record<string, unknown>) => Iterable<unknown>;
}

/** The one computed range of an action, where it selects from a collection that a search has split into buckets. */
export interface MemberRange {
  readonly buckets: readonly StateVariable[];
  /** Returns the key of an entry if it is in the range, else nothing. `isWhole`: the state gives whole values. */
  readonly range: (
    state: State,
    fixed: Record<string, unknown>,
    entry: unknown,
    isWhole: boolean,
  ) => Iterable<unknown>;
}

export interface Receive {
  readonly network: StateVariable;
  /** Handle only messages whose `type` is this; null for all. */
  readonly type: string | null;
  /** Leave the message in the network. */
  readonly keep: boolean;
  /** Also offer messages that were delivered before (sent-bag networks). */
  readonly delivered: boolean;
}

/** What a network does to one of its messages by itself: the faults that loss and duplication budgets allow. */
export interface Transport {
  readonly does: "loss" | "duplication";
  readonly network: StateVariable;
}

/** Which messages their receiver ignores, now and for ever. */
export interface IgnoreDefinition {
  readonly network: StateVariable;
  /** The variable of each node that decides it. */
  readonly by: StateVariable;
  readonly test: (receiver: unknown, message: unknown) => boolean;
  readonly location: SourceLocation | null;
}

export interface ActionDefinition {
  readonly name: string;
  readonly ordinal: number;
  readonly bindings: readonly Binding[];
  readonly computed: readonly ComputedBinding[];
  readonly members?: MemberRange;
  readonly receive: Receive | null;
  readonly fault: FaultKind | null;
  /** In one line; may be empty. */
  readonly meaning: string;
  /** The feature that declared it, or null. */
  readonly feature: string | null;
  /** Null for the actions that a spec declares. */
  readonly transport: Transport | null;
  /** Whether it is a fault that every model can have (faults/), and not the spec's own. */
  readonly isStandardFault?: boolean;
  /** The parameters whose nodes take the step together; left out where it is not said. */
  readonly by?: readonly string[];
  /** Called with the bindings by name, or with the message. */
  readonly run: (state: State, argument: unknown) => Outcome;
  /** The same without the question whether a fault keeps it from happening, where one can; else left out. */
  readonly withoutFaults?: ActionDefinition["run"];
  /** How a step is printed, if not by the name and the bindings as they are. */
  readonly call?: (bound: Readonly<Record<string, unknown>>) => Call;
  readonly location: SourceLocation | null;
}

/**
 * Of what happens in the end, if whoever is declared fair goes on: see Model.eventually and the methods after it.
 * `temporal` is any formula of TLA+.
 */
export const TEMPORAL_KINDS = [
  "eventually",
  "leadsTo",
  "infinitelyOften",
  "eventuallyAlways",
  "temporal",
] as const;
export type TemporalKind = (typeof TEMPORAL_KINDS)[number];

export type PropertyKind = "invariant" | "step" | "reachable" | TemporalKind;

export function isTemporal(kind: string): kind is TemporalKind {
  return (TEMPORAL_KINDS as readonly string[]).includes(kind);
}

/** Weak: what can happen and goes on being possible happens. Strong: what can happen again and again happens. */
export type Strength = "weak" | "strong";

export const FAIRNESS_GRAINS = ["instance", "action", "group"] as const;

/** Actions that are fair: each with each of its arguments, each as a whole, or all together. */
export interface FairnessDefinition {
  readonly strength: Strength;
  readonly actions: readonly string[];
  readonly per: (typeof FAIRNESS_GRAINS)[number];
  readonly location: SourceLocation | null;
}

/** A formula of TLA+ may be several of these, of different kinds, under one name. */
export interface PropertyDefinition {
  readonly name: string;
  readonly kind: PropertyKind;
  readonly ordinal: number;
  readonly bindings: readonly Binding[];
  /** Of one state; for temporal properties what is to happen. */
  readonly test: (state: StateView, bound: Record<string, unknown>) => boolean;
  /** Step properties: of a state and its successor. */
  readonly step: (before: StateView, after: StateView, bound: Record<string, unknown>) => boolean;
  /** When the property says something; for `leadsTo` what is followed. */
  readonly premise: ((state: StateView, bound: Record<string, unknown>) => boolean) | null;
  /** Actions whose steps a step property does not speak about. */
  readonly except: readonly string[];
  /** Actions whose steps alone it speaks about; null for all others than `except`. */
  readonly only: readonly string[] | null;
  /** The feature that declared it, or null. */
  readonly feature: string | null;
  /** Reachability: false when these parameters are too small for it; then it is listed as not checked. */
  readonly expected: boolean;
  /** See ActionDefinition. */
  readonly call?: ActionDefinition["call"];
  /** Set for an invariant that speaks of initial states alone. */
  readonly isInitial?: true;
  /** Set for a formula of TLA+ that is decided when the search is over. Its kind is `temporal`. */
  readonly role?: "postcondition" | "possible";
  /** Decides a property of the kind `temporal`. */
  readonly decide?: Decide;
  /** Set if it has no `<>` and the spec has no fairness, so that a finite run violates it. */
  readonly isSafety?: true;
  /** Why the property cannot be decided. A check that selects it is refused. */
  readonly refusal?: UnsupportedError;
  readonly meaning: string;
  readonly location: SourceLocation | null;
}

/** A reduction of the spec, which may hide violations where one of these properties is violated. */
export interface ReductionDefinition {
  readonly name: string;
  readonly restsOn: readonly string[];
}

/** A constraint on the states to explore, or the test for final states. */
export interface PredicateDefinition {
  readonly name: string;
  readonly test: (state: StateView) => boolean;
  readonly location: SourceLocation | null;
}
