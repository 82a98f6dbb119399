/** Recorded checks of published bugs in specs/raft/reports, and of their repairs. specs/bugs cites the sources. */
import type { RecordedCheck } from "dscheck";
import { CONFIRMED, MEASURED } from "./origins.ts";

export const reportChecks: readonly RecordedCheck[] = [
  {
    spec: "raft/reports/or-753.ts",
    properties: ["StateMachineSafety"],
    expect: "violated:StateMachineSafety",
    counts: { traceLength: 14 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/or-753.ts", parameters: { changed: false }, ...MEASURED },
  {
    spec: "raft/reports/or-1808.ts",
    expect: "violated:ConfigurationIsLatest",
    counts: { traceLength: 18 },
    ...MEASURED,
  },
  { spec: "raft/reports/or-1808.ts", parameters: { changed: false }, ...MEASURED },
  {
    spec: "raft/reports/or-1749.ts",
    expect: "violated:NoStaleRead",
    counts: { traceLength: 14 },
    ...MEASURED,
  },
  { spec: "raft/reports/or-1749.ts", parameters: { changed: false }, ...MEASURED },
  {
    spec: "raft/reports/tikv-9239.ts",
    expect: "violated:NoStaleRead",
    counts: { traceLength: 12 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/tikv-9239.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/nats-7600.ts",
    expect: "violated:CommittedByVoters",
    counts: { traceLength: 10 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/nats-7600.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/nats-7698.ts",
    properties: ["ElectionSafety"],
    expect: "violated:ElectionSafety",
    counts: { traceLength: 9 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/nats-7698.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/nats-5689.ts",
    properties: ["QuorumHoldsCommittedEver"],
    expect: "violated:QuorumHoldsCommittedEver",
    counts: { traceLength: 13 },
    ...MEASURED,
  },
  { spec: "raft/reports/nats-5689.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/hr-308.ts",
    expect: "violated:LoneLeaderStepsDown",
    counts: { traceLength: 5 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/hr-308.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/hr-398.ts",
    expect: "violated:OnlyVotersStand",
    counts: { traceLength: 5 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/hr-398.ts", parameters: { changed: false }, ...CONFIRMED },
  {
    spec: "raft/reports/hr-483.ts",
    expect: "violated:OnlyVotersStand",
    counts: { traceLength: 13 },
    ...CONFIRMED,
  },
  { spec: "raft/reports/hr-483.ts", parameters: { changed: false }, ...CONFIRMED },
];
