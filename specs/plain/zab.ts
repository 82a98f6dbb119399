/**
 * Zab in one file, to read and to copy: ZooKeeper's atomic broadcast, with discovery, synchronization and broadcast.
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011. A label
 * such as f.1.2 names a step: follower (f) or leader (l), phase, number. dscheck's specs/zab.ts has the same states by
 * default, with more properties and with other versions of the protocol.
 *
 * A leader has a connection to each follower. Messages arrive in order until the connection breaks. The numbers of
 * client requests, broken connections and restarts are bounded.
 *
 * A comment that starts with a name in brackets marks a shortcut. "Unsound if" lists changes to the protocol
 * after which the shortcut could hide a bug. Remove the shortcut before you make such a change.
 */
import {
  assert,
  choice,
  defineSpec,
  faultBudget,
  flag,
  integer,
  type ModelValue,
  type State,
  type StateView,
  type Value,
  value,
} from "dscheck";
import { List, Map, Record, Set } from "immutable";

// --- state and messages ---

type Node = ModelValue<"node">;

/** An epoch and a counter in one number: 203 is the third transaction of epoch 2. Zxid 0 precedes all others. */
type Zxid = number;
const COUNTERS = 100;

// [payload] A transaction is only its zxid.
// Unsound if a rule reads the content, or two transactions can get the same zxid. The action Request and the invariant
// OneLeaderPerEpoch report a reused zxid.
// To remove it, store a command beside each zxid, and compare both in the properties.
type History = List<Zxid>;

/** A server's current epoch with its history. The leader chooses the initial history among these. */
type Offer = Value<{ readonly epoch: number; readonly history: History }>;

/** The last message of phases 1 and 2 that the leader has received from a follower. */
type Progress = "nothing" | "CEPOCH" | "ACKEPOCH" | "ACKLD";

// [disk] A server writes its persistent state in the step that changes it.
// Unsound if a server can acknowledge before the write is durable, or crash between writing a history and its epoch.
// To remove it, keep a second copy of these fields for the disk, write it in its own actions, and restart from it.
interface PersistentState {
  /** f.p: the epoch of the last NEWEPOCH that the server acknowledged. */
  acceptedEpoch: number;
  /** f.a: the epoch of the last NEWLEADER that the server acknowledged. */
  currentEpoch: number;
  history: History;
}

interface RoleState {
  role: "looking" | "following" | "leading";
  phase: "election" | "discovery" | "synchronization" | "broadcast";
  /** Only followers use this field. Only leaders use the fields below it. */
  leader: Node | null;
  followers: Map<Node, Progress>;
  // [replies] A leader keeps only the senders of the replies that it is waiting for, and the best reply so far.
  // Unsound if a reply must stop counting when its sender disconnects.
  // To remove it, keep a Map from each sender to its reply, and choose the best one when a quorum has replied.
  replied: Set<Node>;
  highestEpoch: number;
  /** Set from sending NEWEPOCH until the end of discovery. */
  bestOffer: Offer | null;
  /** The number of transactions that each follower has acknowledged. */
  acked: Map<Node, number>;
}

// [forgetting] A server clears these fields when it gives up its role. Unsound if a later role can see the old values.
// To remove it, reset only `role` and `phase`, and clear each other field where the implementation does.
const LOOKING: RoleState = {
  role: "looking",
  phase: "election",
  leader: null,
  followers: Map(),
  replied: Set(),
  highestEpoch: 0,
  bestOffer: null,
  acked: Map(),
};

/** A server has delivered the first `delivered` transactions of its history. After a restart it delivers them again. */
const Server = Record<PersistentState & { delivered: number } & RoleState>(
  { acceptedEpoch: 0, currentEpoch: 0, history: List(), delivered: 0, ...LOOKING },
  "Server",
);
type Server = ReturnType<typeof Server>;

/** ACKEPOCH, ACKLD and COMMITLD are the paper's ACK-E, ACK-LD and COMMIT-LD. */
type Body =
  | { type: "CEPOCH"; epoch: number }
  | { type: "NEWEPOCH"; epoch: number }
  | { type: "ACKEPOCH"; offer: Offer; isNewPromise: boolean }
  | { type: "NEWLEADER"; epoch: number; history: History }
  | { type: "ACKLD"; zxid: Zxid }
  | { type: "COMMITLD"; zxid: Zxid }
  | { type: "PROPOSE"; zxid: Zxid }
  | { type: "ACK"; zxid: Zxid }
  | { type: "COMMIT"; zxid: Zxid };
type Message = { from: Node; to: Node } & Body;

/** The leader of epoch `by` committed `zxid` at this position of its history, counted from 1. */
type Commit = { readonly position: number; readonly zxid: Zxid; readonly by: number };

const epochOf = (zxid: Zxid) => Math.floor(zxid / COUNTERS);
const offerOf = (me: Server): Offer => value({ epoch: me.currentEpoch, history: me.history });
const deliveredBy = (me: Server) => me.history.take(me.delivered);
const withProgress = (me: Server, j: Node, last: Progress) => me.set("followers", me.followers.set(j, last));

const isMoreRecent = (one: Offer, other: Offer) =>
  one.epoch > other.epoch || (one.epoch === other.epoch && one.history.last(0) > other.history.last(0));

/** Returns the zxid that follows `last` in an epoch. */
const nextZxid = (last: Zxid, epoch: number) => (epochOf(last) === epoch ? last : epoch * COUNTERS) + 1;

/** Returns the number of transactions up to and including `zxid`. */
function positionOf(history: History, zxid: Zxid): number {
  assert(zxid === 0 || history.includes(zxid), "a message names a transaction that its receiver lacks");
  return history.indexOf(zxid) + 1;
}

/** The acknowledgements of a follower that has left still count. The leader drops them once they are all committed. */
function withoutOldAcks(me: Server): Server {
  const acked = me.acked.filter((position, j) => position > me.delivered || me.followers.has(j));
  return me.set("acked", acked);
}

export default defineSpec({
  name: "plain-zab",
  summary: "Zab in one file, to read and to copy",
  source: "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 9, meaning: "number of servers" }),
    requests: integer({ default: 1, max: COUNTERS - 1, meaning: "client requests, one transaction each" }),
    disconnect: faultBudget({ default: 1, meaning: "lost connections between a leader and a follower" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    election: choice(["oracle", "free"], {
      default: "oracle",
      meaning: "oracle: servers join only the latest leader; free: they may also join an earlier one",
    }),
    lemmas: flag({ default: false, meaning: "adds invariants that show a mistake before it does harm" }),
    progress: flag({ default: false, meaning: "adds fairness and the progress properties; use --simulate" }),
  },
  assumptions: [
    {
      holds: (p) => !p.progress || p.election === "oracle",
      meaning: "progress=true needs election=oracle, because rival leaders may otherwise compete forever",
    },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server());
    const net = m.network<Message>("network", nodes, { kind: "fifo" });
    const oracle = m.cell<Node | null>("oracle", null);
    const requests = m.budget("requests", p.requests);
    const disconnects = m.faultBudget("disconnect", p.disconnect);
    const restarts = m.faultBudget("restart", p.restart);
    const environment = m.faults(nodes);
    const stable = p.progress ? m.cell<boolean>("stable", false) : null;

    // Only the properties read these: the number of leaders of each epoch, the initial history of each established
    // epoch, and the earliest commit at each position.
    const leaders = m.history("leaders", Map<number, number>(), (all, epoch: number) =>
      all.update(epoch, 0, (count) => count + 1),
    );
    const established = m.history("established", Map<number, History>(), (all, initial: Offer) =>
      all.set(initial.epoch, initial.history),
    );
    const committed = m.history("committed", Map<number, Commit>(), (all, commit: Commit) => {
      const known = all.get(commit.position);
      const isEarliest = known === undefined || (commit.zxid === known.zxid && commit.by < known.by);
      return isEarliest ? all.set(commit.position, commit) : all;
    });

    // A search that grows too large prints this advice.
    if (p.nodes >= 5)
      m.reduces("ordering by leader", false, "check or adapt dscheck/specs/plain/zab-star.ts with --reduce");

    // In all that follows, i is a leader and j is a follower.

    // [own vote] A leader sends itself no messages. It takes its steps as a follower at once, and is in every quorum.
    // Unsound if a quorum can form without the leader, for example because the leader's disk is slow.
    // To remove it, let the leader join itself as a follower, and count only the replies that it receives.
    const isQuorum = (followerCount: number) => followerCount + 1 >= nodes.majority;

    /** Leader i sends a message to each follower whose progress is among `receivers`. */
    function broadcast(s: State, i: Node, receivers: readonly Progress[], body: Body): State {
      const { followers } = s.get(server, i);
      const chosen = nodes.filter((j) => receivers.some((progress) => followers.get(j) === progress));
      return chosen.reduce((next, j) => next.send(net, { ...body, from: i, to: j }), s);
    }

    // --- leader election ---

    // [oracle] The oracle may name any looking server as the prospective leader. Servers join only the one named last.
    // Unsound if a bug needs two prospective leaders that gain followers in turns, as a broken promise does.
    const hasOracle = p.election === "oracle";
    if (hasOracle) m.assume("the election has an oracle (try election=free)");

    m.action("Lead", { i: nodes }, (s, { i }) => {
      if (keepsLeader(s)) return;
      const me = s.get(server, i);
      if (me.role !== "looking") return;
      const leader = me.merge({ role: "leading", phase: "discovery", highestEpoch: me.acceptedEpoch });
      return proposeEpoch(s.set(server, i, leader).set(oracle, hasOracle ? i : null), i);
    });

    // --- phase 1: discovery ---

    // f.1.1: Server j connects to leader i, in any phase of that leader, and reports its accepted epoch.
    // [joining] Choosing a leader and connecting are one step. Unsound if a server does more than wait in between.
    // To remove it, store the chosen leader in one action, and connect in another.
    function join(s: State, { i, j }: { i: Node; j: Node }) {
      const [leader, me] = [s.get(server, i), s.get(server, j)];
      if (hasOracle && s.get(oracle) !== i) return;
      if (leader.role !== "leading" || me.role !== "looking") return;
      return s
        .set(server, i, withProgress(leader, j, "nothing"))
        .set(server, j, me.merge({ role: "following", phase: "discovery", leader: i }))
        .send(net, { type: "CEPOCH", from: j, to: i, epoch: me.acceptedEpoch });
    }
    m.action("Join", { i: nodes, j: nodes }, join, { by: ["i", "j"] });

    // The leader notes the highest reported epoch. A late follower gets the epoch that the leader has proposed.
    m.receive("CEPOCH", net, "CEPOCH", (s, { from: j, to: i, epoch }) => {
      const me = withProgress(s.get(server, i), j, "CEPOCH");
      if (me.phase !== "discovery" || me.bestOffer !== null)
        return s.set(server, i, me).send(net, { type: "NEWEPOCH", from: i, to: j, epoch: me.acceptedEpoch });
      const highestEpoch = Math.max(me.highestEpoch, epoch);
      return proposeEpoch(s.set(server, i, me.merge({ replied: me.replied.add(j), highestEpoch })), i);
    });

    // l.1.1: The leader proposes an epoch above all that a quorum has reported.
    // Here and below, the leader also tests for a quorum before the first reply, in case it needs no follower.
    // [steps] The reply that completes a quorum and the leader's reaction are one step.
    // Unsound if the leader waits for more replies than a quorum, or a property needs the state in between.
    // To remove it, only store the reply in its handler, and test for a quorum in an action of its own.
    function proposeEpoch(s: State, i: Node): State {
      const me = s.get(server, i);
      const { replied, highestEpoch } = me;
      if (!isQuorum(replied.size)) return s;
      const acceptedEpoch = highestEpoch + 1;
      const next = me.merge({ acceptedEpoch, replied: Set(), highestEpoch: 0, bestOffer: offerOf(me) });
      const proposal: Body = { type: "NEWEPOCH", epoch: acceptedEpoch };
      return synchronize(broadcast(s.set(server, i, next), i, ["CEPOCH"], proposal), i);
    }

    // f.1.2: A follower promises the new epoch, and offers its history. It leaves a leader of an earlier epoch.
    // The paper requires a later epoch. As in ZooKeeper, a follower also accepts an equal one, so that it can rejoin
    // its leader. That repeated promise does not count towards the quorum.
    m.receive(
      "NEWEPOCH",
      net,
      "NEWEPOCH",
      (s, { from: i, to: j, epoch }) => {
        const me = s.get(server, j);
        if (epoch < me.acceptedEpoch) return leave(s, i, j);
        const isNewPromise = epoch > me.acceptedEpoch;
        return s
          .set(server, j, me.merge({ acceptedEpoch: epoch, phase: "synchronization" }))
          .send(net, { type: "ACKEPOCH", from: j, to: i, offer: offerOf(me), isNewPromise });
      },
      { by: "to" },
    );

    // l.1.2: The leader keeps the most recent history that is offered. A late follower gets the present history.
    m.receive("ACKEPOCH", net, "ACKEPOCH", (s, { from: j, to: i, offer, isNewPromise }) => {
      const me = withProgress(s.get(server, i), j, "ACKEPOCH");
      if (me.bestOffer === null) return s.set(server, i, me).send(net, { ...newLeader(me), from: i, to: j });
      if (!isNewPromise) return s.set(server, i, me);
      const bestOffer = isMoreRecent(offer, me.bestOffer) ? offer : me.bestOffer;
      return synchronize(s.set(server, i, me.merge({ replied: me.replied.add(j), bestOffer })), i);
    });

    // --- phase 2: synchronization ---

    // l.2.1: The most recent history of a quorum becomes the initial history. The leader proposes itself, with that
    // history, to the followers that have promised its epoch.
    function synchronize(s: State, i: Node): State {
      const { replied, bestOffer } = s.get(server, i);
      if (bestOffer === null || !isQuorum(replied.size)) return s;
      const me = s.get(server, i).merge({ history: bestOffer.history, replied: Set(), bestOffer: null });
      const next = me.merge({ currentEpoch: me.acceptedEpoch, phase: "synchronization" });
      const recorded = s.set(server, i, next).record(leaders, next.currentEpoch);
      return establish(broadcast(recorded, i, ["ACKEPOCH"], newLeader(next)), i);
    }

    // [whole history] NEWLEADER carries the whole history. Unsound if a leader sends only a difference, as ZooKeeper does.
    function newLeader({ currentEpoch, history }: Server): Body {
      return { type: "NEWLEADER", epoch: currentEpoch, history };
    }

    // f.2.1: A follower adopts the epoch and the history atomically, if it has promised this epoch.
    m.receive(
      "NEWLEADER",
      net,
      "NEWLEADER",
      (s, { from: i, to: j, epoch, history }) => {
        const me = s.get(server, j);
        if (epoch !== me.acceptedEpoch) return leave(s, i, j);
        return s
          .set(server, j, me.merge({ currentEpoch: epoch, history }))
          .send(net, { type: "ACKLD", from: j, to: i, zxid: history.last(0) });
      },
      { by: "to" },
    );

    // The leader notes which transactions a follower has adopted.
    m.receive("ACKLD", net, "ACKLD", (s, { from: j, to: i, zxid }) => {
      const before = withProgress(s.get(server, i), j, "ACKLD");
      const me = before.set("acked", before.acked.set(j, positionOf(before.history, zxid)));
      if (me.phase === "broadcast") {
        // A late follower learns what is committed. Its history may also complete the quorum of an open proposal.
        const reply: Message = { type: "COMMITLD", from: i, to: j, zxid: deliveredBy(me).last(0) };
        return commitAcknowledged(s.set(server, i, me).send(net, reply), i);
      }
      return establish(s.set(server, i, me.set("replied", me.replied.add(j))), i);
    });

    // l.2.2: Once a quorum has the initial history, the leader commits that history, and is established.
    function establish(s: State, i: Node): State {
      const me = s.get(server, i);
      if (!isQuorum(me.replied.size)) return s;
      const next = s.set(server, i, me.merge({ phase: "broadcast", replied: Set() }));
      const delivered = deliverAtLeader(next.record(established, offerOf(me)), i, me.history.size);
      return broadcast(delivered, i, ["ACKLD"], { type: "COMMITLD", zxid: me.history.last(0) });
    }

    // f.2.2: A follower delivers the committed history.
    m.receive("COMMITLD", net, "COMMITLD", (s, { to: j, zxid }) =>
      s.update(server, j, (me) => me.merge({ delivered: positionOf(me.history, zxid), phase: "broadcast" })),
    );

    // --- phase 3: broadcast ---

    // l.3.1: The leader proposes a transaction to every follower to which it has sent NEWLEADER.
    // [proposing] Appending and proposing are one step. Unsound if the leader can send NEWLEADER in between.
    // To remove it, only append here, and send PROPOSE in an action of its own.
    m.action("Request", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leading" || me.phase !== "broadcast") return;
      const zxid = nextZxid(me.history.last(0), me.currentEpoch);
      const isReused = s.left(requests) > 0 && nodes.some((j) => s.get(server, j).history.includes(zxid));
      assert(!isReused, "a request gets the zxid of a transaction that a server already has");
      const next = s.spend(requests).set(server, i, me.set("history", me.history.push(zxid)));
      return commitAcknowledged(broadcast(next, i, ["ACKEPOCH", "ACKLD"], { type: "PROPOSE", zxid }), i);
    });

    // A follower accepts a proposal: it appends the transaction to its history, and acknowledges it.
    m.receive("PROPOSE", net, "PROPOSE", (s, { from: i, to: j, zxid }) => {
      const me = s.get(server, j);
      assert(zxid === nextZxid(me.history.last(0), me.currentEpoch), "a proposal arrives out of order");
      return s
        .set(server, j, me.set("history", me.history.push(zxid)))
        .send(net, { type: "ACK", from: j, to: i, zxid });
    });

    // l.3.2: The leader commits, in order, each transaction that a quorum has acknowledged.
    m.receive("ACK", net, "ACK", (s, { from: j, to: i, zxid }) => {
      const me = s.get(server, i);
      const position = positionOf(me.history, zxid);
      assert(position === me.acked.get(j, 0) + 1, "an acknowledgement arrives out of order");
      return commitAcknowledged(s.set(server, i, me.set("acked", me.acked.set(j, position))), i);
    });

    function commitAcknowledged(s: State, i: Node): State {
      const { history, delivered, acked } = s.get(server, i);
      const zxid = history.get(delivered);
      if (zxid === undefined || !isQuorum(acked.count((position) => position > delivered))) return s;
      const next = deliverAtLeader(s, i, delivered + 1);
      return commitAcknowledged(broadcast(next, i, ["ACKLD"], { type: "COMMIT", zxid }), i);
    }

    /** Leader i delivers its history up to the position `last`. */
    function deliverAtLeader(s: State, i: Node, last: number): State {
      const me = s.get(server, i);
      let next = s.set(server, i, withoutOldAcks(me.set("delivered", last)));
      for (let position = me.delivered + 1; position <= last; position++) {
        const zxid = me.history.get(position - 1)!;
        next = next.record(committed, value({ position, zxid, by: me.currentEpoch }));
      }
      return next;
    }

    // A follower delivers a committed transaction.
    m.receive("COMMIT", net, "COMMIT", (s, { to: j, zxid }) => {
      const me = s.get(server, j);
      assert(zxid === me.history.get(me.delivered), "a commit arrives out of order");
      return s.set(server, j, me.set("delivered", me.delivered + 1));
    });

    // --- failures ---

    const lookAgain = (s: State, node: Node) => s.update(server, node, (me) => me.merge(LOOKING));

    // Follower j leaves leader i, and their messages in flight are lost. A leader without a quorum resigns.
    // [connections] Both ends notice in the same step, even an end that is down or cut off (hence the options `by`).
    // Unsound if a bug needs a leader that has not noticed yet, as a stale read does. Try lazy=true in specs/zab.ts.
    // To remove it, change only the end that leaves, and let the other end notice in an action of its own.
    function leave(s: State, i: Node, j: Node): State {
      const me = s.get(server, i);
      const followers = me.followers.delete(j);
      if (!isQuorum(followers.size)) return resign(s, i);
      const next = s.set(server, i, withoutOldAcks(me.set("followers", followers)));
      return lookAgain(next, j).disconnect(net, i, j);
    }

    function resign(s: State, i: Node): State {
      const followers = nodes.filter((j) => s.get(server, i).followers.has(j));
      return followers.reduce((next, j) => lookAgain(next, j).disconnect(net, i, j), lookAgain(s, i));
    }

    // A prospective leader without a quorum times out, unless the oracle still names it.
    function giveUp(s: State, { i }: { i: Node }) {
      const { role, followers } = s.get(server, i);
      return role === "leading" && !isQuorum(followers.size) && s.get(oracle) !== i && resign(s, i);
    }
    m.action("GiveUp", { i: nodes }, giveUp, { by: "i" });

    function disconnect(s: State, { i, j }: { i: Node; j: Node }) {
      return s.get(server, j).leader === i && leave(s.spend(disconnects), i, j);
    }
    if (p.disconnect > 0) m.action("Disconnect", { i: nodes, j: nodes }, disconnect, { fault: "disconnect" });

    // A server restarts with only its persistent state. This also ends a crash or a pause from `--faults`.
    // [idle restarts] A server that has no state to lose does not restart. Unsound if a restart has another effect.
    function restart(s: State, { node }: { node: Node }) {
      const me = s.get(server, node);
      const next = me.merge({ ...LOOKING, delivered: 0 });
      if (next.equals(me) && !environment.isDown(s, node) && !environment.isPaused(s, node)) return;
      const disconnected = me.leader === null ? resign(s, node) : leave(s, me.leader, node);
      return disconnected.spend(restarts).set(server, node, next);
    }
    if (p.restart > 0) m.action("Restart", { node: nodes }, restart, { fault: "restart" });

    // --- the guarantees ---

    /** Returns whether the transactions that each server has delivered all pass a test. */
    const everyDelivered = (s: StateView, test: (zxid: Zxid, earlier: History) => boolean) =>
      nodes.every((j) => deliveredBy(s.get(server, j)).every((zxid, at, all) => test(zxid, all.take(at))));

    m.invariant("Integrity", (s) => everyDelivered(s, (zxid) => s.get(established).has(epochOf(zxid))), {
      meaning: "a delivered transaction belongs to an epoch whose leader was established",
    });

    m.invariant(
      "TotalOrderAndAgreement",
      (s) => everyDelivered(s, (zxid, earlier) => s.get(committed).get(earlier.size + 1)?.zxid === zxid),
      { meaning: "at each position, every server delivers the transaction that was first committed there" },
    );

    m.invariant(
      "LocalPrimaryOrder",
      (s) => everyDelivered(s, (zxid, earlier) => zxid === nextZxid(earlier.last(0), epochOf(zxid))),
      { meaning: "a server delivers the transactions of an epoch in the order proposed, without gaps" },
    );

    m.invariant(
      "GlobalPrimaryOrder",
      (s) => everyDelivered(s, (zxid, earlier) => epochOf(earlier.last(0)) <= epochOf(zxid)),
      { meaning: "a server delivers transactions in the order of their epochs" },
    );

    m.invariant(
      "PrimaryIntegrity",
      (s) =>
        s.get(committed).every(({ zxid }) => {
          const later = s.get(established).filter((_, epoch) => epoch > epochOf(zxid));
          return later.every((initial) => initial.includes(zxid));
        }),
      { meaning: "a transaction that is ever committed is in the initial history of every later epoch" },
    );

    // A zxid identifies a transaction only while this invariant holds, so every run checks it. The count covers past
    // leaders. The comparison covers a leader that changes its epoch without a discovery.
    function oneLeaderPerEpoch(s: StateView): boolean {
      const isPrimary = ({ role, phase }: Server) => role === "leading" && phase !== "discovery";
      const epochs = nodes
        .filter((i) => isPrimary(s.get(server, i)))
        .map((i) => s.get(server, i).currentEpoch);
      return s.get(leaders).every((count) => count === 1) && Set(epochs).size === epochs.size;
    }
    m.invariant("OneLeaderPerEpoch", oneLeaderPerEpoch, {
      meaning: "at most one server ever leads an epoch beyond its discovery",
    });
    m.restsOn("payload", ["OneLeaderPerEpoch"]);

    m.guarantees([
      "Integrity",
      "TotalOrderAndAgreement",
      "LocalPrimaryOrder",
      "GlobalPrimaryOrder",
      "PrimaryIntegrity",
      "OneLeaderPerEpoch",
    ]);

    // Without the oracle, only its promise keeps a server from a deposed leader. [connections] would hide the harm.
    if (!hasOracle) {
      m.stepProperty(
        "AcceptedEpochNeverFalls",
        { j: nodes },
        (before, after, { j }) => after.get(server, j).acceptedEpoch >= before.get(server, j).acceptedEpoch,
        { meaning: "a server keeps its promise: its accepted epoch never falls, even in a restart" },
      );
      m.restsOn("connections", ["AcceptedEpochNeverFalls"]);
    }

    // Stored searches of this file need this declaration. The gate omits it, and has the progress properties instead.
    if (!p.lemmas && !p.progress)
      m.final("Settled", (s) =>
        nodes.every((j) => {
          const { phase, leader, delivered } = s.get(server, j);
          return phase === "broadcast" && delivered === s.get(server, leader ?? j).history.size;
        }),
      );

    // These lemmas fail at a wrong commit. The guarantees need one more leader to show the loss.
    if (p.lemmas) {
      const isOnMajority = (s: StateView, test: (me: Server) => boolean) =>
        2 * nodes.count((j) => test(s.get(server, j))) > nodes.size;

      m.invariant(
        "CommitHasMajority",
        (s) => s.get(committed).every(({ zxid }) => isOnMajority(s, (me) => me.history.includes(zxid))),
        { meaning: "a majority stores every committed transaction" },
      );

      m.invariant(
        "EpochHasMajority",
        (s) => s.get(established).every((_, epoch) => isOnMajority(s, (me) => me.currentEpoch >= epoch)),
        { meaning: "a majority has adopted every established epoch, or a later one" },
      );
    }

    m.reachable("AllDelivered", (s) => nodes.every((j) => s.get(server, j).delivered === p.requests), {
      meaning: "every server delivers every request, so the guarantees are not vacuous",
    });

    // --- progress ---

    // Zab makes progress only once the oracle is stable: it then names no other server while its leader runs.
    function keepsLeader(s: StateView): boolean {
      const i = stable !== null && s.get(stable) ? s.get(oracle) : null;
      return i !== null && isLeading(s, i);
    }

    function isLeading(s: StateView, i: Node): boolean {
      return s.get(server, i).role === "leading" && !environment.isDown(s, i);
    }

    /** Returns whether leader i has a quorum of connections, but may never get all running servers into its epoch. */
    function needsNewElection(s: StateView, i: Node): boolean {
      const me = s.get(server, i);
      if (me.role !== "leading" || !isQuorum(me.followers.size)) return false;
      if (s.get(oracle) !== i) return true;
      if (me.phase === "discovery" && me.bestOffer === null) return false;
      const isUncounted = (progress: Progress, j: Node) => progress === "ACKEPOCH" && !me.replied.has(j);
      const hasRepeatedPromises = me.phase === "discovery" && me.followers.some(isUncounted);
      return hasRepeatedPromises || nodes.some((j) => s.get(server, j).acceptedEpoch > me.acceptedEpoch);
    }

    // Every delivery is fair, also that of a new handler. A temporal property needs some fairness even in the checks that skip it.
    if (p.progress || p.lemmas) m.fair("weak", net);

    // The properties need a running majority, and no partition.
    if (stable !== null) {
      // The oracle becomes stable at any moment, and stays so. The budget keeps walks from always taking this step early.
      const stabilizations = m.budget("stabilizations", 1);
      m.action("Stabilize", (s) => !s.get(stable) && s.spend(stabilizations).set(stable, true));

      // Progress needs two more timeouts. For safety, the fault Disconnect stands for them.
      const abdicate = (s: State, { i }: { i: Node }) =>
        s.get(stable) && needsNewElection(s, i) && resign(s, i);
      m.action("Abdicate", { i: nodes }, abdicate, { by: "i" });

      const noticeCrash = (s: State, { node, peer }: { node: Node; peer: Node }) => {
        if (!environment.isDown(s, peer)) return;
        if (s.get(server, node).leader === peer) return leave(s, peer, node);
        return s.get(server, peer).leader === node && leave(s, node, peer);
      };
      m.action("NoticeCrash", { node: nodes, peer: nodes }, noticeCrash, { by: "node" });

      // If progress depends on a new `m.action`, add it to this list.
      m.fair("weak", ["Stabilize", "Lead", "Join", "GiveUp", "Abdicate", "NoticeCrash"]);

      const isEstablished = (s: StateView, i: Node) =>
        isLeading(s, i) && s.get(server, i).phase === "broadcast";

      m.infinitelyOften("LeaderElected", (s) => nodes.some((i) => isEstablished(s, i)), {
        meaning: "some running server becomes an established leader",
      });

      m.infinitelyOften(
        "FollowerCatchesUp",
        { i: nodes, j: nodes },
        (s, { i, j }) => {
          if (!isEstablished(s, i) || environment.isDown(s, j)) return true;
          const me = s.get(server, j);
          return me.phase === "broadcast" && me.delivered >= s.get(server, i).delivered;
        },
        { meaning: "every running server joins the established leader, and delivers what it has committed" },
      );

      m.infinitelyOften(
        "RequestCommitted",
        { i: nodes },
        (s, { i }) => !isEstablished(s, i) || s.get(server, i).delivered === s.get(server, i).history.size,
        { meaning: "a leader commits every request that it has accepted, unless it stops leading" },
      );
    }

    // --- what the report lists under Assumed ---

    if (p.restart > 0)
      m.simplifies({ "idle restarts": "A server that has no state to lose does not restart." });
    m.simplifies({
      connections: "Both ends of a connection notice its loss in one step.",
      disk: "A write to disk is part of the step that causes it, unless the spec has an action for that write.",
      forgetting: "A server clears the data of its role when it gives up that role.",
      joining: "Choosing a leader and connecting to it are one step.",
      "own vote": "A leader sends itself no messages, and is in every quorum.",
      payload: "A transaction is only its zxid.",
      proposing: "Appending a transaction and proposing it are one step.",
      replies: "A leader keeps only the senders of the replies that it waits for, and the best reply.",
      steps: "The reply that completes a quorum and the leader's reaction are one step.",
      "whole history": "A leader sends a follower its whole history, and not DIFF, TRUNC or SNAP.",
    });
  },
});
