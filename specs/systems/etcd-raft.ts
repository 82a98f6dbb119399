/**
 * etcd's Raft library (go.etcd.io/raft/v3, v3.7.0) and the application around it. The steps are as fine-grained as the
 * code's, so that real logs can be checked against the spec; see examples/etcd-raft and docs/real-code/CONFORM.md. The library
 * handles each message in one step, in memory. The application then takes a Ready, saves it and sends its messages, and
 * may crash in between.
 *
 * Nondeterministic: when a node campaigns, when a leader sends entries, and which unacknowledged entries it sends. The
 * spec therefore allows whatever etcd's timers, probing, flow control and rejection hints decide.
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
  summary: "etcd's Raft library and the application around it, with memory and disk modelled separately",
  source: "go.etcd.io/raft/v3 v3.7.0: raft.go, rawnode.go, bootstrap.go",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 12, meaning: "nodes, including those that may join later" }),
    founders: integer({
      default: 3,
      max: 12,
      meaning: "number of initial voters; with 0, the nodes start empty and bootstrap the cluster",
    }),
    elections: integer({ default: 1, min: 1, meaning: "number of elections that may start" }),
    proposals: integer({ default: 0, meaning: "client entries, not counting each leader's empty entry" }),
    appends: integer({ default: 2, meaning: "maximum number of append and snapshot messages sent" }),
    heartbeats: integer({ default: 0, meaning: "number of heartbeats" }),
    changes: integer({ default: 0, meaning: "number of membership changes (add or remove a voter)" }),
    snapshots: integer({ default: 0, meaning: "number of log compactions" }),
    restart: faultBudget({ default: 1, meaning: "crashes, each followed by a restart from disk" }),
    batching: flag({ default: false, meaning: "a node may handle several inputs before writing to disk" }),
    atomicReady: flag({ default: false, meaning: "a node writes to disk and sends messages in one step" }),
    bug: choice(["none", "send-before-save", "vote-not-saved"], {
      default: "none",
      meaning: "a seeded bug in the application that uses etcd's Raft library",
    }),
  },
  assumptions: [
    { holds: (p) => p.founders <= p.nodes, meaning: "founders must be at most nodes" },
    {
      holds: (p) => !(p.atomicReady && p.bug === "send-before-save"),
      meaning: "bug=send-before-save has no effect with atomicReady=true; remove one of the two",
    },
  ],
  model(m, p) {
    const cluster = declareCluster(m, p);
    m.feature("library", () => declareLibrary(m, p, cluster));
    m.feature("application", () => declareApplication(m, p, cluster));
    declareProperties(m, p, cluster);

    // Without a budget, no action tries to spend it.
    for (const name of ["heartbeats", "changes", "snapshots"] as const) if (p[name] === 0) m.limit(name, 0);
    if (!p.batching)
      m.simplifies({ "no batching": "A node takes no input until it has saved and sent its last output." });
    m.simplifies({
      "no payload": "An entry has no content.",
      "core only": "There is no PreVote, CheckQuorum, learner, joint consensus or read.",
      "synchronous writes": "A node sends nothing while it saves.",
    });
    return cluster.variables;
  },
});
