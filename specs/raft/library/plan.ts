/** Decides what a check does, from its parameters and the driver's hello. */
import { type DriverHello, ParameterError } from "dscheck";
import { type BasicValues, type FullValues, fullRaftParameters } from "./parameters.ts";

export const WARNINGS = [
  "ReadHasQuorum",
  "KeepsEntries",
  "VotersFollowLog",
  "CommitsSendersEntry",
  "MatchFromOwnTerm",
  "ElectedByMajority",
  "OneChange",
  "VotesOnRequest",
  "KeepsCandidacy",
  "VotersAreRecent",
] as const;
export type WarningName = (typeof WARNINGS)[number];

const PROPERTIES = [
  "Linearizable",
  "ElectionSafety",
  "LeaderAppendOnly",
  "LogMatching",
  "LeaderCompleteness",
  "StateMachineSafety",
  "TermGrows",
  "CommitGrows",
  "CommitsOwnTerm",
  "CommittedOnMajority",
  "CommitsWritesOnce",
  "ReportsCommittedWrites",
  "MatchGrows",
  "NextAboveMatch",
  "Progress",
  "Elected",
  "WriteCommitted",
  "ReadAnswered",
  "SecondLeader",
  "SnapshotInstalled",
  ...WARNINGS,
] as const;
export type PropertyName = (typeof PROPERTIES)[number];

type Limit = Exclude<keyof FullValues, "without">;

/** The parameter that limits each standard input. */
const LIMITS: Readonly<Record<string, Limit>> = {
  timeout: "elections",
  heartbeat: "heartbeats",
  propose: "writes",
  read: "reads",
  snapshot: "snapshots",
  add: "additions",
  addLearner: "additions",
  remove: "removals",
  transfer: "transfers",
  restart: "restart",
  disconnect: "disconnect",
  crashAfter: "crashAfter",
};

/** The inputs that only follow other events, and so have no budget. */
export const FOLLOWING = ["start", "connect"];

export interface Plan {
  readonly isFull: boolean;
  readonly hello: DriverHello;
  /** The number of nodes, including spares. */
  readonly size: number;
  /** The members at the start. */
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly needsVoters: boolean;
  /** The driver's further inputs. */
  readonly timers: readonly string[];
  readonly progress: number;
  readonly diskWrites: number;
  /** The budgets that the check cannot spend, such as "restart=3". */
  readonly idleBudgets: readonly string[];
  /** Returns the budget of an input; 0 if the check never gives it. */
  readonly limit: (input: string) => number;
  readonly hears: (input: "start" | "connect" | "disconnect") => boolean;
  readonly checks: (property: PropertyName) => boolean;
}

type Limits = Omit<Plan, "idleBudgets">;

export const oneTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1);

export function basicPlan(p: BasicValues, hello: DriverHello): Plan {
  const limits: Record<string, number> = {
    timeout: p.elections,
    heartbeat: p.heartbeats,
    propose: p.writes,
    read: p.reads,
  };
  return {
    isFull: false,
    hello,
    size: p.nodes,
    voters: oneTo(p.nodes),
    learners: [],
    needsVoters: false,
    timers: [],
    progress: 0,
    diskWrites: 0,
    idleBudgets: [],
    limit: (input) => limits[input] ?? 0,
    // If the driver does not declare its links, these inputs belong to the spec's own actions.
    hears: (input) => hello.links !== null && hello.inputs.includes(input),
    checks: () => true,
  };
}

export function fullPlan(p: BasicValues, hello: DriverHello): Plan {
  expectFullValues(p);
  const timers = hello.inputs.filter(
    (input) =>
      !Object.hasOwn(LIMITS, input) &&
      !FOLLOWING.includes(input) &&
      (hello.timers[input] ?? "any") !== "never",
  );
  const without = namesIn(p.without, [...Object.keys(LIMITS), ...timers, ...PROPERTIES]);
  // A connection can close even if the library does not hear of it.
  const usable = [...hello.inputs, "disconnect"].filter(
    (input) => !without.includes(input) && (hello.timers[input] ?? "any") !== "never",
  );
  const limit = (input: string): number => (usable.includes(input) ? p[LIMITS[input] ?? "timers"] : 0);
  const additions = limit("add") + limit("addLearner");
  const spares = hello.members && additions > 0 ? p.spares : 0;
  const voters = p.nodes - p.learners;
  const plan: Limits = {
    isFull: true,
    hello,
    size: p.nodes + spares,
    voters: oneTo(voters),
    learners: oneTo(p.nodes).slice(voters),
    needsVoters: p.learners + spares + limit("remove") > 0,
    timers,
    progress: usable.includes("propose") && !without.includes("Progress") ? p.progress : 0,
    diskWrites: p.diskWrites,
    limit,
    hears: (input) => hello.inputs.includes(input),
    checks: (property) => !without.includes(property),
  };
  expectPossible(p, plan);
  return { ...plan, idleBudgets: idleBudgets(p, plan) };
}

function expectFullValues(p: BasicValues): asserts p is FullValues {
  const missing = Object.keys(fullRaftParameters).find((name) => !(name in p));
  if (missing !== undefined)
    throw new ParameterError(
      `raftLibrary with full: true needs the parameter ${missing}; declare fullRaftParameters`,
    );
}

function namesIn(list: string, known: readonly string[]): string[] {
  const names = list.split(/[\s,]+/).filter((name) => name !== "");
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  throw new ParameterError(
    `parameter without: cannot leave out "${unknown}"; choose from ${known.join(", ")}`,
  );
}

function expectPossible(p: FullValues, { hello, limit }: Limits): void {
  if (limit("timeout") === 0)
    throw new ParameterError(
      `no leader can be elected without the input timeout; the driver must list it, and it cannot be left out`,
    );
  if (p.learners >= p.nodes)
    throw new ParameterError(
      `parameter learners: ${p.learners} of ${p.nodes} nodes leaves no voter; raise --nodes`,
    );
  if (p.learners > 0 && !hello.members)
    throw new ParameterError(
      `parameter learners: the driver of ${hello.library} starts only voters; its hello needs "members":true`,
    );
}

/**
 * Refuses a budget that the user has changed, but that the check cannot spend. A default of `--simulate` must be accepted,
 * although the user may have typed the same number. So those budgets are returned, for the verdict to name.
 */
function idleBudgets(p: FullValues, { limit, timers, size, progress }: Limits): string[] {
  const idle: string[] = [];
  const expect = (name: Limit, isUsed: boolean, need: string): void => {
    const declared = fullRaftParameters[name];
    if (isUsed || [0, declared.default].includes(p[name])) return;
    if (p[name] !== declared.simulate)
      throw new ParameterError(`parameter ${name}: ${p[name]} has no effect without ${need}; remove it`);
    const budget = `${name}=${p[name]}`;
    if (!idle.includes(budget)) idle.push(budget);
  };
  const isGiven = (input: string): boolean => limit(input) > 0;
  for (const name of Object.values(LIMITS)) {
    const inputs = Object.keys(LIMITS).filter((input) => LIMITS[input] === name);
    expect(name, inputs.some(isGiven), `the driver's input ${inputs.join(" or ")}`);
  }
  expect("timers", timers.some(isGiven), "a further input of the driver");
  expect("spares", size > p.nodes, 'additions, and a driver with "members":true');
  expect("additions", size > p.nodes || p.learners > 0, "spares or learners");
  expect("diskWrites", isGiven("crashAfter"), "the fault crashAfter");
  expect("progress", progress > 0, "the input propose and the property Progress");
  return idle;
}
