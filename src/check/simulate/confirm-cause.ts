/** Confirms a failure whose cause a worker has named. A guided search checks only the property that has failed. */
import { isError } from "../../report/text/verdict-text.ts";
import type { SearchHooks, SearchOptions } from "../../search/result.ts";
import { type Caused, needsTrace } from "../../search/walks/causes/traced.ts";
import { failureName, NO_CRASH } from "../../search/walks/failure-names.ts";
import type { GuideKey } from "../options/repeat-keys.ts";
import type { Suspect } from "./findings.ts";
import { notRepeated } from "./outcome.ts";
import { searchWith } from "./round.ts";
import type { SimulationState } from "./state.ts";

/** `suspect` must have the key of a guide. */
export async function confirmCause(
  state: SimulationState,
  suspect: Suspect,
  caused: Caused,
  hooks: SearchHooks = {},
): Promise<void> {
  const { findings, latest } = state;
  const key = suspect.key as GuideKey;
  if (!needsTrace(caused, findings.causes!.known)) return state.settleSuspect();
  state.noteSuspect(suspect, "confirming");
  const known = findings.known.filter((name) => name !== caused.failure);
  const changes: Pick<SearchOptions, "kind"> & Partial<SearchOptions> = {
    kind: { name: "guided", ...key, seed: state.seed, known },
    ...{ symmetry: false, workers: 1, statesMax: null },
    properties: [propertyOf(state, caused.failure)],
  };
  const round = await searchWith(state, changes, state.confirmUntil, {
    ...hooks,
    signal: state.graceOver.signal,
  });
  const { violations, failure, stopped } = round.found;
  const failed = violations.filter((one) => failureName(one) === caused.failure);
  const violation = failed.find(isError) ?? failed.at(0);
  if (violation !== undefined) findings.addTraced({ ...caused, violation, key, seconds: state.seconds });
  // The report needs all properties, which this search lacks.
  const whole = {
    ...round,
    found: { ...round.found, properties: state.widest?.found.properties ?? round.found.properties },
  };
  state.latest = latest;
  const isCut = failure !== null || (stopped !== null && stopped.by !== "sample" && stopped.by !== "bounds");
  if (isCut) state.last = whole;
  else if (violation === undefined)
    state.last = { ...whole, found: notRepeated(whole.found, caused.failure) };
  if (!isCut || violation !== undefined) state.settleSuspect();
}

/** Every search on a library checks NoCrash, so that stands in for an assertion or a deadlock. */
function propertyOf({ latest }: SimulationState, failure: string): string {
  const isProperty = latest!.loadedInfo!.declared.properties.some(({ name }) => name === failure);
  return isProperty ? failure : NO_CRASH;
}
