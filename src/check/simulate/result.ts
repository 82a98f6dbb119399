/** Builds the result of a simulation that has ended. */

import { isOfProperty } from "../../engine/step/trace.ts";
import { stopTraits } from "../../engine/stop.ts";
import { amended, judgementOf } from "../../report/conclusion.ts";
import type { SearchResult } from "../../search/result.ts";
import { failureName } from "../../walks/failure-names.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { CauseBook } from "./cause-book.ts";
import type { StageResult } from "./ending.ts";
import { missingEvidence } from "./evidence.ts";
import type { Tolerated } from "./findings.ts";
import { isExhaustive, spentBudgets, withoutVerdict, withViolations } from "./outcome.ts";
import { missingProgress } from "./required-progress.ts";
import { type FinishedSearch, type SimulationState, WIDTH_MIN } from "./state.ts";

const NOTHING_FOUND = {
  by: "sample",
  message: "only a sample of the states was explored; no verdict",
  growing: "",
} as const;

export interface FinishedSimulation extends FinishedSearch {
  /** The options of a command that gives the same result. */
  readonly repeating: CheckedOptions;
  readonly tolerated: readonly Tolerated[];
  /** Null unless the simulation reports each cause separately. */
  readonly causes: CauseBook | null;
}

export function resultOf(state: SimulationState, ending: StageResult): FinishedSimulation {
  const { options, findings, totals } = state;
  const deciding = ending?.searched ?? state.widest!;
  const { unconfirmed: _, ...searched } = resultAtEnd(state, ending);
  const timed: SearchResult = {
    ...searched,
    ...(findings.suspect && { unconfirmed: [...new Set(findings.suspects.map(({ failure }) => failure))] }),
    seconds: state.seconds,
    memory: { ...searched.memory, peakBytes: state.peakBytes },
  };
  const isOneSearch = ending !== null && standsAlone(state, timed);
  const found = isOneSearch ? timed : combined(state, timed);
  const why = missingEvidence(found, {
    options: options.search,
    deadlockChecked: deciding.loadedInfo?.deadlockChecked ?? options.search.deadlock,
    hasAssertions: deciding.loadedInfo?.hasAssertions === true,
    varies: options.varies === true,
    steps: totals.sum.steps,
    checked: [...totals.scope.checked, ...totals.tested, ...state.holdingAsGiven],
    full: state.full,
    missingProgress: missingProgress(state),
  });
  const repeating = isOneSearch ? options : findings.repeating(options);
  return {
    ...deciding,
    found: withEvidence(found, why),
    repeating,
    tolerated: openStalls(state, found),
    causes: findings.causes,
  };
}

/** Returns the result of the last or the widest search, with the verdict that the ending allows. */
function resultAtEnd({ widest, totals }: SimulationState, ending: StageResult): SearchResult {
  const { found } = ending?.searched ?? widest!;
  if (ending === null) {
    const hasSkipped = totals.sum.walks > 0 || found.sampled !== undefined;
    return withoutVerdict(
      found,
      hasSkipped || found.stopped?.by !== "seconds" ? NOTHING_FOUND : found.stopped,
    );
  }
  switch (ending.by) {
    case "search":
      return found;
    case "limit":
      return withoutVerdict(found, ending.stopped);
    case "error":
      return amended(found, { failure: ending.failure, stopped: ending.stopped });
  }
}

/** Marks a result that has found nothing as no pass, if `why` is not null. */
function withEvidence(result: SearchResult, why: string | null): SearchResult {
  const { verdict, foundNothing } = judgementOf(result);
  const isOutOfTime = result.stopped?.by === "seconds" && result.stopped.unended === undefined;
  const isEmpty = foundNothing || (verdict === "stopped" && isOutOfTime && !result.unconfirmed);
  if (why === null || !isEmpty) return result;
  const stopped = result.stopped && {
    ...result.stopped,
    message: `the simulation shows nothing, because ${why}`,
  };
  return { ...result, stopped, noEvidence: why };
}

/** Returns the tolerated findings, except those whose property has a counterexample. */
function openStalls({ findings }: SimulationState, { violations }: SearchResult): Tolerated[] {
  return findings.tolerated.filter(({ violation }) =>
    violations.every((one) => !isOfProperty(one, violation.property)),
  );
}

/** Returns whether the result of the last search needs no addition from the walks or the other searches. */
function standsAlone({ findings, totals }: SimulationState, timed: SearchResult): boolean {
  if (findings.suspect !== null) return false;
  if (findings.causes !== null && !findings.isEmpty) return false;
  // Walks ignore a VIEW, so they can find a violation that even an exhaustive search misses.
  const names = timed.violations.map(failureName);
  if (!findings.names.every((name) => names.includes(name))) return false;
  return isExhaustive(timed) || (totals.sum.walks === 0 && timed.sampled === undefined);
}

/** Removes the violations of one search on a library, because some may be known. Without another, no verdict remains. */
function withoutViolations(result: SearchResult, hasNew: boolean): SearchResult {
  const properties = result.properties.map((one) =>
    one.verdict === "violated" ? { ...one, verdict: "undecided" as const } : one,
  );
  const rest = { ...result, violations: [], properties };
  if (hasNew || result.failure !== null) return rest;
  return withoutVerdict(rest, stopTraits(result.stopped).saw === "part" ? result.stopped : NOTHING_FOUND);
}

/** Adds the walks, and the findings of all searches, to the result of the last or the widest search. */
function combined(state: SimulationState, searched: SearchResult): SearchResult {
  const { findings, totals, ignoreOff } = state;
  const { violations, suspect, repeat } = findings;
  const result = withViolations(
    findings.causes === null || searched.violations.length === 0
      ? searched
      : withoutViolations(searched, violations.length > 0),
    violations,
  );
  return {
    ...totals.mergedInto(result),
    workers: result.inOrder === undefined ? state.options.search.workers : 1,
    sampled: result.sampled ?? { width: WIDTH_MIN, seed: state.seed },
    ...(ignoreOff && { ignoreOff }),
    ...totals.assumptionsOf(result),
    simulation: {
      ...totals.coverage(result),
      ...(repeat !== "" && { repeat }),
      // An exhaustive search cannot decide a stall, which needs steps beyond the bounds.
      ...(violations.some(({ kind }) => kind !== "no-progress") && { spent: spentBudgets(result) }),
      ...(suspect !== null && { unconfirmed: suspect.failure }),
      ...(findings.keepsIgnored && { keepsIgnored: true }),
      ...(state.isNotRepeated && { isNotRepeated: true }),
    },
  };
}
