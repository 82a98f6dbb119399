/** Searches or simulates the model of a check, with the shortcuts that its options have on. */
import { isDeepStrictEqual } from "node:util";
import type { Objection } from "../../plan/objection.ts";
import type { Plan } from "../../plan/plan.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../../search/attempt/outcome.ts";
import type { SearchHooks, SearchOptions, UnloadedSpec } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { NeverLoaded, RefusedSpec, search as searchInThreads } from "../../search/search.ts";
import { type ErrorData, thrownFrom } from "../error-data.ts";
import { neverLoaded, strayError } from "../load/stray-error.ts";
import { Notebook } from "../notes/notebook.ts";
import { UNLIMITED_ROUNDS } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type SpecToCheck, unloadedSpec } from "../prepare/unloaded-spec.ts";
import type { Simulated } from "../simulate/result.ts";
import { simulate } from "../simulate/simulate.ts";
import type { Search, Searched, SimulationHooks } from "../simulate/state.ts";
import type { FailureProgress } from "./failure-progress.ts";
import { withRefusal } from "./false-ignore.ts";
import { searchByPlan } from "./search-by-plan.ts";
import { withBoundedCheck } from "./unlimited-rounds.ts";

/** Runs one search: with threads of this process, or on a cluster. */
export type SearchWith = (
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
) => Promise<SearchOutcome>;

export interface Surroundings {
  readonly path: string;
  readonly hooks: SearchHooks;
  readonly progress: FailureProgress;
  readonly searchWith: SearchWith;
  /** Adds advice to the progress of an exhaustive search. */
  readonly advising: (hooks: SearchHooks, options: CheckedOptions) => SearchHooks;
}

export interface ModelSearched extends Simulated {
  /** The plan of the last attempt, and its objection. */
  readonly plan: Plan;
  readonly objection: Objection | null;
  readonly notebook: Notebook;
  readonly watched: SimulationHooks;
}

/** `watch` adds to the hooks of an exhaustive search. */
export async function searchModel(
  spec: SpecToCheck,
  plan: Plan,
  { path, hooks, progress, searchWith, advising }: Surroundings,
  watch: (hooks: SearchHooks) => SearchHooks,
): Promise<ModelSearched> {
  const { file, options } = spec;
  const notebook = new Notebook(path);
  const saving = await checkpointing(spec, path, notebook, hooks);
  const search = (given: CheckedOptions, searchHooks: SearchHooks, now: SearchOptions) =>
    searched(
      { ...spec, options: given },
      now,
      { ...searchHooks, ...saving.hooks, onObserved: notebook.add },
      searchWith,
    );
  const watched = progress.hooksFor(file, options);
  if (options.seed === null) {
    const last = await search(saving.options, watch(advising(watched, options)), {
      ...saving.options.search,
      plan,
    });
    return { ...last, repeating: options, tolerated: [], causes: null, notebook, watched };
  }
  const simulated = await progress.repeatedDuring(
    simulate(options, options.seed, watched, keepingMessages(search, plan)),
  );
  const { found } = simulated;
  const hasTime = found.seconds < (options.search.secondsMax ?? Infinity);
  const objection = hasTime && found.violations.length === 0 ? objectionOfAttempt(found) : null;
  return { ...simulated, found: withRefusal(found), plan, objection, notebook, watched };
}

async function checkpointing(
  spec: SpecToCheck,
  path: string,
  notebook: Notebook,
  { signal }: SearchHooks,
): Promise<{ readonly options: CheckedOptions; readonly hooks: SearchHooks }> {
  const { file, bundling, options } = spec;
  if (options.search.checkpoint === undefined) return { options, hooks: {} };
  const bundled = await bundling;
  const { prepareCheckpointing } = await import("./checkpointed-search.ts");
  const hooks = { ...(signal && { signal }), onObserved: notebook.add };
  const searchOnce = (now: SearchOptions) =>
    searchInThreads(unloadedSpec(spec), now, hooks).then(resultOfAttempt, (error) =>
      Promise.reject(refusal(file, error)),
    );
  return prepareCheckpointing({ path, bundled, options, notebook, searchOnce });
}

/** Each search of a simulation keeps the messages that its plan keeps. Its result says so, and the walks then keep them too. */
function keepingMessages(search: Search, { ignoreOff: networks }: Plan): Search {
  if (networks.length === 0) return search;
  return async (options, hooks, now) => {
    const last = await search(options, hooks, { ...now, ignoreOff: networks });
    const ignoreOff = [...networks, ...(last.found.ignoreOff ?? [])];
    return { ...last, found: { ...last.found, ignoreOff } };
  };
}

/** The RunInfo is null if the first worker never loaded the spec. Locations refer to the bundle. */
async function searched(
  toCheck: SpecToCheck,
  options: SearchOptions,
  hooks: SearchHooks,
  searchWith: SearchWith,
): Promise<Searched & Pick<ModelSearched, "plan" | "objection">> {
  const spec = unloadedSpec(toCheck);
  let loadedInfo: RunInfo | null = null;
  const onLoaded = (loaded: unknown): void => {
    loadedInfo = loaded as RunInfo;
    hooks.onLoaded?.(loaded);
  };
  try {
    // All attempts share one start time, so that they share the time limit.
    const all = { startedAt: performance.now(), ...hooks, onLoaded };
    const last = await searchByPlan(options, all, (now) => searchWith(spec, now, all));
    const found = withoutRefuted(withBoundedCheck(last, loadedInfo, toCheck.options), loadedInfo);
    return { found, loadedInfo, plan: last.plan, objection: last.objection };
  } catch (error) {
    throw refusal(toCheck.file, error);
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
    return hasUnlimitedRounds(error) ? error : thrownFrom(error.cause as ErrorData);
  return error instanceof NeverLoaded ? neverLoaded(file) : strayError(error);
}
/** The first worker raises this objection while it loads the spec, so the attempt has no result. */
export function hasUnlimitedRounds(error: unknown): boolean {
  return error instanceof RefusedSpec && isDeepStrictEqual(error.cause, UNLIMITED_ROUNDS);
}
