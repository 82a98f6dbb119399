// @ts-check
/** Mistakes in the one-file Raft and Zab. The gate must fail each one with a trace. To add a row, extend a table below. */
import { BACKTRACK, BATCH, PRE_VOTE, STEP_DOWN } from "./correct-changes.js";
import { combined, perhapsHarmless, replacing, rowsOf } from "./edits.js";

/** @typedef {import("./edits.js").Change} Change */

const UP_TO_DATE = "lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= me.log.size)";
const CONSISTENCY_CHECK = "termAt(me.log, prevLogIndex) !== prevLogTerm";
const OWN_TERM = "term === me.currentTerm && isOnMajority";
const LATER_ZXID = "one.history.last(0) > other.history.last(0)";
const IN_SAME_EPOCH = ` || (one.epoch === other.epoch && ${LATER_ZXID})`;
const MORE_RECENT = `one.epoch > other.epoch${IN_SAME_EPOCH}`;
const AFTER_RESTART = "...LOOKING, delivered: 0";

/** @type {Record<string, Change>} */
const RAFT = {
  "no-log-check": replacing(" || !isUpToDate", ""),
  "longer-log-wins": replacing(UP_TO_DATE, "lastLogIndex >= me.log.size"),
  "last-term-only": replacing(UP_TO_DATE, "lastLogTerm >= lastTerm"),
  "term-or-length": replacing(UP_TO_DATE, "lastLogTerm > lastTerm || lastLogIndex >= me.log.size"),
  "votes-twice": replacing("me.votedFor === null || me.votedFor === candidate", "true"),
  "no-self-vote": replacing("votedFor: i, votesGranted", "votedFor: null, votesGranted"),
  "stale-vote": replacing('me.role !== "candidate" || term !== me.currentTerm', 'me.role !== "candidate"'),
  "vote-not-saved": replacing("votedFor: me.votedFor, ", ""),
  "term-not-saved": replacing("Server({ currentTerm: me.currentTerm, ", "Server({ "),
  "log-not-saved": replacing(", log: me.log });", " });"),
  "append-clears-vote": replacing("term).merge(FOLLOWER);", 'term).merge(FOLLOWER).set("votedFor", null);'),
  "keeps-old-votes": replacing("votesGranted: Set([i])", "votesGranted: me.votesGranted.add(i)"),
  "half-is-quorum": replacing("nodes.majority", "Math.ceil(nodes.size / 2)"),
  "figure-8": replacing(OWN_TERM, "isOnMajority"),
  "commit-on-one-ack": replacing(">= index) >= nodes.majority", ">= index) >= 2"),
  "no-prev-term": replacing(CONSISTENCY_CHECK, "me.log.size < prevLogIndex"),
  "always-truncates": replacing("hasEntries ? me.log : ", ""),
  "truncates-on-entries": replacing("hasEntries ? me.log : ", "entries.isEmpty() ? me.log : "),
  "never-truncates": replacing(
    "isPrefix(entries, me.log.skip(prevLogIndex))",
    "me.log.size >= prevLogIndex + entries.size",
  ),
  "commit-not-capped": {
    edits: [
      ["Math.min(leaderCommit, prevLogIndex + entries.size)", "leaderCommit"],
      ["Math.min(commitIndex, prevLogIndex + entries.size)", "commitIndex"],
    ],
  },
  "acks-log-length": replacing("0 : prevLogIndex + entries.size", "0 : next.log.size"),
  "stale-append": replacing("if (term < s.get(server, i).currentTerm) return s;", ""),
  "stale-ack": perhapsHarmless(
    replacing('me.role !== "leader" || term !== me.currentTerm', 'me.role !== "leader"'),
  ),
  "leader-stays": replacing("me.merge({ ...FOLLOWER, currentTerm: term", "me.merge({ currentTerm: term"),
  "match-from-own-log": replacing("get(j)!, matchIndex)", "get(j)!, success ? me.log.size : 0)"),
  "votes-in-old-term": replacing("term < me.currentTerm || !mayVoteFor", "!mayVoteFor"),
  "failure-acknowledged": replacing("matchIndex: next === null ? 0 : ", "matchIndex: "),
  "gap-accepted": replacing(CONSISTENCY_CHECK, `prevLogIndex <= me.log.size && ${CONSISTENCY_CHECK}`),
  "index-before-term": replacing(
    UP_TO_DATE,
    "lastLogIndex > me.log.size || (lastLogIndex === me.log.size && lastLogTerm >= lastTerm)",
  ),
  "own-term-anywhere": replacing(OWN_TERM, "me.log.last(0) === me.currentTerm && isOnMajority"),
  "uncommitted-not-saved": replacing(", log: me.log });", ", log: me.log.take(me.commitIndex) });"),
  "batch-first-only": combined(BATCH, replacing("isPrefix(entries, ", "isPrefix(entries.take(1), ")),
  "stepdown-clears-vote": combined(
    STEP_DOWN,
    replacing("i, me.merge(FOLLOWER)", 'i, me.merge(FOLLOWER).set("votedFor", null)'),
  ),
  "prevote-counts": combined(
    PRE_VOTE,
    replacing(
      'if (me.role !== "precandidate" ||',
      `if (me.role === "candidate" && term === me.currentTerm)
        return countVotes(s, i, me.set("votesGranted", me.votesGranted.add(from)));
      if (me.role !== "precandidate" ||`,
    ),
  ),
  "prevote-replaces-log-check": combined(PRE_VOTE, replacing(" || !isUpToDate", "")),
  "votes-as-counter": combined(
    replacing("commitSent: Map<Node, number>;", "commitSent: Map<Node, number>;\n  votes: number;"),
    replacing("commitSent: Map(),", "commitSent: Map(),\n  votes: 0,"),
    replacing("votesGranted: Set([i])", "votes: 1"),
    replacing('me.set("votesGranted", me.votesGranted.add(from))', 'me.set("votes", me.votes + 1)'),
    replacing("me.votesGranted.size <", "me.votes <"),
  ),
};

/** @type {Record<string, Change>} */
const ZAB = {
  "keeps-own-history": replacing("history: bestOffer.history, ", ""),
  "zxid-only": replacing(MORE_RECENT, LATER_ZXID),
  "epoch-only": replacing(IN_SAME_EPOCH, ""),
  "longest-history": replacing(MORE_RECENT, "one.history.size > other.history.size"),
  "repeated-promise": perhapsHarmless(replacing("if (!isNewPromise) return s.set(server, i, me);", "")),
  "accepts-old-epoch": replacing("if (epoch < me.acceptedEpoch) return leave(s, i, j);", ""),
  "promise-not-saved": replacing(AFTER_RESTART, `${AFTER_RESTART}, acceptedEpoch: me.currentEpoch`),
  "epoch-not-saved": replacing(AFTER_RESTART, `${AFTER_RESTART}, currentEpoch: 0`),
  "no-truncation": replacing(
    "currentEpoch: epoch, history }",
    "currentEpoch: epoch, history: me.history.concat(history.skip(me.history.size)) }",
  ),
  "skips-syncing-follower": replacing('["ACKEPOCH", "ACKLD"]', '["ACKLD"]'),
  "minority-quorum": replacing("nodes.majority", "Math.floor(nodes.size / 2)"),
  "commit-by-minority": replacing(
    "!isQuorum(acked.count((position) => position > delivered))",
    "acked.count((position) => position > delivered) + 1 < Math.floor(nodes.size / 2)",
  ),
  "late-commits-all": replacing("deliveredBy(me).last(0) }", "me.history.last(0) }"),
  "half-is-quorum": replacing("nodes.majority", "Math.ceil(nodes.size / 2)"),
  "epoch-not-adopted": replacing("me.merge({ currentEpoch: epoch, history })", "me.merge({ history })"),
  "established-on-one-ack": replacing(
    "if (!isQuorum(me.replied.size)) return s;",
    "if (me.replied.isEmpty()) return s;",
  ),
  "last-offer-wins": replacing("isMoreRecent(offer, me.bestOffer) ? offer : me.bestOffer", "offer"),
  "undelivered-not-saved": replacing(AFTER_RESTART, `${AFTER_RESTART}, history: deliveredBy(me)`),
  "own-epoch-ignored": replacing("highestEpoch: me.acceptedEpoch", "highestEpoch: 0"),
};

/** These mistakes only stop progress. @type {Record<string, Change>} */
const RAFT_PROGRESS = {
  "no-backoff": replacing("Math.max(match + 1, me.nextIndex.get(j)! - 1)", "me.nextIndex.get(j)!"),
  "vote-never-reset": replacing("currentTerm: term, votedFor: null }", "currentTerm: term }"),
  "candidate-never-retries": replacing(
    'if (me.role === "leader") return;',
    'if (me.role !== "follower") return;',
  ),
  "hint-skips-conflict": combined(
    BACKTRACK,
    replacing("conflict + 1", "Math.min(me.log.size, prevLogIndex) + 1"),
  ),
  // This hint is wrong only if the follower's log has diverged over two terms, which takes four elections.
  "hint-of-last-term": combined(
    BACKTRACK,
    replacing(
      "me.log.indexOf(termAt(me.log, prevLogIndex)!)",
      "Math.min(prevLogIndex, me.log.indexOf(me.log.last(0)))",
    ),
  ),
  "commit-announced-once": replacing(
    "index <= me.commitSent.get(j)!",
    "index === 0 || me.commitSent.get(j)! > 0",
  ),
  "commit-needs-all": replacing(">= index) >= nodes.majority", ">= index) >= nodes.size"),
};

/** @type {Record<string, Change>} */
const ZAB_PROGRESS = {
  "no-rejoin": replacing("epoch < me.acceptedEpoch", "epoch <= me.acceptedEpoch"),
  "late-ack-commits-nothing": replacing(
    "commitAcknowledged(s.set(server, i, me).send(net, reply), i)",
    "s.set(server, i, me).send(net, reply)",
  ),
  "quorum-without-leader": replacing("followerCount + 1 >=", "followerCount >="),
};

export const MISTAKES = rowsOf(
  { raft: { ...RAFT, ...RAFT_PROGRESS }, zab: { ...ZAB, ...ZAB_PROGRESS } },
  { isCorrect: false },
);
