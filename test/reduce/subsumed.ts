/** A reduced search omits a state if it has the same state with larger budgets. This file tests that it omits no other. */
import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";
import type { BoxSearch } from "../../src/reduce/sets/box-search.ts";
import { BudgetSubsumption } from "../../src/reduce/sets/dominance/budgets.ts";
import type { Explored } from "../support/engine.ts";
import { findingsOf } from "./findings.ts";
import { forEachState, type Reduced, stateCountOf } from "./reduced.ts";

/** Runs a search in which only equal amounts cover each other. */
export function unsubsumed<Result>(search: () => Result): Result {
  const { covers } = BudgetSubsumption.prototype;
  BudgetSubsumption.prototype.covers = function (one, other) {
    return covers.call(this, one, other) && covers.call(this, other, one);
  };
  try {
    return search();
  } finally {
    BudgetSubsumption.prototype.covers = covers;
  }
}

/**
 * Returns a search that should have the states and bounds of the ordinary one. If `found` lacks some, the search is
 * repeated without subsumption, and both runs must have the same findings and the same frontier.
 */
export function withAllAmounts(found: Reduced, search: () => Reduced, expected: Explored): Reduced {
  // A state may be stored, and then be subsumed before a budget blocks its step. So equal counts are not enough.
  const isComplete =
    isDeepStrictEqual(found.bounds, expected.bounds) &&
    (found.hasRounds || stateCountOf(found.search) === expected.distinct);
  if (isComplete) return found;
  // The next search reuses the memory.
  const frontier = frontierOf(found.search);
  const exact = unsubsumed(search);
  expect(frontier).toEqual(frontierOf(exact.search));
  const bounds = exact.bounds.map((bound, at) =>
    bound.kind === "budget" || bound.kind === "fault"
      ? { ...bound, hit: bound.hit && found.bounds[at].hit }
      : bound,
  );
  expect(findingsOf(found)).toEqual(findingsOf({ ...exact, bounds }));
  return exact;
}

/**
 * Groups the states by all variables but the budgets, up to symmetry. Returns for each group the amounts that no others
 * exceed. `blank` may erase more of a state.
 */
export function frontierOf(search: BoxSearch, blank: (state: Int32Array) => void = () => {}): string[] {
  const { model, parts, space, memory } = search.space.engine;
  const budgets = model.variables.filter(({ role }) => role === "budget");
  const groups = new Map<string, Map<string, number[]>>();
  forEachState(search, (state) => {
    const amounts = budgets.map(({ ordinal, firstSlot }) => parts.value(ordinal, state[firstSlot]) as number);
    for (const { ordinal, firstSlot, limit } of budgets) state[firstSlot] = parts.intern(ordinal, limit);
    blank(state);
    const key = space.canonicalizer.representative(state, memory.arena).join();
    groups.getOrInsertComputed(key, () => new Map()).set(amounts.join(), amounts);
  });
  return [...groups.values()]
    .map((group) =>
      maximal([...group.values()])
        .sort()
        .join(" "),
    )
    .sort();
}

function maximal(all: readonly number[][]): number[][] {
  return all.filter(
    (one) => !all.some((other) => other !== one && one.every((amount, at) => amount <= other[at])),
  );
}
