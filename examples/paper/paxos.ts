/**
 * Paxos, as sections 2 and 3 of "Paxos Made Simple" (Lamport 2001) state it. One phase 1 covers all slots of the log.
 * The spec has no shortcut: any server may start a ballot at any time.
 *
 *   npx dscheck examples/paper/paxos.ts --reduce --faults restart=any
 *   npx dscheck examples/paper/paxos.ts --reduce --set bug=own-command
 *   npx dscheck examples/paper/paxos.ts --reduce --set bug=first-proposal
 *   npx dscheck examples/paper/paxos.ts --simulate --set bug=stale-promise
 *
 * Every server is proposer, acceptor and learner, and has one record for all three roles. So it is the first to promise its
 * own ballot, and it abandons that ballot when it sees a higher one. Only the proposer learns that its command was chosen.
 * Messages arrive in any order, late or never. An acceptor ignores a stale request, as the paper allows.
 * A proposer retries with a new ballot. The paper's network may also duplicate messages, which is the fault `duplication`.
 */
import { choice, defineSpec, integer, type OrderedId, type Value, value } from "dscheck";
import { Map, Range, Record, Set } from "immutable";

type Node = OrderedId<"node">;
type Slot = number;
type Proposal = Value<{ ballot: number; command: number }>;

type Message = { from: Node; to: Node; ballot: number } & (
  | { type: "Prepare" }
  | { type: "Promise"; accepted: Map<Slot, Proposal> }
  | { type: "Accept"; slot: Slot; command: number }
  | { type: "Accepted"; slot: Slot }
);

const COMMANDS = [1, 2];

/** The fields of the proposer. They belong to the ballot that the server has promised. */
const IDLE = {
  phase: "idle" as "idle" | "preparing" | "leading",
  promises: Set<Node>(),
  highest: Map<Slot, Proposal>(),
  proposed: Map<Slot, number>(),
  acks: Map<Slot, Set<Node>>(),
};

const Server = Record(
  { promised: 0, accepted: Map<Slot, Proposal>(), decided: Map<Slot, number>(), ...IDLE },
  "Server",
);
type Server = ReturnType<typeof Server>;

/** The last digit of a ballot names its owner, so no two servers use the same ballot. */
function nextBallot(ballot: number, owner: Node): number {
  return 10 * (Math.floor(ballot / 10) + 1) + owner.number;
}

/** The server promises a higher ballot, and abandons its own. */
function withBallot(me: Server, ballot: number): Server {
  return ballot > me.promised ? me.merge({ ...IDLE, promised: ballot }) : me;
}

export default defineSpec({
  name: "paper-paxos",
  summary: "Paxos as its paper states it, with one record for each server",
  source: "Lamport 2001, sections 2 and 3",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 7, meaning: "servers" }),
    ballots: integer({ default: 3, min: 1, max: 9, meaning: "attempts to lead" }),
    slots: integer({ default: 1, min: 1, max: 4, meaning: "slots of the log" }),
    bug: choice(["none", "own-command", "first-proposal", "stale-promise"], {
      default: "none",
      meaning:
        "own-command: a proposer ignores the accepted proposals; " +
        "first-proposal: it takes the first accepted proposal that it sees, and not the highest; " +
        "stale-promise: it counts a promise for one of its earlier ballots (MyPaxos #18)",
    }),
  },
  checks: [
    { name: "two servers", parameters: { nodes: 2, ballots: 2, slots: 1 } },
    { name: "two slots", parameters: { nodes: 2, ballots: 2, slots: 2 }, reduce: true },
    {
      name: "duplicates",
      parameters: { nodes: 3, ballots: 2, slots: 1 },
      faults: { duplication: 1 },
      reduce: true,
    },
    {
      name: "restarts",
      parameters: { nodes: 3, ballots: 3, slots: 1 },
      faults: { restart: "any" },
      reduce: true,
    },
  ],
  model(m, p) {
    const nodes = m.orderedIds("node", p.nodes);
    const slots = Range(1, p.slots + 1).toArray();
    const server = m.perNode("server", nodes, Server(), { persistent: ["promised", "accepted", "decided"] });
    const net = m.network<Message>("net", nodes, { kind: "bag" });
    const ballots = m.budget("ballots", p.ballots);

    // With this declaration, --reduce searches one ballot after the other. It changes no step, and dscheck tests it.
    m.rounds(server, net, {
      of: (me) => me.promised,
      ofMessage: (message) => message.ballot,
      forget: (me) => me.merge(IDLE),
    });

    // --- phase 1 (section 2.2) ---

    m.action("Prepare", { i: nodes }, (s, { i }) => {
      const old = s.get(server, i);
      const ballot = nextBallot(old.promised, i);
      const me = withBallot(old, ballot);
      const asks = nodes.others(i).map((to): Message => ({ type: "Prepare", from: i, to, ballot }));
      return s
        .spend(ballots)
        .set(server, i, me.merge({ phase: "preparing", promises: Set([i]), highest: me.accepted }))
        .send(net, asks);
    });

    // The acceptor promises to accept no lower ballot, and reports the last proposal that it accepted for each slot.
    m.receive("OnPrepare", net, "Prepare", (s, { from, to: i, ballot }) => {
      const me = s.get(server, i);
      if (ballot <= me.promised) return s;
      return s
        .set(server, i, withBallot(me, ballot))
        .send(net, { type: "Promise", from: i, to: from, ballot, accepted: me.accepted });
    });

    m.receive("OnPromise", net, "Promise", (s, { from, to: i, ballot, accepted }) => {
      const me = s.get(server, i);
      const isStale = ballot !== me.promised && p.bug !== "stale-promise";
      if (isStale || me.phase !== "preparing") return s;
      const promises = me.promises.add(from);
      const higher = (known: Proposal, reported: Proposal) =>
        reported.ballot > known.ballot && p.bug !== "first-proposal" ? reported : known;
      const highest = me.highest.mergeWith(higher, accepted);
      if (promises.size < nodes.majority) return s.set(server, i, me.merge({ promises, highest }));
      return s.set(server, i, me.merge({ phase: "leading", promises: Set(), highest }));
    });

    // --- phase 2 (section 2.2) ---

    // The proposer may choose the command only if no promise has reported a proposal for the slot.
    m.action("Propose", { i: nodes, slot: slots, wanted: COMMANDS }, (s, { i, slot, wanted }) => {
      const me = s.get(server, i);
      if (me.phase !== "leading" || me.proposed.has(slot)) return;
      const command = p.bug === "own-command" ? wanted : (me.highest.get(slot)?.command ?? wanted);
      const ballot = me.promised;
      const asks = nodes.map((to): Message => ({ type: "Accept", from: i, to, ballot, slot, command }));
      return s.set(server, i, me.set("proposed", me.proposed.set(slot, command))).send(net, asks);
    });

    m.receive("OnAccept", net, "Accept", (s, { from, to: i, ballot, slot, command }) => {
      const me = withBallot(s.get(server, i), ballot);
      if (ballot < me.promised) return s;
      return s
        .set(server, i, me.set("accepted", me.accepted.set(slot, value({ ballot, command }))))
        .send(net, { type: "Accepted", from: i, to: from, ballot, slot });
    });

    // --- learning (section 2.3) ---

    m.receive("OnAccepted", net, "Accepted", (s, { from, to: i, ballot, slot }) => {
      const me = s.get(server, i);
      if (ballot !== me.promised || me.phase !== "leading") return s;
      const acks = me.acks.get(slot, Set<Node>()).add(from);
      const decided = acks.size < nodes.majority ? me.decided : me.decided.set(slot, me.proposed.get(slot)!);
      return s.set(server, i, me.merge({ acks: me.acks.set(slot, acks), decided }));
    });

    // --- properties (section 2.1) ---

    m.invariant("Validity", { i: nodes }, (s, { i }) =>
      s.get(server, i).decided.every((command) => COMMANDS.includes(command)),
    );

    m.invariant("Agreement", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(server, i), s.get(server, j)];
      return a.decided.every((command, slot) => !b.decided.has(slot) || b.decided.get(slot) === command);
    });

    m.stepProperty("DecisionIsKept", { i: nodes }, (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return old.decided.every((command, slot) => now.decided.get(slot) === command);
    });

    m.reachable("AllDecided", { i: nodes }, (s, { i }) => s.get(server, i).decided.size === p.slots);

    m.limit("slots", p.slots);
    m.assume("every server has all three roles, and only a proposer learns that its command was chosen");
    if (!m.hasFault("duplication")) m.assume("no violation needs a duplicate (see --faults duplication)");
  },
});
