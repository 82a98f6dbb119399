/** The searches that follow the path of a walk. Each audits the spec, finds the failure again, and records its trace. */

import { isOfProperty, type Violation } from "../../engine/step/trace.ts";
import { stopTraits } from "../../engine/stop.ts";
import { isError } from "../../report/text/verdict-text.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { selectedAmong } from "../../spec/selection.ts";
import type { CausedFailure } from "../../walks/causes/traced.ts";
import { failureName, NO_CRASH } from "../../walks/failure-names.ts";
import type { GuideKey } from "../options/repeat-keys.ts";
import { endedBy, type StageResult } from "./ending.ts";
import { record, type SearchChanges, searchWith } from "./one-search.ts";
import { withoutVerdict, withViolations } from "./outcome.ts";
import { decideStall } from "./stall-search.ts";
import type { FinishedSearch, SimulationState } from "./state.ts";

export interface GuidedSearches {
  /** "tolerated": a stall or a warning that does not fail the simulation. "refuted": a stall whose property holds. */
  readonly shows: "failure" | "tolerated" | "refuted" | "nothing";
  readonly guided: FinishedSearch;
  readonly outcome: StageResult;
}

/** Returns whether an error or a limit has ended a guided search before the end of its path. */
export function isCut({ failure, stopped }: SearchResult): boolean {
  const { saw } = stopTraits(stopped);
  return failure !== null || saw === "part" || saw === "depth";
}

function guidedBy(state: SimulationState, key: GuideKey, known = state.findings.known): SearchChanges {
  return {
    task: { name: "guided", ...key, seed: state.seed, known },
    workers: 1,
    statesMax: null,
    // A fair run may make a path longer than a walk.
    ...(key.testsProgress === true && { depthMax: null }),
  };
}

/** Checks all selected properties. */
export async function searchAlong(
  state: SimulationState,
  key: GuideKey,
  hooks: SearchHooks = {},
): Promise<GuidedSearches> {
  const { findings } = state;
  const { searched, stuck, isRefuted } = await followAndDecide(state, key, hooks);
  const isTolerated = stuck !== undefined && state.tolerates(failureName(stuck));
  if (isTolerated) findings.tolerate(stuck, key, state.options, searched.loadedInfo!.parameters);
  const guided = stuck === undefined || isTolerated ? searched : withStuck(searched, stuck, state.seed);
  state.latest = guided;
  const knownCount = findings.names.length;
  const outcome = record(state, key, guided);
  if (findings.names.length > knownCount) return { shows: "failure", guided, outcome };
  if (isTolerated) return { shows: "tolerated", guided, outcome };
  return { shows: isRefuted && !isCut(guided.found) ? "refuted" : "nothing", guided, outcome };
}

interface FollowedRoute {
  readonly searched: FinishedSearch;
  /** The lasso or stall that the progress test has found on the path. */
  readonly stuck: Violation | undefined;
}

/** A path may have stalls of several properties. So it is followed again after a search has refuted one. */
async function followAndDecide(
  state: SimulationState,
  key: GuideKey,
  hooks: SearchHooks,
): Promise<FollowedRoute & { readonly isRefuted: boolean }> {
  const refuted: string[] = [];
  for (;;) {
    const guided = guidedBy(state, key, [...state.findings.known, ...refuted]);
    const { searched, stuck } = await followPath(state, guided, hooks);
    const decided = stuck?.kind === "no-progress" ? await decideStall(state, stuck) : stuck;
    if (decided !== null) return { searched, stuck: decided, isRefuted: refuted.length > 0 };
    refuted.push(failureName(stuck!));
  }
}

async function followPath(
  state: SimulationState,
  guided: SearchChanges,
  hooks: SearchHooks,
): Promise<FollowedRoute> {
  const reported: Violation[] = [];
  const onStuck = (violation: Violation): void => void reported.push(violation);
  const search = (): Promise<FinishedSearch> =>
    searchWith(state, { ...guided, ...withRules(state) }, state.confirmUntil, { ...hooks, onStuck });
  const isFirst = state.latest === null;
  let searched = await search();
  // Only a search shows whether the spec has rules.
  if (isFirst && withRules(state) !== null) searched = await search();
  return { searched, stuck: reported.findLast((one) => survives(one, searched.found)) };
}

/** A failure is named after a warning in its trace. So a search that repeats a finding also checks the rules of `watch`. */
function withRules({
  findings: { causes },
  latest,
  options,
}: SimulationState): { properties: string[] } | null {
  if (causes === null || causes.naming.hasSelection || causes.naming.rules.length === 0) return null;
  const selected = selectedAmong(latest!.loadedInfo!.declared.properties, options.search.properties);
  return { properties: selected.map(({ name }) => name) };
}

/** Returns whether a lasso or stall counts: the search has audited its path, and has no violation of the property. */
function survives({ property }: Violation, found: SearchResult): boolean {
  return !isCut(found) && found.violations.every((one) => !isOfProperty(one, property));
}

function withStuck(
  { found, loadedInfo }: FinishedSearch,
  violation: Violation,
  seed: number,
): FinishedSearch {
  const sampled = { ...withoutVerdict(found, null), sampled: { width: 1, seed } };
  return { found: withViolations(sampled, [...found.violations, violation]), loadedInfo };
}

/** Checks only one warning, whose trace does not fail the simulation. */
export async function searchForWarning(
  state: SimulationState,
  key: GuideKey,
  name: string,
  hooks: SearchHooks,
): Promise<GuidedSearches> {
  const { latest } = state;
  const changes = { ...guidedBy(state, key), properties: [name], keepGoing: false };
  const guided = await searchWith(state, changes, state.confirmUntil, hooks);
  const violation = guided.found.violations.find(({ property }) => property === name);
  if (violation === undefined) return { shows: "nothing", guided, outcome: null };
  state.findings.tolerate(violation, key, state.options, guided.loadedInfo!.parameters);
  state.latest = latest;
  return { shows: "tolerated", guided, outcome: null };
}

/** Checks only the property of a failure whose cause a worker has named. */
export async function searchForCause(
  state: SimulationState,
  key: GuideKey,
  caused: CausedFailure,
  hooks: SearchHooks,
): Promise<GuidedSearches> {
  const { findings, latest, widest } = state;
  const known = findings.known.filter((name) => name !== caused.failure);
  const changes = { ...guidedBy(state, key, known), properties: [propertyOf(state, caused.failure)] };
  const { found, loadedInfo } = await searchWith(state, changes, state.confirmUntil, hooks);
  state.latest = latest;
  // The report needs all properties, which this search lacks.
  const guided = { found: { ...found, properties: (widest?.found ?? found).properties }, loadedInfo };
  const failed = found.violations.filter((one) => failureName(one) === caused.failure);
  const violation = failed.find(isError) ?? failed.at(0);
  if (violation === undefined) return { shows: "nothing", guided, outcome: null };
  findings.addTraced({ ...caused, violation, key, seconds: state.seconds });
  state.settleSuspect();
  return { shows: "failure", guided, outcome: isCut(found) ? endedBy(guided) : null };
}

/** Every search on a library checks NoCrash, so that stands in for an assertion or a deadlock. */
function propertyOf({ latest }: SimulationState, failure: string): string {
  const isProperty = latest!.loadedInfo!.declared.properties.some(({ name }) => name === failure);
  return isProperty ? failure : NO_CRASH;
}
