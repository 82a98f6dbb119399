/** Reads and changes the result of one search. */

import { isOfProperty, type Violation } from "../../engine/step/trace.ts";
import { stopTraits } from "../../engine/stop.ts";
import { amended, judgementOf } from "../../report/conclusion.ts";
import type { BoundResult, SearchResult } from "../../search/result.ts";

/** Returns whether a search has expanded every reachable state. */
export function isExhaustive({ stopped, sampled, failure }: SearchResult): boolean {
  return failure === null && sampled === undefined && stopTraits(stopped).saw === "all";
}

/** Returns the counts of a search as those of a simulation without a verdict: no property holds or is unreachable. */
export function withoutVerdict(result: SearchResult, stopped: SearchResult["stopped"]): SearchResult {
  const properties = result.properties.map(({ why, ...one }) =>
    ["holds", "vacuous", "unreached"].includes(one.verdict) ? { ...one, verdict: "undecided" as const } : one,
  );
  return amended(result, { properties, stopped });
}

/** Implements `neverPasses`. */
export function withoutPass(result: SearchResult): SearchResult {
  const message = 'the model is small enough for a full search; remove "simulate" to get a verdict';
  return judgementOf(result).isPass ? withoutVerdict(result, { by: "sample", message, growing: "" }) : result;
}

/** Returns a result with the violations that all searches have found. A later error keeps its verdict, but hides no trace. */
export function withViolations(result: SearchResult, found: readonly Violation[]): SearchResult {
  if (found.length === 0) return result;
  const proved = found.filter(({ kind }) => kind !== "no-progress");
  const stalls = found.filter(
    ({ kind, property }) => kind === "no-progress" && !proved.some((one) => isOfProperty(one, property)),
  );
  // A stall comes last, so that a proof decides the verdict.
  const violations = [...proved.toSorted((a, b) => a.trace.length - b.trace.length), ...stalls];
  const properties = result.properties.map((one) =>
    proved.some((failed) => isOfProperty(failed, one.name)) ? { ...one, verdict: "violated" as const } : one,
  );
  return amended(result, { violations, properties });
}

/** Returns how much of each budget the traces need. A search with these limits contains all of them. */
export function spentBudgets({ bounds, violations }: SearchResult): Record<string, number> {
  return spentIn(
    bounds.filter(({ kind }) => kind === "budget" || kind === "fault"),
    violations,
  );
}

export function spentIn(
  declared: readonly Pick<BoundResult, "name" | "limit">[],
  violations: readonly Violation[],
): Record<string, number> {
  const budgets = declared.filter(({ limit }) => limit !== 0);
  const ends = violations.flatMap(({ trace }) => trace.slice(-1));
  return Object.fromEntries(
    budgets.map(({ name, limit }) => [
      name,
      Math.max(0, ...ends.map(({ state }) => limit! - Number(state[name]))),
    ]),
  );
}
