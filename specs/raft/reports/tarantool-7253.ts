/**
 * Tarantool: a follower that has voted in a later term still acknowledges the old leader's entries, and the
 * acknowledgement does not carry that term.
 *
 * A Tarantool follower takes a leader's entries until it has the PROMOTE record of a later leader, also after the repair.
 * Here, a leader's first AppendEntries stands for that record. Candidates and leaders reject stale entries, as in Raft.
 */
import { defineRaft } from "../define.ts";
import { allReductions, feature } from "../feature.ts";
import { lastTerm } from "../server.ts";

interface Promotions {
  readonly fields: {
    /** The term of the latest leader that the server has been, or has got an AppendEntries from. It survives a restart. */
    readonly promotedTerm: number;
  };
}

const promotions = feature<Promotions>({
  name: "promotions",
  fields: { promotedTerm: 0 },
  persistent: ["promotedTerm"],
  termFields: ["promotedTerm"],
  rules: (old) => ({
    elected: (me) => old.elected(me).set("promotedTerm", me.currentTerm),
    isOutdated: (me, term) => (me.role === "follower" ? term < me.promotedTerm : old.isOutdated(me, term)),
  }),
  settles: (me, { cause }) =>
    cause?.type === "AppendEntries" ? me.set("promotedTerm", Math.max(me.promotedTerm, cause.term)) : me,
  // A stale message has an effect.
  keeps: { ...allReductions(), ignored: false },
  declare: (m, { nodes, server }) =>
    m.reachable("VoterHasOldEntry", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [voter, leader] = [s.get(server, i), s.get(server, j)];
      const hasElected =
        leader.role === "leader" && voter.votedFor === j && voter.currentTerm === leader.currentTerm;
      // The voter compared the logs when it voted, so it has got the entry since.
      return hasElected && lastTerm(voter.log) > lastTerm(leader.log);
    }),
});

export default defineRaft<{ marks: { term: number } }>({
  name: "tarantool-7253",
  modules: [promotions],
  change: {
    // A leader takes an acknowledgement without a term for one of its own term.
    marks: (_, message, cause) =>
      message.type === "AppendEntriesResponse" && message.success ? { term: cause!.term } : {},
    keeps: allReductions(),
  },
});
