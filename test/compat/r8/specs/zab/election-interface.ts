/** Zab: the interface between the ensemble and a leader election. elections.ts lists the implementations. */
import type { State } from "dscheck";
import type { Node } from "./server.ts";

export interface Election {
  /** Called when server j starts to look for a leader. */
  readonly begin: (s: State, j: Node) => State;
  /** Clears the election state of server j after a restart. Null if this election keeps no state per server. */
  readonly forget: ((s: State, j: Node) => State) | null;
  /** Called when server j starts to follow leader i, or starts to lead if j is i. */
  readonly end: (s: State, i: Node, j: Node) => State;
  /** Returns whether server i, which is looking for a leader, may lead. */
  readonly mayLead: (s: State, i: Node) => boolean;
  /** Returns whether server j, which is looking for a leader, may follow leader i. */
  readonly mayFollow: (s: State, i: Node, j: Node) => boolean;
  /** Returns whether leader i, which has no quorum, must keep waiting for one and may not give up. */
  readonly isAwaited: (s: State, i: Node) => boolean;
}
