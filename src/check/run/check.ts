/**
 * One check from options to report, for `dscheck check` and the function `check()`. It runs in a process of its own for
 * the command, or if that gives it huge pages; else in this one.
 */

import type { CheckpointOptions } from "../../search/result.ts";
import { specPath } from "../load/spec-path.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { type Caller, type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import { withHugePages } from "../system/huge-pages.ts";
import type { CheckHooks, FinishedRun } from "./in-this-process.ts";
import { CheckProcess } from "./process.ts";

/** Options of Node.js with which a developer debugs or profiles this process, and so expects the search in it. */
const LOOKING = /--(inspect|cpu-prof|heap-prof)/;

/**
 * Starts the process that a check will run in, before all options are known. Returns null if the check is to run in
 * this process. `isApart` starts one also without huge pages, so that a large trace does not keep this one from its signals.
 */
export function startCheck(isApart = false): CheckProcess | null {
  const isLookedInto = LOOKING.test([...process.execArgv, process.env.NODE_OPTIONS ?? ""].join(" "));
  const environment = isLookedInto ? null : (withHugePages(process.env) ?? (isApart ? process.env : null));
  return environment === null ? null : new CheckProcess(environment);
}

export interface OfCommand extends Pick<CheckHooks, "onEnding"> {
  /** Adds what no option of a check gives. */
  readonly adjust?: ((options: CheckedOptions) => CheckedOptions) | undefined;
}

/**
 * Runs a check. Throws a UserError for wrong inputs; whatever the search found is in the result. `started`: the process
 * for it, if there is one already.
 */
export async function runCheck(
  specFileOrUrl: string | URL,
  raw: RawOptions,
  caller: Caller,
  started: CheckProcess | null = null,
  { adjust, onEnding }: OfCommand = {},
): Promise<FinishedRun> {
  const checked = checkOptions(raw, caller);
  const options = adjust?.(checked) ?? checked;
  const path = specPath(specFileOrUrl);
  const { onProgress, signal } = raw as Pick<CheckOptions, "onProgress" | "signal">;
  const hooks = {
    ...(onEnding && { onEnding }),
    ...(onProgress === undefined ? {} : { onProgress }),
    ...(signal === undefined ? {} : { signal }),
  };
  const { checkpoint } = options.search;
  const release = checkpoint === undefined ? null : await holdCheckpoint(checkpoint);
  try {
    const own = started ?? startCheck();
    if (own !== null) return await own.check(path, options, hooks);
    const { checkHere } = await import("./in-this-process.ts");
    return await checkHere(path, options, hooks);
  } finally {
    release?.();
  }
}

/**
 * Locks the directory for this process: it lives as long as the one that searches, and is the one that a user knows.
 */
async function holdCheckpoint({ directory, resume }: CheckpointOptions): Promise<() => void> {
  const { checkpointIn, prepareCheckpoint } = await import("../checkpoints/checkpoints.ts");
  if (resume) checkpointIn(directory);
  else prepareCheckpoint(directory);
  return (await import("../checkpoints/checkpoint-lock.ts")).lockCheckpoint(directory);
}
