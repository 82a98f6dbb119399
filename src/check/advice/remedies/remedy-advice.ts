/**
 * Finds the remedies for a search that is too large, while it runs or after it has stopped. Each remedy has passed a short
 * trial. Those that keep the bounds come first, in the order of their gain. Lower bounds are tried only if there is none.
 */

import { bundleData } from "../../../load/bundle.ts";
import type { Advice, RunInfo } from "../../../report/run-info.ts";
import type { SearchHooks } from "../../../search/options.ts";
import type { Progress, SearchResult } from "../../../search/result.ts";
import { bugFinderCommand } from "../bug-finder.ts";
import { isLarge, isTooLarge } from "../speed.ts";
import { type TrialSpec, type Trials, withTrials } from "../trial.ts";
import { remedyOfIgnore } from "./ignore.ts";
import { lowerBounds } from "./lower.ts";
import { type Remedy, ranked } from "./remedy.ts";
import { remedyOfRounds } from "./rounds.ts";

/** The trials take CPU time from a running search. So they start only at this size, and only if the levels grow fast. */
const RUNNING = { states: 1_000_000, sets: 10_000, growth: 1.5 };

/** Lower bounds take several trials, and give a weaker check. So they wait for this time, after which any growth counts. */
const LOWERING_AFTER_SECONDS = 60;

/** After a search that has stopped below all of these, the trials would take longer than the search. */
const STOPPED = { states: 100_000, sets: 1000, seconds: 10 };

/** The time for the remedies that keep the bounds, and again for lower bounds. `--max-seconds` shortens it. */
const TIME = { secondsMin: 10, secondsMax: 60, shareOfLimit: 0.25 };

export class RemedyAdvice {
  readonly #spec: TrialSpec;
  readonly #ended = new AbortController();
  readonly #signal: AbortSignal | undefined;
  #run: RunInfo | null = null;
  #keepingBounds: Promise<Remedy[]> | null = null;
  #lowering: Promise<Advice[]> | null = null;
  #forProgress: Promise<void> | null = null;
  #hasNoRemedy = false;
  #text: string | null = null;

  constructor(spec: TrialSpec, signal?: AbortSignal) {
    this.#spec = spec;
    this.#signal = signal;
    signal?.addEventListener("abort", this.#abort);
  }

  readonly #abort = (): void => this.#ended.abort();

  watching(hooks: SearchHooks): SearchHooks {
    return {
      ...hooks,
      onLoaded: (loaded) => {
        this.#run = loaded as RunInfo;
        hooks.onLoaded?.(loaded);
      },
      onProgress: (progress) => {
        if (this.#run !== null && this.#isDue(this.#run, progress)) this.#adviseProgress(this.#run, progress);
        hooks.onProgress?.(this.#text === null ? progress : { advice: this.#text, ...progress });
      },
    };
  }

  /** Returns the advice of a report. After an interrupt, it has only the remedies that were already found. */
  async after(run: RunInfo, result: SearchResult): Promise<Advice[]> {
    if (!this.#mayTry(run) || result.isDepthFirst) return [];
    const levels = result.reduce?.applied ? [] : result.levels;
    if (!isTooLarge(result) && result.stopped?.by !== "interrupt") {
      if (!isLarge(result) || result.violations.length > 0) return [];
      const remedies = await this.#inTime((trials) => remedyOfIgnore(run, levels, trials));
      return remedies.map(({ reason, commands }) => ({ reason, commands }));
    }
    if (this.#keepingBounds === null && !isWorthTrials(result)) return [];
    const remedies = await this.#remediesKeepingBounds(run, levels);
    return remedies.length > 0 ? ranked(remedies) : this.#lowerBounds(run);
  }

  /** Ends the trials. Call it before the bundle is deleted. */
  async end(): Promise<void> {
    this.#signal?.removeEventListener("abort", this.#abort);
    this.#abort();
    await Promise.all([this.#keepingBounds, this.#lowering, this.#forProgress]);
  }

  #mayTry({ declared, implementation }: RunInfo): boolean {
    const { printsText, seed, files } = this.#spec.options;
    const isOwnModel = declared.notation === undefined && implementation === undefined;
    return isOwnModel && printsText === true && seed === null && files.refines === undefined;
  }

  #isDue(run: RunInfo, progress: Progress): boolean {
    const { search } = this.#spec.options;
    if (this.#forProgress !== null || this.#text !== null || !this.#mayTry(run)) return false;
    // The trials share the memory limit of the process.
    if (search.depthMax !== null || 2 * progress.memoryBytes > search.memoryBytesMax) return false;
    const { countsSets, distinct, queued, seconds, found } = progress;
    if (found !== undefined || queued === 0) return false;
    if (seconds >= LOWERING_AFTER_SECONDS) return countsSets === true || growthOf(progress) > 1;
    if (this.#hasNoRemedy) return false;
    return countsSets
      ? distinct >= RUNNING.sets
      : distinct >= RUNNING.states && growthOf(progress) >= RUNNING.growth;
  }

  #adviseProgress(run: RunInfo, progress: Progress): void {
    this.#forProgress = this.#textFor(run, progress).then((text) => {
      this.#text = text;
      this.#hasNoRemedy = text === null;
      // Lower bounds are tried once.
      if (this.#lowering === null) this.#forProgress = null;
    });
  }

  /** Returns the best remedy, and the command that looks for bugs. Each command has its own indented line. */
  async #textFor(run: RunInfo, { countsSets, levels, seconds }: Progress): Promise<string | null> {
    const remedies = await this.#remediesKeepingBounds(run, countsSets ? [] : levels);
    if (remedies.length === 0 && seconds < LOWERING_AFTER_SECONDS) return null;
    const [best] = remedies.length > 0 ? ranked(remedies) : await this.#lowerBounds(run);
    const { options, bundling } = this.#spec;
    const command = await bugFinderCommand(run, options, bundleData(await bundling), this.#ended.signal);
    const finder = { reason: "To look for bugs without a full search, simulate:", commands: [command] };
    return [best ?? [], finder]
      .flat()
      .flatMap(({ reason, commands }) => [reason, ...commands.map((one) => `  ${one}`)])
      .join("\n");
  }

  #remediesKeepingBounds(run: RunInfo, levels: readonly number[]): Promise<Remedy[]> {
    this.#keepingBounds ??= this.#inTime(async (trials) => [
      ...(await remedyOfIgnore(run, levels, trials)),
      ...(await remedyOfRounds(run, trials)),
    ]);
    return this.#keepingBounds;
  }

  #lowerBounds(run: RunInfo): Promise<Advice[]> {
    this.#lowering ??= this.#inTime((trials) => lowerBounds(run, trials));
    return this.#lowering;
  }

  #inTime<Found>(find: (trials: Trials) => Promise<Found>): Promise<Found> {
    const share = TIME.shareOfLimit * (this.#spec.options.search.secondsMax ?? Infinity);
    const seconds = Math.max(TIME.secondsMin, Math.min(TIME.secondsMax, share));
    return withTrials(this.#spec, seconds, this.#ended.signal, find);
  }
}

function growthOf({ levels }: Progress): number {
  return levels.length < 2 ? 1 : levels.at(-1)! / levels.at(-2)!;
}

function isWorthTrials({ states, reduce, seconds }: SearchResult): boolean {
  const sets = reduce?.sets?.stored ?? 0;
  return states.distinct >= STOPPED.states || sets >= STOPPED.sets || seconds >= STOPPED.seconds;
}
