/**
 * Evaluates a spec beyond its bounds. A correct spec need not work there: a table may be too short, or a choice may grow
 * with a counter. So an error there only ends the fair run, and never fails the check.
 */
import type { Engine } from "../../engine/engine.ts";
import { RuleError } from "../../spec/errors.ts";
import { withListsUpTo } from "../../spec/values/sizes.ts";

/** The limit on the successors of one evaluation, and on the values of one parameter. */
const ITEMS_MAX = 1000;

export const BROKEN = Symbol("broken");

/** Returns the result of `evaluate`, or BROKEN if the spec breaks a rule of dscheck in it. */
export function beyondBounds<Result>(engine: Engine, evaluate: () => Result): Result | typeof BROKEN {
  const { transitions, checks } = engine;
  const handlers = [transitions.onSpecError, checks.onSpecError] as const;
  transitions.onSpecError = rethrow;
  checks.onSpecError = rethrow;
  try {
    return withListsUpTo(ITEMS_MAX, evaluate);
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    return BROKEN;
  } finally {
    [transitions.onSpecError, checks.onSpecError] = handlers;
  }
}

function rethrow(_: unknown, error: RuleError): never {
  throw error;
}
