import type { RunInfo } from "../../report/run-info.ts";
import { type SearchOutcome, withoutRestart } from "../../search/restart/restart.ts";
import type { SearchHooks, SearchOptions, SearchResult, UnloadedSpec } from "../../search/result.ts";
import { NeverLoaded, RefusedSpec, search as searchInThreads } from "../../search/search.ts";
import { type ErrorData, thrownFrom } from "../error-data.ts";
import { neverLoaded, strayError } from "../load/stray-error.ts";
import { Notebook } from "../notes/notebook.ts";
import { NEEDS_REDUCE, ReduceNeeded, selectingReduce } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import { restartingSearch } from "../restart/restarting-search.ts";
import { restartingSimulation } from "../restart/restarting-simulation.ts";
import type { FailureProgress } from "../run/failure-progress.ts";
import { withoutFallback } from "../run/unlimited-rounds.ts";
import { type SpecToCheck, unloadedSpec } from "../run/unloaded-spec.ts";
import { testingShortcuts } from "../shortcuts/testing-search.ts";
import type { Searched } from "../simulate/state.ts";

/** Runs one search: with threads of this process, or on a cluster. */
export type SearchWith = (
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
) => Promise<SearchOutcome>;

export function searchForVerdict(spec: SpecToCheck, surroundings: Surroundings) {
  const { signal } = surroundings.hooks;
  return selectingReduce(spec.options, (selected) =>
    testingShortcuts({ bundling: spec.bundling, options: selected, signal }, (options, watch) =>
      searchOrSimulate({ ...spec, options }, surroundings, watch),
    ),
  );
}

interface Surroundings {
  readonly path: string;
  readonly hooks: SearchHooks;
  readonly progress: FailureProgress;
  readonly searchWith: SearchWith;
  /** Adds advice to the progress of an exhaustive search. */
  readonly advising: (hooks: SearchHooks, options: CheckedOptions) => SearchHooks;
}

/** Runs the search or the simulation that the options ask for, with its checkpoints and restarts. */
async function searchOrSimulate(
  { file, bundling, options }: SpecToCheck,
  { path, hooks, progress, searchWith, advising }: Surroundings,
  watch: (hooks: SearchHooks) => SearchHooks,
) {
  const notebook = new Notebook(path);
  let checkpointing = { options, hooks: {} };
  if (options.search.checkpoint !== undefined) {
    const bundled = await bundling;
    const { prepareCheckpointing } = await import("../run/checkpointed-search.ts");
    const spec = unloadedSpec({ file, bundling, options });
    const searchOnce = (round: SearchOptions) =>
      searchInThreads(spec, round, {
        ...(hooks.signal && { signal: hooks.signal }),
        onObserved: notebook.add,
      }).then(withoutRestart, (error) => Promise.reject(refusal(file, error)));
    checkpointing = await prepareCheckpointing({ path, bundled, options, notebook, searchOnce });
  }
  const search = (given: CheckedOptions, searchHooks: SearchHooks, round = given.search) =>
    searched(
      { file, bundling, options: given },
      round,
      { ...searchHooks, ...checkpointing.hooks, onObserved: notebook.add },
      searchWith,
    );
  const watched = progress.hooksFor(file, options);
  const outcome =
    options.seed === null
      ? {
          ...(await search(checkpointing.options, watch(advising(watched, options)))),
          repeating: options,
          tolerated: [],
          causes: null,
        }
      : await progress.repeatedDuring(restartingSimulation(options, options.seed, watched, search));
  return { ...outcome, notebook, watched };
}

/** Runs the search. The RunInfo is null if the first worker never loaded the spec. Locations refer to the bundle. */
async function searched(
  toCheck: SpecToCheck,
  round: SearchOptions,
  hooks: SearchHooks,
  searchWith: SearchWith,
): Promise<Searched> {
  const { file } = toCheck;
  const spec = unloadedSpec(toCheck);
  let loadedInfo: RunInfo | null = null;
  const onLoaded = (loaded: unknown): void => {
    loadedInfo = loaded as RunInfo;
    hooks.onLoaded?.(loaded);
  };
  try {
    // All restarts share one start time, so that they share the time limit.
    const all = { startedAt: performance.now(), ...hooks, onLoaded };
    const found = await restartingSearch(round, all, async (now) => {
      const outcome = await searchWith(spec, now, all);
      return withoutFallback(outcome, loadedInfo, toCheck.options);
    });
    return { found: withoutRefuted(found, loadedInfo), loadedInfo };
  } catch (error) {
    throw refusal(file, error);
  }
}

/** A spec that breaks a rule may cause false findings, so they are not named. A driver that dies does not refute one. */
function withoutRefuted(found: SearchResult, run: RunInfo | null): SearchResult {
  const { unconfirmed, ...others } = found;
  const isRefused =
    found.failure !== null && found.failure.kind !== "system" && run?.implementation === undefined;
  return isRefused ? others : found;
}

/** Converts an error from loading or searching the spec into the error to show to the user. */
function refusal(file: string, error: unknown): unknown {
  if (error instanceof RefusedSpec)
    return error.cause === NEEDS_REDUCE ? new ReduceNeeded() : thrownFrom(error.cause as ErrorData);
  return error instanceof NeverLoaded ? neverLoaded(file) : strayError(error);
}
