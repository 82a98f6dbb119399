/**
 * Single-decree Paxos in one file, to read and to copy. Every node is a proposer and an acceptor.
 *
 * Source: Lamport, "Paxos made simple", SIGACT News 32(4), 2001, section 2.2.
 *
 * A proposer takes the ballot after the highest one that it has promised, so two proposers may take the same ballot. An
 * acceptor promises each ballot only once, so at most one of them gets a majority. A proposer that may choose its value
 * freely proposes the number of its ballot. A proposer also learns that its value is chosen; there are no other learners.
 *
 * Messages arrive in any order, or never. The number of ballots that may start is bounded; with `--reduce`, it may be "any".
 *
 * Agreement: at most one value is chosen.
 */
import { choice, defineSpec, integer, type ModelValue, type State } from "dscheck";
import { Record, Set } from "immutable";

type Node = ModelValue<"node">;

/** A ballot, and the value that was accepted in it. Ballot 0 stands for no vote. */
type Vote = { votedIn: number; votedFor: number };

type Message = { from: Node; to: Node; ballot: number } & (
  | { type: "Prepare" }
  | ({ type: "Promise" } & Vote)
  | { type: "Accept"; value: number }
  | { type: "Accepted" }
);

interface Proposer {
  phase: "idle" | "preparing" | "proposing";
  /** The other nodes that have answered in this phase. */
  answered: Set<Node>;
  /** The latest vote among the promises. */
  latestIn: number;
  latestFor: number;
}

const IDLE: Proposer = { phase: "idle", answered: Set(), latestIn: 0, latestFor: 0 };

const Server = Record<{ promised: number } & Vote & Proposer>(
  { promised: 0, votedIn: 0, votedFor: 0, ...IDLE },
  "Server",
);
type Server = ReturnType<typeof Server>;

export default defineSpec({
  name: "plain-paxos",
  summary: "single-decree Paxos in one file, to read and to copy",
  source: "Lamport: Paxos made simple, 2001",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 9, meaning: "number of nodes" }),
    ballots: integer({
      default: 2,
      max: 20,
      allowsAny: true,
      meaning: "total number of ballots that may start",
    }),
    bug: choice(["none", "votes-ignored", "promise-broken"], { default: "none", meaning: "a seeded bug" }),
  },
  model(m, p) {
    // [refusals] An acceptor does not answer a request that it refuses. Unsound if a proposer reacts to a refusal.
    // [disk] A node stores its promise and its vote in the step that sends them. Unsound if a node can lose them.
    // [no learners] Only a proposer learns that its value is chosen. Unsound if a node acts on what others have learned.
    m.simplifies({
      disk: "A node stores its promise and its vote in the step that sends them.",
      "no learners": "Only a proposer learns that its value is chosen.",
      refusals: "An acceptor does not answer a request that it refuses.",
    });
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server());
    const net = m.network<Message>("network", nodes, { kind: "bag" });
    const ballots = m.budget("ballots", p.ballots);
    const chosen = m.history("chosen", Set<number>(), (all, value: number) => all.add(value));
    const isMajority = (me: Server) => me.answered.size + 1 >= nodes.majority;

    // Phase 1a: node i starts a ballot, promises it, and asks all other nodes for their promises.
    m.action("Start", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const ballot = me.promised + 1;
      const proposer = { ...IDLE, phase: "preparing", latestIn: me.votedIn, latestFor: me.votedFor } as const;
      return s
        .spend(ballots)
        .set(server, i, me.merge({ ...proposer, promised: ballot }))
        .send(
          net,
          nodes.others(i).map((to): Message => ({ type: "Prepare", from: i, to, ballot })),
        );
    });

    // Phase 1b: an acceptor promises a higher ballot, gives up its own, and reports its last vote.
    m.receive("HandlePrepare", net, "Prepare", (s, { from, to: i, ballot }) => {
      const me = s.get(server, i);
      if (ballot <= me.promised) return s;
      return s.set(server, i, me.merge({ ...IDLE, promised: ballot })).send(net, {
        type: "Promise",
        from: i,
        to: from,
        ballot,
        votedIn: me.votedIn,
        votedFor: me.votedFor,
      });
    });

    // A proposer counts a promise, and keeps the latest vote.
    m.receive("HandlePromise", net, "Promise", (s, { from, to: i, ballot, votedIn, votedFor }) => {
      const before = s.get(server, i);
      if (ballot !== before.promised || before.phase !== "preparing") return s;
      const isLatest = votedIn > before.latestIn && p.bug !== "votes-ignored";
      const latest = isLatest ? { latestIn: votedIn, latestFor: votedFor } : {};
      const me = before.merge({ ...latest, answered: before.answered.add(from) });
      return isMajority(me) ? propose(s, i, me) : s.set(server, i, me);
    });

    // Phase 2a: a proposer with a majority of promises proposes the value of the latest vote, and votes for it.
    function propose(s: State, i: Node, me: Server): State {
      const ballot = me.promised;
      const value = me.latestIn === 0 ? ballot : me.latestFor;
      return s
        .set(server, i, me.merge({ ...IDLE, phase: "proposing", votedIn: ballot, votedFor: value }))
        .send(
          net,
          nodes.others(i).map((to): Message => ({ type: "Accept", from: i, to, ballot, value })),
        );
    }

    // Phase 2b: an acceptor votes, unless it has promised a higher ballot.
    m.receive("HandleAccept", net, "Accept", (s, { from, to: i, ballot, value }) => {
      const me = s.get(server, i);
      if (ballot < me.promised && p.bug !== "promise-broken") return s;
      const promised = Math.max(ballot, me.promised);
      return s
        .set(server, i, me.merge({ ...IDLE, promised, votedIn: ballot, votedFor: value }))
        .send(net, { type: "Accepted", from: i, to: from, ballot });
    });

    // A proposer counts a vote. With a majority, its value is chosen.
    m.receive("HandleAccepted", net, "Accepted", (s, { from, to: i, ballot }) => {
      const before = s.get(server, i);
      if (ballot !== before.promised || before.phase !== "proposing") return s;
      const me = before.set("answered", before.answered.add(from));
      return isMajority(me)
        ? s.set(server, i, me.merge(IDLE)).record(chosen, me.votedFor)
        : s.set(server, i, me);
    });

    // The network drops the messages of ballots that their receiver has left behind, and the answers that come too late.
    m.ignore(net, server, (me, { type, ballot }) => {
      if (type === "Accept") return ballot < me.promised && p.bug !== "promise-broken";
      if (ballot !== me.promised) return ballot < me.promised;
      return type === "Prepare" || me.phase === "idle" || (type === "Promise" && me.phase === "proposing");
    });

    // `--reduce` finishes each ballot before the next one begins. A proposer that stays behind gives its ballot up.
    m.rounds(server, net, {
      of: (me) => me.promised,
      ofMessage: (message) => message.ballot,
      forget: (me) => me.merge(IDLE),
      // For `ballots=any`. A value is the number of a ballot, so values are renumbered too.
      renumber: {
        fields: ["promised", "ballot", "votedIn", "votedFor", "latestIn", "latestFor", "value", "chosen"],
      },
    });

    m.invariant("Agreement", (s) => s.get(chosen).size <= 1, { meaning: "at most one value is chosen" });
    m.guarantees(["Agreement"]);

    m.reachable("Chosen", (s) => s.get(chosen).size > 0, {
      meaning: "a value is chosen, so Agreement is not vacuous",
      expected: p.ballots > 0,
    });
  },
});
