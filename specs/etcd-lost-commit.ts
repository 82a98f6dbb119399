/**
 * etcd: a follower writes a request's entries before its commit index. A crash in between can keep a second membership
 * change, and lose the commit of the first. The server then campaigns among the voters from before both changes.
 *
 * Two servers start outside the cluster, and may be added; raft/features/applied-changes.ts has these changes. The repair
 * of etcd-unapplied-change.ts is always on.
 */
import { faultBudget, flag } from "dscheck";
import { defineRaft } from "./raft/define.ts";
import { allReductions, feature, type ServerWith } from "./raft/feature.ts";
import {
  type AppliedChanges,
  appliedChanges,
  isChange,
  waitForChanges,
} from "./raft/features/applied-changes.ts";
import { onAppendEntries, type Rules } from "./raft/protocol.ts";
import { ELECTION } from "./raft/starts.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a server with two unapplied changes does not campaign" }),
  lostCommit: faultBudget({ default: 1, meaning: "crashes between the writes of entries and commit index" }),
  started: flag({ default: true, meaning: "start the search after two additions to three voters" }),
};

const round = (j: string): string[] => [
  `HandleAppendEntries(n1->${j})`,
  `HandleAppendEntriesResponse(${j}->n1)`,
];

const learn = (j: string): string[] => [`HandleHeartbeat(n1->${j})`, `ApplyChange(${j})`];

/**
 * n1 leads, adds n4 and then n5, and commits a request with these two. n2 has only the first change, and does not know
 * of its commit. n3 has both changes, but not the request.
 */
const TWO_ADDITIONS = [
  ...ELECTION,
  ...["n3", "n4", "n5"].map((j) => `HandleRequestVote(n1->${j})`),
  "AddVoter(n1, n4)",
  ...round("n2"),
  ...round("n3"),
  ...learn("n3"),
  "ApplyChange(n1)",
  ...round("n4"),
  "ApplyChange(n4)",
  "AddVoter(n1, n5)",
  ...round("n3"),
  ...round("n4"),
  ...learn("n3"),
  ...learn("n4"),
  "ApplyChange(n1)",
  ...round("n5"),
  "ApplyChange(n5)",
  ...round("n5"),
  "ApplyChange(n5)",
  "ClientRequest(n1)",
  ...round("n4"),
  ...round("n5"),
  "HandleHeartbeat(n1->n4)",
  "HandleHeartbeat(n1->n5)",
];

/** Returns the number of changes that a server has in its log after the given index. */
const changesAfter = (me: ServerWith<AppliedChanges>, index: number): number =>
  me.log.skip(index).count(isChange);

const separateWrites = (lostCommit: number, started: boolean) =>
  feature<AppliedChanges>({
    name: "separate writes",
    simplifies: { "prompt terms": "A follower writes a new term before the entries of that term." },
    keeps: allReductions(),
    declare(m, { nodes, server, net, rules }) {
      const crashes = m.faultBudget("lostCommit", lostCommit);

      // A follower writes a request's entries, and restarts before it has written the commit index or responded. The
      // request stays in flight, as if the leader had sent it again.
      m.receive(
        "LoseCommitIndex",
        net,
        "AppendEntries",
        (s, request) => {
          const before = s.get(server, request.to);
          // The core's functions pass the fields of features through unchanged.
          const after = before.merge(onAppendEntries(before, request, rules as unknown as Rules).me);
          if (after.commitIndex === before.commitIndex) return;
          const me = rules.restarted(after.set("commitIndex", before.commitIndex));
          return s.spend(crashes).set(server, request.to, me).sync(server, request.to);
        },
        { fault: "restart", keep: true },
      );

      m.reachable(
        "TwoChangesAfterCommitIndex",
        { i: nodes },
        (s, { i }) => changesAfter(s.get(server, i), s.get(server, i).commitIndex) > 1,
        { meaning: "a server has two changes in its log, and knows of the commit of neither" },
      );

      if (started) m.startAfter(TWO_ADDITIONS);
    },
  });

/** A leader appends a change only after it has applied the previous one, so all but the last change in a log are committed. */
const countChanges = feature<AppliedChanges>({
  name: "count changes",
  rules: ({ mayStand }) => ({
    mayStand: (me, i) => mayStand(me, i) && changesAfter(me, me.appliedIndex) < 2,
  }),
  keeps: allReductions(),
});

export default defineRaft({
  name: "etcd-lost-commit",
  summary: "etcd: a server loses its commit index in a crash, and campaigns among outdated voters",
  source: "etcd-io/raft issue #558",
  parameters,
  defaults: { nodes: 5 },
  modules: ({ fixed, lostCommit, started }) => [
    appliedChanges(2, 0),
    waitForChanges,
    separateWrites(lostCommit, started),
    ...(fixed ? [countChanges] : []),
  ],
});
