// @ts-check
/**
 * `npm run test:tla`. With a checkout of tlaplus/Examples it runs every model that TLC finishes within 30 seconds, and compares
 * verdict and counts with the recorded ones. Without one it runs the tests on our own specifications. It fetches nothing.
 *
 *   npm run test:tla -- [CHECKOUT] [--only PATTERN] [--max-seconds 120]
 */
import { spawnSync } from "node:child_process";
import { parseArgs } from "node:util";
import { measuredRun } from "../../bench/measured-run.js";
import { commandFor, examplesIn } from "../../bench/tla-models.js";

const RECORDED_SECONDS_MAX = 30;

/** @type {Record<string, number[]>} */
const EXIT_CODES = {
  success: [0],
  "assumption failure": [10],
  "deadlock failure": [11],
  "safety failure": [12, 13],
  "liveness failure": [13],
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string", default: "" }, "max-seconds": { type: "string", default: "120" } },
});
const checkout = positionals[0] ?? process.env.TLA_EXAMPLES;
if (checkout === undefined)
  process.exit(spawnSync("npx", ["vitest", "run", "test/tla"], { stdio: "inherit" }).status ?? 1);

const interrupt = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interrupt.abort());
const totals = { exact: 0, refused: 0, different: 0, unfinished: 0 };
for (const example of examplesIn(checkout)) {
  if (!(example.seconds <= RECORDED_SECONDS_MAX) || !new RegExp(values.only).test(example.name)) continue;
  const run = await measuredRun(commandFor(example, values["max-seconds"]), {
    cwd: ".",
    signal: interrupt.signal,
  });
  const [outcome, detail] = judge(example, run);
  totals[outcome]++;
  console.log(`${outcome.padEnd(10)} ${run.cpuSeconds.toFixed(1).padStart(5)} s  ${example.name}  ${detail}`);
}
console.log(
  Object.entries(totals)
    .map(([outcome, count]) => `${count} ${outcome}`)
    .join(", "),
);
process.exitCode = totals.different + totals.unfinished > 0 || totals.exact === 0 ? 1 : 0;

/**
 * @param {import("../../bench/tla-models.js").Example} example
 * @param {import("../../bench/measured-run.js").MeasuredRun} run
 * @returns {[keyof typeof totals, string]}
 */
function judge({ result, distinct, generated }, { code, output }) {
  const { states, verdict, error } = JSON.parse(output || "{}");
  const counts = `${states?.distinct} distinct, ${states?.generated} generated`;
  if (code === 150) return ["refused", error.message];
  if (verdict === "stopped") return ["unfinished", counts];
  if (!EXIT_CODES[result]?.includes(code ?? -1))
    return ["different", `exit code ${code} for "${result}" ${error?.message ?? ""}`];
  // A model that has assumptions alone is recorded with 0 states, and one that fails mostly without counts.
  if (!distinct || result !== "success") return ["exact", result];
  if (states.distinct === distinct && states.generated === generated) return ["exact", counts];
  return ["different", `${counts}; TLC has ${distinct} and ${generated}`];
}
