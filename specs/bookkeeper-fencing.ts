/**
 * BookKeeper: a ledger is closed without an entry that its writer then acknowledges, because recovery reads do not fence.
 *
 * Source: apache/bookkeeper issue #2614 (release 4.13), and the TLA+ specification that found it,
 * Vanlightly/bookkeeper-tlaplus. In pull request #2616, the repair, recovery reads fence too.
 *
 * A writer acknowledges an entry once an ack quorum of bookies has stored it. A second client recovers the ledger in
 * three phases: it fences enough bookies to block every ack quorum, reads the entry and writes it back if it exists, and
 * closes the ledger. It takes the entry as absent once too few bookies are left for an ack quorum. But one of those that
 * answered may not be fenced yet, and can store the entry afterwards.
 *
 * The spec has one entry, and one ensemble that is also the write quorum. Messages may be delayed and reordered. A
 * fenced bookie drops the writer's request without an error reply.
 *
 * NoAcknowledgedEntryLost says that the closed ledger has the entry if the writer acknowledged it.
 */
import { defineSpec, flag, integer, type ModelValue, type OrderedId, type State } from "dscheck";
import { Record, Set } from "immutable";

type BookieId = ModelValue<"bookie">;
type ClientId = OrderedId<"client">;
/** A client goes through its phases in this order. The writer has only "idle", "Add" and "done". */
const PHASES = ["idle", "Fence", "Read", "Add", "done"] as const;
type Phase = "Fence" | "Read" | "Add";
type Request = { readonly type: Phase; readonly from: ClientId; readonly to: BookieId };
/** The phase to which each type of reply belongs. */
const PHASE_OF = { FenceReply: "Fence", ReadReply: "Read", AddReply: "Add" } as const;
type Reply = {
  readonly type: keyof typeof PHASE_OF;
  readonly from: BookieId;
  readonly to: ClientId;
  readonly found?: boolean;
};

const Bookie = Record({ hasEntry: false, isFenced: false }, "Bookie");
const Client = Record({ phase: "idle" as (typeof PHASES)[number], replies: Set<BookieId>() }, "Client");

export default defineSpec({
  name: "bookkeeper-fencing",
  summary: "BookKeeper: recovery closes a ledger without an entry that the writer then acknowledges",
  source: "apache/bookkeeper issue #2614, pull request #2616",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "bookies in the ensemble and the write quorum" }),
    ackQuorum: integer({ default: 2, min: 1, max: 7, meaning: "bookies that must store an entry" }),
    readsFence: flag({ default: false, meaning: "the repair: a recovery read fences the bookie" }),
  },
  assumptions: [{ holds: (p) => p.ackQuorum <= p.nodes, meaning: "ackQuorum must not exceed nodes" }],
  // Each request travels over TCP and gets one reply, so a client counts replies without looking for repeated ones.
  notTolerated: ["duplication"],
  model(m, p) {
    const bookies = m.scalarset("bookie", p.nodes);
    const clients = m.orderedIds("client", ["writer", "recoverer"]);
    const [writer, recoverer] = [clients.named("writer"), clients.named("recoverer")];
    const bookie = m.perNode("bookie", bookies, Bookie());
    const client = m.perNode("client", clients, Client());
    // The ledger's metadata: the number of entries once it is closed.
    const closedWith = m.cell<number | null>("closedWith", null);
    const requests = m.network<Request>("requests", bookies, { kind: "bag", from: clients });
    const replies = m.network<Reply>("replies", clients, { kind: "bag", from: bookies });

    // This many bookies include a member of every ack quorum.
    const coverage = p.nodes - p.ackQuorum + 1;

    /** Client c starts a phase, and sends its request to all bookies. */
    const start = (s: State, c: ClientId, type: Phase): State =>
      s.set(client, c, Client({ phase: type })).send(
        requests,
        bookies.map((to) => ({ type, from: c, to })),
      );
    const finish = (s: State, c: ClientId): State => s.set(client, c, Client({ phase: "done" }));
    /** A client counts a reply of its current phase. With `needed` replies, it calls `complete`. */
    const count = (s: State, { type, from, to }: Reply, needed: number, complete: () => State): State => {
      const me = s.get(client, to);
      if (me.phase !== PHASE_OF[type]) return s;
      return me.replies.size + 1 < needed
        ? s.set(client, to, me.set("replies", me.replies.add(from)))
        : complete();
    };
    m.ignore(replies, client, (me, { type }) => PHASES.indexOf(PHASE_OF[type]) < PHASES.indexOf(me.phase));

    // The writer sends the entry to the bookies.
    m.action("Write", { c: [writer] }, (s, { c }) => s.get(client, c).phase === "idle" && start(s, c, "Add"));

    // The recoverer suspects that the writer has failed, and starts to fence the ledger.
    m.action(
      "Recover",
      { c: [recoverer] },
      (s, { c }) => s.get(client, c).phase === "idle" && start(s, c, "Fence"),
    );

    // A bookie stores the entry. Once it is fenced, it does so only for the recoverer.
    m.receive("HandleAdd", requests, "Add", (s, { from, to }) => {
      const me = s.get(bookie, to);
      if (me.isFenced && from === writer) return s;
      return s
        .set(bookie, to, me.set("hasEntry", true))
        .send(replies, { type: "AddReply", from: to, to: from });
    });

    // A bookie fences the ledger.
    m.receive("HandleFence", requests, "Fence", (s, { from, to }) =>
      s
        .update(bookie, to, (me) => me.set("isFenced", true))
        .send(replies, { type: "FenceReply", from: to, to: from }),
    );

    // A bookie tells the recoverer whether it has the entry.
    m.receive("HandleRead", requests, "Read", (s, { from, to }) => {
      const me = s.get(bookie, to);
      const next = p.readsFence ? s.set(bookie, to, me.set("isFenced", true)) : s;
      return next.send(replies, { type: "ReadReply", from: to, to: from, found: me.hasEntry });
    });

    // The recoverer reads the entry once every ack quorum has a fenced bookie.
    m.receive("HandleFenceReply", replies, "FenceReply", (s, reply) =>
      count(s, reply, coverage, () => start(s, reply.to, "Read")),
    );

    // The recoverer writes back an entry that any bookie has. If enough bookies lack it, it closes the ledger as empty.
    m.receive("HandleReadReply", replies, "ReadReply", (s, reply) => {
      if (reply.found && s.get(client, reply.to).phase === "Read") return start(s, reply.to, "Add");
      return count(s, reply, coverage, () => finish(s, reply.to).set(closedWith, 0));
    });

    // With an ack quorum, the writer acknowledges the entry to its caller, and the recoverer closes the ledger.
    m.receive("HandleAddReply", replies, "AddReply", (s, reply) =>
      count(s, reply, p.ackQuorum, () =>
        reply.to === writer ? finish(s, writer) : finish(s, recoverer).set(closedWith, 1),
      ),
    );

    m.invariant(
      "NoAcknowledgedEntryLost",
      (s) => s.get(client, writer).phase !== "done" || s.get(closedWith) !== 0,
      {
        premise: (s) => s.get(client, writer).phase === "done" && s.get(closedWith) !== null,
        meaning: "a closed ledger has every entry that the writer acknowledged",
      },
    );
    m.reachable("ClosedEmpty", (s) => s.get(closedWith) === 0, { meaning: "recovery finds no entry" });
    m.reachable("Recovered", (s) => s.get(closedWith) === 1, { meaning: "recovery keeps the entry" });
    m.final("Closed", (s) => s.get(closedWith) !== null);

    m.simplifies({
      "one entry": "The ledger has one entry.",
      "one ensemble": "The ledger has one ensemble, which is also the write quorum.",
      "no error replies": "A fenced bookie drops the writer's request without a reply.",
    });
  },
});
