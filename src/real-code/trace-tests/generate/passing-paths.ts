/**
 * The paths of a test: numbered walks, then paths for the actions and goals that those have missed, and then walks for rare
 * outcomes. They depend only on the model and the settings. A path is valid until the next one is asked for, because the
 * engine may then be emptied.
 */

import { isAddressSpaceLimited } from "../../../base/os/address-space.ts";
import type { SharedMemory } from "../../../engine/store/memory.ts";
import type { SearchOptions } from "../../../search/options.ts";
import { wipeMemory } from "../../../search/worker.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import { engineMemory, FILL_BETWEEN_WALKS } from "../../../walks/model-subject.ts";
import { keepMessages, ModelSystem } from "../../../walks/model-system.ts";
import { Random } from "../../../walks/random.ts";
import { depthOfWalks } from "../../../walks/subject.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { Missed } from "../api.ts";
import type { WalkSettings } from "../transferred.ts";
import { coveringPaths } from "./covering-search.ts";
import { ItfEvents } from "./itf-events.ts";
import { OutcomeWalks } from "./outcome-walks.ts";
import { Targets } from "./targets.ts";
import { testWalk } from "./test-walk.ts";
import { TestedSystem } from "./tested-system.ts";

/** If a target is too deep for the search, walks up to this number look for it. */
const COVERING_WALKS = 1000;

/** For each numbered walk, this many look for new outcomes. Most of them find none, and never reach the code. */
const OUTCOME_TRIES = 3;

export class PassingWalks {
  /** Describes the steps of the paths. */
  readonly events: ItfEvents;
  readonly #model: Model;
  readonly #options: SearchOptions;
  readonly #settings: WalkSettings;
  #system: TestedSystem;

  constructor(model: Model, options: SearchOptions, settings: WalkSettings) {
    // The code gets stale messages too, and must ignore them as the spec does.
    keepMessages(model, true);
    this.events = new ItfEvents(model);
    this.#model = model;
    this.#options = { ...options, workers: 1, depthMax: settings.depthMax };
    this.#settings = settings;
    this.#system = this.#firstSystem();
  }

  /** The system of the last path. */
  get system(): TestedSystem {
    return this.#system;
  }

  /** Returns a system with room for a further path. */
  roomySystem(): TestedSystem {
    const { engine, fillAtStart } = this.#system.walked;
    if (engine.parts.fill - fillAtStart >= FILL_BETWEEN_WALKS) {
      wipeMemory(engine.memory);
      this.#system = this.#newSystem(engine.memory);
    }
    return this.#system;
  }

  /** The caller must stop at a path that has a failure. */
  *all(): Generator<WalkTrace<Ids>, Missed> {
    const targets = new Targets(this.#system, this.#settings.triedActions ?? []);
    const outcomes = new OutcomeWalks(this.events, depthOfWalks(this.#options));
    for (const path of this.#forTargets(targets)) {
      if (path.failure === null) outcomes.note(this.#system, path);
      yield path;
    }
    for (const path of this.#forOutcomes(outcomes)) {
      targets.notePath(this.#system, path);
      yield path;
    }
    return targets.missed;
  }

  *#forTargets(targets: Targets): Generator<WalkTrace<Ids>> {
    const { walkCount } = this.#settings;
    for (let number = 0; number < walkCount; number++) {
      const path = this.#walk(number);
      targets.notePath(this.#system, path);
      yield path;
    }
    if (!targets.areCovered) yield* coveringPaths(this.roomySystem(), targets, depthOfWalks(this.#options));
    for (let number = walkCount; number < COVERING_WALKS && !targets.areCovered; number++) {
      const path = this.#walk(number);
      if (path.failure !== null || targets.notePath(this.#system, path)) yield path;
    }
  }

  /** The code may be slow, so these paths are at most as many as the numbered walks. */
  *#forOutcomes(outcomes: OutcomeWalks): Generator<WalkTrace<Ids>> {
    const { walkCount, seed } = this.#settings;
    for (let number = 1, left = walkCount; number <= OUTCOME_TRIES * walkCount && left > 0; number++) {
      const path = outcomes.walk(this.roomySystem(), new Random(seed, -number));
      if (path === null) continue;
      left--;
      yield path;
    }
  }

  #walk(number: number): WalkTrace<Ids> {
    return testWalk(this.roomySystem(), new Random(this.#settings.seed, number), depthOfWalks(this.#options));
  }

  /** A test has no option for its memory, so it takes the smallest engine if the address space is limited. */
  #firstSystem(): TestedSystem {
    const options = isAddressSpaceLimited() ? { ...this.#options, memoryBytesMax: 0 } : this.#options;
    return this.#newSystem(engineMemory(this.#model, options, 1));
  }

  #newSystem(memory: SharedMemory): TestedSystem {
    const { properties } = this.#options;
    const walked = new ModelSystem(this.#model, memory, {
      properties,
      deadlock: false,
      known: [],
      isOnlyWalked: true,
    });
    return new TestedSystem(walked, this.#settings.triedActions);
  }
}
