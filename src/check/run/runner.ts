/** Chooses where checks run: in child processes, or all in this process. */

import { concluded } from "../doubts/conclude.ts";
import { errorData, thrownFrom } from "../errors/error-data.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { CheckHooks, FinishedRun } from "./in-this-process.ts";
import { CheckProcess } from "./process.ts";

/** Runs one check. The caller concludes its result (notes/conclude.ts). */
export interface CheckRunner {
  check(path: string, options: CheckedOptions, hooks: CheckHooks): Promise<FinishedRun>;
  /** Resolves when the memory of the check has been freed. */
  end(): Promise<void>;
}

/** Runs a check with threads of this process, and then frees its address space. */
export const checkAndFree: CheckRunner["check"] = async (path, options, hooks) => {
  const { checkHere } = await import("./in-this-process.ts");
  const { freeReserved } = await import("../../search/memory/reserved.ts");
  try {
    return await checkHere(path, options, hooks);
  } finally {
    await freeReserved();
  }
};

/** Copies what a child process would receive and send, so that both runners accept and return the same data. */
const THIS_PROCESS: CheckRunner = {
  async check(path, options, hooks) {
    try {
      return structuredClone(await checkAndFree(path, structuredClone(options), hooks));
    } catch (error) {
      throw thrownFrom(errorData(error));
    }
  },
  end: async () => {},
};

let staysInThisProcess = false;

/** Null until a check needs it. */
let warm: typeof import("./warm-processes.ts") | null = null;

/** Runs all later checks in this process. */
export function checkInThisProcess(): void {
  staysInThisProcess = true;
}

/** Starts the runner of a command's only check. It loads its modules while the command reads its options. */
export function startRunner(): CheckRunner {
  return staysInThisProcess ? THIS_PROCESS : new CheckProcess();
}

/** Runs one of several checks in a child process, which may stay for the next. */
export const checkApart: CheckRunner["check"] = async (path, options, hooks) => {
  if (staysInThisProcess) return THIS_PROCESS.check(path, options, hooks);
  warm ??= await import("./warm-processes.ts");
  return warm.checkInWarmProcess(path, options, hooks);
};

/** Runs a check in the same way, and concludes it with its doubts as warnings. */
export const checkLeniently: CheckRunner["check"] = async (path, options, hooks) =>
  concluded(await checkApart(path, options, hooks), { isStrict: false, allowed: [] });

/** Waits for the idle child processes to exit. Only then do tools such as `time` count their time and memory. */
export async function endRunners(): Promise<void> {
  await warm?.endIdleProcesses();
}
