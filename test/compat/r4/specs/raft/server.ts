/**
 * Raft: what a server holds and what servers say to each other (Ongaro, Ousterhout 2014, figure 2).
 *
 * Everything here is a value or a pure function of values. A log is a list of entries: entry k, counted from 1 as in the
 * paper, is `log.get(k - 1)`. Equal situations are equal values: what only a candidate or only a leader uses is empty on
 * every other server, where nothing reads it.
 */
import type { ModelValue, Value } from "dscheck";
import { is, List, Map, Record, type RecordOf, Set } from "immutable";

export type Node = ModelValue<"node">;
export type Role = "follower" | "candidate" | "leader";
/**
 * An entry is its term, alone or beside what a feature puts there. Index and term identify an entry (section 5.3), so the
 * protocol looks at nothing else.
 */
export type Entry = number | Value<{ readonly term: number }>;
export type Log = List<Entry>;

export interface ServerFields {
  // Persistent state on all servers, "updated on stable storage before responding to RPCs".
  readonly currentTerm: number;
  readonly votedFor: Node | null;
  readonly log: Log;
  // Volatile state on all servers. There is no lastApplied: an entry is applied when it is known committed.
  readonly role: Role;
  readonly commitIndex: number;
  // Candidates: the servers whose votes were counted, itself included.
  readonly votesGranted: Set<Node>;
  // Leaders, for each other server: the next entry to send, the last entry known to be stored there,
  readonly nextIndex: Map<Node, number>;
  readonly matchIndex: Map<Node, number>;
  // whether an AppendEntries to it has not been answered, and the commit index in the last message to it.
  readonly awaiting: Set<Node>;
  readonly commitSent: Map<Node, number>;
}

export type ServerRecord = RecordOf<ServerFields>;

export const Server = Record<ServerFields>(
  {
    currentTerm: 0,
    votedFor: null,
    log: List(),
    role: "follower",
    commitIndex: 0,
    votesGranted: Set(),
    nextIndex: Map(),
    matchIndex: Map(),
    awaiting: Set(),
    commitSent: Map(),
  },
  "Server",
);

export interface Header {
  readonly from: Node;
  readonly to: Node;
  readonly term: number;
}

export interface RequestVote extends Header {
  readonly type: "RequestVote";
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteResponse extends Header {
  readonly type: "RequestVoteResponse";
  readonly granted: boolean;
}

export interface AppendEntries extends Header {
  readonly type: "AppendEntries";
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: Log;
  readonly leaderCommit: number;
}

export interface AppendEntriesResponse extends Header {
  readonly type: "AppendEntriesResponse";
  readonly success: boolean;
  /** On success: the last entry that the AppendEntries spoke of. Null if the AppendEntries was of an older term than `term`. */
  readonly matchIndex: number | null;
}

/** An AppendEntries without entries, whose answer would tell the leader nothing; so there is none. */
export interface Heartbeat extends Header {
  readonly type: "Heartbeat";
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly leaderCommit: number;
}

export type Message = RequestVote | RequestVoteResponse | AppendEntries | AppendEntriesResponse | Heartbeat;

const TYPES = ["RequestVote", "RequestVoteResponse", "AppendEntries", "AppendEntriesResponse", "Heartbeat"];

/** Whether a message is one of figure 2, and not of a feature. */
export const isOfCore = ({ type }: { readonly type: string }): boolean => TYPES.includes(type);

export function termOf(entry: Entry): number {
  return typeof entry === "number" ? entry : entry.term;
}

/** The term of entry `index`; 0 before the first entry, null after the last. */
export function termAt(log: Log, index: number): number | null {
  if (index === 0) return 0;
  const entry = log.get(index - 1);
  return entry === undefined ? null : termOf(entry);
}

export function lastTerm(log: Log): number {
  const entry = log.last();
  return entry === undefined ? 0 : termOf(entry);
}

/** Whether a log that ends with entry `index` of `term` is at least as up to date as another (5.4.1). */
export function isUpToDate(term: number, index: number, other: Log): boolean {
  return term > lastTerm(other) || (term === lastTerm(other) && index >= other.size);
}

export function isPrefix(start: Log, log: Log): boolean {
  return start.size <= log.size && start.every((entry, at) => is(log.get(at), entry));
}

/** The server as a follower in the same term. */
export function asFollower<Me extends ServerRecord>(me: Me): Me {
  return me.merge({
    role: "follower",
    votesGranted: Set(),
    nextIndex: Map(),
    matchIndex: Map(),
    awaiting: Set(),
    commitSent: Map(),
  });
}

/** "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (5.1). */
export function withTerm<Me extends ServerRecord>(me: Me, term: number): Me {
  return term > me.currentTerm ? asFollower(me).merge({ currentTerm: term, votedFor: null }) : me;
}

/** Whether a leader has committed an entry of its own term, and so knows all that earlier leaders committed. */
export function hasCommittedInTerm({ log, commitIndex, currentTerm }: ServerRecord): boolean {
  return termAt(log, commitIndex) === currentTerm;
}
