/** Compares a search that skips idle steps with one that takes them all. */

import { expect } from "vitest";
import { objectionIn } from "../../../src/engine/objections/objection-error.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { TestOptions } from "../../support/engine.ts";
import { type Explored, explore } from "../../support/engine.ts";

export const ALL_STEPS = { deadlock: false, keepGoing: true } as const;

/** Returns the search, or the reason for which it asked to restart with all steps. */
export function skipping(model: Model, options: TestOptions = {}): Explored | string {
  try {
    return explore(model, { ...ALL_STEPS, ...options, skipsIdle: true });
  } catch (error) {
    if (objectionIn(error, ["needs-idle-steps"])) return (error as Error).message;
    throw error;
  }
}

function findingsOf({ properties, reached, violations, actions }: Explored): unknown {
  return {
    verdicts: properties.map(({ name, verdict }) => [name, verdict]),
    reached,
    traces: violations.map(({ kind, property, trace }) => [kind, property, trace.length]),
    neverEnabled: Object.keys(actions).filter((name) => actions[name].enabled === 0),
  };
}

export function expectSameFindings(found: Explored, expected: Explored, label = ""): void {
  expect(findingsOf(found), label).toEqual(findingsOf(expected));
  expect(found.distinct, label).toBeLessThanOrEqual(expected.distinct);
}
