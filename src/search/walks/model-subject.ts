/** One worker's walks on an ordinary model, and on its variants if the round varies the parameters. */
import type { SharedMemory } from "../../engine/store/memory.ts";
import type { Model } from "../../spec/model/model.ts";
import { reserve } from "../reserve.ts";
import type { SearchOptions } from "../result.ts";
import { memoryNeeds, wipeMemory } from "../worker.ts";
import { guideOf } from "./guide.ts";
import type { Ids } from "./model-steps.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import type { Random } from "./random.ts";
import type { WalkReport, WalkRound } from "./round.ts";
import { MixedSchedule, UniformSchedule } from "./schedule.ts";
import { Shrinker } from "./shrink.ts";
import { withSmallestParameters } from "./smallest.ts";
import { depthOfWalks, type Shrunk, type Subject, type WalkerSetup } from "./subject.ts";
import type { Path } from "./system.ts";
import { type Variant, Variants } from "./variants.ts";
import type { Schedule } from "./walk.ts";

/** The share of uniform walks, for the bugs that eager delivery makes unlikely. */
const UNIFORM_SHARE = 0.03;

/** The range of the address space that one engine reserves. It uses only a fraction, because it is emptied early. */
const ENGINE_BYTES = { min: 2 ** 26, max: 2 ** 30 } as const;

/** An engine is emptied when its parts fill this share of their table. The rest is room for the shrinker. */
const FILL_BETWEEN_WALKS = 0.1;
const FILL_WHILE_SHRINKING = 0.6;

export class ModelSubject implements Subject<Ids> {
  readonly varied: WalkReport["varied"] = new Map();
  readonly staleStepsMax = Number.POSITIVE_INFINITY;
  readonly #setup: WalkerSetup;
  readonly #round: WalkRound;
  readonly #variants: Variants | null;
  readonly #walked: readonly Variant[];
  readonly #systems = new Map<Variant, ModelSystem>();
  /** The variant of the last walk. */
  #variant: Variant;

  constructor(setup: WalkerSetup, round: WalkRound) {
    const { spec, given, options } = setup;
    this.#setup = setup;
    this.#round = round;
    this.#variant = given;
    this.#variants = round.varies ? new Variants(spec, given, options.properties) : null;
    this.#walked = this.#variants?.generous() ?? [given];
    for (const [name, value] of Object.entries(given.parameters)) {
      const values = [...new Set(this.#walked.map(({ parameters }) => parameters[name]))];
      if (values.some((other) => other !== value)) this.varied.set(name, values);
    }
  }

  nextSystem(random: Random): ModelSystem {
    this.#variant = random.pick(this.#walked);
    const old = this.#systems.get(this.#variant) ?? null;
    if (old !== null && old.engine.parts.fill - old.fillAtStart < FILL_BETWEEN_WALKS) return old;
    const system = this.#newSystem(this.#variant, old);
    this.#systems.set(this.#variant, system);
    return system;
  }

  nextSchedule(random: Random): Schedule {
    return random.chance(UNIFORM_SHARE) ? new UniformSchedule(random) : new MixedSchedule(random);
  }

  shrunk(path: Path<Ids>, random: Random, isStopped: () => boolean): Shrunk {
    const system = this.#systems.get(this.#variant)!;
    const mustStop = (): boolean => isStopped() || system.engine.parts.fill > FILL_WHILE_SHRINKING;
    let best = { variant: this.#variant, system, path: new Shrinker(system, random, mustStop).shrunk(path) };
    if (this.#variants !== null)
      best = withSmallestParameters(best, {
        variants: this.#variants,
        systemOf: (variant) => this.#newSystem(variant, null),
        random,
        depthMax: depthOfWalks(this.#setup.options),
        mustStop,
      });
    const given = this.#setup.given.parameters;
    const changed = Object.entries(best.variant.parameters).filter(([name, value]) => given[name] !== value);
    return { guide: guideOf(best.system, best.path), parameters: Object.fromEntries(changed) };
  }

  /** Reuses the memory of `old`, if that is given. */
  #newSystem({ model }: Variant, old: ModelSystem | null): ModelSystem {
    const { options } = this.#setup;
    keepMessages(model, options.keepsIgnored);
    if (old !== null) wipeMemory(old.engine.memory);
    const memory = old?.engine.memory ?? engineMemory(model, options, this.#walked.length);
    return new ModelSystem(model, memory, { ...options, known: this.#round.known });
  }
}

/** Reserves the memory for one of a worker's `engineCount` engines. */
export function engineMemory(model: Model, options: SearchOptions, engineCount: number): SharedMemory {
  const share = options.memoryBytesMax / (4 * options.workers * engineCount);
  return reserve(Math.max(ENGINE_BYTES.min, Math.min(ENGINE_BYTES.max, share)), 1, memoryNeeds(model));
}
