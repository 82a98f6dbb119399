/**
 * Zab in one file, for five servers with any number of restarts and disconnects. Check it with `--reduce`:
 *
 *     npx dscheck specs/plain/zab-star.ts --reduce --nodes 5 --set requests=2 --set maxEpoch=4
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011. A label
 * such as f.1.2 names a step: follower (f) or leader (l), phase, number. Epochs and client requests are bounded.
 *
 * The messages and guarantees are those of plain/zab.ts, but the state has the shape of a star. The centre is the data
 * that the leader shares among its connections. Each connection is part of its follower's record. So a message or a
 * fault changes only one record, and `--reduce` need not combine the steps of different followers.
 *
 * A comment that starts with a name in brackets marks a simplification. "Unsound if" lists changes to the protocol
 * after which the simplification could hide a bug. Read [ordering by leader] before you change this file.
 */
import {
  assert,
  choice,
  defineSpec,
  faultBudget,
  integer,
  type ModelValue,
  type Outcome,
  type State,
  type StateView,
  type Unordered,
  type Value,
  value,
} from "dscheck";
import { List, Map, Record } from "immutable";

// --- state and messages ---

type Node = ModelValue<"node">;

/** An epoch and a counter in one number: 203 is the third transaction of epoch 2. Zxid 0 precedes all others. */
type Zxid = number;
const COUNTERS = 100;

// [payload] A transaction is only its zxid.
// Unsound if a rule reads the content, or two transactions can get the same zxid. The invariants FreshZxid and
// OneLeaderPerEpoch report a reused zxid.
type History = List<Zxid>;

/** A server's current epoch with its history. The leader chooses the initial history among these. */
type Offer = Value<{ readonly epoch: number; readonly history: History }>;

/** ACKEPOCH, ACKLD and COMMITLD are the paper's ACK-E, ACK-LD and COMMIT-LD. */
type Message =
  | { type: "CEPOCH"; epoch: number }
  | { type: "NEWEPOCH"; epoch: number }
  | { type: "ACKEPOCH"; offer: Offer; isNewPromise: boolean }
  | { type: "NEWLEADER"; epoch: number; history: History }
  | { type: "ACKLD"; zxid: Zxid }
  | { type: "COMMITLD"; zxid: Zxid }
  | { type: "PROPOSE"; zxid: Zxid }
  | { type: "ACK"; zxid: Zxid }
  | { type: "COMMIT"; zxid: Zxid };
type MessageOf<Type> = Extract<Message, { type: Type }>;

/** The last message of phases 1 and 2 that the leader has received from a follower. */
type Progress = "nothing" | "CEPOCH" | "ACKEPOCH" | "ACKLD";

// [disk] A server writes its persistent state in the step that changes it.
// Unsound if a server can acknowledge before the write is durable, or crash between writing a history and its epoch.
interface PersistentState {
  /** f.p: the epoch of the last NEWEPOCH that the server acknowledged. */
  acceptedEpoch: number;
  /** f.a: the epoch of the last NEWLEADER that the server acknowledged. */
  currentEpoch: number;
  history: History;
}

/** A server's role, and both ends of its connection to the leader. Messages arrive in order. */
interface Connection {
  /** Only a free election has a stalled leader. It has lost its followers, but has not timed out yet. */
  role: "looking" | "following" | "leading" | "stalled";
  toLeader: List<Message>;
  toFollower: List<Message>;
  progress: Progress;
}
const CLOSED: Connection = { role: "looking", toLeader: List(), toFollower: List(), progress: "nothing" };

// [replies] The leader keeps a follower's replies until a quorum has replied, even if the connection closes.
// Unsound if a reply must stop counting when its sender disconnects.
interface Replies {
  reportedEpoch: number | null;
  offer: Offer | null;
  /** The number of transactions that the follower has acknowledged, with ACKLD or ACK. */
  acked: number | null;
}
const NO_REPLIES: Replies = { reportedEpoch: null, offer: null, acked: null };

/** A server has delivered the first `delivered` transactions of its history. After a restart it delivers them again. */
const Server = Record<PersistentState & { delivered: number } & Connection & Replies>(
  { acceptedEpoch: 0, currentEpoch: 0, history: List(), delivered: 0, ...CLOSED, ...NO_REPLIES },
  "Server",
);
type Server = ReturnType<typeof Server>;

/** The message that the leader needs from a quorum; null without a leader. */
type Awaited = "CEPOCH" | "ACKEPOCH" | "ACKLD" | "ACK" | null;

/** The centre of the star. The leader's handlers read this copy of its data, and never its record. */
const Centre = Record<{ awaited: Awaited; epoch: number; history: History; delivered: number }>(
  { awaited: null, epoch: 0, history: List(), delivered: 0 },
  "Centre",
);
type Centre = ReturnType<typeof Centre>;

/** The leader of epoch `by` committed `zxid` at this position of its history, counted from 1. */
type Commit = { readonly position: number; readonly zxid: Zxid; readonly by: number };

const epochOf = (zxid: Zxid) => Math.floor(zxid / COUNTERS);
const offerOf = (me: Server): Offer => value({ epoch: me.currentEpoch, history: me.history });
const deliveredBy = ({ history, delivered }: Server | Centre) => history.take(delivered);

const sendToLeader = (me: Server, message: Message) => me.set("toLeader", me.toLeader.push(value(message)));
const sendToFollower = (follower: Server, message: Message) =>
  follower.set("toFollower", follower.toFollower.push(value(message)));
const hasType = <Type>(message: Message | undefined, type: Type): message is MessageOf<Type> =>
  message?.type === type;

/** Returns the zxid that follows `last` in an epoch. */
const nextZxid = (last: Zxid, epoch: number) => (epochOf(last) === epoch ? last : epoch * COUNTERS) + 1;

/** Returns the number of transactions up to and including `zxid`. */
function positionOf(history: History, zxid: Zxid): number {
  assert(zxid === 0 || history.includes(zxid), "a message names a transaction that its receiver lacks");
  return history.indexOf(zxid) + 1;
}

/** The acknowledgements of a follower that has left still count. The leader drops them once they are all committed. */
function withoutOldAcks(follower: Server, delivered: number): Server {
  const isOld = follower.progress !== "ACKLD" && (follower.acked ?? 0) <= delivered;
  return isOld ? follower.set("acked", null) : follower;
}

// --- Zab's rules, and the seeded bugs that replace them ---

const RULES = {
  newEpoch: (highestReported: number) => highestReported + 1,
  promised: (me: Server, epoch: number) => me.set("acceptedEpoch", epoch),
  isNewPromise: (me: Server, epoch: number) => epoch > me.acceptedEpoch,
  isMoreRecent: (one: Offer, other: Offer) =>
    one.epoch > other.epoch || (one.epoch === other.epoch && one.history.last(0) > other.history.last(0)),
  /** Returns the zxid in the COMMITLD for a late follower. */
  committedFor: (leader: Centre, _acknowledged: Zxid) => deliveredBy(leader).last(0),
  proposalReceivers: (): Progress[] => ["ACKEPOCH", "ACKLD"],
  commitQuorumSize: (majority: number) => majority,
  restarted: (me: Server) => me.set("delivered", 0),
};

const BUGS: { readonly [name: string]: Partial<typeof RULES> } = {
  none: {},
  "epoch-not-later": { newEpoch: (highestReported) => Math.max(1, highestReported) },
  "promise-not-kept": { promised: (me) => me },
  // This bug does harm only with election=free: see [oracle].
  "equal-epoch-counted": { isNewPromise: () => true },
  "own-history": { isMoreRecent: () => false },
  "history-by-epoch-alone": { isMoreRecent: (one, other) => one.epoch > other.epoch },
  "history-by-zxid-alone": { isMoreRecent: (one, other) => one.history.last(0) > other.history.last(0) },
  "longest-history": { isMoreRecent: (one, other) => one.history.size > other.history.size },
  "commit-as-acknowledged": { committedFor: (_, acknowledged) => acknowledged },
  "proposals-to-synced": { proposalReceivers: () => ["ACKLD"] },
  "commit-without-quorum": { commitQuorumSize: (majority) => majority - 1 },
  "accepted-epoch-not-persisted": {
    restarted: (me) => RULES.restarted(me).set("acceptedEpoch", me.currentEpoch),
  },
  "current-epoch-not-persisted": { restarted: (me) => RULES.restarted(me).set("currentEpoch", 0) },
  "last-transaction-not-persisted": {
    restarted: (me) => RULES.restarted(me).set("history", me.history.butLast()),
  },
};

export default defineSpec({
  name: "zab-star",
  summary: "Zab in one file, for --reduce: five servers with any number of restarts and disconnects",
  source: "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 9, meaning: "number of servers" }),
    requests: integer({ default: 1, max: COUNTERS - 2, meaning: "client requests, one transaction each" }),
    maxEpoch: integer({
      default: 2,
      min: 1,
      max: 20,
      meaning: "the highest epoch that a leader may propose",
    }),
    election: choice(["oracle", "free"], {
      default: "oracle",
      meaning: "oracle: servers join only the latest leader; free: they may also return to an earlier one",
    }),
    bug: choice(Object.keys(BUGS), { default: "none", meaning: "a seeded bug" }),
    disconnect: faultBudget({ default: "any", meaning: "lost connections between a leader and a follower" }),
    restart: faultBudget({ default: "any", meaning: "crashes, each followed by a restart from disk" }),
  },
  assumptions: [
    {
      holds: (p) => p.disconnect === Infinity && p.restart === Infinity,
      meaning:
        'disconnect and restart must be "any", because a leader may always fail; to count faults, use plain/zab.ts',
    },
  ],
  model(m, p) {
    const rules = { ...RULES, ...BUGS[p.bug] };
    const nodes = m.scalarset("node", p.nodes);
    const server = m.perNode("server", nodes, Server());
    const leader = m.cell<Node | null>("leader", null);
    const centre = m.cell("centre", Centre());
    const requests = m.budget("requests", p.requests);
    const maxEpoch = m.bound("maxEpoch", p.maxEpoch);
    const disconnects = m.faultBudget("disconnect", p.disconnect);
    const restarts = m.faultBudget("restart", p.restart);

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

    // --- the steps of a star; i is the leader, and j is a follower ---

    /** Declares the handler of a message. At either end of a connection, it gets and returns the follower's record. */
    function receive<Type extends Message["type"]>(
      queue: "toLeader" | "toFollower",
      type: Type,
      handle: (follower: Server, message: MessageOf<Type>, s: StateView) => Server,
    ): void {
      m.action(type, { j: nodes }, (s, { j }) => {
        const follower = s.get(server, j);
        const message = follower[queue].get(0);
        if (!hasType(message, type)) return;
        return s.set(server, j, handle(follower.set(queue, follower[queue].shift()), message, s));
      });
    }

    // The leader reacts to a quorum in a separate step. It may choose any quorum, as if the other replies came later.
    // [own vote] A leader sends itself no messages. It takes its steps as a follower at once, and is in every quorum.
    // Unsound if a quorum can form without the leader, for example because the leader's disk is slow.
    function onQuorum(
      name: string,
      awaited: Awaited,
      react: (s: State, i: Node, followers: Unordered<Node>) => Outcome,
    ): void {
      const size = awaited === "ACK" ? rules.commitQuorumSize(nodes.majority) : nodes.majority;
      function step(s: State, { quorum }: { quorum: Unordered<Node> }) {
        const i = s.get(leader);
        if (i === null || !quorum.has(i) || s.get(centre).awaited !== awaited) return;
        return react(s, i, quorum.others(i));
      }
      m.action(name, { quorum: nodes.subsets(size) }, step, { by: "quorum" });
    }

    // An action that applies an `m.change` reads no follower, so it splits no set of states.
    type Sending = { receivers: List<Progress>; message: Message; delivered: number };
    const send = m.change(server, (before, { receivers, message, delivered }: Sending) => {
      if (before.role === "stalled") return unlessOvertaken(before, message);
      const follower = withoutOldAcks(before, delivered).merge({ reportedEpoch: null, offer: null });
      return receivers.includes(follower.progress) ? sendToFollower(follower, message) : follower;
    });

    /** Leader i drops the replies that it has used, and sends to each follower whose progress is among `receivers`. */
    function broadcast(s: State, i: Node, receivers: readonly Progress[], message: Message): State {
      const { delivered } = s.get(centre);
      const sending = value({ receivers: List(receivers), message: value(message), delivered });
      return s.applyEach(send, nodes.others(i), sending);
    }

    // --- leader election ---

    // [ordering by leader] Real leaders overlap, but here each leader takes all its steps before the next one starts.
    // A step involves only one leader and its followers, and no server returns to an earlier leader. So sorting a
    // behaviour by leader keeps the order of each server's steps, and ends with the same epochs, histories and
    // deliveries. The recorded events commute, unless they violate a guarantee in either order.
    // Unsound if a step involves the servers of two leaders, a rule reads the time, or a property compares the roles
    // or the timing of two leaders, as one about leases or stale reads does.
    m.assume("ordering the steps by leader hides no violation");

    // [oracle] The oracle may name any looking server as the prospective leader. Servers join only the one named last.
    // Unsound if a bug needs two prospective leaders that gain followers in turns. Try election=free.
    m.action("Lead", { i: nodes }, (s, { i }) => {
      if (s.get(leader) !== null || s.get(server, i).role !== "looking") return;
      return lead(s, i, Centre({ awaited: "CEPOCH" }));
    });

    function lead(s: State, i: Node, start: Centre): State {
      return s.apply(setRole, i, "leading").set(leader, i).set(centre, start);
    }

    // A leader that has proposed an epoch loses its followers to a rival, and they return before it times out.
    // [free election] Servers may return to an earlier leader, so a behaviour is sorted by epoch instead. A leader that
    // never ends its discovery only raises accepted epochs, as any leader of its epoch can. Two leaders that end the
    // discovery of one epoch violate OneLeaderPerEpoch. So only two leaders need to overlap, and only in discovery.
    // Unsound if an accepted epoch can fall, a promise stores more than its epoch, or a follower obeys a leader whose
    // epoch it has not accepted.
    if (p.election === "free") {
      const stall = (s: State, { i }: { i: Node }) => {
        if (s.get(leader) !== i || s.get(centre).awaited !== "ACKEPOCH") return;
        return closeConnections(s.spend(disconnects), i, "stalled");
      };
      m.action("Stall", { i: nodes }, stall, { fault: "disconnect" });

      const resume = (s: State, { i }: { i: Node }) => {
        const [me, rival] = [s.get(server, i), s.get(leader)];
        if (me.role !== "stalled" || rival === null) return;
        const next = closeConnections(s, rival, s.get(centre).awaited === "ACKEPOCH" ? "stalled" : "looking");
        return lead(next, i, Centre({ awaited: "ACKEPOCH", epoch: me.acceptedEpoch }));
      };
      m.action("Resume", { i: nodes }, resume, { by: "i" });
    }

    /** A stalled leader times out when its rival proposes another epoch, or commits. */
    function unlessOvertaken(me: Server, sentByRival: Message): Server {
      const isContested = "epoch" in sentByRival && sentByRival.epoch === me.acceptedEpoch;
      return isContested ? me : me.set("role", "looking");
    }

    // --- phase 1: discovery ---

    // f.1.1: Server j connects to the leader, in any phase of that leader, and reports its accepted epoch.
    // [joining] Choosing a leader and connecting are one step. Unsound if a server does more than wait in between.
    m.action("Join", { j: nodes }, (s, { j }) => {
      const me = s.get(server, j);
      if (me.role !== "looking" || s.get(centre).awaited === null) return;
      const report: Message = { type: "CEPOCH", epoch: me.acceptedEpoch };
      return s.set(server, j, sendToLeader(me.set("role", "following"), report));
    });

    // The leader notes the reported epoch. A late follower gets the epoch that the leader has proposed.
    receive("toLeader", "CEPOCH", (before, { epoch }, s) => {
      const follower = before.set("progress", "CEPOCH");
      const now = s.get(centre);
      if (now.awaited !== "CEPOCH") return sendToFollower(follower, { type: "NEWEPOCH", epoch: now.epoch });
      return follower.set("reportedEpoch", Math.max(follower.reportedEpoch ?? 0, epoch));
    });

    // l.1.1: The leader proposes an epoch above all that a quorum has reported.
    onQuorum("ProposeEpoch", "CEPOCH", (s, i, followers) => {
      if (followers.some((j) => s.get(server, j).reportedEpoch === null)) return;
      const me = s.get(server, i);
      const reported = followers.map((j) => s.get(server, j).reportedEpoch!).toSet();
      const epoch = rules.newEpoch(reported.add(me.acceptedEpoch).max()!);
      if (!s.within(maxEpoch, epoch)) return;
      const next = s
        .set(server, i, me.set("acceptedEpoch", epoch))
        .set(centre, Centre({ awaited: "ACKEPOCH", epoch }));
      return broadcast(next, i, ["CEPOCH"], { type: "NEWEPOCH", epoch });
    });

    // f.1.2: A follower promises the new epoch, and offers its history. It leaves a leader of an earlier epoch.
    // The paper requires a later epoch. As in ZooKeeper, a follower also accepts an equal one, so that it can rejoin
    // its leader. That repeated promise does not count towards the quorum.
    receive("toFollower", "NEWEPOCH", (me, { epoch }, s) => {
      if (epoch < me.acceptedEpoch) return leave(s, me);
      const isNewPromise = rules.isNewPromise(me, epoch);
      return sendToLeader(rules.promised(me, epoch), { type: "ACKEPOCH", offer: offerOf(me), isNewPromise });
    });

    // l.1.2: The leader notes the offered history. A late follower gets the present history.
    receive("toLeader", "ACKEPOCH", (before, { offer, isNewPromise }, s) => {
      const follower = before.set("progress", "ACKEPOCH");
      const { awaited, epoch, history } = s.get(centre);
      if (awaited !== "ACKEPOCH") return sendToFollower(follower, { type: "NEWLEADER", epoch, history });
      const isBest = follower.offer === null || rules.isMoreRecent(offer, follower.offer);
      return isNewPromise && isBest ? follower.set("offer", offer) : follower;
    });

    // --- phase 2: synchronization ---

    // l.2.1: The most recent history of a quorum becomes the initial history. The leader's own history wins a tie.
    onQuorum("Synchronize", "ACKEPOCH", (s, i, followers) => {
      if (followers.some((j) => s.get(server, j).offer === null)) return;
      const own = offerOf(s.get(server, i));
      const offers = followers.map((j) => s.get(server, j).offer!);
      const better = offers.filter((one) => rules.isMoreRecent(one, own));
      if (better.size === 0) return proposeLeader(s, i, own.history);
      const best = better.filter((one) => !better.some((other) => rules.isMoreRecent(other, one)));
      return best.map(({ history }) => proposeLeader(s, i, history));
    });

    /** Leader i proposes itself, with its initial history, to the followers that have promised its epoch. */
    function proposeLeader(s: State, i: Node, history: History): State {
      const { epoch } = s.get(centre);
      const next = s
        .update(server, i, (me) => me.merge({ currentEpoch: epoch, history }))
        .set(centre, Centre({ awaited: "ACKLD", epoch, history }))
        .record(leaders, epoch);
      return broadcast(next, i, ["ACKEPOCH"], { type: "NEWLEADER", epoch, history });
    }

    // f.2.1: A follower adopts the epoch and the history atomically, if it has promised this epoch.
    receive("toFollower", "NEWLEADER", (me, { epoch, history }, s) => {
      if (epoch !== me.acceptedEpoch) return leave(s, me);
      const adopted = me.merge({ currentEpoch: epoch, history });
      return sendToLeader(adopted, { type: "ACKLD", zxid: history.last(0) });
    });

    // The leader notes which transactions a follower has adopted. A late follower learns what is committed.
    receive("toLeader", "ACKLD", (before, { zxid }, s) => {
      const now = s.get(centre);
      const follower = before.merge({ progress: "ACKLD", acked: positionOf(now.history, zxid) });
      if (now.awaited === "ACKLD") return follower;
      return sendToFollower(follower, { type: "COMMITLD", zxid: rules.committedFor(now, zxid) });
    });

    // l.2.2: Once a quorum has the initial history, the leader commits that history, and is established.
    onQuorum("Establish", "ACKLD", (s, i, followers) => {
      if (followers.some((j) => s.get(server, j).acked === null)) return;
      const { epoch, history } = s.get(centre);
      const next = deliverAtLeader(s.record(established, value({ epoch, history })), i, history.size);
      return broadcast(next, i, ["ACKLD"], { type: "COMMITLD", zxid: history.last(0) });
    });

    // f.2.2: A follower delivers the committed history.
    receive("toFollower", "COMMITLD", (me, { zxid }) => me.set("delivered", positionOf(me.history, zxid)));

    // --- phase 3: broadcast ---

    // l.3.1: The leader proposes a transaction to every follower to which it has sent NEWLEADER.
    // [proposing] Appending and proposing are one step. Unsound if the leader can send NEWLEADER in between.
    function request(s: State, { i }: { i: Node }) {
      const now = s.get(centre);
      if (now.awaited !== "ACK" || s.get(leader) !== i) return;
      const zxid = nextZxid(now.history.last(0), now.epoch);
      const history = now.history.push(zxid);
      const next = s
        .spend(requests)
        .update(server, i, (me) => me.set("history", history))
        .set(centre, now.set("history", history));
      return broadcast(next, i, rules.proposalReceivers(), { type: "PROPOSE", zxid });
    }
    m.action("Request", { i: nodes }, request, { by: "i" });

    // A follower accepts a proposal: it appends the transaction to its history, and acknowledges it.
    receive("toFollower", "PROPOSE", (me, { zxid }) => {
      assert(zxid === nextZxid(me.history.last(0), me.currentEpoch), "a proposal arrives out of order");
      return sendToLeader(me.set("history", me.history.push(zxid)), { type: "ACK", zxid });
    });

    // The leader notes an acknowledgement.
    receive("toLeader", "ACK", (follower, { zxid }, s) => {
      const position = positionOf(s.get(centre).history, zxid);
      assert(follower.acked === position - 1, "an acknowledgement arrives out of order");
      return follower.set("acked", position);
    });

    // l.3.2: The leader commits its next transaction, once a quorum has acknowledged it.
    onQuorum("CommitNext", "ACK", (s, i, followers) => {
      const { history, delivered } = s.get(centre);
      const zxid = history.get(delivered);
      if (zxid === undefined || followers.some((j) => (s.get(server, j).acked ?? 0) <= delivered)) return;
      return broadcast(deliverAtLeader(s, i, delivered + 1), i, ["ACKLD"], { type: "COMMIT", zxid });
    });

    /** Leader i delivers its history up to the position `last`, and awaits further acknowledgements. */
    function deliverAtLeader(s: State, i: Node, last: number): State {
      const [me, now] = [s.get(server, i), s.get(centre)];
      let next = s.set(server, i, me.set("delivered", last));
      for (let position = me.delivered + 1; position <= last; position++) {
        const zxid = now.history.get(position - 1)!;
        next = next.record(committed, value({ position, zxid, by: now.epoch }));
      }
      return next.set(centre, now.merge({ awaited: "ACK", delivered: last }));
    }

    // A follower delivers a committed transaction.
    receive("toFollower", "COMMIT", (me, { zxid }) => {
      assert(zxid === me.history.get(me.delivered), "a commit arrives out of order");
      return me.set("delivered", me.delivered + 1);
    });

    // --- failures ---

    // A follower leaves the leader, and their messages in flight are lost.
    // [forgetting] A server clears the data of its role when it gives up that role.
    // Unsound if a later role can see the old values.
    function leave(s: StateView, follower: Server): Server {
      const closed = follower.merge(CLOSED);
      const hasAcks = follower.acked !== null && s.get(centre).awaited === "ACK";
      return hasAcks ? withoutOldAcks(closed, s.get(centre).delivered) : closed;
    }

    function disconnect(s: State, { j }: { j: Node }) {
      const me = s.get(server, j);
      return me.role === "following" && s.spend(disconnects).set(server, j, leave(s, me));
    }
    m.action("Disconnect", { j: nodes }, disconnect, { fault: "disconnect" });

    // The leader crashes or times out, at any time. Until then it continues, even without a connected quorum.
    const resign = (s: State, { i }: { i: Node }) => s.get(leader) === i && closeConnections(s, i, "looking");
    m.action("Resign", { i: nodes }, resign, { by: null });

    const close = m.change(server, (me, _: null) => me.merge({ ...CLOSED, ...NO_REPLIES }));
    const setRole = m.change(server, (me, role: Connection["role"]) => me.set("role", role));

    /** Leader i loses all its followers, and takes another role. A stalled rival times out. */
    function closeConnections(s: State, i: Node, role: Connection["role"]): State {
      const alone = s.applyEach(close, nodes.others(i), null).apply(setRole, i, role);
      return alone.set(leader, null).set(centre, Centre());
    }

    // A server restarts with only its persistent state. Disconnect or Resign first closes its connections.
    function restart(s: State, { node }: { node: Node }) {
      const me = s.get(server, node);
      if (me.role === "following" || me.role === "leading") return;
      return s.spend(restarts).set(server, node, rules.restarted(me).set("role", "looking"));
    }
    m.action("Restart", { node: nodes }, restart, { fault: "restart" });

    // --- the guarantees ---

    /** Declares that each delivered transaction passes a test. An instance reads one server, which suits `--reduce`. */
    function everyDelivered(
      name: string,
      meaning: string,
      test: (zxid: Zxid, earlier: History, s: StateView) => boolean,
    ): void {
      const holdsAt = (s: StateView, { j }: { j: Node }) =>
        deliveredBy(s.get(server, j)).every((zxid, at, all) => test(zxid, all.take(at), s));
      m.invariant(name, { j: nodes }, holdsAt, { meaning });
    }

    everyDelivered(
      "Integrity",
      "a delivered transaction belongs to an epoch whose leader was established",
      (zxid, _, s) => s.get(established).has(epochOf(zxid)),
    );

    everyDelivered(
      "TotalOrderAndAgreement",
      "at each position, every server delivers the transaction that was first committed there",
      (zxid, earlier, s) => s.get(committed).get(earlier.size + 1)?.zxid === zxid,
    );

    everyDelivered(
      "LocalPrimaryOrder",
      "a server delivers the transactions of an epoch in the order proposed, without gaps",
      (zxid, earlier) => zxid === nextZxid(earlier.last(0), epochOf(zxid)),
    );

    everyDelivered(
      "GlobalPrimaryOrder",
      "a server delivers transactions in the order of their epochs",
      (zxid, earlier) => epochOf(earlier.last(0)) <= epochOf(zxid),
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

    // No state has two leaders to compare. So a leader that changes its epoch without a discovery must record that too.
    function oneLeaderPerEpoch(s: StateView): boolean {
      if (s.get(leaders).some((count) => count > 1)) return false;
      const { awaited, epoch } = s.get(centre);
      if (awaited !== "ACKLD" && awaited !== "ACK") return true;
      return s.get(leaders).has(epoch) && s.get(server, s.get(leader)!).currentEpoch === epoch;
    }
    m.invariant("OneLeaderPerEpoch", oneLeaderPerEpoch, {
      meaning: "at most one server ever leads an epoch beyond its discovery",
    });

    // An assertion in Request would read all servers at once.
    function freshZxid(s: StateView, { j }: { j: Node }): boolean {
      const { awaited, epoch, history } = s.get(centre);
      return awaited !== "ACK" || !s.get(server, j).history.includes(nextZxid(history.last(0), epoch));
    }
    m.invariant("FreshZxid", { j: nodes }, freshZxid, {
      meaning: "no server has a transaction with the zxid that the next request gets",
    });
    m.restsOn("payload", ["OneLeaderPerEpoch", "FreshZxid"]);

    m.reachable("AllDelivered", (s) => nodes.every((j) => s.get(server, j).delivered === p.requests), {
      meaning: "every server delivers every request, so the guarantees are not vacuous",
    });
  },
});
