/** Runs the searches of mutants in a separate thread, and replaces the thread if it hangs or runs out of memory. */

import { interrupted } from "../../base/os/interrupt.ts";
import { after } from "../../base/os/timers.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, CONTROL_WORDS } from "../../engine/store/memory.ts";
import type { MutantSearchResult, MutantSpec } from "./search.ts";

/** How long a search may take to return after it was asked to stop. */
const END_MS = 2000;

type MutantThread = SpecThread<typeof import("./search.ts")>;

export type MutantSearch = ReturnType<typeof mutantSearch>;

export function mutantSearch(spec: MutantSpec) {
  let current: { readonly thread: MutantThread; readonly control: Int32Array } | null = null;
  return {
    search,
    placesRun: async () => (await started()).thread.call("placesRun"),
    [Symbol.asyncDispose]: end,
  };

  /** Searches with a mutant (null: the original spec). Resolves to null if the search ran out of time or memory. */
  async function search(
    mutant: number | null,
    audit: boolean,
    msMax: number | null,
  ): Promise<MutantSearchResult | null> {
    const { thread, control } = await started();
    const late = Promise.withResolvers<null>();
    using timers = new DisposableStack();
    const stop = (): void => {
      control[CONTROL.interrupt] = STOP.seconds;
      timers.use(after(END_MS, () => late.resolve(null)));
    };
    if (msMax !== null) timers.use(after(msMax, stop));
    try {
      const searched = await Promise.race([thread.call("search", mutant, audit), late.promise]);
      if (searched === null) await end();
      return searched;
    } catch (error) {
      // A mutant can make a value grow without limit.
      const hasNoMemory = (error as NodeJS.ErrnoException).code === "ERR_WORKER_OUT_OF_MEMORY";
      if (interrupted.aborted || !hasNoMemory) throw error;
      await end();
      return null;
    }
  }

  async function end(): Promise<void> {
    const thread = current?.thread;
    current = null;
    await thread?.[Symbol.asyncDispose]();
  }

  async function started(): Promise<NonNullable<typeof current>> {
    if (current !== null) return current;
    const words = new SharedArrayBuffer(4 * CONTROL_WORDS);
    const thread: MutantThread = new SpecThread(new URL("./search.js", import.meta.url));
    const made = { thread, control: new Int32Array(words) };
    current = made;
    await thread.call("load", spec, words);
    return made;
  }
}
