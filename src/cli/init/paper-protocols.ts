/**
 * The gates that `dscheck init` writes for the specs of examples/paper. One check searches the sizes of the spec. These are
 * small, because the specs have no shortcuts, so the bug finder goes further. All limits count work, and no time.
 *
 * `restarts` has less work to spend than `bugs`, so it
 * starts with fewer requests or ballots. `vary` multiplies these by four.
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

const EXHAUSTIVE: GateCheck = {
  name: "exhaustive",
  comment: [
    "All properties hold with the spec's defaults, and in the sizes of its field checks.",
    "If a new feature puts a size out of reach, the check warns, and falls back to lower budgets.",
  ],
  fallback: true,
};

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

/** The lemma reads `matchIndex`, which the proof could otherwise forget. It would make that search about 50 times as large. */
const WITH_LEMMA = { lemmas: true };

export const PAPER_PROTOCOLS: readonly Protocol[] = [
  paper("raft", "Raft", "--set maxTerm=any --set requests=1", [
    EXHAUSTIVE,
    finder(40_000, { parameters: WITH_LEMMA }),
    finderWithRestarts(20_000, { parameters: { ...WITH_LEMMA, requests: 1 } }),
    progress({ parameters: { maxTerm: 4, requests: 3 }, faults: RESTART }),
  ]),
  paper("zab", "Zab", "--set requests=1", [
    EXHAUSTIVE,
    finder(25_000),
    finderWithRestarts(15_000, { parameters: { requests: 1 } }),
    progress({ parameters: { maxEpoch: 4, requests: 3 }, faults: RESTART }),
  ]),
  // This spec has no recovery, so its replicas must not restart.
  {
    ...paper("vr", "Viewstamped Replication", "--reduce", [
      EXHAUSTIVE,
      finder(40_000),
      progress({ parameters: { maxView: 4, requests: 3 } }),
    ]),
    progress: VR_PROGRESS,
  },
  {
    ...paper("paxos", "Paxos", "--reduce", [
      EXHAUSTIVE,
      {
        name: "two-slots",
        comment: [
          "Two servers reach the goals with two slots. In the check above, one size suffices for a goal.",
        ],
        parameters: { nodes: 2, ballots: 2, slots: 2 },
        reduce: true,
        deadlock: false,
      },
      finder(25_000),
      finderWithRestarts(15_000, { parameters: { ballots: 2, slots: 2 } }),
      progress({ parameters: { slots: 2 }, faults: RESTART }),
    ]),
    progress: PAXOS_PROGRESS,
  },
];
