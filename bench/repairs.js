// @ts-check
/**
 * Measures the way from a bug of a Raft variant to a repair that holds: node bench/repairs.js [PATTERN]. Build first.
 * PATTERN selects variants by name. Each check has one worker and the audit.
 *
 * After the first simulation, each command is one that dscheck has printed. The benchmark only adds the repair, the
 * fourth server, the option `--reduce` without deadlocks, and a separate check of the violated lemma.
 * Each pass counts only if the same command fails without the repair. The check with rounds skips the lemma that shows the
 * bug, and the unrepaired ra-637 passes it too. So that check is no evidence for a repair.
 */
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** The targets, in CPU seconds. */
const PRINTED_SECONDS = 120;
const FOUR_SERVERS_SECONDS = 180;

/** `lemma` shows the bug. It is null for the two membership repairs, which have no target for four servers. */
const VARIANTS = [
  { name: "ra-637", lemma: "AcknowledgedIsDurable" },
  { name: "ccf-5325", lemma: "MatchSound" },
  { name: "ccf-3948", lemma: null },
  { name: "ratis-1912", lemma: null },
];

/** A search of this many sets is enough to learn which properties prevent rounds. */
const PROBE_SETS = "1000";

const interrupt = new AbortController();
process.once("SIGINT", () => interrupt.abort(new BenchError("interrupted")));

/** @param {readonly string[]} words */
function dscheck(words) {
  const hasWorkers = words.includes("--reduce") || words.includes("--workers");
  const command = [process.execPath, "bin/dscheck.js", ...words, ...(hasWorkers ? [] : ["--workers", "1"])];
  return measuredRun(["env", "DSCHECK_TYPES=off", ...command], { cwd: ROOT, signal: interrupt.signal });
}

/**
 * Returns the arguments of the command that a text report prints under a label.
 * @type {(label: string, output: string) => string[]}
 */
function commandUnder(label, output) {
  const command = new RegExp(`${label}.*\\n(?: .*\\n)*? +(?:npx )?dscheck (.*)`, "m").exec(output);
  if (command === null) throw new BenchError(`the report has no command under ${label}:\n${output}`);
  return command[1].split(" ");
}

/** @type {(words: readonly string[]) => string[]} */
function withFourServers(words) {
  const isOfNodes = (/** @type {number} */ at) =>
    words[at] === "--nodes" || words[at + 1]?.startsWith("nodes=");
  return [...words.filter((_, at) => !isOfNodes(at) && !isOfNodes(at - 1)), "--nodes", "4"];
}

/**
 * Checks a repair, and returns the CPU seconds. Throws unless it holds.
 * @param {readonly string[]} words
 */
async function secondsToHold(words) {
  console.log(`  dscheck ${words.join(" ")}`);
  const { output, cpuSeconds } = await dscheck([...words, "--format", "json"]);
  const { verdict, error, states, reduce } = JSON.parse(output);
  if (verdict !== "holds-within")
    throw new BenchError(`the repair does not hold: ${error?.message ?? verdict}`);
  const size = reduce?.sets ? `${reduce.sets.stored} sets` : `${states.distinct} states`;
  console.log(`    holds: ${size}, ${cpuSeconds.toFixed(1)} s`);
  return cpuSeconds;
}

/**
 * Returns whether the command of a repair fails without that repair.
 * @param {readonly string[]} words
 */
async function showsBug(words) {
  const unrepaired = words.map((word) => (word === "fixed=true" ? "fixed=false" : word));
  const { output } = await dscheck([...unrepaired, "--format", "json"]);
  const { verdict, error, violations } = JSON.parse(output);
  if (error) throw new BenchError(`the check without the repair failed: ${error.message}`);
  const fails = verdict === "violated";
  const outcome = fails
    ? `${violations[0].property} fails in ${violations[0].steps} steps`
    : `${verdict}, so the pass is no evidence`;
  console.log(`    without the repair: ${outcome}`);
  return fails;
}

/**
 * Like `secondsToHold`, but also throws unless the bug fails in the same model.
 * @param {readonly string[]} words
 */
async function secondsToShowRepair(words) {
  const seconds = await secondsToHold(words);
  if (!(await showsBug(words))) throw new BenchError("the model cannot show the bug; raise its budgets");
  return seconds;
}

/** @type {(seconds: number, secondsMax: number) => void} */
function compareWithTarget(seconds, secondsMax) {
  console.log(
    `  ${seconds.toFixed(1)} s; target ${secondsMax} s: ${seconds <= secondsMax ? "met" : "MISSED"}`,
  );
  if (seconds > secondsMax) process.exitCode = 1;
}

const REPAIR_ADVICE = "(?:The failure needs|trace uses)";

/** @param {(typeof VARIANTS)[number]} variant */
async function measureVariant({ name, lemma }) {
  const simulation = ["--simulate", "--vary", "--seed", "1", "--max-states", "1000000"];
  const spec = `specs/raft/reports/${name}.ts`;
  const found = await dscheck([spec, ...simulation]);
  if (!/^Verdict +VIOLATED/m.test(found.output))
    throw new BenchError(`the simulation misses the bug of ${name}`);
  // A simulation starts with a short exhaustive search. If that search finds the bug, the given bounds are enough.
  const exhaustive = new RegExp(REPAIR_ADVICE).test(found.output)
    ? commandUnder(REPAIR_ADVICE, found.output)
    : [spec];
  const repair = [...exhaustive, "--set", "fixed=true"];
  console.log(`${name}: the simulation printed its bounds after ${found.cpuSeconds.toFixed(1)} s`);
  compareWithTarget(await secondsToShowRepair(repair), PRINTED_SECONDS);
  if (lemma === null) return;

  const large = [...withFourServers(repair), "--reduce", "--no-deadlock"];
  const probe = await dscheck([...large, "--max-states", PROBE_SETS]);
  const faster = commandUnder("other\\s+properties:", probe.output);
  const withRounds = await secondsToHold(faster);
  // That command skips the lemma that has shown the bug, so it alone might pass without the repair.
  await showsBug(faster);
  const ofLemma = await secondsToShowRepair([...large, "--property", lemma]);
  compareWithTarget(probe.cpuSeconds + withRounds + ofLemma, FOUR_SERVERS_SECONDS);
}

try {
  const variants = VARIANTS.filter(({ name }) => name.includes(process.argv[2] ?? ""));
  if (variants.length === 0)
    throw new BenchError(
      `no variant matches; the variants are: ${VARIANTS.map(({ name }) => name).join(", ")}`,
    );
  for (const variant of variants) await measureVariant(variant);
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
