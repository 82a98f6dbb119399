// @ts-check
/** The rows of bench/commands.js. Each job runs in a new directory that has the files of bench/commands/inputs. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { backupLog, lockChecks, relayScenario, relaySteps } from "./generated.js";
import { commandIn } from "./package.js";

/**
 * @typedef {object} Job
 * @property {readonly string[]} command the command that is timed
 * @property {Readonly<Record<string, string>>} [files] further files, by name
 * @property {{ command: readonly string[], code: number }} [before] a command that prepares the job, and is not timed
 */

/**
 * @typedef {object} Row
 * @property {string} name
 * @property {string} input describes the inputs
 * @property {readonly [Job, Job]} jobs the small job, and the large one
 * @property {number} [code] the expected exit code; 0 if omitted
 * @property {RegExp} result the output must match it
 * @property {string} unit
 * @property {readonly [number, number] | ((output: string) => number)} sizes the sizes of the jobs, or how to read one
 * @property {string} [needs] a program that the machine may lack
 */

const REPORT_KINDS =
  "text json junit sarif github markdown html mermaid shiviz itf tlc scenario vitest script";
const HOLDS = /^Verdict +HOLDS/m;
const NOTHING_FOUND = /^Verdict +NOTHING FOUND/m;

/**
 * @param {RegExp} pattern its first group is a number
 * @returns {(output: string) => number}
 */
const numberIn = (pattern) => (output) => Number(pattern.exec(output)?.[1].replaceAll(",", ""));

/**
 * @param {RegExp} pattern
 * @returns {(output: string) => number}
 */
const countOf = (pattern) => (output) => [...output.matchAll(pattern)].length;

const STATES = { unit: "state", sizes: numberIn(/^(?:States .*?|holds: )([\d,]+) distinct/m) };
const WALKED_STEPS = { unit: "step", sizes: numberIn(/(?:walks|traces) with\s+([\d,]+)\s+steps/) };

/**
 * @template T
 * @param {T} small
 * @param {T} large
 * @param {(size: T) => Job} jobOf
 * @returns {[Job, Job]}
 */
const both = (small, large, jobOf) => [jobOf(small), jobOf(large)];

/**
 * @param {number} small
 * @param {(size: number) => Job} jobOf
 */
function tenfold(small, jobOf) {
  const sizes = /** @type {const} */ ([small, 10 * small]);
  return { sizes, jobs: both(...sizes, jobOf) };
}

/** Makes the commands of one built clone. */
class Commands {
  /** @param {string} tree */
  constructor(tree) {
    this.tree = tree;
  }

  /** @param {string} path */
  file(path) {
    return join(this.tree, path);
  }

  /** @param {string} line its words are separated by spaces; `@` stands for the clone's directory */
  dscheck(line) {
    const words = line.split(" ").map((word) => word.replace("@", () => this.tree));
    return { command: [process.execPath, commandIn(this.tree), ...words] };
  }

  /**
   * @param {string} name a file beside this one
   * @param {...(string | number)} words
   */
  program(name, ...words) {
    const file = fileURLToPath(new URL(name, import.meta.url));
    return { command: [process.execPath, file, this.tree, ...words.map(String)] };
  }
}

/**
 * @param {string} tree a built clone
 * @returns {Row[]}
 */
export function rowsOf(tree) {
  const run = new Commands(tree);
  return [searches, simulations, traces, projects, exported].flatMap((rows) => rows(run));
}

/**
 * @param {Commands} run
 * @returns {Row[]}
 */
function searches(run) {
  /** @param {number} nodes */
  const commit = (nodes) => `@/specs/classic/two-phase-commit.ts --nodes ${nodes} --no-symmetry`;
  /** @param {number} leases */
  const lease = (leases) =>
    `@/specs/patterns/lease.ts --set fencing=true --faults clockJump=1 --set leases=${leases} --one-model`;
  /** @param {number} grants */
  const lock = (grants) => `@/examples/tla/Lock.tla --set Fencing=TRUE --set MaxGrants=${grants}`;
  const search = { ...STATES, result: HOLDS };
  return [
    {
      ...search,
      name: "check, invariants",
      input: "a lease",
      jobs: both(3, 5, (leases) => run.dscheck(lease(leases))),
    },
    {
      ...search,
      name: "check, temporal properties",
      input: "EWD 840",
      jobs: both(4, 6, (nodes) => run.dscheck(`@/specs/classic/ewd840.ts --nodes ${nodes} --one-model`)),
    },
    {
      ...search,
      name: "check, TLA+",
      input: "a lock",
      jobs: both(7, 9, (grants) => run.dscheck(lock(grants))),
    },
    {
      ...search,
      name: "check --reduce",
      input: "Paxos",
      jobs: both(2, 4, (ballots) =>
        run.dscheck(
          `@/specs/plain/paxos.ts --nodes 5 --set ballots=${ballots} --no-deadlock --reduce --one-model`,
        ),
      ),
      unit: "set",
      sizes: numberIn(/^Sets .* ([\d,]+) stored/m),
    },
    {
      ...STATES,
      name: "check --refines",
      input: "two-phase commit",
      jobs: both(4, 5, (nodes) =>
        run.dscheck(`${commit(nodes)} --refines transaction.ts --map transaction-map.ts --one-model`),
      ),
      result: /^Verdict +REFINES/m,
    },
    {
      ...search,
      name: "check --disk",
      input: "two-phase commit",
      jobs: both(7, 8, (nodes) =>
        run.dscheck(`${commit(nodes)} --one-model --disk saved --max-memory 300MiB`),
      ),
    },
    {
      ...search,
      name: "resume",
      input: "a lease, from 5,000 states",
      jobs: both(3, 5, (leases) => ({
        before: { ...run.dscheck(`${lease(leases)} --checkpoint saved --max-states 5000`), code: 152 },
        ...run.dscheck("resume saved"),
      })),
    },
    {
      ...STATES,
      name: "tlc",
      input: "two-phase commit",
      jobs: both(5, 6, (nodes) => ({
        files: {
          "Commit.cfg": `INIT Init NEXT Next INVARIANT Safe CONSTANT Nodes = {${[..."abcdef"].slice(0, nodes)}}`,
        },
        before: { command: ["cp", run.file("bench/peers/tlc/Commit.tla"), "."], code: 0 },
        ...run.dscheck("tlc -deadlock Commit"),
      })),
      result: /No error has been found/,
    },
    {
      ...search,
      name: "spark",
      input: "two-phase commit",
      jobs: both(6, 7, (nodes) => run.dscheck(`spark ${commit(nodes)} --master local --storage saved`)),
      needs: "spark-submit",
    },
  ];
}

/**
 * @param {Commands} run
 * @returns {Row[]}
 */
function simulations(run) {
  const simulation = { ...WALKED_STEPS, code: 152, result: NOTHING_FOUND };
  /**
   * @param {string} model
   * @param {number} states
   */
  const jobsOf = (model, states) =>
    tenfold(states, (size) => run.dscheck(`${model} --simulate --max-states ${size}`)).jobs;
  return [
    {
      ...simulation,
      name: "check --simulate, TypeScript",
      input: "one Set of votes",
      jobs: jobsOf("votes.ts", 1000),
    },
    {
      ...simulation,
      name: "check --simulate --vary",
      input: "BookKeeper",
      jobs: jobsOf("@/specs/bookkeeper-fencing.ts --set readsFence=true --vary", 1000),
    },
    {
      ...simulation,
      name: "check --simulate, TLA+",
      input: "a lock",
      jobs: jobsOf("@/examples/tla/Lock.tla --set Fencing=TRUE --set MaxGrants=40", 2000),
    },
    {
      ...simulation,
      name: "check --simulate, a library",
      input: "the toy Raft",
      jobs: jobsOf(
        "raft-library --set driver=@/examples/drivers/toy/module.mjs --property ElectionSafety",
        200,
      ),
    },
  ];
}

/**
 * @param {Commands} run
 * @returns {Row[]}
 */
function traces(run) {
  const relay = { input: "a token in a ring", unit: "step" };
  const reports = REPORT_KINDS.split(" ").map((kind) => `--report ${kind}=report.${kind}`);
  /** @param {number} steps */
  const check = (steps) => `relay.ts --set steps=${steps} --one-model`;
  return [
    {
      ...relay,
      name: "check --report, all 14 kinds",
      ...tenfold(30, (steps) => run.dscheck(`${check(steps)} ${reports.join(" ")}`)),
      code: 12,
      result: /^Verdict +VIOLATED: invariant NotArrived/m,
    },
    {
      ...relay,
      name: "replay",
      ...tenfold(100, (steps) => ({
        files: { "relay.yaml": relayScenario(steps) },
        ...run.dscheck("replay relay.yaml"),
      })),
      result: /NotArrived/,
    },
    {
      ...relay,
      name: "repl",
      ...tenfold(100, (steps) => ({
        files: { "steps.txt": [...relaySteps(steps), "NotArrived"].join("\n") },
        command: [
          "sh",
          "-c",
          '"$@" < steps.txt',
          "sh",
          ...run.dscheck(`repl relay.ts --set steps=${steps}`).command,
        ],
      })),
      result: /^> NotArrived\nfalse/m,
    },
    {
      ...relay,
      name: "explore",
      ...tenfold(30, (steps) => run.program("explore-client.js", "relay.ts", steps)),
      result: /NotArrived/,
    },
    {
      ...relay,
      name: "drive, with serveDriver()",
      ...tenfold(100, (steps) => {
        const driver = run.program("relay-driver.js").command.map((word) => `"${word}"`);
        const { command } = run.dscheck("drive trace.jsonl --map relay-map.ts --driver");
        return {
          before: { ...run.dscheck(`${check(steps)} --report script=trace.jsonl`), code: 12 },
          command: [...command, driver.join(" ")],
        };
      }),
      code: 12,
      result: /REPRODUCED at step (\d[\d,]*) of \1:/,
    },
    {
      name: "conform",
      input: "a log of backups",
      unit: "line",
      ...tenfold(400, (lines) => ({
        files: { "log.ndjson": backupLog(lines / 4) },
        ...run.dscheck(
          `conform log.ndjson @/examples/backup/spec.ts --map @/examples/backup/map.ts --set writes=${lines / 4}`,
        ),
      })),
      result: /^Verdict +CONFORMS/m,
    },
  ];
}

/**
 * @param {Commands} run
 * @returns {Row[]}
 */
function projects(run) {
  const lock = "specs/first/lock-service.ts";
  return [
    {
      name: "init",
      input: "the lock; the paper's Raft",
      jobs: [run.dscheck("init project"), run.dscheck("init project --pattern paper-raft")],
      result: /dscheck\.config\.ts/,
      unit: "project",
      sizes: [1, 1],
    },
    {
      name: "describe",
      input: "the lock; Raft with modules",
      jobs: both(lock, "specs/raft-modules.ts", (spec) => run.dscheck(`describe @/${spec}`)),
      result: /^Actions/im,
      unit: "line",
      sizes: countOf(/\n/g),
    },
    {
      name: "bugs",
      input: "one word; all, verbose",
      jobs: [run.dscheck("bugs truncation"), run.dscheck("bugs --verbose")],
      result: /^mallory-11/m,
      unit: "line",
      sizes: countOf(/\n/g),
    },
    {
      name: "mutate",
      input: "the lock, in two sizes",
      jobs: [
        run.dscheck(`mutate @/${lock} --set fencing=true`),
        run.dscheck(`mutate @/${lock} --set fencing=true --set grants=4 --set expiries=2`),
      ],
      result: /\d+ noticed/,
      unit: "change",
      sizes: numberIn(/(\d+) changes tried/),
    },
    {
      name: "diff",
      input: "the lock",
      jobs: both(3, 5, (grants) =>
        run.dscheck(
          `diff @/${lock} @/${lock} --set fencing=true --set clients=3 --set expiries=3 --set grants=${grants}`,
        ),
      ),
      result: /^SAME:/m,
      unit: "pair",
      sizes: numberIn(/([\d,]+)\s+state\s+pairs/),
    },
    {
      name: "ci",
      input: "the lock",
      unit: "check",
      ...tenfold(2, (checks) => ({
        files: { "dscheck.config.ts": lockChecks(run.file(lock), checks) },
        ...run.dscheck("ci --no-cache"),
      })),
      result: /(\d+) of \1 checks as expected/,
    },
    {
      name: "suite",
      input: "one pattern; all",
      jobs: both("patterns/retry", "patterns/", (filter) => run.dscheck(`suite ${filter}`)),
      result: /(\d+) of \1 models match/,
      unit: "model",
      sizes: countOf(/^ok /gm),
    },
    {
      name: "reproduce",
      input: "a lease; dqlite",
      jobs: both("lease", "mallory-11", (bug) => run.dscheck(`reproduce ${bug}`)),
      result: /^Verdict +VIOLATED/m,
      unit: "search",
      sizes: countOf(/^Verdict/gm),
    },
  ];
}

/**
 * @param {Commands} run
 * @returns {Row[]}
 */
function exported(run) {
  /**
   * @param {string} name
   * @param {string} spec
   * @returns {(size: number) => Job}
   */
  const calling = (name, spec) => (size) => run.program("call-export.js", name, spec, size);
  return [
    {
      ...STATES,
      name: "check()",
      input: "two-phase commit",
      jobs: both(6, 7, calling("check", run.file("specs/classic/two-phase-commit.ts"))),
      result: /^holds/,
    },
    {
      name: "assertHolds()",
      input: "the lock",
      unit: "call",
      ...tenfold(1, calling("assertHolds", run.file("specs/first/lock-service.ts"))),
      result: /^holds/,
    },
    {
      name: "replay()",
      input: "a token in a ring",
      unit: "step",
      ...tenfold(100, calling("replay", "relay.ts")),
      result: /^NotArrived after/,
    },
    {
      ...WALKED_STEPS,
      name: "passingTraces()",
      input: "ABD",
      jobs: both(30, 300, calling("passingTraces", run.file("specs/classic/abd.ts"))),
      result: /traces/,
    },
    {
      ...WALKED_STEPS,
      name: "assertFollows()",
      input: "Raft, five nodes",
      jobs: both(30, 300, calling("assertFollows", run.file("specs/raft.ts"))),
      result: /traces/,
    },
  ];
}
