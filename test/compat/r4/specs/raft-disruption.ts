/**
 * Raft: a server that comes and goes, and keeps the others from committing anything.
 *
 * Source: Ongaro, "Consensus: bridging theory and practice", 2014, section 9.6: a server that is cut off times out, and
 * raises its term. When it returns, the leader steps down because of the later term, and with it goes what it has not
 * committed. With pre-vote a server raises its term only if it could win.
 *
 * Raft promises progress only while connections last longer than an election and the commit of an entry. So there is
 * another end to it without pre-vote: `steady`. What is possible again and again happens one day, as strong fairness
 * has it.
 *
 * Three servers: the leader, a follower, and one that comes and goes. Terms are relative, or each round would be a new
 * state: of the third server only whether its term is later matters. Elections are one step, and clients ask again for
 * what was lost.
 *
 * The leader and the follower are always a connected majority, and the model has no votes. So `Availability` only says that a
 * cluster without a leader can take the step Elect. It holds also where `Committed` fails: an invariant does not see a livelock.
 */
import { defineSpec, flag, type StateView } from "dscheck";

export default defineSpec({
  name: "raft-disruption",
  summary: "Raft with and without pre-vote, and a server that comes and goes",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, section 9.6",
  parameters: {
    preVote: flag({ default: true, meaning: "a server raises its term only when others would vote for it" }),
    steady: flag({ default: false, meaning: "connections last long enough for an entry now and then" }),
  },
  model(m, p) {
    const hasLeader = m.cell("hasLeader", true);
    const entry = m.cell<"appended" | "accepted" | "committed">("entry", "appended");
    const third = m.cell<"connected" | "cut off" | "ahead">("third", "connected");

    // The follower takes the entry, which is then on a quorum.
    m.action(
      "Accept",
      {},
      (s) => s.get(hasLeader) && s.get(entry) === "appended" && s.set(entry, "accepted"),
    );
    m.action(
      "Commit",
      {},
      (s) => s.get(hasLeader) && s.get(entry) === "accepted" && s.set(entry, "committed"),
    );

    m.action(
      "CutOff",
      {},
      (s) => s.get(hasLeader) && s.get(third) === "connected" && s.set(third, "cut off"),
      { fault: "partition" },
    );
    // The third server has heard of no leader. With pre-vote it asks, nobody answers, and its term stays what it is.
    if (!p.preVote) m.action("Timeout", {}, (s) => s.get(third) === "cut off" && s.set(third, "ahead"));
    // It is connected again, after a while; the leader gives way to a later term.
    m.action("Return", {}, (s) => {
      if (s.get(third) !== (p.preVote ? "cut off" : "ahead")) return;
      const next = s.set(third, "connected");
      return p.preVote ? next : next.set(hasLeader, false).set(entry, "appended");
    });
    // One of the two others is elected. Its client asks again.
    const canElect = (s: StateView): boolean => !p.preVote && !s.get(hasLeader);
    if (!p.preVote) m.action("Elect", {}, (s) => canElect(s) && s.set(hasLeader, true));

    m.fair("weak", p.preVote ? ["Return"] : ["Timeout", "Return", "Elect"]);
    m.fair(p.steady ? "strong" : "weak", ["Accept", "Commit"]);
    m.eventually("Committed", (s) => s.get(entry) === "committed", {
      meaning: "in the end a client has its entry committed",
    });
    m.invariant("Availability", (s) => s.get(hasLeader) || canElect(s), {
      meaning: "one of the two servers that stay connected leads, or would be elected if it stood",
    });
  },
});
