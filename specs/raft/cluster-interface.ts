/** Raft: the variables and steps that `declareCluster` (cluster.ts) returns, and passes to features. */
import type { Budget, IdSet, Network, PerNode, State, Unordered } from "dscheck";
import type { Histories } from "./histories.ts";
import type { Lemma } from "./properties.ts";
import type { Marked, Rules } from "./protocol.ts";
import type { Header, Message, Node, ServerRecord } from "./server.ts";

export interface Cluster<Me = ServerRecord, Sent extends Header = Message, AllRules = Rules> {
  /** The ids of all servers, including non-members. */
  readonly nodes: IdSet<Node>;
  /** The servers' records. Read one with `s.get(server, i)`, and change it with `become`. */
  readonly server: PerNode<Node, Me>;
  /** The network between the servers. */
  readonly net: Network<Sent>;
  /** The budget of client requests. */
  readonly requests: Budget;
  /** The final rules, after all features have applied. */
  readonly rules: AllRules;
  /** The record of elections and commits, for properties. It is null if the spec has switched it off. */
  readonly histories: Histories | null;
  /** Lemmas that do not hold with the cluster's features. */
  readonly waived?: readonly Lemma[];
  /** Whether every rule is the paper's, and no feature or option changes a step. */
  readonly isPapers?: boolean;
  /** Whether any reduction is on. */
  readonly isReduced?: boolean;
  /**
   * The names of the actions that exist only because a reduction is off, such as SendHeartbeat. With the reduction on,
   * such an action is merged into the step that enables it.
   */
  readonly laterActions?: readonly string[];
  /** Returns whether server i can take an action in `laterActions`, other than sending a redundant heartbeat. */
  readonly hasWork?: (s: State, i: Node) => boolean;
  /**
   * Sets server i's state to `me`. If `me` is a leader, it also advances its commit index and sends entries. `cause` is
   * the message that the server is handling.
   */
  readonly become: (s: State, i: Node, me: Me, cause?: Sent) => State;
  /**
   * Makes server i start an election, and spends one election of the budget. `cause` is the message that the server is
   * handling.
   */
  readonly stand: (s: State, i: Node, cause?: Sent) => State;
  /** Makes server i start an election without spending the budget. */
  readonly campaign: (s: State, i: Node) => State;
  /**
   * Returns the server state `after`, updated by the `settles` hook of every feature. `before` is the server before the
   * change. `cause` is the message that the server is handling.
   */
  readonly settled: (before: Me, after: Me, cause?: Sent) => Me;
  /**
   * Returns a message of server `me` with the fields that features add. `cause` is the message that the server is
   * handling.
   */
  readonly marked: Marked<Me, Sent>;
  /**
   * Calls `become` for server i, and then sends `messages`, extended by the message fields that features add. `cause` is
   * the message that the server is handling.
   */
  readonly say: (s: State, i: Node, me: Me, messages: Sent | Unordered<Sent>, cause?: Sent) => State;
  /**
   * Handles a message that a feature has added, and that a leader sent. If its term is stale, the receiver rejects it.
   * Otherwise the receiver adopts the term and recognizes the leader, and `handle` gets the receiver's new state.
   */
  readonly fromLeader: (s: State, message: Sent, handle: (me: Me) => State) => State;
}
