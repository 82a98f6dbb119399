/**
 * EPaxos: recovery commits a command a second time with other dependencies, because a replica keeps only one ballot.
 *
 * Source: efficient/epaxos issue #20; Sutra, "On the correctness of Egalitarian Paxos" (2019); the functions for
 * Prepare in epaxos.go and in EgalitarianPaxos.tla.
 *
 * Recovery must adopt the dependencies that were accepted in the highest ballot. A replica overwrites its only ballot
 * when it answers a Prepare, so it cannot say in which ballot it accepted. The Go code reports the ballot of the Prepare
 * that it answers. The TLA+ spec reports the last ballot before that Prepare. The repair adds a second ballot, `vbal`.
 *
 * The spec has one instance, three replicas, and only the slow path. A majority is thus a replica and one reply. If
 * neither has accepted anything, the spec skips the PreAccept phase, and picks one of two sets of dependencies. Ballots
 * come from one counter, as in the TLA+ spec. Messages may be delayed and reordered. Commit messages never arrive.
 *
 * The number of ballots is bounded. Consistency says that all replicas commit the same dependencies.
 */
import { choice, defineSpec, integer, type ModelValue } from "dscheck";
import { Record } from "immutable";

type Replica = ModelValue<"replica">;
type Deps = ModelValue<"deps">;
type Message = { readonly from: Replica; readonly to: Replica; readonly ballot: number } & (
  | { readonly type: "Prepare" }
  | {
      readonly type: "PrepareOK";
      readonly vbal: number;
      readonly deps: Deps | null;
      readonly isCommitted: boolean;
    }
  | { readonly type: "Accept"; readonly deps: Deps }
  | { readonly type: "AcceptOK" }
);

const Instance = Record(
  {
    ballot: 0,
    /** The accepted dependencies, and the ballot in which the replica believes that it accepted them. */
    deps: null as Deps | null,
    vbal: 0,
    isCommitted: false,
    /** The reply that the replica waits for, if it leads `ballot`. */
    awaits: null as "PrepareOK" | "AcceptOK" | null,
  },
  "Instance",
);
type Instance = ReturnType<typeof Instance>;

export default defineSpec({
  name: "epaxos-recovery",
  summary: "EPaxos: a replica keeps only one ballot, so recovery can commit different dependencies",
  source: "efficient/epaxos issue #20; Sutra: On the correctness of Egalitarian Paxos (2019)",
  parameters: {
    ballots: integer({ default: 3, min: 1, max: 6, meaning: "attempts to recover the instance" }),
    reports: choice(["new-ballot", "previous-ballot", "accepted-ballot"], {
      default: "new-ballot",
      meaning: "the ballot in a PrepareOK: as in the Go code, as in the TLA+ spec, or repaired",
    }),
  },
  model(m, p) {
    const replicas = m.scalarset("replica", 3);
    const dependencies = m.scalarset("deps", 2);
    const instance = m.perNode("instance", replicas, Instance());
    const net = m.network<Message>("net", replicas, { kind: "bag" });
    const ballots = m.budget("ballots", p.ballots);

    /** A replica joins a ballot. Without the repair, this overwrites the ballot in which it accepted. */
    const joined = (me: Instance, ballot: number): Instance => {
      const vbal = p.reports === "accepted-ballot" || me.deps === null ? me.vbal : me.ballot;
      return me.merge({ ballot, vbal, awaits: null });
    };
    const accepted = (ballot: number, deps: Deps): Instance => Instance({ ballot, deps, vbal: ballot });

    /** Returns whether a message is for an earlier ballot, or is a reply to a phase that has ended. */
    const isObsolete = (me: Instance, { type, ballot }: Message): boolean =>
      ballot < me.ballot ||
      (ballot === me.ballot && type === "PrepareOK" && me.awaits !== "PrepareOK") ||
      (type !== "Prepare" && me.isCommitted);
    m.ignore(net, instance, isObsolete);

    // Replica i suspects that the instance's leader has failed, and starts a new ballot.
    m.action("Recover", { i: replicas }, (s, { i }) => {
      const me = s.get(instance, i);
      if (me.isCommitted) return;
      const ballot = p.ballots - s.left(ballots) + 1;
      const prepares = replicas.others(i).map((to) => ({ type: "Prepare", from: i, to, ballot }));
      return s
        .spend(ballots)
        .set(instance, i, joined(me, ballot).set("awaits", "PrepareOK"))
        .send(net, prepares);
    });

    // A replica joins the ballot, and reports the dependencies that it has accepted.
    m.receive("HandlePrepare", net, "Prepare", (s, message) => {
      const { from, to, ballot } = message;
      if (isObsolete(s.get(instance, to), message)) return s;
      const me = joined(s.get(instance, to), ballot);
      const { deps, isCommitted } = me;
      const vbal = p.reports === "new-ballot" && deps !== null ? ballot : me.vbal;
      const reply = { type: "PrepareOK", from: to, to: from, ballot, vbal, deps, isCommitted } as const;
      return s.set(instance, to, me).send(net, reply);
    });

    // The ballot's leader learns of a commit, or proposes the dependencies with the highest reported ballot.
    m.receive("HandlePrepareOK", net, "PrepareOK", (s, reply) => {
      const { to: i, ballot } = reply;
      const me = s.get(instance, i);
      if (isObsolete(me, reply)) return s;
      if (reply.isCommitted)
        return s.set(instance, i, accepted(ballot, reply.deps!).set("isCommitted", true));
      const propose = (deps: Deps) =>
        s.set(instance, i, accepted(ballot, deps).set("awaits", "AcceptOK")).send(
          net,
          replicas.others(i).map((to) => ({ type: "Accept", from: i, to, ballot, deps })),
        );
      const latest = reply.vbal > me.vbal ? reply.deps : me.deps;
      return latest === null ? dependencies.map(propose) : propose(latest);
    });

    // A replica accepts the dependencies, unless it has joined a later ballot.
    m.receive("HandleAccept", net, "Accept", (s, message) => {
      const { from, to, ballot, deps } = message;
      if (isObsolete(s.get(instance, to), message)) return s;
      return s
        .set(instance, to, accepted(ballot, deps))
        .send(net, { type: "AcceptOK", from: to, to: from, ballot });
    });

    // A majority has accepted the dependencies, so the ballot's leader commits them.
    m.receive("HandleAcceptOK", net, "AcceptOK", (s, reply) => {
      const me = s.get(instance, reply.to);
      return isObsolete(me, reply)
        ? s
        : s.set(instance, reply.to, me.merge({ isCommitted: true, awaits: null }));
    });

    m.invariant(
      "Consistency",
      { i: replicas, j: replicas },
      (s, { i, j }) => {
        const [one, other] = [s.get(instance, i), s.get(instance, j)];
        return !one.isCommitted || !other.isCommitted || one.deps === other.deps;
      },
      { meaning: "all replicas commit the instance with the same dependencies" },
    );
    m.reachable("AllCommit", (s) => replicas.every((i) => s.get(instance, i).isCommitted), {
      expected: p.ballots >= 3,
      meaning: "every replica recovers the instance, and commits it",
    });
    m.final("Committed", (s) => replicas.every((i) => s.get(instance, i).isCommitted));

    m.simplifies({
      "one instance": "Three replicas decide one instance.",
      "slow path": "There is no fast path, and recovery skips the PreAccept phase.",
      "one counter": "All ballots come from one counter.",
      "no commits": "Commit messages never arrive.",
    });
  },
});
