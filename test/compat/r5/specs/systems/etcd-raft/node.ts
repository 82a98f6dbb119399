/** etcd-raft: a node's state in memory and on disk, its messages, and how its log determines the voters. */
import { type Value, value } from "dscheck";
import { List, type Map, Record, Set } from "immutable";
import type { Entry, Log, Node, ServerRecord } from "../../raft/server.ts";

/** A message. As in etcd, all types share the same fields. A MsgSnap holds its snapshot's entries in `entries`. */
export interface Message {
  readonly type:
    | "MsgVote"
    | "MsgVoteResp"
    | "MsgApp"
    | "MsgAppResp"
    | "MsgHeartbeat"
    | "MsgHeartbeatResp"
    | "MsgSnap";
  readonly from: Node;
  readonly to: Node;
  readonly term: number;
  readonly index: number;
  readonly logTerm: number;
  readonly entries: Log;
  readonly commit: number;
  readonly reject: boolean;
}

/** Messages that have not left their sender, by receiver. */
export type Outbox = Map<Node, List<Message>>;

/** The library's in-memory state that the paper's server does not have. */
export const Library = Record(
  {
    /** The configuration. It changes when an entry is applied, not when it is appended. */
    voters: Set<Node>(),
    /** The index of the entry or snapshot that `voters` comes from. */
    votersIndex: 0,
    /** Whether the node knows the leader of its term. If so, it grants no new vote. */
    hasLeader: false,
    votesRefused: Set<Node>(),
    /** The index of a leader's snapshot that the library has not yet handed to the application; 0 if there is none. */
    newSnapshot: 0,
  },
  "Library",
);

/** A node's disk. `snapshot` is the snapshot's index. Compacted entries stay in `log`, so properties can read them. */
export const Disk = Record(
  { currentTerm: 0, votedFor: null as Node | null, commitIndex: 0, log: List<Entry>(), snapshot: 0 },
  "Disk",
);
export type DiskRecord = ReturnType<typeof Disk>;

/** The library's whole in-memory state at node `i`. */
export interface Memory {
  readonly i: Node;
  readonly me: ServerRecord;
  readonly library: ReturnType<typeof Library>;
  readonly outbox: Outbox;
}

/** An entry that changes the configuration. A cluster begins with one entry `found` for each founder. */
export type ChangeEntry = Value<{
  readonly term: number;
  readonly change: "found" | "add" | "remove";
  readonly nodes: Set<Node>;
}>;

export function isChange(entry: Entry): entry is ChangeEntry {
  return typeof entry !== "number";
}

export function foundingLog(founders: Set<Node>): Log {
  const entry: ChangeEntry = value({ term: 1, change: "found", nodes: founders });
  return List(Array.from({ length: founders.size }, () => entry));
}

export function changedVoters(voters: Set<Node>, { change, nodes }: ChangeEntry): Set<Node> {
  return change === "remove" ? voters.subtract(nodes) : voters.union(nodes);
}

/** Returns the voters that result from applying all configuration changes in `log`. */
export function votersOf(log: Log): Set<Node> {
  return log.filter(isChange).reduce(changedVoters, Set<Node>());
}

/** Returns the first configuration change with an index in (after, upTo], or null if there is none. */
export function nextChange(
  log: Log,
  after: number,
  upTo: number,
): { readonly index: number; readonly entry: ChangeEntry } | null {
  for (let index = after + 1; index <= upTo; index++) {
    const entry = log.get(index - 1);
    if (entry !== undefined && isChange(entry)) return { index, entry };
  }
  return null;
}
