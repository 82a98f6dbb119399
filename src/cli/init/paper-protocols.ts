/**
 * The gates that `dscheck init` writes for the specs of examples/paper. These have no shortcuts, so an exhaustive search ends
 * only at a small size, and the bug finder does most of the work. Its limits count states, so all machines get the same result.
 * The time limit of an exhaustive search only ends a check that a new feature has made too large.
 */
import type { CheckConfig } from "../../ci-gate/config.ts";
import type { GateCheck, Protocol } from "./protocols.ts";

type Size = Pick<CheckConfig, "parameters" | "faults">;

const MORE_WORK = "maxStates limits the work. Raise it to search longer.";

function deadlocks(invariant: string, size: Size): GateCheck {
  return {
    name: "deadlocks",
    comment: [
      "An ordinary search of a small model looks for deadlocks.",
      "It selects one invariant, because this model may be too small to reach a goal.",
    ],
    ...size,
    properties: [invariant],
    maxSeconds: 600,
  };
}

function reduced(comment: string, size: Size): GateCheck {
  return {
    name: "exhaustive",
    comment: [
      comment,
      "This check also tests the goals. If a new feature makes it too large, lower a budget.",
    ],
    ...size,
    reduce: true,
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

function finderWithRestarts(maxStates: number, size: Size = {}): GateCheck {
  return {
    ...finder(maxStates, size),
    name: "restarts",
    comment: ["The bug finder also restarts servers, which keep only their persistent fields.", MORE_WORK],
    faults: { restart: 1 },
  };
}

function progress(parameters: Size["parameters"]): GateCheck {
  return {
    name: "progress",
    comment: [
      "Random walks with a restart test every temporal property.",
      "requireProgress fails the check if the fair actions do not reach the goal of such a property.",
    ],
    parameters: { progress: true, ...parameters },
    faults: { restart: 1 },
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
    "Three servers are safe with one request, and any number of terms and restarts.",
    "This check also tests the goals. If a new feature puts its proof out of reach, it warns, and uses the bounds of fallback.",
  ],
  parameters: { maxTerm: "any", requests: 1 },
  faults: { restart: "any" },
  maxStates: 3000,
  fallback: { nodes: 2, maxTerm: 2, restart: 0 },
  fallbackSeconds: 600,
};

/** The lemma reads `matchIndex`, which the proof could otherwise forget. It would make that search about 50 times as large. */
const WITH_LEMMA: Size = { parameters: { lemmas: true } };

export const PAPER_PROTOCOLS: readonly Protocol[] = [
  paper("raft", "Raft", "--set maxTerm=any --set requests=1", [
    RAFT_PROOF,
    finder(100_000, WITH_LEMMA),
    finderWithRestarts(40_000, WITH_LEMMA),
    deadlocks("ElectionSafety", { parameters: { nodes: 2, maxTerm: 1, requests: 1 } }),
    progress({ maxTerm: 4, requests: 3 }),
  ]),
  paper("zab", "Zab", "--set requests=1", [
    {
      name: "exhaustive",
      comment: [
        "Three servers are safe, and have no deadlock, with two epochs and two requests.",
        "This check also tests the goals. If a new feature makes it too large, lower a budget.",
      ],
      maxSeconds: 600,
    },
    finder(60_000),
    finderWithRestarts(30_000),
    progress({ maxEpoch: 4, requests: 3 }),
  ]),
  // This spec has no recovery, so its replicas must not restart.
  paper("vr", "Viewstamped Replication", "--reduce", [
    reduced("Three replicas are safe with three view changes and two requests.", {
      parameters: { maxView: 3 },
    }),
    finder(100_000),
    deadlocks("CommittedSurvives", { parameters: { maxView: 1, requests: 0 } }),
  ]),
  paper("paxos", "Paxos", "--reduce", [
    reduced("Three servers are safe with three ballots and any number of restarts.", {
      faults: { restart: "any" },
    }),
    finder(60_000),
    finderWithRestarts(30_000),
    deadlocks("Agreement", { parameters: { ballots: 1 } }),
  ]),
];
