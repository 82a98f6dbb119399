// @ts-check
/**
 * Measures the way from a bug of a Raft variant to a repair that holds: node bench/repairs.js [PATTERN]. Build first.
 * PATTERN selects variants by name. Each check has one worker and the audit.
 *
 * After the first simulation, each command is one that dscheck has printed. The benchmark only adds the repair, the
 * fourth server, and the option `--reduce`, which a large search advises.
 */
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun } from "./measured-run.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** The targets, in CPU seconds. */
const PRINTED_SECONDS = 120;
const FOUR_SERVERS_SECONDS = 180;

/** The two membership repairs have no target for four servers. */
const VARIANTS = [
  { name: "ra-637", hasLargeTarget: true },
  { name: "ccf-5325", hasLargeTarget: true },
  { name: "ccf-3948", hasLargeTarget: false },
  { name: "ratis-1912", hasLargeTarget: false },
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
  const command = new RegExp(`^${label} .*\\n(?: .*\\n)*? +(?:npx )?dscheck (.*)`, "m").exec(output);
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
 * Checks a repair, and prints the result. `spent` is the time that it took to get the command.
 * @type {(words: readonly string[], secondsMax: number, spent?: number) => Promise<void>}
 */
async function measure(words, secondsMax, spent = 0) {
  console.log(`  dscheck ${words.join(" ")}`);
  const { output, cpuSeconds } = await dscheck([...words, "--format", "json"]);
  const { verdict, error, states, reduce } = JSON.parse(output);
  if (error !== null) throw new BenchError(`the check failed: ${error.message}`);
  const size = reduce?.sets ? `${reduce.sets.stored} sets` : `${states.distinct} states`;
  const seconds = spent + cpuSeconds;
  const isMet = verdict === "holds-within" && seconds <= secondsMax;
  const target = `target ${secondsMax} s: ${isMet ? "met" : "MISSED"}`;
  console.log(`    ${verdict}, ${size}, ${seconds.toFixed(1)} s; ${target}`);
  if (!isMet) process.exitCode = 1;
}

/** @param {(typeof VARIANTS)[number]} variant */
async function measureVariant({ name, hasLargeTarget }) {
  const simulation = ["--simulate", "--vary", "--seed", "1", "--max-states", "1000000"];
  const found = await dscheck([`specs/raft/reports/${name}.ts`, ...simulation]);
  const repair = [...commandUnder("Spent", found.output), "--set", "fixed=true"];
  console.log(`${name}: the simulation printed its bounds after ${found.cpuSeconds.toFixed(1)} s`);
  await measure(repair, PRINTED_SECONDS);
  if (!hasLargeTarget) return;

  const probe = await dscheck([...withFourServers(repair), "--reduce", "--max-states", PROBE_SETS]);
  await measure(commandUnder("Faster", probe.output), FOUR_SERVERS_SECONDS, probe.cpuSeconds);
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
