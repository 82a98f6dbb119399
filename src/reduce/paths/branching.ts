/**
 * Looks ahead of a search of sets: it expands only a few random sets of each level, and so reaches the deep levels at once.
 * It has an engine of its own, reports nothing and leaves no note. No verdict and no count rests on it.
 *
 * Source: Knuth, "Estimating the efficiency of backtrack programs", 1975, samples a search tree in this way.
 */
import { Engine } from "../../engine/engine.ts";
import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { initialStates } from "../../search/bfs/initial-states.ts";
import type { WorkerContext } from "../../search/context.ts";
import { SpecError } from "../../spec/errors.ts";
import { engineMemory } from "../../walks/model-subject.ts";
import { Random } from "../../walks/random.ts";
import { EndlessGrowth } from "../advice/growth.ts";
import { Slowness } from "../advice/slowness.ts";
import { quietly } from "../rounds/infer/sample-walk.ts";
import { BoxSpace, STATE_SLOTS } from "../sets/box-space.ts";
import { BoxStore, NO_BOX } from "../sets/box-store.ts";
import { Components } from "../sets/components.ts";
import { BoxExpansion } from "../sets/expansion.ts";
import type { Box } from "../sets/local-sets.ts";
import { AssumptionChanged, Locality } from "../sets/locality.ts";

/** `width` is the number of sets that are expanded in each level. */
const SAMPLE = { width: 16, seed: 1 };

/** By level: the mean number of new sets that an expansion has given. If the sample has run out of sets, the last entry is 0. */
export type Branching = readonly number[];

/** Samples levels until `isEnough` accepts them. Returns null if the spec fails there, or does not suit a search of sets. */
export function sampleBranching(
  context: WorkerContext,
  isEnough: (branching: Branching) => boolean,
): Branching | null {
  try {
    return quietly(context.engine.model, () => sampleInPasses(context, isEnough));
  } catch (error) {
    if (!(error instanceof SpecError || error instanceof CapacityError)) throw error;
    dismissSpecError();
    return null;
  }
}

/** Like the search itself, the sample starts again whenever it learns more about local steps. */
function sampleInPasses(context: WorkerContext, isEnough: (branching: Branching) => boolean): Branching {
  const { options } = context;
  const { model } = context.engine;
  const own = { symmetry: options.plan.symmetry, properties: [], workers: 1 };
  const engine = new Engine(model, engineMemory(model, options, 1), own, 0);
  engine.begin(STATE_SLOTS);
  engine.refresh();
  const starts = initialStates(engine);
  const components = new Components(model, null);
  const locality = new Locality(engine, components);
  const slowness = new Slowness(engine, () => {});
  const watchers = { growth: new EndlessGrowth(model, options), slowness, propertyReads: null };
  for (;;)
    try {
      const sample = new Sample(new BoxSpace(engine, components, locality, starts[0], watchers));
      return sample.run(starts, (branching) => context.mustStop || isEnough(branching));
    } catch (error) {
      if (!(error instanceof AssumptionChanged)) throw error;
    }
}

class Sample {
  readonly #space: BoxSpace;
  readonly #store: BoxStore;
  readonly #expansion: BoxExpansion;
  readonly #random = new Random(SAMPLE.seed, 0);
  /** The index of the first set of the next level. */
  #levelStart = 0;

  constructor(space: BoxSpace) {
    this.#space = space;
    this.#store = new BoxStore(space);
    this.#expansion = new BoxExpansion(space, null);
  }

  run(starts: readonly Int32Array[], isEnough: (branching: Branching) => boolean): Branching {
    for (const start of starts)
      for (const seed of this.#expansion.states.inside(this.#space.outboxes.boxOf(start)))
        this.#add(seed, null, NO_BOX);
    const branching: number[] = [];
    while (this.#levelStart < this.#store.count && !isEnough(branching)) branching.push(this.#expandLevel());
    return branching;
  }

  /** Returns the branching of the level. */
  #expandLevel(): number {
    const store = this.#store;
    const level = Array.from({ length: store.count - this.#levelStart }, (_, at) => this.#levelStart + at);
    const chosen = this.#random.shuffled(level).slice(0, SAMPLE.width);
    this.#levelStart = store.count;
    for (const index of chosen) {
      const box = store.boxAt(index);
      for (const seed of this.#expansion.expand(box, null)) this.#add(seed, box, index);
    }
    return (store.count - this.#levelStart) / chosen.length;
  }

  #add(seed: Box, parent: Box | null, parentIndex: number): void {
    this.#expansion.close(seed, parent);
    this.#store.add(seed, parentIndex, null);
  }
}
