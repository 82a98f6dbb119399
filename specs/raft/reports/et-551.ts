/**
 * etcd: with asynchronous writes, a candidate sends its vote requests before its term and its last entries are on disk.
 * After a crash, it campaigns for the same term with a shorter log, and counts the votes for the longer one.
 *
 * Until that write ends, a candidate does not count its own vote, and its responses wait. So the model needs no state
 * between the start of an election and the write: Timeout includes the write, and CampaignAndCrash loses it.
 */
import { faultBudget, flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type FollowerWrites, followerWrites } from "../modules/follower-writes.ts";
import { lastTerm } from "../server.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a vote request waits for the candidate's write" }),
  earlyCrash: faultBudget({ default: 1, meaning: "crashes of a candidate before its write ends" }),
};

export default defineRaft<FollowerWrites, typeof parameters>({
  name: "et-551",
  parameters,
  modules: [followerWrites],
  change: ({ fixed, earlyCrash }) => ({
    simplifies: {
      "finished writes":
        "A server that campaigns finishes its writes, or crashes, before it takes another step.",
    },
    keeps: allReductions(),
    declare(m, { nodes, server, net, rules }) {
      const crashes = m.faultBudget("earlyCrash", earlyCrash);

      // Server i starts an election, and restarts before it has written the new term, its vote or its queued entries.
      // The step spends no election.
      m.action(
        "CampaignAndCrash",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          if (me.role === "leader" || !rules.mayStand(me, i)) return;
          const next = s.spend(crashes).set(server, i, rules.restarted(me)).sync(server, i);
          if (fixed) return next;
          const claim = {
            term: me.currentTerm + 1,
            lastLogIndex: me.log.size,
            lastLogTerm: lastTerm(me.log),
          };
          return next.send(
            net,
            rules.peers(i).map((to) => ({ type: "RequestVote" as const, from: i, to, ...claim })),
          );
        },
        { fault: "restart" },
      );

      m.reachable(
        "CommittedEntryIsQueued",
        { i: nodes, j: nodes },
        (s, { i, j }) => {
          const [leader, follower] = [s.get(server, i), s.get(server, j)];
          const isCommitted = leader.log.take(leader.commitIndex).equals(follower.log);
          return s.left(crashes) > 0 && follower.queued > 0 && isCommitted;
        },
        { meaning: "a follower that may still crash has a committed entry only in memory" },
      );
    },
  }),
});
