/** Runs the bug finder (walks/finder) as a batch of the workers, and confirms its failures. */
import type { WalkBatchKind } from "../../search/methods/search-kind.ts";
import { isTargeted } from "../../spec/selection.ts";
import type { WalkFailure, WalkReport } from "../../walks/batch.ts";
import { TRACKS_MAX } from "../../walks/finder/order.ts";
import { BatchEnds } from "./batch-ends.ts";
import { confirm } from "./confirm.ts";
import type { StageResult } from "./ending.ts";
import { suspectOf } from "./findings.ts";
import { searchWith } from "./one-search.ts";
import type { SimulationState } from "./state.ts";
import { batchOf, outcomeOfBatch } from "./walks.ts";

/** The first batch of walks says whether the model suits the finder. The finder checks no temporal property. */
export function canFind({ totals: { scope }, options }: SimulationState): boolean {
  return scope.suitsFinder === true && (scope.checked.length > 0 || !isTargeted(options.search.properties));
}

/** Runs the finder until the time `until`, or for `workMax` steps. With `--continue`, it begins again after a failure. */
export async function findUntil(
  state: SimulationState,
  until: number,
  workMax: number | null = null,
): Promise<StageResult> {
  while (canFind(state) && state.unexpected === null && state.seconds < until) {
    const { outcome, hasFailure } = await findOnce(state, until, workMax);
    if (outcome !== null || !hasFailure) return outcome;
  }
  return null;
}

async function findOnce(
  state: SimulationState,
  until: number,
  workMax: number | null,
): Promise<{ readonly outcome: StageResult; readonly hasFailure: boolean }> {
  const { finder } = state.totals;
  const keepsIgnored = state.ignoreOff !== undefined;
  const [claims, progress] = [new SharedArrayBuffer(4 * TRACKS_MAX), new SharedArrayBuffer(4 * TRACKS_MAX)];
  const order = { workMax, round: finder.beginBatch(), claims, progress };
  const batch = { ...batchOf(state, { firstWalk: 0, statesMax: null, endsIfStale: false }), finder: order };
  const task: WalkBatchKind = { name: "walk-batch", batch, keepsIgnored };
  const ends = new BatchEnds();
  const onWalks = (report: WalkReport): void => {
    if (report.track !== undefined) finder.add(report.track);
    ends.add(report, false);
    const { first } = ends;
    if (first !== null && first === report.candidate && !isUnexpected(state, first))
      state.noteSuspect(suspectOf(first, keepsIgnored), "shrinking");
  };
  const searched = await searchWith(state, { task }, until, { onWalks });
  const { first } = ends;
  if (first !== null) finder.dropBatch(first.walk % TRACKS_MAX);
  if (first === null || isUnexpected(state, first)) {
    state.unexpected = first;
    if (state.findings.suspect !== null) state.settleSuspect();
    return { outcome: outcomeOfBatch(state, searched, null, false), hasFailure: false };
  }
  const confirmed = await confirmCandidate(state, first);
  return { outcome: outcomeOfBatch(state, searched, confirmed, true), hasFailure: true };
}

/** The walks must get their chance to find the failure that a check expects. Any other failure waits until they have ended. */
function isUnexpected(
  { options: { expect, search }, totals }: SimulationState,
  { failure }: WalkFailure,
): boolean {
  if (expect?.outcome !== "violated" || search.keepGoing) return false;
  return expect.name === null ? !totals.scope.checked.includes(failure) : failure !== expect.name;
}

/** Confirms the failure that has waited, if there is one. */
export async function confirmUnexpected(state: SimulationState): Promise<StageResult> {
  const { unexpected } = state;
  state.unexpected = null;
  return unexpected && confirmCandidate(state, unexpected);
}

async function confirmCandidate(state: SimulationState, candidate: WalkFailure): Promise<StageResult> {
  const knownCount = state.findings.names.length;
  const outcome = await confirm(state, suspectOf(candidate, state.ignoreOff !== undefined));
  if (state.findings.names.length > knownCount) state.totals.finder.foundBy = candidate.method;
  return outcome;
}
