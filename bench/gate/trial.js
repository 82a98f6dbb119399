// @ts-check
/**
 * Held-out rows of bench/gate.js. A model wrote them all from the specs and the manual, before it ran any of them.
 * Never tune the checks of `dscheck init` on these rows.
 */
import { adding, after, combined, heldOut, raftField, replacing, rowsOf } from "./edits.js";

/** @typedef {import("./edits.js").Change} Change */

/** @type {(action: string) => Change} */
const fairInRaft = (action) => replacing(`["Stabilize", "Timeout"]`, `["Stabilize", "Timeout", "${action}"]`);

// --- correct changes ---

/** A server keeps the name of its leader, to redirect clients. A new invariant checks the name. */
const leaderHint = combined(
  raftField("leaderId", "Node | null", "null"),
  replacing("votesGranted: Set([i]) }", "votesGranted: Set([i]), leaderId: null }"),
  after("const leader = me.merge({", "leaderId: i,"),
  replacing("term).merge(FOLLOWER)", "term).merge({ ...FOLLOWER, leaderId: message.from })"),
  adding(`m.invariant("HintsAgree", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [one, other] = [s.get(server, i), s.get(server, j)];
      if (one.currentTerm !== other.currentTerm || one.leaderId === null || other.leaderId === null) return true;
      return one.leaderId === other.leaderId;
    });`),
);

/** A server applies committed entries in steps of their own. A new liveness property checks that it does. */
const applyLoop = combined(
  replacing("{ commitIndex: number }", "{ commitIndex: number; lastApplied: number }"),
  replacing("commitIndex: 0, ...FOLLOWER", "commitIndex: 0, lastApplied: 0, ...FOLLOWER"),
  adding(`m.action("Apply", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.lastApplied < me.commitIndex && s.set(server, i, me.set("lastApplied", me.lastApplied + 1));
    });
    m.infinitelyOften("CommitApplied", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.lastApplied === me.commitIndex;
    });`),
  fairInRaft("Apply"),
);

/** A candidate becomes a follower once a majority has refused its request. */
const concede = combined(
  raftField("votesRefused", "Set<Node>", "Set()"),
  after(`| { type: "RequestVoteResponse" }`, `| { type: "VoteRefused" }`),
  replacing("votesGranted: Set([i]) }", "votesGranted: Set([i]), votesRefused: Set() }"),
  after("const leader = me.merge({", "votesRefused: Set(),"),
  replacing(
    "if (term < me.currentTerm || !mayVoteFor(me, from) || !isUpToDate) return s.set(server, i, me);",
    `if (term < me.currentTerm) return s;
      if (!mayVoteFor(me, from) || !isUpToDate)
        return s.set(server, i, me).send(net, { type: "VoteRefused", from: i, to: from, term });`,
  ),
  adding(`m.receive("HandleVoteRefused", net, "VoteRefused", (s, { from, to: i, term }) => {
      const me = s.get(server, i);
      if (me.role !== "candidate" || term !== me.currentTerm) return s;
      const votesRefused = me.votesRefused.add(from);
      return s.set(server, i, me.merge(votesRefused.size < nodes.majority ? { votesRefused } : FOLLOWER));
    });`),
);

/** A leader replicates while it writes (Ongaro's thesis, 10.2.1). It finishes its writes before it steps down. */
const parallelWrite = combined(
  raftField("unwritten", "number", "0"),
  replacing(
    `me.set("log", me.log.push(me.currentTerm))`,
    "me.merge({ log: me.log.push(me.currentTerm), unwritten: me.unwritten + 1 })",
  ),
  replacing(
    "j === i || me.matchIndex.get(j)! >= index",
    "(j === i ? me.log.size - me.unwritten : me.matchIndex.get(j)!) >= index",
  ),
  replacing("log: me.log });", "log: me.log.take(me.log.size - me.unwritten) });"),
  adding(`m.action("Flush", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.unwritten > 0 && commitAndSend(s, i, me.set("unwritten", 0));
    });`),
  fairInRaft("Flush"),
);

/** A late follower gets only the part of the history that differs from its own. */
const diffSync = combined(
  replacing(`"NEWLEADER"; epoch: number;`, `"NEWLEADER"; epoch: number; keep: number;`),
  replacing("...newLeader(me),", "...newLeader(me, offer.history),"),
  replacing(
    "history }: Server): Body {",
    `history }: Server, theirs: History = List()): Body {
      const keep = history.takeWhile((zxid, at) => theirs.get(at) === zxid).size;`,
  ),
  replacing("epoch: currentEpoch, history };", "epoch: currentEpoch, keep, history: history.skip(keep) };"),
  replacing("to: j, epoch, history }) => {", "to: j, epoch, keep, history: suffix }) => {"),
  after(
    "if (epoch !== me.acceptedEpoch) return leave(s, i, j);",
    "const history = me.history.take(keep).concat(suffix);",
  ),
);

/** A follower forwards a client's request to its leader. */
const forwarding = combined(
  after("type Body =", `| { type: "REQUEST" }`),
  adding(`m.action("Forward", { j: nodes }, (s, { j }) => {
      const { leader, phase } = s.get(server, j);
      if (leader === null || phase !== "broadcast") return;
      return s.spend(requests).send(net, { type: "REQUEST", from: j, to: leader });
    });
    m.receive("REQUEST", net, "REQUEST", (s, { to: i }) => {
      const me = s.get(server, i);
      const zxid = nextZxid(me.history.last(0), me.currentEpoch);
      const next = s.set(server, i, me.set("history", me.history.push(zxid)));
      return commitAcknowledged(broadcast(next, i, ["ACKEPOCH", "ACKLD"], { type: "PROPOSE", zxid }), i);
    });`),
);

const CORRECT = {
  raft: {
    "leader-hint": leaderHint,
    "apply-loop": { ...applyLoop, needAllServers: ["CommitApplied"] },
    concede,
    "parallel-write": parallelWrite,
  },
  zab: { "diff-sync": diffSync, forwarding },
};

// --- mistakes ---

const SAFETY_MISTAKES = {
  raft: {
    "current-term-as-log-term": replacing("lastLogTerm: me.log.last(0)", "lastLogTerm: me.currentTerm"),
    "commits-on-rejection": replacing(
      ".set(server, i, next ?? me)",
      `.set(server, i, next ?? me.set("commitIndex", Math.max(me.commitIndex, Math.min(message.leaderCommit, me.log.size))))`,
    ),
    // The upper median is wrong only for an even number of servers.
    "commits-upper-median": replacing(
      "nodes.count((j) => j === i || me.matchIndex.get(j)! >= index) >= nodes.majority",
      "me.matchIndex.toList().push(me.log.size).sort().get(Math.floor(nodes.size / 2))! >= index",
    ),
  },
  zab: {
    "epoch-before-history": replacing(
      "{ acceptedEpoch: epoch, phase:",
      "{ acceptedEpoch: epoch, currentEpoch: epoch, phase:",
    ),
    "late-ack-covers-all": replacing("positionOf(before.history, zxid)", "before.history.size"),
  },
};

const PROGRESS_MISTAKES = {
  raft: {
    "waits-after-rejection": replacing(
      "awaiting: me.awaiting.delete(j)",
      "awaiting: success ? me.awaiting.delete(j) : me.awaiting",
    ),
    "no-ack-without-change": after(
      "const next = accept(me, message);",
      "if (next !== null && next.log.equals(me.log)) return s.set(server, i, next);",
    ),
    "candidate-ignores-leader": after(
      "if (term < s.get(server, i).currentTerm) return s;",
      `if (withTerm(s.get(server, i), term).role === "candidate") return s;`,
    ),
  },
  zab: {
    "join-lost-during-sync": after(
      `const me = withProgress(s.get(server, i), j, "CEPOCH");`,
      `if (me.phase === "synchronization") return s.set(server, i, me);`,
    ),
    "one-commit-per-ack": replacing(
      `commitAcknowledged(broadcast(next, i, ["ACKLD"], { type: "COMMIT", zxid }), i)`,
      `broadcast(next, i, ["ACKLD"], { type: "COMMIT", zxid })`,
    ),
  },
};

export const TRIAL = [
  ...rowsOf(CORRECT, { isCorrect: true }),
  ...rowsOf(SAFETY_MISTAKES, { isCorrect: false }),
  ...rowsOf(PROGRESS_MISTAKES, { isCorrect: false }),
].map((row) => ({ ...row, ...heldOut(row) }));
