/** The interface between the search with few delays and its two ways to find the successors of a state. */
import type { Envelope } from "./links.ts";

/** The envelopes that a stored state must still deliver, and the cuts on the way to it. */
export interface Pending {
  readonly cutCount: number;
  /** The envelopes that the search has chosen to delay. */
  readonly delayed: readonly Envelope[];
  /** The envelopes that no action could take so far. */
  readonly refused: readonly Envelope[];
}

export const NOTHING_PENDING: Pending = { cutCount: 0, delayed: [], refused: [] };

/** Receives the state that `Stepping` has at `depth`. `isLate`: whether the steps to it include a late arrival. */
export type OnSuccessor = (depth: number, pending: Pending, isLate: boolean) => void;

export interface Expansion {
  /** Reports the successors of the state at depth 0, in an order that depends only on its content and on `pending`. */
  expand(pending: Pending, onSuccessor: OnSuccessor): void;
}
