/** Runs both searches on a tiny spec, in this thread. */

import { expect } from "vitest";
import type { Model } from "../../src/spec/model/model.ts";
import type { TestOptions } from "../support/engine.ts";
import { type Explored, explore } from "../support/engine.ts";
import { findingsOf } from "./findings.ts";
import { type Reduced, searched, stateCountOf } from "./reduced.ts";
import { withAllAmounts } from "./subsumed.ts";

const OPTIONS = { keepGoing: true, deadlock: false, crossCheck: false, audit: false };

export function ordinary(model: Model, options: TestOptions = {}): Explored {
  return explore(model, { ...OPTIONS, ...options });
}

/** Expects the verdicts, coverage and bounds of the ordinary search. Without rounds, also expects as many states. */
export function agreed(model: Model, options: TestOptions = {}): Reduced {
  const expected = ordinary(model, options);
  const search = (): Reduced => searched(model, { ...OPTIONS, ...options });
  const found = withAllAmounts(search(), search, expected);
  expect(findingsOf(found)).toEqual(findingsOf(expected));
  if (!found.hasRounds) expect(stateCountOf(found.search)).toBe(expected.distinct);
  return found;
}

/** Returns the names of the properties and actions that have a trace. */
export function tracedIn({ violations }: Explored): string[] {
  return violations.map(({ property }) => property).sort();
}
