/**
 * hashicorp/raft: a replicator sleeps after a failed request, and does not notice that its server has lost the lead. It
 * then sends one more request in its old term, with the server's present entries and commit index.
 */
import { flag, integer, type Value, value } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type Node, type ServerRecord, termAt } from "../server.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a replicator sends only while its server leads the same term" }),
  delayed: flag({ default: false, meaning: "the failed request is not lost, and may still arrive" }),
  givenElections: integer({ default: 3, max: 3, meaning: "number of elections before the search starts" }),
};

interface Replicators {
  readonly fields: {
    /** A sleeping replicator, with its follower, its term, and the range of the entries that it will read. */
    readonly asleep: Value<{ to: Node; term: number; prevIndex: number; lastIndex: number }> | null;
  };
}

const leads = (me: ServerRecord, term: number): boolean => me.role === "leader" && me.currentTerm === term;

const election = (candidate: string, ...voters: string[]): string[] => [
  `Timeout(${candidate})`,
  ...voters.flatMap((j) => [
    `HandleRequestVote(${candidate}->${j})`,
    `HandleRequestVoteResponse(${j}->${candidate})`,
  ]),
];

/** Server j rejects the first request of n1, because it lacks the preceding entry. */
const rejection = (j: string): string[] => [
  `HandleAppendEntries(n1->${j})`,
  `HandleAppendEntriesResponse(${j}->n1)`,
];

/**
 * n1 leads term 1, and its replicator for n5 sleeps. n2 wins term 2, and n1 wins term 3. No leader's no-op has reached
 * another server, and n5 has received no message.
 */
const ELECTIONS = [
  [...election("n1", "n2", "n3"), "BackOff(n1->n5)"],
  election("n2", "n3", "n4"),
  ["HandleRequestVote(n2->n1)", ...election("n1", "n3", "n4"), ...rejection("n3"), ...rejection("n4")],
];

export default defineRaft<Replicators, typeof parameters>({
  name: "hr-replicator",
  parameters,
  defaults: { nodes: 5, noOp: true, requests: 0, maxElections: 3 },
  change: ({ fixed, delayed, givenElections, maxElections }) => ({
    fields: { asleep: null },
    keeps: allReductions(),
    declare(m, { nodes, server, net, say, become }) {
      const backoffs = m.budget("backoffs", 1);

      // A leader's request fails, so the replicator sleeps before it builds the next one. A follower in a later term
      // would reject that one too, so the model leaves its replicator awake.
      m.receive(
        "BackOff",
        net,
        "AppendEntries",
        (s, { from: i, to, term, prevIndex }) => {
          if (s.get(server, to).currentTerm > term) return;
          const me = s.get(server, i);
          if (!leads(me, term)) return;
          const asleep = value({ to, term, prevIndex, lastIndex: me.log.size });
          return become(s.spend(backoffs), i, me.set("asleep", asleep));
        },
        { keep: delayed },
      );

      // The replicator of server i wakes, reads the log and the commit index, and sends them.
      m.action("WakeReplicator", { i: nodes }, (s, { i }) => {
        const before = s.get(server, i);
        if (before.asleep === null) return;
        const { to, term, prevIndex, lastIndex } = before.asleep;
        const me = before.set("asleep", null);
        if ((fixed && !leads(me, term)) || me.log.size < lastIndex) return become(s, i, me);
        return say(s, i, me, {
          type: "AppendEntries",
          from: i,
          to,
          term,
          prevIndex,
          prevTerm: termAt(me.log, prevIndex)!,
          entries: me.log.slice(prevIndex, lastIndex),
          leaderCommit: me.commitIndex,
        });
      });

      m.reachable(
        "SleepsThroughLaterCommit",
        { i: nodes },
        (s, { i }) => {
          const { asleep, log, commitIndex } = s.get(server, i);
          if (asleep === null || s.get(server, asleep.to).currentTerm > asleep.term) return false;
          return termAt(log, commitIndex)! > asleep.term + 1;
        },
        {
          meaning:
            "a replicator sleeps while its server commits an entry that is two terms later, and its follower knows neither term",
          expected: maxElections > 2,
        },
      );

      if (givenElections > 0) m.startAfter(ELECTIONS.slice(0, givenElections).flat());
    },
  }),
});
