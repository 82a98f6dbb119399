/** Tries `m.ignore` once for a large search: while it runs, or after its end. Only the user can make that edit. */
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { ignoreInWords } from "./ignore.ts";
import { isLarge, isTooLarge } from "./speed.ts";

/** A search gets the trial once it reaches one of these. The trial would take longer than a smaller search. */
const RUNNING = { states: 1_000_000, seconds: 30 };
const STOPPED = { states: 100_000, seconds: 10 };

export class IgnoreAdvice {
  readonly #check: Omit<AdvisedCheck, "run">;
  readonly #ended = new AbortController();
  readonly #signal: AbortSignal;
  #trial: Promise<string | null> | undefined;

  constructor(check: Omit<AdvisedCheck, "run">, signal: AbortSignal) {
    this.#check = check;
    this.#signal = AbortSignal.any([signal, this.#ended.signal]);
  }

  watching(hooks: SearchHooks): SearchHooks {
    let run: RunInfo;
    let advice: string | null = null;
    return {
      ...hooks,
      onLoaded: (loaded) => {
        run = loaded as RunInfo;
        hooks.onLoaded?.(loaded);
      },
      onProgress: (progress) => {
        const { distinct, seconds, countsSets, levels } = progress;
        if (
          this.#trial === undefined &&
          !countsSets &&
          (distinct >= RUNNING.states || seconds >= RUNNING.seconds)
        )
          void this.#tried(run, levels).then((text) => {
            advice = text;
          });
        hooks.onProgress?.(advice === null ? progress : { advice, ...progress });
      },
    };
  }

  async after(run: RunInfo, result: SearchResult): Promise<Advice[]> {
    if (result.violations.length > 0 || result.isDepthFirst || result.reduce?.applied) return [];
    const isWorth = result.states.distinct >= STOPPED.states || result.seconds >= STOPPED.seconds;
    const isUnfinished = isTooLarge(result) || result.stopped?.by === "interrupt";
    const reason = (isUnfinished ? isWorth : isLarge(result)) ? await this.#tried(run, result.levels) : null;
    return reason === null ? [] : [{ reason, commands: [] }];
  }

  /** Ends the trial. Call it before the bundle is deleted. */
  async end(): Promise<void> {
    this.#ended.abort();
    await this.#trial;
  }

  /** A real library is too slow for a trial, and a refinement has two models. */
  #tried(run: RunInfo, levels: readonly number[]): Promise<string | null> {
    const { printsText, seed, files } = this.#check.options;
    const isTried =
      printsText && seed === null && files.refines === undefined && run.implementation === undefined;
    this.#trial ??= isTried
      ? ignoreInWords(new Trials({ ...this.#check, run }, this.#signal), levels)
      : Promise.resolve(null);
    return this.#trial;
  }
}
