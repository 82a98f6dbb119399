/**
 * Recorded checks of the specs in examples/paper, and of each method of `--reduce` that no other row reaches.
 * A row cannot have the counts of a reduced search, so test/specs/methods.slow.test.ts has them.
 */
import type { RecordedCheck } from "dscheck";

const PAPER = "../examples/paper";
const COUNTED = { origin: "reference", source: "counted by dscheck" } as const;

/** These rows record a method, so they need no further search for deadlocks. */
const REDUCED = {
  reduce: true,
  deadlock: false,
  origin: "recorded",
  source: "dscheck 0.10.0",
  small: false,
} as const;

const paperChecks: readonly RecordedCheck[] = [
  {
    ...COUNTED,
    spec: `${PAPER}/raft.ts`,
    parameters: { nodes: 2, maxTerm: 1, requests: 1 },
    counts: { distinct: 189, generated: 730, depth: 17 },
  },
  {
    ...COUNTED,
    spec: `${PAPER}/zab.ts`,
    parameters: { nodes: 2, requests: 1 },
    counts: { distinct: 1222, generated: 3402, depth: 26 },
  },
  {
    ...COUNTED,
    spec: `${PAPER}/paxos.ts`,
    parameters: { nodes: 2, ballots: 2 },
    counts: { distinct: 1783, generated: 4372, depth: 16 },
  },
];

/** Each of these grows large enough for the search by paths. */
const checksByPaths: readonly RecordedCheck[] = [
  { ...REDUCED, spec: `${PAPER}/raft.ts`, faults: { duplication: "any" } },
  { ...REDUCED, spec: `${PAPER}/vr.ts` },
  {
    ...REDUCED,
    spec: `${PAPER}/raft-thesis.ts`,
    parameters: { changes: 0, bug: "drop-log" },
    expect: "violated:LeaderCompleteness",
  },
];

/** Only the first spec declares no rounds. */
const checksOfAnyRounds: readonly RecordedCheck[] = [
  {
    ...REDUCED,
    spec: `${PAPER}/raft.ts`,
    parameters: { maxTerm: "any", requests: 1 },
    faults: { restart: "any", duplication: "any" },
  },
  {
    ...REDUCED,
    spec: "raft.ts",
    parameters: { maxElections: "any", requests: 1 },
    faults: { restart: "any" },
    only: "guarantees",
  },
  { ...REDUCED, spec: "plain/paxos.ts", parameters: { ballots: "any" } },
];

export const methodChecks: readonly RecordedCheck[] = [
  ...paperChecks,
  ...checksByPaths,
  ...checksOfAnyRounds,
];
