/**
 * Conflict hints (Ongaro, Ousterhout 2014, end of section 5.3): a rejection tells the leader how far to step back.
 *
 * Terms never decrease along a log. So the follower names its last entry that can still agree with the leader's, and the leader
 * goes on behind its own last entry that can agree with that one.
 */
import { type Value, value } from "dscheck";
import { allReductions, feature, type ServerWith } from "../feature.ts";
import { type AppendEntries, type Log, type Node, termAt, termOf } from "../server.ts";

type Hint = Value<{ readonly index: number; readonly term: number }>;

export interface ConflictHints {
  readonly marks: { readonly hint: Hint | null };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  readonly hintFor: (me: Me, rejected: AppendEntries) => Hint;
  /** Returns nextIndex for server j, of a leader that has stepped back as it would without a hint. */
  readonly nextAfterHint: (me: Me, j: Node, hint: Hint) => number;
}

/** Returns the last index, up to `index`, whose entry has no later term than `term`. */
const lastUpTo = (log: Log, index: number, term: number): number =>
  log.take(index).findLastIndex((entry) => termOf(entry) <= term) + 1;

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
    // A leader that still waits has found the rejection stale (pipelining.ts).
    return hint === null || me.awaiting.has(j)
      ? me
      : me.setIn(["nextIndex", j], rules.nextAfterHint(me, j, hint));
  },
  // A hint stands for several rejections in a row.
  keeps: allReductions(),
});
