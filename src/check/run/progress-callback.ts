/** Calls the `onProgress` of a program. It runs in an event handler, where an error would end the program's process. */

import type { Progress } from "../../search/result.ts";
import type { CheckOptions } from "../options/check-options.ts";

type Hooks = Pick<CheckOptions, "onProgress" | "signal">;

/** Calls `run` with the hooks that replace those of `options`. If the callback fails, stops the run and throws that error. */
export async function withProgressCallback<Result>(
  options: Hooks,
  run: (hooks: Hooks) => Promise<Result>,
): Promise<Result> {
  const { onProgress: callback, signal: given } = options;
  if (!callback) return run({});
  const failure = new AbortController();
  const onProgress = async (progress: Progress): Promise<void> => {
    try {
      if (!failure.signal.aborted) await callback.call(options, progress);
    } catch (error) {
      failure.abort(error);
    }
  };
  const signal = given ? AbortSignal.any([given, failure.signal]) : failure.signal;
  return run({ onProgress, signal }).finally(() => failure.signal.throwIfAborted());
}
