/** On random specs, skipping idle steps changes no verdict, no depth of a goal and no length of a trace. */
import { expect, test } from "vitest";
import { splitModel } from "../../../src/engine/split/split-model.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { STOP } from "../../../src/engine/stop.ts";
import { isTemporal } from "../../../src/spec/model/definitions.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { type Explored, explore } from "../../support/engine.ts";
import { seedCount } from "../../support/full.ts";
import { MORE, TIMEOUT_MS } from "../../support/random-runs.ts";
import { onDisk, resumed } from "../../support/resumption.ts";
import { modelOfText } from "../../support/written/load.ts";
import { writtenSpec } from "../../support/written/written-spec.ts";
import { ALL_STEPS, expectSameFindings, skipping } from "./compare.ts";
import { randomModel, SEEN } from "./random-spec.ts";

const seeds = (usual: number) => Array.from({ length: MORE || seedCount(usual, 300) }, (_, at) => at + 1);
const SEEDS = seeds(15);
const UNAUDITED = { ...ALL_STEPS, audit: false, crossCheck: false };

/** Returns the search that skips steps if it has fewer states, and otherwise null. */
function compare(declare: () => Model, seed: number): Explored | null {
  const model = declare();
  const properties = model.properties.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
  const options = { properties, statesMax: 5000 };
  const found = skipping(model, { ...(seed % 8 === 0 ? {} : UNAUDITED), ...options });
  if (typeof found === "string" || found.stop !== STOP.none) return null;
  const expected = explore(declare(), { ...UNAUDITED, ...options });
  if (expected.stop !== STOP.none) return null;
  expectSameFindings(found, expected, `seed ${seed}`);
  return found.distinct < expected.distinct ? found : null;
}

function expectSameLevels(seed: number, { levels, distinct }: Explored): void {
  const model = randomModel(seed);
  if (model.learnedNetworks.size > 0) return;
  const options = { ...UNAUDITED, skipsIdle: true };
  const half = 1 + (distinct >> 1);
  const split = splitModel(model, { [SEEN]: { by: "member", isMap: false, buckets: [[]] } });
  expect(explore(split, options).levels, `seed ${seed}, split`).toEqual(levels);
  expect(resumed(model, options, { statesMax: half }).levels, `seed ${seed}, resumed`).toEqual(levels);
  expect(onDisk(model, options, half).levels, `seed ${seed}, on disk`).toEqual(levels);
}

test("specs with many idle steps agree, also if split, resumed or on disk", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, () => {
  let reducedCount = 0;
  for (const seed of SEEDS) {
    const found = compare(() => randomModel(seed), seed);
    if (found !== null && reducedCount++ % 4 === 0) expectSameLevels(seed, found);
  }
  expect(reducedCount).toBeGreaterThan(SEEDS.length / 5);
});

function hasInitialState(seed: number): boolean {
  const stepper = new Stepper(modelOfText(writtenSpec(seed)));
  return stepper.initialStates().some((state) => stepper.isInside(state));
}

test("specs that use the whole language agree", { tags: "costly", timeout: TIMEOUT_MS }, () => {
  // Few of these specs have idle steps.
  const reduced = seeds(80)
    .filter(hasInitialState)
    .filter((seed) => compare(() => modelOfText(writtenSpec(seed)), seed) !== null);
  expect(reduced.length).toBeGreaterThan(0);
});
