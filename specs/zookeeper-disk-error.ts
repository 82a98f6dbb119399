/**
 * ZooKeeper: a leader can no longer write its log.
 *
 * Source: ZOOKEEPER-2247, fixed in 2016 (pull request #65). The thread that writes the log exits when the disk fails.
 * The server stops handling requests but remains the leader: its main loop checks only that a quorum of followers is
 * connected, and the followers expect only its pings.
 *
 * Each newly elected leader starts a fresh server instance. A write error affects only that instance or, with
 * `permanent`, the disk itself.
 *
 * RequestsServed: every client request is eventually served. The parameter `pings` adds the leader's pings. They show
 * why no server replaces the failed leader: its followers still hear from it. With a permanently broken disk the fix is
 * not enough, because the same server may be elected repeatedly. The parameter `turns` adds the assumption that
 * the other servers are eventually elected too.
 */
import { defineSpec, faultBudget, flag, integer, type ModelValue } from "dscheck";

type Node = ModelValue<"node">;

export default defineSpec({
  name: "zookeeper-disk-error",
  summary: "ZooKeeper: a leader can no longer write its log, but remains the leader",
  source: "ZOOKEEPER-2247; apache/zookeeper pull request #65",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 5, meaning: "number of servers" }),
    requests: integer({ default: 2, max: 9, meaning: "client requests, retried until they are served" }),
    writeError: faultBudget({ default: 1, meaning: "number of failed disk writes" }),
    permanent: flag({ default: false, meaning: "a disk that has failed once keeps failing forever" }),
    pings: flag({ default: false, meaning: "the leader pings its followers, and they respond" }),
    turns: flag({ default: false, meaning: "if elections repeat forever, every server eventually wins" }),
    watches: flag({ default: true, meaning: "a leader resigns after a failed write (the repair)" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const leader = m.cell<Node | null>("leader", null);
    const isWriting = m.cell("isWriting", false);
    const isBroken = m.perNode("isBroken", nodes, false);
    const served = m.cell("served", 0);
    const writeErrors = m.faultBudget("writeError", p.writeError);

    m.action(
      "Elect",
      { i: nodes },
      (s, { i }) => s.get(leader) === null && s.set(leader, i).set(isWriting, true),
    );

    m.action("Request", {}, (s) => {
      const count = s.get(served);
      return s.get(isWriting) && count < p.requests && s.set(served, count + 1);
    });

    m.action(
      "WriteFails",
      {},
      (s) => {
        const i = s.get(leader);
        if (i === null || !s.get(isWriting) || s.get(served) === p.requests) return;
        // A broken disk fails again without spending the fault budget.
        if (s.get(isBroken, i)) return s.set(isWriting, false);
        return s.spend(writeErrors).set(isWriting, false).set(isBroken, i, p.permanent);
      },
      { fault: "other" },
    );

    // The leader's main loop ("Leader.lead"). It always has a quorum, so it steps down only with the fix `watches`.
    m.action(
      "Tick",
      {},
      (s) => p.watches && s.get(leader) !== null && !s.get(isWriting) && s.set(leader, null),
    );

    if (p.pings) {
      const isPinged = m.cell("isPinged", false);
      m.action("Ping", {}, (s) => s.get(leader) !== null && !s.get(isPinged) && s.set(isPinged, true));
      m.action("Answer", {}, (s) => s.get(isPinged) && s.set(isPinged, false));
      m.fair("weak", ["Ping", "Answer"]);
    }

    m.fair("weak", ["Request", "Tick"]);
    m.fair(p.turns ? "strong" : "weak", "Elect");
    m.eventually("RequestsServed", (s) => s.get(served) === p.requests, {
      meaning: "every client request is eventually served",
    });
    m.final("Served", (s) => s.get(served) === p.requests);

    m.limit("requests", p.requests);
  },
});
