// @ts-check
/**
 * This tree against another revision: the same cases with both in turn, so that what slows the machine slows both.
 * Every case runs once before any runs again; from then on it is known how long the rest will take.
 */
import { CASES, contestsOf } from "./cases.js";
import { BenchError, measuredRun } from "./measured-run.js";
import { ratioTable } from "./ratios.js";
import { describeRevision, withRevision } from "./revision.js";

/** @typedef {import("./cases.js").Side} Side */
/** @typedef {import("./ratios.js").Pair} Pair */

/**
 * Prints the table at the end, also at an early one.
 * @param {string} repository this tree, as it is built
 * @param {string} revision
 * @param {object} options
 * @param {number} options.runs of each case with each tree
 * @param {string} options.only what the names of cases begin with
 * @param {readonly number[]} options.workers
 * @param {boolean} options.quick
 * @param {Readonly<Record<Side, readonly string[]>>} options.more words for the commands of one side
 * @param {AbortSignal} signal
 */
export async function compareWith(repository, revision, options, signal) {
  const { runs } = options;
  const contests = CASES.filter(({ name }) => name.startsWith(options.only))
    .flatMap((one) =>
      contestsOf(one, options).map((contest) => ({ ...contest, exitCode: one.exitCode ?? 0 })),
    )
    .map((contest) => ({ ...contest, pairs: /** @type {Pair[]} */ ([]) }));
  if (contests.length === 0)
    throw new BenchError(`nothing to run; the cases are ${CASES.map(({ name }) => `"${name}"`).join(", ")}`);
  console.log(`old: ${describeRevision(repository, revision)}\nnew: this tree`);
  await withRevision(repository, revision, signal, async (tree) => {
    const start = performance.now();
    try {
      for (let run = 1; run <= runs; run++) {
        for (const { label, commands, exitCode, pairs } of contests) {
          const before = await runOnce("old", tree, commands.old, { exitCode, signal });
          const now = await runOnce("new", repository, commands.new, { exitCode, signal });
          pairs.push({ old: before, new: now });
          console.error(`${label}: ${before.wallSeconds.toFixed(1)} s, ${now.wallSeconds.toFixed(1)} s`);
        }
        const minutes = ((performance.now() - start) / 60_000 / run) * (runs - run);
        if (run < runs) console.error(`${run} of ${runs} done; about ${minutes.toFixed(1)} minutes left`);
      }
    } finally {
      const measured = contests.filter(({ pairs }) => pairs.length > 0);
      if (measured.length > 0) console.log(`\n${ratioTable(measured)}`);
    }
  });
}

/**
 * @param {Side} side
 * @param {string} tree
 * @param {readonly string[]} words
 * @param {{ exitCode: number, signal: AbortSignal }} options
 */
async function runOnce(side, tree, words, { exitCode, signal }) {
  const command = ["bin/dscheck.js", ...words, "--format", "json"];
  const run = await measuredRun([process.execPath, ...command], { cwd: tree, signal });
  if (run.code !== exitCode)
    throw new BenchError(
      `the ${side} tree ended with code ${run.code}: ${command.join(" ")}; --${side}="WORDS" adds words for it alone`,
    );
  return { wallSeconds: run.wallSeconds, cpuSeconds: run.cpuSeconds, distinct: distinctIn(run.output) };
}

/**
 * Distinct states in the report of a check or of a suite.
 * @param {string} report
 */
export function distinctIn(report) {
  const { states, rows } = JSON.parse(report);
  /** @type {(sum: number, row: { distinct: number }) => number} */
  const add = (sum, row) => sum + row.distinct;
  return states === undefined ? rows.reduce(add, 0) : states.distinct;
}
