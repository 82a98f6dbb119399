/** Paced walks on one model, as a track of the bug finder. */

import type { SizedModel } from "../../search/bounds/declare.ts";
import type { Reproduced } from "../lowering/along-path.ts";
import { FILL_BETWEEN_WALKS } from "../model-subject.ts";
import type { ModelSystem } from "../model-system.ts";
import { takePacedWalk } from "../paced/paced-walk.ts";
import { Random } from "../random.ts";
import { Novelty } from "./novelty.ts";
import type { TrackReport } from "./order.ts";
import type { Track } from "./track.ts";

/** A step of a walk takes about as long as this many steps of the search with few delays. */
const WORK_PER_STEP = 8;

export interface WalkSetting {
  readonly seed: number;
  readonly depthMax: number;
  /** Reuses the memory of `old`, if that is given. */
  readonly newSystem: (old: ModelSystem | null) => ModelSystem;
  readonly mustStop: () => boolean;
}

export class WalkTrack implements Track {
  readonly #sized: SizedModel;
  readonly #setting: WalkSetting;
  readonly #taken = new Set<string>();
  readonly #reached = new Set<string>();
  readonly #novelty = new Novelty();
  #system: ModelSystem;
  #walkCount = 0;
  #stepCount = 0;

  constructor(sized: SizedModel, setting: WalkSetting) {
    this.#sized = sized;
    this.#setting = setting;
    this.#system = setting.newSystem(null);
  }

  get work(): number {
    return WORK_PER_STEP * (this.#stepCount + this.#walkCount);
  }

  /** The walks end once they only repeat states, or if the model's constraints exclude all its initial states. */
  get hasEnded(): boolean {
    return this.#system.starts.length === 0 || this.#novelty.isStale;
  }

  advance(): Reproduced | null {
    const { seed, depthMax, newSystem, mustStop } = this.#setting;
    if (this.#system.engine.parts.fill - this.#system.fillAtStart >= FILL_BETWEEN_WALKS)
      this.#system = newSystem(this.#system);
    const system = this.#system;
    const path = takePacedWalk(system, new Random(seed, this.#walkCount++), depthMax, mustStop);
    this.#stepCount += path.steps.length;
    for (const { choice } of path.steps) this.#taken.add(choice.instance.words[0]);
    this.#novelty.note([system.starts[path.start], ...path.steps.map(({ to }) => to)]);
    for (const goal of system.reached) this.#reached.add(goal);
    return path.failure === null ? null : { sized: this.#sized, system, path };
  }

  report(): Omit<TrackReport, "track"> {
    return {
      method: "paced-walks",
      parameters: this.#sized.parameters,
      walks: this.#walkCount,
      steps: this.#stepCount,
      states: 0,
      taken: [...this.#taken],
      reached: [...this.#reached],
    };
  }
}
