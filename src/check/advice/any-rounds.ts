/** Finds the command for any number of rounds once a bounded search has grown large. That search is often far smaller. */
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchHooks, SearchResult } from "../../search/result.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { adviceFrom, SpecThread } from "../load/spec-thread.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";

/** The walks take about two CPU seconds. A running search starts them at this size, and a stopped one at a tenth of it. */
const LARGE = { states: 1_000_000, sets: 10_000 };
const STOPPED_FACTOR = 10;

/** The walks compete with the workers for the cores, so they get more time than other advice. */
const SECONDS_MAX = 30;

const REASON = "The check of safety for any number of rounds is often far smaller:";

export class RoundsAdvice {
  readonly #bundling: Promise<Bundle>;
  readonly #options: CheckedOptions;
  readonly #ended = new AbortController();
  #run: RunInfo | null = null;
  #finding: Promise<void> | null = null;
  #command: string | null = null;

  constructor(bundling: Promise<Bundle>, options: CheckedOptions) {
    this.#bundling = bundling;
    this.#options = options;
  }

  watching(hooks: SearchHooks): SearchHooks {
    return {
      ...hooks,
      onLoaded: (loaded) => {
        this.#run = loaded as RunInfo;
        hooks.onLoaded?.(loaded);
      },
      onProgress: (progress) => {
        if (progress.distinct >= (progress.countsSets ? LARGE.sets : LARGE.states))
          this.#finding ??= this.#find();
        const advice = this.#command && `${REASON} ${this.#command}`;
        hooks.onProgress?.(advice === null ? progress : { advice, ...progress });
      },
    };
  }

  /** Returns the advice after a search without a verdict. It does not wait after an interrupt. */
  async after({ verdict, stopped, states, reduce }: SearchResult): Promise<Advice[]> {
    if (verdict !== "stopped") return [];
    const share = states.distinct / LARGE.states + (reduce?.sets?.stored ?? 0) / LARGE.sets;
    if (stopped?.by !== "interrupt" && share * STOPPED_FACTOR >= 1) {
      this.#finding ??= this.#find();
      await this.#finding;
    }
    return this.#command === null ? [] : [{ reason: REASON, commands: [this.#command] }];
  }

  /** Ends the walks. Call it before the bundle is deleted. */
  async end(): Promise<void> {
    this.#ended.abort();
    await this.#finding;
  }

  async #find(): Promise<void> {
    const run = this.#run;
    const options = this.#options;
    if (run === null || !mayApply(run, options)) return;
    const { file, parameters: values } = run;
    const request = {
      file,
      bundle: bundleData(await this.#bundling),
      parameters: values,
      properties: options.search.properties,
    };
    const thread = new SpecThread<typeof import("./any-rounds-thread.ts")>(
      new URL("./any-rounds-thread.js", import.meta.url),
    );
    const name = await adviceFrom(
      thread,
      () => thread.callOnce("parameterOfRounds", request),
      this.#ended.signal,
      SECONDS_MAX,
    );
    if (name === null) return;
    const { skipIdle, maxDepth, deadlock, ...given } = options.given;
    const others = options.parameters.filter((one) => one.name !== name);
    const parameters = [...others, { name, value: ANY, by: "set" as const }];
    this.#command = commandFor(file, { ...options, given, parameters }, false);
  }
}

function mayApply(run: RunInfo, { printsText, seed, files }: CheckedOptions): boolean {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  const isPlainCheck = printsText === true && seed === null && files.refines === undefined;
  return isOwnModel && isPlainCheck && run.unlimitedRounds === undefined && run.networks?.length === 1;
}
