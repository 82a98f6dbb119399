/** The tables that all parts of one reduced search share. */

import type { Engine } from "../../engine/engine.ts";
import { STATS, statsOf } from "../../engine/store/memory.ts";
import type { EndlessGrowth } from "../advice/growth.ts";
import type { Slowness } from "../advice/slowness.ts";
import type { PropertyReads } from "../rounds/property-reads.ts";
import { BoxTrees } from "./box-trees.ts";
import { LocalWrites } from "./changes.ts";
import type { Components } from "./components.ts";
import { LocalSets } from "./local-sets.ts";
import type { Locality } from "./locality.ts";
import { Outboxes } from "./outboxes.ts";

/** The size of the engine's index of states, which stays empty. */
export const STATE_SLOTS = 1024;

/** Watch the evaluations of properties. They outlast a search that starts again for new local steps. */
export interface Watchers {
  /** Gets the size and level of the search before each expansion. It throws an objection if another search should take over. */
  readonly onSize?: (boxCount: number, level: number) => void;
  readonly growth: EndlessGrowth;
  readonly slowness: Slowness;
  /** Null unless rounds apply, or a property has prevented them. */
  readonly propertyReads: PropertyReads | null;
}

export class BoxSpace {
  readonly watchers: Watchers;
  readonly engine: Engine;
  readonly locality: Locality;
  readonly sets: LocalSets;
  readonly changes: LocalWrites;
  readonly outboxes: Outboxes;
  readonly trees: BoxTrees;
  /** See STATS. The counters of states count boxes. */
  readonly stats: Float64Array;

  /** `start`: an initial state. */
  constructor(
    engine: Engine,
    components: Components,
    locality: Locality,
    start: Int32Array,
    watchers: Watchers,
  ) {
    this.watchers = watchers;
    this.engine = engine;
    this.locality = locality;
    this.sets = new LocalSets(engine.parts, components);
    this.changes = new LocalWrites(engine, this.sets, start);
    this.outboxes = new Outboxes(engine, this.sets, this.changes);
    this.trees = new BoxTrees(engine, this.sets, this.outboxes, locality);
    this.stats = statsOf(engine.memory, 0);
  }

  hasStep(action: number): boolean {
    return this.stats[STATS.first + 2 * action] > 0;
  }

  /** Records for the coverage that an action has a step. A step of a box stands for an unknown number of steps. */
  noteStep(action: number): void {
    this.stats[STATS.first + 2 * action] = 1;
    this.stats[STATS.first + 2 * action + 1] = 1;
  }
}
