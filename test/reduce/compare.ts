/** Compares a reduced search with the ordinary search and with the reference search. */

import { expect } from "vitest";
import { EMPTY_LINK } from "../../src/engine/parts/part-values.ts";
import { Stepper } from "../../src/engine/step/stepper.ts";
import { STOP } from "../../src/engine/stop.ts";
import { isTemporal } from "../../src/spec/model/definitions.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { TestOptions } from "../support/engine.ts";
import { explore } from "../support/engine.ts";
import { Reference } from "../support/reference.ts";
import { findingsOf } from "./findings.ts";
import { forEachState, type Reduced, reduced, searched, stateCountOf } from "./reduced.ts";
import { frontierOf, withAllAmounts } from "./subsumed.ts";

const STATES_MAX = 5000;
const REFERENCE_STATES_MAX = 400;

/** Returns the number of states for each set; null if the model is too large, or the reduction does not apply. */
export function compare(declare: () => Model, seed: number): number | null {
  const model = declare();
  const properties = model.properties.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
  const options: TestOptions = {
    properties,
    statesMax: STATES_MAX,
    keepGoing: true,
    deadlock: false,
    crossCheck: false,
    symmetry: seed % 4 !== 0,
    audit: seed % 8 === 1,
  };
  const expected = unlessIgnoreIsFalse(() => explore(declare(), options));
  if (expected === null) {
    const found = unlessIgnoreIsFalse(() => reduced(model, { ...options, statesMax: null }));
    expect(found === null || typeof found === "string", `seed ${seed} must get no verdict`).toBe(true);
    return null;
  }
  if (expected.stop !== STOP.none) return null;
  const first = reduced(model, { ...options, statesMax: null });
  if (typeof first === "string") return null;
  const found = withAllAmounts(first, () => searched(declare(), { ...options, statesMax: null }), expected);
  expect(findingsOf(found), `seed ${seed}`).toEqual(findingsOf(expected));
  expect(stateCountOf(found.search), `seed ${seed}`).toBe(expected.distinct);
  if (!options.symmetry && expected.distinct <= REFERENCE_STATES_MAX)
    expectReferenceStates(found.search.space.engine.model, found, seed);
  return expected.distinct / found.distinct;
}

/** Some random specs have an `m.ignore` that the audit rightly refuses. Returns null for those. */
function unlessIgnoreIsFalse<Result>(search: () => Result): Result | null {
  try {
    return search();
  } catch (error) {
    if (error instanceof Error && error.message.startsWith("m.ignore(")) return null;
    throw error;
  }
}

/** Compares the states themselves. The search must have had no symmetry. */
function expectReferenceStates(model: Model, { search }: Reduced, seed: number): void {
  const stepper = new Stepper(model);
  const expected = new Set<string>();
  const found = new Set<string>();
  const keyOf: Stepper["keyOf"] = (parts) => {
    expected.add(stepper.keyOf(parts));
    return stepper.keyOf(parts);
  };
  const hasError = model.actions.some(({ name }) => search.paths.has(name));
  // The reference search ends at an error.
  if (hasError) return;
  new Reference(model).run({ deadlock: false, isChecked: () => false, keyOf });
  forEachState(search, (state) => found.add(stepper.keyOf(search.space.engine.values.all(state))));
  expect(found, `seed ${seed}`).toEqual(expected);
}

/** Compares the models of these seeds. Counts those that were compared, and those that have fewer sets than states. */
export function compareAll(
  declare: (seed: number) => Model,
  seeds: readonly number[],
): { compared: number; reduced: number } {
  const hasStart = (seed: number): boolean => {
    const stepper = new Stepper(declare(seed));
    return stepper.initialStates().some((state) => stepper.isInside(state));
  };
  const gains = seeds.filter(hasStart).flatMap((seed) => compare(() => declare(seed), seed) ?? []);
  return { compared: gains.length, reduced: gains.filter((gain) => gain > 1).length };
}

/** Compares the searches with and without `m.rounds`. Returns whether the rounds applied. */
export function compareRounds(declare: () => Model, seed: number): boolean {
  const options = { keepGoing: true, symmetry: seed % 2 === 0, audit: seed % 8 === 1 };
  const ordered = searched(declare(), options);
  if (ordered.hasRounds === undefined) return false;
  // The next search reuses the memory.
  const lasting = lastingFrontierOf(ordered);
  const unordered = searched(declare(), { ...options, first: { method: "sets" } });
  expect(ordered.properties, `seed ${seed}`).toEqual(unordered.properties);
  expect(lasting, `seed ${seed}`).toEqual(lastingFrontierOf(unordered));
  return true;
}

/** Describes the states without their messages and forgotten fields. */
function lastingFrontierOf({ search }: Reduced): string[] {
  const { model, parts } = search.space.engine;
  const { variable, network, forget } = model.roundsDefinition!;
  const { ordinal, slots } = variable.kind;
  return frontierOf(search, (state) => {
    for (const slot of network.slots) state[slot] = EMPTY_LINK;
    for (const slot of forget === null ? [] : slots)
      state[slot] = parts.intern(
        ordinal,
        forget!(parts.value(ordinal, state[slot]), variable.kind.ownerIds(slot)[0]),
      );
  });
}

export function seedsFrom(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, at) => first + at);
}
