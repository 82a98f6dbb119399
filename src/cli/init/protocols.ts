/**
 * The gates that `dscheck init` writes for the protocols in specs/plain. bench/gate.js measures them: they must pass
 * correct changes of the spec, and catch mistakes. A new property joins the checks of its class without an edit.
 *
 * Only walks test temporal properties. A bounded search leaves "a leader is elected" undecided, and must keep all
 * ignored messages. The walks vary only `nodes`. Their budgets are generous already, and with a temporal property, each
 * varied budget would add the costly search of a neighbour.
 */
import type { CheckConfig } from "../../ci-gate/config.ts";

export interface GateCheck extends Omit<CheckConfig, "spec"> {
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
  readonly firstOptions?: readonly string[];
  /** Set if the spec has shortcuts: the pattern that has the same protocol without them. */
  readonly withoutShortcuts?: string;
  /** Set if the spec has no progress properties: the code that its copy gets for them. */
  readonly progress?: string;
}

type Bounds = Pick<CheckConfig, "parameters" | "faults">;

/** These searches do not use `reduce`. After a change such as pre-vote, it would have neither rounds nor ignored messages. */
function search(name: string, comment: string, { parameters, ...options }: Bounds): GateCheck {
  return {
    name,
    comment: [comment],
    parameters: { lemmas: true, ...parameters },
    ...options,
    only: "safety",
  };
}

function progressWalks({ parameters, ...options }: Bounds): GateCheck {
  return {
    name: "progress",
    comment: [
      "Random walks on 3, 4, 5 and 7 servers test every temporal property.",
      "requireProgress fails the check if the fair actions do not reach the goal of such a property.",
      "maxStates limits the work, so the result is the same on every machine. Raise it to search longer.",
    ],
    parameters: { progress: true, ...parameters },
    ...options,
    only: "temporal",
    simulate: true,
    vary: ["nodes"],
    requireProgress: true,
    maxStates: 20_000,
  };
}

function crashWalks({ parameters }: Pick<CheckConfig, "parameters">): GateCheck {
  return {
    name: "crash-progress",
    comment: [
      "Every temporal property holds while one server stays down.",
      "A property can exempt that server with environment.isDown(s, i).",
      'If a property needs all servers, add skipProperties: ["ItsName"] here.',
    ],
    parameters: { progress: true, ...parameters },
    faults: { crash: 1 },
    only: "temporal",
    simulate: true,
    requireProgress: true,
    maxStates: 3000,
  };
}

function safetyWalks(maxStates: number, { parameters, ...options }: Bounds): GateCheck {
  return {
    name: "walks",
    comment: [
      "Random walks look for safety bugs beyond the bounds of the searches. Give a new budget a generous value here.",
      "The checks above have already audited the spec's code.",
    ],
    parameters: { lemmas: true, ...parameters },
    ...options,
    only: "safety",
    simulate: true,
    vary: ["nodes"],
    audit: false,
    maxStates,
  };
}

/** This is a simulation, because a search without requests would fail for each action that needs a log entry. */
const RAFT_ELECTIONS: GateCheck = {
  name: "elections",
  comment: ["Only elections, among five servers. With three, a single vote hides a mistake in counting."],
  parameters: { lemmas: true, learn: true, nodes: 5, requests: 0 },
  faults: { duplication: 2 },
  only: "safety",
  simulate: true,
  maxStates: 20_000,
};

/** Without faults, some walks let two servers lead in turns (walks/turns). */
const RAFT_DIVERGED: GateCheck = {
  name: "diverged-logs",
  comment: ["Three servers make progress after their logs have diverged over several terms."],
  parameters: { progress: true, learn: true, maxElections: 8, requests: 8 },
  only: "temporal",
  simulate: true,
  requireProgress: true,
  audit: false,
  maxStates: 8000,
};

/** This search cannot decide all lemmas. `lemmas` is on for its fairness, without which a user's temporal property is refused. */
const RAFT_UNBOUNDED: GateCheck = {
  name: "any-elections",
  comment: [
    "The guarantees hold for three servers and one request, with any number of elections and restarts.",
    "A correct change may put this proof out of reach. The check then warns, and searches within the bounds of fallback.",
  ],
  parameters: { lemmas: true, learn: true, maxElections: "any", requests: 1 },
  faults: { restart: "any" },
  only: "guarantees",
  reduce: true,
  maxStates: 3000,
  maxSeconds: 120,
  fallback: { maxElections: 2, restart: 2 },
};

/** A server meets a leader of an earlier epoch only after two disconnects. */
const ZAB_PROMISES: GateCheck = {
  name: "promises",
  comment: [
    "Servers may join an earlier leader. Only this check tests that they keep their promises.",
    "A leader may wait here for a timeout, which only the checks of progress have. That is no deadlock.",
  ],
  parameters: { lemmas: true, election: "free" },
  faults: { disconnect: 2 },
  only: "safety",
  deadlock: false,
};

export const PROTOCOLS: readonly Protocol[] = [
  {
    id: "raft",
    name: "Raft in one file",
    spec: "plain/raft.ts",
    withoutShortcuts: "paper-raft",
    checks: [
      search("basic", "Three servers, two elections, and two requests, which may share a message.", {
        parameters: { learn: true, entriesMax: 2 },
      }),
      search("restart", "A server restarts.", {
        parameters: { learn: true, requests: 1 },
        faults: { restart: 1 },
      }),
      search("duplication", "A message arrives twice.", {
        parameters: { learn: true },
        faults: { duplication: 1 },
      }),
      progressWalks({
        parameters: { learn: true, maxElections: 5, requests: 4 },
        faults: { restart: 1, duplication: 1 },
      }),
      crashWalks({ parameters: { learn: true, maxElections: 3 } }),
      safetyWalks(150_000, {
        parameters: { learn: true, maxElections: 8, requests: 8 },
        faults: { restart: 2, duplication: 2 },
      }),
      RAFT_ELECTIONS,
      RAFT_DIVERGED,
      RAFT_UNBOUNDED,
    ],
  },
  {
    id: "zab",
    name: "Zab in one file",
    spec: "plain/zab.ts",
    withoutShortcuts: "paper-zab",
    checks: [
      search("basic", "Three servers, two requests and one lost connection.", {
        parameters: { requests: 2 },
      }),
      search("restart", "A server restarts.", { faults: { disconnect: 0, restart: 1 } }),
      progressWalks({ parameters: { requests: 4 }, faults: { disconnect: 2, restart: 1 } }),
      crashWalks({ parameters: { requests: 2 } }),
      safetyWalks(100_000, { parameters: { requests: 8 }, faults: { disconnect: 4, restart: 2 } }),
      ZAB_PROMISES,
    ],
  },
];

/** Switches `learn` on in the text of a spec that has this flag, so that it also applies on the command line. */
export function withLearning(text: string): string {
  return text.replace(/(?<=learn: flag\(\{\s+default: )false/, "true");
}
