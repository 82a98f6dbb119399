// @ts-check
/**
 * The mistakes of `bench/find.js --passes`. Each has a check that passes although the spec is wrong, and
 * needs no further fault to show. The sizes are model-labelled.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { MISTAKES, sourceOf } from "./paper/mistakes.js";

/**
 * @typedef {object} Pass
 * @property {string} name
 * @property {string | null} file A path from the root; null if `name` is one of the mistakes in paper/.
 * @property {string[]} words The options of the check that passes.
 */

const PAXOS = "--set ballots=2 --reduce";
const VR = "--set maxView=2 --set requests=1 --reduce";
const ZAB = "--set maxEpoch=2 --set requests=1";
const RAFT = "--set maxTerm=any --set requests=1";

/** @type {[name: string, file: string | null, options: string][]} */
const ROWS = [
  ["log-length-alone-on-vote", "specs/raft.ts", "--set bug=log-length-alone-on-vote"],
  ["no-truncation-on-conflict", "specs/raft.ts", "--set bug=no-truncation-on-conflict"],
  ["first-only", "bench/find/specs/first-only.ts", "--nodes 2 --set requests=2"],
  ["longest-history", "specs/zab.ts", "--set bug=longest-history"],
  ["history-by-epoch-alone", "specs/zab.ts", "--set bug=history-by-epoch-alone"],
  ["paxos-blind-1", null, PAXOS],
  ["paxos-blind-4", null, PAXOS],
  ["paxos-same-command", null, PAXOS],
  ["first-proposal", "examples/paper/paxos.ts", `${PAXOS} --set bug=first-proposal`],
  ["vr-blind-2", null, VR],
  ["vr-blind-4", null, VR],
  ["vr-longest", "examples/paper/vr.ts", `${VR} --set bug=true`],
  ["zab-blind-2", null, ZAB],
  ["zab-counter-only", null, ZAB],
  ["raft-blind-2", null, RAFT],
  ["raft-blind-3", null, RAFT],
  ["raft-last-entry-term", null, RAFT],
  ["figure-8", "examples/paper/raft.ts", `${RAFT} --set bug=true`],
  ["drop-log", "examples/paper/raft-thesis.ts", `${RAFT} --set changes=0 --set bug=drop-log`],
];

/** @type {Pass[]} */
export const PASSES = ROWS.map(([name, file, options]) => ({ name, file, words: options.split(" ") }));

/**
 * Hands the path of the spec to `use`.
 * @template T
 * @param {Pass} pass
 * @param {(path: string) => Promise<T>} use
 */
export async function withSpecOf({ name, file }, use) {
  if (file !== null) return use(fileURLToPath(new URL(`../../${file}`, import.meta.url)));
  const mistake = MISTAKES.find((one) => one.name === name);
  if (mistake === undefined) throw new Error(`bench/find/paper has no mistake ${name}`);
  const directory = mkdtempSync(join(tmpdir(), "dscheck-find-"));
  try {
    writeFileSync(join(directory, `${name}.ts`), sourceOf(mistake));
    return await use(join(directory, `${name}.ts`));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
