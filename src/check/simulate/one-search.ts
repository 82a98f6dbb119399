/** Runs one search of a simulation, and records its findings. */

import type { SearchHooks, SearchOptions } from "../../search/options.ts";
import { firstPlan, type Plan } from "../../search/plan/plan.ts";
import { EXIT_BOUND, type SearchResult } from "../../search/result.ts";
import { TLA_DECLARATION } from "../../search/spec-calls.ts";
import { isByName } from "../../spec/selection.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { RepeatKey } from "../options/repeat-keys.ts";
import { CauseBook } from "./cause-book.ts";
import { endedBy, type StageResult } from "./ending.ts";
import type { FinishedSearch, SimulationState } from "./state.ts";

/** Without a task, the search expands whole levels, so that its counts do not depend on the timing of its workers. */
export type SearchChanges = Partial<Omit<SearchOptions, "plan">>;

/** Searches with the user's options and `changes`, at most until the time `until`. */
export async function searchWith(
  state: SimulationState,
  changes: SearchChanges,
  until: number,
  hooks: SearchHooks = {},
): Promise<FinishedSearch> {
  const { options } = state;
  const search = {
    ...options.search,
    plan: planOfSearch(options.search.plan, changes),
    completesLevels: true as const,
    secondsMax: Number.isFinite(until) ? until - state.seconds : null,
    secondsGiven: options.search.secondsMax,
    ...changes,
  };
  const onProgress: SearchHooks["onProgress"] = (progress) =>
    state.hooks.onProgress?.({
      ...progress,
      seconds: state.seconds,
      ...(search.task?.name === "walk-batch" &&
        state.widest && { walks: state.totals.coverage(state.widest.found) }),
      ...(search.task?.name === "walk-batch" &&
        state.totals.shrinking && { shrinking: state.totals.shrinking }),
    });
  const asked: CheckedOptions = state.widest === null ? options : { ...options, isVaryTested: true };
  const raw = await state.search(asked, { ...state.hooks, onProgress, ...hooks }, search);
  const isReloading = state.widest !== null && search.task?.name !== "guided";
  const searched = isReloading ? withoutSlowLoad(raw) : raw;
  state.peakBytes = Math.max(state.peakBytes, searched.found.memory.peakBytes);
  state.latest = searched;
  state.findings.causes ??= causeBookFor(options, searched);
  return searched;
}

function planOfSearch({ asked }: Plan, { task }: SearchChanges): Plan {
  if (task === undefined) return firstPlan({ ...asked, method: "levels" });
  // A guide names real states, and not their representatives.
  return firstPlan({ ...asked, method: "simulation", symmetry: asked.symmetry && task.name !== "guided" });
}

/** Each search loads the spec again. An earlier load has returned, so a limit that interrupts this one is only a limit. */
function withoutSlowLoad(searched: FinishedSearch): FinishedSearch {
  if (searched.found.stopped?.unended !== TLA_DECLARATION) return searched;
  const { unended, message, ...rest } = searched.found.stopped;
  const stopped = { ...rest, message: message.replace(`, because ${unended} did not return`, "") };
  return { ...searched, found: { ...searched.found, stopped } };
}

/** Returns null unless the simulation continues after a violation of a library. */
function causeBookFor(
  { search, known = [] }: CheckedOptions,
  { loadedInfo }: FinishedSearch,
): CauseBook | null {
  if (!search.keepGoing || loadedInfo?.implementation === undefined) return null;
  const { routine, direct, rules } = loadedInfo.implementation;
  return new CauseBook({
    listed: known,
    routine,
    direct,
    rules,
    hasSelection: isByName(search.properties),
  });
}

/** Records the findings of the search that a key names. */
export function record(state: SimulationState, key: RepeatKey, searched: FinishedSearch): StageResult {
  const { findings, totals } = state;
  const { violations, properties, unconfirmed } = searched.found;
  if (findings.add(key, violations, state.seconds)) state.settleSuspect();
  for (const { name, verdict } of properties) if (verdict === "reached") totals.sum.reached.add(name);
  const failure = findings.firstUnknown(unconfirmed);
  if (failure !== undefined) findings.suspect ??= { failure, key, parameters: {} };
  return failure !== undefined || isFinal(state, searched.found, "width" in key) ? endedBy(searched) : null;
}

function isFinal({ options, widest }: SimulationState, found: SearchResult, isOfLevels: boolean): boolean {
  const { stopped, failure, violations, bounds } = found;
  if (failure !== null || stopped?.unended !== undefined) return true;
  if (violations.length > 0 && !options.search.keepGoing) return true;
  if (bounds.some(({ name }) => name === EXIT_BOUND)) return true;
  switch (stopped?.by) {
    case "sample":
    case "seconds":
    case "states":
      return false;
    case "interrupt":
      return true;
    case "memory":
    case "capacity":
      return !isOfLevels || widest === null;
    case undefined:
    case "bounds":
    case "depth":
    case "disk":
      // With --vary, a result for the given parameters says nothing about larger ones.
      return isOfLevels && options.varies !== true;
  }
}
