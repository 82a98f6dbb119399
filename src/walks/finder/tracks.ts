/** Creates the tracks of one worker, and the engines that they need. */

import type { SizedModel } from "../../search/bounds/declare.ts";
import { wipeMemory } from "../../search/worker.ts";
import { SpecError } from "../../spec/errors.ts";
import type { WalkBatch } from "../batch.ts";
import { engineMemory } from "../model-subject.ts";
import { keepMessages, ModelSystem } from "../model-system.ts";
import { Random } from "../random.ts";
import { depthOfWalks, type WalkerSetup } from "../subject.ts";
import { VariedModels } from "../varied-models.ts";
import { DelayTrack } from "./delay-track.ts";
import { type FinderOrder, TRACKS_MAX } from "./order.ts";
import { type Share, sharesOf, spread, withExactSearch, withSubsets } from "./shares.ts";
import type { Track } from "./track.ts";
import { WalkTrack } from "./walk-track.ts";

/** With a limit on work, the tracks must not depend on the workers. They then suffice for this many. */
const PLANNED_WORKERS = 4;

/** The stored states of all searches may use this share of `--max-memory`. */
const STATES_SHARE = 0.25;

/** The searches of one model share an engine, and few models have searches. */
const SEARCH_ENGINES = 3;

export class Tracks {
  readonly shares: readonly Share[];
  /** Null if the parameters are not varied. */
  readonly space: VariedModels | null;
  readonly #setup: WalkerSetup;
  readonly #batch: WalkBatch;
  readonly #order: FinderOrder;
  readonly #searchSystems = new Map<SizedModel, ModelSystem>();

  constructor(setup: WalkerSetup, batch: WalkBatch, order: FinderOrder) {
    const { spec, given, options } = setup;
    const { varies, choice } = batch;
    this.#setup = setup;
    this.#batch = batch;
    this.#order = order;
    const varying = { choice, isWide: true };
    this.space = varies ? new VariedModels(spec, given, options.properties, varying) : null;
    const whole = sharesOf(this.space?.generous() ?? [given]);
    const shares = withSubsets(whole, batch.seed);
    const finding = spread(shares, order.workMax === null ? options.workers : PLANNED_WORKERS);
    this.shares = withExactSearch(finding.slice(0, TRACKS_MAX - 1));
  }

  create(index: number, mustStop: () => boolean): Track {
    const { options } = this.#setup;
    const { sized, rules } = this.shares[index];
    const depthMax = depthOfWalks(options);
    if (rules === null) {
      const seed = new Random(this.#batch.seed, this.#order.round * TRACKS_MAX + index).salt();
      const newSystem = (old: ModelSystem | null): ModelSystem => this.newSystem(sized, old);
      return new WalkTrack(sized, { seed, depthMax, newSystem, mustStop });
    }
    const searchCount = this.shares.filter((share) => share.rules !== null).length;
    const bytesMax = (STATES_SHARE * options.memoryBytesMax) / searchCount;
    const system = this.#searchSystems.getOrInsertComputed(sized, () => this.#newSearchSystem(sized));
    return new DelayTrack(sized, system, rules, { depthMax, bytesMax });
  }

  /** Returns a system for walks. Reuses the memory of `old`, if that is given. */
  newSystem({ model }: SizedModel, old: ModelSystem | null): ModelSystem {
    const { options, keepsIgnored } = this.#setup;
    keepMessages(model, keepsIgnored);
    if (old !== null) wipeMemory(old.engine.memory);
    const memory = old?.engine.memory ?? engineMemory(model, options, this.shares.length);
    return new ModelSystem(model, memory, { ...options, known: this.#batch.known, isOnlyWalked: true });
  }

  #newSearchSystem({ model }: SizedModel): ModelSystem {
    const { options, keepsIgnored } = this.#setup;
    keepMessages(model, keepsIgnored);
    // The size must not depend on the workers, because a full engine ends its searches.
    const newSystem = (signsParts: boolean): ModelSystem =>
      new ModelSystem(model, engineMemory(model, { ...options, workers: 1 }, SEARCH_ENGINES), {
        ...options,
        known: this.#batch.known,
        isOnlyWalked: true,
        signsParts,
      });
    return (options.plan.asked.symmetry ? symmetricOrNull(() => newSystem(true)) : null) ?? newSystem(false);
  }
}

/**
 * A spec may allow symmetry only at its given size: it may have too many permutations at another, or a property that ranges
 * over the first three nodes. The search then stores symmetric states separately.
 */
function symmetricOrNull(newSystem: () => ModelSystem): ModelSystem | null {
  try {
    const system = newSystem();
    const { all, reads } = system.engine.checks;
    const members = all.flatMap((check) => check.instances.map((instance) => ({ check, instance })));
    return reads.isClosed(members) ? system : null;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}
