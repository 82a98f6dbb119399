// @ts-check
/** Runs `--simulate --vary` on a mistake, as a user would who knows nothing about the bug but its kind of fault. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { measuredRun } from "../../measured-run.js";
import { sourceOf } from "./mistakes.js";

const TIMED_CHECK = fileURLToPath(new URL("timed-check.js", import.meta.url));

/**
 * The time of a run ends when its progress first names a failure, and so before shrinking. The type check is off, because it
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
      const options = {
        ...{ simulate: true, vary: true, seed, types: "off" },
        ...{ workers: Number(workers), maxSeconds: Number(secondsMax) },
        faults: Object.fromEntries(mistake.faults?.split(",").map((fault) => fault.split("=")) ?? []),
      };
      const command = [process.execPath, TIMED_CHECK, tree, file, JSON.stringify(options)];
      const run = await measuredRun(command, { cwd: tree, signal });
      const { seconds, report } = JSON.parse(run.output);
      const [first] = report.violations;
      const found = first ? { property: first.property, steps: first.trace.length - 1 } : null;
      return { seconds, wholeSeconds: run.wallSeconds, verdict: report.verdict, found };
    } finally {
      rmSync(directory, { recursive: true });
    }
  };
}
