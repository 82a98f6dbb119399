/**
 * Chooses the walks that get the progress test, and limits its steps. The choice depends only on the number of the walk,
 * and takes no random number from it.
 */

import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { SearchOptions } from "../../search/options.ts";
import type { Model } from "../../spec/model/model.ts";
import { isByName, selectedAmong } from "../../spec/selection.ts";
import { type CutTest, holdingWith, type WalkBatch } from "../batch.ts";
import { stallName } from "../failure-names.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { Random } from "../random.ts";
import type { WalkTrace } from "../system.ts";
import { isTestable } from "./goals.ts";
import { SlowRunLimit } from "./pace.ts";
import { ProgressTest, RUN_STEPS, type WalkTest } from "./progress-test.ts";
import type { StepMeter } from "./stalls.ts";

/** If other properties are checked too, one walk in this many is tested. */
const PERIOD = 4;

export interface SampledTest extends WalkTest {
  readonly fairSteps: number;
  readonly cut: CutTest | null;
  /** Whether later batches need more patience, so that the long runs stay rare; see `WalkBatch.patience`. */
  readonly isImpatient: boolean;
}

/** Returns the names of the properties that the progress test checks. */
export function testedProperties(model: Model, { properties }: Pick<SearchOptions, "properties">): string[] {
  const testable = model.checkedProperties(properties).filter(({ kind }) => isTestable(kind));
  return model.driverHooks === null ? testable.map(({ name }) => name) : [];
}

export class ProgressSampling {
  readonly #batch: WalkBatch;
  /** Whether the walks look for nothing but violations of temporal properties, apart from assertions and deadlocks. */
  readonly isExclusive: boolean;
  readonly #meter: StepMeter;
  readonly #tests = new WeakMap<ModelSystem, ProgressTest | null>();

  constructor(model: Model, options: SearchOptions, batch: WalkBatch, mustStop: () => boolean) {
    const tested = testedProperties(model, options);
    const sought = selectedAmong(model.checkedProperties(options.properties), options.properties).filter(
      ({ kind }) => kind !== "reachable" || isByName(options.properties),
    );
    this.#batch = batch;
    this.isExclusive = sought.every(({ name }) => tested.includes(name));
    this.#meter = { steps: 0, mustStop, pace: new SlowRunLimit() };
  }

  isTested(walk: number): boolean {
    return this.isExclusive || walk % (PERIOD * this.#batch.patience) === 0;
  }

  /** Returns null if the walk with this number is not tested. `parameters` are those of the system. */
  test(
    system: ModelSystem,
    path: WalkTrace<Ids>,
    walk: number,
    parameters: ParameterAssignment,
  ): SampledTest | null {
    const { seed, holding, patience } = this.#batch;
    if (!this.isTested(walk)) return null;
    if (!this.#tests.has(system)) {
      const known = [...this.#batch.known, ...holdingWith(holding, parameters).map(stallName)];
      this.#tests.set(system, ProgressTest.of(system, { known, meter: this.#meter }));
    }
    this.#meter.steps = 0;
    const tested = this.#tests.get(system)?.afterWalk(path, new Random(seed, ~walk), RUN_STEPS * patience);
    if (tested === undefined) return null;
    const isImpatient = tested.isSlow && !this.isExclusive && !this.#meter.mustStop();
    const fairSteps = this.#meter.steps;
    const cut =
      tested.suspected.length === 0 ? null : { walk, patience, properties: tested.suspected, fairSteps };
    return { ...tested, cut, fairSteps, isImpatient };
  }
}
