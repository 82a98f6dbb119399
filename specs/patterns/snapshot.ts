/**
 * A snapshot of a running system. Nodes pass coins to each other. Meanwhile each node records its coins for a backup.
 *
 * Relied on: NoCoinTwice and NoCoinMissing. The finished snapshot has each coin exactly once.
 * Broken by: timing alone, with no fault. If each node records at any time, the snapshot can show that a coin has
 *   arrived but not that it was sent (an inconsistent cut), or miss a coin that was in flight.
 * Shortest trace: Record, SendCoin, ReceiveCoin, Record. Both nodes record the same coin (--property NoCoinTwice).
 * Repair: --set markers=true, the algorithm of Chandy and Lamport. A node that records sends a marker to all others.
 *   A node records when its first marker arrives, at the latest. After that it also records each coin that arrives
 *   from a node whose marker is still to come: that coin was in flight.
 * A wrong repair: --set markers=true --set ordered=false. If the network reorders, a coin can overtake a marker.
 *
 * Left out: collecting the records, a second snapshot, and failures. The algorithm assumes that no message is lost.
 * Source: Chandy, Lamport, Distributed snapshots: determining global states of distributed systems, TOCS 3(1), 1985.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * `m.receive` is an action that takes one message out of the network.
 * Run it with: npx dscheck FILE. --set changes a parameter.
 */
import { defineSpec, flag, integer, type ModelValue, type State, type StateView } from "dscheck";
import { List, Record, Set } from "immutable";

type Node = ModelValue<"node">;
type Coin = ModelValue<"coin">;
type Message = { type: "Coin"; from: Node; to: Node; coin: Coin } | { type: "Marker"; from: Node; to: Node };

/** A node's part of the snapshot. */
const Part = Record(
  {
    hasRecorded: false,
    held: Set<Coin>(), // its coins at the moment when it recorded
    underWay: List<Coin>(), // coins that arrived later, ahead of their sender's marker
    awaited: Set<Node>(), // nodes whose marker is still to come
  },
  "Part",
);

export default defineSpec({
  name: "snapshot",
  summary: "a snapshot of a running system: the snapshot can be inconsistent unless the nodes send markers",
  source: "Chandy, Lamport: Distributed snapshots, ACM TOCS 3(1), 1985",
  parameters: {
    markers: flag({ default: false, meaning: "marker messages tell the nodes when to record their state" }),
    ordered: flag({ default: true, meaning: "each link delivers messages in order, as TCP does" }),
    nodes: integer({ default: 3, min: 2, max: 4, meaning: "number of nodes" }),
    coins: integer({ default: 2, min: 1, max: 4, meaning: "number of coins" }),
    transfers: integer({ default: 3, min: 1, meaning: "total number of times that coins may be sent" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes); // interchangeable ids: n1, n2, ...
    const coins = m.scalarset("coin", p.coins);
    const purse = m.perNode("purse", nodes, Set<Coin>());
    const part = m.perNode("part", nodes, Part());
    const net = m.network<Message>("net", nodes, { kind: p.ordered ? "fifo" : "bag" });
    const transfers = m.budget("transfers", p.transfers);

    // At the start, one arbitrary node has all coins.
    m.initial((s) => nodes.map((i) => s.set(purse, i, coins.toSet())));

    /** Returns the state after node i has recorded its coins, and sent its markers if there are any. */
    function record(s: State, i: Node): State {
      const mine = Part({ hasRecorded: true, held: s.get(purse, i) });
      if (!p.markers) return s.set(part, i, mine);
      const markers = nodes.others(i).map((to): Message => ({ type: "Marker", from: i, to }));
      return s.set(part, i, mine.set("awaited", nodes.others(i).toSet())).send(net, markers);
    }

    m.action("SendCoin", { from: nodes, to: nodes, coin: coins }, (s, { from, to, coin }) => {
      if (from === to || !s.get(purse, from).has(coin)) return;
      return s
        .spend(transfers)
        .update(purse, from, (all) => all.delete(coin))
        .send(net, { type: "Coin", from, to, coin });
    });

    m.receive("ReceiveCoin", net, "Coin", (s, { from, to, coin }) => {
      const next = s.update(purse, to, (all) => all.add(coin));
      const mine = s.get(part, to);
      if (!mine.awaited.has(from)) return next;
      return next.set(part, to, mine.set("underWay", mine.underWay.push(coin)));
    });

    // Any node may start to record at any time.
    m.action("Record", { i: nodes }, (s, { i }) => {
      if (s.get(part, i).hasRecorded) return;
      return record(s, i);
    });

    if (p.markers)
      m.receive("ReceiveMarker", net, "Marker", (s, { from, to }) => {
        const next = s.get(part, to).hasRecorded ? s : record(s, to);
        return next.update(part, to, (mine) => mine.set("awaited", mine.awaited.delete(from)));
      });

    const isFinished = (s: StateView) =>
      nodes.every((i) => s.get(part, i).hasRecorded && s.get(part, i).awaited.isEmpty());
    const timesRecorded = (s: StateView, coin: Coin) =>
      nodes.reduce((sum, i) => {
        const { held, underWay } = s.get(part, i);
        return sum + (held.has(coin) ? 1 : 0) + underWay.count((one) => one === coin);
      }, 0);

    // These must be true in every state.
    m.invariant("NoCoinTwice", { coin: coins }, (s, { coin }) => timesRecorded(s, coin) <= 1, {
      meaning: "no coin is in the snapshot twice",
    });
    m.invariant(
      "NoCoinMissing",
      { coin: coins },
      (s, { coin }) => !isFinished(s) || timesRecorded(s, coin) >= 1,
      { meaning: "the finished snapshot has every coin" },
    );
    // This must be true in some state.
    m.reachable("Finished", isFinished);

    m.limit("coins", p.coins);
    m.simplifies({
      "one snapshot": "There is one snapshot, and no step collects its records.",
      "no failures": "No node fails, and no message is lost, unless --faults allows it.",
    });
  },
});
