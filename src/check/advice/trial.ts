/** Runs short checks of a spec with other parameters, to test advice before it is printed. */

import type { Bundle } from "../../load/bundle.ts";
import { commandFor, decisive } from "../../options/check-words.ts";
import { allowingReduce } from "../../options/implied-reduce.ts";
import { type CheckedOptions, checkOptions } from "../../options/options.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { SearchResult } from "../../search/result.ts";
import { errorData } from "../../system/error-data.ts";
import { EXIT, writeInternalError } from "../../system/errors.ts";
import type { ParameterValues } from "../../walks/batch.ts";
import { FailureProgress } from "../attempts/failure-progress.ts";
import { reachVerdict } from "../attempts/reach-verdict.ts";
import { withValues } from "../shortcuts/switch-off.ts";

/** A trial stores at most this many states or sets. Each takes a few seconds with the specs of examples/paper. */
export const TRIAL_SIZE = { states: 100_000, sets: 10_000, setsOfAnyRounds: 1500 };

export function sizeOfTrial({ given }: Proposal, hasAnyRounds: boolean): number {
  if (hasAnyRounds) return TRIAL_SIZE.setsOfAnyRounds;
  return given.reduce ? TRIAL_SIZE.sets : TRIAL_SIZE.states;
}

/** This limit ends a trial that is slow for its size, so that the next one has time. */
const SECONDS_MAX = 20;

/** A command that may be advised. */
export type Proposal = Pick<CheckedOptions, "given" | "parameters">;

export interface TrialSpec {
  readonly path: string;
  readonly file: string;
  readonly bundling: Promise<Bundle>;
  /** The options of the check that needs advice. */
  readonly options: CheckedOptions;
}

export interface Tried {
  readonly result: SearchResult;
  /** The number of stored states, or of stored sets. */
  readonly size: number;
  readonly countsSets: boolean;
  readonly hasEnded: boolean;
}

export class Trials {
  readonly spec: TrialSpec;
  readonly signal: AbortSignal;

  constructor(spec: TrialSpec, signal: AbortSignal) {
    this.spec = spec;
    this.signal = signal;
  }

  /** The check itself, without its limits. */
  get asked(): Proposal {
    const { given, parameters } = this.spec.options;
    const { maxDepth, ...kept } = decisive(given);
    return { given: kept, parameters };
  }

  commandFor(proposal: Proposal): string {
    return commandFor(this.spec.file, { ...this.spec.options, ...proposal }, false);
  }

  /** Returns null if the check is refused, has an error, or has no time left. */
  async run(proposal: Proposal, statesMax: number): Promise<Tried | null> {
    if (this.signal.aborted) return null;
    const { path, file, bundling } = this.spec;
    const hooks = { signal: this.signal };
    const progress = new FailureProgress(hooks);
    try {
      const spec = { file, bundling, options: this.#optionsFor(proposal, statesMax) };
      const around = { path, hooks, progress, searchOnce: undefined, advising: <T>(same: T): T => same };
      const { found } = await reachVerdict(spec, around);
      return found.failure === null && !this.signal.aborted ? triedOf(found) : null;
    } catch (error) {
      const { code, stack } = errorData(error);
      if (code === EXIT.internal) writeInternalError(stack!);
      return null;
    } finally {
      progress.end();
    }
  }

  #optionsFor({ given, parameters }: Proposal, statesMax: number): CheckedOptions {
    const { caller, files, search } = this.spec.options;
    const limits = { maxStates: statesMax, maxSeconds: SECONDS_MAX, workers: 1 };
    const options = checkOptions({ ...given, ...limits }, caller);
    return allowingReduce({
      ...options,
      parameters,
      files,
      search: { ...options.search, memoryBytesMax: search.memoryBytesMax },
    });
  }
}

function triedOf(result: SearchResult): Tried {
  const sets = result.reduce?.sets?.stored;
  return {
    result,
    size: sets ?? result.states.distinct,
    countsSets: sets !== undefined,
    hasEnded: judgementOf(result).verdict !== "stopped",
  };
}

export function withChanges(proposal: Proposal, values: ParameterValues): Proposal {
  return { ...proposal, parameters: withValues(proposal.parameters, values) };
}

/** After `secondsMax` or the signal, the running trial ends, and all later ones return null. */
export async function withTrials<Found>(
  spec: TrialSpec,
  secondsMax: number,
  signal: AbortSignal | undefined,
  find: (trials: Trials) => Promise<Found>,
): Promise<Found> {
  const ended = new AbortController();
  const end = (): void => ended.abort();
  const timer = setTimeout(end, secondsMax * 1000);
  signal?.addEventListener("abort", end);
  if (signal?.aborted) end();
  try {
    return await find(new Trials(spec, ended.signal));
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
  }
}
