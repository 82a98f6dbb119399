// @ts-check
/**
 * Runs the gate of `dscheck init --pattern paper-raft`, with one worker, on each edit of gate/paper. Build first.
 *
 *   node bench/paper-gate.js [REGEXP]
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { applyPaperEdit, isMistake, PAPER_EDITS } from "./gate/paper-edits.js";

/** @typedef {{ name: string, asExpected: boolean | null, differences: string[], fellBack?: string }} Check */

const DSCHECK = fileURLToPath(new URL("../bin/dscheck.js", import.meta.url));

/**
 * @param {string} edit
 * @returns {Check[]}
 */
function checksAfter(edit) {
  const cwd = mkdtempSync(join(tmpdir(), "dscheck-paper-gate-"));
  try {
    execFileSync(process.execPath, [DSCHECK, "init", "--pattern", "paper-raft"], { cwd });
    applyPaperEdit(edit, cwd);
    const words = [DSCHECK, "ci", "--fail-fast", "--no-cache", "--workers", "1", "--format", "json"];
    return JSON.parse(spawnSync(process.execPath, words, { cwd, encoding: "utf8" }).stdout).checks;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

const selected = new RegExp(process.argv[2] ?? "");
for (const edit of PAPER_EDITS.filter((name) => selected.test(name))) {
  const began = performance.now();
  const checks = checksAfter(edit);
  const failed = checks.find(({ asExpected }) => asExpected === false);
  const result = failed === undefined ? "passes" : `${failed.name}: ${failed.differences[0]}`;
  const fellBack = checks.some((check) => check.fellBack !== undefined) ? ", fell back" : "";
  const mark = isMistake(edit) === (failed !== undefined) ? "ok   " : "WRONG";
  console.log(`${mark} ${edit}  ${Math.round((performance.now() - began) / 1000)} s${fellBack}  ${result}`);
}
