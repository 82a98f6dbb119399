/** One worker's walks on an ordinary model, and on its models if the batch varies the parameters. */

import { STOP } from "../engine/stop.ts";
import { CONTROL, type SharedMemory } from "../engine/store/memory.ts";
import type { SizedModel } from "../search/bounds/declare.ts";
import { fixedSizes } from "../search/bounds/fixed-sizes.ts";
import type { SearchOptions } from "../search/options.ts";
import { reserve } from "../search/reserve.ts";
import { memoryNeeds, wipeMemory } from "../search/worker.ts";
import type { Model } from "../spec/model/model.ts";
import type { WalkBatch, WalkScope } from "./batch.ts";
import { withoutFaults, withSingleFaults } from "./fewer-faults.ts";
import { type Reproduced, withSmallestParameters } from "./lowering/along-path.ts";
import type { Ids } from "./model-steps.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import { type ProgressFinding, pathOf } from "./progress/progress-test.ts";
import { Reproduction } from "./progress/reproduction.ts";
import { ProgressSampling, type SampledTest, testedProperties } from "./progress/sampling.ts";
import type { Random } from "./random.ts";
import { FILL_WHILE_SHRINKING, routeOf, shrinkToRoutes } from "./routes.ts";
import { drawSchedule } from "./schedule.ts";
import { Shrinker } from "./shrink.ts";
import { depthOfWalks, type Shrinking, type WalkedModel, type WalkerSetup } from "./subject.ts";
import type { WalkTrace } from "./system.ts";
import { TurnSchedule } from "./turns/turn-schedule.ts";
import { hasRivals, mayHaveTurns } from "./turns/turn-walks.ts";
import { VariedModels } from "./varied-models.ts";
import type { Schedule } from "./walk.ts";

/**
 * One walk in this many keeps the messages that a written `m.ignore` test drops. Walks have no audit, and a wrong test
 * would hide a bug from all the others.
 */
const KEEPING_PERIOD = 8;

/** The walks with fewer faults. The phase avoids the walks that keep messages, and the sample of the progress test. */
const FEWER_FAULTS = { period: 8, phase: 2 } as const;

/** The range of the address space that one engine reserves. It uses only a fraction, because it is emptied early. */
const ENGINE_BYTES = { min: 2 ** 26, max: 2 ** 30 } as const;

/** An engine is emptied when its parts fill this share of their table. The rest is room for the shrinker. */
export const FILL_BETWEEN_WALKS = 0.1;

export class ModelSubject implements WalkedModel<Ids> {
  readonly varied: WalkScope["varied"];
  readonly fixed: WalkScope["fixed"];
  readonly givenSizes: WalkScope["givenSizes"];
  readonly staleStepsMax = Number.POSITIVE_INFINITY;
  readonly #setup: WalkerSetup;
  readonly #batch: WalkBatch;
  readonly #space: VariedModels | null;
  /** The models for the progress test; null if there is no such test, or nothing is varied. */
  readonly #liveSpace: VariedModels | null;
  /** The models of the walks with the progress test, those of the other walks, and all of them. */
  readonly #tested: readonly SizedModel[];
  readonly #untested: readonly SizedModel[];
  readonly #walked: readonly SizedModel[];
  /** Further models, which have no faults or only one kind. */
  readonly #withFewerFaults: readonly SizedModel[];
  /** For each walked model that drops messages: a second instance, which keeps them. */
  readonly #keeping = new Map<SizedModel, SizedModel>();
  readonly #systems = new Map<SizedModel, ModelSystem>();
  /** The model of the last walk, and whether that walk kept all messages. */
  #last: { readonly sized: SizedModel; readonly keepsIgnored: boolean };
  readonly #progress: ProgressSampling;
  /** The finding of the last walk's progress test. */
  #finding: ProgressFinding | null = null;
  /** Null until a walk needs the answer. */
  #suitsTurns: boolean | null = null;

  constructor(setup: WalkerSetup, batch: WalkBatch) {
    const { spec, given, options } = setup;
    this.#setup = setup;
    this.#batch = batch;
    this.#last = { sized: given, keepsIgnored: false };
    const isStopped = (): boolean => setup.memory.control[CONTROL.interrupt] !== STOP.none;
    this.#progress = new ProgressSampling(given.model, options, batch, isStopped);
    const { choice } = batch;
    this.#space = batch.varies ? new VariedModels(spec, given, options.properties, { choice }) : null;
    // Generous budgets may outlast a walk, which then misses a bug that needs a spent budget.
    this.#untested = [...new Set([given, ...(this.#space?.generous() ?? [])])];
    const variesLiveness = batch.varies && testedProperties(given.model, options).length > 0;
    this.#liveSpace = variesLiveness
      ? new VariedModels(spec, given, options.properties, { choice, isForLiveness: true })
      : null;
    const tolerable = this.#liveSpace?.generous().map((one) => sameIn(this.#untested, one) ?? one);
    this.#tested = tolerable === undefined ? this.#untested : [...new Set([given, ...tolerable])];
    const isOnlyTested = tolerable !== undefined && this.#progress.isExclusive;
    this.#walked = isOnlyTested ? this.#tested : [...new Set([...this.#untested, ...this.#tested])];
    this.#withFewerFaults =
      this.#space !== null && batch.dropsFaults
        ? withFewerFaults(this.#space, isOnlyTested ? this.#tested : this.#untested)
        : [];
    this.varied = variedValues([...this.#walked, ...this.#withFewerFaults]);
    const models = this.#walked.map(({ model }) => model);
    this.fixed = this.#space ? fixedSizes(this.#space, models, Object.keys(this.varied)) : undefined;
    this.givenSizes = this.#space?.givenSizes;
    for (const sized of setup.keepsIgnored ? [] : this.#walked)
      if (sized.model.ignores.length > 0)
        this.#keeping.set(sized, { ...sized, model: spec.instantiate(sized.parameters) });
  }

  nextSystem(random: Random, walk: number): ModelSystem {
    const sized = this.#drawModel(random, walk);
    const keeping = (walk + 1) % KEEPING_PERIOD === 0 ? this.#keeping.get(sized) : undefined;
    const keepsIgnored = keeping !== undefined || this.#setup.keepsIgnored;
    this.#last = { sized, keepsIgnored };
    return this.#systemOf(keeping ?? sized, keepsIgnored);
  }

  /** Turns prefer the first models, which have few nodes. Further nodes would only respond. */
  #drawModel(random: Random, walk: number): SizedModel {
    const models = this.#modelsFor(walk);
    if (!this.#hasTurns(walk)) return random.pick(models);
    return models[Math.min(random.below(models.length), random.below(models.length))];
  }

  /** Turns postpone all faults. So they serve only the broad walks of `--vary`, and a test of progress without faults. */
  #hasTurns(walk: number): boolean {
    if (!mayHaveTurns(walk) || this.#batch.omitsTurns) return false;
    const { given, keepsIgnored } = this.#setup;
    const isWanted = this.#progress.isExclusive ? !hasFaults(given.model) : this.#batch.varies;
    this.#suitsTurns ??= isWanted && hasRivals(this.#systemOf(given, keepsIgnored));
    return this.#suitsTurns;
  }

  #systemOf(walked: SizedModel, keepsIgnored: boolean): ModelSystem {
    const old = this.#systems.get(walked) ?? null;
    if (old !== null && old.engine.parts.fill - old.fillAtStart < FILL_BETWEEN_WALKS) return old;
    const system = this.#newSystem(walked, keepsIgnored, old);
    this.#systems.set(walked, system);
    return system;
  }

  #modelsFor(walk: number): readonly SizedModel[] {
    if (walk % FEWER_FAULTS.period === FEWER_FAULTS.phase && this.#withFewerFaults.length > 0)
      return this.#withFewerFaults;
    return this.#progress.isTested(walk) ? this.#tested : this.#untested;
  }

  nextSchedule(random: Random, walk: number): Schedule {
    return this.#hasTurns(walk) ? new TurnSchedule(random) : drawSchedule(random);
  }

  testProgress(path: WalkTrace<Ids>, walk: number): SampledTest | null {
    this.#finding = null;
    // Progress may need a fault that this model lacks, such as a retry after a loss.
    if (this.#modelsFor(walk) === this.#withFewerFaults) return null;
    const tested = this.#progress.test(
      this.#systems.get(this.#lastWalked)!,
      path,
      walk,
      this.#last.sized.parameters,
    );
    this.#finding = tested?.finding ?? null;
    return tested;
  }

  get #lastWalked(): SizedModel {
    const { sized, keepsIgnored } = this.#last;
    return (keepsIgnored ? this.#keeping.get(sized) : undefined) ?? sized;
  }

  /** Like `shrink`, but a smaller path counts only when the full progress test confirms it. */
  #shrinkProgress(start: number, finding: ProgressFinding, shrinking: Shrinking): void {
    const { random, onRoute } = shrinking;
    const sized = this.#lastWalked;
    const system = this.#systems.get(sized)!;
    const isOver = (): boolean => shrinking.mustStop() || system.engine.parts.fill > FILL_WHILE_SHRINKING;
    const reproduction = new Reproduction(finding, this.#batch.known, isOver);
    const report = (found: Reproduced): void =>
      onRoute({ ...routeOf(found, this.#setup.given, true), testsProgress: true });
    const isReported = (found: Reproduced): boolean => {
      const path = reproduction.completed(found.system, found.path, random);
      if (path !== null) report({ ...found, path });
      return path !== null;
    };
    let best: Reproduced = { sized, system: reproduction.watch(system), path: pathOf(start, finding) };
    report(best);
    const shrunk = {
      ...best,
      path: new Shrinker(system, random, () => isOver() || reproduction.isSpent).shrunk(best.path),
    };
    if (isReported(shrunk)) best = shrunk;
    if (this.#liveSpace === null || this.#batch.refuted.includes(finding.failure)) return;
    const systemOf = (other: SizedModel): ModelSystem =>
      reproduction.watch(this.#newSystem(other, true, null));
    const depthMax = depthOfWalks(this.#setup.options);
    isReported(
      withSmallestParameters(best, this.#liveSpace, { systemOf, random, depthMax, mustStop: isOver }),
    );
  }

  shrink(path: WalkTrace<Ids>, shrinking: Shrinking): void {
    if (this.#finding !== null) return this.#shrinkProgress(path.start, this.#finding, shrinking);
    const { sized: walked, keepsIgnored } = this.#last;
    const sized = this.#lastWalked;
    const setting = {
      setup: this.#setup,
      space: this.#space,
      newSystem: (other: SizedModel, keeps: boolean) => this.#newSystem(other, keeps, null),
      keepsIgnored,
      dropping: sized === walked ? undefined : walked,
    };
    shrinkToRoutes({ sized, system: this.#systems.get(sized)!, path }, setting, shrinking);
  }

  /** Reuses the memory of `old`, if that is given. */
  #newSystem({ model }: SizedModel, keepsIgnored: boolean, old: ModelSystem | null): ModelSystem {
    const { options } = this.#setup;
    keepMessages(model, keepsIgnored);
    if (old !== null) wipeMemory(old.engine.memory);
    const engineCount = this.#walked.length + this.#withFewerFaults.length + this.#keeping.size;
    const memory = old?.engine.memory ?? engineMemory(model, options, engineCount);
    return new ModelSystem(model, memory, { ...options, known: this.#batch.known, isOnlyWalked: true });
  }
}

/**
 * `walked` has the given model, and then the generous ones, starting with the given sizes. Only these sizes get the
 * single faults, because each further model starts with empty caches.
 */
function withFewerFaults(space: VariedModels, walked: readonly SizedModel[]): SizedModel[] {
  const faultless = walked.flatMap((sized) => withoutFaults(space, sized) ?? []);
  return [...faultless, ...withSingleFaults(space, walked.at(1) ?? walked[0])];
}

function hasFaults({ variables, unlimitedBudgets }: Model): boolean {
  return (
    variables.some(({ fault, limit }) => fault && limit > 0) || unlimitedBudgets.some(({ fault }) => fault)
  );
}

/** Returns the model of a list that has the same parameters, so that both share one engine. */
function sameIn(models: readonly SizedModel[], { parameters }: SizedModel): SizedModel | undefined {
  const names = Object.keys(parameters);
  return models.find((other) => names.every((name) => other.parameters[name] === parameters[name]));
}

/** Returns the parameters that differ between the models, with their values. */
function variedValues(models: readonly SizedModel[]): WalkScope["varied"] {
  // A standard fault that is off has no entry.
  const all = Object.keys(models[0].parameters).map(
    (name) => [name, [...new Set(models.map(({ parameters }) => parameters[name] ?? 0))]] as const,
  );
  return Object.fromEntries(all.filter(([, values]) => values.length > 1));
}

/** Reserves the memory for one of a worker's `engineCount` engines. */
export function engineMemory(model: Model, options: SearchOptions, engineCount: number): SharedMemory {
  const share = options.memoryBytesMax / (4 * options.workers * engineCount);
  return reserve(Math.max(ENGINE_BYTES.min, Math.min(ENGINE_BYTES.max, share)), 1, memoryNeeds(model));
}
