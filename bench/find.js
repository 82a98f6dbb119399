// @ts-check
/**
 * Measures which bugs of find/bugs.js a strategy finds, how soon, and with how long a trace. Build first.
 *
 *   node bench/find.js [--paper | --passes | --deep | --liveness | --tla CHECKOUTS] [--repaired]
 *                      [--only REGEXP] [--seeds 1] [--seconds 60] [--workers 2]
 *                      [--strategies simulate,uniform,exhaustive] [--against REVISION]
 *
 * `--paper` takes the mistakes of find/paper, and runs `--simulate --vary` at the default size. With
 * `--strategies simulate,tlc`, it takes the five that PaperRaft.tla has too.
 * `--passes` adds `--simulate --vary --max-states 20000` to the checks of find/passes.js, and removes `--reduce`.
 * `--deep` takes the short list of deep bugs, and `--liveness` those of find/liveness.js. `--repaired` removes the
 * defects, and fails if a violation or "no progress" is found.
 * `--tla` takes the public specs of find/tla/cases.js from a directory that holds each repository as OWNER/NAME. Its
 * strategies are `simulate` and `tlc`, which needs TLA2TOOLS. A miss also shows the steps of walks for each CPU second,
 * and the last row divides these rates by those of the last strategy. Use `--repaired` to get a rate for most cases.
 * `--against` adds the `--simulate` of another revision. Uniform walks use one process for each worker, and are not shrunk.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { BUGS, DEEP_BUGS } from "./find/bugs.js";
import { LARGE_LIVENESS_BUGS, LIVENESS_BUGS } from "./find/liveness.js";
import { MISTAKES } from "./find/paper/mistakes.js";
import { varyIn } from "./find/paper/strategy.js";
import { TLA_SIZES, tlcOnPaper } from "./find/paper/tla.js";
import { PASSES, withSpecOf } from "./find/passes.js";
import { TLA_CASES } from "./find/tla/cases.js";
import { simulateIn, tlc } from "./find/tla/strategies.js";
import { BenchError, measuredRun } from "./measured-run.js";
import { withRevision } from "./revision.js";

/**
 * @typedef {import("./find/bugs.js").Bug} Bug
 * @typedef {{ seconds: number, verdict: string, found: { property: string, steps: number } | null, wholeSeconds?: number, stepsPerCpuSecond?: number }} Run
 * @typedef {{ name: string, property?: string, steps?: number, isHeldOut?: boolean }} Row
 */

/**
 * @template [Case=Bug]
 * @typedef {(bug: Case, seed: number) => Promise<Run>} Strategy
 */

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const UNIFORM = join(ROOT, "node_modules/.cache/dscheck-uniform.mjs");

const { values: options } = parseArgs({
  options: {
    paper: { type: "boolean" },
    passes: { type: "boolean" },
    deep: { type: "boolean" },
    liveness: { type: "boolean" },
    tla: { type: "string" },
    repaired: { type: "boolean" },
    only: { type: "string", default: "" },
    seeds: { type: "string", default: "1" },
    seconds: { type: "string", default: "60" },
    workers: { type: "string", default: "2" },
    strategies: { type: "string", default: "simulate" },
    against: { type: "string" },
  },
});
const interrupt = new AbortController();
process.on("SIGINT", () => interrupt.abort());

/** @type {(words: string[], cwd: string, signal?: AbortSignal) => Promise<Run>} */
async function run(words, cwd, signal = interrupt.signal) {
  const { output, wallSeconds } = await measuredRun([process.execPath, ...words], { cwd, signal });
  const { verdict, violations } = JSON.parse(output);
  const [first] = violations;
  return {
    seconds: wallSeconds,
    verdict,
    found: first ? { property: first.property, steps: first.trace.length - 1 } : null,
  };
}

/** @type {(tree: string, isSimulated: boolean) => Strategy} */
function checkIn(tree, isSimulated) {
  return ({ spec, settings, property, varies }, seed) =>
    run(
      [
        ...["bin/dscheck.js", `specs/${spec}.ts`, "--property", property, "--format", "json"],
        ...settings.split(" ").flatMap((setting) => ["--set", setting]),
        ...["--workers", options.workers, "--max-seconds", options.seconds],
        ...(isSimulated ? ["--simulate", "--seed", String(seed), ...(varies ? ["--vary"] : [])] : []),
      ],
      tree,
    );
}

/** @type {Strategy} */
async function uniform({ spec, settings, property }, seed) {
  const done = new AbortController();
  const signal = AbortSignal.any([done.signal, interrupt.signal]);
  const runs = Array.from({ length: Number(options.workers) }, (_, worker) =>
    run([UNIFORM, spec, settings, property, String(1024 * seed + worker), options.seconds], ROOT, signal),
  );
  return Promise.race(runs).finally(() => done.abort());
}

function selectedBugs() {
  const liveness = [...LIVENESS_BUGS, ...(options.repaired ? LARGE_LIVENESS_BUGS : [])];
  const all = options.liveness ? liveness : options.deep ? DEEP_BUGS : BUGS;
  const bugs = all.filter(({ name }) => new RegExp(options.only).test(name));
  if (!options.repaired) return bugs;
  const repaired = bugs.map((bug) => ({ ...bug, settings: bug.repair }));
  return [...new Map(repaired.map((bug) => [`${bug.spec} ${bug.settings} ${bug.property}`, bug])).values()];
}

/** @param {number[]} numbers */
function median(numbers) {
  const sorted = numbers.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

/** Returns the median of the steps for each CPU second; null if no run has that figure. @param {Run[]} runs */
function rateOf(runs) {
  const rates = runs.flatMap((one) => one.stepsPerCpuSecond ?? []);
  return rates.length === 0 ? null : median(rates);
}

/**
 * Prints a figure relative to that of the last strategy.
 * @param {string} title
 * @param {(number | null)[][]} rows The figures of each bug, by strategy.
 */
function printRatios(title, rows) {
  const whole = /** @type {number[][]} */ (rows.filter((rates) => rates.length > 1 && !rates.includes(null)));
  if (whole.length === 0) return;
  const ratios = whole[0].map((_, at) => median(whole.map((rates) => rates[at] / rates[rates.length - 1])));
  const cells = ratios.map((ratio) => ratio.toFixed(2));
  console.log(`| relative ${title}, median of ${whole.length} | ${cells.join(" | ")} |`);
}

/** Names the property only if it is not the selected one. @type {(bug: Row, runs: Run[]) => string} */
function cellOf({ property, steps: scenarioSteps }, runs) {
  const found = runs.flatMap((one) => one.found ?? []);
  const count = `${found.length}/${runs.length}`;
  const rate = rateOf(runs);
  const rates = rate === null ? [] : [`${Math.round(rate)} steps a CPU second`];
  if (found.length === 0) return [count, ...new Set(runs.map(({ verdict }) => verdict)), ...rates].join(", ");
  const others = new Set(found.map((one) => one.property).filter((name) => name !== property));
  const seconds = median(runs.map((one) => one.seconds)).toFixed(1);
  const wholes = runs.flatMap((one) => one.wholeSeconds ?? []);
  return [
    count,
    `${seconds} s${wholes.length > 0 ? ` (${median(wholes).toFixed(1)} s with shrinking)` : ""}`,
    `${median(found.map(({ steps }) => steps))} steps${scenarioSteps ? ` (scenario: ${scenarioSteps})` : ""}`,
    ...others,
    ...rates,
  ].join(", ");
}

/**
 * @template {Row} Case
 * @param {Case[]} bugs
 * @param {[name: string, strategy: Strategy<Case>][]} strategies
 */
async function printTable(bugs, strategies) {
  /** @type {Row[][]} */
  const foundBy = strategies.map(() => []);
  const rateRows = [];
  const timeRows = [];
  console.log(
    `| bug (* held out) | ${strategies.map(([name]) => name).join(" | ")} |\n|---|${"---|".repeat(strategies.length)}`,
  );
  for (const bug of bugs) {
    const cells = [];
    const rates = [];
    const times = [];
    for (const [at, [, strategy]] of strategies.entries()) {
      const runs = [];
      for (let seed = 1; seed <= Number(options.seeds); seed++) runs.push(await strategy(bug, seed));
      if (2 * runs.filter(({ found }) => found).length >= runs.length) foundBy[at].push(bug);
      if (options.repaired && runs.some(({ found, verdict }) => found || verdict === "failed"))
        process.exitCode = 1;
      cells.push(cellOf(bug, runs));
      rates.push(rateOf(runs));
      times.push(foundBy[at].includes(bug) ? median(runs.map(({ seconds }) => seconds)) : null);
    }
    rateRows.push(rates);
    timeRows.push(times);
    console.log(`| ${bug.name}${bug.isHeldOut ? " *" : ""} | ${cells.join(" | ")} |`);
  }
  /** @param {Row[]} some */
  const counts = (some) => `${some.length} (${some.filter(({ isHeldOut }) => isHeldOut).length} *)`;
  console.log(
    `| found with at least half of the seeds, of ${counts(bugs)} | ${foundBy.map(counts).join(" | ")} |`,
  );
  printRatios("steps a CPU second", rateRows);
  printRatios("time until the violation", timeRows);
}

/**
 * Prints the table of the strategies that `--strategies` and `--against` select.
 * @template {Row} Case
 * @param {Case[]} bugs
 * @param {Record<string, () => Strategy<Case>>} known
 * @param {(tree: string) => Strategy<Case>} simulationIn
 */
async function compare(bugs, known, simulationIn) {
  /** @type {[string, Strategy<Case>][]} */
  const strategies = options.strategies.split(",").map((name) => {
    if (!Object.hasOwn(known, name))
      throw new BenchError(`--strategies: ${name} is not one of ${Object.keys(known).join(", ")}`);
    return [name, known[name]()];
  });
  const { against } = options;
  if (against === undefined) return printTable(bugs, strategies);
  await withRevision(ROOT, against, interrupt.signal, (tree) =>
    printTable(bugs, [...strategies, [against, simulationIn(tree)]]),
  );
}

/** @param {string} checkouts */
async function compareOnTla(checkouts) {
  if (options.deep || options.liveness)
    throw new BenchError("--tla has its own bugs; remove --deep and --liveness");
  const { seconds, workers, repaired: isRepaired = false } = options;
  const setting = { checkouts, isRepaired, seconds, workers, signal: interrupt.signal };
  // A published bug has no repair here.
  const cases = TLA_CASES.filter(
    ({ name, defect }) => new RegExp(options.only).test(name) && (defect || !isRepaired),
  );
  const known = { simulate: () => simulateIn(ROOT, setting), tlc: () => tlc(setting) };
  await compare(cases, known, (tree) => simulateIn(tree, setting));
}

async function compareOnPaper() {
  if (options.deep || options.liveness || options.tla !== undefined)
    throw new BenchError("--paper has its own bugs; remove --deep, --liveness and --tla");
  const setting = { seconds: options.seconds, workers: options.workers, signal: interrupt.signal };
  const correct = [...new Set(MISTAKES.map(({ spec }) => spec))].map((spec) => ({
    name: spec,
    spec,
    says: "",
    edits: [],
  }));
  /** @type {import("./find/paper/mistakes.js").Mistake[]} */
  const all = options.repaired ? correct : MISTAKES;
  const hasTlc = options.strategies.split(",").includes("tlc");
  const cases = all.filter(
    ({ name }) => new RegExp(options.only).test(name) && (!hasTlc || Object.hasOwn(TLA_SIZES, name)),
  );
  const known = { simulate: () => varyIn(ROOT, setting), tlc: () => tlcOnPaper(setting) };
  await compare(cases, known, (tree) => varyIn(tree, setting));
}

/** @type {(tree: string) => Strategy<import("./find/passes.js").Pass>} */
function varyAfterPassIn(tree) {
  return (pass, seed) =>
    withSpecOf(pass, (path) =>
      run(
        [
          ...["bin/dscheck.js", path, ...pass.words.filter((word) => word !== "--reduce")],
          ...["--simulate", "--vary", "--max-states", "20000"],
          ...["--seed", String(seed), "--workers", options.workers, "--types", "off", "--format", "json"],
        ],
        tree,
      ),
    );
}

async function compareAfterPasses() {
  if (options.paper || options.deep || options.liveness || options.repaired || options.tla !== undefined)
    throw new BenchError(
      "--passes has its own bugs; remove --paper, --deep, --liveness, --repaired and --tla",
    );
  const cases = PASSES.filter(({ name }) => new RegExp(options.only).test(name));
  await compare(cases, { simulate: () => varyAfterPassIn(ROOT) }, varyAfterPassIn);
}

async function compareOnTypeScript() {
  if (options.liveness && options.strategies.split(",").includes("uniform"))
    throw new BenchError(
      "--strategies: uniform walks check no temporal property; remove uniform or --liveness",
    );
  await build({
    entryPoints: [join(ROOT, "bench/find/uniform.ts")],
    outfile: UNIFORM,
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    alias: { dscheck: join(ROOT, "src/index.ts") },
  });
  const known = {
    simulate: () => checkIn(ROOT, true),
    uniform: () => uniform,
    exhaustive: () => checkIn(ROOT, false),
  };
  await compare(selectedBugs(), known, (tree) => checkIn(tree, true));
}

if (options.passes) await compareAfterPasses();
else if (options.paper) await compareOnPaper();
else await (options.tla === undefined ? compareOnTypeScript() : compareOnTla(options.tla));
