/** Withdraws what a search with "any" has found to hold only because a limit was Infinity (prepare/only-limits.ts). */

import { listed } from "../../base/text/layout.ts";
import { judged } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { PropertyResult, PropertyVerdict, SearchResult } from "../../search/result.ts";
import { liftedTestIn, type Observation } from "../../spec/doubts.ts";

/** These verdicts say that no state of some kind exists. The others have a trace, or claim nothing. */
const OF_ABSENCE: readonly PropertyVerdict[] = ["holds", "vacuous", "unreached"];

/** Adds the properties that have called `s.within` on a lifted bound. The code does not show each way to such a call. */
export function withObservedReaders(run: RunInfo, observations: readonly Observation[]): RunInfo {
  const uses = new Set(observations.flatMap((one) => (one.type === "used" ? one.name : [])));
  const observed = run.declared.properties.flatMap(({ name }) => (uses.has(liftedTestIn(name)) ? name : []));
  if (observed.length === 0 || run.unlimitedRounds === undefined) return run;
  const known = run.limitReaders ?? {
    parameters: run.unlimitedRounds.parameters,
    properties: [],
    hasSteps: false,
  };
  return { ...run, limitReaders: { ...known, properties: [...new Set([...known.properties, ...observed])] } };
}

export function withoutLimitReaders(result: SearchResult, run: RunInfo | null): SearchResult {
  if (run?.limitReaders === undefined) return result;
  const { parameters, properties: affected, hasSteps } = run.limitReaders;
  const why = `${hasSteps ? "the steps may depend" : "the answer depends"} on the value of ${listed(parameters)}`;
  const withdrawn = (one: PropertyResult): PropertyResult =>
    affected.includes(one.name) && OF_ABSENCE.includes(one.verdict)
      ? { ...one, verdict: "not-checked", why }
      : one;
  const { verdict, ...facts } = { ...result, properties: result.properties.map(withdrawn) };
  return verdict === "unreached" ? judged({ ...facts, isAtEnd: true }) : { verdict, ...facts };
}
