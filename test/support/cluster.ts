/** A cluster in this thread: every task is done by a process that knows nothing yet, unless it is told to keep them. */

import { objectionIn } from "../../src/engine/objections/objection-error.ts";
import { followPlan } from "../../src/search/plan/follow-plan.ts";
import type { PartitionBlock } from "../../src/spark/blocks/exchange.ts";
import { type LevelStore, searchOn } from "../../src/spark/cluster-search.ts";
import { coordinatorOf } from "../../src/spark/coordinator.ts";
import type { Counted, Progressed } from "../../src/spark/counts.ts";
import { Expander, type LevelToExpand, type Marked } from "../../src/spark/expander.ts";
import { Merge } from "../../src/spark/merge.ts";
import { takeSpecError } from "../../src/spec/errors.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { TestOptions } from "./engine.ts";
import { type Explored, reusedMemory, searchOptions } from "./engine.ts";

export interface Tasks {
  readonly partitions: number;
  /** States of a block of a level; each block is a task. */
  readonly blockStates: number;
  /** Whether one process does all tasks. */
  readonly isWarm: boolean;
}

class ClusterHere implements LevelStore {
  readonly levels: (readonly PartitionBlock[])[] = [];
  readonly #make: () => Expander;
  readonly #tasks: Tasks;
  #kept: Expander | null = null;

  constructor(make: () => Expander, tasks: Tasks) {
    this.#make = make;
    this.#tasks = tasks;
  }

  get #expander(): Expander {
    if (!this.#tasks.isWarm) return this.#make();
    this.#kept ??= this.#make();
    return this.#kept;
  }

  async committed(): Promise<null> {
    return null;
  }

  get partitions(): number {
    return this.#tasks.partitions;
  }

  async begin(blocks: readonly PartitionBlock[]): Promise<void> {
    this.levels.push(blocks);
  }

  async commit(_: Progressed): Promise<void> {}

  async expand(level: LevelToExpand): Promise<{ counted: Counted[]; stateCount: number }> {
    const { partitions, blockStates } = this.#tasks;
    const merges = Array.from({ length: partitions }, () => new Merge());
    const counted = this.levels[level.depth]!.map(({ block }) => {
      const found = this.#expander.expand([block], level, partitions);
      for (;;) {
        const { done, value } = found.next();
        if (done === true) return value;
        merges[value.partition]!.add(value.block);
      }
    });
    for (const { partition, block } of this.levels.flat()) merges[partition]!.remove(block);
    const made = merges.flatMap((merge, partition) =>
      Array.from(merge.finish(blockStates), (one) => ({ ...one, partition })),
    );
    this.levels.push(made);
    return { counted, stateCount: made.reduce((sum, { stateCount }) => sum + stateCount, 0) };
  }

  async mark(level: LevelToExpand, target: number, above: readonly Marked[]): Promise<Marked[]> {
    return this.levels[level.depth]!.flatMap(({ block }) => [
      ...this.#expander.mark([block], level, target, above),
    ]);
  }
}

/** The same as `explore`, by a cluster. */
export async function exploreOnCluster(model: Model, given: TestOptions, tasks: Tasks): Promise<Explored> {
  const last = await followPlan<Promise<Explored>>(searchOptions(given).plan, async (plan) => {
    const result = exploreOnce(model.switchIgnoreOff(plan.ignoreOff), given, tasks);
    const objection = await result.then(
      () => null,
      (error) => objectionIn(error, ["needs-messages"]),
    );
    return { plan, result, objection };
  });
  return last.result;
}

async function exploreOnce(model: Model, given: TestOptions, tasks: Tasks): Promise<Explored> {
  const options = searchOptions({ ...given, audit: false, workers: 1 });
  takeSpecError();
  const head = coordinatorOf(model, options, reusedMemory(model, 5));
  const cluster = new ClusterHere(() => new Expander(model, options, reusedMemory(model, 6)), tasks);
  const { outcomes, violations } = await searchOn(cluster, async (name, ...given) =>
    Reflect.apply(head[name], head, given),
  );
  return { ...outcomes!, violations };
}
