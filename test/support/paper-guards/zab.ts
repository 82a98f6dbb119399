/** The guards of Zab (Junqueira, Reed, Serafini 2011), each removed from zab.ts and from plain/zab-star.ts. */
import { type Check, type Edit, editorOf, type Guard } from "./guard.ts";

const inSpec = editorOf("zab.ts");
const inProtocol = editorOf("zab/protocol.ts");
const inEnsemble = editorOf("zab/ensemble.ts");
const inStar = editorOf("plain/zab-star.ts");

const spec = "zab.ts";
const DEFAULT: Check = { spec };
const TWO_REQUESTS: Check = { spec, parameters: { requests: 2 } };
const RESTART: Check = { spec, faults: { restart: 1 } };
/** Among three servers, the first reply already completes a quorum. Without that guard, a new epoch needs no fault. */
const FIVE_SERVERS: Check = { spec, parameters: { nodes: 5, maxEpoch: 2 } };
const FREE: Check = {
  spec,
  parameters: { election: "free", lazy: true },
  faults: { disconnect: 2 },
  deadlock: false,
};
const STAR: Check = {
  spec: "plain/zab-star.ts",
  parameters: { election: "free", maxEpoch: 3 },
  reduce: true,
  deadlock: false,
};

/** The star cannot split this step, so two guards have no removal there. */
const ATOMIC_WRITE = '[["history", "epoch", "answer"]]';

/** Lets the leader continue after its first reply. `waiting` is the code for its state while it lacks a quorum. */
function withoutQuorum(waiting: string): Edit {
  const result = `return { me: ${waiting} };`;
  return inProtocol(
    `if (!isQuorumFor(me, counted.add(i), rules)) ${result}`,
    `if (counted.isEmpty()) ${result}`,
  );
}

export const ZAB_GUARDS: readonly Guard[] = [
  {
    place: "persistent state",
    guard: "the accepted epoch is persistent",
    removals: [
      {
        edits: [
          inProtocol('.set("delivered", 0)', '.set("delivered", 0).set("acceptedEpoch", me.currentEpoch)'),
        ],
        check: RESTART,
        fails: "EpochsMonotonic",
      },
      {
        edits: [inStar('.set("delivered", 0)', '.set("delivered", 0).set("acceptedEpoch", me.currentEpoch)')],
        check: STAR,
        fails: "AcceptedEpochNeverFalls",
      },
    ],
  },
  {
    place: "persistent state",
    guard: "the current epoch is persistent",
    removals: [
      {
        edits: [inProtocol('.set("delivered", 0)', '.set("delivered", 0).set("currentEpoch", 0)')],
        check: RESTART,
        fails: "EpochsMonotonic",
      },
      {
        edits: [inStar('.set("delivered", 0)', '.set("delivered", 0).set("currentEpoch", 0)')],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "persistent state",
    guard: "the history is persistent",
    removals: [
      {
        edits: [inProtocol('.set("delivered", 0)', '.set("delivered", 0).delete("history")')],
        check: RESTART,
        fails: "CommittedOnQuorum",
      },
      {
        edits: [inStar('.set("delivered", 0)', '.set("delivered", 0).delete("history")')],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "l.1.1",
    guard: "a leader waits for the epochs of a quorum",
    removals: [
      {
        edits: [withoutQuorum("me.merge({ counted, heard })")],
        check: FIVE_SERVERS,
        redundant: "An epoch that is too low gets no quorum of new promises. The guard only helps progress.",
      },
      {
        edits: [inStar("const size = awaited", 'const size = awaited === "CEPOCH" ? 1 : awaited')],
        check: STAR,
        redundant: "An epoch that is too low gets no quorum of new promises. The guard only helps progress.",
      },
    ],
  },
  {
    place: "l.1.1",
    guard: "the new epoch is later than all reported ones",
    removals: [
      { edits: [inProtocol("heard + 1", "Math.max(heard, 1)")], check: DEFAULT, fails: "LeadershipEver" },
      {
        edits: [inStar("highestReported + 1", "Math.max(highestReported, 1)")],
        check: STAR,
        fails: "OneLeaderPerEpoch",
      },
    ],
  },
  {
    place: "f.1.2",
    guard: "a follower stores its promise",
    removals: [
      {
        edits: [inProtocol('me.set("acceptedEpoch", epoch)', "me")],
        check: DEFAULT,
        fails: "LeadershipEver",
      },
      { edits: [inStar("rules.promised(me, epoch)", "me")], check: STAR, fails: "ObeysOnlyAcceptedEpoch" },
    ],
  },
  {
    place: "f.1.2",
    guard: "a follower never lowers its promise",
    removals: [
      {
        edits: [
          inProtocol("epoch < me.acceptedEpoch || "),
          inProtocol("isLater ? rules.promised(me, epoch) : me", "rules.promised(me, epoch)"),
        ],
        check: FREE,
        fails: "EpochsMonotonic",
      },
      {
        edits: [inStar("if (epoch < me.acceptedEpoch) return leave(s, me);")],
        check: STAR,
        fails: "AcceptedEpochNeverFalls",
      },
    ],
  },
  {
    place: "f.1.2",
    guard: "a repeated promise does not count",
    removals: [
      { edits: [inProtocol("if (!counts) return { me };")], check: FREE, fails: "Leadership" },
      { edits: [inStar("isNewPromise && isBest", "isBest")], check: STAR, fails: "OneLeaderPerEpoch" },
    ],
  },
  {
    place: "f.1.2",
    guard: "a follower does not answer an earlier epoch",
    removals: [
      {
        edits: [inProtocol("epoch < me.acceptedEpoch || ")],
        check: FREE,
        redundant: "The answer is no new promise, so it does not count. The follower then leaves in f.2.1.",
      },
      {
        edits: [
          inStar("if (epoch < me.acceptedEpoch) return leave(s, me);"),
          inStar("rules.promised(me, epoch)", "isNewPromise ? rules.promised(me, epoch) : me"),
        ],
        check: STAR,
        redundant: "The answer is no new promise, so it does not count. The follower then leaves in f.2.1.",
      },
    ],
  },
  {
    place: "l.1.2",
    guard: "a leader waits for the promises of a quorum",
    removals: [
      { edits: [withoutQuorum("me.merge({ counted, best })")], check: FIVE_SERVERS, fails: "LeadershipEver" },
      {
        edits: [inStar("const size = awaited", 'const size = awaited === "ACKEPOCH" ? 1 : awaited')],
        check: STAR,
        fails: "OneLeaderPerEpoch",
      },
    ],
  },
  {
    place: "l.1.2",
    guard: "the initial history has the latest current epoch",
    removals: [
      {
        edits: [inProtocol("one.epoch > other.epoch || (one.epoch === other.epoch && ", "(")],
        check: FREE,
        fails: "PrimaryIntegrity",
      },
      {
        edits: [inStar("one.epoch > other.epoch || (one.epoch === other.epoch && ", "(")],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "l.1.2",
    guard: "within that epoch, it has the latest zxid",
    removals: [
      {
        edits: [inProtocol("lastZxid(one.history) > lastZxid(other.history)", "false")],
        check: FREE,
        fails: "LeaderCompleteness",
      },
      {
        edits: [inStar("&& one.history.last(0) > other.history.last(0)", "&& false")],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "f.2.1",
    guard: "NEWLEADER has the promised epoch",
    removals: [
      {
        edits: [inProtocol("if (me.acceptedEpoch !== epoch) return null;")],
        check: FREE,
        redundant: "A follower has one connection, on which it has already accepted this epoch in f.1.2.",
      },
      {
        edits: [inStar("if (epoch !== me.acceptedEpoch) return leave(s, me);")],
        check: STAR,
        redundant: "A follower has one connection, on which it has already accepted this epoch in f.1.2.",
      },
    ],
  },
  {
    place: "f.1.2, f.2.1",
    guard: "at least one of these steps refuses an earlier epoch",
    removals: [
      {
        edits: [
          inProtocol("epoch < me.acceptedEpoch || "),
          inProtocol("if (me.acceptedEpoch !== epoch) return null;"),
        ],
        check: FREE,
        fails: "EpochsMonotonic",
      },
      {
        edits: [
          inStar("if (epoch < me.acceptedEpoch) return leave(s, me);"),
          inStar("rules.promised(me, epoch)", "isNewPromise ? rules.promised(me, epoch) : me"),
          inStar("if (epoch !== me.acceptedEpoch) return leave(s, me);"),
        ],
        check: STAR,
        fails: "ObeysOnlyAcceptedEpoch",
      },
    ],
  },
  {
    place: "f.2.1",
    guard: "a follower adopts the epoch",
    removals: [
      { edits: [inProtocol("{ currentEpoch: epoch }", "{}")], check: DEFAULT, fails: "CommitConsistency" },
      {
        edits: [
          inStar("adopted = me.merge({ currentEpoch: epoch, history })", "adopted = me.merge({ history })"),
        ],
        check: STAR,
        fails: "PROPOSE",
      },
    ],
  },
  {
    place: "f.2.1",
    guard: "a follower adopts the initial history",
    removals: [
      { edits: [inProtocol("? { history } :", "? {} :")], check: DEFAULT, fails: "CommittedOnQuorum" },
      {
        edits: [
          inStar(
            "adopted = me.merge({ currentEpoch: epoch, history })",
            "adopted = me.merge({ currentEpoch: epoch })",
          ),
        ],
        check: STAR,
        fails: "COMMIT",
      },
    ],
  },
  {
    place: "f.2.1",
    guard: "the epoch is not stored before the history",
    removals: [
      {
        edits: [inSpec(ATOMIC_WRITE, '[["epoch"], ["history", "answer"]]')],
        check: RESTART,
        fails: "ProcessConsistency",
      },
    ],
  },
  {
    place: "f.2.1",
    guard: "a follower stores both before it acknowledges",
    removals: [
      {
        edits: [inSpec(ATOMIC_WRITE, '[["answer"], ["history", "epoch"]]')],
        check: RESTART,
        fails: "CommittedOnQuorum",
      },
    ],
  },
  {
    place: "l.2.2",
    guard: "a quorum has the initial history before its commit",
    removals: [
      {
        edits: [withoutQuorum('me.set("counted", counted)')],
        check: FIVE_SERVERS,
        fails: "CommittedOnQuorum",
      },
      {
        edits: [inStar("const size = awaited", 'const size = awaited === "ACKLD" ? 1 : awaited')],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "l.3.1",
    guard: "only an established leader proposes",
    removals: [
      {
        edits: [inEnsemble(' || me.phase !== "broadcast") return;', ") return;")],
        check: DEFAULT,
        fails: "CommittedOnQuorum",
      },
      { edits: [inStar('now.awaited !== "ACK" || ')], check: STAR, fails: "PROPOSE" },
    ],
  },
  {
    place: "l.3.1",
    guard: "each proposal has a later zxid",
    removals: [
      { edits: [inProtocol("? last + 1 :", "? last :")], check: TWO_REQUESTS, fails: "ZxidsIncrease" },
      { edits: [inStar("? last : epoch", "? last - 1 : epoch")], check: STAR, fails: "FreshZxid" },
    ],
  },
  {
    place: "phase 3",
    guard: "a follower accepts proposals in order",
    removals: [
      {
        edits: [inProtocol("isNext(lastZxid(me.history), zxid)", "true")],
        check: TWO_REQUESTS,
        redundant: "The leader proposes in order, and a connection keeps that order.",
      },
      {
        edits: [inStar("zxid === nextZxid(me.history.last(0), me.currentEpoch)", "true")],
        check: STAR,
        redundant: "The leader proposes in order, and a connection keeps that order.",
      },
    ],
  },
  {
    place: "phase 3",
    guard: "a follower stores a proposal that it acknowledges",
    removals: [
      { edits: [inProtocol("history.push(txn)", "history")], check: DEFAULT, fails: "CommittedOnQuorum" },
      { edits: [inStar('me.set("history", me.history.push(zxid))', "me")], check: STAR, fails: "COMMIT" },
    ],
  },
  {
    place: "l.3.2",
    guard: "a commit needs the acknowledgements of a quorum",
    removals: [
      {
        edits: [inProtocol(" && isAccepted(delivered + 1)")],
        check: TWO_REQUESTS,
        fails: "CommittedOnQuorum",
      },
      {
        edits: [inStar("const size = awaited", 'const size = awaited === "ACK" ? 1 : awaited')],
        check: STAR,
        fails: "PrimaryIntegrity",
      },
    ],
  },
  {
    place: "phase 3",
    guard: "a follower delivers commits in order",
    removals: [
      {
        edits: [inProtocol("next === undefined || zxidOf(next) !== zxid", "false")],
        check: TWO_REQUESTS,
        redundant: "The leader commits in order, and a connection keeps that order.",
      },
      {
        edits: [inStar("zxid === me.history.get(me.delivered)", "true")],
        check: STAR,
        redundant: "The leader commits in order, and a connection keeps that order.",
      },
    ],
  },
  {
    place: "phase 3",
    guard: "a late follower gets all proposals after its NEWLEADER",
    removals: [
      { edits: [inProtocol('stage === "promised" || ')], check: TWO_REQUESTS, fails: "NoSurprise" },
      { edits: [inStar('["ACKEPOCH", "ACKLD"]', '["ACKLD"]')], check: STAR, fails: "COMMIT" },
    ],
  },
  {
    place: "phase 3",
    guard: "a late follower delivers only committed transactions",
    removals: [
      {
        edits: [inProtocol("lastZxid(me.history.take(me.delivered))", "lastZxid(me.history)")],
        check: DEFAULT,
        fails: "CommittedStable",
      },
      {
        edits: [inStar("deliveredBy(leader).last(0)", "leader.history.last(0)")],
        check: STAR,
        fails: "TotalOrderAndAgreement",
      },
    ],
  },
];
