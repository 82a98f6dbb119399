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
  /** Lemmas that do not hold with the cluster's features. */
  readonly waived?: readonly Lemma[];
  /** Whether every rule is the paper's, and no feature or option changes a step. */
  readonly isPapers?: boolean;
  /** The actions that exist only because a reduction is off. The reduction would merge them into other steps. */
  readonly laterActions?: readonly string[];
  /** Returns whether server i can take one of `laterActions`. A heartbeat without new information does not count. */
  readonly hasWork?: (s: State, i: Node) => boolean;
  /** Sets server i to `me`. A leader then commits the entries that it can, and sends its followers what they lack. */
  readonly become: (s: State, i: Node, me: Me, cause?: Sent) => State;
  /** Makes server i start an election, and spends one election of the budget. */
  readonly stand: (s: State, i: Node, cause?: Sent) => State;
  /** Makes server i start an election without spending the budget. */
  readonly campaign: (s: State, i: Node) => State;
  /** Returns a server after a change, with the `settles` hook of every feature applied. */
  readonly settled: (before: Me, after: Me, cause?: Sent) => Me;
  readonly marked: Marked<Me, Sent>;
  /** Like `become`, and then sends the messages with the fields that features add. */
  readonly say: (s: State, i: Node, me: Me, messages: Sent | Unordered<Sent>, cause?: Sent) => State;
  /**
   * Handles a feature's message from a leader: rejects it if its term is stale, or calls `handle` with the follower.
   */
  readonly fromLeader: (s: State, message: Sent, handle: (me: Me) => State) => State;
}
