/**
 * Recorded checks of zookeeper.ts with `files=true`. These two defects of ZooKeeper 3.9.6 have no ticket that we know
 * of. specs/bugs has the others: zk-4837, zk-5094 and zk-2354.
 */
import type { RecordedCheck } from "dscheck";

const RECORDED = { spec: "zookeeper.ts", origin: "recorded" } as const;
const LOST_COMMIT = { files: true, commonHistory: true, truncKeepsMemory: true, restart: 2 };

export const zookeeperFileChecks: readonly RecordedCheck[] = [
  {
    ...RECORDED,
    parameters: { files: true },
    counts: { distinct: 65330, generated: 151969, depth: 44 },
    source: "dscheck; the model with files and without their defects",
    small: false,
  },
  {
    ...RECORDED,
    parameters: { files: true, restart: 0, truncKeepsFirst: true },
    properties: ["CommittedStable"],
    expect: "violated:CommittedStable",
    counts: { traceLength: 17 },
    origin: "reference",
    source:
      "reference search; TRUNC keeps the first log entry, which unmodified ZooKeeper 3.9.6 also shows without dscheck",
  },
  {
    ...RECORDED,
    parameters: { files: true, restart: 0 },
    counts: { distinct: 4288, generated: 9356, depth: 34 },
    origin: "reference",
    source: "reference search; the same bounds without truncKeepsFirst",
  },
  {
    ...RECORDED,
    parameters: { ...LOST_COMMIT, leaderAppliesLate: true },
    properties: ["LeaderCompleteness"],
    expect: "violated:LeaderCompleteness",
    counts: { traceLength: 18 },
    source:
      "dscheck; TRUNC removes a committed transaction, which ZooKeeper 3.9.6 has shown only under a driver",
    small: false,
  },
  {
    ...RECORDED,
    parameters: LOST_COMMIT,
    counts: { distinct: 1442813, generated: 3318466, depth: 54 },
    source: "dscheck; the same bounds without leaderAppliesLate",
    small: false,
  },
];
