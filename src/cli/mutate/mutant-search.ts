/** Searches with mutants in a thread of its own. The thread is replaced if a mutant does not return. */

import { SpecThread } from "../../check/load/spec-thread.ts";
import { interrupted } from "../../check/system/interrupt.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, CONTROL_WORDS } from "../../engine/store/memory.ts";
import type { Searcher } from "../../mutate/mutate.ts";
import type { MutantSpec, Searched } from "../../mutate/search.ts";

/** Time that a search may take to end after it was told to. */
const END_MS = 2000;

type MutantThread = SpecThread<typeof import("./mutant-thread.ts")>;

export class MutantSearch implements Searcher {
  readonly #spec: MutantSpec;
  #control = controlWords();
  #thread: MutantThread | null = null;

  constructor(spec: MutantSpec) {
    this.#spec = spec;
  }

  /**
   * Searches with a mutant, or null for the spec as it is written. Resolves to null if the search did not end within
   * `msMax`.
   */
  async search(mutant: number | null, audit: boolean, msMax: number | null): Promise<Searched | null> {
    const thread = await this.#started();
    const control = this.#control;
    let end: NodeJS.Timeout | undefined;
    const late = new Promise<null>((resolve) => {
      if (msMax === null) return;
      end = setTimeout(() => {
        control[CONTROL.interrupt] = STOP.seconds;
        end = setTimeout(() => resolve(null), END_MS);
      }, msMax);
    });
    try {
      const searched = await Promise.race([thread.call("search", mutant, audit), late]);
      if (searched === null) await this.end();
      return searched;
    } catch (error) {
      if (interrupted.aborted || !hasNoMemory(error)) throw error;
      await this.end();
      return null;
    } finally {
      clearTimeout(end);
    }
  }

  /** Returns for each mutant which functions have run its text so far; see RUN. */
  async placesRun(): Promise<Uint8Array> {
    return (await this.#started()).call("placesRun");
  }

  async end(): Promise<void> {
    const thread = this.#thread;
    this.#thread = null;
    await thread?.end();
  }

  async #started(): Promise<MutantThread> {
    if (this.#thread !== null) return this.#thread;
    this.#control = controlWords();
    const thread: MutantThread = new SpecThread(new URL("./mutant-thread.js", import.meta.url));
    this.#thread = thread;
    await thread.call("load", this.#spec, this.#control.buffer as SharedArrayBuffer);
    return thread;
  }
}

function controlWords(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4 * CONTROL_WORDS));
}

/** Whether the thread was ended because it had no memory left. A mutant can make a value that grows without end. */
function hasNoMemory(error: unknown): boolean {
  return (error as { code?: unknown }).code === "ERR_WORKER_OUT_OF_MEMORY";
}
