/**
 * Mistakes in the specs of examples/paper. The other checks miss each one because of their sizes, faults or
 * properties.
 */
import { alsoInSearch, type Mistakes, missesGoal, stuck, unsafe } from "./mistake.ts";

const RAFT: Mistakes = {
  exhaustive: missesGoal("a leader accepts a request only into an empty log", [
    "      const entry = value(",
    "      if (me.log.size > 0) return;\n      const entry = value(",
  ]),
  bugs: unsafe("a follower stores only four entries, but acknowledges all", [
    "withEntries(me.log, prevLogIndex, entries)",
    "withEntries(me.log, prevLogIndex, entries).take(4)",
  ]),
  restarts: unsafe(
    "a log of three entries has an index, which a voter needs and a restart loses",
    ["    commitIndex: 0,", "    commitIndex: 0,\n    hasIndex: false,"],
    ['me.set("log", me.log.push(entry))', "me.merge({ log: me.log.push(entry), hasIndex: me.log.size > 1 })"],
    ["merge({ log, commitIndex })", "merge({ log, commitIndex, hasIndex: log.size > 2 })"],
    ["=== from && isUpToDate", "=== from && (isUpToDate || (me.log.size > 2 && !me.hasIndex))"],
  ),
  "exhaustive, five voters": unsafe(
    "a candidate counts votes without their senders",
    ["    votes: Set<Node>(),", "    votes: 0,"],
    ["votes: Set([i])", "votes: 1"],
    ["me.votes.add(from)", "me.votes + 1"],
    ["votes.size < nodes.majority", "votes < nodes.majority"],
    ["votes: Set(), nextIndex", "votes: 0, nextIndex"],
  ),
  progress: stuck("a leader does not go back after a refusal", [
    "me.nextIndex.get(from, 1) - 1);",
    "me.nextIndex.get(from, 1));",
  ]),
};

const ZAB: Mistakes = {
  exhaustive: missesGoal("a leader accepts a request only into an empty history", [
    "      const epoch = me.currentEpoch;",
    "      if (me.history.size > 0) return;\n      const epoch = me.currentEpoch;",
  ]),
  bugs: unsafe("a follower stores only four transactions, but acknowledges all", [
    '.set(server, j, me.set("history", me.history.push(transaction)))',
    '.set(server, j, me.set("history", me.history.push(transaction).take(4)))',
  ]),
  restarts: alsoInSearch(unsafe("a restart loses the promised epoch", ['["acceptedEpoch", ', "["])),
  progress: stuck("a late follower gets no COMMITLD", [
    'next.send(net, { type: "COMMITLD", from: i, to: j, count: me.delivered })',
    "next",
  ]),
};

const VR: Mistakes = {
  exhaustive: unsafe(
    "a new primary counts offers without their senders",
    ["    offers: Map", "    offerCount: 0,\n    offers: Map"],
    [
      'if (offers.size < f + 1) return s.set(replica, i, me.set("offers", offers));',
      "if (me.offerCount < f) return s.set(replica, i, me.merge({ offers, offerCount: me.offerCount + 1 }));",
    ],
  ),
  bugs: unsafe("two replicas are a quorum in any cluster", ["f = nodes.majority - 1", "f = 1"]),
  progress: alsoInSearch(
    stuck("a backup never ends its view change", [
      "Replica({ view, lastNormal: view, log, commit: Math.max(me.commit, commit) })",
      'me.merge({ view, lastNormal: view, log, commit: Math.max(me.commit, commit), status: "view-change" })',
    ]),
  ),
};

const PAXOS: Mistakes = {
  exhaustive: missesGoal("the first decision also fills a slot 0", [
    "me.decided.set(slot, ",
    "me.decided.set(0, 1).set(slot, ",
  ]),
  "two-slots": missesGoal("a proposer gives up when it reaches a later slot", [
    "      const ballot = me.promised;",
    "      if (slot > 1) return s.set(server, i, me.merge(IDLE));\n      const ballot = me.promised;",
  ]),
  "exhaustive, duplicates": unsafe(
    "a proposer counts acceptances without their senders",
    ["Map<Slot, Set<Node>>()", "Map<Slot, number>()"],
    ["me.acks.get(slot, Set<Node>()).add(from)", "me.acks.get(slot, 0) + 1"],
    ["acks.size <", "acks <"],
  ),
  bugs: unsafe("a server discards its decisions in the ninth ballot", [
    "{ ...IDLE, promised: ballot }",
    "{ ...IDLE, promised: ballot, decided: ballot < 90 ? me.decided : Map() }",
  ]),
  restarts: unsafe(
    "an acceptor reports the later slots from a cache, which a restart empties",
    ["{ promised: 0, ", "{ promised: 0, hasCache: false, "],
    ['me.set("accepted", ', 'me.set("hasCache", me.hasCache || slot > 1).set("accepted", '],
    ["accepted: me.accepted }", "accepted: me.accepted.filter((_, slot) => slot === 1 || me.hasCache) }"],
  ),
  progress: stuck("a proposer proposes for only one slot", ["me.proposed.has(slot)", "me.proposed.size > 0"]),
};

export const PAPER_MISTAKES = { "paper-raft": RAFT, "paper-zab": ZAB, "paper-vr": VR, "paper-paxos": PAXOS };
