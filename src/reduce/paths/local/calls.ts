/** The steps of the nodes, as data. Each belongs to one RowLayout, and is shared by all cases that use it. */
import type { MemoizedFunction } from "./tree.ts";

/** Lemma 1: a message that is sent can arrive at any later time, and any number of times. */
export interface LocalMessage {
  readonly id: number;
  readonly node: number;
  /** The slot of the link, and the engine's id of the message. Both are -1 for an update of a shared node. */
  readonly link: number;
  readonly part: number;
  /** The calls that receive it. */
  readonly calls: LocalCall[];
}

/** An action instance with the message that it receives, or the update of a shared node. */
export interface LocalCall extends MemoizedFunction<LocalCallResult> {
  readonly node: number;
  /** The action's ordinal, or UPDATE. */
  readonly action: number;
  readonly message: LocalMessage | null;
}

export interface LocalCallResult {
  readonly outcomes: readonly LocalOutcome[];
  /** The bounds that the call has hit, as the engine's bits. */
  readonly boundsHit: number;
}

/** Pairs of a position and a value. */
export type Assignments = readonly number[];

export interface LocalOutcome {
  /** Whether the step has read any budget. */
  readonly readsBudget: boolean;
  /** Whether the action has thrown. The outcome then changes nothing. */
  readonly threw: boolean;
  /** Whether the action has written anything, if only the values that were there. */
  readonly wrote: boolean;
  /** The writes to the node's row, by offset. */
  readonly writes: Assignments;
  /** The concrete ones among them; null if there are none. Equal lists are the same object. */
  readonly patch: Assignments | null;
  readonly label: EdgeLabel;
}

/** All that the formula needs to know of a step, apart from its two vertices. Equal labels are the same object. */
export interface EdgeLabel {
  readonly id: number;
  /** By the index of the abstract column. */
  readonly abstractReads: Assignments;
  readonly abstractWrites: Assignments;
  /** The reads of the shared cells, by offset. */
  readonly cellReads: Assignments;
  /** The messages of networks, and then the updates. */
  readonly sends: readonly LocalMessage[];
  /** The updates of shared nodes. A real step makes them at once. */
  readonly updates: readonly LocalMessage[];
  /** The index of the budget that the step spends, or NO_BUDGET. */
  readonly budget: number;
  /** The amount of that budget which the step has read, or UNREAD. */
  readonly amount: number;
  /** The step properties that do not apply to the step, as bits. */
  readonly exempt: number;
  /** Whether the step does nothing, apart from its patch. */
  readonly isIdle: boolean;
}

export const UPDATE = -1;
export const NO_BUDGET = -1;
export const UNREAD = -1;
