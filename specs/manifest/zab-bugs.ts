/** Recorded checks of Zab's seeded bugs (zab/bugs.ts). */
import type { RecordedCheck } from "dscheck";
import type { Bug } from "../zab/bugs.ts";

/** A violated property, and the length of its shortest counterexample. */
type Failure = readonly [property: string, steps: number];

interface Shown {
  /** The parameters that show the bug, if the defaults do not. */
  readonly bounds?: RecordedCheck["parameters"];
  /** The first property to fail. */
  readonly first: Failure;
  /** A property that fails later, and shows the harm. */
  readonly harm?: Failure;
}

const TWO_OF_EACH = { requests: 2, disconnect: 2 };
const RESTART = { restart: 1, disconnect: 0 };

const BUGS: Readonly<Record<Exclude<Bug, "none">, Shown>> = {
  "own-history": { first: ["LeaderCompleteness", 17], harm: ["NoDeliveredTruncation", 18] },
  "history-by-epoch-alone": {
    bounds: { disconnect: 2 },
    first: ["LeaderCompleteness", 21],
    harm: ["NoDeliveredTruncation", 22],
  },
  "history-by-zxid-alone": { bounds: TWO_OF_EACH, first: ["PrimaryIntegrity", 24] },
  "longest-history": {
    bounds: TWO_OF_EACH,
    first: ["PrimaryIntegrity", 24],
    harm: ["LeaderCompleteness", 26],
  },
  "proposals-to-synced": { bounds: { requests: 2 }, first: ["NoSurprise", 17] },
  "commit-as-acknowledged": { first: ["NoSurprise", 16] },
  "repetition-refused": { bounds: { split: true }, first: ["NoSurprise", 15] },
  "answer-before-write": {
    bounds: RESTART,
    first: ["CommittedOnQuorum", 14],
    harm: ["LeaderCompleteness", 20],
  },
  "epoch-before-history": { bounds: RESTART, first: ["ProcessConsistency", 20] },
  "accepted-epoch-not-persisted": {
    bounds: RESTART,
    first: ["EpochsMonotonic", 4],
    harm: ["LeadershipEver", 11],
  },
  "current-epoch-not-persisted": {
    bounds: RESTART,
    first: ["EpochsMonotonic", 6],
    harm: ["CommittedOnQuorum", 20],
  },
  "last-transaction-not-persisted": { bounds: RESTART, first: ["CommittedOnQuorum", 12] },
  "epoch-not-later": { first: ["LeadershipEver", 11] },
  "promise-not-kept": { first: ["LeadershipEver", 11] },
  "commit-without-quorum": { first: ["CommittedOnQuorum", 9] },
  "commit-by-one-acknowledgement": { first: ["NothingStuck", 16] },
};

/** A search for a longer trace is too slow for every run of `dscheck suite`. */
const SMALL_STEPS_MAX = 17;

/** The rows with longer traces have too many states for the reference search. */
const CONFIRMED_STEPS_MAX = 20;

function rowOf(bug: string, bounds: Shown["bounds"], [property, steps]: Failure): RecordedCheck {
  return {
    spec: "zab.ts",
    parameters: { ...bounds, bug },
    expect: `violated:${property}`,
    counts: { traceLength: steps },
    origin: steps <= CONFIRMED_STEPS_MAX ? "reference" : "recorded",
    source: "dscheck 0.4.0",
    small: steps <= SMALL_STEPS_MAX,
  };
}

export const zabBugChecks: readonly RecordedCheck[] = Object.entries(BUGS).flatMap(
  ([bug, { bounds, first, harm }]) => [
    rowOf(bug, bounds, first),
    ...(harm === undefined ? [] : [{ ...rowOf(bug, bounds, harm), properties: [harm[0]] }]),
  ],
);
