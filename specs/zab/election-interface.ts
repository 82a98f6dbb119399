/** Zab: the interface between the ensemble and a leader election. elections.ts lists the implementations. */
import type { State } from "dscheck";
import type { Node } from "./server.ts";

export interface Election {
  /** Server j looks for a leader from now on. */
  readonly begin: (s: State, j: Node) => State;
  /** Server j, which is looking after a restart, has forgotten what it heard; null if there is nothing to forget. */
  readonly forget: ((s: State, j: Node) => State) | null;
  /** Server j follows leader i from now on, or leads if it is that itself. */
  readonly end: (s: State, i: Node, j: Node) => State;
  /** Whether server i, which is looking, may lead. */
  readonly mayLead: (s: State, i: Node) => boolean;
  /** Whether server j, which is looking, may follow leader i. */
  readonly mayFollow: (s: State, i: Node, j: Node) => boolean;
  /** Whether leader i, which has no quorum, waits for one. */
  readonly isAwaited: (s: State, i: Node) => boolean;
}
