/**
 * Zab: the protocol (Junqueira, Reed, Serafini: Zab, DSN 2011; Medeiros: ZooKeeper's atomic broadcast protocol, 2012).
 * Each function is what one server does with one message, and what it says then.
 *
 * What is asked of `rules` is what a seeded bug (bugs.ts) replaces, or what versions of the protocol differ in. Where the
 * paper leaves open what decides correctness, the function says what is done.
 */
import { value } from "dscheck";
import { Map, Set } from "immutable";
import {
  epochOf,
  firstZxid,
  isNext,
  lastZxid,
  looking,
  type Message,
  type MessageOf,
  type Node,
  positionOf,
  type ServerRecord,
  type Stage,
  type Summary,
  type Txn,
  type Zxid,
  zxidOf,
} from "./server.ts";

/** What a follower writes when its leader has sent the initial history, and that it then answers. */
export type Write = "history" | "epoch" | "answer";

/** What the protocol never sees as long as it is right; ZooKeeper treats each as an error. */
export type Surprise = "state" | "proposal" | "commit" | "acknowledgement" | "sender";

/** A server after a message, and what it says. */
export interface Turn {
  readonly me: ServerRecord;
  readonly says?: readonly Message[];
  readonly surprise?: Surprise;
}

export interface Rules {
  /** Whether so many servers are a quorum. */
  readonly isQuorum: (count: number) => boolean;
  /** Whether a transaction that so many servers have may be committed. */
  readonly mayCommit: (count: number) => boolean;
  /** The epoch that a leader proposes: later than any that a CEPOCH told. */
  readonly newEpoch: (heard: number) => number;
  /** A follower promises an epoch (f.p). */
  readonly promised: (me: ServerRecord, epoch: number) => ServerRecord;
  /**
   * How a follower answers an epoch that it has promised already. It leaves (the paper), follows without being counted
   * (ZooKeeper; the default), or promises again and counts for the quorum (apache/zookeeper's specification of the protocol).
   */
  readonly equalEpoch?: "strict" | "uncounted" | "counted";
  /** False has the effect of "strict". */
  readonly followsEqualEpoch?: boolean;
  /** True has the effect of "counted". */
  readonly countsEqualEpoch?: boolean;
  /** Whose history a new leader takes over: that of the latest epoch, and of those the one with the latest transaction. */
  readonly isMoreRecent: (one: Summary, other: Summary) => boolean;
  /** What a follower writes, and when it answers; it may crash between two steps. */
  readonly writes: readonly (readonly Write[])[];
  /** Which followers are sent new transactions: all that the initial history was sent to. */
  readonly getsProposals: (stage: Stage) => boolean;
  /** Up to what a follower that comes later may deliver at once. */
  readonly committedFor: (me: ServerRecord, acked: Zxid) => Zxid;
  /**
   * True: after any ACK or ACKLD the leader commits, in order, every transaction that a quorum has. False: an ACK commits at
   * most the transaction that it names (LeaderTryToCommit in apache/zookeeper's Zab.tla).
   */
  readonly commitsAll: boolean;
  /** Whether a follower takes a transaction that it has for a repetition. */
  readonly knowsRepetitions: boolean;
  /** What a server is after a crash and a restart. */
  readonly restarted: (me: ServerRecord) => ServerRecord;
}

export const PAPER: Required<Omit<Rules, "isQuorum" | "mayCommit">> = {
  newEpoch: (heard) => heard + 1,
  promised: (me, epoch) => me.set("acceptedEpoch", epoch),
  equalEpoch: "uncounted",
  followsEqualEpoch: true,
  countsEqualEpoch: false,
  isMoreRecent: (one, other) =>
    one.epoch > other.epoch || (one.epoch === other.epoch && lastZxid(one.history) > lastZxid(other.history)),
  writes: [["history", "epoch", "answer"]],
  getsProposals: (stage) => stage === "promised" || stage === "synced",
  committedFor: (me) => lastZxid(me.history.take(me.delivered)),
  commitsAll: true,
  knowsRepetitions: true,
  restarted: (me) => looking(me).set("delivered", 0),
};

/** The rule `equalEpoch`, however it is given. */
export function equalEpochOf(rules: Rules): NonNullable<Rules["equalEpoch"]> {
  if (rules.followsEqualEpoch === false || rules.equalEpoch === "strict") return "strict";
  return rules.countsEqualEpoch === true || rules.equalEpoch === "counted" ? "counted" : "uncounted";
}

/** To each follower that has come so far. */
function toFollowers(
  me: ServerRecord,
  has: (stage: Stage) => boolean,
  make: (to: Node) => Message,
): readonly Message[] {
  return [...me.followers.filter(has).keys()].map(make);
}

const withStage = (me: ServerRecord, j: Node, stage: Stage): ServerRecord =>
  me.update("followers", (followers) => followers.set(j, stage));

// --- election -----------------------------------------------------------------------------------------------

/** A server that is named leader: the first promise of each quorum is its own. */
export function leading(me: ServerRecord): ServerRecord {
  return looking(me).merge({ role: "leading", phase: "discovery", heard: me.acceptedEpoch });
}

/** Follower j connects to leader i, and tells the last epoch that it promised (CEPOCH). */
export function following(me: ServerRecord, j: Node, i: Node): Turn {
  return {
    me: looking(me).merge({ role: "following", phase: "discovery", leader: i }),
    says: [{ type: "CEPOCH", from: j, to: i, epoch: me.acceptedEpoch }],
  };
}

/** Whether leader `me` has a quorum of connections. */
export function isSupported(me: ServerRecord, rules: Rules): boolean {
  return rules.isQuorum(me.followers.size + 1);
}

/** The leader has lost follower j. What that acknowledged still counts, as far as it is not committed. */
export function without(me: ServerRecord, j: Node): ServerRecord {
  return forgetCommitted(me.update("followers", (followers) => followers.delete(j)));
}

function forgetCommitted(me: ServerRecord): ServerRecord {
  const { followers, delivered } = me;
  return me.update("acked", (acked) =>
    acked.filter((position, j) => position > delivered || followers.has(j)),
  );
}

// --- phase 1: discovery ---------------------------------------------------------------------------------------

/**
 * When a quorum has sent CEPOCH, the prospective leader proposes a later epoch to it (NEWEPOCH). A follower that comes later
 * is told the same epoch.
 */
export function onCEPOCH(before: ServerRecord, message: MessageOf<"CEPOCH">, rules: Rules): Turn {
  const { from: j, to: i, epoch } = message;
  const me = withStage(before, j, "asked");
  const propose = (leader: ServerRecord) => (to: Node) =>
    ({ type: "NEWEPOCH", from: i, to, epoch: leader.acceptedEpoch }) as const;
  if (me.best !== null || me.phase !== "discovery") return { me, says: [propose(me)(j)] };
  const counted = me.counted.add(j);
  const heard = Math.max(me.heard, epoch);
  if (!rules.isQuorum(counted.size + 1)) return { me: me.merge({ counted, heard }) };
  const { currentEpoch, history } = me;
  const proposing = me.merge({
    acceptedEpoch: rules.newEpoch(heard),
    counted: Set(),
    heard: 0,
    best: value({ epoch: currentEpoch, history }),
  });
  return { me: proposing, says: toFollowers(proposing, (stage) => stage === "asked", propose(proposing)) };
}

/**
 * A follower that has promised no later epoch promises this one, and tells its current epoch and its history (ACKEPOCH). Null: it
 * leaves its leader, which is behind.
 */
export function onNEWEPOCH(me: ServerRecord, message: MessageOf<"NEWEPOCH">, rules: Rules): Turn | null {
  const { from: i, to: j, epoch } = message;
  if (me.phase !== "discovery") return { me, surprise: "state" };
  const isLater = epoch > me.acceptedEpoch;
  if (epoch < me.acceptedEpoch || (!isLater && equalEpochOf(rules) === "strict")) return null;
  const { currentEpoch, history } = me;
  return {
    me: (isLater ? rules.promised(me, epoch) : me).set("phase", "synchronization"),
    says: [
      {
        type: "ACKEPOCH",
        from: j,
        to: i,
        epoch: currentEpoch,
        history,
        counts: isLater || equalEpochOf(rules) === "counted",
      },
    ],
  };
}

/**
 * When a quorum has confirmed the epoch, the leader takes over the most recent history that it was told, or its own. It is sent
 * to all that have confirmed, now or later.
 */
export function onACKEPOCH(before: ServerRecord, message: MessageOf<"ACKEPOCH">, rules: Rules): Turn {
  const { from: j, to: i, epoch, history, counts } = message;
  const me = withStage(before, j, "promised");
  const initial = (leader: ServerRecord) => (to: Node) =>
    ({ type: "NEWLEADER", from: i, to, epoch: leader.currentEpoch, history: leader.history }) as const;
  if (me.best === null)
    return me.phase === "discovery" ? { me, surprise: "state" } : { me, says: [initial(me)(j)] };
  if (!counts) return { me };
  const told: Summary = value({ epoch, history });
  const best = rules.isMoreRecent(told, me.best) ? told : me.best;
  const counted = me.counted.add(j);
  if (!rules.isQuorum(counted.size + 1)) return { me: me.merge({ counted, best }) };
  const leader = me.merge({
    currentEpoch: me.acceptedEpoch,
    history: best.history,
    phase: "synchronization",
    counted: Set(),
    best: null,
    acked: Map(),
    proposed: best.history.size,
  });
  return { me: leader, says: toFollowers(leader, (stage) => stage === "promised", initial(leader)) };
}

// --- phase 2: synchronization -----------------------------------------------------------------------------------

/**
 * A follower that still promises the epoch comes to it (f.a), takes over the initial history in the same step, and acknowledges
 * both. Null: it leaves its leader. `isDone`: all that is written, and answered.
 */
export function onNEWLEADER(
  me: ServerRecord,
  { from: i, to: j, epoch, history }: MessageOf<"NEWLEADER">,
  rules: Rules,
): (Turn & { readonly isDone: boolean }) | null {
  if (me.acceptedEpoch !== epoch) return null;
  const writes = rules.writes[me.written]!;
  const isDone = me.written + 1 === rules.writes.length;
  return {
    me: me.merge({
      written: isDone ? 0 : me.written + 1,
      ...(writes.includes("history") ? { history } : {}),
      ...(writes.includes("epoch") ? { currentEpoch: epoch } : {}),
    }),
    says: writes.includes("answer") ? [{ type: "ACKLD", from: j, to: i, zxid: lastZxid(history) }] : [],
    isDone,
  };
}

/**
 * When a quorum has acknowledged the initial history, the leader tells all followers to commit it. A follower that comes later
 * may deliver what is committed by then.
 */
export function onACKLD(before: ServerRecord, message: MessageOf<"ACKLD">, rules: Rules): Turn {
  const { from: j, to: i, zxid } = message;
  const position = positionOf(before.history, zxid);
  if (position < 0 || before.phase === "discovery") return { me: before, surprise: "state" };
  const me = withStage(before, j, "synced").update("acked", (acked) => acked.set(j, position));
  const commit =
    (last: Zxid) =>
    (to: Node): Message => ({ type: "COMMITLD", from: i, to, zxid: last });
  if (me.phase === "broadcast") {
    const told = commit(rules.committedFor(me, zxid))(j);
    if (!rules.commitsAll) return { me, says: [told] };
    const next = committed(me, i, rules);
    return { me: next.me, says: [told, ...next.says] };
  }
  const counted = me.counted.add(j);
  if (!rules.isQuorum(counted.size + 1)) return { me: me.set("counted", counted) };
  const leader = me.merge({ phase: "broadcast", counted: Set(), delivered: me.history.size });
  const last = lastZxid(leader.history);
  return {
    me: forgetCommitted(leader),
    says: toFollowers(leader, (stage) => stage === "synced", commit(last)),
  };
}

/** A follower delivers the initial history. */
export function onCOMMITLD(me: ServerRecord, { zxid }: MessageOf<"COMMITLD">): Turn {
  const delivered = positionOf(me.history, zxid);
  if (delivered < 0) return { me, surprise: "proposal" };
  return { me: me.merge({ delivered, phase: "broadcast" }) };
}

// --- phase 3: broadcast ---------------------------------------------------------------------------------------------

/** The next transaction of a leader. */
export function nextZxid({ history, currentEpoch }: ServerRecord): Zxid {
  const last = lastZxid(history);
  return epochOf(last) === currentEpoch ? last + 1 : firstZxid(currentEpoch);
}

/** The leader proposes its transactions in the order of their zxids: the first that it has not proposed yet. */
export function propose(me: ServerRecord, i: Node, rules: Rules): Turn {
  const txn = me.history.get(me.proposed)!;
  return {
    me: me.update("proposed", (count) => count + 1),
    says: toFollowers(me, rules.getsProposals, (to) => ({ type: "PROPOSE", from: i, to, txn })),
  };
}

/** A follower appends the transaction to its history, and acknowledges it. */
export function onPROPOSE(me: ServerRecord, message: MessageOf<"PROPOSE">, rules: Rules): Turn {
  const { from: i, to: j, txn } = message;
  const zxid = zxidOf(txn);
  if (isNext(lastZxid(me.history), zxid))
    return {
      me: me.update("history", (history) => history.push(txn)),
      says: [{ type: "ACK", from: j, to: i, zxid }],
    };
  const isKnown = rules.knowsRepetitions && positionOf(me.history, zxid) > 0;
  return isKnown ? { me } : { me, surprise: "proposal" };
}

/** When a quorum has acknowledged a transaction, the leader tells its followers to commit it. */
export function onACK(before: ServerRecord, message: MessageOf<"ACK">, rules: Rules): Turn {
  const { from: j, to: i, zxid } = message;
  const position = positionOf(before.history, zxid);
  if (position !== (before.acked.get(j) ?? 0) + 1) return { me: before, surprise: "acknowledgement" };
  const me = before.update("acked", (acked) => acked.set(j, position));
  return rules.commitsAll || position === me.delivered + 1 ? committed(me, i, rules) : { me };
}

/** The leader delivers, in their order, the transactions that a quorum has, and tells its followers. */
function committed(
  me: ServerRecord,
  i: Node,
  rules: Rules,
): { readonly me: ServerRecord; readonly says: readonly Message[] } {
  const says: Message[] = [];
  let { delivered } = me;
  const isAccepted = (position: number): boolean =>
    rules.mayCommit(me.acked.count((acked) => acked >= position) + 1);
  while (delivered < me.history.size && isAccepted(delivered + 1)) {
    const zxid = zxidOf(me.history.get(delivered)!);
    says.push(
      ...toFollowers(
        me,
        (stage) => stage === "synced",
        (to) => ({ type: "COMMIT", from: i, to, zxid }),
      ),
    );
    delivered++;
    if (!rules.commitsAll) break;
  }
  return { me: forgetCommitted(me.set("delivered", delivered)), says };
}

/** A follower delivers a transaction when all earlier ones are delivered: here, nothing else can be next. */
export function onCOMMIT(me: ServerRecord, { zxid }: MessageOf<"COMMIT">): Turn {
  const next: Txn | undefined = me.history.get(me.delivered);
  if (next === undefined || zxidOf(next) !== zxid) return { me, surprise: "commit" };
  return { me: me.update("delivered", (delivered) => delivered + 1) };
}
