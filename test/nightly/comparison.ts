/**
 * Reductions held against seeded bugs: a run that goes on after violations fails the same properties with a reduction and
 * without it. A reduction that hides a violation is thus found, and so is a bug that does nothing.
 *
 * A spec has a parameter `bug`, and a parameter `unreduced` that names the reduction to do without. Its rows are a file
 * beside this one, which reductions.test.ts names.
 */

import { STOP } from "../../src/engine/stop.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import type { TestOptions } from "../support/engine.ts";
import { explore, memoryFor } from "../support/engine.ts";

export type Values = Readonly<Record<string, number | boolean | string>>;

export interface Comparison {
  readonly spec: Pick<Spec, "name" | "parameters" | "resolve" | "instantiate">;
  readonly reductions: readonly string[];
  /** For each seeded bug the faults that it needs, and bounds that are large enough to show it. */
  readonly bugs: Readonly<Record<string, Values>>;
  /**
   * For a reduction, properties about states that it leaves out. Only the run without it can violate them; the reason is
   * beside the reduction.
   */
  readonly unseen?: Readonly<Record<string, readonly string[]>>;
}

const BYTES_MAX = 2 ** 31;

/** What fails in reachable states or steps: all, or those near the initial states if a search ended at `statesMax`. */
export interface Failures {
  readonly properties: readonly string[];
  readonly isComplete: boolean;
}

function failuresOf(spec: Comparison["spec"], values: Values, options: TestOptions): Failures {
  const model = spec.instantiate(spec.resolve(values));
  const { violations, stop } = explore(model, { ...options, audit: false }, memoryFor(model, BYTES_MAX));
  const names = new Set(violations.map(({ property }) => property ?? "deadlock"));
  return { properties: [...names].sort(), isComplete: stop !== STOP.states };
}

/** The property that fails first, if any; of these, or of all. */
export const firstFailure = (
  spec: Comparison["spec"],
  values: Values,
  properties: readonly string[] | null = null,
): string | null => failuresOf(spec, values, { properties }).properties[0] ?? null;

export const failures = (spec: Comparison["spec"], values: Values, statesMax: number): Failures =>
  failuresOf(spec, values, { keepGoing: true, statesMax });
