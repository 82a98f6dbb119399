/**
 * The commands that the manual offers for a topic, with the seeded bugs of that topic. A command must fail on each of them,
 * or its page must name the bug and give a command that fails on it.
 */
import { expect } from "vitest";
import { BUG_NAMES as RAFT_NAMES } from "../../specs/raft/bugs.ts";
import { BUG_NAMES as ZAB_NAMES } from "../../specs/zab/bugs.ts";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { dscheck, ROOT } from "../cli/binary.ts";

/** A value of the parameter `bug`, or `NAME=VALUE` for a mistake that has another parameter. */
type SeededBug = string;

interface Miss {
  readonly bugs: readonly SeededBug[];
  /** The page's words for these bugs. By default, the page has their names. */
  readonly called?: string;
  /** A command that fails on them, or options to add to the offered command. The page has this text. */
  readonly seenBy: string;
  /** If true, the offered command refuses these bugs, or may not end because they switch off a shortcut. */
  readonly hasNoVerdict?: boolean;
}

export interface Offer {
  readonly pages: readonly string[];
  /** The words after `npx dscheck`. */
  readonly command: string;
  readonly topic: readonly SeededBug[];
  readonly misses?: readonly Miss[];
  /** If true, the claim is about all sizes of the plain command. Otherwise it is about the main size. */
  readonly hasSizes?: boolean;
}

export interface Trial {
  readonly command: string;
  readonly bug: SeededBug | null;
  readonly outcome: "fails" | "passes";
}

const without = (all: readonly string[], some: readonly string[]): string[] =>
  all.filter((one) => !some.includes(one));

const [README, SPECS, RAFT, ZAB] = [
  "README.md",
  "specs/README.md",
  "docs/protocols/RAFT.md",
  "docs/protocols/ZAB.md",
];

const RAFT_BUGS = without(RAFT_NAMES, ["none"]);
const RAFT_FAULT_BUGS = [
  ...RAFT_BUGS.filter((bug) => bug.endsWith("-not-persisted")),
  "entries-not-synced",
  "compaction-resets-vote",
  "match-index-not-monotone",
];
const RAFT_CORE = "specs/raft.ts --set maxElections=3 --set requests=3 --one-model";
const RAFT_FAULTS = "specs/raft.ts --faults powerLoss=1,duplication=1 --one-model";

/** The bug repetition-refused needs split=true, with which the correct Zab fails too. */
const ZAB_BUGS = without(ZAB_NAMES, ["none", "repetition-refused"]);
const ZAB_SAFETY = "specs/zab.ts --set requests=2 --faults restart=1 --one-model";

/** The star has no steps between a follower's writes, and no liveness. */
const STAR_BUGS = [
  ...without(ZAB_BUGS, ["answer-before-write", "epoch-before-history", "commit-by-one-acknowledgement"]),
  "equal-epoch-counted",
];

/** The checks for any number of elections have only the guarantees, and no fault but restarts. */
const ANY_ELECTIONS = "--set maxElections=any --faults restart=any";
const ELECTION_BUGS = ["quorum-off-by-one", "vote-granted-twice", "vote-not-persisted"];
const BEYOND_GUARANTEES: readonly Miss[] = [
  {
    bugs: without(RAFT_BUGS, [...ELECTION_BUGS, ...RAFT_FAULT_BUGS]),
    called: "a mistake that only a lemma",
    seenBy: RAFT_CORE,
    hasNoVerdict: true,
  },
  {
    bugs: without(RAFT_FAULT_BUGS, ELECTION_BUGS),
    called: "another fault shows",
    seenBy: RAFT_FAULTS,
    hasNoVerdict: true,
  },
];

const FIVE_NODES: readonly Offer[] = [
  {
    pages: ["docs/about/PERFORMANCE.md"],
    command: "examples/paper/raft.ts --reduce --nodes 5 --set maxTerm=4 --faults restart=any",
    topic: ["bug=true"],
  },
  { pages: [README], command: "specs/raft.ts --nodes 5", topic: RAFT_BUGS, hasSizes: true },
  {
    pages: [RAFT],
    command: `specs/raft.ts --reduce --only guarantees --nodes 5 --set requests=2 ${ANY_ELECTIONS}`,
    topic: RAFT_BUGS,
    misses: BEYOND_GUARANTEES,
  },
  {
    pages: [ZAB],
    command:
      "specs/plain/zab-star.ts --reduce --nodes 5 --set requests=2 --set maxEpoch=4 --set election=free",
    topic: STAR_BUGS,
  },
];

const OF_RAFT: readonly Offer[] = [
  { pages: [README], command: "specs/raft.ts --nodes 3", topic: RAFT_BUGS, hasSizes: true },
  {
    pages: ["docs/protocols/SPECS.md"],
    command: "examples/paper/raft.ts --set maxTerm=any --faults restart=any,duplication=any",
    topic: ["bug=true"],
  },
  {
    pages: [RAFT],
    command: `specs/raft.ts --reduce --only guarantees --nodes 3 --set requests=3 ${ANY_ELECTIONS}`,
    topic: RAFT_BUGS,
    misses: BEYOND_GUARANTEES,
  },
  { pages: [SPECS, RAFT], command: RAFT_CORE, topic: without(RAFT_BUGS, RAFT_FAULT_BUGS) },
  { pages: [SPECS, RAFT], command: RAFT_FAULTS, topic: RAFT_FAULT_BUGS },
  { pages: [SPECS], command: "specs/raft-modules.ts --set preVote=true", topic: ["leader-grants-pre-vote"] },
  {
    pages: [SPECS],
    command: "specs/raft-modules.ts --set singleChanges=true --set changes=2",
    topic: ["concurrent-changes", "identity-reused", "change-before-own-entry"],
    misses: [
      {
        bugs: ["change-before-own-entry"],
        seenBy: "--nodes 4 --set maxElections=3 --set requests=0 --property LeaderCompleteness",
      },
    ],
  },
  {
    pages: [SPECS],
    command: "specs/raft-modules.ts --set joint=true --set changes=2",
    // The published bug change-before-own-entry concerns only changes of a single server.
    topic: ["concurrent-changes", "identity-reused"],
  },
  {
    pages: [SPECS],
    command: "specs/raft-modules.ts --set snapshots=true --set compaction=true",
    topic: ["snapshot-boundary", "term-from-snapshot", "first-entry-appended-blindly"],
    misses: [{ bugs: ["first-entry-appended-blindly"], seenBy: "--set requests=2 --faults retry=1" }],
  },
  {
    pages: [SPECS],
    command: "specs/raft-modules.ts --set followerReads=true --set noOp=true --set linearizable=true",
    topic: ["read-not-confirmed", "follower-reads-early"],
  },
  {
    pages: [SPECS],
    command: "specs/raft-leases.ts --faults restart=1",
    topic: ["promise-not-persisted", "lease-ends-by-timer"],
  },
  {
    pages: [SPECS],
    command: "specs/raft-modules.ts --set sessions=true --set expiries=1",
    topic: ["expired-session-renewed", "sessions-not-in-snapshot"],
    misses: [
      {
        bugs: ["sessions-not-in-snapshot"],
        seenBy: "--nodes 2 --set snapshots=true --faults restart=1",
        hasNoVerdict: true,
      },
    ],
  },
];

const OF_ZAB: readonly Offer[] = [
  { pages: [SPECS, ZAB], command: ZAB_SAFETY, topic: ZAB_BUGS },
  { pages: [SPECS, ZAB], command: "specs/zab.ts --set calm=true", topic: ["commit-by-one-acknowledgement"] },
  { pages: [ZAB], command: "specs/zab.ts", topic: ZAB_BUGS, hasSizes: true },
  {
    pages: [ZAB],
    command: "specs/zab.ts --set election=free --set lazy=true --faults disconnect=2",
    topic: ["equalEpoch=counted"],
  },
  {
    pages: [SPECS],
    command: "specs/zookeeper.ts --set files=true",
    topic: [
      "truncKeepsFirst",
      "truncKeepsSnapshot",
      "truncKeepsMemory",
      "restartCanFail",
      "leaderAppliesLate",
    ].map((name) => `${name}=true`),
    misses: [
      {
        bugs: ["truncKeepsMemory=true"],
        called: "`truncKeepsMemory`",
        seenBy: "--set commonHistory=true --set leaderAppliesLate=true --faults disconnect=2,restart=0",
      },
    ],
  },
  { pages: [SPECS], command: "specs/zookeeper-election.ts --set epochs=2", topic: ["comparesEpochs=false"] },
];

const OF_OTHERS: readonly Offer[] = [
  { pages: [SPECS], command: "specs/plain/paxos.ts", topic: ["votes-ignored", "promise-broken"] },
  {
    pages: [SPECS],
    command: "specs/tendermint.ts --set rounds=3",
    topic: [
      "quorum-off-by-one",
      "lock-ignored",
      "polka-not-checked",
      "decide-on-prevotes",
      "old-polka-unlocks",
      "nil-precommit-unlocks",
    ],
  },
];

export const OFFERS: readonly Offer[] = [...FIVE_NODES, ...OF_RAFT, ...OF_ZAB, ...OF_OTHERS];

/** The specs of these commands have no seeded bug of the topic. */
export const WITHOUT_SEEDED_BUGS: readonly string[] = [
  "specs/raft.ts --nodes 2 --set calm=true",
  "specs/raft.ts --nodes 5 --set maxElections=3 --set requests=0 --faults duplication=1 --allow-note never-enabled --one-model",
  "specs/zab.ts --nodes 4",
  "specs/zab.ts --set election=fast",
];

/** Each command also runs without a bug, because one that always fails would prove nothing. */
function trialsOf({ command, topic, misses = [] }: Offer): Trial[] {
  const missed = misses.flatMap(({ bugs }) => bugs);
  const passing = misses.flatMap(({ bugs, hasNoVerdict }) => (hasNoVerdict ? [] : bugs));
  const failing = (words: string, bugs: readonly SeededBug[]): Trial[] => [
    { command: words, bug: null, outcome: "passes" },
    ...bugs.map((bug) => ({ command: words, bug, outcome: "fails" as const })),
  ];
  return [
    ...failing(command, without(topic, missed)),
    ...passing.map((bug) => ({ command, bug, outcome: "passes" as const })),
    ...misses.flatMap(({ bugs, seenBy }) =>
      failing(seenBy.startsWith("--") ? `${command} ${seenBy}` : seenBy, bugs),
    ),
  ];
}

export const TRIALS: ReadonlyMap<string, Trial> = new Map(
  OFFERS.flatMap(trialsOf).map((trial) => [
    `${trial.command} ${trial.outcome} with ${trial.bug ?? "no bug"}`,
    trial,
  ]),
);

export function expectOutcome({ command, bug, outcome }: Trial): void {
  const seeded = bug === null ? [] : ["--set", bug.includes("=") ? bug : `bug=${bug}`];
  const hasSizes = OFFERS.some((offer) => offer.command === command && offer.hasSizes);
  const words = [...command.split(" "), ...seeded, "--workers", "1", "--format", "json"];
  const { stdout } = dscheck(words, ROOT, { DSCHECK_ONE_MODEL: hasSizes ? undefined : "1" });
  const { verdict }: CheckReport = JSON.parse(stdout);
  expect(verdict).toMatch(outcome === "fails" ? /^violated$/ : /^holds/);
}
