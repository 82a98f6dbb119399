/**
 * One worker's walks on a TLA+ spec. A shrunk path is repeated on an engine, with the spec's own actions, and becomes an
 * ordinary guide. So a search confirms the failure as for any model, and a wrong step here could only lead to no trace.
 */

import { groups } from "../../base/maps.ts";
import type { FrontEndState, PlainSteps } from "../../spec/front-end/plain-steps.ts";
import type { WalkBatch, WalkScope } from "../batch.ts";
import { guideOf } from "../guide.ts";
import type { Ids } from "../model-steps.ts";
import { engineMemory } from "../model-subject.ts";
import { ModelSystem } from "../model-system.ts";
import type { Random } from "../random.ts";
import { drawSchedule } from "../schedule.ts";
import { Shrinker } from "../shrink.ts";
import type { Shrinking, WalkedModel, WalkerSetup } from "../subject.ts";
import type { WalkStep, WalkTrace } from "../system.ts";
import type { Schedule } from "../walk.ts";
import type { PlainChoice } from "./deliveries.ts";
import { PlainSchedule } from "./plain-schedule.ts";
import { PlainSystem } from "./plain-system.ts";
import { ignoresGuesses, UnguidedSchedule } from "./unguided-schedule.ts";

/** The shrinker gets less work than on an engine, because each of its steps is evaluated. */
const SHRINK_WORK_MAX = 100_000;

export class PlainSubject implements WalkedModel<FrontEndState> {
  readonly varied = {};
  readonly staleStepsMax = Number.POSITIVE_INFINITY;
  readonly alternatives: NonNullable<WalkScope["alternatives"]>;
  readonly undivided: readonly string[];
  readonly #setup: WalkerSetup;
  readonly #plain: PlainSteps;
  readonly #system: PlainSystem;

  constructor(setup: WalkerSetup, { known }: WalkBatch) {
    const { given, options } = setup;
    const frontEnd = given.model.frontEnd!;
    this.#setup = setup;
    this.#plain = frontEnd.plainSteps(
      given.model.checkedProperties(options.properties).map(({ name }) => name),
    );
    this.#system = new PlainSystem(this.#plain, {
      deadlock: options.deadlock && frontEnd.checksDeadlock,
      known,
    });
    const alternatives = this.#plain.calls.map(({ alternative }) => alternative);
    const inner = alternatives.filter(({ name, action }) => name !== action);
    this.undivided = [...new Set(alternatives.filter((one) => one.isUndivided).map(({ name }) => name))];
    this.alternatives = new Map(
      groups(inner, ({ action }) => action).map((all) => [
        all[0].action,
        [...new Set(all.map(({ name }) => name))],
      ]),
    );
  }

  nextSystem(): PlainSystem {
    // A call that is known to be disabled is not offered, which changes the draws. A walk must not depend on earlier walks.
    for (const call of this.#plain.calls) call.forget();
    return this.#system;
  }

  nextSchedule(random: Random, walk: number): Schedule {
    if (ignoresGuesses(walk)) return new UnguidedSchedule(random);
    return new PlainSchedule(drawSchedule(random), this.#system, this.#plain, random);
  }

  shrink(path: WalkTrace<FrontEndState>, { random, mustStop, onRoute }: Shrinking): void {
    let best = path;
    try {
      best = new Shrinker(this.#system, random, mustStop, SHRINK_WORK_MAX).shrunk(path);
    } finally {
      onRoute({ guide: this.#guideOf(best), keepsIgnored: false, parameters: {} });
    }
  }

  /** The guide ends early if an action has an error on the path. The guided search then reports that error. */
  #guideOf({ start, steps }: WalkTrace<FrontEndState>): string {
    const { given, options } = this.#setup;
    const memory = engineMemory(given.model, options, 1);
    const system = new ModelSystem(given.model, memory, { properties: [], deadlock: false, known: [] });
    const first = system.starts.findIndex((ids) => this.#equals(system, ids, this.#system.starts[start]));
    const taken: WalkStep<Ids>[] = [];
    for (const step of steps) {
      const found = step.threw
        ? null
        : this.#stepLike(system, taken.at(-1)?.to ?? system.starts[first], step);
      if (found === null) break;
      taken.push(found);
    }
    return guideOf(system, { start: first, steps: taken, failure: null });
  }

  #stepLike(system: ModelSystem, from: Ids, { choice, to }: WalkStep<FrontEndState>): WalkStep<Ids> | null {
    const { action } = (choice as PlainChoice).instance.calls[0].alternative;
    system.makeRoom();
    for (const one of system.choices(from)) {
      if (one.instance.words[0] !== action) continue;
      const step = system.steps(from, one).find((made) => !made.threw && this.#equals(system, made.to, to));
      if (step !== undefined) return step;
    }
    return null;
  }

  #equals({ engine: { parts } }: ModelSystem, ids: Ids, state: FrontEndState): boolean {
    return this.#plain.equals(state, (slot) => parts.value(parts.kindAt[slot], ids[slot]));
  }
}
