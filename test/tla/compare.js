// @ts-check
/**
 * `npm run test:tla`. It compares dscheck's verdicts and counts with those recorded from TLC, and fetches nothing.
 *
 *   npm run test:tla -- [DIRECTORY] [--only PATTERN] [--max-seconds 120] [--list FILE]
 *
 * If DIRECTORY is a checkout of tlaplus/Examples, it runs every model there that TLC finishes within 30 seconds. Any other
 * DIRECTORY holds checkouts as OWNER/NAME, and it runs the models of a list (repositories.js). Without a directory it runs the tests on
 * our own specifications.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { BenchError, measuredRun } from "../../bench/measured-run.js";
import { exampleComparisons } from "./examples.js";
import { LIST, listedComparisons } from "./repositories.js";

/**
 * @typedef {"exact" | "explained" | "refused" | "different" | "unfinished" | "missing"} Outcome
 * @typedef {import("../../bench/measured-run.js").MeasuredRun} MeasuredRun
 * @typedef {{ name: string, command: string[], cwd: string, judge: (run: MeasuredRun) => [Outcome, string] }} Runnable
 * @typedef {Runnable | { name: string, missing: string }} Comparison
 */

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: "string", default: "" },
    "max-seconds": { type: "string", default: "120" },
    list: { type: "string" },
  },
});
const directory = positionals[0] ?? process.env.TLA_EXAMPLES;
if (directory === undefined)
  process.exit(spawnSync("npx", ["vitest", "run", "test/tla"], { stdio: "inherit" }).status ?? 1);

try {
  const isExamples = values.list === undefined && existsSync(join(directory, "specifications"));
  const all = isExamples
    ? exampleComparisons(directory, values["max-seconds"])
    : listedComparisons(values.list ?? LIST, directory, values["max-seconds"]);
  const chosen = all.filter(({ name }) => new RegExp(values.only).test(name));
  if (chosen.length === 0) throw new BenchError(`no model has a name that matches --only ${values.only}`);
  const totals = await compared(chosen);
  const summary = Object.entries(totals).map(([outcome, count]) => `${count} ${outcome}`);
  console.log(summary.join(", "));
  // Some models of tlaplus/Examples are known to be refused. No listed model is.
  const failed = totals.different + totals.unfinished + totals.missing + (isExamples ? 0 : totals.refused);
  process.exitCode = failed > 0 || totals.exact + totals.explained === 0 ? 1 : 0;
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}

/**
 * Runs one model after the other, prints a line for each, and counts the outcomes.
 * @param {Comparison[]} comparisons
 */
async function compared(comparisons) {
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interrupt.abort());
  const totals = { exact: 0, explained: 0, refused: 0, different: 0, unfinished: 0, missing: 0 };
  /** @type {(name: string, judged: [Outcome, string], seconds: number) => void} */
  const report = (name, [outcome, detail], seconds) => {
    totals[outcome]++;
    console.log(`${outcome.padEnd(10)} ${seconds.toFixed(1).padStart(5)} s  ${name}  ${detail}`);
  };
  for (const each of comparisons) {
    if ("missing" in each) {
      report(each.name, ["missing", each.missing], 0);
      continue;
    }
    const run = await measuredRun(each.command, { cwd: each.cwd, signal: interrupt.signal });
    report(each.name, each.judge(run), run.cpuSeconds);
  }
  return totals;
}
