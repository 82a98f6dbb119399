/**
 * Raft: the protocol, as figure 2 has it (Ongaro, Ousterhout 2014). Each function is what one server does with what it is
 * told, and begins with the lines of the figure that it stands for.
 *
 * What is asked of `rules` is what a seeded bug (bugs.ts) or a feature replaces; which servers are a quorum is among it.
 * When a leader speaks, how much it says at once, and which answers need not be sent is no part of this: see
 * reductions.ts.
 */
import type { IdSet, Unordered } from "dscheck";
import { Set } from "immutable";
import {
  type AppendEntries,
  type AppendEntriesResponse,
  asFollower,
  type Entry,
  type Header,
  type Heartbeat,
  isUpToDate,
  type Log,
  lastTerm,
  type Message,
  type Node,
  type RequestVote,
  type RequestVoteResponse,
  Server,
  type ServerRecord,
  termAt,
  withTerm,
} from "./server.ts";

export interface Rules<Me = ServerRecord, Received = Message> {
  /** Whether server i may start an election. */
  readonly mayStand: (me: Me, i: Node) => boolean;
  /** The servers to which leader i sends entries. */
  readonly others: (me: Me, i: Node) => Unordered<Node>;
  /** All other servers, members or not: those that candidate i asks for votes, and that `others` may give while it leads. */
  readonly peers: (i: Node) => Unordered<Node>;
  /** Whether the servers that pass the test are enough to elect `me`, or to commit an entry of it. */
  readonly isQuorum: (me: Me, test: (j: Node) => boolean) => boolean;
  /** "If votedFor is null or candidateId, [...] grant vote". */
  readonly mayVoteFor: (me: Me, candidate: Node) => boolean;
  /** "And candidate's log is at least as up-to-date as receiver's log" (5.4.1). */
  readonly isUpToDate: (lastLogTerm: number, lastLogIndex: number, mine: Log) => boolean;
  /** Whether a vote given in a term counts: one of an earlier term is for an election that is over. */
  readonly countsVoteOf: (me: Me, term: number) => boolean;
  /** "Reply false if term < currentTerm" (5.1). */
  readonly isOutdated: (me: Me, term: number) => boolean;
  /** "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (5.3). */
  readonly hasPrevious: (log: Log, prevIndex: number, prevTerm: number) => boolean;
  /**
   * "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that
   * follow it", and "append any new entries not already in the log" (5.3).
   */
  readonly appended: (log: Log, prevIndex: number, entries: Log) => Log;
  /** What a follower says it has stored, of a log that now has the leader's entries up to `lastNew`. */
  readonly stored: (log: Log, lastNew: number) => number;
  /** "Set commitIndex = min(leaderCommit, index of last new entry)". */
  readonly newCommit: (leaderCommit: number, lastNew: number, log: Log) => number;
  /** "commitIndex: increases monotonically". */
  readonly laterCommit: (known: number, told: number) => number;
  /** "matchIndex[]: increases monotonically". */
  readonly laterMatch: (known: number, told: number) => number;
  /** "And log[N].term == currentTerm" (5.4.2): an entry of an older term is committed by a later one. */
  readonly mayCommit: (me: Me, index: number) => boolean;
  /** The commit index for a server that has the leader's entries up to `index`. */
  readonly commitFor: (me: Me, index: number) => number;
  /** What else becomes of a server that has taken entries of a leader. */
  readonly following: (me: Me) => Me;
  /** "Updated on stable storage before responding to RPCs": whether a follower does that with entries. */
  readonly syncsEntries: boolean;
  /** "Persistent state on all servers": what a server is after any crash and a restart, whichever fault it comes from. */
  readonly restarted: (me: Me) => Me;

  // Figure 2 takes the rest for granted. Features decide otherwise.

  /** Whether a leader uses the answer to an AppendEntries that was given in this term. */
  readonly countsAnswerOf: (me: Me, term: number) => boolean;
  /** Whether a server looks at a message at all. If not, it drops the message and does not adopt its term. */
  readonly takes: (me: Me, message: Received) => boolean;
  /** "If election timeout elapses: convert to candidate". If false, a feature starts the elections. */
  readonly standsAtTimeout: boolean;
  /** Returns a leader as it begins its term. */
  readonly elected: (me: Me) => Me;
  /** "If AppendEntries RPC received from new leader: convert to follower". */
  readonly recognizing: (me: Me) => Me;
  /** Whether a leader accepts new entries. */
  readonly mayAppend: (me: Me) => boolean;
  /** The index up to which a leader counts itself for a commit. */
  readonly ownMatch: (me: Me) => number;
  /** The number of entries at the start of the log that the server has discarded. */
  readonly offset: (me: Me) => number;
  /** Whether a leader may send server j an AppendEntries now. */
  readonly maySend: (me: Me, j: Node) => boolean;
  /** Returns a leader after it has sent this. */
  readonly sent: (me: Me, message: AppendEntries) => Me;
  /** Returns a leader that has stopped waiting for an answer of server j. */
  readonly retrying: (me: Me, j: Node) => Me;
  /** Returns the part of a leader's message that a follower compares with its log. */
  readonly compared: (me: Me, slice: Slice) => Slice;
  /** For availability.ts: returns a server after all its timers have run out. */
  readonly timedOut: (me: Me) => Me;
  /** For availability.ts, unless `standsAtTimeout`: whether a server gets as far as an election if these servers answer it. */
  readonly wouldStand: (me: Me, others: Unordered<Me>, marked: Marked<Me, Received>) => boolean;
}

/** Returns a message of server `me` with the fields that features add to it. `cause` is the message that it is handling. */
export type Marked<Me, Sent> = <One extends Sent>(me: Me, message: One, cause?: Sent) => One;

/** Entries of a leader, with the index and term of the entry before them. */
export type Slice = Pick<AppendEntries, "prevIndex" | "prevTerm" | "entries">;

/** Marks a rule that is the paper's, and made anew for each set of servers. */
const ofPaper = <Rule extends object>(rule: Rule): Rule => Object.assign(rule, { isOfPaper: true });

/** The rules of the paper, for a fixed set of servers any majority of which is a quorum. */
export function paperRules(nodes: IdSet<Node>): Rules {
  return {
    ...PAPER,
    others: ofPaper((_: ServerRecord, i: Node) => nodes.others(i)),
    peers: ofPaper((i: Node) => nodes.others(i)),
    isQuorum: ofPaper((_: ServerRecord, test: (i: Node) => boolean) => nodes.count(test) >= nodes.majority),
  };
}

/** Whether a rule is the paper's, and was not replaced. */
export function isOfPaper(rules: Rules, name: keyof Rules): boolean {
  const rule = rules[name];
  return (PAPER as Partial<Rules>)[name] === rule || (typeof rule === "function" && "isOfPaper" in rule);
}

const PAPER: Omit<Rules, "others" | "peers" | "isQuorum"> = {
  mayStand: () => true,
  mayVoteFor: (me, candidate) => me.votedFor === null || me.votedFor === candidate,
  isUpToDate,
  countsVoteOf: (me, term) => term === me.currentTerm,
  isOutdated: (me, term) => term < me.currentTerm,
  hasPrevious: (log, prevIndex, prevTerm) => termAt(log, prevIndex) === prevTerm,
  appended: (log, prevIndex, entries) =>
    entries.reduce((made, entry, at) => {
      const index = prevIndex + at + 1;
      return termAt(made, index) === termAt(entries, at + 1) ? made : made.take(index - 1).push(entry);
    }, log),
  stored: (_, lastNew) => lastNew,
  newCommit: (leaderCommit, lastNew) => Math.min(leaderCommit, lastNew),
  laterCommit: Math.max,
  laterMatch: Math.max,
  mayCommit: (me, index) => termAt(me.log, index) === me.currentTerm,
  commitFor: (me, index) => Math.min(me.commitIndex, index),
  following: (me) => me,
  syncsEntries: true,
  restarted: ({ currentTerm, votedFor, log }) => Server({ currentTerm, votedFor, log }),
  countsAnswerOf: (me, term) => term === me.currentTerm,
  takes: () => true,
  standsAtTimeout: true,
  elected: (me) => me,
  recognizing: asFollower,
  mayAppend: () => true,
  ownMatch: (me) => me.log.size,
  offset: () => 0,
  maySend: (me, j) => !me.awaiting.has(j),
  sent: (me, { to }) => me.update("awaiting", (all) => all.add(to)),
  retrying: (me, j) => me.update("awaiting", (all) => all.delete(j)),
  compared: (_, slice) => slice,
  timedOut: (me) => me,
  wouldStand: () => true,
};

// --- leader election (sections 5.2 and 5.4.1) --------------------------------------------------------

/** "On conversion to candidate, start election: increment currentTerm, vote for self". */
export function candidate(me: ServerRecord, i: Node): ServerRecord {
  return me.merge({
    role: "candidate",
    currentTerm: me.currentTerm + 1,
    votedFor: i,
    votesGranted: Set([i]),
  });
}

/**
 * "Send RequestVote RPCs to all other servers". A server that is no member gets one, too, and its vote does not count. So it
 * learns of the term, which it could also learn from a server that refuses its own messages.
 */
export function requestVotes(me: ServerRecord, i: Node, rules: Rules): Unordered<RequestVote> {
  const { currentTerm: term, log } = me;
  const request = { from: i, term, lastLogIndex: log.size, lastLogTerm: lastTerm(log) };
  return rules.peers(i).map((to) => ({ type: "RequestVote", to, ...request }));
}

/** "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote". */
export function onRequestVote(
  before: ServerRecord,
  { from, to, term, lastLogIndex, lastLogTerm }: RequestVote,
  rules: Rules,
): { readonly me: ServerRecord; readonly answer: RequestVoteResponse } {
  const me = withTerm(before, term);
  const granted =
    term === me.currentTerm &&
    rules.mayVoteFor(me, from) &&
    rules.isUpToDate(lastLogTerm, lastLogIndex, me.log);
  return {
    me: granted ? me.set("votedFor", from) : me,
    answer: { type: "RequestVoteResponse", from: to, to: from, term: me.currentTerm, granted },
  };
}

/** Whether an answer means something to a server: it has a later term, or answers what the server is asking now. */
export function concerns(
  me: ServerRecord,
  answer: RequestVoteResponse | AppendEntriesResponse,
  rules: Rules,
): boolean {
  if (answer.term > me.currentTerm) return true;
  if (answer.type === "RequestVoteResponse")
    return me.role === "candidate" && rules.countsVoteOf(me, answer.term);
  // The refusal of an AppendEntries of an older term tells a term, and nothing about the present request.
  return me.role === "leader" && answer.matchIndex !== null && rules.countsAnswerOf(me, answer.term);
}

/** A candidate counts a vote. */
export function onRequestVoteResponse(
  me: ServerRecord,
  answer: RequestVoteResponse,
  rules: Rules,
): ServerRecord {
  const { from, term } = answer;
  if (term > me.currentTerm) return withTerm(me, term);
  if (!answer.granted || !concerns(me, answer, rules)) return me;
  return me.update("votesGranted", (votes) => votes.add(from));
}

/** "If votes received from majority of servers: become leader". */
export function isElected(me: ServerRecord, rules: Rules): boolean {
  return rules.isQuorum(me, (j) => me.votesGranted.has(j));
}

/** "Volatile state on leaders (reinitialized after election)". */
export function leader(me: ServerRecord, i: Node, rules: Rules): ServerRecord {
  const peers = rules.peers(i);
  return me.merge({
    role: "leader",
    votesGranted: Set(),
    nextIndex: peers.toMap(() => me.log.size + 1),
    matchIndex: peers.toMap(() => 0),
    commitSent: peers.toMap(() => 0),
  });
}

// --- log replication (section 5.3) --------------------------------------------------------------------

/** "If command received from client: append entry to local log". */
export function withEntry<Me extends ServerRecord>(me: Me, entry: Entry): Me {
  return me.update("log", (log) => log.push(entry));
}

/** "If last log index >= nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex". */
export function appendEntries(
  me: ServerRecord,
  i: Node,
  j: Node,
  entriesMax: number,
  rules: Rules,
): AppendEntries {
  const prevIndex = me.nextIndex.get(j)! - 1;
  const entries = me.log.slice(prevIndex, prevIndex + entriesMax);
  return {
    type: "AppendEntries",
    from: i,
    to: j,
    term: me.currentTerm,
    prevIndex,
    prevTerm: termAt(me.log, prevIndex)!,
    entries,
    leaderCommit: rules.commitFor(me, prevIndex + entries.size),
  };
}

/** A follower stores entries if its log has the one before them. */
export function onAppendEntries(
  before: ServerRecord,
  message: AppendEntries,
  rules: Rules,
): { readonly me: ServerRecord; readonly answer: AppendEntriesResponse } {
  const { from, to, prevIndex, entries } = message;
  const me = withTerm(before, message.term);
  const answered = (after: ServerRecord, success: boolean, matchIndex: number) => {
    const answer = { from: to, to: from, term: me.currentTerm, success, matchIndex };
    return { me: after, answer: { type: "AppendEntriesResponse" as const, ...answer } };
  };
  if (rules.isOutdated(me, message.term)) return { me, answer: refusal(me, message) };
  const after = followed(me, message, entries, rules);
  if (after === null) return answered(rules.recognizing(me), false, 0);
  return answered(after, true, rules.stored(after.log, prevIndex + entries.size));
}

/** The answer of a server to a message of an older term: it tells the server's term alone. */
export function refusal({ currentTerm: term }: ServerRecord, { from, to }: Header): AppendEntriesResponse {
  return { type: "AppendEntriesResponse", from: to, to: from, term, success: false, matchIndex: null };
}

/** The server after a message of its leader; null if its log lacks the entry before the new ones. */
export function followed(
  me: ServerRecord,
  message: AppendEntries | Heartbeat,
  sent: Log,
  rules: Rules,
): ServerRecord | null {
  const { prevIndex, prevTerm, entries } = rules.compared(me, {
    prevIndex: message.prevIndex,
    prevTerm: message.prevTerm,
    entries: sent,
  });
  if (!rules.hasPrevious(me.log, prevIndex, prevTerm)) return null;
  const log = rules.appended(me.log, prevIndex, entries);
  const told = rules.newCommit(message.leaderCommit, prevIndex + entries.size, log);
  const commitIndex = rules.laterCommit(me.commitIndex, told);
  return rules.following(rules.recognizing(me).merge({ log, commitIndex }));
}

/**
 * "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of log inconsistency:
 * decrement nextIndex and retry".
 */
export function onAppendEntriesResponse(
  before: ServerRecord,
  answer: AppendEntriesResponse,
  rules: Rules,
): ServerRecord {
  const { from: j, term, success, matchIndex } = answer;
  if (term > before.currentTerm) return withTerm(before, term);
  if (matchIndex === null || !concerns(before, answer, rules)) return before;
  const me = before.update("awaiting", (all) => all.delete(j));
  const known = me.matchIndex.get(j)!;
  if (!success) return me.setIn(["nextIndex", j], Math.max(known + 1, me.nextIndex.get(j)! - 1));
  const match = rules.laterMatch(known, matchIndex);
  return me.setIn(["matchIndex", j], match).setIn(["nextIndex", j], match + 1);
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm: set
 * commitIndex = N" (5.3, 5.4): the highest, or commitIndex as it is.
 */
export function committable(me: ServerRecord, i: Node, rules: Rules): number {
  for (let index = me.log.size; index > me.commitIndex; index--) {
    const isStored = rules.isQuorum(
      me,
      (j) => (j === i ? rules.ownMatch(me) : me.matchIndex.get(j, 0)) >= index,
    );
    if (isStored && rules.mayCommit(me, index)) return index;
  }
  return me.commitIndex;
}
