/**
 * Replays a path through a spec from a program or a test:
 *
 *   const run = await replay(new URL("./raft.ts", import.meta.url), {
 *     nodes: 3,
 *     steps: ["Timeout(n1)", "HandleRequestVote(n1->n2)"],
 *   });
 *   expect(run.trace[1]?.told).toContain("server[n1].role: follower -> candidate");
 *   expect(run.failed).toEqual([]);
 *   expect(run.exitCode).toBe(0);
 *
 * The spec's functions are evaluated in a separate thread. As with `check`, the implementation is imported lazily.
 */

import { keepThreadPoolAwake } from "./base/os/thread-pool.ts";
import type { Replay, ReplayOptions, ReplayStep } from "./check/replay/replay-options.ts";
import type { ReplayedStep, ReplayReport } from "./report/formats/replay-json.ts";

export type { Replay, ReplayedStep, ReplayOptions, ReplayReport, ReplayStep };

/**
 * Takes the steps in order, and resolves to the trace, with the full state after each step, and the failed properties.
 * Rejects with an error whose `code` is 1 if the spec does not allow a step, 151 if a step is ambiguous or an option is
 * wrong, and 150 if the spec cannot be loaded.
 */
export async function replay(specFileOrUrl: string | URL, options: ReplayOptions): Promise<Replay> {
  const call = new Error();
  using _awake = keepThreadPoolAwake();
  const { replayFor } = await import("./check/replay/replay-program.ts");
  return await replayFor(specFileOrUrl, options, call);
}
