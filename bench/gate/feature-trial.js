// @ts-check
/**
 * Held-out features, each with two mistakes. A model wrote and labelled them all before it ran any of them.
 * Never tune the walks or the checks of `dscheck init` on these rows.
 */
import { adding, after, combined, heldOut, raftField, replacing, rowsOf } from "./edits.js";

/**
 * A leader answers a read without a log entry, once a majority has confirmed its term (Ongaro's thesis, 6.4).
 * Only the invariant reads `readMustSee`, the highest commit index of any server when the read began.
 */
const READ_INDEX = combined(
  raftField("readId", "number", "0"),
  raftField("readIndex", "number", "0"),
  raftField("readMustSee", "number", "0"),
  raftField("confirmedBy", "Set<Node>", "Set()"),
  after(
    `| { type: "RequestVoteResponse" }`,
    `| { type: "Confirm"; readId: number } | { type: "Confirmed"; readId: number }`,
  ),
  adding(`m.action("Read", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      if (termAt(me.log, me.commitIndex) !== me.currentTerm) return;
      const readId = me.readId + 1;
      const readMustSee = nodes.reduce((highest, j) => Math.max(highest, s.get(server, j).commitIndex), 0);
      return s
        .spend(requests)
        .set(server, i, me.merge({ readId, readIndex: me.commitIndex, readMustSee, confirmedBy: Set([i]) }))
        .send(net, nodes.others(i).map((to): Message => ({ type: "Confirm", from: i, to, term: me.currentTerm, readId })));
    });
    m.receive("HandleConfirm", net, "Confirm", (s, { from, to: i, term, readId }) => {
      const me = withTerm(s.get(server, i), term);
      if (term < me.currentTerm) return s;
      return s.set(server, i, me).send(net, { type: "Confirmed", from: i, to: from, term, readId });
    });
    m.receive("HandleConfirmed", net, "Confirmed", (s, message) => {
      const me = s.get(server, message.to);
      if (me.role !== "leader" || message.term !== me.currentTerm || message.readId !== me.readId) return s;
      return s.set(server, message.to, me.set("confirmedBy", me.confirmedBy.add(message.from)));
    });
    m.invariant("ReadIsFresh", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.confirmedBy.size < nodes.majority || me.readIndex >= me.readMustSee;
    });`),
);

const SHARED_PREFIX = "termAt(me.log, lastLogIndex) === lastLogTerm ? lastLogIndex : 0";

/** A vote names the voter's last entry. If the new leader has that entry, it need not search for the end of that log. */
const VOTE_POSITION = combined(
  replacing(
    `{ type: "RequestVoteResponse" }`,
    `{ type: "RequestVoteResponse"; lastLogIndex: number; lastLogTerm: number }`,
  ),
  replacing(
    "from: i, to: from, term }",
    "from: i, to: from, term, lastLogIndex: me.log.size, lastLogTerm: lastTerm }",
  ),
  replacing("(s, { from, to: i, term })", "(s, { from, to: i, term, lastLogIndex, lastLogTerm })"),
  replacing("votesGranted: Set([i]) }", "votesGranted: Set([i]), matchIndex: Map() }"),
  replacing(
    `return countVotes(s, i, me.set("votesGranted", me.votesGranted.add(from)));`,
    `const matchIndex = me.matchIndex.set(from, ${SHARED_PREFIX});
      return countVotes(s, i, me.merge({ matchIndex, votesGranted: me.votesGranted.add(from) }));`,
  ),
  replacing("toMap(() => me.log.size + 1)", "toMap((j) => (me.matchIndex.get(j) || me.log.size) + 1)"),
  replacing(
    "matchIndex: nodes.others(i).toMap(() => 0)",
    "matchIndex: nodes.others(i).toMap((j) => me.matchIndex.get(j, 0))",
  ),
);

/** A leader announces commits in the background. One COMMIT covers all transactions up to its zxid. */
const LAZY_COMMIT = combined(
  after("interface RoleState {", "hasNews: boolean;"),
  after("const LOOKING: RoleState = {", "hasNews: false,"),
  replacing(
    `broadcast(next, i, ["ACKLD"], { type: "COMMIT", zxid })`,
    `next.update(server, i, (me) => me.set("hasNews", true))`,
  ),
  replacing(`assert(zxid === me.history.get(me.delivered), "a commit arrives out of order");`, ""),
  replacing(`"delivered", me.delivered + 1`, `"delivered", positionOf(me.history, zxid)`),
  adding(`m.action("Announce", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (!me.hasNews) return;
      const announced = deliveredBy(me).last(0);
      return broadcast(s.set(server, i, me.set("hasNews", false)), i, ["ACKLD"], { type: "COMMIT", zxid: announced });
    });`),
  replacing(`"Lead", "Join",`, `"Lead", "Join", "Announce",`),
);

const CORRECT = {
  raft: { "read-index": READ_INDEX, "vote-position": VOTE_POSITION },
  zab: { "lazy-commit": LAZY_COMMIT },
};

const MISTAKES = {
  raft: {
    // Safety: a new leader reads before it knows the commits of earlier terms.
    "read-before-commit": combined(
      READ_INDEX,
      replacing("if (termAt(me.log, me.commitIndex) !== me.currentTerm) return;", ""),
    ),
    // Safety: the late confirmation of an earlier read lets a deposed leader answer.
    "read-reuses-confirmation": combined(READ_INDEX, replacing(" || message.readId !== me.readId", "")),
    // Safety: a voter's longer log of an earlier term counts as acknowledgements.
    "position-beyond-log": combined(
      VOTE_POSITION,
      replacing("termAt(me.log, lastLogIndex) ===", "(termAt(me.log, lastLogIndex) ?? lastLogTerm) ==="),
    ),
    // Progress: the leader never repairs a voter's conflicting entry.
    "position-without-term": combined(
      VOTE_POSITION,
      replacing(SHARED_PREFIX, "Math.min(lastLogIndex, me.log.size)"),
    ),
  },
  zab: {
    // Safety: the announcement covers proposals that have no quorum yet.
    "announces-proposals": combined(
      LAZY_COMMIT,
      replacing("announced = deliveredBy(me)", "announced = me.history"),
    ),
    // Progress: the reply to a late follower counts as the announcement to all.
    "sync-clears-news": combined(
      LAZY_COMMIT,
      replacing(
        "s.set(server, i, me).send(net, reply)",
        `s.set(server, i, me.set("hasNews", false)).send(net, reply)`,
      ),
    ),
  },
};

export const FEATURE_TRIAL = [
  ...rowsOf(CORRECT, { isCorrect: true }),
  ...rowsOf(MISTAKES, { isCorrect: false }),
].map((row) => ({ ...row, ...heldOut(row) }));
