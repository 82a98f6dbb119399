/**
 * Raft: leader election and log replication among a fixed set of servers.
 *
 * Source: Ongaro, Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014, figure 2
 * and sections 5.1 to 5.5. Figure and section numbers below refer to this paper.
 *
 * raft/server.ts defines the server state and the messages, raft/protocol.ts the handlers, and raft/properties.ts the
 * invariants and reachability goals. raft-modules.ts adds membership changes, snapshots, sessions and reads. The model
 * has no clocks: any server that is not a leader may time out at any time.
 *
 * Network: a bag. Messages arrive in any order, late, or never. A message may stay in flight forever, so loss alone
 * adds no new behaviour; the `loss` budget is meant to be combined with `retry`.
 *
 * Reductions omit or merge steps without hiding a violation. raft/reductions.ts gives the argument for each, and the
 * parameter `unreduced` switches one off. A reduction also switches off automatically if a seeded bug (raft/bugs.ts) or
 * a fault invalidates its argument.
 *
 * Abstractions that omit behaviours:
 * - An AppendEntries carries at most one entry, and the leader waits for a follower's response before it sends that
 *   follower the next one. `retry` ends the wait, and `duplication` delivers a message twice. Bugs that involve
 *   reordered acknowledgements need one of the two.
 * - A leader writes an entry to disk in the step that appends it. In a power loss, a follower therefore loses its
 *   unsynced entries, but a leader loses no entry.
 *
 * Faults, each with a budget that is 0 by default: restart (keeps currentTerm, votedFor and log), powerLoss (keeps only
 * what was synced to disk), stepDown, retry, loss and duplication. Bounds: elections, requests, optionally the term.
 *
 * History variables record the number of winners of each term, and each committed entry with the first term in which
 * it was committed. The guarantees of figure 3 read them, because they are about a whole behaviour. Without them, a
 * commit is visible only while some server knows of it, so a restart may hide the loss of a committed entry. The
 * parameter `ghosts` enables the history variables. It is on by default, and adds 5 to 35 % more states.
 *
 * States with symmetry (generated, distinct, depth in steps):
 *   nodes=3 (default)            9,972       3,449  23    nodes=3 requests=1              1,542        578  16
 *   nodes=4                    129,465      31,983  33    nodes=4 requests=1             10,336      2,811  25
 *   nodes=5                  5,455,540     883,455  41    nodes=5 requests=1            192,516     33,738  31
 *   nodes=3 maxElections=3     116,580      33,804  30    nodes=3 duplication=1         124,138     33,791  24
 *   nodes=3 restart=1           67,503      19,394  24    nodes=3 stepDown=1             34,668     10,938  24
 *
 * Seeded bugs. Each row gives the bounds that show the bug (the defaults unless named), the first property to fail, and
 * a property that shows the harm. Each number is the length of a shortest trace. The first property sometimes detects
 * only the mistake itself; select the second property alone to see the consequence. Where the bounds name `restart`, a
 * power loss shows the bug as well.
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

/** The faults that the model cannot stop. They cannot be combined with `calm`, which assumes that faults stop. */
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
    nodes: integer({ default: 3, min: 1, max: 9, meaning: "number of servers" }),
    maxElections: integer({ default: 2, max: 20, meaning: "total number of elections that may start" }),
    maxTerm: integer({
      default: 20,
      min: 1,
      max: 20,
      meaning: "the highest term in which an election may start",
    }),
    requests: integer({ default: 2, max: 20, meaning: "client requests; each appends one log entry" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    powerLoss: faultBudget({ default: 0, meaning: "power losses: restarts that lose unsynced data" }),
    stepDown: faultBudget({ default: 0, meaning: "times that a candidate or leader steps down" }),
    retry: faultBudget({ default: 0, meaning: "times that a leader resends an AppendEntries" }),
    loss: faultBudget({ default: 0, meaning: "messages that are lost" }),
    duplication: faultBudget({ default: 0, meaning: "messages that are delivered twice" }),
    unreduced: choice(["nothing", ...REDUCTIONS], {
      default: "nothing",
      meaning: "which state-space reduction to switch off, to compare results; see raft/reductions.ts",
    }),
    lemmas: flag({ default: true, meaning: "check the supporting invariants as well" }),
    ghosts: flag({ default: true, meaning: "also check invariants about past elections and commits" }),
    calm: flag({
      default: false,
      meaning: "assume that faults eventually stop, and check liveness; see raft/liveness.ts",
    }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see the header of specs/raft.ts" }),
  },
  removed: { sending: "at-once", refusals: false },
  replaced: { "sending=later": { unreduced: "sending" }, "refusals=true": { unreduced: "refusals" } },
  assumptions: [
    {
      holds: (p) => !p.calm || !hasFault(p, ...NEVER_CALM),
      meaning: `calm=true (the liveness check) cannot be combined with the following faults, because the model cannot make them stop: ${NEVER_CALM.join(", ")}; remove the fault, or set calm=false`,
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

    // Server i crashes and restarts. It keeps its persistent state (figure 2) and loses the rest.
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
