/**
 * A few seeded walks before the first case. Their values suggest the precision of each field, and their states are evidence
 * that most actions are enabled, so the cases need not ask about these.
 */
import { Random } from "../../../walks/random.ts";
import type { Samples } from "../local/fields.ts";
import type { CaseQuery } from "../queries.ts";
import { randomStep } from "./random-step.ts";
import type { RealModel } from "./real-model.ts";

const WALKS = { count: 8, steps: 80, seed: 1 };

export interface FirstWalks {
  readonly samples: Samples;
  /** The names of the queries that have evidence. */
  readonly shown: readonly string[];
  /** By action: whether it has returned a changed state. */
  readonly hasWritten: readonly boolean[];
}

/** `real` must be new, so that it knows only the values of these walks. */
export function firstWalks(real: RealModel, queries: readonly CaseQuery[], poll: () => void): FirstWalks {
  const { system } = real;
  const evidence = queries.filter(({ role }) => role === "evidence");
  let open = evidence;
  for (let walk = 0; walk < WALKS.count; walk++) {
    const random = new Random(WALKS.seed, walk);
    let state = system.starts[walk % system.starts.length];
    for (let length = 0; length < WALKS.steps; length++) {
      poll();
      open = open.filter((query) => !real.shows(query, state));
      const step = randomStep(system, state, random, () => true);
      if (step === null || system.check(state, step) !== "inside") break;
      state = step.to;
    }
  }
  const { model, parts, transitions } = system.engine;
  const values = model.variables.map(({ ordinal }) => parts.valuesOf(ordinal, Number.POSITIVE_INFINITY)!);
  return {
    samples: ({ ordinal }) => values[ordinal],
    hasWritten: model.actions.map((action) => transitions.refused.everWrote(action)),
    shown: evidence.filter((query) => !open.includes(query)).map(({ name }) => name),
  };
}
