// @ts-check
/** Runs `--simulate --vary` on a mistake, as a user would who knows nothing about the bug but its kind of fault. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { measuredRun } from "../../measured-run.js";
import { sourceOf } from "./mistakes.js";

/**
 * The time of a run ends when the log first names a failure, and so before shrinking. The type check is off, because it
 * runs on another core.
 * @param {string} tree
 * @param {{ seconds: string, workers: string, signal: AbortSignal }} setting
 * @returns {import("../../find.js").Strategy<import("./mistakes.js").Mistake>}
 */
export function varyIn(tree, { seconds: secondsMax, workers, signal }) {
  return async (mistake, seed) => {
    const directory = mkdtempSync(join(tmpdir(), "dscheck-find-"));
    const file = join(directory, `${mistake.name}.ts`);
    try {
      writeFileSync(file, sourceOf(mistake));
      const words = [
        ...["bin/dscheck.js", file, "--simulate", "--vary", "--seed", String(seed), "--types", "off"],
        ...["--workers", workers, "--max-seconds", secondsMax, "--format", "json"],
        ...(mistake.faults === undefined ? [] : ["--faults", mistake.faults]),
      ];
      const began = performance.now();
      let failedAt = Number.POSITIVE_INFINITY;
      const onLog = (/** @type {string} */ text) => {
        if (/^\w+ failed; /m.test(text)) failedAt = Math.min(failedAt, performance.now());
      };
      const run = await measuredRun([process.execPath, ...words], { cwd: tree, signal, onLog });
      const report = JSON.parse(run.output);
      const [first] = report.violations;
      const found = first ? { property: first.property, steps: first.trace.length - 1 } : null;
      const seconds = Math.min((failedAt - began) / 1000, run.wallSeconds);
      return { seconds, wholeSeconds: run.wallSeconds, verdict: report.verdict, found };
    } finally {
      rmSync(directory, { recursive: true });
    }
  };
}
