/**
 * Checks a spec from a program or a test.
 *
 * The spec is given as a file, because every worker thread must load its functions. The checker is imported lazily, so
 * that a spec which imports this package does not load it.
 */

import { keepThreadPoolAwake } from "./base/os/thread-pool.ts";
import type { CheckOptions } from "./check/options/check-options.ts";
import type { FinishedRun } from "./check/run/in-this-process.ts";
import type { CheckReport } from "./report/formats/json.ts";

export type { CheckOptions, CheckReport };

/**
 * Checks the spec in a file, and resolves to the same report that the command writes as JSON. Rejects if the spec
 * cannot be loaded or an option or parameter is wrong; the error's `code` is the command's exit code.
 * It searches several sizes, unless it is given a number or `oneModel: true`.
 * @example
 * import { check } from "dscheck";
 * import { expect, test } from "vitest";
 *
 * test("the lock has at most one holder", async () => {
 *   const report = await check(new URL("./lock.ts", import.meta.url), { nodes: 4 });
 *   expect(report).toMatchObject({ verdict: "holds", exitCode: 0 });
 * }, 60_000);
 */
export async function check(specFileOrUrl: string | URL, options: CheckOptions = {}): Promise<CheckReport> {
  using _awake = keepThreadPoolAwake();
  return (await finishedRun("check", specFileOrUrl, options)).report;
}

/**
 * Like `check`, but rejects unless the exit code is 0. The error's message has the text report, with the property, its
 * source line and the trace. A search that stopped or was refused, a check with a doubt, and a simulation that found
 * nothing are no pass.
 * @example
 * import { assertHolds } from "dscheck";
 * import { test } from "vitest";
 *
 * test("the lock has at most one holder", async () => {
 *   await assertHolds(new URL("./lock.ts", import.meta.url));
 * }, 60_000);
 */
export async function assertHolds(
  specFileOrUrl: string | URL,
  options: Omit<CheckOptions, "expect"> = {},
): Promise<CheckReport> {
  // Test runners show the line at the top of the stack, which must be the caller's.
  const call = new Error();
  Error.captureStackTrace(call, assertHolds);
  using _awake = keepThreadPoolAwake();
  const { refuseExpect, requirePass } = await import("./check/run/require-pass.ts");
  refuseExpect(options);
  const finished = await finishedRun("assertHolds", specFileOrUrl, options);
  await requirePass(finished, call);
  return finished.report;
}

async function finishedRun(
  caller: "check" | "assertHolds",
  specFileOrUrl: string | URL,
  options: CheckOptions,
): Promise<FinishedRun> {
  const { runCheck } = await import("./check/run/check.ts");
  const { allowingReduce } = await import("./check/options/implied-reduce.ts");
  const { withSizes } = await import("./check/options/several-sizes.ts");
  const { rawOptionsOf } = await import("./check/options/program-options.ts");
  const { withProgressCallback } = await import("./check/run/progress-callback.ts");
  const raw = rawOptionsOf(caller, options);
  const finished = await withProgressCallback(options, (hooks) =>
    runCheck(specFileOrUrl, { ...raw, ...hooks }, "program", null, {
      adjust: (checked) => withSizes(allowingReduce(checked)),
    }),
  );
  const directory = options.checkpoint ?? options.disk;
  if (directory !== undefined)
    (await import("./check/stored-searches/checkpoints/checkpoints.ts")).settleCheckpoint(
      directory,
      finished.result,
      options.continue === true,
    );
  return finished;
}
