/** One worker's walks on a model with a real library. */
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { GuidedSearchInput, WalkBatch } from "../batch.ts";
import { Examiner } from "../causes/examiner.ts";
import { Ration } from "../causes/ration.ts";
import type { CausedFailure, KnownCauses } from "../causes/traced.ts";
import { engineMemory } from "../model-subject.ts";
import { keepMessages, ModelSystem, type ModelSystemOptions } from "../model-system.ts";
import type { Random } from "../random.ts";
import { MixedSchedule } from "../schedule.ts";
import type { ExaminedWalk, Examining, Shrinking, WalkedModel, WalkerSetup } from "../subject.ts";
import type { WalkTrace } from "../system.ts";
import type { Schedule } from "../walk.ts";
import { guideOfLivePath } from "./live-guide.ts";
import { LiveShrinker } from "./live-shrinker.ts";
import type { LiveState } from "./live-state.ts";
import { LiveSystem } from "./live-system.ts";
import { OutageSchedule } from "./outages.ts";

/** The share of walks with the schedule of ordinary specs, for the bugs that need no long outage. */
const MIXED_SHARE = 0.1;

/** The share of walks that begin with aimed crashes, and the number of those. */
const CRASHING_SHARE = 0.2;
const CRASHES = 2;

/** The nodes' histories are dropped between two walks once they have this many steps. That bounds the memory. */
const STATES_MAX = 5_000;

/** Walks that stay fresh for this many steps are not on a small model, so they continue until the time limit. */
const STALE_STEPS_MAX = 30_000;

export class LiveSubject implements WalkedModel<LiveState> {
  readonly varied = {};
  readonly staleStepsMax = STALE_STEPS_MAX;
  readonly #setup: WalkerSetup;
  readonly #ration: Ration | null;
  #checked: ModelSystemOptions;
  /** Null unless the batch names causes, like the examiner. */
  #causes: KnownCauses | null;
  #examiner: Examiner | null;
  readonly #library: LiveLibrary;
  #system: LiveSystem;
  /** The system that converts paths to guides; null until it is needed. */
  #guiding: ModelSystem | null = null;

  constructor(setup: WalkerSetup, batch: WalkBatch) {
    const { model } = setup.given;
    keepMessages(model, setup.keepsIgnored);
    this.#setup = setup;
    this.#checked = { ...setup.options, known: batch.known };
    this.#library = model.driverHooks!.beginWalks();
    this.#ration = batch.shrinkSecondsMax === null ? null : new Ration();
    this.#causes = batch.causes ?? null;
    this.#examiner = this.#newExaminer();
    this.#system = this.#newSystem();
  }

  learn(caused: CausedFailure): void {
    const known = [...new Set([...this.#checked.known, caused.failure])];
    this.#checked = { ...this.#checked, known };
    this.#causes = { ...this.#causes!, traced: [...this.#causes!.traced, caused] };
    // The conversion of a path has ended the walks, and may have used a node's driver.
    this.#setup.given.model.driverHooks!.beginWalks().forget();
    this.#examiner = this.#newExaminer();
    this.#system = this.#newSystem();
  }

  nextSystem(): LiveSystem {
    if (this.#library.stateCount > STATES_MAX) {
      this.#library.forget();
      this.#system = this.#newSystem();
    }
    return this.#system;
  }

  nextSchedule(random: Random): Schedule {
    this.#examiner?.beginWalk(random);
    const drawn = random.fraction();
    if (drawn < MIXED_SHARE) return new MixedSchedule(random);
    return new OutageSchedule(random, drawn < MIXED_SHARE + CRASHING_SHARE ? CRASHES : 0);
  }

  examine(path: WalkTrace<LiveState>, examining: Examining): ExaminedWalk | null {
    return this.#examiner?.examine(path, examining) ?? null;
  }

  shrink(path: WalkTrace<LiveState>, shrinking: Shrinking): void {
    const { random, mustStop, onRoute } = shrinking;
    if (this.#examiner !== null)
      return this.#examiner.finish(shrinking, (best, caused) => onRoute({ ...this.#routeOf(best), caused }));
    const shrinker = new LiveShrinker(this.#system, this.#library, path, mustStop);
    try {
      shrinker.deleteSteps();
      shrinker.polish(random);
    } finally {
      // The route needs no live node, so it survives the death of one.
      onRoute(this.#routeOf(shrinker.best));
    }
  }

  #routeOf(path: WalkTrace<LiveState>): GuidedSearchInput {
    const { given, options, keepsIgnored } = this.#setup;
    given.model.driverHooks!.endWalks();
    // A known property may fail again, for another cause, in a stuttering step.
    const checked = this.#examiner === null ? this.#checked : { ...this.#checked, known: [] };
    this.#guiding ??= new ModelSystem(given.model, engineMemory(given.model, options, 1), checked);
    const guide = guideOfLivePath(this.#system, path, this.#guiding);
    return { guide, keepsIgnored, parameters: {} };
  }

  #newExaminer(): Examiner | null {
    const walked = { model: this.#setup.given.model, library: this.#library, options: this.#checked };
    return this.#causes && new Examiner({ ...walked, causes: this.#causes, ration: this.#ration });
  }

  #newSystem(): LiveSystem {
    return (
      this.#examiner?.renewSystem() ?? new LiveSystem(this.#setup.given.model, this.#library, this.#checked)
    );
  }
}
