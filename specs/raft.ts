/**
 * Raft: leader election and log replication among a fixed set of servers.
 *
 * To read the protocol as its paper states it, or to edit a copy, open ../examples/paper/raft.ts.
 * This file assembles the full model, with lemmas, seeded bugs and liveness. raft/handlers.ts declares these actions:
 *
 *   action                       what happens                            transition function in raft/protocol.ts
 *   Timeout                      a server starts an election             candidate
 *   HandleRequestVote            a server grants or refuses its vote     onRequestVote
 *   HandleRequestVoteResponse    a candidate counts a vote, and may win  onRequestVoteResponse
 *   ClientRequest                a leader appends an entry               withEntry
 *   HandleAppendEntries          a follower stores or rejects an entry   onAppendEntries
 *   HandleAppendEntriesResponse  a leader counts a copy, and may commit  onAppendEntriesResponse
 *   HandleHeartbeat              a follower learns the commit index      followed
 *
 * Some parameters add actions:
 *
 *   Restart                                            a fault               this file
 *   StepDown, Retry                                    faults                raft/giving-up.ts
 *   AdoptTerm, BecomeLeader, AdvanceCommit             if a shortcut is off  raft/cluster/later-actions.ts
 *   SendAppendEntries, SendHeartbeat                   if a shortcut is off  raft/cluster/later-actions.ts
 *   CalmDown, CalmTimeout, CalmRetry, RefuseHeartbeat  with calm=true        raft/liveness.ts
 *
 * Source: Ongaro, Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014, figure 2
 * and sections 5.1 to 5.5. Figure and section numbers below refer to this paper.
 *
 * raft/server.ts defines the server state and the messages, raft/sending.ts what a leader sends, and raft/properties.ts
 * the invariants and reachability goals. raft-modules.ts adds membership changes, snapshots, sessions and reads. The
 * model has no clocks: any server that is not a leader may time out at any time.
 *
 * Network: a bag. Messages arrive in any order, late, or never. A message may stay in flight forever, so loss alone
 * adds no new behaviour; the `loss` budget is meant to be combined with `retry`.
 *
 * Shortcuts omit or merge steps without hiding a violation. raft/reductions.ts gives the argument for each, and the
 * parameter `unreduced` switches one or all off. A shortcut also switches off automatically if a seeded bug
 * (raft/bugs.ts) or a fault invalidates its argument.
 *
 * Shortcuts that omit behaviours, and that no parameter switches off (raft/cluster/omissions.ts lists them all):
 * - "no pipelining": the leader waits for a follower's response before it sends that follower the next AppendEntries.
 *   `retry` ends the wait, and `duplication` delivers a message twice. Bugs that involve reordered acknowledgements
 *   need one of the two.
 * - "disk": a leader writes an entry to disk in the step that appends it. In a power loss, a follower therefore loses
 *   its unsynced entries, but a leader loses no entry.
 *
 * Faults, each with a budget that is 0 by default: restart (keeps currentTerm, votedFor and log), powerLoss (keeps only
 * what was synced to disk), stepDown, retry, loss and duplication. Bounds: elections, requests, the entries in one
 * AppendEntries, and optionally the term.
 *
 * History variables record the number of winners of each term, and each committed entry with the first term in which
 * it was committed. The guarantees of figure 3 read them, because they are about a whole behaviour. Without them, a
 * commit is visible only while some server knows of it, so a restart may hide the loss of a committed entry. The
 * parameter `ghosts` enables the history variables. It is on by default, and adds 5 to 35 % more states.
 *
 * manifest/raft.ts records the numbers of states. manifest/raft-bugs.ts lists the seeded bugs, each with the bounds
 * that show it, the properties that fail and the lengths of the shortest traces.
 */
import { choice, defineSpec, faultBudget, flag, integer, type State } from "dscheck";
import { BUG_NAMES, withBug } from "./raft/bugs.ts";
import { hasFault } from "./raft/cluster/options.ts";
import { declareRounds } from "./raft/cluster/rounds.ts";
import { declareCluster } from "./raft/cluster.ts";
import { FAULT_CHECKS } from "./raft/fault-checks.ts";
import { FORMER_VALUES } from "./raft/former-parameters.ts";
import { declareGivingUp } from "./raft/giving-up.ts";
import { declareLiveness } from "./raft/liveness.ts";
import { batches } from "./raft/modules/batches.ts";
import { declareProperties } from "./raft/properties.ts";
import { changedRules, paperRules } from "./raft/protocol.ts";
import { REDUCTIONS } from "./raft/reductions.ts";
import type { Node } from "./raft/server.ts";
import { withNodes } from "./variant/checks.ts";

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
    maxElections: integer({
      default: 2,
      max: 20,
      allowsAny: true,
      meaning: "total number of elections that may start",
    }),
    maxTerm: integer({
      default: 20,
      min: 1,
      max: 20,
      meaning: "the highest term in which an election may start",
    }),
    requests: integer({ default: 2, max: 20, meaning: "client requests; each appends one log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    powerLoss: faultBudget({ default: 0, meaning: "power losses: restarts that lose unsynced data" }),
    stepDown: faultBudget({ default: 0, meaning: "times that a candidate or leader steps down" }),
    retry: faultBudget({ default: 0, meaning: "times that a leader resends an AppendEntries" }),
    loss: faultBudget({ default: 0, meaning: "messages that are lost" }),
    duplication: faultBudget({ default: 0, meaning: "messages that are delivered twice" }),
    unreduced: choice(["nothing", ...REDUCTIONS, "all"], {
      default: "nothing",
      meaning: "which shortcut to switch off, to compare results; see raft/reductions.ts",
    }),
    lemmas: flag({ default: true, meaning: "check the supporting invariants as well" }),
    ghosts: flag({ default: true, meaning: "also check invariants about past elections and commits" }),
    calm: flag({
      default: false,
      meaning: "assume that faults eventually stop, and check liveness; see raft/liveness.ts",
    }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see specs/manifest/raft-bugs.ts" }),
  },
  ...FORMER_VALUES,
  assumptions: [
    {
      holds: (p) => p.maxElections !== Infinity || p.maxTerm === 20,
      meaning: "maxElections=any allows any term; remove maxTerm",
    },
    {
      holds: (p) => !p.calm || !hasFault(p, ...NEVER_CALM),
      meaning: `calm=true (the liveness check) cannot be combined with the following faults, because the model cannot make them stop: ${NEVER_CALM.join(", ")}; remove the fault, or set calm=false`,
    },
  ],
  checks: [
    { name: "three servers", parameters: { nodes: 3 } },
    ...withNodes(3, FAULT_CHECKS),
    {
      name: "restart and crash",
      parameters: { nodes: 3, maxElections: 1, requests: 1 },
      faults: { restart: 1, crash: 1 },
    },
    { name: "batches", parameters: { nodes: 3, maxElections: 1, requests: 2, entriesMax: 2 } },
    // The deepest known bug of this size needs 23,380 states.
    { name: "long logs", parameters: { nodes: 3, maxElections: 3, requests: 3 }, maxStates: 35_000 },
    { name: "four servers", parameters: { nodes: 4, maxElections: 2, requests: 1 } },
    {
      name: "five voters",
      parameters: { nodes: 5, maxElections: 1, requests: 0 },
      faults: { duplication: 1 },
    },
    {
      name: "liveness",
      parameters: { nodes: 2, maxElections: 2, requests: 2, calm: true },
      faults: { loss: 1, retry: 1 },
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
      features: p.entriesMax > 1 ? [batches] : [],
      faults: p,
      watchedRules: changedRules(rules),
      hasOnlyFeatures: true,
      ...(p.calm ? { isCalm } : {}),
    });
    const { server } = cluster;

    // --- faults (sections 5.3 and 5.5) -----------------------------------------------------------------

    const restart = m.faultBudget("restart", p.restart);
    const stepDown = m.faultBudget("stepDown", p.stepDown);
    const retry = m.faultBudget("retry", p.retry);
    const environment = m.faults(nodes, { powerLoss: p.powerLoss });

    // Server i crashes and restarts. It keeps its persistent state (figure 2) and loses the rest.
    if (p.restart > 0)
      m.action(
        "Restart",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          const next = cluster.rules.restarted(me);
          const isStopped = environment.isDown(s, i) || environment.isPaused(s, i);
          return (next.equals(me) && !isStopped) || isCalm(s) ? null : s.spend(restart).set(server, i, next);
        },
        { fault: "restart" },
      );

    declareGivingUp(m, cluster, { stepDown, retry }, isCalm);

    const once = p.retry + p.duplication === 0;
    // Without the reductions `sending` and `heartbeats`, a leader may announce a commit index that a periodic heartbeat
    // already carries. That repeats a message, so SaidOnce does not apply.
    const repeats = ["SendAppendEntries", "SendHeartbeat"].every((name) =>
      cluster.laterActions?.includes(name),
    );
    const isPapers = p.bug === "none" && cluster.isReduced === true && !repeats;
    declareProperties(m, { ...p, once, isPapers }, { ...cluster, isQuorum: paper.isQuorum });
    if (calm !== null) declareLiveness(m, cluster, calm, p.loss > 0);
    declareRounds(m, cluster);
  },
});
