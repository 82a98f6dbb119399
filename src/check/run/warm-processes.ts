/** Runs checks in child processes that stay for the next check, with their idle threads. */

import { environmentKey } from "../../search/node-options.ts";
import { IdleList } from "../../search/threads/idle-list.ts";
import { endIdleThreads, hasRoomForReuse } from "../../search/threads/pool.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { CheckHooks, FinishedRun } from "./in-this-process.ts";
import { CheckProcess } from "./process.ts";

/** The memory of an idle process counts towards the next check's limit, and may take this share of that limit. */
const IDLE_SHARE_MAX = 1 / 8;

class WarmProcess extends CheckProcess {
  readonly environment = environmentKey(process.env);

  suits(memoryBytesMax: number): boolean {
    const isSmall = this.idleBytes !== null && this.idleBytes <= IDLE_SHARE_MAX * memoryBytesMax;
    return isSmall && this.environment === environmentKey(process.env);
  }
}

const idle = new IdleList<WarmProcess>();

export async function checkInWarmProcess(
  path: string,
  options: CheckedOptions,
  hooks: CheckHooks,
): Promise<FinishedRun> {
  const { memoryBytesMax } = options.search;
  const hasRoom = hasRoomForReuse(memoryBytesMax);
  // The memory of this process counts towards the limit too.
  if (!hasRoom) await endIdleThreads();
  const suitable = idle.take((one) => hasRoom && one.suits(memoryBytesMax));
  if (suitable === undefined) void idle.take(() => true)?.end();
  const child = suitable ?? new WarmProcess();
  try {
    return await child.check(path, options, hooks, hasRoom);
  } finally {
    if (child.idleBytes !== null) idle.add(child);
  }
}

export function endIdleProcesses(): Promise<void> {
  return idle.endAll();
}
