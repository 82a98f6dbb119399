/**
 * Tests the shortcuts beside a large search, which might otherwise run for hours on a spec that fails within a few steps.
 * A hidden failure ends that search. Timing does not change the result: a search that ends after it has become large waits
 * for the test, and a hidden failure then takes precedence.
 */
import { isDeepStrictEqual } from "node:util";
import { stopTraits } from "../../engine/stop.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { TestRequest, TestResult } from "./model-test.ts";
import { requestForPass } from "./run-test.ts";

/** Either count takes about as long as the test. */
const LARGE = { states: 300_000, sets: 5000 };

/** Under a lower limit, the memory of the test could stop the search. */
const MEMORY_BYTES_MIN = 2 ** 30;

/** Returns null after an interrupt. */
export type RunShortcutTest = (
  run: RunInfo,
  request: TestRequest,
  signal: AbortSignal | undefined,
) => Promise<TestResult | null>;

export class EarlyTest {
  readonly #options: CheckedOptions;
  readonly #test: RunShortcutTest;
  readonly #interrupt: AbortSignal | undefined;
  /** Ends the search or the test, whichever still runs. */
  readonly #end = new AbortController();
  /** Set only if the search is watched. */
  #run: RunInfo | undefined;
  #result: Promise<TestResult | null> | undefined;

  constructor(options: CheckedOptions, test: RunShortcutTest, interrupt: AbortSignal | undefined) {
    this.#options = options;
    this.#test = test;
    this.#interrupt = interrupt;
    interrupt?.addEventListener("abort", this.#abort);
    if (interrupt?.aborted) this.#abort();
  }

  readonly watch = (hooks: SearchHooks): SearchHooks => {
    const { search, expect, isOnCluster } = this.#options;
    // Another failure must not replace one that the user expects.
    const expectsPass = !search.keepGoing && (expect === null || expect.outcome.startsWith("holds"));
    if (!expectsPass || isOnCluster || search.memoryBytesMax < MEMORY_BYTES_MIN) return hooks;
    return {
      ...hooks,
      signal: this.#end.signal,
      onLoaded: (loaded) => {
        this.#run = loaded as RunInfo;
        hooks.onLoaded?.(loaded);
      },
      onProgress: (progress) => {
        this.#startIfLarge(progress.distinct, progress.countsSets === true);
        hooks.onProgress?.(progress);
      },
    };
  };

  /** Ends the test after an error of the search, and throws that error again. */
  readonly cancel = (error: unknown): never => {
    this.#abort();
    throw error;
  };

  /** Waits for the test. Returns its result if that has a hidden failure, or answers `request`; else null. */
  async resultFor(found: SearchResult, request: TestRequest | null): Promise<TestResult | null> {
    const sets = found.reduce?.sets?.stored;
    // A limit on states or depth must give the same result on every machine. After any other, the check ends at once.
    const { repeats, saw } = stopTraits(found.stopped);
    if (found.failure !== null || !repeats || saw === "sample") this.#abort();
    else this.#startIfLarge(sets ?? found.states.distinct, sets !== undefined);
    const result = await this.#result;
    this.#abort();
    if (result == null || this.#interrupt?.aborted) return null;
    const { claim } = requestForPass(this.#run!, this.#options);
    return result.hidden.length > 0 || isDeepStrictEqual(claim, request?.claim) ? result : null;
  }

  readonly #abort = (): void => {
    this.#interrupt?.removeEventListener("abort", this.#abort);
    this.#end.abort();
  };

  #startIfLarge(count: number, countsSets: boolean): void {
    const run = this.#run;
    if (run === undefined || this.#result !== undefined || count < (countsSets ? LARGE.sets : LARGE.states))
      return;
    this.#result = this.#test(run, requestForPass(run, this.#options), this.#end.signal).then(
      (result) => {
        if (result !== null && result.hidden.length > 0) this.#abort();
        return result;
      },
      // An error of the test must not replace a violation. A pass repeats the test, and then reports the error.
      () => null,
    );
  }
}
