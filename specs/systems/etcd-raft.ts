/**
 * etcd's Raft library (go.etcd.io/raft/v3, v3.7.0) and the application around it. The steps are as fine-grained as the
 * code's, so that real logs can be checked against the spec; see examples/etcd-raft and docs/CONFORM.md. The library
 * handles each message in one step, in memory. The application then takes a Ready, saves it and sends its messages, and
 * may crash in between.
 *
 * Left open: when a node campaigns, when a leader sends entries, and which unacknowledged entries it sends. This
 * nondeterminism covers timers, probing, flow control and rejection hints.
 * Left out: the content of entries, PreVote, CheckQuorum, learners, joint consensus, reads, asynchronous writes, and a
 * leader that sends while it saves.
 *
 * The network delays and reorders messages; a lost message is one that stays in flight. Budgets bound the search.
 * Without `batching`, a node takes no input until its last output is saved and sent, and a MsgApp always extends to the
 * end of the log.
 */
import { choice, defineSpec, faultBudget, flag, integer } from "dscheck";
import { declareApplication } from "./etcd-raft/application.ts";
import { declareCluster } from "./etcd-raft/cluster.ts";
import { declareProperties } from "./etcd-raft/properties.ts";
import { declareLibrary } from "./etcd-raft/steps.ts";

export default defineSpec({
  name: "etcd-raft",
  summary: "etcd's Raft library and its application, with memory and disk apart",
  source: "go.etcd.io/raft/v3 v3.7.0: raft.go, rawnode.go, bootstrap.go",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 12, meaning: "nodes, with those that may join" }),
    founders: integer({
      default: 3,
      max: 12,
      meaning: "voters at the start; 0: nodes start empty, and bootstrap",
    }),
    elections: integer({ default: 1, min: 1, meaning: "campaigns" }),
    proposals: integer({ default: 0, meaning: "entries of clients; each leader also appends an empty one" }),
    appends: integer({ default: 2, meaning: "messages with entries or a snapshot" }),
    heartbeats: integer({ default: 0, meaning: "heartbeats" }),
    changes: integer({ default: 0, meaning: "voters that are added or removed" }),
    snapshots: integer({ default: 0, meaning: "compactions" }),
    restart: faultBudget({ default: 1, meaning: "restarts from the disk" }),
    batching: flag({ default: false, meaning: "a Ready may have the output of any number of inputs" }),
    atomicReady: flag({ default: false, meaning: "a Ready is taken, saved and sent in one step" }),
    bug: choice(["none", "send-before-save", "vote-not-saved"], {
      default: "none",
      meaning: "a mistake of the application",
    }),
  },
  assumptions: [
    { holds: (p) => p.founders <= p.nodes, meaning: "there are more founders than nodes; lower founders" },
    {
      holds: (p) => !(p.atomicReady && p.bug === "send-before-save"),
      meaning: "send-before-save has no effect with atomicReady; remove one",
    },
  ],
  model(m, p) {
    const cluster = declareCluster(m, p);
    m.feature("library", () => declareLibrary(m, p, cluster));
    m.feature("application", () => declareApplication(m, p, cluster));
    declareProperties(m, p, cluster);
    return cluster.variables;
  },
});
