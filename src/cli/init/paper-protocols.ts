/**
 * The gates that `dscheck init` writes for the specs of examples/paper. These have no shortcuts, so an exhaustive search ends
 * only at a small size, and the bug finder does most of the work. Its limits count states, so all machines get the same result.
 * The time limit of an exhaustive search only ends a check that a new feature has made too large.
 *
 * Each check catches a mistake that the others miss. `restarts` has less work to spend than `bugs`, so it
 * starts with fewer requests or ballots. `vary` multiplies these by four.
 *
 * The reduced checks exclude deadlocks. A further search for these may not end, above all with a new feature.
 */
import type { CheckConfig } from "../../changes/gate/config.ts";
import { PAXOS_PROGRESS, VR_PROGRESS } from "./paper-progress.ts";

interface GateCheck extends Omit<CheckConfig, "spec"> {
  readonly name: string;
  /** The first line says what the check is for. The project's README repeats it. */
  readonly comment: readonly string[];
}

export interface Protocol {
  readonly id: string;
  readonly name: string;
  /** The path of the spec, relative to specs/. */
  readonly spec: string;
  readonly checks: readonly GateCheck[];
  /** The options of a first check that ends soon. */
  readonly firstOptions: readonly string[];
  /** Set if the spec has no progress properties: the code that its copy gets for them. */
  readonly progress?: string;
}

type Size = Pick<CheckConfig, "parameters" | "faults">;

const RESTART = { restart: 1 };

const MORE_WORK = "maxStates limits the work. Raise it to search longer.";

function reduced(comment: string, size: Size): GateCheck {
  return {
    name: "exhaustive",
    comment: [
      comment,
      "This check also tests the goals. If a new feature makes it too large, lower a budget.",
    ],
    ...size,
    reduce: true,
    deadlock: false,
    maxSeconds: 600,
  };
}

function finder(maxStates: number, size: Size = {}): GateCheck {
  return {
    name: "bugs",
    comment: ["The bug finder tries more servers and higher bounds than the searches.", MORE_WORK],
    ...size,
    simulate: true,
    vary: true,
    audit: false,
    maxStates,
  };
}

function finderWithRestarts(maxStates: number, size: Size): GateCheck {
  return {
    ...finder(maxStates, size),
    name: "restarts",
    comment: ["The bug finder also restarts servers, which keep only their persistent fields.", MORE_WORK],
    faults: RESTART,
  };
}

function progress({ parameters, faults }: Size): GateCheck {
  return {
    name: "progress",
    comment: [
      `Random walks ${faults === undefined ? "" : "with a restart "}test every temporal property.`,
      "requireProgress fails the check if the fair actions do not reach the goal of such a property.",
    ],
    parameters: { progress: true, ...parameters },
    ...(faults && { faults }),
    only: "temporal",
    simulate: true,
    requireProgress: true,
    audit: false,
    maxStates: 5000,
  };
}

function paper(name: string, title: string, options: string, checks: readonly GateCheck[]): Protocol {
  const spec = `../examples/paper/${name}.ts`;
  return {
    id: `paper-${name}`,
    name: `${title} as its paper states it`,
    spec,
    checks,
    firstOptions: options.split(" "),
  };
}

const RAFT_PROOF: GateCheck = {
  name: "exhaustive",
  comment: [
    "Three servers are safe with one request, and any number of terms, restarts and duplicates.",
    "This check also tests the goals. If a new feature puts its proof out of reach, it warns, and uses the bounds of fallback.",
  ],
  parameters: { maxTerm: "any", requests: 1 },
  faults: { restart: "any", duplication: "any" },
  deadlock: false,
  maxStates: 3000,
  fallback: { nodes: 2, maxTerm: 2, restart: 0, duplication: 0 },
  fallbackSeconds: 600,
};

/**
 * Many features put the proof out of reach, but not the search by paths: with membership changes and
 * snapshots, it ends in minutes. If it gives way, as it does for ReadIndex, the search of sets may not end,
 * so this check needs a fallback too.
 */
const RAFT_BOUNDED: GateCheck = {
  name: "bounded",
  comment: [
    "Three servers are safe with two terms, two requests and any number of duplicates. Most features keep this within reach.",
    "This check also tests the goals. If it grows too large, it warns, and uses the bounds of fallback.",
  ],
  faults: { duplication: "any" },
  reduce: true,
  deadlock: false,
  maxStates: 1_000_000,
  maxSeconds: 600,
  fallback: { nodes: 2, requests: 1, duplication: 0 },
  fallbackSeconds: 600,
};

/** It names its property, because the goals of a feature may need a request or a second term. */
const RAFT_DUPLICATES: GateCheck = {
  name: "duplicates",
  comment: [
    "A message arrives twice in an election of five servers. With three, one vote is enough to win.",
    "Set the budgets of a new feature to 0 here. If the check grows too large, it warns, and uses the bounds of fallback.",
  ],
  parameters: { nodes: 5, maxTerm: 1, requests: 0 },
  faults: { duplication: 1 },
  properties: ["ElectionSafety"],
  reduce: true,
  deadlock: false,
  maxStates: 20_000,
  maxSeconds: 120,
  fallback: { nodes: 2 },
  fallbackSeconds: 600,
};

/** The lemma reads `matchIndex`, which the proof could otherwise forget. It would make that search about 50 times as large. */
const WITH_LEMMA = { lemmas: true };

export const PAPER_PROTOCOLS: readonly Protocol[] = [
  paper("raft", "Raft", "--set maxTerm=any --set requests=1", [
    RAFT_PROOF,
    finder(40_000, { parameters: WITH_LEMMA }),
    finderWithRestarts(20_000, { parameters: { ...WITH_LEMMA, requests: 1 } }),
    progress({ parameters: { maxTerm: 4, requests: 3 }, faults: RESTART }),
    RAFT_BOUNDED,
    RAFT_DUPLICATES,
  ]),
  // Zab's paper assumes channels that repeat no message, so these checks have no duplicates.
  paper("zab", "Zab", "--set requests=1", [
    {
      name: "exhaustive",
      comment: [
        "Three servers are safe, and have no deadlock, with two epochs and two requests.",
        "This check also tests the goals. If a new feature makes it too large, lower a budget.",
      ],
      maxSeconds: 600,
    },
    finder(25_000),
    finderWithRestarts(15_000, { parameters: { requests: 1 } }),
    progress({ parameters: { maxEpoch: 4, requests: 3 }, faults: RESTART }),
  ]),
  // This spec has no recovery, so its replicas must not restart.
  {
    ...paper("vr", "Viewstamped Replication", "--reduce", [
      reduced("Three replicas are safe with three view changes, two requests and a duplicate.", {
        parameters: { maxView: 3 },
        faults: { duplication: 1 },
      }),
      finder(40_000),
      progress({ parameters: { maxView: 4, requests: 3 } }),
    ]),
    progress: VR_PROGRESS,
  },
  {
    ...paper("paxos", "Paxos", "--reduce", [
      reduced("Three servers are safe with three ballots, one slot and any number of restarts.", {
        faults: { restart: "any" },
      }),
      {
        ...reduced("Two servers are safe with two ballots and two slots.", {
          parameters: { nodes: 2, ballots: 2, slots: 2 },
        }),
        name: "two-slots",
      },
      {
        ...reduced("Three servers are safe with two ballots if a message arrives twice.", {
          parameters: { ballots: 2 },
          faults: { duplication: 1 },
        }),
        name: "duplicates",
      },
      finder(25_000),
      finderWithRestarts(15_000, { parameters: { ballots: 2, slots: 2 } }),
      progress({ parameters: { slots: 2 }, faults: RESTART }),
    ]),
    progress: PAXOS_PROGRESS,
  },
];
