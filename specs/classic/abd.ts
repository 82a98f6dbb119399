/**
 * The ABD register: an atomic register on servers that may fail, without consensus.
 * H. Attiya, A. Bar-Noy, D. Dolev, "Sharing memory robustly in message-passing systems", JACM 1995; with several writers
 * as in N. Lynch, A. Shvartsman, FTCS 1997.
 *
 * Each operation has two phases. The client queries a majority of the servers for the value with the newest timestamp.
 * It then stores a value at a majority: a write stores its own with a newer timestamp, and a read the one that it found.
 *
 * A query and its answer are one step, and so are a store and its acknowledgement. A store may arrive late or never,
 * even after its operation has ended. A server that fails is one that takes no more steps. Clients are ordered, because
 * their ids break ties between timestamps. The number of operations is bounded.
 *
 * Linearizable: the clients cannot tell the servers from a single register.
 */
import {
  choice,
  defineSpec,
  faultBudget,
  flag,
  integer,
  type ModelValue,
  type OrderedId,
  register,
  type State,
} from "dscheck";
import { Record, Set } from "immutable";

type Node = ModelValue<"node">;
type ClientId = OrderedId<"client">;
type Data = ModelValue<"value"> | null;
type Store = { type: "Store"; from: ClientId; to: Node; timestamp: number; data: Data };

const Server = Record<{ timestamp: number; data: Data }>({ timestamp: 0, data: null }, "Server");

interface ClientFields {
  phase: "idle" | "query" | "store";
  /** The value of a write; null for a read. */
  writes: Data;
  acks: Set<Node>;
  /** The newest timestamp that the operation knows, and its value. */
  timestamp: number;
  data: Data;
  /** The timestamp of the client's last write that timed out. A majority may not know it. */
  abandoned: number;
}
const Client = Record<ClientFields>(
  { phase: "idle", writes: null, acks: Set(), timestamp: 0, data: null, abandoned: 0 },
  "Client",
);

/** A timestamp is a counter and a client's number, written as two digits. */
const after = (timestamp: number, c: ClientId): number => (Math.floor(timestamp / 10) + 1) * 10 + c.number;

export default defineSpec({
  name: "abd",
  summary: "the ABD register with several writers, checked for linearizability",
  source: "Attiya, Bar-Noy, Dolev, JACM 1995; Lynch, Shvartsman, FTCS 1997",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "servers" }),
    clients: integer({ default: 2, min: 1, max: 9, meaning: "clients" }),
    values: integer({ default: 2, min: 1, max: 4, meaning: "values that clients write" }),
    operations: integer({ default: 3, min: 1, max: 9, meaning: "reads and writes of all clients together" }),
    timeouts: faultBudget({ default: 0, meaning: "operations that a client abandons" }),
    linearizable: flag({ default: true, meaning: "records the operations, and checks Linearizable" }),
    bug: choice(["none", "no-write-back", "timestamp-reused"], {
      default: "none",
      meaning:
        "a read returns after its first phase; a client forgets the timestamp of a write that timed out",
    }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const clients = m.orderedIds("client", p.clients);
    const values = m.scalarset("value", p.values);
    const server = m.perNode("server", nodes, Server(), { persistent: true });
    const client = m.perNode("client", clients, Client());
    const net = m.network<Store>("net", nodes, { kind: "set", from: clients });
    const operations = m.budget("operations", p.operations);
    const timeouts = m.faultBudget("timeouts", p.timeouts);
    const ops = p.linearizable ? m.linearizable("Linearizable", register<Data>(null)) : null;

    const begin = (s: State, c: ClientId, writes: Data) => {
      const me = s.get(client, c);
      if (me.phase !== "idle") return;
      const next = s.spend(operations).set(client, c, me.merge({ phase: "query", writes }));
      return (
        ops?.call(next, c, writes === null ? { type: "read" } : { type: "write", value: writes }) ?? next
      );
    };
    const end = (s: State, c: ClientId, { writes, data, abandoned }: ClientFields) => {
      const next = s.set(client, c, Client({ abandoned }));
      return ops?.returns(next, c, writes === null ? data : "ok") ?? next;
    };

    m.action("Read", { c: clients }, (s, { c }) => begin(s, c, null), { meaning: "a client starts a read" });
    m.action("Write", { c: clients, v: values }, (s, { c, v }) => begin(s, c, v), {
      meaning: "a client starts a write",
    });

    m.action(
      "Query",
      { i: nodes, c: clients },
      (s, { i, c }) => {
        const before = s.get(client, c);
        if (before.phase !== "query" || before.acks.has(i)) return;
        const { timestamp, data } = s.get(server, i);
        const informed = timestamp > before.timestamp ? before.merge({ timestamp, data }) : before;
        const me = informed.set("acks", before.acks.add(i));
        if (me.acks.size < nodes.majority) return s.set(client, c, me);
        if (me.writes === null && p.bug === "no-write-back") return end(s, c, me);
        const stored =
          me.writes === null
            ? { timestamp: me.timestamp, data: me.data }
            : { timestamp: after(Math.max(me.timestamp, me.abandoned), c), data: me.writes };
        return s.set(client, c, me.merge({ ...stored, phase: "store", acks: Set() })).send(
          net,
          nodes.map((to) => ({ type: "Store", from: c, to, ...stored })),
        );
      },
      { meaning: "a server tells a client its value; with a majority, the client starts to store" },
    );

    m.receive(
      "Store",
      net,
      "Store",
      (s, { from, to, timestamp, data }) => {
        const isNewer = timestamp > s.get(server, to).timestamp;
        const next = isNewer ? s.set(server, to, Server({ timestamp, data })) : s;
        const me = s.get(client, from);
        if (me.phase !== "store" || me.timestamp !== timestamp) return next;
        const acks = me.acks.add(to);
        return acks.size < nodes.majority
          ? next.set(client, from, me.set("acks", acks))
          : end(next, from, me);
      },
      { meaning: "a server keeps the newer value and acknowledges; with a majority, the operation returns" },
    );

    m.action(
      "Timeout",
      { c: clients },
      (s, { c }) => {
        const me = s.get(client, c);
        if (me.phase === "idle") return;
        const hasTimestamp = me.phase === "store" && me.writes !== null && p.bug !== "timestamp-reused";
        const next = s
          .spend(timeouts)
          .set(client, c, Client({ abandoned: hasTimestamp ? me.timestamp : me.abandoned }));
        return ops?.timesOut(next, c) ?? next;
      },
      { fault: true, meaning: "a client stops waiting for its operation" },
    );

    m.final(
      "Done",
      (s) => s.left(operations) === 0 && clients.every((c) => s.get(client, c).phase === "idle"),
    );

    m.limit("clients", p.clients);
    m.limit("values", p.values);
    m.simplifies({
      "atomic replies": "A query and its answer are one step, and so are a store and its acknowledgement.",
    });
  },
});
