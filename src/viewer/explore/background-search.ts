/**
 * Runs the regular search in the background, on request and within limits, and converts its traces to paths. It
 * searches the spec as it was loaded, even if the file has changed since.
 */

import { capital, duration, plural } from "../../base/text/layout.ts";
import type { Objection } from "../../engine/objections/objection.ts";
import { OUTCOMES, type Violation } from "../../engine/step/trace.ts";
import { hideNothing } from "../../report/assumptions.ts";
import { amended, judged, judgementOf } from "../../report/conclusion.ts";
import { outcomeWords } from "../../report/outcome.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { storyOf } from "../../report/story.ts";
import { outcomeOf, summaryOf } from "../../report/text/summary.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../../search/attempt/outcome.ts";
import type { LoadedSpec, SearchHooks, SearchOptions } from "../../search/options.ts";
import { withPlan } from "../../search/options.ts";
import { followPlan } from "../../search/plan/follow-plan.ts";
import type { SearchResult } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import { messageOf } from "../../spec/errors.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { FoundTrace, SearchStatus } from "./api.ts";
import type { ExploreSession } from "./session.ts";

export type BackgroundSearch = ReturnType<typeof backgroundSearch>;

/** `run.command` is the command that checks the spec. */
export function backgroundSearch(
  session: ExploreSession,
  spec: LoadedSpec,
  given: SearchOptions,
  run: RunInfo,
) {
  /**
   * The networks on which `m.ignore` must be switched off by reloading the spec. Set when the search turns out to need
   * ignored messages: the ExploreSession drops those messages, so it could not replay the search's traces.
   */
  let ignoreOffWanted: readonly IgnoreOff[] = [];
  let abort = new AbortController();
  let isStopWanted = false;
  let status: SearchStatus = { state: "none" };
  let running = Promise.resolve();
  return { start, stop, abandon, status: (): SearchStatus => status, ignoreOffWanted: () => ignoreOffWanted };

  /** Starts a new search, unless one is already running. */
  function start(): void {
    if (status.state === "running") return;
    abort = new AbortController();
    isStopWanted = false;
    status = { state: "running", distinct: 0, depth: 0, seconds: 0 };
    running = search();
  }

  /** Stops the search. Resolves when the violations that it has found have their traces. */
  async function stop(): Promise<void> {
    isStopWanted = true;
    await running;
  }

  /** Ends the search without waiting for traces. Resolves when its threads have exited. */
  async function abandon(): Promise<void> {
    abort.abort();
    await running;
  }

  async function search(): Promise<void> {
    const hooks: SearchHooks = {
      signal: abort.signal,
      isTimeUp: () => isStopWanted,
      startedAt: performance.now(),
      onProgress: ({ distinct, depth, seconds }) => {
        status = { state: "running", distinct, depth, seconds };
      },
    };
    try {
      const last = await followPlan<SearchOutcome>(given.plan, async (plan) => {
        const result = await searchInThreads(spec, withPlan(given, plan), hooks);
        const objection = objectionOfAttempt(result);
        // The ExploreSession keeps the messages that a learned test drops, so only this objection needs no reload.
        return { plan, result, objection: objection?.reason === "wrong-drop" ? objection : null };
      });
      status = statusAfter(judged(resultOfAttempt(last.result)), objectionOfAttempt(last.result));
    } catch (error) {
      status = { state: "failed", message: messageOf(error) };
    }
  }

  function statusAfter(result: SearchResult, objection: Objection | null): SearchStatus {
    const { failure, violations } = result;
    if (objection?.reason === "needs-messages") {
      ignoreOffWanted = [...given.plan.ignoreOff, ...objection.networks];
      const message = `${failure!.message}. Reload the spec and search again; after the reload, dscheck keeps the messages that m.ignore dropped`;
      return { state: "failed", message, needsReload: true };
    }
    if (failure !== null) return { state: "failed", message: failure.message.split("\n", 1)[0] };
    const found = violations.map(foundTrace);
    return { state: "done", ...described(run, isStopWanted ? asInterrupted(result) : result), found };
  }

  function foundTrace(violation: Violation): FoundTrace {
    const { kind, property, instance, message, reads, location, ending, trace } = violation;
    const path = session.pathOf(trace);
    // The session evaluates only the last step of a path, which cannot show that something never happens.
    if (OUTCOMES[kind] === null) {
      const failure = { kind, property, instance, message, reads, location, ...(ending && { ending }) };
      session.addFailure(path, { ...failure, story: storyOf(violation, run) });
    }
    return { kind, property, instance, title: session.titleOf(path, kind, property), path };
  }
}

/** The page's Stop ends a search as a time limit does, but the user has set no such limit. */
function asInterrupted(result: SearchResult): SearchResult {
  const { stopped } = result;
  return stopped?.by === "seconds" ? { ...result, stopped: { ...stopped, by: "interrupt" } } : result;
}

/** The summary is a line such as `Violated: 2 violations in 4,321 distinct states, in 0.31 s; incomplete`. */
function described(info: RunInfo, result: SearchResult) {
  const { states, seconds, violations, stopped } = result;
  const concluded = {
    run: withAssumedShortcuts(info),
    result: withoutProofOfAny(info, result),
    expected: null,
  };
  const found = violations.length === 0 ? "" : `${plural(violations.length, "violation")} in `;
  const size = `${plural(states.distinct, "distinct state")}, in ${duration(seconds)}`;
  const gap =
    violations.length === 0 ? "; only this size was searched" : stopped === null ? "" : "; incomplete";
  const scope = `Only this size was searched. A check may search other sizes and faults too: ${info.command}`;
  return {
    summary: `${capital(outcomeWords(outcomeOf(concluded)))}: ${found}${size}${gap}`,
    lines: [{ label: "Sizes", text: [scope] }, ...summaryOf(concluded)],
    sawAll: judgementOf(result).sawAll,
  };
}

/** A check tests that a parameter with the value "any" is only a limit. This search does not, so it proves nothing then. */
function withoutProofOfAny(
  { unlimitedRounds, unlimitedFaults }: RunInfo,
  result: SearchResult,
): SearchResult {
  if (result.stopped !== null || (unlimitedRounds ?? unlimitedFaults) === undefined) return result;
  const message = 'stopped without a verdict, because only a check can decide a parameter that is "any"';
  return amended(result, { stopped: { by: "capacity", message, growing: "" } });
}

/** Unlike a check, this search does not test the spec's shortcuts. */
function withAssumedShortcuts(run: RunInfo): RunInfo {
  const names = [...(run.shortcutsOn ?? []), ...(run.simplifications ?? [])];
  return names.length === 0 ? run : { ...run, assumed: [...(run.assumed ?? []), hideNothing(names)] };
}
