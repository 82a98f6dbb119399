// @ts-check
/** Deep bugs in specs that follow a paper. The shares of the bug finder were tuned on them. */

/** @type {import("./mistakes.js").Mistake[]} */
export const TUNED = [
  {
    name: "paxos-same-command",
    spec: "paxos",
    says: "An acceptor that already has the command does not store the new ballot.",
    edits: [
      [
        '.set(server, i, me.set("accepted",',
        '.set(server, i, me.accepted.get(slot)?.command === command ? me : me.set("accepted",',
      ],
    ],
  },
  {
    name: "mypaxos-18",
    spec: "paxos",
    says: "A proposer counts a promise for one of its earlier ballots (luohaha/MyPaxos#18).",
    edits: [['default: "none"', 'default: "stale-promise"']],
  },
  {
    name: "raft-match-own-size",
    spec: "raft",
    says: "A follower acknowledges the size of its whole log.",
    edits: [["commitIndex }), true, match)", "commitIndex }), true, log.size)"]],
  },
  {
    name: "raft-vote-unsaved",
    spec: "raft",
    says: "A vote reaches the disk only if the term changes in the same step.",
    faults: "restart=1",
    steps: 12,
    edits: [
      ["votedFor: null as Node | null,", "votedFor: null as Node | null, unsavedVote: null as Node | null,"],
      ['votedFor: null, role: "follower"', 'votedFor: null, unsavedVote: null, role: "follower"'],
      ["votedFor: i,", "votedFor: i, unsavedVote: null,"],
      ["(me.votedFor ?? from)", "(me.votedFor ?? me.unsavedVote ?? from)"],
      [
        'me.set("votedFor", from)',
        'me.set(term > s.get(server, i).currentTerm ? "votedFor" : "unsavedVote", from)',
      ],
    ],
  },
  {
    name: "raft-kept-match",
    spec: "raft",
    says: "A leader that is elected again keeps the matchIndex of its earlier term.",
    steps: 37,
    edits: [["toMap(() => 0)", "toMap((j) => me.matchIndex.get(j, 0))"]],
  },
  {
    name: "raft-last-entry-term",
    spec: "raft",
    says: "The commit rule tests the term of the last entry, and not of the entry that it commits.",
    edits: [["termAt(me.log, index) === me.currentTerm", "termAt(me.log, me.log.size) === me.currentTerm"]],
  },
  {
    name: "raft-stale-ack",
    spec: "raft",
    says: "A leader counts an acknowledgement of an earlier term.",
    steps: 37,
    edits: [['me.role !== "leader" || term !== me.currentTerm', 'me.role !== "leader"']],
  },
  {
    name: "nebula-2483",
    spec: "raft",
    says: "A follower that cannot append rolls its log back to its commit index (vesoft-inc/nebula#2483).",
    edits: [
      [
        "return reply(follower, false, 0);",
        'return reply(prevLogIndex <= me.log.size ? follower.set("log", me.log.take(me.commitIndex)) : follower, false, 0);',
      ],
    ],
  },
  {
    name: "vr-stale-ok",
    spec: "vr",
    says: "A primary counts a PrepareOk of an earlier view.",
    steps: 31,
    edits: [['view !== me.view || me.status !== "normal"', "view > me.view || !isPrimary(i, me)"]],
  },
  {
    name: "zab-last-offer",
    spec: "zab",
    says: "The leader compares its history only with the offer that completes the quorum.",
    edits: [["offers.max(compareOffers)!", "offer"]],
  },
  {
    name: "zab-counter-only",
    spec: "zab",
    says: "Two zxids are compared by their counters only.",
    edits: [["a.epoch - b.epoch || a.counter - b.counter", "a.counter - b.counter"]],
  },
  {
    name: "team-early-change",
    spec: "raft-thesis",
    says: "A leader changes the membership before it has committed an entry of its term.",
    edits: [['default: "none"', 'default: "early-change"']],
  },
  {
    name: "team-drop-log",
    spec: "raft-thesis",
    says: "A follower that installs a snapshot drops the entries after it.",
    edits: [['default: "none"', 'default: "drop-log"']],
  },
];
