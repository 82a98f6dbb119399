/**
 * Adds to a run's progress the failure that it has found, and a command that repeats it. So the user has both even if
 * the run never reports: after a second interrupt, or if its process is killed.
 */

import { every } from "../../base/os/timers.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { FoundFailure, Progress } from "../../search/result.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { Failing, SimulationHooks } from "../simulate/state.ts";

const REPEAT_MS = 250;

export class FailureProgress {
  readonly #hooks: SearchHooks;
  #found: FoundFailure | null = null;
  #last: { readonly progress: Progress; readonly at: number } | null = null;

  constructor(hooks: SearchHooks) {
    this.#hooks = hooks;
    hooks.signal?.addEventListener("abort", this.#report);
  }

  /** Returns the hooks for the search or the simulation of a check. */
  hooksFor(file: string, options: CheckedOptions): SimulationHooks {
    const onFailing = (failing: Failing | null): void => {
      this.#found = failing && {
        name: failing.name,
        stage: failing.stage,
        command: commandFor(file, failing.repeating, false),
      };
      this.#report();
    };
    const onProgress = (progress: Progress): void => {
      this.#last = { progress, at: performance.now() };
      if (this.#found === null) this.#hooks.onProgress?.(progress);
      else this.#report();
    };
    if (options.seed !== null) return { ...this.#hooks, onProgress, onFailing };
    const stage = options.search.keepGoing ? "continuing" : "confirming";
    return {
      ...this.#hooks,
      onProgress,
      onFound: ([name]) => onFailing({ name, stage, repeating: options }),
      // A search that restarts has to find the failure again.
      onLoaded: () => onFailing(null),
    };
  }

  /**
   * Reports the failure a few times a second until `work` ends. A search is silent while a driver starts, and the parent
   * process kills a child that is silent after an interrupt.
   */
  async repeatedDuring<T>(work: Promise<T>): Promise<T> {
    using _timer = every(REPEAT_MS, this.#report);
    return await work;
  }

  [Symbol.dispose](): void {
    this.#hooks.signal?.removeEventListener("abort", this.#report);
  }

  readonly #report = (): void => {
    if (this.#found === null || this.#last === null) return;
    const { progress, at } = this.#last;
    this.#hooks.onProgress?.({
      ...progress,
      seconds: progress.seconds + (performance.now() - at) / 1000,
      found: { ...this.#found, ...(this.#hooks.signal?.aborted === true && { isInterrupted: true }) },
    });
  };
}
