/** Zab: the state variables that `declareEnsemble` (ensemble.ts) returns, and the history variables among them. */
import type { Budget, History, IdSet, Model, Network, PerNode, State } from "dscheck";
import { Map, type Set } from "immutable";
import type { Surprise } from "./protocol.ts";
import type { Message, Node, ServerRecord, History as Transactions, Txn } from "./server.ts";

/** The transaction at `position` was first committed by the leader of epoch `by`. */
export interface Commit {
  readonly position: number;
  readonly txn: Txn;
  readonly by: number;
}

interface Established {
  readonly epoch: number;
  readonly history: Transactions;
}

export interface Histories {
  /** Epoch -> the number of leaders that chose an initial history for it. */
  readonly leaders: History<Map<number, number>, number>;
  /** Epoch -> its initial history, once a quorum has acknowledged that history. */
  readonly established: History<Map<number, Transactions>, Established>;
  readonly committed: History<Map<number, Commit>, Commit>;
}

export interface Variables {
  /** The ids of the servers. */
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  /** The connections between leaders and followers. Each delivers its messages in order. */
  readonly net: Network<Message>;
  readonly requests: Budget;
  readonly surprises: History<Set<Surprise>, Surprise>;
  readonly histories: Histories | null;
  /** Makes leader i resign and close its connections. */
  readonly resign: (s: State, i: Node) => State;
  /** The names of the actions in which a leader needs no follower; see lone-leader.ts. */
  readonly loneActions?: readonly string[];
  /** Whether the reduction `forgetting` clears a server's leader and follower fields when it starts looking again. */
  readonly forgets?: boolean;
}

export function declareHistories(m: Model): Histories {
  return {
    leaders: m.history("leaders", Map<number, number>(), (all, epoch: number) =>
      all.update(epoch, 0, (count) => count + 1),
    ),
    established: m.history(
      "established",
      Map<number, Transactions>(),
      (all, { epoch, history }: Established) => (all.has(epoch) ? all : all.set(epoch, history)),
    ),
    committed: m.history("committed", Map<number, Commit>(), (all, commit: Commit) =>
      commit.by < (all.get(commit.position)?.by ?? Number.POSITIVE_INFINITY)
        ? all.set(commit.position, commit)
        : all,
    ),
  };
}
