// @ts-check
/**
 * Measures the gate of `dscheck init` on the correct changes and the mistakes in gate/. Build first.
 *
 *   node bench/gate.js [--only REGEXP] [--held-out] [--checks 4,1] [--seed 1] [--workers 2] [--list]
 *
 * Each row edits the spec of a new project. A correct change must pass `dscheck ci` as generated. A mistake runs one
 * check at a time, without the type check, until a check gives a trace. `--checks` runs only the checks with these
 * numbers, in this order. The exit code is 1 if a row without a mark has the wrong result.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { withEdits } from "./gate/edits.js";
import { ROWS } from "./gate/rows.js";
import { BenchError, measuredRun } from "./measured-run.js";
import { ProcessTimes } from "./process-times.js";

/**
 * @typedef {import("./gate/edits.js").Row} Row
 * @typedef {{ asExpected: boolean | null, verdict: string, differences: string[], fellBack?: string, simulation?: { steps: number } }} Check
 * @typedef {{ isRight: boolean, result: string }} Outcome
 */

const DSCHECK = [process.execPath, fileURLToPath(new URL("../bin/dscheck.js", import.meta.url))];

const SAMPLE_MS = 500;
const VERDICTS_WITH_TRACE = ["violated", "deadlock", "no-progress"];

const { values: options } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    "held-out": { type: "boolean" },
    checks: { type: "string" },
    seed: { type: "string" },
    workers: { type: "string", default: "2" },
    list: { type: "boolean" },
  },
});
const interrupt = new AbortController();
process.on("SIGINT", () => interrupt.abort());
const { signal } = interrupt;

/** @returns {Row[]} */
function selectedRows() {
  const rows = ROWS.filter(
    ({ name, isHeldOut }) => new RegExp(options.only).test(name) && (isHeldOut || !options["held-out"]),
  );
  if (rows.length === 0) throw new BenchError(`--only ${options.only} matches no row; --list shows the rows`);
  return rows;
}

/** Returns the numbers of the checks to run, counted from 1. @type {(project: string) => number[]} */
function checkNumbers(project) {
  const config = readFileSync(join(project, "dscheck.config.ts"), "utf8");
  const all = [...config.matchAll(/^ +spec: /gm)].map((_, at) => at + 1);
  const numbers = options.checks?.split(",").map(Number) ?? all;
  if (numbers.every((number) => all.includes(number))) return numbers;
  throw new BenchError(`--checks ${options.checks}: give numbers from 1 to ${all.length}`);
}

/**
 * Runs some checks of the project, each with these further fields.
 * @type {(project: string, numbers: number[], fields: object, row: Row) => Promise<Check[]>}
 */
async function runChecks(project, numbers, fields, { needAllServers }) {
  const walks = JSON.stringify({ seed: options.seed && Number(options.seed) });
  const crash = JSON.stringify({ skipProperties: needAllServers });
  const config = `import { defineConfig } from "dscheck";
    import generated from "./dscheck.config.ts";
    const { checks, ...rest } = generated.definition;
    const selected = [${numbers}].map((number) => checks[number - 1]).map((check) => ({
      ...check,
      ...(check.simulate && ${walks}),
      ...(check.faults?.crash && ${crash}),
      ...${JSON.stringify(fields)},
      ...(check.fallback && { expect: "holds" }),
    }));
    export default defineConfig({ ...rest, checks: selected });`;
  writeFileSync(join(project, "selected.config.js"), config);
  const words = ["ci", "--config", "selected.config.js", "--no-cache", "--fail-fast", "--format", "json"];
  const command = [...DSCHECK, ...words, "--workers", options.workers];
  const { code, output } = await measuredRun(command, { cwd: project, signal });
  const checks = output === "" ? undefined : JSON.parse(output).checks;
  if (checks === undefined) throw new BenchError(`dscheck ci exited with ${code}`);
  return checks;
}

/** @type {(project: string, row: Row) => Promise<Outcome>} */
async function expectPass(project, row) {
  const numbers = checkNumbers(project);
  const checks = await runChecks(project, numbers, {}, row);
  const failed = checks.findIndex(({ asExpected }) => !asExpected);
  const pass = checks.some(({ fellBack }) => fellBack) ? "pass, with a fallback" : "pass";
  const result = failed < 0 ? pass : `check ${numbers[failed]}: ${checks[failed].differences[0]}`;
  return { isRight: failed < 0, result };
}

/** @type {(project: string, row: Row) => Promise<Outcome>} */
async function expectTrace(project, row) {
  const verdicts = [];
  for (const number of checkNumbers(project)) {
    // A simulation that expects its violation does not spend time on lower bounds for it.
    const [check] = await runChecks(project, [number], { expect: "violated", types: "off" }, row);
    if (VERDICTS_WITH_TRACE.includes(check.verdict))
      return { isRight: true, result: `check ${number}: ${findingOf(check)}` };
    verdicts.push(check.verdict);
  }
  return { isRight: false, result: `no trace: ${verdicts.join(", ")}` };
}

/** @type {(check: Check) => string} */
function findingOf({ verdict, simulation }) {
  return simulation === undefined ? verdict : `${verdict}, ${simulation.steps} steps of walks`;
}

/**
 * Returns a function that gives the CPU and wall seconds since now. `dscheck ci` does not wait for its last process, so
 * only samples of Linux's /proc see all CPU time.
 * @returns {() => string[]}
 */
function startClocks() {
  const start = performance.now();
  const times = existsSync("/proc/self/stat") ? new ProcessTimes() : null;
  const timer = setInterval(() => times?.sample(), SAMPLE_MS).unref();
  return () => {
    clearInterval(timer);
    const cpuSeconds = times?.all().reduce((sum, { seconds }) => sum + seconds, 0);
    return [cpuSeconds?.toFixed(0) ?? "unknown", ((performance.now() - start) / 1000).toFixed(0)];
  };
}

/** Prints the row, and returns whether its result is acceptable. @type {(row: Row, project: string) => Promise<boolean>} */
async function measureRow(row, project) {
  const spec = join(project, `specs/${row.protocol}.ts`);
  const generated = readFileSync(spec, "utf8");
  writeFileSync(spec, withEdits(generated, row));
  const stopClocks = startClocks();
  const { isRight, result } = await (row.isCorrect ? expectPass(project, row) : expectTrace(project, row));
  const seconds = stopClocks();
  writeFileSync(spec, generated);
  const mark = row.isHeldOut ? " *" : row.mayBeHarmless ? " ?" : "";
  const cells = [`${row.name}${mark}`, row.isCorrect ? "correct" : "mistake", result, ...seconds];
  console.log(`| ${cells.join(" | ")} |`);
  return isRight || mark !== "";
}

/** @type {(rows: Row[], directory: string) => Promise<void>} */
async function printTable(rows, directory) {
  for (const protocol of new Set(rows.map((row) => row.protocol))) {
    const init = [...DSCHECK, "init", protocol, "--pattern", protocol];
    const { code } = await measuredRun(init, { cwd: directory, signal });
    if (code !== 0) throw new BenchError(`dscheck init --pattern ${protocol} exited with ${code}`);
  }
  console.log("| change (* held out, ? may be harmless) | kind | result | CPU s | wall s |");
  console.log("|---|---|---|--:|--:|");
  const missed = [];
  for (const row of rows) if (!(await measureRow(row, join(directory, row.protocol)))) missed.push(row.name);
  if (missed.length === 0) return;
  console.log(`\nNot as required: ${missed.join(", ")}`);
  process.exitCode = 1;
}

if (options.list) for (const { name } of selectedRows()) console.log(name);
else {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-gate-"));
  await printTable(selectedRows(), directory).finally(() =>
    rmSync(directory, { recursive: true, force: true }),
  );
}
