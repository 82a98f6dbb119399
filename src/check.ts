/**
 * Checking a spec from a program or a test:
 *
 *   const report = await check(new URL("./raft.ts", import.meta.url), { nodes: 3 });
 *   expect(report.verdict).toBe("holds-within");
 *
 * A spec is given as a file, because its functions must exist in every worker thread. Everything that the
 * check needs is imported when it is called, so that a spec which imports this package does not pay for it.
 */
import type { CheckOptions } from "./check/options/check-options.ts";
import type { CheckReport } from "./report/formats/json.ts";

export type { CheckOptions, CheckReport };

/**
 * Checks the spec in a file and resolves to the verdict as data: the content of the command's JSON document.
 * Rejects, with an error that has a `code` (the command's exit code), when there is nothing to report: the
 * spec cannot be loaded, or an option or parameter is wrong.
 */
export async function check(specFileOrUrl: string | URL, options: CheckOptions = {}): Promise<CheckReport> {
  const { runCheck } = await import("./check/run/check.ts");
  const { report, result } = await runCheck(specFileOrUrl, options, "program");
  const directory = options.checkpoint ?? options.disk;
  if (directory !== undefined)
    (await import("./check/checkpoints/checkpoints.ts")).settleCheckpoint(
      directory,
      result,
      options.continue === true,
    );
  return report;
}
