/**
 * Raft with clients whose operations have ids: retries, refusals, and how servers apply committed operations.
 *
 * The protocol is that of raft.ts, and the clients are in raft/features/clients.ts. This spec models the failure
 * scenarios of MicroRaft's tutorial, and RedisRaft's first bug.
 */
import { choice, defineSpec, faultBudget, flag, integer } from "dscheck";
import { declareAvailability } from "./raft/availability.ts";
import { BUG_NAMES, withBug } from "./raft/bugs.ts";
import { hasFault } from "./raft/cluster/options.ts";
import { declareCluster } from "./raft/cluster.ts";
import { declareClients } from "./raft/features/clients.ts";
import { batches } from "./raft/modules/batches.ts";
import { declareProperties } from "./raft/properties.ts";
import { changedRules, paperRules } from "./raft/protocol.ts";

export default defineSpec({
  name: "raft-clients",
  summary: "Raft with clients: retries, refused operations, and applying committed operations",
  source: "MicroRaft's tutorial on fault tolerance; Ongaro's dissertation, chapter 6; RedisRaft issue #14",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 5, meaning: "number of servers" }),
    maxElections: integer({ default: 2, max: 9, meaning: "total number of elections that may start" }),
    operations: integer({ default: 1, min: 1, max: 5, meaning: "number of client operations" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    retries: integer({ default: 0, max: 5, meaning: "total number of retries by clients" }),
    repeats: choice(["applied", "ignored"], {
      default: "applied",
      meaning: "whether a server executes a duplicate of a client operation again, or skips the duplicate",
    }),
    waitingMax: integer({ default: 0, max: 9, meaning: "limit on uncommitted entries; 0 means no limit" }),
    refuses: choice(["before", "after", "never"], {
      default: "before",
      meaning: "when a leader checks its limit on uncommitted entries: before an append, after it, or never",
    }),
    applies: choice(["everywhere", "for-clients"], {
      default: "everywhere",
      meaning: "which servers execute committed operations: all (everywhere) or the leader (for-clients)",
    }),
    crash: faultBudget({ default: 0, meaning: "number of crashes that leave a server down" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    powerLoss: faultBudget({ default: 0, meaning: "power losses: restarts that lose unsynced data" }),
    partition: faultBudget({ default: 0, meaning: "network partitions into two groups" }),
    linearizable: flag({ default: false, meaning: "check that the results of operations are linearizable" }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug of the protocol; see raft/bugs.ts" }),
  },
  // By default a server executes a retried operation again, as MicroRaft documents; see bugs/microraft-3.ts.
  notTolerated: ["retries"],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const paper = paperRules(nodes);
    const rules = withBug(paper, p.bug, nodes);
    const cluster = declareCluster(m, nodes, {
      maxElections: p.maxElections,
      entriesMax: p.entriesMax,
      requests: 0,
      rules,
      features: p.entriesMax > 1 ? [batches] : [],
      faults: p,
      watchedRules: changedRules(rules),
      clients: false,
    });
    const environment = m.faults(nodes, {
      crash: p.crash,
      restart: p.restart,
      powerLoss: p.powerLoss,
      partition: p.partition,
    });
    m.feature("clients", () =>
      declareClients(m, nodes, cluster, environment, {
        ...p,
        restarts: hasFault(p, "restart", "powerLoss", "amnesia", "corruption"),
        partitions: p.partition > 0 && p.maxElections > 1,
      }),
    );
    declareProperties(
      m,
      {
        nodes: p.nodes,
        maxElections: p.maxElections,
        maxTerm: p.maxElections,
        requests: 0,
        restart: p.restart,
        powerLoss: p.powerLoss,
        lemmas: true,
        goals: false,
      },
      { ...cluster, isQuorum: paper.isQuorum },
    );
    declareAvailability(m, cluster, environment, paper);
  },
});
