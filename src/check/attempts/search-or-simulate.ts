/** Searches or simulates the model of a check, with the shortcuts that its options have on. */

import { isDeepStrictEqual } from "node:util";
import type { Objection } from "../../engine/objections/objection.ts";
import { judged } from "../../report/conclusion.ts";
import { isTemporal } from "../../report/lasso.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { objectionOfError, resultOfAttempt } from "../../search/attempt/outcome.ts";
import type { SearchHooks, SearchOptions } from "../../search/options.ts";
import type { Plan } from "../../search/plan/plan.ts";
import type { PropertyResult, SearchResult } from "../../search/result.ts";
import { NeverLoaded, RefusedSpec, searchInThreads } from "../../search/search.ts";
import { ObservationLog } from "../doubts/observations.ts";
import { type ErrorData, thrownFrom } from "../errors/error-data.ts";
import { neverLoaded, strayError } from "../load/stray-error.ts";
import { UNLIMITED_ROUNDS } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import { isTla } from "../options/tla-files.ts";
import { type SpecToCheck, unloadedSpec } from "../prepare/unloaded-spec.ts";
import type { FinishedSimulation } from "../simulate/result.ts";
import type { Search, SimulationHooks } from "../simulate/state.ts";
import type { Checkpointing } from "./checkpointed-search.ts";
import type { FailureProgress } from "./failure-progress.ts";
import { withRefusal } from "./false-ignore.ts";
import { withObservedReaders, withoutLimitReaders } from "./limit-readers.ts";
import { runAttempts, type SearchOnce, SPLIT_FROM } from "./run-attempts.ts";
import { withBoundedCheck } from "./unlimited-rounds.ts";

const NEVER_SILENT =
  "the faulty nodes of byzantineQuorum() never stay silent in the search. Check liveness in a model whose quorums count only honest votes, and this model with --only safety";

export interface Surroundings {
  readonly path: string;
  readonly hooks: SearchHooks;
  readonly progress: FailureProgress;
  /** Set if the attempts do not run in threads of this process. */
  readonly searchOnce: SearchOnce | undefined;
  /** Adds advice to the progress of an exhaustive search. */
  readonly advising: (hooks: SearchHooks, options: CheckedOptions) => SearchHooks;
}

export interface ModelSearched extends FinishedSimulation {
  /** The plan of the last attempt, and its objection. */
  readonly plan: Plan;
  readonly objection: Objection | null;
  readonly observationLog: ObservationLog;
  readonly watched: SimulationHooks;
}

/** `watch` adds to the hooks of an exhaustive search. */
export async function searchOrSimulate(
  spec: SpecToCheck,
  plan: Plan,
  { path, hooks, progress, searchOnce, advising }: Surroundings,
  watch: (hooks: SearchHooks) => SearchHooks,
): Promise<ModelSearched> {
  const { file, options } = spec;
  const observationLog = new ObservationLog(path);
  const saving = await checkpointing(spec, path, observationLog, hooks);
  const watched = progress.hooksFor(file, options);

  /** The RunInfo is null if the first worker never loaded the spec. Locations refer to the bundle. */
  async function loadAndAttempt(given: CheckedOptions, ownHooks: SearchHooks, search: SearchOptions) {
    let loadedInfo = null as RunInfo | null;
    const onLoaded = (loaded: unknown): void => {
      loadedInfo = loaded as RunInfo;
      ownHooks.onLoaded?.(loaded);
    };
    const last = await runAttempts(
      unloadedSpec({ ...spec, options: given }),
      mayRestartToSplit(path, saving) ? { ...search, splitFrom: SPLIT_FROM } : search,
      // All attempts share one start time, so that they share the time limit.
      {
        startedAt: performance.now(),
        ...ownHooks,
        ...saving.hooks,
        onObserved: observationLog.add,
        onLoaded,
      },
      searchOnce,
    ).catch((error) => Promise.reject(refusal(file, error)));
    loadedInfo &&= withObservedReaders(loadedInfo, observationLog.observations);
    const bounded = withoutLimitReaders(withBoundedCheck(last, loadedInfo, given), loadedInfo);
    const covered = withoutByzantineLiveness(bounded, loadedInfo);
    const found = withoutRefuted(covered, loadedInfo);
    return { found, loadedInfo, plan: last.plan, objection: last.objection };
  }

  if (options.seed === null) {
    const search = { ...saving.options.search, plan };
    const last = await loadAndAttempt(saving.options, watch(advising(watched, options)), search);
    return { ...last, repeating: options, tolerated: [], causes: null, observationLog, watched };
  }
  // Each search of a simulation keeps the messages that this plan keeps. Its result says so, and the walks then keep them too.
  const keeping: Search = (given, ownHooks, search) =>
    loadAndAttempt(given, ownHooks, { ...search, plan: { ...search.plan, ignoreOff: plan.ignoreOff } });
  const { simulate } = await import("../simulate/simulate.ts");
  const simulated = await progress.repeatedDuring(simulate(options, options.seed, watched, keeping));
  const { found } = simulated;
  const hasTime = found.seconds < (options.search.secondsMax ?? Infinity);
  const objection = hasTime && found.violations.length === 0 ? objectionOfError(found) : null;
  return { ...simulated, found: withRefusal(found), plan, objection, observationLog, watched };
}

/**
 * The front end for TLA+ splits variables in its own way. A search that another release began must keep its stored states,
 * although that release may not have split what this one would.
 */
function mayRestartToSplit(path: string, { isInherited }: Checkpointing): boolean {
  return !isTla(path) && isInherited === undefined;
}

async function checkpointing(
  spec: SpecToCheck,
  path: string,
  observationLog: ObservationLog,
  { signal }: SearchHooks,
): Promise<Checkpointing> {
  const { file, bundling, options } = spec;
  if (options.search.checkpoint === undefined) return { options, hooks: {} };
  const bundled = await bundling;
  const { prepareCheckpointing } = await import("./checkpointed-search.ts");
  const hooks = { ...(signal && { signal }), onObserved: observationLog.add };
  const searchOnce = (now: SearchOptions) =>
    searchInThreads(unloadedSpec(spec), now, hooks).then(
      (outcome) => judged(resultOfAttempt(outcome)),
      (error) => Promise.reject(refusal(file, error)),
    );
  return prepareCheckpointing({ path, bundled, options, observationLog, searchOnce });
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

/**
 * The faulty nodes of `byzantineQuorum` always vote in the search, but progress must not depend on their votes. So this
 * withdraws the temporal properties that hold. A violation stands, because the faulty nodes may also vote.
 */
function withoutByzantineLiveness(result: SearchResult, run: RunInfo | null): SearchResult {
  if (run?.hasByzantineQuorum !== true) return result;
  const withdrawn = (one: PropertyResult): PropertyResult =>
    isTemporal(one.kind) && one.verdict === "holds"
      ? { ...one, verdict: "not-checked", why: NEVER_SILENT }
      : one;
  return { ...result, properties: result.properties.map(withdrawn) };
}
