// @ts-check
/**
 * Checks copies of specs/raft.ts and specs/zab.ts, each with one mistake of mistakes/. Build first.
 *
 *   node bench/mistakes.js [--only REGEXP] [--list] [-- OPTIONS]
 *
 * Without OPTIONS, each mistake gets its own small check, and the exit code is 1 unless all are caught. With
 * OPTIONS, such as `-- --nodes 5`, every mistake gets the check with these options. A check catches a mistake if
 * it gives a trace, or reports an unreached goal. An error or a stop catches nothing.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, isBadCall, measuredRun, ONE_MODEL_ENVIRONMENT } from "./measured-run.js";
import { copyWith } from "./mistakes/edits.js";
import { RAFT_MISTAKES } from "./mistakes/raft.js";
import { ZAB_MISTAKES } from "./mistakes/zab.js";

/** @typedef {import("./mistakes/edits.js").Mistake} Mistake */

const DSCHECK = [process.execPath, fileURLToPath(new URL("../bin/dscheck.js", import.meta.url))];

/** The edits keep no types. */
const COMMON = ["--workers", "1", "--types", "off", "--format", "json"];

/** @type {(only: string) => Mistake[]} */
function selected(only) {
  const mistakes = [...RAFT_MISTAKES, ...ZAB_MISTAKES].filter(({ name }) => new RegExp(only).test(name));
  if (mistakes.length > 0) return mistakes;
  throw new BenchError(`--only ${only} matches no mistake; --list shows the mistakes`);
}

/**
 * Prints a row, and returns whether the check caught the mistake.
 * @type {(mistake: Mistake, options: string[], setting: { signal: AbortSignal, env: NodeJS.ProcessEnv }) => Promise<boolean>}
 */
async function measure(mistake, options, setting) {
  const cwd = mkdtempSync(join(tmpdir(), "dscheck-mistake-"));
  try {
    const command = [...DSCHECK, copyWith(mistake, cwd), ...options, ...COMMON];
    const { code, output, cpuSeconds } = await measuredRun(command, { cwd, ...setting });
    if (output === "")
      throw new BenchError(`${mistake.name}: dscheck exited with ${code}, and gave no report`);
    const { verdict, violations = [] } = JSON.parse(output);
    const [first] = violations;
    const result = first ? `${verdict}: ${first.property} after ${first.trace.length - 1} steps` : verdict;
    console.log(`| ${[mistake.name, options.join(" "), result, code, cpuSeconds.toFixed(0)].join(" | ")} |`);
    return first !== undefined || verdict === "unreached";
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** @type {(mistakes: Mistake[], given: string[]) => Promise<void>} */
async function printTable(mistakes, given) {
  const interrupt = new AbortController();
  process.on("SIGINT", () => interrupt.abort(new BenchError("ended by SIGINT")));
  console.log("| mistake | options | result | exit code | CPU s |\n|---|---|---|--:|--:|");
  // Given options measure the command as a user runs it, with all its sizes.
  const env = given.length > 0 ? process.env : ONE_MODEL_ENVIRONMENT;
  let caught = 0;
  for (const mistake of mistakes) {
    const options = given.length > 0 ? given : mistake.shownBy.split(" ").filter(Boolean);
    if (await measure(mistake, options, { signal: interrupt.signal, env })) caught++;
  }
  console.log(`\n${caught} of ${mistakes.length} checks caught their mistake.`);
  if (given.length === 0 && caught < mistakes.length) process.exitCode = 1;
}

try {
  const { values, positionals } = parseArgs({
    options: { only: { type: "string", default: "" }, list: { type: "boolean" } },
    allowPositionals: true,
  });
  const mistakes = selected(values.only);
  if (values.list) for (const { name } of mistakes) console.log(name);
  else await printTable(mistakes, positionals);
} catch (error) {
  if (!isBadCall(error)) throw error;
  console.error(`mistakes: ${error.message}`);
  process.exitCode = 2;
}
