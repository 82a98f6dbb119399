/** etcd-raft: what a node has in memory and on disk, its messages, and how its log says who votes. */
import { type Value, value } from "dscheck";
import { List, type Map, Record, Set } from "immutable";
import type { Entry, Log, Node, ServerRecord } from "../../raft/server.ts";

/** As in the library, all types have the same fields. A snapshot has the entries that it stands for. */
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

/** What the library keeps in memory beyond the server of the paper. */
export const Library = Record(
  {
    /** The configuration. It changes when an entry is applied, not when it is appended. */
    voters: Set<Node>(),
    /** The index of the entry or snapshot that gave it. */
    votersIndex: 0,
    /** Whether it knows the leader of its term; it then gives no new vote. */
    hasLeader: false,
    votesRefused: Set<Node>(),
    /** The index of a snapshot that it has taken from a leader and not yet handed to the application, or 0. */
    newSnapshot: 0,
  },
  "Library",
);

/** The hard state, the entries, and the index of the snapshot. Compacted entries stay in `log`, for the properties. */
export const Disk = Record(
  { currentTerm: 0, votedFor: null as Node | null, commitIndex: 0, log: List<Entry>(), snapshot: 0 },
  "Disk",
);
export type DiskRecord = ReturnType<typeof Disk>;

/** All that the library has in memory at node `i`. */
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

/** Returns the configuration of a snapshot of these entries. */
export function votersOf(log: Log): Set<Node> {
  return log.filter(isChange).reduce(changedVoters, Set<Node>());
}

/** Returns the first change after index `after` and up to index `upTo`, or null. */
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
