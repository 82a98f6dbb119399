/**
 * dqlite's Raft: the protocol of raft.ts on the disk format of canonical/raft, with three defects of that library.
 *
 * MALLORY found that a dqlite server fails an assertion when it must truncate its log (Meng, Pirlea, Roychoudhury,
 * Sergey: Greybox fuzzing of distributed systems, CCS 2023, bug 11; canonical/raft issue #291).
 * raft/features/dqlite-disk.ts describes the disk, its defects and its assertions. bugs/mallory-11.ts separates the
 * published facts from our inferences; bugs/cr-372.ts and bugs/cr-450.ts show two of the defects.
 */
import { choice, defineSpec, faultBudget, integer, value } from "dscheck";
import { hasFault } from "./raft/cluster/options.ts";
import { declareCluster } from "./raft/cluster.ts";
import { DEFECTS, declareDisks } from "./raft/features/dqlite-disk.ts";
import { batches } from "./raft/modules/batches.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";

/** MALLORY's scenario. Entry 1 commits. Then n1 and n2 are cut off from the rest and store entry 2, and n1 crashes. */
const PUBLISHED = [
  "Timeout(n1)",
  "HandleRequestVote(n1->n2)",
  "HandleRequestVote(n1->n3)",
  "HandleRequestVoteResponse(n2->n1)",
  "HandleRequestVoteResponse(n3->n1)",
  "ClientRequest(n1)",
  "HandleAppendEntries(n1->n2)",
  "HandleAppendEntries(n1->n3)",
  "HandleAppendEntriesResponse(n2->n1)",
  "HandleAppendEntriesResponse(n3->n1)",
  "Partition({n1, n2})",
  "ClientRequest(n1)",
  "HandleAppendEntries(n1->n2)",
  "Crash(n1)",
];

export default defineSpec({
  name: "dqlite",
  summary: "dqlite's Raft with its disk format, and the log truncation bug that the fuzzer MALLORY found",
  source:
    "canonical/raft, src/uv_*.c, 2021 to 2023; Meng et al.: Greybox fuzzing of distributed systems, 2023",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 5, meaning: "number of servers" }),
    maxElections: integer({ default: 2, max: 9, meaning: "total number of elections that may start" }),
    requests: integer({ default: 2, max: 9, meaning: "client requests; each appends one log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    snapshots: integer({ default: 1, max: 9, meaning: "total number of snapshots that may be taken" }),
    restart: faultBudget({ default: 1, meaning: "crashes, each followed by a restart from disk" }),
    powerLoss: faultBudget({
      default: 0,
      meaning: "number of power losses; here they equal restarts, because all completed writes are on disk",
    }),
    writeError: faultBudget({ default: 0, meaning: "number of failed disk writes on followers" }),
    lostSegment: faultBudget({
      default: 0,
      meaning: "number of times that a running server loses its newest log files (the open segments)",
    }),
    crash: faultBudget({ default: 0, meaning: "servers that crash permanently" }),
    partition: faultBudget({ default: 0, meaning: "network partitions into two groups" }),
    start: choice(["empty", "partition"], {
      default: "empty",
      meaning:
        "the initial state. With start=empty, all logs are empty. With start=partition, n1 and n2 have one extra log entry and are cut off from the other servers; the fuzzer MALLORY reported this scenario",
    }),
    defect: choice(["none", ...DEFECTS], {
      default: "none",
      meaning: "which defect to enable in dqlite's disk code; see raft/features/dqlite-disk.ts",
    }),
  },
  assumptions: [
    {
      holds: (p) => !hasFault(p, "corruption"),
      meaning: "this spec has its own disk model and does not support the corruption fault; remove the fault",
    },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const rules = paperRules(nodes);
    const disks = m.feature("disk", () => declareDisks(m, nodes, { ...p, restart: p.restart + p.powerLoss }));
    const cluster = declareCluster(m, nodes, {
      maxElections: p.maxElections,
      entriesMax: p.entriesMax,
      requests: p.requests,
      ...disks,
      rules,
      features: p.entriesMax > 1 ? [batches] : [],
      faults: p,
      heartbeats: false,
      // Each entry carries its own index, so that the properties notice when a restart loads an entry at the wrong
      // index. With entries that are plain terms, they could miss that.
      entryFor: ({ currentTerm: term, log }) => value({ term, put: log.size + 1 }),
    });
    m.feature("disk", () => disks.declare(cluster));
    m.faults(nodes, { crash: p.crash, partition: p.partition });
    if (p.start === "partition") m.startAfter(PUBLISHED);
    declareProperties(
      m,
      { ...p, maxTerm: p.maxElections, powerLoss: 0, lemmas: false, guarantees: "alone" },
      { ...cluster, isQuorum: rules.isQuorum },
    );
  },
});
