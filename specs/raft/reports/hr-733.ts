/**
 * hashicorp/raft: a follower limits its commit index by the end of its own log, and not by the end of the request.
 *
 * A new leader starts one replicator for each follower before it appends its no-op. So a replicator's first request can
 * be empty, and yet carry a commit index that covers the no-op. In this model, no other message has a commit index
 * beyond its last entry; the seeded bug `commit-beyond-match` has such messages.
 */
import { List, Set } from "immutable";
import { defineRaft } from "../define.ts";
import { allReductions, feature } from "../feature.ts";
import { type Node, termAt } from "../server.ts";

interface Replicators {
  readonly fields: {
    /** Used by leaders only: the followers whose replicator has not sent its first request. */
    readonly starting: Set<Node>;
  };
}

const replicators = feature<Replicators>({
  name: "replicators",
  simplifies: {
    "empty first request": "A leader's first request to a follower never has entries.",
    "capped commit index": "Only that first request can have a commit index beyond its last entry.",
  },
  fields: { starting: Set() },
  rules: (old) => ({
    elected: (me) => old.elected(me).set("starting", old.others(me, me.id).toSet()),
    maySend: (me, j) => !me.starting.has(j) && old.maySend(me, j),
    commitFor: (me, index) => Math.min(me.commitIndex, index),
  }),
  settles: (me) => (me.role === "leader" ? me : me.set("starting", Set())),
  keeps: allReductions(),
  declare(m, { nodes, server, net, rules, say }) {
    // Leader i's replicator for j sends the request that it began at the election, with the present commit index.
    m.action("SendFirstRequest", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (!me.starting.has(j)) return;
      const prevIndex = me.nextIndex.get(j)! - 1;
      const request = {
        type: "AppendEntries" as const,
        from: i,
        to: j,
        term: me.currentTerm,
        prevIndex,
        prevTerm: termAt(me.log, prevIndex)!,
        entries: List<number>(),
        leaderCommit: me.commitIndex,
      };
      return say(s, i, rules.sent(me.set("starting", me.starting.delete(j)), request), request);
    });

    m.reachable(
      "CommitIndexCoversStaleEntry",
      { i: nodes, j: nodes },
      (s, { i, j }) =>
        s.unignored(net, j, i).some((_, request) => {
          if (request.type !== "AppendEntries" || !request.entries.isEmpty()) return false;
          const { prevIndex, prevTerm, leaderCommit, term } = request;
          const { log } = s.get(server, j);
          const isStale = (termAt(log, prevIndex + 1) ?? term) < term;
          return termAt(log, prevIndex) === prevTerm && isStale && leaderCommit > prevIndex;
        }),
      {
        meaning: "an empty request matches a follower's log, and its commit index covers a stale entry there",
      },
    );
  },
});

export default defineRaft({
  name: "hr-733",
  defaults: { noOp: true },
  modules: [replicators],
  change: {
    rules: () => ({ newCommit: (leaderCommit, _, log) => Math.min(leaderCommit, log.size) }),
    keeps: allReductions(),
  },
});
