/** Mistakes in the one-file Raft and Zab. */
import { disablesAction, type Mistakes, missesGoal, stuck, unsafe } from "./mistake.ts";

const COMMIT_QUORUM = ">= index) >= nodes.majority";
const REQUEST = 'return commitAndSend(s.spend(requests), i, me.set("log", me.log.push(me.currentTerm)));';

const RAFT: Mistakes = {
  basic: unsafe("a follower gives the entries of a batch the term of their message", [
    "me.log.take(prevLogIndex).concat(entries)",
    "me.log.take(prevLogIndex).concat(entries.size > 1 ? entries.map(() => me.currentTerm) : entries)",
  ]),
  restart: missesGoal("a leader accepts requests only in pairs", [
    REQUEST,
    `const log = me.log.push(me.currentTerm, me.currentTerm);
      return commitAndSend(s.spend(requests).spend(requests), i, me.set("log", log));`,
  ]),
  duplication: missesGoal("a leader drops a request once its log has the size of a batch", [
    REQUEST,
    `if (me.log.size >= p.entriesMax) return s.spend(requests);\n      ${REQUEST}`,
  ]),
  progress: stuck("the quorum of a commit is too large for five servers", [
    COMMIT_QUORUM,
    ">= index) >= 2 * (nodes.size - 2)",
  ]),
  "crash-progress": stuck("a commit needs all servers", [COMMIT_QUORUM, ">= index) >= nodes.size"]),
  walks: unsafe("two servers can commit in any cluster", [COMMIT_QUORUM, ">= index) >= 2"]),
  elections: unsafe(
    "a candidate counts a repeated vote twice",
    ["commitSent: Map<Node, number>;", "commitSent: Map<Node, number>;\n  votes: number;"],
    ["commitSent: Map(),", "commitSent: Map(),\n  votes: 0,"],
    ["votesGranted: Set([i])", "votes: 1"],
    ['me.set("votesGranted", me.votesGranted.add(from))', 'me.set("votes", me.votes + 1)'],
    ["me.votesGranted.size <", "me.votes <"],
  ),
  "diverged-logs": stuck("a leader sends only the first four entries", [
    "me.matchIndex.get(j)! >= me.log.size",
    "me.matchIndex.get(j)! >= Math.min(me.log.size, 4)",
  ]),
  "any-elections": unsafe(
    "the third restart of a leader loses its log",
    ["  log: Log;\n}", "  log: Log;\n  crashes: number;\n}"],
    ["log: List(), commitIndex: 0,", "log: List(), crashes: 0, commitIndex: 0,"],
    [
      "votedFor: me.votedFor, log: me.log });",
      `votedFor: me.votedFor, log: me.log, crashes: me.crashes })
        .update("crashes", (count) => (me.role === "leader" ? Math.min(count + 1, 2) : count))
        .update("log", (log) => (me.role === "leader" && me.crashes === 2 ? List() : log));`,
    ],
  ),
};

const ZAB: Mistakes = {
  basic: missesGoal("a leader accepts a request only into an empty history", [
    "const zxid = nextZxid(",
    "if (me.history.size > 0) return;\n      const zxid = nextZxid(",
  ]),
  restart: disablesAction("the guard of a restart is never true", [
    "if (next.equals(me) && !environment.isDown(s, node)",
    "if (!environment.isDown(s, node)",
  ]),
  progress: stuck("a leader commits only the first two transactions", [
    "if (zxid === undefined || ",
    "if (zxid === undefined || delivered >= 2 || ",
  ]),
  "crash-progress": stuck("a leader does not count itself", ["followerCount + 1 >=", "followerCount >="]),
  walks: unsafe("a leader commits after one acknowledgement in any cluster", [
    "!isQuorum(acked.count((position) => position > delivered))",
    "!acked.some((position) => position > delivered)",
  ]),
  promises: unsafe("a follower accepts an earlier epoch", [
    "if (epoch < me.acceptedEpoch) return leave(s, i, j);",
    "",
  ]),
};

export const PLAIN_MISTAKES = { raft: RAFT, zab: ZAB };
