/**
 * dqlite: clients search for a leader forever.
 *
 * Source: canonical/dqlite issue #323 (2021), canonical/raft issue #234 and pull request #235. The leader of a
 * two-server cluster was demoted to a spare, but remained the leader. Only a voter tells clients who the leader is. So
 * the leader gives no answer, and the other server redirects clients to the leader. The leader's heartbeats keep the
 * other server, the only voter, from starting an election. raft-members.ts models how a leader loses its vote.
 *
 * `stepsDown`: a leader without a vote steps down.
 *
 * The voter times out only if it has heard nothing since the last clock tick, and the leader sends a heartbeat at each
 * tick. If the voter could time out at any time, fairness would force it to do so. It would then become the leader,
 * which would hide the bug. The parameter `slow` makes the timeout strongly fair: some heartbeat is eventually late,
 * and the voter times out. Like `stepsDown`, that ends the livelock.
 */
import { defineSpec, flag } from "dscheck";

export default defineSpec({
  name: "dqlite-demotion",
  summary: "dqlite: a leader is demoted to a non-voter, and clients can no longer find a leader",
  source: "canonical/dqlite issue #323; canonical/raft pull request #235",
  parameters: {
    stepsDown: flag({ default: true, meaning: "a leader that is not a voter steps down (the repair)" }),
    slow: flag({ default: false, meaning: "heartbeats are sometimes late, so the voter times out" }),
  },
  model(m, p) {
    const leader = m.cell<"spare" | "nobody" | "voter">("leader", "spare");
    /** Whether a heartbeat from the spare is in flight. */
    const heartbeat = m.cell("heartbeat", false);
    /** Whether the voter has heard from a leader since the last tick. */
    const hasHeard = m.cell("hasHeard", false);

    m.action("Tick", {}, (s) => {
      if (s.get(heartbeat) || s.get(leader) === "voter") return;
      return s.set(hasHeard, false).set(heartbeat, s.get(leader) === "spare");
    });

    m.action("HandleHeartbeat", {}, (s) => {
      if (!s.get(heartbeat)) return;
      return s.set(heartbeat, false).set(hasHeard, s.get(leader) !== "voter");
    });

    // The voter starts an election, and wins with its own vote.
    m.action("Timeout", {}, (s) => {
      if (s.get(hasHeard) || s.get(leader) === "voter") return;
      return s.set(leader, "voter").set(heartbeat, false);
    });

    if (p.stepsDown) m.action("StepDown", {}, (s) => s.get(leader) === "spare" && s.set(leader, "nobody"));

    m.fair("weak", ["Tick", "HandleHeartbeat", ...(p.stepsDown ? ["StepDown"] : [])]);
    m.fair(p.slow ? "strong" : "weak", "Timeout");
    m.final("Found", (s) => s.get(leader) === "voter");
    m.eventually("LeaderFound", (s) => s.get(leader) === "voter", {
      meaning: "eventually a voter is the leader, so clients can find the leader",
    });

    m.simplifies({
      "two servers": "The cluster has the demoted leader and one voter.",
    });
  },
});
