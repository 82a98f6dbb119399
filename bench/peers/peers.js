// @ts-check
/** dscheck beside the other checkers that are installed: the same models, one thread each, in turns, with the counts compared. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { distinctIn } from "../against.js";
import { BenchError, measuredRun } from "../measured-run.js";
import { CHECKERS } from "./checkers.js";
import { MODELS, ownWords } from "./models.js";

/**
 * Prints a line for each model and checker. Throws if a checker counts other states than dscheck.
 * @param {string} repository
 * @param {{ runs: number, only: string, quick: boolean }} options
 * @param {AbortSignal} signal
 */
export async function compareWithPeers(repository, { runs, only, quick }, signal, checkers = CHECKERS) {
  const models = MODELS.filter(({ name }) => name.startsWith(only));
  if (models.length === 0)
    throw new BenchError(
      `nothing to run; the models are ${MODELS.map(({ name }) => `"${name}"`).join(", ")}`,
    );
  const installed = checkers.filter((checker) => checker.isInstalled());
  for (const checker of checkers)
    if (!installed.includes(checker)) console.log(`${checker.name} is left out: it needs ${checker.needs}`);
  if (installed.length === 0) throw new BenchError("no other checker is installed");
  const cwd = mkdtempSync(join(tmpdir(), "dscheck-peers-"));
  try {
    for (const given of models) {
      console.log(`\n${given.name}`);
      for (const checker of installed) {
        const full = (checker.isFast && given.large) || given.constants;
        const model = { ...given, constants: quick ? given.quick : full };
        const isAble = checker.hasSymmetry || !model.symmetry;
        const line = isAble
          ? await contest(checker, model, { repository, cwd, runs, signal })
          : "has no exact symmetry reduction";
        console.log(`  ${checker.name.padEnd(12)}${line}`);
      }
    }
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/**
 * @param {import("./checkers.js").Checker} checker
 * @param {import("./models.js").PeerModel} model
 * @param {{ repository: string, cwd: string, runs: number, signal: AbortSignal }} options
 */
async function contest(checker, model, { repository, cwd, runs, signal }) {
  const { files, build, run } = checker.jobFor(model);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  for (const command of build) await succeeded(command, cwd, signal);
  const own = [
    process.execPath,
    "bin/dscheck.js",
    ...ownWords(model),
    "--no-deadlock",
    // A model with one election never takes some actions, which is a doubt.
    "--no-strict",
    "--workers",
    "1",
    "--quiet",
    "--format",
    "json",
  ];
  const times = { cpuSeconds: { ours: 0, theirs: 0 }, wallSeconds: { ours: 0, theirs: 0 } };
  let distinct = 0;
  for (let n = 0; n < runs; n++) {
    const ours = await succeeded(own, repository, signal);
    const theirs = await succeeded(run, cwd, signal);
    distinct = distinctIn(ours.output);
    const count = checker.distinct.exec(theirs.output)?.[1] ?? "no";
    if (Number(count) !== distinct)
      throw new BenchError(
        `${model.name}: ${checker.name} counts ${count} distinct states, and dscheck ${distinct}`,
      );
    for (const time of /** @type {const} */ (["cpuSeconds", "wallSeconds"])) {
      times[time].ours += ours[time] / runs;
      times[time].theirs += theirs[time] / runs;
    }
  }
  /** @param {{ ours: number, theirs: number }} seconds */
  const ratio = ({ ours, theirs }) =>
    `${theirs.toFixed(1)} s / ${ours.toFixed(1)} s = ${(theirs / ours).toFixed(2)}`;
  return `${distinct.toLocaleString("en")} states in both; its time / ours: processor ${ratio(times.cpuSeconds)}, wall ${ratio(times.wallSeconds)}\n${" ".repeat(14)}dscheck ${ownWords(model).join(" ")}`;
}

/** @type {(command: readonly string[], cwd: string, signal: AbortSignal) => ReturnType<typeof measuredRun>} */
async function succeeded(command, cwd, signal) {
  const run = await measuredRun(command, { cwd, signal });
  if (run.code !== 0)
    throw new BenchError(`${run.output.slice(-2000)}\n${command.join(" ")} failed with code ${run.code}`);
  return run;
}
