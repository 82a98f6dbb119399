// @ts-check
/** Correct changes of the one-file Raft and Zab. The gate must pass each one. To add a row, extend RAFT or ZAB. */
import { adding, combined, replacing, rowsOf } from "./edits.js";

/** @typedef {import("./edits.js").Change} Change */

const HEARTBEAT = '  | ({ type: "Heartbeat" } & Append)';

/** @type {(type: string) => Change} */
const addingMessage = (type) => replacing(HEARTBEAT, `${HEARTBEAT}\n  | ${type}`);

/** @type {(name: string) => Change} */
function addingBudget(name) {
  const parameter = `${name}: integer({ default: 1, max: 20, meaning: "${name}" }),`;
  return combined(
    replacing("restart: faultBudget(", `${parameter}\n    restart: faultBudget(`),
    replacing("const restarts =", `const ${name} = m.budget("${name}", p.${name});\n    const restarts =`),
  );
}

export const BATCH = replacing(
  "me.nextIndex.get(j)! - 1, p.entriesMax)",
  "me.nextIndex.get(j)! - 1, me.log.size)",
);

/** A follower that refuses entries names the index from which the leader should send. */
export const BACKTRACK = combined(
  replacing("success: boolean; matchIndex: number }", "success: boolean; matchIndex: number; hint: number }"),
  replacing(
    "const result = { success:",
    `const conflict = prevLogIndex > me.log.size ? me.log.size : me.log.indexOf(termAt(me.log, prevLogIndex)!);
      const result = { hint: next === null ? conflict + 1 : 0, success:`,
  ),
  replacing("Math.max(match + 1, me.nextIndex.get(j)! - 1)", "Math.max(match + 1, message.hint)"),
);

const ADOPT_TERM = "if (term > me.currentTerm) return s.set(server, i, withTerm(me, term));";

/** A server answers refused votes and stale requests, as in the paper. */
const REJECT = combined(
  replacing('{ type: "RequestVoteResponse" }', '{ type: "RequestVoteResponse"; granted: boolean }'),
  replacing(
    "!isUpToDate) return s.set(server, i, me);",
    `!isUpToDate)
        return s
          .set(server, i, me)
          .send(net, { type: "RequestVoteResponse", from: i, to: from, term: me.currentTerm, granted: false });`,
  ),
  replacing("from: i, to: from, term }", "from: i, to: from, term, granted: true }"),
  replacing("(s, { from, to: i, term })", "(s, { from, to: i, term, granted })"),
  replacing(
    'if (me.role !== "candidate" ||',
    `${ADOPT_TERM}\n      if (!granted || me.role !== "candidate" ||`,
  ),
  replacing(
    "entries } = message;\n      if (term < s.get(server, i).currentTerm) return s;",
    `entries } = message;
      const refusal = { from: i, to: from, term: s.get(server, i).currentTerm, success: false, matchIndex: 0 };
      if (term < refusal.term) return s.send(net, { type: "AppendEntriesResponse", ...refusal });`,
  ),
  replacing('if (me.role !== "leader" || term', `${ADOPT_TERM}\n      if (me.role !== "leader" || term`),
);

/** A PreVote has the term that its sender wants, as in etcd. */
export const PRE_VOTE = combined(
  replacing('"follower" | "candidate"', '"follower" | "precandidate" | "candidate"'),
  addingMessage('{ type: "PreVoteResponse" }'),
  addingMessage('{ type: "PreVote"; lastLogIndex: number; lastLogTerm: number }'),
  replacing(
    "const term = me.currentTerm + 1;",
    `const request = { from: i, term: me.currentTerm + 1, lastLogIndex: me.log.size, lastLogTerm: me.log.last(0) };
      return s
        .spend(elections)
        .set(server, i, me.merge({ role: "precandidate", votesGranted: Set([i]) }))
        .send(net, nodes.others(i).map((to): Message => ({ type: "PreVote", to, ...request })));
    });

    m.receive("HandlePreVote", net, "PreVote", (s, { from, to: i, term, lastLogIndex, lastLogTerm }) => {
      const { log, currentTerm } = s.get(server, i);
      const isFresh = lastLogTerm > log.last(0) || (lastLogTerm === log.last(0) && lastLogIndex >= log.size);
      return term > currentTerm && isFresh ? s.send(net, { type: "PreVoteResponse", from: i, to: from, term }) : s;
    });

    m.receive("HandlePreVoteResponse", net, "PreVoteResponse", (s, { from, to: i, term }) => {
      const me = s.get(server, i);
      if (me.role !== "precandidate" || term !== me.currentTerm + 1) return s;
      const next = me.set("votesGranted", me.votesGranted.add(from));
      return next.votesGranted.size < nodes.majority ? s.set(server, i, next) : campaign(s, i, next);
    });

    function campaign(s: State, i: Node, me: Server): State {
      const term = me.currentTerm + 1;`,
  ),
  replacing(
    "s.spend(elections).send(net, messages), i, next);\n    });",
    "s.send(net, messages), i, next);\n    }",
  ),
);

const TRANSFER = combined(
  PRE_VOTE,
  addingBudget("transfers"),
  addingMessage('{ type: "TimeoutNow" }'),
  adding(`m.action("Transfer", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || i === j || me.matchIndex.get(j) !== me.log.size) return;
      return s.spend(transfers).send(net, { type: "TimeoutNow", from: i, to: j, term: me.currentTerm });
    });

    m.receive("HandleTimeoutNow", net, "TimeoutNow", (s, { to: i, term }) => {
      const me = s.get(server, i);
      return term < me.currentTerm ? s : campaign(s, i, withTerm(me, term));
    });`),
);

export const STEP_DOWN = adding(`m.action("StepDown", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.role === "leader" && s.set(server, i, me.merge(FOLLOWER));
    });`);

/** Without the budget, the model would be infinite. */
const RETRY = combined(
  addingBudget("retries"),
  adding(`m.action("Retry", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (!me.awaiting.has(j)) return;
      return commitAndSend(s.spend(retries), i, me.set("awaiting", me.awaiting.delete(j)));
    });`),
);

/** Properties that a user may write first, with their own fairness and outside the parameter `progress`. */
const RAFT_PROPERTIES = adding(`m.fair("weak", ["Timeout", "HandleRequestVote", "HandleRequestVoteResponse"]);
    m.fair("weak", ["HandleAppendEntries", "HandleAppendEntriesResponse", "HandleHeartbeat"]);
    m.infinitelyOften("HasLeader", (s) => nodes.some((i) => s.get(server, i).role === "leader"));
    m.infinitelyOften("FollowersCatchUp", { i: nodes }, (s, { i }) => {
      const { role, log } = s.get(server, i);
      return role !== "leader" || nodes.every((j) => isPrefix(log, s.get(server, j).log));
    });
    m.invariant("CommittedOnMajority", (s) =>
      s.get(committed).every(
        ({ index, term }) => nodes.count((j) => termAt(s.get(server, j).log, index) === term) >= nodes.majority,
      ),
    );`);

const ZAB_PROPERTIES =
  adding(`m.fair("weak", ["GiveUp", "CEPOCH", "NEWEPOCH", "ACKEPOCH", "NEWLEADER", "ACKLD"]);
    m.fair("weak", ["COMMITLD", "PROPOSE", "ACK", "COMMIT"]);
    m.fair("strong", "Join");
    m.infinitelyOften("JoinerServes", { j: nodes }, (s, { j }) => {
      const i = s.get(oracle);
      return i === null || s.get(server, i).phase !== "broadcast" || s.get(server, j).phase === "broadcast";
    });
    m.infinitelyOften("LeaderDelivers", { i: nodes }, (s, { i }) => {
      const { role, phase, delivered, history } = s.get(server, i);
      return role !== "leading" || phase !== "broadcast" || delivered === history.size;
    });`);

/** @type {Record<string, Change>} */
const RAFT = {
  unchanged: { edits: [] },
  noop: replacing('role: "leader",\n', 'role: "leader",\n        log: me.log.push(me.currentTerm),\n'),
  batch: BATCH,
  backtrack: BACKTRACK,
  reject: REJECT,
  prevote: PRE_VOTE,
  transfer: TRANSFER,
  stepdown: STEP_DOWN,
  retry: RETRY,
  "own-properties": { ...RAFT_PROPERTIES, needAllServers: ["FollowersCatchUp"] },
};

/** @type {Record<string, Change>} */
const ZAB = {
  unchanged: { edits: [] },
  "own-properties": { ...ZAB_PROPERTIES, needAllServers: ["JoinerServes", "LeaderDelivers"] },
};

export const CORRECT_CHANGES = rowsOf({ raft: RAFT, zab: ZAB }, { isCorrect: true });
