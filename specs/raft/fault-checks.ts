/** The entries of `checks` that raft.ts shares with every variant. Each is the smallest size that shows the known bugs of its fault. */
import type { SpecCheck } from "dscheck";

export const FAULT_CHECKS: readonly SpecCheck[] = [
  { name: "power loss", parameters: { maxElections: 2, requests: 1 }, faults: { powerLoss: 1 } },
  { name: "duplicates", parameters: { maxElections: 1, requests: 2 }, faults: { duplication: 1 } },
];
