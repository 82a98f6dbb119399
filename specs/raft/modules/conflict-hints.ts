/**
 * Conflict hints (Ongaro, Ousterhout 2014, end of section 5.3): a rejection says how far to move nextIndex back.
 *
 * Terms never decrease along a log. The follower therefore reports its last entry that could still match the leader's
 * log. The leader continues after its own last entry that could match the reported entry.
 */
import { type Value, value } from "dscheck";
import { isCompacted } from "../compacted.ts";
import { allReductions, feature, type ServerWith } from "../feature.ts";
import { type AppendEntries, type Log, type Node, termAt, termOf } from "../server.ts";

/** The follower's last entry that could still match the leader's log. */
type Hint = Value<{
  /** The index of that entry, or 0 if there is none. */
  readonly index: number;
  /** The term of that entry, or 0. */
  readonly term: number;
}>;

/** Switch this module on with `conflictHints=true`. */
export interface ConflictHints {
  readonly marks: {
    /** In an AppendEntriesResponse: the hint if the logs did not match, or else null. */
    readonly hint: Hint | null;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns the hint that a follower sends. `rejected` is the message that does not match its log. */
  readonly hintFor: (me: Me, rejected: AppendEntries) => Hint;
  /** Returns nextIndex for server j. Leader `me` has already decremented nextIndex as it would without a hint. */
  readonly nextAfterHint: (me: Me, j: Node, hint: Hint) => number;
}

/** Returns the last index, up to `index`, whose entry is compacted or has a term of at most `term`; or else 0. */
const lastUpTo = (log: Log, index: number, term: number): number =>
  log.take(index).findLastIndex((entry) => isCompacted(entry) || termOf(entry) <= term) + 1;

export const conflictHints = feature<ConflictHints>({
  name: "conflict hints",
  ownRules: () => ({
    hintFor: ({ log }, { prevIndex, prevTerm }) => {
      const index = lastUpTo(log, prevIndex, prevTerm);
      return value({ index, term: termAt(log, index)! });
    },
    nextAfterHint: (me, j, { index, term }) =>
      Math.max(me.matchIndex.get(j)! + 1, Math.min(me.nextIndex.get(j)!, lastUpTo(me.log, index, term) + 1)),
  }),
  marks: (me, message, cause, rules) => {
    if (message.type !== "AppendEntriesResponse") return {};
    const isRejection = !message.success && message.matchIndex !== null && cause?.type === "AppendEntries";
    return { hint: isRejection ? rules.hintFor(me, cause) : null };
  },
  settles: (me, { cause, rules }) => {
    if (cause?.type !== "AppendEntriesResponse" || me.role !== "leader") return me;
    const { from: j, hint = null } = cause;
    // Handling a rejection normally ends the leader's wait for server j. If the leader still waits, pipelining.ts has
    // discarded the rejection as stale, so its hint must be ignored too.
    return hint === null || me.awaiting.has(j)
      ? me
      : me.setIn(["nextIndex", j], rules.nextAfterHint(me, j, hint));
  },
  // All reductions stay sound, because a hint has the same effect as several consecutive rejections.
  keeps: allReductions(),
});
