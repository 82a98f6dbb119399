/**
 * Raft: a server that repeatedly disconnects and returns keeps the others from committing anything.
 *
 * Source: Ongaro, "Consensus: bridging theory and practice", 2014, section 9.6. A server that is cut off times out and
 * increments its term. When it returns, the later term makes the leader step down, and the leader's uncommitted entries
 * are lost. With pre-vote, a server increments its term only if it could win.
 *
 * Raft guarantees progress only if connections last longer than an election plus a commit. `steady` assumes that they
 * sometimes do, which ends the livelock even without pre-vote. It uses strong fairness: an action that is enabled
 * infinitely often eventually happens.
 *
 * There are three servers: the leader, a follower, and the disruptive server. The model stores no terms, because each
 * round would create a new state; it only matters whether the third server's term is later. An election is one step,
 * and clients retry lost requests.
 *
 * The invariant `Availability` is weak here. It says only that a cluster without a leader can take the step Elect. That
 * is always true, because the leader and the follower stay connected and the model has no votes. So `Availability`
 * holds even where the liveness property `Committed` fails: an invariant cannot detect a livelock.
 */
import { defineSpec, flag, type StateView } from "dscheck";

export default defineSpec({
  name: "raft-disruption",
  summary: "Raft with and without pre-vote, and a server that repeatedly disconnects and returns",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, section 9.6",
  parameters: {
    preVote: flag({ default: true, meaning: "a server raises its term only if it could win an election" }),
    steady: flag({ default: false, meaning: "assume that the network is sometimes stable for a commit" }),
  },
  model(m, p) {
    const hasLeader = m.cell("hasLeader", true);
    const entry = m.cell<"appended" | "accepted" | "committed">("entry", "appended");
    const third = m.cell<"connected" | "cut off" | "ahead">("third", "connected");

    // The follower stores the entry, so a quorum has it.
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
    // The third server times out. With pre-vote it would get no response and keep its term, so the action is omitted.
    if (!p.preVote) m.action("Timeout", {}, (s) => s.get(third) === "cut off" && s.set(third, "ahead"));
    // The third server reconnects. If it has a later term, the leader steps down.
    m.action("Return", {}, (s) => {
      if (s.get(third) !== (p.preVote ? "cut off" : "ahead")) return;
      const next = s.set(third, "connected");
      return p.preVote ? next : next.set(hasLeader, false).set(entry, "appended");
    });
    // One of the two connected servers is elected, and the client retries its request.
    const canElect = (s: StateView): boolean => !p.preVote && !s.get(hasLeader);
    if (!p.preVote) m.action("Elect", {}, (s) => canElect(s) && s.set(hasLeader, true));

    m.final("Finished", (s) => s.get(entry) === "committed");
    m.fair("weak", p.preVote ? ["Return"] : ["Timeout", "Return", "Elect"]);
    m.fair(p.steady ? "strong" : "weak", ["Accept", "Commit"]);
    m.eventually("Committed", (s) => s.get(entry) === "committed", {
      meaning: "the client's entry is eventually committed",
    });
    m.invariant("Availability", (s) => s.get(hasLeader) || canElect(s), {
      meaning: "one of the two servers that never disconnect is the leader, or could win an election",
    });

    m.simplifies({
      "three servers": "There are a leader, a follower and the disruptive server.",
      "no terms": "The state says only whether the disruptive server has a later term.",
      "atomic elections": "An election is one step.",
    });
  },
});
