/**
 * Runs one check, from options to report, for `dscheck check` and `check()`. Both search in a child process,
 * except under a debugger or a profiler.
 */

import { orElse } from "../../base/errors.ts";
import type { CheckpointOptions } from "../../search/checkpoint/options.ts";
import { hasRoomForReuse } from "../../search/threads/pool.ts";
import { concluded, policyFor } from "../doubts/conclude.ts";
import { specPath } from "../load/spec-path.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { type Caller, type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import { RunningTypeCheck } from "../types/beside-search.ts";
import { typeRequest } from "../types/type-request.ts";
import type { CheckHooks, FinishedRun } from "./in-this-process.ts";
import { type CheckRunner, checkAndFree, checkApart, startRunner } from "./runner.ts";
import { withWholeTime } from "./whole-time.ts";

/** Node.js flags for debugging and profiling. A developer who sets them expects the search to run in this process. */
const DEBUG_FLAGS = /--(inspect|cpu-prof|heap-prof)/;

function isDebugged(): boolean {
  return DEBUG_FLAGS.test([...process.execArgv, process.env.NODE_OPTIONS ?? ""].join(" "));
}

/**
 * Starts the child process for the command's check, before all options are known. This process then stays free to
 * handle signals. Returns null if the check should run in this process.
 */
export function startCheck(): CheckRunner | null {
  return isDebugged() ? null : startRunner();
}

export interface CommandHooks extends Pick<CheckHooks, "onEnding" | "onSize"> {
  /** Adds settings that have no public option. */
  readonly adjust?: ((options: CheckedOptions) => CheckedOptions) | undefined;
}

/** Runs a check. `started` is its child process, if already started. Throws a UserError only for wrong inputs. */
export async function runCheck(
  specFileOrUrl: string | URL,
  raw: RawOptions,
  caller: Caller,
  started: CheckRunner | null = null,
  { adjust, onEnding, onSize }: CommandHooks = {},
): Promise<FinishedRun> {
  const began = performance.now();
  const checked = checkOptions(raw, caller);
  const options = adjust?.(checked) ?? checked;
  const path = specPath(specFileOrUrl);
  const { onProgress, signal } = raw as Pick<CheckOptions, "onProgress" | "signal">;
  const hooks = {
    ...(onProgress === undefined ? {} : { onProgress }),
    ...(signal === undefined ? {} : { signal }),
    ...(onSize === undefined ? {} : { onSize }),
  };
  const request = typeRequest(path, options);
  const { checkpoint } = options.search;
  using _lock = checkpoint === undefined ? null : await holdCheckpoint(checkpoint);
  const types = new RunningTypeCheck(request, signal);
  // The compiler takes a few hundred MiB for a moment, so under a low limit the search must not run beside it.
  if (!hasRoomForReuse(options.search.memoryBytesMax)) await types.compiled;
  // After `onEnding`, an interrupt may end this process without removing the compiler's files.
  const all = { ...hooks, ...(onEnding && { onEnding: () => void types.compiled.then(onEnding) }) };
  const finished = await types.addTo(checkSomewhere(started, path, options, all));
  return concluded(withWholeTime(finished, began), policyFor(path, options.notePolicy));
}

/** Each of the three ways leads to `checkHere`, in a child process or in this one. */
async function checkSomewhere(
  started: CheckRunner | null,
  path: string,
  options: CheckedOptions,
  hooks: CheckHooks,
): Promise<FinishedRun> {
  if (started !== null) return started.check(path, options, hooks);
  return isDebugged() ? checkAndFree(path, options, hooks) : checkApart(path, options, hooks);
}

/** Locks the checkpoint directory. The parent process holds the lock, as it outlives the child that searches. */
async function holdCheckpoint({ directory, resume }: CheckpointOptions): Promise<Disposable> {
  const checkpoints = await import("../stored-searches/checkpoints/checkpoints.ts");
  if (resume) checkpoints.checkpointIn(directory);
  else checkpoints.prepareCheckpoint(directory);
  checkpoints.expectOnlyOwnFiles(directory);
  const { lockCheckpoint } = await import("../stored-searches/checkpoints/checkpoint-lock.ts");
  const held = new DisposableStack();
  held.use(lockCheckpoint(directory));
  // The next search could not tell such files from the user's.
  held.defer(() => orElse(() => checkpoints.removeUnfinished(directory), null));
  return held;
}
