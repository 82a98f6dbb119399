// @ts-check
/**
 * Counts how often a check with one worker calls the functions of a spec: node bench/calls.js DIRECTORY SPEC [OPTIONS].
 * DIRECTORY is a built clone. Most calls are the audit's, and their number does not depend on the machine or its load.
 *
 * No report has this number. So the check runs in a copy of the build, in which each call appends one byte to a file.
 */
import { spawnSync } from "node:child_process";
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ONE_MODEL_ENVIRONMENT } from "./measured-run.js";

/** The statement of src/engine/evaluation/call-frame.ts that runs once for each call. */
const COUNTING = "callCount.value++;";

/**
 * @param {string} tree
 * @param {string} copy
 */
function copyWithCounter(tree, copy) {
  for (const name of ["bin", "dist", "specs", "package.json"])
    cpSync(join(tree, name), join(copy, name), { recursive: true });
  symlinkSync(resolve(tree, "node_modules"), join(copy, "node_modules"), "junction");
  const chunks = readdirSync(join(copy, "dist/chunks")).map((name) => join(copy, "dist/chunks", name));
  const chunk = chunks.find((file) => readFileSync(file, "utf8").includes(COUNTING));
  if (chunk === undefined) throw new Error(`no file in ${tree}/dist/chunks has "${COUNTING}"`);
  const counter = join(copy, "calls");
  const append = `process.getBuiltinModule("fs").appendFileSync(${JSON.stringify(counter)}, ".");`;
  writeFileSync(chunk, readFileSync(chunk, "utf8").replace(COUNTING, COUNTING + append));
  writeFileSync(counter, "");
  return counter;
}

const [tree, ...check] = process.argv.slice(2);
if (check.length === 0) {
  console.error("usage: node bench/calls.js DIRECTORY SPEC [OPTIONS], such as . specs/zab.ts --nodes 5");
  process.exit(2);
}
const copy = mkdtempSync(join(tmpdir(), "dscheck-calls-"));
try {
  const counter = copyWithCounter(tree, copy);
  const { status } = spawnSync(process.execPath, ["bin/dscheck.js", ...check, "--workers", "1"], {
    cwd: copy,
    env: { ...ONE_MODEL_ENVIRONMENT, DSCHECK_TYPES: "off" },
    stdio: "inherit",
  });
  console.log(`\n${statSync(counter).size.toLocaleString("en")} calls of the spec`);
  process.exitCode = status ?? 1;
} finally {
  rmSync(copy, { recursive: true, force: true });
}
