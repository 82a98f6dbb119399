/** Confirms the failure of a walk. A guided search audits the spec, finds the failure again, and builds its trace. */
import type { GuidedKind } from "../../search/kind/search-kind.ts";
import type { SearchHooks, SearchResult } from "../../search/result.ts";
import { failureName } from "../../search/walks/failure-names.ts";
import { isOfProperty, type Violation } from "../../step/trace.ts";
import type { GuideKey } from "../options/repeat-keys.ts";
import { type Suspect, withParameters } from "./findings.ts";
import { notRepeated, withoutVerdict, withViolations } from "./outcome.ts";
import { record, searchWith } from "./round.ts";
import type { Searched, SimulationState } from "./state.ts";

export async function confirm(state: SimulationState, suspect: Suspect, key: GuideKey): Promise<void> {
  const given = state.options;
  const knownCount = state.findings.names.length;
  const toleratedCount = state.findings.tolerated.length;
  const isTolerated = state.tolerates(suspect.failure);
  if (!isTolerated) state.noteSuspect(suspect, "confirming");
  state.options = withParameters(given, suspect.parameters);
  const hooks = { signal: state.graceOver.signal };
  const round = state.isWarning(suspect.failure)
    ? await searchForWarning(state, key, suspect.failure, hooks)
    : await searchAlong(state, key, hooks);
  if (state.isWarning(suspect.failure) && state.findings.tolerated.length > toleratedCount) return;
  if (state.findings.names.length > knownCount) return;
  const { failure, stopped, ignoreOff } = round.found;
  if (failure !== null || (stopped !== null && stopped.by !== "sample" && stopped.by !== "bounds")) {
    state.last = round;
    return;
  }
  state.options = given;
  if (!isTolerated) state.settleSuspect();
  if (state.findings.tolerated.length > toleratedCount) return;
  // The failure was due to dropped messages, so later walks keep them.
  if (!key.keepsIgnored && ignoreOff !== undefined) state.ignoreOff = ignoreOff;
  else state.last = { ...round, found: notRepeated(round.found, suspect.failure) };
}

function guidedBy(state: SimulationState, key: GuideKey) {
  const kind: GuidedKind = { name: "guided", ...key, seed: state.seed, known: state.findings.known };
  return { kind, symmetry: false, workers: 1, statesMax: null };
}

/** Runs a guided search that checks only one warning, and records its trace without failing the simulation. */
async function searchForWarning(
  state: SimulationState,
  key: GuideKey,
  name: string,
  hooks: SearchHooks,
): Promise<Searched> {
  const { latest } = state;
  const changes = { ...guidedBy(state, key), properties: [name], keepGoing: false };
  const round = await searchWith(state, changes, state.confirmUntil, hooks);
  const violation = round.found.violations.find(({ property }) => property === name);
  if (violation === undefined) return round;
  state.findings.tolerate(violation, key, state.options, round.loadedInfo!.parameters);
  state.latest = latest;
  return round;
}

/** Runs the guided search that a key names, and records its findings. */
export async function searchAlong(
  state: SimulationState,
  key: GuideKey,
  hooks: SearchHooks = {},
): Promise<Searched> {
  const guided = guidedBy(state, key);
  const stuck: Violation[] = [];
  // A fair run may make a path longer than a walk.
  const changes = key.testsProgress === true ? { ...guided, depthMax: null } : guided;
  const onStuck = (violation: Violation): void => void stuck.push(violation);
  const search = (): Promise<Searched> =>
    searchWith(state, { ...changes, ...withRules(state) }, state.confirmUntil, { ...hooks, onStuck });
  const isFirst = state.latest === null;
  let round = await search();
  // Only a search shows whether the spec has rules.
  if (isFirst && withRules(state) !== null) round = await search();
  const violation = stuck.findLast((one) => survives(one, round.found));
  if (violation !== undefined && state.tolerates(failureName(violation)))
    state.findings.tolerate(violation, key, state.options, round.loadedInfo!.parameters);
  else if (violation !== undefined)
    round = { ...round, found: withStuck(round.found, violation, state.seed) };
  state.latest = round;
  record(state, key, round);
  return round;
}

/** A failure is named after a warning in its trace. So a search that repeats a finding also checks the rules of `watch`. */
function withRules({ findings: { causes }, latest }: SimulationState): { properties: string[] } | null {
  if (causes === null || causes.naming.hasSelection || causes.naming.rules.length === 0) return null;
  return { properties: latest!.loadedInfo!.declared.properties.map(({ name }) => name) };
}

/** Returns whether a lasso or stall counts: the search has audited its path, and has no violation of the property. */
function survives({ property }: Violation, { failure, stopped, violations }: SearchResult): boolean {
  const hasEnded = stopped === null || stopped.by === "sample" || stopped.by === "bounds";
  return failure === null && hasEnded && violations.every((one) => !isOfProperty(one, property));
}

function withStuck(found: SearchResult, violation: Violation, seed: number): SearchResult {
  const sampled = { ...withoutVerdict(found, null), sampled: { width: 1, seed } };
  return withViolations(sampled, [...found.violations, violation]);
}
