/**
 * Where a program of an earlier release has another outcome now, and why that is right. Whatever is not listed here has the
 * outcome that its release gave.
 */

export interface Correction {
  /** As in recorded.json. */
  readonly program: string;
  /** What is different now. A program that is refused has the verdict `failed`. */
  readonly now: { readonly verdict?: string; readonly states?: number; readonly depth?: number };
  /** One sentence: why the outcome that the release gave was wrong, or says the same in other numbers. */
  readonly reason: string;
}

const IGNORE_IS_OFF =
  "Its lemmas read the mailboxes, so m.ignore is off; the release counts the same with unreduced=ignored.";

export const CORRECTIONS: readonly Correction[] = [
  {
    program: "0.1.0-pre.2/reference/starts-examples.ts",
    now: { states: 488 },
    reason:
      "The release took the steps of m.startAfter from only one of the two rings that arrange stands for.",
  },
  { program: "0.2.0/specs/raft.ts", now: { states: 9740, depth: 19 }, reason: IGNORE_IS_OFF },
  { program: "0.2.0/specs/raft-modules.ts", now: { states: 9740, depth: 19 }, reason: IGNORE_IS_OFF },
  { program: "0.2.0/specs/raft-leases.ts", now: { states: 10376, depth: 19 }, reason: IGNORE_IS_OFF },
  {
    program: "0.2.0/specs/raft-clients.ts",
    now: { states: 164, depth: 15 },
    reason: "Its lemmas read the mailboxes, so m.ignore is off.",
  },
  {
    program: "0.1.0-pre.2/specs/raft.ts",
    now: { states: 9740, depth: 19 },
    reason: IGNORE_IS_OFF,
  },
];

/** The same for top-level specs of earlier releases on today's modules. */
export const CORRECTIONS_OF_MODULES: readonly Correction[] = [
  {
    program: "0.1.0-pre.2/specs/raft-pre-vote.ts",
    now: { states: 304 },
    reason:
      "The released pre-vote let a server ask only once, so behaviours were missing; now each timeout asks.",
  },
];

/** Today's dqlite.ts where it differs from that of 0.1.0 and 0.2.0. test/specs/dqlite.slow.test.ts checks each entry. */
export const CORRECTIONS_OF_DQLITE = [
  {
    set: { requests: 1, snapshots: 0, writeError: 1, defect: "failed-write-kept" },
    properties: ["LeaderCompleteness"],
    before: { failed: ["LeaderCompleteness"] },
    now: { failed: [], distinct: 4612 },
    reason:
      "A follower acknowledged an entry that it had only in memory, which canonical/raft does not; two requests still give a counterexample.",
  },
] as const;
