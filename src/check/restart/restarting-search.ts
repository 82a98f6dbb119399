/** Repeats the search of a check until it ends with a result instead of a restart (search/restart). */
import {
  type Adjustments,
  adjusted,
  afterRestart,
  type Restart,
  type SearchOutcome,
  withoutRestart,
} from "../../search/restart/restart.ts";
import type { SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import { writeInternalError } from "../errors.ts";
import { restartForFalseIgnore, withRefusal } from "./false-ignore.ts";
import { storedAdjustments, withNewCheckpoint } from "./restarted-checkpoint.ts";

export async function restartingSearch(
  given: SearchOptions,
  hooks: SearchHooks,
  search: (options: SearchOptions) => Promise<SearchOutcome>,
): Promise<SearchResult> {
  let options = given;
  let adjustments = await storedAdjustments(options);
  for (;;) {
    const outcome = await search(adjusted(options, adjustments));
    const restart = restartAfter(outcome, options, adjustments);
    if (restart === null) return withRefusal(withAdjustments(withoutRestart(outcome), options, adjustments));
    // Report a bug here, so that every command shows it, however the next search ends.
    if (restart.reason === "unsplit" && restart.failure.kind === "internal")
      writeInternalError(restart.failure.message);
    options = await withNewCheckpoint(options, restart, hooks);
    adjustments = afterRestart(adjustments, restart);
  }
}

/** Returns the restart that a search has asked for, or one that may remove its failure. Returns null if it is final. */
function restartAfter(
  outcome: SearchOutcome,
  options: SearchOptions,
  { plans, symmetryOff, idleOff, reduceOff }: Adjustments,
): Restart | null {
  const { failure } = withoutRestart(outcome);
  if (failure === null) return null;
  const wanted = "restart" in outcome ? outcome.restart : null;
  if (wanted?.reason === "split" || wanted?.reason === "idle-off") return wanted;
  // The failure may be due to the split: a split model is larger, and may take steps that the unsplit one does not.
  if (plans !== undefined && failure.kind !== "system") return { reason: "unsplit", failure };
  if (wanted !== null && wanted.reason !== "symmetry-off") return wanted;
  if (wanted !== null && symmetryOff === undefined) return wanted;
  // Properties are also evaluated with fewer messages. Such a state may be unreachable, so an error there proves nothing.
  if (options.skipsIdle === true && idleOff === undefined && failure.kind === "rule")
    return { reason: "idle-off", because: "the spec broke a rule of dscheck while steps were skipped" };
  const isReduced = options.kind.name === "reduced";
  if (isReduced && reduceOff === undefined && failure.falseIgnore !== undefined) {
    const tested =
      failure.falseReduction === undefined ? "an m.ignore" : `the shortcut "${failure.falseReduction}"`;
    return { reason: "reduce-off", because: `the test of ${tested} is false` };
  }
  // A simulation restarts as a whole, because its walks must keep the messages too.
  return isReduced || options.kind.name === "levels" ? restartForFalseIgnore(withoutRestart(outcome)) : null;
}

/** Adds to a result which reductions the search has given up, and why. */
function withAdjustments(
  result: SearchResult,
  { skipsIdle }: SearchOptions,
  { reduceOff, roundsOff, roundsLocation, idleOff, symmetryOff, ignoreOff = [], whyWhole }: Adjustments,
): SearchResult {
  const skipping = idleOff === undefined ? { applied: true } : { applied: false, because: idleOff };
  const rounds = roundsOff !== undefined && {
    applied: false,
    because: roundsOff,
    ...(roundsLocation && { location: roundsLocation }),
  };
  return {
    ...result,
    ...(whyWhole && { whyWhole }),
    ...(ignoreOff.length > 0 && { ignoreOff }),
    ...(symmetryOff && { symmetryOff }),
    ...(rounds && result.reduce && { reduce: { ...result.reduce, rounds } }),
    ...(reduceOff !== undefined && {
      reduce: {
        applied: false,
        because: reduceOff,
        rounds: { applied: false, because: "the ordinary search ran" },
        deadlockChecked: false,
      },
    }),
    ...(skipsIdle === true && { skipIdle: { ...skipping, deadlockChecked: false } }),
  };
}
