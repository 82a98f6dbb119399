/**
 * etcd: a server returns from a partition with a later term, and can never rejoin the cluster.
 *
 * Source: etcd-io/etcd pull request #5468 (2016), which fixes a problem that #5451 introduced. With check-quorum a
 * leader has a lease: a server that has recently heard from the leader ignores vote requests. One of three servers was
 * cut off, timed out repeatedly, and returns with a later term. It ignores the leader's heartbeats, because their term
 * is stale. The others ignore its vote requests, because they have a leader. So it neither leads nor follows.
 *
 * `answers`: the server responds to a stale heartbeat with its own term. The leader then steps down, and all three
 * servers take part in the next election.
 *
 * The model stores no terms, because each timeout of the returned server would create a new state. It only matters that
 * this server has a later term than the others. The third server behaves like the leader, so it is not modelled.
 */
import { defineSpec, flag } from "dscheck";

export default defineSpec({
  name: "etcd-check-quorum",
  summary: "etcd: a server with a later term cannot rejoin, because the others ignore its vote requests",
  source: "etcd-io/etcd pull requests #5451 and #5468",
  parameters: {
    answers: flag({
      default: true,
      meaning: "a server replies to a stale heartbeat with its own term (the repair)",
    }),
  },
  model(m, p) {
    /** The current leader: the old leader, none, or the server that returned. */
    const leader = m.cell<"old" | "nobody" | "returned">("leader", "old");
    // One flag per message type says whether it is in flight. A server resends only after its last message arrives.
    const heartbeat = m.cell("heartbeat", false);
    const answer = m.cell("answer", false);
    const request = m.cell("request", false);

    m.action("Heartbeat", {}, (s) => s.get(leader) === "old" && !s.get(heartbeat) && s.set(heartbeat, true));

    // The heartbeat reaches the returned server, which has a later term.
    m.action("HandleHeartbeat", {}, (s) => {
      if (!s.get(heartbeat)) return;
      return s.set(heartbeat, false).set(answer, s.get(answer) || p.answers);
    });

    // The leader learns of the later term and steps down, which ends its lease.
    m.action("HandleHeartbeatResponse", {}, (s) => {
      if (!s.get(answer)) return;
      return s.set(answer, false).set(leader, s.get(leader) === "old" ? "nobody" : s.get(leader));
    });

    // The returned server has no leader, and starts another election.
    m.action("Timeout", {}, (s) => s.get(leader) !== "returned" && !s.get(request) && s.set(request, true));

    m.action("HandleRequestVote", {}, (s) => {
      if (!s.get(request)) return;
      return s.set(request, false).set(leader, s.get(leader) === "old" ? "old" : "returned");
    });

    m.fair("weak", [
      "Heartbeat",
      "HandleHeartbeat",
      "HandleHeartbeatResponse",
      "Timeout",
      "HandleRequestVote",
    ]);
    m.final("Elected", (s) => s.get(leader) === "returned");
    m.eventually("TakesPart", (s) => s.get(leader) === "returned", {
      meaning: "after a partition heals, the server that was cut off eventually joins the other servers",
    });

    m.simplifies({
      "no terms": "The state says only whether the returned server has a later term.",
      "two servers": "The third server behaves like the leader, and is left out.",
    });
  },
});
