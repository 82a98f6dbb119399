/**
 * The interface between random walks and the system that they explore. The schedule, the loop and the shrinker see only
 * these types, so they know nothing about a protocol, the engine or the form of a state.
 */

import type { OutcomeEffect } from "./evaluations.ts";

/** Stands for the node of an action instance that has no id among its arguments. */
export const NO_NODE = -1;

/** An action with fixed arguments or, for a delivery, with a fixed link. */
export interface ActionInstance {
  /** The index in `System.instances`. */
  readonly ordinal: number;
  /** All instances of one action share a kind. Kinds are numbered from 0. */
  readonly kind: number;
  readonly role: "delivery" | "fault" | "local";
  /** The sender and the receiver of a delivery. Otherwise, the first and last id among the arguments. */
  readonly from: number;
  readonly to: number;
  /** The action's name and arguments. They only identify the action instance after a change of parameters, or of node names. */
  readonly words: readonly string[];
}

/** An action instance that a schedule can pick, with the message that it would receive. It may be disabled. */
export interface Choice {
  readonly instance: ActionInstance;
  /** The system's handle for the message; -1 if the action instance receives none. */
  readonly message: number;
  /** A hash of the message's content; 0 if the action instance receives none. */
  readonly content: number;
}

export interface WalkStep<State> {
  readonly choice: Choice;
  /** The index among the steps of the choice. */
  readonly outcome: number;
  readonly to: State;
  /** The node that acts, as an index into `System.nodes`, or NO_NODE. */
  readonly node: number;
  readonly isFault: boolean;
  readonly spendsBudget: boolean;
  /** Whether the action threw. `to` is then the state before the step. */
  readonly threw: boolean;
  /** Only the steps of a model have this, unless they fail without changing the state. */
  readonly effect?: OutcomeEffect;
}

/** The result of checking a step: a failure's name, a state that a constraint excludes, or a state to continue from. */
export type Checked = { readonly failure: string } | "outside" | "inside";

/** A fact about a step, such as the type of a message that it sent, and the node that the fact concerns. */
export interface Trait {
  readonly kind: string;
  readonly node: number;
}

export interface System<State> {
  /** The names of the ids. */
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly starts: readonly State[];
  /** Returns the choices of one action instance, in an order that depends only on the content of the state. */
  choicesOf(state: State, instance: ActionInstance): readonly Choice[];
  /** Returns the choices of all action instances, as a new array. */
  choices(state: State): Choice[];
  /** Returns the steps of a choice that change the state or violate a step property; none if it is disabled. */
  steps(state: State, choice: Choice): readonly WalkStep<State>[];
  /** Estimates, without a step, the limit of the budget that a choice spends: Infinity for none, null if disabled. */
  budgetOf?(state: State, choice: Choice): number | null;
  /** Returns the facts that may make a step rare. */
  traitsOf?(from: State, step: WalkStep<State>): readonly Trait[];
  check(from: State, step: WalkStep<State>): Checked;
  /** Checks a state in which a walk ends, or takes a fault. Returns the name of a failure, such as a deadlock, or null. */
  checkEnd(state: State): string | null;
  /** Checks a whole path whose steps have all passed. Set while a finding of the progress test is shrunk. */
  readonly checkPath?: ((path: WalkTrace<State>) => string | null) | null;
}

/** A system with the facts that the report of a simulation needs. */
export interface WalkedSystem<State> extends System<State> {
  /** The goals that are true in some checked state. */
  readonly reached: ReadonlySet<string>;
  /** By initial state: the name of the first check that fails in it, or null. */
  readonly startFailures: readonly (string | null)[];
  /** Returns a hash of each value that a step has changed, apart from networks. */
  changedValues(from: State, to: State): number[];
  /** Returns a hash that is equal for equal states, and for some others. Only a system with costly steps has it. */
  hashOfState?(state: State): number;
}

export interface WalkTrace<State> {
  /** An index into `System.starts`. */
  readonly start: number;
  readonly steps: readonly WalkStep<State>[];
  /** The name of the failure at the end of the path, or null. */
  readonly failure: string | null;
}

export function lastState<State>(system: System<State>, { start, steps }: WalkTrace<State>): State {
  return steps.at(-1)?.to ?? system.starts[start];
}

/** Returns a path whose steps have all passed, with the failure of `checkPath` or else `failure`. */
export function endedPath<State>(system: System<State>, path: WalkTrace<State>): WalkTrace<State> {
  return { ...path, failure: system.checkPath?.({ ...path, failure: null }) ?? path.failure };
}
