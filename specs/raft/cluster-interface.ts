/** Raft: the variables and steps that `declareCluster` (cluster.ts) returns, and passes to features. */
import type { Budget, IdSet, Network, PerNode, State, Unordered } from "dscheck";
import type { Histories } from "./histories.ts";
import type { Lemma } from "./properties.ts";
import type { Marked, Rules } from "./protocol.ts";
import type { Header, Message, Node, ServerRecord } from "./server.ts";

export interface Cluster<Me = ServerRecord, Sent extends Header = Message, AllRules = Rules> {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, Me>;
  readonly net: Network<Sent>;
  readonly requests: Budget;
  readonly rules: AllRules;
  readonly histories: Histories | null;
  /** Lemmas that its features make untrue. */
  readonly waived?: readonly Lemma[];
  /** Whether every rule is the paper's, and no feature or option changes a step. */
  readonly isPapers?: boolean;
  /** The actions in which a server does what a reduction, if it were on, would make part of another step. */
  readonly laterActions?: readonly string[];
  /** Whether server i can take one of them, other than a heartbeat that says nothing new. */
  readonly hasWork?: (s: State, i: Node) => boolean;
  /** Server i becomes `me`, and if that is a leader, commits what it can and tells the others what they lack. */
  readonly become: (s: State, i: Node, me: Me, cause?: Sent) => State;
  /** Server i starts an election. */
  readonly stand: (s: State, i: Node, cause?: Sent) => State;
  /** The same, beyond the budget of elections. */
  readonly campaign: (s: State, i: Node) => State;
  /** Returns a server after a change, with what features make of the change. */
  readonly settled: (before: Me, after: Me, cause?: Sent) => Me;
  readonly marked: Marked<Me, Sent>;
  /** As `become`, and the server then sends these messages, with the fields that features add. */
  readonly say: (s: State, i: Node, me: Me, messages: Sent | Unordered<Sent>, cause?: Sent) => State;
  /** Handles a feature's message from a leader: refuses it if its term is over, or else calls `handle` with the follower. */
  readonly fromLeader: (s: State, message: Sent, handle: (me: Me) => State) => State;
}
