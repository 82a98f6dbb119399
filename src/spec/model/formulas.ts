/** The types by which a TLA+ model prints its steps and decides its temporal formulas. */
import type { StateView } from "../state/state.ts";

/** A value in ITF's encoding. */
export type ItfValue =
  null | boolean | number | string | readonly ItfValue[] | { readonly [field: string]: ItfValue };

/** The printed form of an action or property with its arguments. */
export interface PrintedCall {
  readonly name: string;
  /** `(n1, "ack")`, or empty. */
  readonly text: string;
  readonly arguments: Readonly<Record<string, ItfValue>>;
}

export type StepTest = (before: StateView, after: StateView) => boolean;

/**
 * All reachable states, without symmetry, and their steps; both are numbered from 0. State s has the steps from
 * `first[s]` up to, but not including, `first[s + 1]`. Its first step is a stuttering step.
 */
export interface StateGraph {
  readonly initial: readonly number[];
  readonly first: Int32Array;
  /** For each step: the successor state. */
  readonly made: Int32Array;
  /**
   * For each state: the state that represents it. Without a VIEW, that is the state itself. With a VIEW, it is the
   * first state with the same view. The entry is -1 if the state violates a constraint.
   */
  readonly standsFor: Int32Array;
  /** For each step: the index of its action in `instances`; -1 for a stuttering step. */
  readonly by: Int32Array;
  /** Empty if the graph does not say which action takes a step. */
  readonly instances: readonly {
    readonly action: { readonly name: string };
    readonly bound: Readonly<Record<string, unknown>>;
  }[];
  /** Returns the id of the value in a state's slot. Equal values have equal ids. */
  readonly partAt: (state: number, slot: number) => number;
  /** Evaluates a test on two states. `onRead` gets each slot that is read, with side 0 (`before`) or 1 (`after`). */
  readonly ask: (
    test: StepTest,
    before: number,
    after: number,
    onRead?: (slot: number, side: number) => void,
  ) => boolean;
  /** Throws if the search must end. */
  readonly heed: () => void;
}

/** An infinite behaviour. It repeats the steps from `loopTo` on, or stutters if there are no such steps. */
export interface GraphLasso {
  readonly start: number;
  readonly steps: readonly number[];
  readonly loopTo: number;
  /** The violated part of the formula, in words; may be empty. */
  readonly message: string;
  /** See FairProcess in engine/step/trace.ts. */
  readonly fair: readonly {
    readonly name: string;
    readonly strength: "weak" | "strong";
    readonly takenAt: number | null;
    readonly impossibleAt: number | null;
    readonly isNeverPossible?: true;
  }[];
}

/** Decides a temporal formula. `vacuous` means that the graph has no fair behaviour. */
export type Decide = (graph: StateGraph) => GraphLasso | "holds" | "vacuous";
