/**
 * Raft: leader election and log replication among a fixed set of servers.
 *
 * Source: Ongaro, Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014,
 * figure 2 and sections 5.1 to 5.5; figures and sections below are of this paper. What
 * servers hold and say is in raft/server.ts, what they do in raft/protocol.ts, what must hold and what must be
 * reachable in raft/properties.ts. Membership changes, snapshots, sessions and reads are in raft-modules.ts. There are no
 * clocks: an election timeout may come at any time, at every server that is not a leader.
 *
 * Network: a bag. Messages arrive in any order, late, or never. As a message may stay in flight for ever,
 * loss shows nothing new; its budget is there to be combined with `retry`.
 *
 * What is left out or merged without hiding a violation is in raft/reductions.ts, with the reason for each and a switch
 * to do without: `unreduced`. Where a seeded bug or a fault takes the reason away, that reduction is off by itself. The seeded
 * bugs are in raft/bugs.ts.
 *
 * Abstractions that leave behaviours out:
 * - An AppendEntries has at most one entry, and a follower is asked one thing at a time: the next
 *   AppendEntries waits for the answer to the last. `retry` lifts the wait, `duplication` shows the same
 *   messages twice; bugs of acknowledgements out of order need one of the two.
 * - A leader's entry is on its disk in the step that appends it. So a loss of power costs followers entries that were not
 *   synced, and a leader nothing.
 *
 * Faults, each within a budget that is 0 by default: restart (keeps currentTerm, votedFor and log), powerLoss
 * (keeps what was synced of them), stepDown,
 * retry, loss, duplication. Bounds: elections, requests, and if wanted the term.
 *
 * Histories (`ghosts`, on by default, 5 to 35 % more states): how often each term was won, and each committed
 * entry with the first term whose leader marked it so. The guarantees of figure 3 are about all times, and read them. Without
 * them, what was committed is known only as long as some server knows it, so a restart may hide its loss.
 *
 * States with symmetry (generated, distinct, depth in steps):
 *   nodes=3 (default)            9,972       3,449  23    nodes=3 requests=1              1,542        578  16
 *   nodes=4                    129,465      31,983  33    nodes=4 requests=1             10,336      2,811  25
 *   nodes=5                  5,455,540     883,455  41    nodes=5 requests=1            192,516     33,738  31
 *   nodes=3 maxElections=3     116,580      33,804  30    nodes=3 duplication=1         124,138     33,791  24
 *   nodes=3 restart=1           67,503      19,394  24    nodes=3 stepDown=1             34,668     10,938  24
 *
 * Bugs, with bounds that show them (the defaults unless named), the first property to fail, and one that tells
 * the harm, with the steps of a shortest trace. What fails first is sometimes the mistake itself; select the
 * other property alone to see what it leads to. Where the bounds name `restart`, a loss of power shows the bug as well.
 *   vote-not-persisted         restart=1                         VotePersistence 2, ElectionSafety 7
 *   term-not-persisted         restart=1                         MessageTermBound 2, ElectionSafety 7
 *   log-not-persisted          restart=1                         PermittedLogChange 5, StateMachineSafety 12
 *   entries-not-synced         powerLoss=1                       PermittedLogChange 6, LeaderCompleteness 10
 *   last-entry-not-persisted   restart=1                         PermittedLogChange 5, LeaderCompleteness 10
 *   compaction-resets-vote     restart=1                         VotePersistence 2, ElectionSafety 7
 *   vote-granted-twice                                           VotePersistence 4, ElectionSafety 6
 *   vote-forgotten-on-append   maxElections=3                    LeaderHasVotes 5, ElectionSafety 13
 *   log-not-checked-on-vote                                      LeaderCompleteness 9, StateMachineSafety 11
 *   log-length-alone-on-vote   maxElections=3                    LeaderCompleteness 14, StateMachineSafety 18
 *   stale-vote-counted         maxElections=3                    LeaderHasVotes 4, ElectionSafety 7
 *   quorum-off-by-one                                            LeaderHasVotes 1, ElectionSafety 2
 *   stale-append-accepted                                        CommittedOnMajority 11, StateMachineSafety 11
 *   prev-not-checked                                             MatchSound 10, StateMachineSafety 11
 *   no-truncation-on-conflict  requests=3                        TermsOrdered 10
 *   truncate-when-longer       nodes=2 maxElections=1            PermittedLogChange 7, CommittedOnMajority 8
 *   acknowledge-whole-log      requests=3                        IndexSanity 11, CommittedOnMajority 12
 *   match-index-not-monotone   nodes=2 maxElections=1
 *                              duplication=1 (or retry=1)        MatchMonotonic 11 (12)
 *   commit-old-term            requests=1                        LeaderCommitsOwnTerm 10
 *   commit-old-term            maxElections=4 (figure 8)         StateMachineSafety 24
 *   commit-beyond-match                                          CommittedStable 11, StateMachineSafety 11
 *   commit-index-not-monotone  requests=1                        CommitMonotonic 9
 */
import { choice, defineSpec, faultBudget, flag, integer, type State } from "dscheck";
import { BUG_NAMES, withBug } from "./raft/bugs.ts";
import { declareCluster, hasFault } from "./raft/cluster.ts";
import { declareGivingUp } from "./raft/giving-up.ts";
import { declareLiveness } from "./raft/liveness.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";
import { REDUCTIONS } from "./raft/reductions.ts";
import type { Node } from "./raft/server.ts";

/** Faults of any spec that `calm` does not end. */
const NEVER_CALM = [
  "powerLoss",
  "amnesia",
  "corruption",
  "detectedCorruption",
  "crash",
  "pause",
  "partition",
  "isolation",
  "oneWayPartition",
];

export default defineSpec({
  name: "raft",
  summary: "Raft: leader election and log replication, with faults and seeded bugs",
  source: "Ongaro, Ousterhout: In search of an understandable consensus algorithm (extended version), 2014",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 9, meaning: "servers of the cluster" }),
    maxElections: integer({ default: 2, max: 20, meaning: "elections that may be started, by any servers" }),
    maxTerm: integer({
      default: 20,
      min: 1,
      max: 20,
      meaning: "highest term in which an election may start",
    }),
    requests: integer({ default: 2, max: 20, meaning: "client requests, each a new log entry" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    powerLoss: faultBudget({ default: 0, meaning: "restarts with what was synced last" }),
    stepDown: faultBudget({ default: 0, meaning: "candidates and leaders that give up their role" }),
    retry: faultBudget({ default: 0, meaning: "AppendEntries sent again because no answer came" }),
    loss: faultBudget({ default: 0, meaning: "messages that are lost" }),
    duplication: faultBudget({ default: 0, meaning: "messages that arrive once more" }),
    unreduced: choice(["nothing", ...REDUCTIONS], {
      default: "nothing",
      meaning: "a reduction to do without, to compare; see raft/reductions.ts",
    }),
    lemmas: flag({ default: true, meaning: "check the supporting invariants as well" }),
    ghosts: flag({ default: true, meaning: "keep, and check, histories of elections and committed entries" }),
    calm: flag({
      default: false,
      meaning: "nothing goes wrong any more in the end; checks what happens then, see raft/liveness.ts",
    }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see the table in the header" }),
  },
  removed: { sending: "at-once", refusals: false },
  replaced: { "sending=later": { unreduced: "sending" }, "refusals=true": { unreduced: "refusals" } },
  assumptions: [
    {
      holds: (p) => !p.calm || !hasFault(p, ...NEVER_CALM),
      meaning: `these faults may come at any time, or last for ever, so that it never is calm: ${NEVER_CALM.join(", ")}; leave them out, or set calm=false`,
    },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const paper = paperRules(nodes);
    const rules = withBug(paper, p.bug, nodes);
    const calm = p.calm ? m.cell<Node | null>("calm", null) : null;
    const isCalm = (s: State): boolean => calm !== null && s.get(calm) !== null;
    const cluster = declareCluster(m, nodes, {
      ...p,
      rules,
      faults: p,
      ...(p.calm ? { isCalm } : {}),
    });
    const { server } = cluster;

    // --- faults (sections 5.3 and 5.5) -----------------------------------------------------------------

    const restart = m.faultBudget("restart", p.restart);
    const stepDown = m.faultBudget("stepDown", p.stepDown);
    const retry = m.faultBudget("retry", p.retry);

    // Server i crashes and comes back with its persistent state (figure 2); it loses the rest.
    if (p.restart > 0)
      m.action(
        "Restart",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          const next = rules.restarted(me);
          return next.equals(me) || isCalm(s) ? null : s.spend(restart).set(server, i, next);
        },
        { fault: "restart" },
      );

    m.faults(nodes, { powerLoss: p.powerLoss });

    declareGivingUp(m, cluster, { stepDown, retry }, isCalm);

    const once = p.retry + p.duplication === 0;
    declareProperties(
      m,
      { ...p, once, isPapers: p.bug === "none" },
      { ...cluster, isQuorum: paper.isQuorum },
    );
    if (calm !== null) declareLiveness(m, cluster, calm, p.loss > 0);
  },
});
