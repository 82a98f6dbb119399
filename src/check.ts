/**
 * Checks a spec from a program or a test.
 *
 * The spec is given as a file, because every worker thread must load its functions. The checker is imported lazily, so
 * that a spec which imports this package does not load it.
 */
import type { CheckOptions } from "./check/options/check-options.ts";
import { withThreadPoolAwake } from "./check/system/thread-pool.ts";
import type { CheckReport } from "./report/formats/json.ts";

export type { CheckOptions, CheckReport };

/**
 * Checks the spec in a file, and resolves to the same report that the command writes as JSON. Rejects if the spec
 * cannot be loaded or an option or parameter is wrong; the error's `code` is the command's exit code.
 * @example
 * import { check } from "dscheck";
 * import { expect, test } from "vitest";
 *
 * test("the lock has at most one holder", async () => {
 *   const report = await check(new URL("./lock.ts", import.meta.url), { nodes: 4, strict: true });
 *   expect(report).toMatchObject({ verdict: "holds", exitCode: 0 });
 * });
 */
export async function check(specFileOrUrl: string | URL, options: CheckOptions = {}): Promise<CheckReport> {
  return withThreadPoolAwake(() => reportOf(specFileOrUrl, options));
}

async function reportOf(specFileOrUrl: string | URL, options: CheckOptions): Promise<CheckReport> {
  const { runCheck } = await import("./check/run/check.ts");
  const { allowingReduce } = await import("./check/options/implied-reduce.ts");
  const { report, result } = await runCheck(specFileOrUrl, options, "program", null, {
    adjust: allowingReduce,
  });
  const directory = options.checkpoint ?? options.disk;
  if (directory !== undefined)
    (await import("./check/checkpoints/checkpoints.ts")).settleCheckpoint(
      directory,
      result,
      options.continue === true,
    );
  return report;
}
