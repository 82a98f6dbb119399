// @ts-check
/**
 * Runs the gate of `dscheck init --pattern paper-raft`, with one worker, on each edit of gate/paper. Build first.
 *
 *   node bench/paper-gate.js [REGEXP]
 *
 * Each edit is compared with the unedited project, whose results and mutants are in the cache. A correct feature runs twice.
 * The second run has its checks in the cache too, so its CPU time is the cost of the comparison.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { applyPaperEdit, isMistake, PAPER_EDITS } from "./gate/paper-edits.js";
import { measuredRun } from "./measured-run.js";

/**
 * @typedef {{ name: string, asExpected: boolean | null, differences: string[], fellBack?: string }} Check
 * @typedef {{ kind: string, name: string, detail: string, isWeaker: boolean }} Change
 * @typedef {{ checks: Check[], changes: Change[], mutants: object[], cpuSeconds: number }} GateRun
 */

const DSCHECK = fileURLToPath(new URL("../bin/dscheck.js", import.meta.url));
const cwd = mkdtempSync(join(tmpdir(), "dscheck-paper-gate-"));
const interrupt = new AbortController();
process.on("SIGINT", () => interrupt.abort());

/** @param {string[]} words */
function git(...words) {
  execFileSync("git", ["-c", "user.name=bench", "-c", "user.email=bench@example.org", ...words], { cwd });
}

/** @returns {Promise<GateRun>} */
async function runGate() {
  const words = ["ci", "--base", "main", "--fail-fast", "--workers", "1", "--format", "json"];
  const command = [process.execPath, DSCHECK, ...words];
  const { output, cpuSeconds } = await measuredRun(command, { cwd, signal: interrupt.signal });
  return { ...JSON.parse(output), cpuSeconds: Math.round(cpuSeconds) };
}

/** @param {string} edit */
async function measure(edit) {
  git("checkout", "--quiet", "--", ".");
  applyPaperEdit(edit, cwd);
  const { checks, changes, mutants, cpuSeconds } = await runGate();
  const failed = checks.find(({ asExpected }) => asExpected === false);
  const result = failed === undefined ? "passes" : `${failed.name}: ${failed.differences[0]}`;
  const mark = isMistake(edit) === (failed !== undefined) ? "ok   " : "WRONG";
  const again = failed === undefined ? `, ${(await runGate()).cpuSeconds} s again` : "";
  console.log(`${mark} ${edit}  ${cpuSeconds} s${again}  ${result}`);
  if (failed !== undefined) return;
  for (const { kind, name, detail } of changes.filter(({ isWeaker }) => isWeaker))
    console.log(`      WEAKER ${kind} ${name} ${detail}`);
  for (const counts of mutants) console.log(`      ${JSON.stringify(counts)}`);
}

/** Only an edit of the code fills the cache with the mutants. */
async function fillCache() {
  const spec = join(cwd, "specs/raft.ts");
  writeFileSync(spec, `${readFileSync(spec, "utf8")}export const unused = 0;\n`);
  const [first, second] = [await runGate(), await runGate()];
  console.log(`The first edit takes ${first.cpuSeconds} s, and ${second.cpuSeconds} s again.`);
}

try {
  execFileSync(process.execPath, [DSCHECK, "init", "--pattern", "paper-raft"], { cwd });
  git("init", "--quiet", "--initial-branch=main");
  git("add", "--all");
  git("commit", "--quiet", "--message=base");
  await fillCache();
  const selected = new RegExp(process.argv[2] ?? "");
  for (const edit of PAPER_EDITS.filter((name) => selected.test(name))) await measure(edit);
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
