/** The recorded checks of the specs in this folder, as rows of ../manifest.ts. */
import type { RecordedCheck } from "dscheck";

const spec = "systems/etcd-raft.ts";
const ORACLE = "dscheck; the independent search in test/systems/oracle.test.ts gives the same counts";
const OURS = "dscheck";

const checks: readonly RecordedCheck[] = [
  {
    spec,
    parameters: { nodes: 2, founders: 2, appends: 1, heartbeats: 1 },
    counts: { distinct: 1068, generated: 2506, depth: 31 },
    origin: "reference",
    source: ORACLE,
  },
  {
    spec,
    parameters: { nodes: 2, founders: 1, appends: 1, changes: 1, snapshots: 1 },
    counts: { distinct: 1649, generated: 4583, depth: 32 },
    origin: "reference",
    source: OURS,
    small: false,
  },
  {
    spec,
    counts: { distinct: 24112, generated: 78632, depth: 36 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { nodes: 2, founders: 2, proposals: 1, batching: true },
    counts: { distinct: 108330, generated: 480026, depth: 38 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { founders: 2, changes: 1, atomicReady: true },
    counts: { distinct: 19007, generated: 60710, depth: 24 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { elections: 2, restart: 0, atomicReady: true },
    counts: { distinct: 286736, generated: 1057813, depth: 33 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { elections: 2, appends: 0 },
    counts: { distinct: 30718, generated: 110767, depth: 40 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { elections: 2, appends: 0, bug: "send-before-save" },
    expect: "violated:ElectionSafety",
    counts: { traceLength: 19 },
    origin: "recorded",
    source: OURS,
    small: false,
  },
  {
    spec,
    parameters: { elections: 2, appends: 0, atomicReady: true, bug: "vote-not-saved" },
    expect: "violated:ElectionSafety",
    counts: { traceLength: 13 },
    origin: "reference",
    source: OURS,
    small: false,
  },
];

export default checks;
