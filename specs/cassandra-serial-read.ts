/**
 * Cassandra's lightweight transactions: a write times out, one SERIAL read misses it, and the next read returns it.
 *
 * Source: CASSANDRA-12126; doPaxos and beginAndRepairPaxos in StorageProxy.java; CASTest.java. ScyllaDB had the same bug
 * (scylladb/scylladb issue #6299).
 *
 * Each operation prepares a Paxos ballot at a majority, and first completes any proposal that it finds in progress. A
 * read then returns the committed value. It can miss a proposal that only a minority has accepted, and a later read can
 * complete that proposal. In the repair, a read proposes an empty update, which supersedes all earlier proposals.
 *
 * The spec has one key, three replicas, and one client that is its own coordinator. Write n writes the value n, without
 * a condition. A majority answers a Prepare in one step. Other requests reach one replica at a time, or are lost when
 * the operation ends. The numbers of operations and timeouts are bounded.
 *
 * Cassandra promises that a write that timed out takes effect before the next successful operation, or never.
 * TimeoutsSettled checks that promise. Linearizability alone lets the write take effect at any later time, and holds even
 * with the bug; lateWrites=true checks that weaker property instead.
 */
import { defineSpec, faultBudget, flag, integer, type ModelValue, type State, value } from "dscheck";
import { Record, Set } from "immutable";

type Data = number | null;
/** The client numbers its operations from 1. A trace shows operation n as read(n) or write(n). */
type Operation = { readonly type: "read" | "write"; readonly number: number };

/** An update with its ballot. An empty update has no data. */
const Proposal = Record({ ballot: 0, data: null as Data }, "Proposal");
const Replica = Record({ accepted: Proposal(), committed: Proposal() }, "Replica");
const Coordinator = Record(
  {
    phase: "idle" as "idle" | "prepare" | "propose" | "commit",
    /** The value to write; null for a read. */
    writes: null as Data,
    proposal: Proposal(),
    /** Whether the proposal belongs to an earlier operation. */
    isReplay: false,
    /** The committed value that the operation has read. */
    current: null as Data,
    acks: Set<ModelValue<"replica">>(),
  },
  "Coordinator",
);

export default defineSpec({
  name: "cassandra-serial-read",
  summary: "Cassandra: a write that timed out takes effect after a SERIAL read has missed it",
  source: "CASSANDRA-12126",
  parameters: {
    operations: integer({ default: 3, min: 1, max: 6, meaning: "reads and writes" }),
    timeouts: faultBudget({ default: 1, meaning: "operations that time out" }),
    emptyUpdate: flag({ default: false, meaning: "the repair: a read proposes an empty update" }),
    lateWrites: flag({ default: false, meaning: "a write that timed out may take effect at any later time" }),
  },
  model(m, p) {
    const replicas = m.scalarset("replica", 3);
    const client = m.orderedIds("party", ["client"]).named("client");
    // No request outlives its ballot, so the replicas need not store their promises.
    const replica = m.perNode("replica", replicas, Replica());
    const coordinator = m.cell("coordinator", Coordinator());
    const lastBallot = m.cell("lastBallot", 0);
    const operations = m.budget("operations", p.operations);
    const timeouts = m.faultBudget("timeouts", p.timeouts);

    // The sequential object is a register that drops a write if a later operation has already taken effect.
    const ops = m.linearizable(
      p.lateWrites ? "Linearizable" : "TimeoutsSettled",
      {
        initial: value({ data: null as Data, latest: 0 }),
        apply(now, { type, number }: Operation) {
          const data = type === "write" ? number : now.data;
          const next = number < now.latest ? now : value({ data, latest: p.lateWrites ? 0 : number });
          return [next, type === "write" ? "ok" : data];
        },
      },
      p.lateWrites
        ? {}
        : {
            meaning:
              "operations are linearizable, and the next successful one settles a write that timed out",
          },
    );
    const returns = (s: State, result: Data | "ok"): State =>
      ops.returns(s, client, result).set(coordinator, Coordinator());

    // The client starts an operation.
    m.action("Call", { type: ["read", "write"] as const }, (s, { type }) => {
      if (s.get(coordinator).phase !== "idle") return;
      const number = p.operations - s.left(operations) + 1;
      const writes = type === "write" ? number : null;
      return ops
        .call(s, client, { type, number })
        .spend(operations)
        .set(coordinator, Coordinator({ phase: "prepare", writes }));
    });

    // A majority promises a new ballot, and reports its latest accepted and committed proposals.
    m.action(
      "Prepare",
      { quorum: replicas.subsets(replicas.majority) },
      (s, { quorum }) => {
        const me = s.get(coordinator);
        if (me.phase !== "prepare") return;
        const latest = (field: "accepted" | "committed") =>
          quorum
            .map((i) => s.get(replica, i)[field])
            .toSet()
            .maxBy(({ ballot }) => ballot)!;
        const [inProgress, committed] = [latest("accepted"), latest("committed")];
        const ballot = s.get(lastBallot) + 1;
        const prepared = s.set(lastBallot, ballot);
        const proposing = (data: Data) =>
          me.merge({ phase: "propose", proposal: Proposal({ ballot, data }) });
        if (inProgress.data !== null && inProgress.ballot > committed.ballot)
          return prepared.set(coordinator, proposing(inProgress.data).set("isReplay", true));
        // Nothing is in progress. The coordinator sends the latest commit to the replicas that lack it.
        const repaired = quorum.reduce(
          (next, i) => next.update(replica, i, (one) => one.set("committed", committed)),
          prepared,
        );
        if (me.writes === null && !p.emptyUpdate) return returns(repaired, committed.data);
        return repaired.set(coordinator, proposing(me.writes).set("current", committed.data));
      },
      { by: "quorum" },
    );

    // Replica i accepts the proposal. With a majority, the coordinator commits it, unless its update is empty.
    m.action("Accept", { i: replicas }, (s, { i }) => {
      const me = s.get(coordinator);
      if (me.phase !== "propose" || me.acks.has(i)) return;
      const next = s.update(replica, i, (one) => one.set("accepted", me.proposal));
      const acks = me.acks.add(i);
      if (acks.size < replicas.majority) return next.set(coordinator, me.set("acks", acks));
      if (me.proposal.data === null) return returns(next, me.current);
      return next.set(coordinator, me.merge({ phase: "commit", acks: Set() }));
    });

    // Replica i commits the proposal. With a majority, a write returns, and a replay is followed by a new Prepare.
    m.action("Commit", { i: replicas }, (s, { i }) => {
      const me = s.get(coordinator);
      if (me.phase !== "commit" || me.acks.has(i)) return;
      const next = s.update(replica, i, (one) => one.set("committed", me.proposal));
      const acks = me.acks.add(i);
      if (acks.size < replicas.majority) return next.set(coordinator, me.set("acks", acks));
      if (!me.isReplay) return returns(next, "ok");
      return next.set(coordinator, Coordinator({ phase: "prepare", writes: me.writes }));
    });

    // The operation times out, and its remaining requests are lost.
    m.action(
      "Timeout",
      (s) =>
        s.get(coordinator).phase !== "idle" &&
        ops.timesOut(s, client).spend(timeouts).set(coordinator, Coordinator()),
      { fault: true },
    );

    m.reachable("Replayed", (s) => s.get(coordinator).isReplay && s.get(coordinator).phase === "commit", {
      expected: p.timeouts > 0 && p.operations > 1,
      meaning: "an operation completes a write that timed out",
    });

    m.simplifies({
      "one client": "One client, which is its own coordinator, uses one key on three replicas.",
      "no conditions": "A write has no condition.",
      "atomic prepare": "A majority answers a Prepare in one step.",
      "no late requests": "A request is lost when its operation ends.",
    });
  },
});
