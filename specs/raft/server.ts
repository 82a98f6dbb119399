/**
 * Raft: the state of a server and the messages (Ongaro, Ousterhout 2014, figure 2).
 *
 * This file has only values and pure functions. A log is a list of entries: entry k, counted from 1 as in the paper, is
 * `log.get(k - 1)`. Fields that only a candidate or a leader uses are empty in every other role, so that equivalent
 * servers are equal values.
 */
import type { ModelValue, Value } from "dscheck";
import { is, List, Map, Record, type RecordOf, Set } from "immutable";

/** The id of a server. */
export type Node = ModelValue<"node">;
/** The role of a server. */
export type Role = "follower" | "candidate" | "leader";
/**
 * A log entry: its term, or an object with the term and the fields that a feature adds. Index and term identify an
 * entry (section 5.3), so the protocol reads only the term.
 */
export type Entry = number | Value<{ readonly term: number }>;
/** A list of entries. Entry k is `log.get(k - 1)`. */
export type Log = List<Entry>;

export interface ServerFields {
  /** The latest term that the server has seen. It survives a restart. */
  readonly currentTerm: number;
  /** The candidate that got this server's vote in the current term, or null. It survives a restart. */
  readonly votedFor: Node | null;
  /** The server's entries. Its last index is `log.size`. It survives a restart. */
  readonly log: Log;
  /** The server's role. A restart makes it a follower. */
  readonly role: Role;
  /**
   * The last index that the server knows to be committed. There is no lastApplied: a server applies an entry when it
   * learns of the commit.
   */
  readonly commitIndex: number;
  /** Used by candidates only: the servers whose votes the candidate has counted, itself included. */
  readonly votesGranted: Set<Node>;
  /** Used by leaders only: for each other server, the next index to send. */
  readonly nextIndex: Map<Node, number>;
  /** Used by leaders only: for each other server, the last index that is known to be replicated there. */
  readonly matchIndex: Map<Node, number>;
  /** Used by leaders only: the servers that have not responded to their last AppendEntries. */
  readonly awaiting: Set<Node>;
  /** Used by leaders only: the last commit index that was sent to each other server. */
  readonly commitSent: Map<Node, number>;
}

export type ServerRecord = RecordOf<ServerFields>;

/** Makes the record of a server without features from these values. An omitted field gets its initial value. */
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

/** A candidate asks for a vote. */
export interface RequestVote extends Header {
  readonly type: "RequestVote";
  /** The index of the sender's last entry, or 0. */
  readonly lastLogIndex: number;
  /** The term of the sender's last entry, or 0. */
  readonly lastLogTerm: number;
}

/** The response to a RequestVote. */
export interface RequestVoteResponse extends Header {
  readonly type: "RequestVoteResponse";
  /** Whether the sender votes for the candidate. */
  readonly granted: boolean;
}

/** A leader sends entries to a follower. */
export interface AppendEntries extends Header {
  readonly type: "AppendEntries";
  /** The index of the entry that precedes `entries`, or 0. */
  readonly prevIndex: number;
  /** The term of the entry at `prevIndex`, or 0. */
  readonly prevTerm: number;
  /** The entries to store. The list can be empty. */
  readonly entries: Log;
  /** The commit index that the leader announces; see the rule `commitFor`. */
  readonly leaderCommit: number;
}

/** The response to an AppendEntries, or the rejection of a leader's message with a stale term. */
export interface AppendEntriesResponse extends Header {
  readonly type: "AppendEntriesResponse";
  /** Whether the follower has accepted the entries. */
  readonly success: boolean;
  /** On success, the last index that the AppendEntries covered. Null if the AppendEntries had a stale term. */
  readonly matchIndex: number | null;
}

/** An AppendEntries without entries. It gets no response, because the leader would learn nothing from one. */
export interface Heartbeat extends Header {
  readonly type: "Heartbeat";
  /** The index of an entry that the follower is known to have, or 0. */
  readonly prevIndex: number;
  /** The term of the entry at `prevIndex`, or 0. */
  readonly prevTerm: number;
  /** The commit index that the leader announces; see the rule `commitFor`. */
  readonly leaderCommit: number;
}

export type Message = RequestVote | RequestVoteResponse | AppendEntries | AppendEntriesResponse | Heartbeat;

const TYPES = ["RequestVote", "RequestVoteResponse", "AppendEntries", "AppendEntriesResponse", "Heartbeat"];

/** Returns whether a message belongs to figure 2, and not to a feature. */
export const isOfCore = ({ type }: { readonly type: string }): boolean => TYPES.includes(type);

/** Returns the term of an entry, which may be a number or an object. */
export function termOf(entry: Entry): number {
  return typeof entry === "number" ? entry : entry.term;
}

/** The key that marks the placeholder of a compacted entry. */
export const COMPACTED = "compacted entry";

/** Like `termOf`, but also knows the term of a snapshot's last entry after that entry is gone (compacted.ts). */
function knownTerm(entry: number | { readonly term: number; readonly lastIncludedTerm?: number }): number {
  if (typeof entry === "number") return entry;
  return COMPACTED in entry ? entry.lastIncludedTerm! : entry.term;
}

/** Returns the term of entry `index`: 0 for index 0, and null beyond the end of the log. */
export function termAt(log: Log, index: number): number | null {
  if (index === 0) return 0;
  const entry = log.get(index - 1);
  return entry === undefined ? null : knownTerm(entry);
}

/** Returns the term of the last entry, or 0 for an empty log. */
export function lastTerm(log: Log): number {
  const entry = log.last();
  return entry === undefined ? 0 : knownTerm(entry);
}

/** Returns whether a log whose last entry has this term and index is at least as up to date as `other` (5.4.1). */
export function isUpToDate(term: number, index: number, other: Log): boolean {
  return term > lastTerm(other) || (term === lastTerm(other) && index >= other.size);
}

/** Returns whether `log` begins with the entries of `start`. */
export function isPrefix(start: Log, log: Log): boolean {
  return start.size <= log.size && start.every((entry, at) => is(log.get(at), entry));
}

/** Returns the server as a follower in the same term. */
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

/** Returns whether a leader has committed an entry in its own term, and so knows every commit of earlier leaders. */
export function hasCommittedInTerm({ log, commitIndex, currentTerm }: ServerRecord): boolean {
  return termAt(log, commitIndex) === currentTerm;
}
