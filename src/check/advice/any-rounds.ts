/**
 * Once a search has grown large, finds a command that searches one round after the other, which is often far smaller. That is
 * the check for any number of rounds if the spec allows it, and otherwise `--reduce` with the same bounds.
 */
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { orElse } from "../errors.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { adviceFrom, SpecThread } from "../load/spec-thread.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { reducedCommand } from "./speed.ts";

/** The walks take about two CPU seconds. A running search starts them at this size, and a stopped one at a tenth of it. */
const LARGE = { states: 1_000_000, sets: 10_000 };
const STOPPED_FACTOR = 10;

/** The walks compete with the workers for the cores, so they get more time than other advice. */
const SECONDS_MAX = 30;

const REASONS = {
  any: "The check of safety for any number of rounds is often far smaller:",
  bounded: "The check of safety with --reduce searches one round after the other, and is often far smaller:",
};

export class RoundsAdvice {
  readonly #bundling: Promise<Bundle>;
  readonly #options: CheckedOptions;
  readonly #ended = new AbortController();
  #run: RunInfo | null = null;
  #finding: Promise<void> | null = null;
  #advice: Advice | null = null;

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
        const advice = this.#advice && [this.#advice.reason, ...this.#advice.commands].join(" ");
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
    return this.#advice === null ? [] : [this.#advice];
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
    const found = await adviceFrom(
      thread,
      () => thread.callOnce("searchByRounds", request),
      this.#ended.signal,
      SECONDS_MAX,
    );
    if (found?.kind === "any") this.#advice = anyAdvice(file, options, found.parameter);
    else if (found?.kind === "bounded") this.#advice = boundedAdvice(run, options);
  }
}

function anyAdvice(file: string, options: CheckedOptions, name: string): Advice {
  const { skipIdle, maxDepth, deadlock, ...given } = options.given;
  const others = options.parameters.filter((one) => one.name !== name);
  const parameters = [...others, { name, value: ANY, by: "set" as const }];
  return { reason: REASONS.any, commands: [commandFor(file, { ...options, given, parameters }, false)] };
}

/** Returns null if the check has `--reduce`, or an option that rules it out. */
function boundedAdvice(run: RunInfo, options: CheckedOptions): Advice | null {
  if (options.given.reduce) return null;
  return orElse(() => ({ reason: REASONS.bounded, commands: [reducedCommand(run, options)] }), null);
}

function mayApply(run: RunInfo, { printsText, seed, files }: CheckedOptions): boolean {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  const isPlainCheck = printsText === true && seed === null && files.refines === undefined;
  return isOwnModel && isPlainCheck && run.unlimitedRounds === undefined && run.networks?.length === 1;
}
