/** Raft: seeded bugs. Each bug replaces rules of the protocol; manifest/raft-bugs.ts lists the bounds that show it. */
import type { IdSet } from "dscheck";
import type { Rules } from "./protocol.ts";
import { lastTerm, type Node } from "./server.ts";

const BUGS = {
  none: () => ({}),
  "vote-not-persisted": ({ restarted }) => ({ restarted: (me) => restarted(me).set("votedFor", null) }),
  "term-not-persisted": ({ restarted }) => ({
    restarted: (me) => restarted(me).merge({ currentTerm: lastTerm(me.log), votedFor: null }),
  }),
  "log-not-persisted": ({ restarted }) => ({ restarted: (me) => restarted(me).delete("log") }),
  "entries-not-synced": () => ({ syncsEntries: false }),
  "last-entry-not-persisted": ({ restarted }) => ({
    restarted: (me) => restarted(me).update("log", (log) => log.butLast()),
  }),
  // A RedisRaft bug: compaction writes a new log file whose header has term 1 and no vote. If the server crashes before
  // it votes again, it restarts with that wrong term and vote.
  "compaction-resets-vote": ({ restarted }) => ({
    restarted: (me) => restarted(me).merge({ currentTerm: Math.min(1, me.currentTerm), votedFor: null }),
  }),
  "vote-granted-twice": ({ mayVoteFor }) => ({
    mayVoteFor: (me, candidate) => mayVoteFor(me, candidate) || me.role === "follower",
  }),
  "vote-forgotten-on-append": () => ({ following: (me) => me.set("votedFor", null) }),
  "log-not-checked-on-vote": () => ({ isUpToDate: () => true }),
  "log-length-alone-on-vote": () => ({ isUpToDate: (_, index, mine) => index >= mine.size }),
  "stale-vote-counted": () => ({ countsVoteOf: () => true }),
  "quorum-off-by-one": (_, nodes) => ({
    isQuorum: (_, test) => nodes.count(test) >= nodes.majority - 1,
  }),
  "stale-append-accepted": () => ({ isOutdated: () => false }),
  "prev-not-checked": () => ({ hasPrevious: () => true }),
  "no-truncation-on-conflict": () => ({
    appended: (log, prevIndex, entries) =>
      entries.reduce((made, entry, at) => made.set(prevIndex + at, entry), log),
  }),
  "truncate-when-longer": ({ appended }) => ({
    appended: (log, prevIndex, entries) => appended(log, prevIndex, entries).take(prevIndex + entries.size),
  }),
  "acknowledge-whole-log": () => ({ stored: (log) => log.size }),
  "match-index-not-monotone": () => ({ laterMatch: (_, received) => received }),
  "commit-old-term": () => ({ mayCommit: () => true }),
  "commit-beyond-match": () => ({
    commitFor: (me) => me.commitIndex,
    newCommit: (leaderCommit, _, log) => Math.min(leaderCommit, log.size),
  }),
  "commit-index-not-monotone": () => ({ laterCommit: (_, received) => received }),
} satisfies { readonly [name: string]: (rules: Rules, nodes: IdSet<Node>) => Partial<Rules> };

export type Bug = keyof typeof BUGS;
export const BUG_NAMES = Object.keys(BUGS) as Bug[];

export function withBug(rules: Rules, bug: Bug, nodes: IdSet<Node>): Rules {
  return { ...rules, ...BUGS[bug](rules, nodes) };
}
