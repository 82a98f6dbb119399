/**
 * The one way to try a changed check before it is advised: by a short search with one worker, or by a question to the spec's
 * declarations. Trials may have time limits, so no verdict may depend on them.
 */

import type { RunInfo } from "../../report/run-info.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { makeRoom } from "../../search/make-room.ts";
import type { SearchResult } from "../../search/result.ts";
import { FailureProgress } from "../attempts/failure-progress.ts";
import { reachVerdict } from "../attempts/reach-verdict.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import { withValues } from "../options/changes.ts";
import { decisive, leavingOut } from "../options/check-words.ts";
import { allowingReduce } from "../options/implied-reduce.ts";
import { type CheckedOptions, checkOptions } from "../options/options.ts";
import type { AnswerOf, RequestOf, TrialQuestion } from "./thread.ts";
import { gaveUpAt, NO_MEMORY, NO_TIME, type TrialAnswer } from "./tried.ts";

/** This limit ends a spec that is slow for its size, or never returns for other parameters. */
const QUESTION_SECONDS_MAX = 10;

/** A trial takes about this much before it can stop at the memory limit. */
const STARTING_BYTES = 48 * 2 ** 20;

/** The check that needs advice. */
export interface AdvisedCheck {
  readonly path: string;
  readonly bundling: Promise<Bundle>;
  readonly options: CheckedOptions;
  readonly run: RunInfo;
}

/** How a trial differs from the check. */
export interface TrialChange {
  readonly values?: ParameterAssignment;
  /** The properties to leave out. */
  readonly skip?: readonly string[];
}

export interface TrialLimits {
  /** As `--max-states`. */
  readonly statesMax?: number;
  readonly secondsMax: number | null;
  /** Whether the test of the spec's shortcuts is left out. */
  readonly keepsShortcuts?: true;
  /** Runs each attempt, for a caller that must see or change the attempts. */
  readonly searchOnce?: SearchOnce;
}

export interface TrialResult {
  /** Its locations refer to the bundle. */
  readonly run: RunInfo;
  readonly result: SearchResult;
}

export class Trials {
  readonly check: AdvisedCheck;
  readonly #signal: AbortSignal;

  /** The signal ends the running trial, and all later ones give up. */
  constructor(check: AdvisedCheck, signal: AbortSignal = new AbortController().signal) {
    this.check = check;
    this.#signal = signal;
  }

  async ask<Name extends TrialQuestion>(
    name: Name,
    request: RequestOf<Name>,
    secondsMax = QUESTION_SECONDS_MAX,
  ): Promise<TrialAnswer<AnswerOf<Name>>> {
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

  async run(change: TrialChange, limits: TrialLimits): Promise<TrialAnswer<TrialResult>> {
    if (this.#signal.aborted) return NO_TIME;
    if (!(await this.#hasRoom())) return NO_MEMORY;
    const { path, run, bundling } = this.check;
    const hooks = { signal: this.#signal };
    using progress = new FailureProgress(hooks);
    try {
      const options = this.#optionsFor(change, limits);
      const { found, loadedInfo } = await reachVerdict(
        { file: run.file, bundling, options },
        { path, hooks, progress, searchOnce: limits.searchOnce, advising: (same) => same },
      );
      if (found.failure !== null) return { outcome: "refused", because: found.failure.message };
      const cutShortBy = found.violations.length === 0 ? found.stopped?.by : undefined;
      // The check itself may hold most of the memory, so this says nothing about the size of the model.
      if (cutShortBy === "memory") return NO_MEMORY;
      if (loadedInfo === null || cutShortBy === "interrupt") return NO_TIME;
      return { outcome: "answered", answer: { run: loadedInfo, result: found } };
    } catch (error) {
      return gaveUpAt(error);
    }
  }

  async #hasRoom(): Promise<boolean> {
    return (await makeRoom(this.check.options.search.memoryBytesMax)) >= STARTING_BYTES;
  }

  /** The changed check has its own limits, and no option for output or checkpoints. */
  #optionsFor({ values = {}, skip = [] }: TrialChange, limits: TrialLimits): CheckedOptions {
    const { caller, files, given, parameters, search } = this.check.options;
    const { statesMax, secondsMax, keepsShortcuts } = limits;
    const { maxDepth, ...kept } = decisive(given);
    const fewer = skip.length > 0 && leavingOut(skip, search.properties);
    const options = checkOptions(
      { ...kept, ...fewer, maxStates: statesMax, maxSeconds: secondsMax ?? undefined, workers: 1 },
      caller,
    );
    return allowingReduce({
      ...options,
      parameters: withValues(parameters, values),
      files,
      ...(keepsShortcuts && { keepsShortcuts }),
      search: { ...options.search, memoryBytesMax: search.memoryBytesMax },
    });
  }
}
