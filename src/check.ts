/**
 * Checks a spec from a program or a test:
 *
 *   const report = await check(new URL("./raft.ts", import.meta.url), { nodes: 3, strict: true });
 *   expect(report).toMatchObject({ verdict: "holds-within", exitCode: 0 });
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
 */
export async function check(specFileOrUrl: string | URL, options: CheckOptions = {}): Promise<CheckReport> {
  return withThreadPoolAwake(() => reportOf(specFileOrUrl, options));
}

async function reportOf(specFileOrUrl: string | URL, options: CheckOptions): Promise<CheckReport> {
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
