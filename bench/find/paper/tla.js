// @ts-check
/** Runs TLC's simulation on PaperRaft.tla. TLC cannot vary a size, so it gets the smallest one at which the mistake shows. */
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { measuredRun } from "../../measured-run.js";
import { writeCountedModel } from "../tla/counted.js";
import { tlcOn } from "../tla/strategies.js";

/** @typedef {{ nodes: number, maxTerm: number, requests: number, restarts: number }} Size */

/** @type {Record<string, Size>} */
export const TLA_SIZES = {
  "raft-match-own-size": { nodes: 3, maxTerm: 3, requests: 2, restarts: 0 },
  "raft-vote-unsaved": { nodes: 3, maxTerm: 2, requests: 0, restarts: 1 },
  "raft-last-entry-term": { nodes: 3, maxTerm: 4, requests: 3, restarts: 0 },
  "raft-stale-ack": { nodes: 5, maxTerm: 4, requests: 4, restarts: 0 },
  "nebula-2483": { nodes: 3, maxTerm: 4, requests: 3, restarts: 0 },
};

/**
 * Writes Bench.tla and Bench.cfg, with the module that they need.
 * @param {string} directory
 * @param {string} mistake
 * @param {Size} size
 */
export function writePaperRaft(directory, mistake, { nodes, maxTerm, requests, restarts }) {
  const names = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
  const config = `CONSTANTS Node = {${names.join(", ")}} Nobody = Nobody Mistake = "${mistake}"
MaxTerm = ${maxTerm} Requests = ${requests} Restarts = ${restarts}
INIT Init NEXT Next INVARIANT Safety CHECK_DEADLOCK FALSE
`;
  copyFileSync(new URL("PaperRaft.tla", import.meta.url), join(directory, "PaperRaft.tla"));
  writeFileSync(join(directory, "Bench.tla"), "---- MODULE Bench ----\nEXTENDS PaperRaft\n====\n");
  writeFileSync(join(directory, "Bench.cfg"), config);
}

/**
 * @param {{ seconds: string, workers: string, signal: AbortSignal }} setting
 * @returns {import("../../find.js").Strategy<import("./mistakes.js").Mistake>}
 */
export function tlcOnPaper(setting) {
  return tlcOn(setting, async ({ name }, command) => {
    const directory = mkdtempSync(join(tmpdir(), "dscheck-find-"));
    try {
      writePaperRaft(directory, name, TLA_SIZES[name]);
      writeCountedModel(directory);
      return await measuredRun(command, { cwd: directory, signal: setting.signal });
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  });
}
