// @ts-check
/** Runs one check of a built clone with barrier-log.cjs in its threads. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError, measuredRun, ONE_MODEL_ENVIRONMENT } from "../measured-run.js";
import { criticalPath } from "./critical-path.js";

const HOOK = fileURLToPath(new URL("barrier-log.cjs", import.meta.url));

/**
 * @typedef {object} LoggedCheck
 * @property {number} wallSeconds
 * @property {number} cpuSeconds
 * @property {string} counts
 * @property {import("./critical-path.js").Path} path
 */

/**
 * @param {string} tree
 * @param {readonly string[]} words
 * @param {AbortSignal} signal
 * @returns {Promise<LoggedCheck>}
 */
export async function loggedCheck(tree, words, signal) {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-bench-"));
  try {
    const log = join(directory, "barriers");
    const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --require ${JSON.stringify(HOOK)}`;
    // The start cache would keep the bytecode of the hooked chunk under the key of the original.
    const env = {
      ...ONE_MODEL_ENVIRONMENT,
      NODE_OPTIONS,
      DSCHECK_BARRIER_LOG: log,
      DSCHECK_START_CACHE: "off",
    };
    const command = [process.execPath, "bin/dscheck.js", ...words, "--quiet"];
    const { code, output, wallSeconds, cpuSeconds } = await measuredRun(command, { cwd: tree, signal, env });
    if (code !== 0) throw new BenchError(`${words.join(" ")} exited with ${code} in ${tree}`);
    const counts = /^States +(.* distinct)/m.exec(output)?.[1];
    if (counts === undefined) throw new BenchError(`${words.join(" ")} printed no counts of states`);
    return { wallSeconds, cpuSeconds, counts, path: criticalPath(eventsIn(log), wallSeconds) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** @param {string} log */
function eventsIn(log) {
  const lines = readFileSync(log, "utf8").split("\n").filter(Boolean);
  if (lines.length === 0) throw new BenchError("the check met no barrier; choose a breadth-first search");
  return lines.map((line) => JSON.parse(line));
}
