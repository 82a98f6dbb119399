/**
 * Active-passive failover. Two servers share a store. The primary counts orders in memory, and writes the count to the
 * store. The standby takes over when it hears nothing from the primary.
 *
 * Relied on: NoLostOrder. The store counts every order that was confirmed to a customer.
 * Broken by: a partition. The standby cannot tell it from a crash, so there are two primaries (split brain).
 * Shortest trace: Partition, TakeOver, PlaceOrder, PlaceOrder. Both servers write "1 order".
 * Repair: --set fencing=at-takeover. Each takeover has a larger number, its epoch. The new primary tells the store to
 *   refuse older epochs before it reads the count. There are still two primaries, but only one can write.
 * A wrong repair: --set fencing=at-first-write. The old primary can write between the new one's read and first write.
 *
 * Left out: heartbeats, and failures of the store. Both servers reach the store, also during a partition.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * `m.receive` is an action that takes one message out of the network.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget, integer, type ModelValue, type StateView } from "dscheck";
import { List, Record } from "immutable";

type Server = ModelValue<"server">;
type TookOver = { type: "TookOver"; from: Server; to: Server; epoch: number };

const Memory = Record({ isPrimary: false, epoch: 0, count: 0 }, "Memory");

export default defineSpec({
  name: "failover",
  summary: "active-passive failover: a partition causes split brain, and fencing prevents lost writes",
  parameters: {
    fencing: choice(["none", "at-first-write", "at-takeover"], {
      default: "none",
      meaning: "when the store starts to refuse writes from the old primary",
    }),
    orders: integer({ default: 3, min: 1, meaning: "orders that customers place" }),
    takeovers: integer({ default: 2, min: 1, meaning: "how many times a standby may take over" }),
    partition: faultBudget({ default: 1, meaning: "partitions between the servers" }),
    crash: faultBudget({ default: 1, meaning: "servers that crash" }),
  },
  model(m, p) {
    const servers = m.scalarset("server", 2); // two interchangeable ids: s1, s2
    const memory = m.perNode("memory", servers, Memory(), { persistent: false }); // a restart would forget it
    const net = m.network<TookOver>("net", servers, { kind: "bag" }); // delivers late, and in any order

    // The store: the count, the last epoch that it handed out, and the oldest epoch that may still write.
    const storedCount = m.cell("storedCount", 0);
    const lastEpoch = m.cell("lastEpoch", 0);
    const fence = m.cell("fence", 0);

    // The epoch of each order that was confirmed to a customer. Only the properties read this variable.
    const confirmed = m.cell("confirmed", List<number>());
    const orders = m.budget("orders", p.orders);
    const takeovers = m.budget("takeovers", p.takeovers);

    // This adds the actions Partition, Heal and Crash.
    const faults = m.faults(servers, { partition: p.partition, crash: p.crash });
    const hears = (s: StateView, i: Server, j: Server) =>
      !faults.isDown(s, j) && !faults.isPaused(s, j) && !faults.isCut(s, j, i);

    // Either server may be the first primary.
    m.initial((s) => servers.map((i) => s.set(memory, i, Memory({ isPrimary: true }))));

    // A server that believes it is the primary takes an order. If the store refuses the write, the server steps down.
    m.action("PlaceOrder", { i: servers }, (s, { i }) => {
      const me = s.get(memory, i);
      if (!me.isPrimary) return;
      if (me.epoch < s.get(fence)) return s.set(memory, i, Memory());
      const next = s
        .spend(orders)
        .set(memory, i, me.set("count", me.count + 1))
        .set(storedCount, me.count + 1)
        .update(confirmed, (all) => all.push(me.epoch));
      return p.fencing === "at-first-write" ? next.set(fence, me.epoch) : next;
    });

    // The standby hears from no primary. It gets a new epoch, reads the count, and notifies the other server.
    m.action("TakeOver", { i: servers }, (s, { i }) => {
      if (s.get(memory, i).isPrimary) return;
      if (servers.others(i).some((j) => hears(s, i, j) && s.get(memory, j).isPrimary)) return;
      const epoch = s.get(lastEpoch) + 1;
      const fenced = p.fencing === "at-takeover" ? s.set(fence, epoch) : s;
      const news = servers.others(i).map((to): TookOver => ({ type: "TookOver", from: i, to, epoch }));
      return fenced
        .spend(takeovers)
        .set(lastEpoch, epoch)
        .set(memory, i, Memory({ isPrimary: true, epoch, count: s.get(storedCount) }))
        .send(net, news);
    });

    // The old primary learns of the takeover. During a partition this message waits.
    m.receive("StepDown", net, "TookOver", (s, { to, epoch }) =>
      s.get(memory, to).epoch < epoch ? s.set(memory, to, Memory()) : s,
    );

    // This must be true in every state.
    m.invariant("NoLostOrder", (s) => s.get(storedCount) === s.get(confirmed).size, {
      meaning: "the stored order count includes every confirmed order",
    });
    // This must be true in some state. It rules out a repair that is safe only because it refuses every order.
    m.reachable("OrderAfterFailover", (s) => s.get(confirmed).some((epoch) => epoch > 0), {
      expected: p.partition + p.crash > 0,
    });
    // The protocol may stop here. Any other state in which it cannot continue is a deadlock.
    m.final("AllDown", (s) => servers.every((i) => faults.isDown(s, i)));

    m.simplifies({
      "no heartbeats": "The standby notices silence without heartbeats.",
      "reliable store": "Both servers always reach the store, which never fails.",
    });
  },
});
