/** Confirms the failure of a walk, and decides how the simulation continues. guided.ts has the searches. */

import type { SearchHooks } from "../../search/options.ts";
import { needsTrace } from "../../walks/causes/traced.ts";
import type { GuideKey } from "../options/repeat-keys.ts";
import { endedBy, endedByError, type StageResult } from "./ending.ts";
import { type Suspect, withParameters } from "./findings.ts";
import { type GuidedSearches, isCut, searchAlong, searchForCause, searchForWarning } from "./guided.ts";
import type { SimulationState } from "./state.ts";

/** `suspect` must have the key of a guide. If it is confirmed and fails the simulation, its parameters stay. */
export async function confirm(
  state: SimulationState,
  suspect: Suspect,
  hooks: SearchHooks = {},
): Promise<StageResult> {
  const { failure, caused } = suspect;
  const key = suspect.key as GuideKey;
  if (caused !== undefined && !needsTrace(caused, state.findings.causes!.known)) {
    state.settleSuspect();
    return null;
  }
  const given = state.options;
  const isAnnounced = caused !== undefined || !state.tolerates(failure);
  if (isAnnounced) state.noteSuspect(suspect, "confirming");
  state.options = withParameters(given, suspect.parameters);
  const { shows, guided, outcome } = await searchFor(state, suspect, key, {
    ...hooks,
    signal: state.graceOver.signal,
  });
  if (shows === "failure") return outcome;
  // A stall that cannot fail the simulation must not do so by using up the time.
  if (!isAnnounced && key.testsProgress === true && guided.found.stopped?.by === "seconds") {
    state.options = given;
    state.totals.noteSlowStall(failure);
    return null;
  }
  // The suspect stays, and the report names it.
  if (shows === "nothing" && isCut(guided.found)) return endedBy(guided);
  state.options = given;
  if (isAnnounced) state.settleSuspect();
  if (shows === "refuted") state.refuted.add(failure);
  if (shows !== "nothing") return outcome;
  const isDueToDropping = caused === undefined && !key.keepsIgnored && guided.found.ignoreOff !== undefined;
  if (!isDueToDropping) return endedByError(guided, "rule", notRepeated(failure));
  // Later walks keep all messages.
  state.ignoreOff = guided.found.ignoreOff;
  return outcome;
}

function searchFor(
  state: SimulationState,
  { failure, caused }: Suspect,
  key: GuideKey,
  hooks: SearchHooks,
): Promise<GuidedSearches> {
  if (caused !== undefined) return searchForCause(state, key, caused, hooks);
  if (state.isWarning(failure)) return searchForWarning(state, key, failure, hooks);
  return searchAlong(state, key, hooks);
}

function notRepeated(failure: string): string {
  return `${failure} failed in a random walk, but not when the walk was repeated; the spec's functions must depend only on the state, and not on module variables. If they do so, please report this as a bug in dscheck`;
}
