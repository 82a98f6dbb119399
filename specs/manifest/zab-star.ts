/** Recorded checks of plain/zab-star.ts. The number of sets depends on the order of a search, so no row records it. */
import type { RecordedCheck } from "dscheck";

const spec = "plain/zab-star.ts";
const SMALL = { spec, origin: "reference", source: "counted by dscheck" } as const;
const REDUCED = {
  spec,
  reduce: true,
  deadlock: false,
  origin: "recorded",
  source: "dscheck 0.6.0",
  small: false,
} as const;
const FIVE_SERVERS = { nodes: 5, requests: 2 };

/** Each seeded bug, with the invariant or action that fails first. */
const FAILURES = {
  "epoch-not-later": "OneLeaderPerEpoch",
  "promise-not-kept": "OneLeaderPerEpoch",
  "equal-epoch-counted": "OneLeaderPerEpoch",
  "own-history": "PrimaryIntegrity",
  "history-by-epoch-alone": "PrimaryIntegrity",
  "history-by-zxid-alone": "PrimaryIntegrity",
  "longest-history": "PrimaryIntegrity",
  "commit-as-acknowledged": "TotalOrderAndAgreement",
  "proposals-to-synced": "PROPOSE",
  "commit-without-quorum": "PrimaryIntegrity",
  "accepted-epoch-not-persisted": "OneLeaderPerEpoch",
  "current-epoch-not-persisted": "PrimaryIntegrity",
  "last-transaction-not-persisted": "PrimaryIntegrity",
};

function rowOfBug([bug, failure]: [string, string]): RecordedCheck {
  const election = bug === "equal-epoch-counted" ? "free" : "oracle";
  return {
    ...REDUCED,
    parameters: { ...FIVE_SERVERS, maxEpoch: 3, election, bug },
    expect: `violated:${failure}`,
  };
}

export const zabStarChecks: readonly RecordedCheck[] = [
  { ...SMALL, parameters: { nodes: 2 }, counts: { distinct: 1234, generated: 3860, depth: 34 } },
  {
    ...SMALL,
    parameters: { maxEpoch: 1, election: "free" },
    counts: { distinct: 3158, generated: 16117, depth: 37 },
  },
  { ...REDUCED, parameters: { ...FIVE_SERVERS, maxEpoch: 4 } },
  { ...REDUCED, parameters: { ...FIVE_SERVERS, maxEpoch: 4, election: "free" } },
  ...Object.entries(FAILURES).map(rowOfBug),
];
