/**
 * Runs the regular search in the background, on request and within limits, and converts its traces to paths. It
 * searches the spec as it was loaded, even if the file has changed since.
 */

import { followPlan } from "../plan/follow-plan.ts";
import type { Objection } from "../plan/objection.ts";
import { judged } from "../report/conclusion.ts";
import { duration, grouped, plural } from "../report/layout.ts";
import { objectionOfAttempt, resultOfAttempt, type SearchOutcome } from "../search/attempt/outcome.ts";
import type { LoadedSpec, SearchHooks, SearchOptions } from "../search/options.ts";
import { withPlan } from "../search/options.ts";
import type { SearchResult } from "../search/result.ts";
import { searchInThreads } from "../search/search.ts";
import { messageOf } from "../spec/errors.ts";
import type { IgnoreOff } from "../spec/state/ignoring.ts";
import type { SearchStatus } from "./api.ts";
import type { Session } from "./session.ts";

export type BackgroundSearch = ReturnType<typeof backgroundSearch>;

export function backgroundSearch(session: Session, spec: LoadedSpec, given: SearchOptions) {
  /**
   * The networks on which `m.ignore` must be switched off by reloading the spec. Set when the search turns out to need
   * ignored messages: the Session drops those messages, so it could not replay the search's traces.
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
    running = run();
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

  async function run(): Promise<void> {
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
        // The Session keeps the messages that a learned test drops, so only this objection needs no reload.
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
    const found = violations.map(({ kind, property, instance, trace }) => {
      const path = session.pathOf(trace);
      return { kind, property, instance, title: session.titleOf(path, kind, property), path };
    });
    return { state: "done", summary: summaryOf(result, isStopWanted), found };
  }
}

/** Returns a line such as `No violation in 4,321 distinct states to depth 9 in 0.31 s; a bound was reached`. */
function summaryOf(result: SearchResult, isStopWanted: boolean): string {
  const { stopped, states, seconds, violations, bounds, properties, unconfirmed } = result;
  const none = unconfirmed === undefined ? "No violation" : "No trace";
  const found = violations.length === 0 ? none : plural(violations.length, "violation");
  const size = `${plural(states.distinct, "distinct state")} to depth ${grouped(states.depth)} in ${duration(seconds)}`;
  let reason = "";
  if (stopped !== null)
    reason = isStopWanted ? "; interrupted" : `; incomplete, a limit was reached (${stopped.by})`;
  else if (violations.length === 0 && bounds.some(({ hit }) => hit)) reason = "; a bound was reached";
  const open = properties.filter(({ kind, verdict }) => kind === "temporal" && verdict === "undecided");
  if (stopped === null && open.length > 0)
    reason += `; not decided: ${open.map(({ name }) => name).join(", ")}`;
  if (unconfirmed !== undefined)
    reason += `; failed, but the search ended before the trace: ${unconfirmed.join(", ")}`;
  return `${found} in ${size}${reason}`;
}
