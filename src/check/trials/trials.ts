/**
 * The one way to try a changed check before it is advised: by a short search with one worker, or by a question to the spec's
 * declarations. Trials have time limits, so no verdict may depend on them.
 */

import type { RunInfo } from "../../report/run-info.ts";
import { makeRoom } from "../../search/make-room.ts";
import { firstPlan } from "../../search/plan/plan.ts";
import { FailureProgress } from "../attempts/failure-progress.ts";
import { reachVerdict } from "../attempts/reach-verdict.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { Proposal } from "../options/changes.ts";
import { commandFor } from "../options/check-words.ts";
import { allowingReduce } from "../options/implied-reduce.ts";
import { type CheckedOptions, checkOptions } from "../options/options.ts";
import { type Change, proposalOf } from "./change.ts";
import type { AnswerOf, Question, RequestOf } from "./thread.ts";
import { type Answered, gaveUpAt, NO_MEMORY, NO_TIME, searched, type Tried } from "./tried.ts";

/** These limits end a spec that is slow for its size, or never returns for other parameters. */
const SECONDS_MAX = { search: 20, question: 10 };

/** A trial takes about this much before it can stop at the memory limit. */
const STARTING_BYTES = 48 * 2 ** 20;

/** The check that needs advice. */
export interface AdvisedCheck {
  readonly path: string;
  readonly bundling: Promise<Bundle>;
  readonly options: CheckedOptions;
  readonly run: RunInfo;
}

export interface TrialLimits {
  /** As `--max-states`. */
  readonly statesMax?: number;
  readonly secondsMax?: number | null;
  /** With `--reduce`: whether the search begins by paths. The check itself begins with sets. */
  readonly isByPaths?: boolean;
  /** Whether the test of the spec's shortcuts is left out. */
  readonly keepsShortcuts?: true;
  /** Runs each attempt, for a caller that must see or change the attempts. */
  readonly searchOnce?: SearchOnce;
}

export class Trials {
  readonly check: AdvisedCheck;
  readonly #signal: AbortSignal;

  /** The signal ends the running trial, and all later ones give up. */
  constructor(check: AdvisedCheck, signal: AbortSignal = new AbortController().signal) {
    this.check = check;
    this.#signal = signal;
  }

  /** Calls `find` with trials that also end after `seconds`. */
  async within<Found>(seconds: number, find: (trials: Trials) => Promise<Found>): Promise<Found> {
    const timeUp = new AbortController();
    const timer = setTimeout(() => timeUp.abort(NO_TIME), seconds * 1000);
    try {
      return await find(new Trials(this.check, AbortSignal.any([this.#signal, timeUp.signal])));
    } finally {
      clearTimeout(timer);
    }
  }

  /** Whether the trials have ended for another reason than their own time limit. */
  get isInterrupted(): boolean {
    return this.#signal.aborted && this.#signal.reason !== NO_TIME;
  }

  commandFor(change: Change): string {
    const { run, options } = this.check;
    return commandFor(run.file, { ...options, ...proposalOf(options, change) }, false);
  }

  async ask<Name extends Question>(
    name: Name,
    request: RequestOf<Name>,
    secondsMax = SECONDS_MAX.question,
  ): Promise<Answered<AnswerOf<Name>>> {
    const { run, options, bundling } = this.check;
    const bundle = bundleData(await bundling);
    if (!(await this.#hasRoom())) return NO_MEMORY;
    if (this.#signal.aborted) return NO_TIME;
    const spec = {
      file: run.file,
      bundle,
      parameters: run.parameters,
      properties: options.search.properties,
    };
    const thread = new SpecThread<typeof import("./thread.ts")>(new URL("./thread.js", import.meta.url));
    try {
      const answer = await thread.callInTime(
        { secondsMax, signal: this.#signal },
        "answer",
        name,
        spec,
        request,
      );
      return { outcome: "answered", answer: answer as AnswerOf<Name> };
    } catch (error) {
      return gaveUpAt(error);
    }
  }

  async run(change: Change, limits: TrialLimits): Promise<Tried> {
    if (this.#signal.aborted) return NO_TIME;
    if (!(await this.#hasRoom())) return NO_MEMORY;
    const { path, run, bundling } = this.check;
    const hooks = { signal: this.#signal };
    const progress = new FailureProgress(hooks);
    try {
      const options = this.#optionsFor(proposalOf(this.check.options, change), limits);
      const { found, loadedInfo, repeating } = await reachVerdict(
        { file: run.file, bundling, options },
        { path, hooks, progress, searchOnce: limits.searchOnce, advising: (same) => same },
      );
      if (found.failure !== null) return { outcome: "refused", because: found.failure.message };
      const cutShortBy = found.violations.length === 0 ? found.stopped?.by : undefined;
      // The check itself may hold most of the memory, so this says nothing about the size of the model.
      if (cutShortBy === "memory") return NO_MEMORY;
      if (loadedInfo === null || cutShortBy === "interrupt") return NO_TIME;
      return searched(loadedInfo, found, commandFor(run.file, repeating, false));
    } catch (error) {
      return gaveUpAt(error);
    } finally {
      progress.end();
    }
  }

  async #hasRoom(): Promise<boolean> {
    return (await makeRoom(this.check.options.search.memoryBytesMax)) >= STARTING_BYTES;
  }

  #optionsFor({ given, parameters }: Proposal, limits: TrialLimits): CheckedOptions {
    const { caller, files, search } = this.check.options;
    const { statesMax, secondsMax = SECONDS_MAX.search, isByPaths, keepsShortcuts } = limits;
    const options = checkOptions(
      { ...given, maxStates: statesMax, maxSeconds: secondsMax ?? undefined, workers: 1 },
      caller,
    );
    const plan = isByPaths
      ? firstPlan({ ...options.search.plan.asked, method: "paths" })
      : options.search.plan;
    return allowingReduce({
      ...options,
      parameters,
      files,
      ...(keepsShortcuts && { keepsShortcuts }),
      search: { ...options.search, plan, memoryBytesMax: search.memoryBytesMax },
    });
  }
}
