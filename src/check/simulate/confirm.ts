/** Confirms the failure of a walk. A guided search audits the spec, finds the failure again, and builds its trace. */
import type { GuidedKind } from "../../search/kind/search-kind.ts";
import type { SearchHooks } from "../../search/result.ts";
import type { GuideKey } from "../options/repeat-keys.ts";
import { type Suspect, withParameters } from "./findings.ts";
import { notRepeated } from "./outcome.ts";
import { record, searchWith } from "./round.ts";
import type { Searched, SimulationState } from "./state.ts";

export async function confirm(state: SimulationState, suspect: Suspect, key: GuideKey): Promise<void> {
  const given = state.options;
  const knownCount = state.findings.violations.length;
  state.noteSuspect(suspect, "confirming");
  state.options = withParameters(given, suspect.parameters);
  const round = await searchAlong(state, key, { signal: state.graceOver.signal });
  if (state.findings.violations.length > knownCount) return;
  const { failure, stopped, ignoreOff } = round.found;
  if (failure !== null || (stopped !== null && stopped.by !== "sample")) {
    state.last = round;
    return;
  }
  state.options = given;
  state.settleSuspect();
  // The failure was due to dropped messages, so later walks keep them.
  if (!key.keepsIgnored && ignoreOff !== undefined) state.ignoreOff = ignoreOff;
  else state.last = { ...round, found: notRepeated(round.found, suspect.failure) };
}

/** Runs the guided search that a key names, and records its findings. */
export async function searchAlong(
  state: SimulationState,
  key: GuideKey,
  hooks: SearchHooks = {},
): Promise<Searched> {
  const kind: GuidedKind = { name: "guided", ...key, seed: state.seed, known: state.findings.names };
  const guided = { kind, symmetry: false, workers: 1, statesMax: null };
  const round = await searchWith(state, guided, state.confirmUntil, hooks);
  record(state, key, round);
  return round;
}
