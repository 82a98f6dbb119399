// @ts-check
/**
 * These cases compare two revisions. A target says how many times as fast as release 1ed564e this tree should be.
 *
 * Each tree runs its own specs, and defaults may differ between them: a case names every parameter that decides how
 * much there is to do. What one tree alone can be told goes into `old` or `new`.
 */
import { fileURLToPath } from "node:url";

/** @typedef {"old" | "new"} Side */
/** @typedef {{ readonly wallSeconds?: number, readonly cpuSeconds?: number }} Targets least old over new time */
/** @typedef {Readonly<Record<string, number | string | boolean>>} Parameters */

/**
 * @typedef {object} Case
 * @property {string} name
 * @property {readonly string[]} command
 * @property {Parameters} parameters
 * @property {Parameters} [quick] these instead with --quick, to end in seconds; without it the case is then left out
 * @property {readonly string[]} [old] more words for the other revision alone
 * @property {readonly string[]} [new] more words for this tree alone
 * @property {Readonly<Record<string, Targets>>} targets by the number of workers, or "any"
 * @property {number} [exitCode] the expected one, if it is not 0
 * @property {boolean} [sharesCores] decides itself how many workers there are
 */

/** @type {Parameters} */
const RAFT = {
  maxElections: 2,
  maxTerm: 20,
  requests: 2,
  restart: 0,
  stepDown: 0,
  retry: 0,
  loss: 0,
  duplication: 0,
  lemmas: true,
  ghosts: true,
};

/** The exit code of a check that a limit has stopped. */
const STOPPED = 152;

/** Both trees check this tree's copy of the spec, which the other revision may lack. @param {string} name */
const ownSpec = (name) => fileURLToPath(new URL(`audit/${name}`, import.meta.url));

/** @type {readonly Case[]} */
export const CASES = [
  {
    name: "raft, 5 nodes",
    command: ["specs/raft.ts", "--quiet"],
    parameters: { ...RAFT, nodes: 5 },
    quick: { nodes: 4, requests: 0 },
    targets: { any: { cpuSeconds: 1.6 } },
  },
  {
    name: "raft with a restart, 5 nodes, idle steps skipped",
    command: ["specs/raft.ts", "--quiet"],
    parameters: { ...RAFT, nodes: 5, restart: 1 },
    new: ["--skip-idle", "--no-deadlock"],
    targets: { any: { cpuSeconds: 2 } },
  },
  {
    name: "raft-standard, 2 elections",
    command: ["specs/classic/raft-standard.ts", "--quiet"],
    parameters: { nodes: 3, values: 1, maxElections: 2, maxRestarts: 0 },
    quick: { maxElections: 1 },
    targets: { any: { cpuSeconds: 2 } },
  },
  {
    name: "two-phase commit, 9 managers, no symmetry",
    command: ["specs/classic/two-phase-commit.ts", "--quiet", "--no-symmetry"],
    parameters: { nodes: 9 },
    quick: { nodes: 4 },
    targets: { any: { cpuSeconds: 1.6 } },
  },
  {
    name: "zab, 3 nodes",
    command: ["specs/zab.ts", "--quiet"],
    parameters: { nodes: 3, requests: 2, disconnect: 1, restart: 1 },
    quick: { requests: 0, restart: 0 },
    targets: { any: { cpuSeconds: 1.5 } },
  },
  {
    name: "raft, 3 nodes",
    command: ["specs/raft.ts", "--quiet"],
    parameters: { ...RAFT, nodes: 3 },
    quick: { requests: 0 },
    targets: {},
  },
  {
    name: "audit: hotstuff",
    command: [ownSpec("hotstuff-249.ts"), "--quiet"],
    parameters: { fixed: true },
    targets: {},
  },
  {
    name: "audit: etcd",
    command: [ownSpec("etcd-14890.ts"), "--quiet"],
    parameters: { fixed: true, clients: 5, writes: 3, breaks: 2 },
    targets: {},
  },
  {
    name: "audit: raft, 7 nodes",
    command: ["specs/raft.ts", "--quiet", "--max-depth", "13"],
    parameters: { ...RAFT, nodes: 7 },
    exitCode: STOPPED,
    targets: {},
  },
  {
    name: "audit: zab, 5 nodes",
    command: ["specs/zab.ts", "--quiet"],
    parameters: { nodes: 5 },
    targets: {},
  },
  {
    name: "audit: dqlite, 5 nodes",
    command: ["specs/dqlite.ts", "--quiet", "--max-depth", "15"],
    parameters: { nodes: 5 },
    exitCode: STOPPED,
    targets: {},
  },
  {
    name: "suite",
    command: ["suite"],
    parameters: {},
    targets: {},
    sharesCores: true,
  },
];

/**
 * A command for both trees, with what it is called in the table.
 * @typedef {object} Contest
 * @property {string} label
 * @property {Readonly<Record<Side, readonly string[]>>} commands
 * @property {Targets} targets
 */

/**
 * @param {Case} one
 * @param {{ workers: readonly number[], quick: boolean, more: Readonly<Record<Side, readonly string[]>> }} options
 * @returns {Contest[]} one for each number of workers
 */
export function contestsOf(one, { workers, quick, more }) {
  if (quick && one.quick === undefined) return [];
  const parameters = Object.entries({ ...one.parameters, ...(quick ? one.quick : {}) });
  const common = [...one.command, ...parameters.flatMap(([name, value]) => ["--set", `${name}=${value}`])];
  /** @type {(label: string, words: readonly string[], count: string) => Contest} */
  const contest = (label, words, count) => ({
    label,
    commands: {
      old: [...common, ...words, ...(one.old ?? []), ...more.old],
      new: [...common, ...words, ...(one.new ?? []), ...more.new],
    },
    // They are meant for the full sizes.
    targets: quick ? {} : { ...one.targets.any, ...one.targets[count] },
  });
  if (one.sharesCores) return [contest(one.name, [], "any")];
  return workers.map((count) => {
    const label = `${one.name}${quick ? ", smaller" : ""}, ${count} worker${count === 1 ? "" : "s"}`;
    return contest(label, ["--workers", `${count}`], `${count}`);
  });
}
