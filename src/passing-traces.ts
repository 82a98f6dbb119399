/**
 * Turns the behaviours of a spec into tests of the user's code. The spec runs in a separate thread, and the user's code
 * in the caller's. As with `check`, the implementation is imported lazily.
 */
import { keepThreadPoolAwake } from "./base/os/thread-pool.ts";
import type {
  FollowOptions,
  FollowResult,
  PassingTraces,
  TraceOptions,
} from "./real-code/trace-tests/api.ts";

export type {
  FollowOptions,
  FollowResult,
  PassingStep,
  PassingTrace,
  PassingTraces,
  TraceOptions,
} from "./real-code/trace-tests/api.ts";
export type { PlainState } from "./real-code/trace-tests/plain-types.ts";

/**
 * Resolves to seeded random traces of a spec, as plain data. Further traces take the actions and reach the goals that
 * the walks have missed, and try rare outcomes. Rejects if a trace violates an invariant or a step property, or if an
 * action throws.
 * @example
 * import { passingTraces } from "dscheck";
 *
 * const { traces, missed } = await passingTraces(new URL("./lock.ts", import.meta.url), { walks: 10 });
 * for (const { action, node, state } of traces[0].steps) console.log(action, node, state);
 * console.log(missed.actions, missed.goals);
 */
export async function passingTraces<S = unknown>(
  specFileOrUrl: string | URL,
  options: TraceOptions = {},
): Promise<PassingTraces<S>> {
  using _awake = keepThreadPoolAwake();
  const { collectTraces } = await import("./real-code/trace-tests/collect.ts");
  return (await collectTraces(specFileOrUrl, options)) as PassingTraces<S>;
}

/**
 * Takes the steps of `passingTraces` in your code, and compares its state with the spec's after each step. Rejects at
 * the first difference, with a shrunk trace, the field, both values and a key for the option `repeat`.
 * @example
 * import { assertFollows } from "dscheck";
 *
 * await assertFollows(new URL("./counter.ts", import.meta.url), {
 *   start: () => ({ count: 0 }),
 *   step(counter, { action }) {
 *     counter.count += action === "Up" ? 1 : -1;
 *   },
 *   read: ({ count }) => ({ count }),
 * });
 */
export async function assertFollows<S = unknown, System = unknown>(
  specFileOrUrl: string | URL,
  options: FollowOptions<NoInfer<S>, System>,
): Promise<FollowResult> {
  // Test runners show the line at the top of the stack, which must be the caller's.
  const call = new Error();
  Error.captureStackTrace(call, assertFollows);
  using _awake = keepThreadPoolAwake();
  const { followTraces } = await import("./real-code/trace-tests/follow/follow.ts");
  return await followTraces(specFileOrUrl, options as FollowOptions, call);
}
