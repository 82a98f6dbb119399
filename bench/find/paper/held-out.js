// @ts-check
/**
 * Mistakes in the specs of examples/paper that were chosen without running any search. A model wrote them, each with a
 * scenario in scenarios/ that shows the violation. Never tune the bug finder on them.
 */

/** @type {import("./mistakes.js").Mistake[]} */
export const HELD_OUT = [
  {
    name: "raft-blind-1",
    spec: "raft",
    says: "A follower cuts its log after the previous index on every Append, even if no entry conflicts.",
    edits: [["withEntries(me.log, prevLogIndex, entries);", "me.log.take(prevLogIndex).concat(entries);"]],
    size: { nodes: 3, maxTerm: 2, requests: 1 },
    property: "LeaderCompleteness",
    steps: 13,
  },
  {
    name: "raft-blind-2",
    spec: "raft",
    says: "A voter accepts a log that is at least as long as its own, even if its last term is earlier.",
    edits: [["(lastLogTerm === lastTerm && lastLogIndex >= me.log.size)", "lastLogIndex >= me.log.size"]],
    size: { nodes: 3, maxTerm: 3, requests: 2 },
    property: "LeaderCompleteness",
    steps: 16,
  },
  {
    name: "raft-blind-3",
    spec: "raft",
    says: "A candidate that starts another election keeps the votes of its earlier one.",
    edits: [["votes: Set([i])", "votes: me.votes.add(i)"]],
    size: { nodes: 5, maxTerm: 2, requests: 0 },
    property: "ElectionSafety",
    steps: 11,
  },
  {
    name: "raft-blind-4",
    spec: "raft",
    says: "A follower checks that it has an entry at the previous index, but not the term of that entry.",
    edits: [["termAt(me.log, prevLogIndex) !== prevLogTerm", "prevLogIndex > me.log.size"]],
    size: { nodes: 3, maxTerm: 3, requests: 3 },
    property: "LogMatching",
    steps: 16,
  },
  {
    name: "zab-blind-1",
    spec: "zab",
    says: "A leader sends a late follower only the delivered transactions, and not the pending proposals.",
    edits: [["...head, history: me.history", "...head, history: deliveredBy(me)"]],
    size: { nodes: 3, maxEpoch: 1, requests: 2 },
    property: "HistoriesOfAnEpochAgree",
    steps: 14,
  },
  {
    name: "zab-blind-2",
    spec: "zab",
    says: "A leader ranks the offers by their last zxid first, and by their current epoch only in a tie.",
    edits: [
      [
        "one.currentEpoch - other.currentEpoch || compareLastZxids(one, other)",
        "compareLastZxids(one, other) || one.currentEpoch - other.currentEpoch",
      ],
    ],
    size: { nodes: 3, maxEpoch: 3, requests: 2 },
    property: "PrimaryIntegrity",
    steps: 26,
  },
  {
    name: "zab-blind-3",
    spec: "zab",
    says: "To commit its initial history, a leader counts its connected followers, and not their ACKLDs.",
    edits: [["isQuorum(me.acked.size)", "isQuorum(me.followers.size)"]],
    size: { nodes: 5, maxEpoch: 2, requests: 1 },
    property: "DeliveredOnQuorum",
    steps: 24,
  },
  {
    name: "zab-blind-4",
    spec: "zab",
    says: "A server that restarts recovers only the delivered part of its history.",
    edits: [
      [
        'persistent: ["acceptedEpoch", "currentEpoch", "history"],',
        "persistent: (me: Server) => looking(me).merge({ history: deliveredBy(me), delivered: 0 }),",
      ],
    ],
    faults: "restart=1",
    size: { nodes: 3, maxEpoch: 1, requests: 1 },
    property: "DeliveredOnQuorum",
    steps: 12,
  },
  {
    name: "vr-blind-1",
    spec: "vr",
    says: "A replica that is in a view change accepts the StartView of an earlier view.",
    edits: [
      [
        'view < me.view || (view === me.view && me.status === "normal")',
        'view <= me.view && me.status === "normal"',
      ],
    ],
    size: { nodes: 3, maxView: 2, requests: 1 },
    property: "CommittedSurvives",
    steps: 14,
  },
  {
    name: "vr-blind-2",
    spec: "vr",
    says: "A new primary treats the whole log that it selects as committed.",
    edits: [["Math.max(me.commit, ...all.map((one) => one.commit))", "Math.max(me.commit, log.size)"]],
    size: { nodes: 3, maxView: 3, requests: 1 },
    property: "CommittedSurvives",
    steps: 16,
  },
  {
    name: "vr-blind-3",
    spec: "vr",
    says: "A replica that moves on to a later view change keeps the offers of the unfinished one.",
    edits: [
      [
        'status: "view-change", lastNormal, log, commit }',
        'status: "view-change", lastNormal, log, commit, offers: me.offers }',
      ],
    ],
    size: { nodes: 3, maxView: 4, requests: 1 },
    property: "CommittedSurvives",
    steps: 16,
  },
  {
    name: "vr-blind-4",
    spec: "vr",
    says: "A primary counts every backup that has answered in the view, whichever operation it acknowledged.",
    edits: [["acked.count((known) => known >= op) >= f", "acked.size >= f"]],
    size: { nodes: 5, maxView: 1, requests: 2 },
    property: "CommittedSurvives",
    steps: 17,
  },
  {
    name: "paxos-blind-1",
    spec: "paxos",
    says: "An acceptor that accepts a proposal of a higher ballot does not raise its promise to that ballot.",
    edits: [["const me = withBallot(s.get(server, i), ballot);", "const me = s.get(server, i);"]],
    size: { nodes: 3, ballots: 3, slots: 1 },
    property: "Agreement",
    steps: 21,
  },
  {
    name: "paxos-blind-2",
    spec: "paxos",
    says: "A server does not keep its promised ballot over a restart.",
    edits: [['["promised", "accepted", "decided"]', '["accepted", "decided"]']],
    faults: "restart=1",
    size: { nodes: 3, ballots: 2, slots: 1 },
    property: "Agreement",
    steps: 17,
  },
  {
    name: "paxos-blind-3",
    spec: "paxos",
    says: "A proposer compares a reported proposal with the one it accepted itself, not with the highest so far.",
    edits: [
      ["(known: Proposal, reported: Proposal)", "(known: Proposal, reported: Proposal, slot: Slot)"],
      ["reported.ballot > known.ballot", "reported.ballot > (me.accepted.get(slot)?.ballot ?? 0)"],
    ],
    size: { nodes: 5, ballots: 3, slots: 1 },
    property: "Agreement",
    steps: 31,
  },
  {
    name: "paxos-blind-4",
    spec: "paxos",
    says: "An acceptor reports its proposals with the ballot it last promised, not the one it accepted them in.",
    edits: [
      ["ballot, accepted: me.accepted }", "ballot, accepted }"],
      [
        "if (ballot <= me.promised) return s;",
        "if (ballot <= me.promised) return s;\n" +
          "      const accepted = me.accepted.map(({ command }) => value({ ballot: me.promised, command }));",
      ],
    ],
    size: { nodes: 3, ballots: 4, slots: 1 },
    property: "Agreement",
    steps: 22,
  },
];
