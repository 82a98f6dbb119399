/** Runs the searches of mutants in a separate thread, and replaces the thread if it hangs or runs out of memory. */

import { SpecThread } from "../../check/load/spec-thread.ts";
import { interrupted } from "../../check/system/interrupt.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, CONTROL_WORDS } from "../../engine/store/memory.ts";
import type { Searcher } from "../../mutate/mutate.ts";
import type { MutantSpec, Searched } from "../../mutate/search.ts";

/** How long a search may take to return after it was asked to stop. */
const END_MS = 2000;

type MutantThread = SpecThread<typeof import("./mutant-thread.ts")>;

export class MutantSearch implements Searcher {
  readonly #spec: MutantSpec;
  #control = controlWords();
  #thread: MutantThread | null = null;

  constructor(spec: MutantSpec) {
    this.#spec = spec;
  }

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

/** Whether the thread ran out of memory. A mutant can make a value grow without limit. */
function hasNoMemory(error: unknown): boolean {
  return (error as { code?: unknown }).code === "ERR_WORKER_OUT_OF_MEMORY";
}
