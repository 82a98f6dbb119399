/**
 * One worker's part of a round of walks. Workers claim the numbers of walks from a shared counter. After a failure, the
 * walks that have begun still end, and the failure with the lowest number counts. So the result does not depend on the
 * number of workers.
 */
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS, statsOf, total } from "../../engine/store/memory.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { reserve } from "../reserve.ts";
import type { SearchOptions } from "../result.ts";
import { memoryNeeds, wipeMemory } from "../worker.ts";
import { WALKS } from "./control.ts";
import { Coverage } from "./coverage.ts";
import { guideOf } from "./guide.ts";
import type { Ids } from "./model-steps.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import { Random } from "./random.ts";
import type { Candidate, WalkReport, WalkRound } from "./round.ts";
import { MixedSchedule, UniformSchedule } from "./schedule.ts";
import { Shrinker } from "./shrink.ts";
import { type Reproduced, withSmallestParameters } from "./smallest.ts";
import type { Path } from "./system.ts";
import { type Variant, Variants } from "./variants.ts";
import { type Schedule, walk } from "./walk.ts";

/** The share of uniform walks, for the bugs that eager delivery makes unlikely. */
const UNIFORM_SHARE = 0.03;

/** A walk keeps its states, so its length needs a limit even if --max-depth is huge. */
const DEPTH_MAX = 100_000;

/** The range of the address space that one engine reserves. It uses only a fraction, because it is emptied early. */
const ENGINE_BYTES = { min: 2 ** 26, max: 2 ** 30 } as const;

/** An engine is emptied when its parts fill this share of their table. The rest is room for the shrinker. */
const FILL_BETWEEN_WALKS = 0.1;
const FILL_WHILE_SHRINKING = 0.6;

/** The shrinker has its own limit on steps. This limit applies only to specs with slow steps. */
const SHRINK_MS_MAX = 20_000;

export interface WalkerSetup {
  readonly spec: Spec;
  readonly given: Variant;
  /** The memory that all workers share. Walks use only its control words and counters. */
  readonly memory: SharedMemory;
  readonly worker: number;
  readonly options: SearchOptions;
  readonly post: (report: WalkReport) => void;
}

export class Walker {
  readonly #setup: WalkerSetup;
  readonly #round: WalkRound;
  readonly #control: Int32Array;
  readonly #coverage: Coverage;
  readonly #variants: Variants | null;
  readonly #walked: readonly Variant[];
  readonly #systems = new Map<Variant, ModelSystem>();

  constructor(setup: WalkerSetup, round: WalkRound) {
    const { spec, given, options } = setup;
    this.#setup = setup;
    this.#round = round;
    this.#control = setup.memory.control;
    this.#coverage = new Coverage(round.seen, setup.post);
    this.#variants = round.varies ? new Variants(spec, given, options.properties) : null;
    this.#walked = this.#variants?.generous() ?? [given];
    for (const [name, value] of Object.entries(given.parameters)) {
      const values = [...new Set(this.#walked.map(({ parameters }) => parameters[name]))];
      if (values.some((other) => other !== value)) this.#coverage.report.varied.set(name, values);
    }
  }

  run(): void {
    const { seed, firstWalk } = this.#round;
    while (this.#isOpen()) {
      // The counter only hands out numbers; no other memory access pairs with it.
      const claimed = Atomics.add(this.#control, WALKS.claimed, 1);
      const random = new Random(seed, firstWalk + claimed);
      const variant = random.pick(this.#walked);
      const system = this.#systemWithRoom(variant);
      if (system.starts.length === 0) continue;
      const path = this.#walk(system, random);
      statsOf(this.#setup.memory, this.#setup.worker)[STATS.generated] += path.steps.length + 1;
      this.#coverage.note(system, path);
      if (path.failure !== null && this.#isFirstFailure(claimed))
        this.#coverage.report.candidate = this.#candidate({ variant, system, path }, claimed, random);
    }
    this.#coverage.post();
  }

  get #depthMax(): number {
    return Math.min(this.#setup.options.depthMax ?? DEPTH_MAX, DEPTH_MAX);
  }

  #isOpen(): boolean {
    const control = this.#control;
    const { stepsMax, endsIfStale } = this.#round;
    const isSpent = stepsMax !== null && total(this.#setup.memory, STATS.generated) >= stepsMax;
    // Pairs with the load below in the other workers.
    if (isSpent || (endsIfStale && this.#coverage.isStale)) Atomics.store(control, WALKS.isClosed, 1);
    return Atomics.load(control, WALKS.isClosed) === 0 && control[CONTROL.interrupt] === STOP.none;
  }

  #walk(system: ModelSystem, random: Random): Path<Ids> {
    const start = random.below(system.starts.length);
    const empty = { start, steps: [], failure: system.startFailures[start] };
    if (empty.failure !== null) return empty;
    const schedule = random.chance(UNIFORM_SHARE) ? new UniformSchedule(random) : new MixedSchedule(random);
    const untilStopped: Schedule = {
      next: (walked, state) =>
        this.#control[CONTROL.interrupt] === STOP.none ? schedule.next(walked, state) : null,
    };
    return walk(system, untilStopped, empty, this.#depthMax);
  }

  /** Closes the round. Returns whether no walk with a lower number has failed so far. */
  #isFirstFailure(claimed: number): boolean {
    const control = this.#control;
    // Pairs with the load in `#isOpen`.
    Atomics.store(control, WALKS.isClosed, 1);
    // From here on, a limit does not stop the workers, so a late failure is not lost.
    control[CONTROL.explored] = 1;
    for (let first = 0; first === 0 || first > claimed; ) {
      // Pairs with the same call in other workers, and with the load in `#candidate`.
      const found = Atomics.compareExchange(control, WALKS.failed, first, claimed + 1);
      if (found === first) return true;
      first = found;
    }
    return false;
  }

  #candidate(found: Reproduced, claimed: number, random: Random): Candidate {
    const control = this.#control;
    const endAt = performance.now() + SHRINK_MS_MAX;
    const mustStop = (): boolean =>
      Atomics.load(control, WALKS.failed) !== claimed + 1 ||
      control[CONTROL.interrupt] === STOP.interrupt ||
      found.system.engine.parts.fill > FILL_WHILE_SHRINKING ||
      performance.now() > endAt;
    let best = { ...found, path: new Shrinker(found.system, random, mustStop).shrunk(found.path) };
    if (this.#variants !== null) {
      const systemOf = (variant: Variant): ModelSystem => this.#newSystem(variant, null);
      best = withSmallestParameters(best, {
        variants: this.#variants,
        systemOf,
        random,
        depthMax: this.#depthMax,
        mustStop,
      });
    }
    const given = this.#setup.given.parameters;
    const changed = Object.entries(best.variant.parameters).filter(([name, value]) => given[name] !== value);
    return {
      walk: this.#round.firstWalk + claimed,
      failure: best.path.failure!,
      guide: guideOf(best.system, best.path),
      parameters: Object.fromEntries(changed),
    };
  }

  #systemWithRoom(variant: Variant): ModelSystem {
    const old = this.#systems.get(variant) ?? null;
    if (old !== null && old.engine.parts.fill - old.fillAtStart < FILL_BETWEEN_WALKS) return old;
    const system = this.#newSystem(variant, old);
    this.#systems.set(variant, system);
    return system;
  }

  /** Reuses the memory of `old`, if that is given. */
  #newSystem({ model }: Variant, old: ModelSystem | null): ModelSystem {
    const { memoryBytesMax, workers, properties, deadlock, keepsIgnored } = this.#setup.options;
    keepMessages(model, keepsIgnored);
    const share = memoryBytesMax / (4 * workers * this.#walked.length);
    const bytes = Math.max(ENGINE_BYTES.min, Math.min(ENGINE_BYTES.max, share));
    if (old !== null) wipeMemory(old.engine.memory);
    const memory = old?.engine.memory ?? reserve(bytes, 1, memoryNeeds(model));
    return new ModelSystem(model, memory, { properties, deadlock, known: this.#round.known });
  }
}
