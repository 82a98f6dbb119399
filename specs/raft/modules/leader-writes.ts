/**
 * A leader that replicates entries while it writes them to disk (Ongaro's dissertation, section 10.2.1). A write
 * completes in a later step, or fails.
 *
 * The leader counts itself towards a commit only for entries that it has written, and loses the others in a restart.
 * Writes complete in order, so a server that persists a new term has also persisted its entries. Followers write before
 * they respond, as in the core.
 */
import { type AnyFeature, feature, restingOn, type ServerWith } from "../feature.ts";
import { asFollower, isPrefix } from "../server.ts";

/** Switch this module on with `leaderWrites=true`. */
export interface LeaderWrites {
  readonly fields: {
    /** The number of entries at the end of the log that are in memory only. */
    readonly unwritten: number;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns a server after a failed write. The unwritten entries are already removed from `me.log`. */
  readonly afterFailedWrite: (me: Me) => Me;
}

type Me = ServerWith<LeaderWrites>;

const written = (me: Me): number => me.log.size - me.unwritten;

export const leaderWrites = (failures: number): AnyFeature =>
  feature<LeaderWrites>({
    name: "leader writes",
    simplifies: {
      "ordered writes": "A leader's writes complete in order.",
    },
    fields: { unwritten: 0 },
    ownRules: () => ({ afterFailedWrite: asFollower }),
    rules: ({ restarted }) => ({
      ownMatch: written,
      restarted: (me) => restarted(me.set("log", me.log.take(written(me)))),
    }),
    settles: (me, { before, rules }) => {
      if (me.currentTerm !== before.currentTerm) return me.set("unwritten", 0);
      const appended = me.role === "leader" ? Math.max(0, me.log.size - before.log.size) : 0;
      // Entries that a snapshot covers are on disk.
      return me.set("unwritten", Math.min(me.unwritten + appended, me.log.size - rules.offset(me)));
    },
    // The reductions stay sound, because terms and votes still persist. A leader that loses entries also stops leading,
    // and never leads that term again.
    keeps: restingOn("afterFailedWrite"),
    // These lemmas fail because an entry can commit on the followers' disks alone, and the leader can then lose it.
    waives: [
      "PermittedLogChange",
      "NoCommittedTruncation",
      ...(failures > 0 ? (["CommitMonotonic"] as const) : []),
    ],
    declare(m, { nodes, server, rules, become }) {
      const writeError = m.faultBudget("writeError", failures);

      // The oldest pending write of server i completes.
      m.action("WriteDone", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.unwritten > 0 && become(s, i, me.set("unwritten", me.unwritten - 1));
      });

      // The oldest pending write of server i fails, and so do all later writes.
      if (failures > 0)
        m.action(
          "WriteFails",
          { i: nodes },
          (s, { i }) => {
            const me = s.get(server, i);
            if (me.unwritten === 0) return;
            const log = me.log.take(written(me));
            const commitIndex = Math.min(me.commitIndex, log.size);
            const matchIndex = me.matchIndex.map((match) => Math.min(match, log.size));
            const nextIndex = me.nextIndex.map((next) => Math.min(next, log.size + 1));
            return become(
              s.spend(writeError),
              i,
              rules.afterFailedWrite(me.merge({ log, commitIndex, matchIndex, nextIndex, unwritten: 0 })),
            );
          },
          { fault: "write-error" },
        );

      m.stepProperty(
        "CommittedIsDurable",
        { i: nodes },
        (before, after, { i }) => {
          const me = after.get(server, i);
          if (me.role !== "leader" || me.commitIndex <= before.get(server, i).commitIndex) return true;
          return rules.isQuorum(me, (j) => {
            const other = after.get(server, j);
            return isPrefix(me.log.take(me.commitIndex), other.log.take(written(other)));
          });
        },
        { meaning: "a leader commits an entry only if a quorum has the entry on disk" },
      );
    },
  });
