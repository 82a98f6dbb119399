/** Recorded checks of small models that each isolate one problem of a Raft implementation. */
import type { RecordedCheck } from "dscheck";

export const joinChecks: readonly RecordedCheck[] = [
  {
    spec: "etcd-join.ts",
    parameters: { repair: true },
    counts: { distinct: 103, generated: 329, depth: 12 },
    origin: "reference",
    source: "dscheck 0.1.0; cross-checked on smaller models by a simple search without caches",
  },
];

export const livenessChecks: readonly RecordedCheck[] = [
  {
    spec: "etcd-pre-vote.ts",
    parameters: { answers: "own-term", refuses: false },
    expect: "violated:LeaderElected",
    counts: { distinct: 6, generated: 13, depth: 3, traceLength: 5 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "etcd-pre-vote.ts",
    counts: { distinct: 27, generated: 43, depth: 8 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC; TLC generates 44 states",
  },
  {
    spec: "etcd-check-quorum.ts",
    parameters: { answers: false },
    expect: "violated:TakesPart",
    counts: { distinct: 4, generated: 9, depth: 2, traceLength: 4 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "etcd-check-quorum.ts",
    counts: { distinct: 17, generated: 33, depth: 7 },
    origin: "reference",
    source: "reference search",
  },
  {
    spec: "dqlite-demotion.ts",
    parameters: { stepsDown: false },
    expect: "violated:LeaderFound",
    counts: { distinct: 4, generated: 6, depth: 2, traceLength: 3 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "dqlite-demotion.ts",
    parameters: { stepsDown: false, slow: true },
    counts: { distinct: 4, generated: 6, depth: 2 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "dqlite-demotion.ts",
    counts: { distinct: 7, generated: 14, depth: 3 },
    origin: "reference",
    source: "reference search",
  },
  {
    spec: "raft-disruption.ts",
    parameters: { preVote: false },
    expect: "violated:Committed",
    counts: { distinct: 10, generated: 17, depth: 4, traceLength: 4 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "raft-disruption.ts",
    parameters: { preVote: false, steady: true },
    counts: { distinct: 10, generated: 17, depth: 4 },
    origin: "tlc",
    source: "an equivalent TLA+ model, run with TLC",
  },
  {
    spec: "raft-disruption.ts",
    counts: { distinct: 6, generated: 11, depth: 3 },
    origin: "reference",
    source: "reference search",
  },
];
