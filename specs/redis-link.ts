/**
 * Redis Cluster's bus: a link's send buffer grows without bound if messages get through in only one direction.
 *
 * Source: redis/redis issue #9688, cluster.c as of Redis 6.2. Pull request #9774 (Redis 7.0) fixes it by freeing a link
 * whose buffer exceeds a limit. That limit is off by default.
 *
 * P1 and P2 each open a connection to the other. P1 sends pings and published messages on its connection. P2's pings
 * arrive on the other connection, and count as a sign of life. P1 frees a link and suspects the peer only if neither a
 * pong nor any other data has arrived for a while. So it never gives up on a peer that can send but not receive.
 *
 * Time is counted in ticks. All ages beyond the timeout are represented by one value.
 */
import { defineSpec, faultBudget, flag, integer } from "dscheck";

export default defineSpec({
  name: "redis-link",
  summary:
    "Redis Cluster: a link's send buffer grows without bound when messages get through in only one direction",
  source: "redis/redis issue #9688, pull requests #9774 and #7216",
  parameters: {
    timeout: integer({
      default: 2,
      min: 1,
      max: 5,
      meaning: "ticks without a response after which a link counts as failed",
    }),
    limit: integer({ default: 3, min: 1, max: 9, meaning: "maximum messages in a send buffer" }),
    cut: faultBudget({ default: 1, meaning: "whether the link from P1 to P2 may be cut (0 or 1)" }),
    frees: flag({ default: false, meaning: "the repair: close a link if its buffer exceeds the limit" }),
    separate: flag({ default: false, meaning: "close a link on a ping timeout, even if other data arrives" }),
  },
  model(m, p) {
    const buffer = m.cell("buffer", 0);
    const isCut = m.cell("isCut", false);
    const isFreed = m.cell("isFreed", false);
    const pingAge = m.cell("pingAge", 0);
    const dataAge = m.cell("dataAge", 0);
    const cut = m.faultBudget("cut", p.cut);
    const older = (age: number): number => Math.min(age + 1, p.timeout + 1);

    m.action("Cut", {}, (s) => !s.get(isCut) && s.spend(cut).set(isCut, true), { fault: "partition" });

    // P1 publishes a message, which stays in the buffer only if the link is cut. To keep the model finite, the buffer
    // size stops at limit + 1, which stands for all sizes beyond the limit.
    m.action("Publish", {}, (s) => {
      const count = s.get(buffer) + 1;
      if (!s.get(isCut) || s.get(isFreed) || count > p.limit + 1) return;
      return p.frees && count > p.limit ? s.set(isFreed, true).set(buffer, 0) : s.set(buffer, count);
    });

    // P1 gets a pong only if its ping gets through. P2's own pings arrive on the other connection.
    m.action("HearPong", {}, (s) => !s.get(isCut) && s.get(pingAge) > 0 && s.set(pingAge, 0).set(dataAge, 0));
    m.action("HearPing", {}, (s) => s.get(dataAge) > 0 && s.set(dataAge, 0));

    // A tick passes, and clusterCron checks the link.
    m.action("Tick", {}, (s) => {
      if (s.get(isFreed)) return;
      const [ping, data] = [older(s.get(pingAge)), older(s.get(dataAge))];
      const isSilent = ping > p.timeout && (p.separate || data > p.timeout);
      const next = s.set(pingAge, ping).set(dataAge, data);
      return isSilent ? next.set(isFreed, true).set(buffer, 0) : next;
    });
    m.final("Freed", (s) => s.get(isFreed));

    m.invariant("BufferBounded", (s) => s.get(buffer) <= p.limit, {
      meaning: "the number of messages in a link's send buffer never exceeds the limit",
    });
    m.invariant("DeadLinkNoticed", (s) => s.get(isFreed) || s.get(pingAge) <= p.timeout, {
      meaning: "a node closes a link if a ping on that link gets no reply within the timeout",
    });

    m.simplifies({
      "one link": "Only the link from P1 to P2 can fail.",
      "capped ages": "All ages beyond the timeout are one value.",
    });
  },
});
