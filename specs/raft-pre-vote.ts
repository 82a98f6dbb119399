/** Raft with pre-vote (Ongaro's dissertation, section 9.6); see raft/modules/pre-vote.ts. */
import { defineSpec, flag, integer } from "dscheck";
import { declareAvailability } from "./raft/availability.ts";
import { declareCluster } from "./raft/cluster.ts";
import { feature } from "./raft/feature.ts";
import { batches } from "./raft/modules/batches.ts";
import { type PreVote, preVote } from "./raft/modules/pre-vote.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";

/** Until pull request #247 (2021), a canonical/raft server cleared its vote when it started a pre-vote. */
const forgetting = feature<PreVote>({
  name: "forgetting",
  rules: ({ polling }) => ({ polling: (me) => polling(me).set("votedFor", null) }),
  // These reductions stay sound with the bug, because terms still only grow and vote counting is unchanged.
  keeps: { refusals: [], sending: [], steps: [] },
});

const REPLICATION = [
  "ClientRequest",
  "HandleAppendEntries",
  "HandleAppendEntriesResponse",
  "HandleHeartbeat",
];

export default defineSpec({
  name: "raft-pre-vote",
  summary: "Raft with pre-vote: a server asks whether it could win before it raises its term",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, section 9.6; canonical/raft",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 5, meaning: "number of servers" }),
    maxElections: integer({ default: 2, max: 9, meaning: "total number of elections that may start" }),
    requests: integer({ default: 0, max: 9, meaning: "client requests; each appends one log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    polls: integer({ default: 3, max: 20, meaning: "total number of pre-vote rounds that may start" }),
    forgets: flag({ default: false, meaning: "a server clears votedFor when it starts a pre-vote (a bug)" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const rules = paperRules(nodes);
    const cluster = declareCluster(m, nodes, {
      maxElections: p.maxElections,
      entriesMax: p.entriesMax,
      requests: p.requests,
      rules,
      faults: p,
      hasOnlyFeatures: true,
      features: [
        ...(p.entriesMax > 1 ? [batches] : []),
        preVote(p.polls, m.reduces("pre-votes", true)),
        ...(p.forgets ? [forgetting] : []),
      ],
    });
    declareProperties(
      m,
      { ...p, maxTerm: p.maxElections, restart: 0, powerLoss: 0, lemmas: false, guarantees: "alone" },
      { ...cluster, isQuorum: rules.isQuorum },
    );
    declareAvailability(m, cluster, m.faults(nodes), rules);
    if (p.requests === 0)
      for (const action of REPLICATION)
        m.accept(`never-enabled:${action}`, "with requests=0, only elections are checked");
  },
});
