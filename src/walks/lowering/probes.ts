/**
 * Looks for a known failure in a model with lower parameters: by a short exhaustive search, by changing a known
 * path, or by new walks. All run in the calling thread, without an audit, because they only choose the bounds of a printed command. Their limits count states
 * and steps, so every run gives the same result.
 */

import { CapacityError } from "../../engine/parts/capacity-error.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { stopTraits } from "../../engine/stop.ts";
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { SearchOptions } from "../../search/options.ts";
import { planFor } from "../../search/plan/plan.ts";
import { type AttemptSetup, searchHere } from "../../search/search-here.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { EvaluationError, RuleError, SpecError } from "../../spec/errors.ts";
import { engineMemory } from "../model-subject.ts";
import { keepMessages, ModelSystem } from "../model-system.ts";
import { Random } from "../random.ts";
import { Shrinker } from "../shrink.ts";
import { depthOfWalks } from "../subject.ts";
import type { VariedModels } from "../varied-models.ts";
import { Allowance, COST } from "./allowance.ts";
import {
  foundByWalks,
  type LoweringContext,
  type Reproduced,
  startableSystem,
  withLowestLimits,
} from "./along-path.ts";
import { pathOf, similarPath } from "./similar-paths.ts";

/** The limits of one search, of the walks on one model, and of the work that shrinks a failing walk. */
const STATES_MAX = 200_000;
const STEPS_MAX = 30_000;
const SHRINK_WORK_MAX = 50_000;

/** The walks end when their parts fill this share of the engine's table. */
const FILL_MAX = 0.6;

export interface ProbeSetup {
  readonly spec: Spec;
  readonly space: VariedModels;
  /** The failure to look for. */
  readonly violation: Violation;
  /** The options of the simulation. */
  readonly options: SearchOptions;
  readonly seed: number;
  /** The steps of the simulation's walks, which set the allowance. Without them, only the limits of each probe apply. */
  readonly walkSteps?: number;
}

/** "absent": the search was complete, and the model does not fail in this way. */
export type SearchAnswer = Violation | "absent" | "too large" | "unknown";

/** A way to the failure: the path of a walk, or the trace of a search. */
export type KnownWay = Reproduced | { readonly sized: SizedModel; readonly violation: Violation };

export class Probes {
  readonly allowance: Allowance;
  /** The result of the last probe that has found the failure; null if none has. */
  found: KnownWay | null = null;
  readonly #setup: ProbeSetup;
  readonly #options: SearchOptions;
  readonly #random: Random;
  /** The most recent way to the failure. */
  #known: KnownWay;

  constructor(setup: ProbeSetup) {
    const { options, violation, space, seed } = setup;
    const isDeclared = space.given.model.properties.some(({ name }) => name === violation.property);
    this.#setup = setup;
    this.allowance = new Allowance(setup.walkSteps ?? Number.POSITIVE_INFINITY);
    this.#known = { sized: space.given, violation };
    this.#random = new Random(seed, 0);
    this.#options = {
      plan: planFor("levels", { symmetry: options.plan.symmetry }),
      workers: 1,
      others: "together",
      deadlock: violation.kind === "deadlock",
      properties: isDeclared ? [violation.property] : [],
      statesMax: STATES_MAX,
      depthMax: options.depthMax,
      secondsMax: null,
      memoryBytesMax: options.memoryBytesMax,
      keepGoing: false,
      audit: false,
      crossCheck: false,
    };
  }

  search(sized: SizedModel): SearchAnswer {
    const answer = unlessSpecFails(() => this.#searched(sized)) ?? "unknown";
    if (typeof answer !== "string") this.#keep({ sized, violation: answer });
    return answer;
  }

  /** Returns the lowest model that allows a failing walk on `sized`; null if no walk fails. */
  walk(sized: SizedModel): SizedModel | null {
    const { space, violation } = this.#setup;
    if (violation.kind === "temporal") return null;
    const systems = "system" in this.#known ? [this.#known.system] : [];
    const lowering: LoweringContext = {
      systemOf: (other) => {
        systems.push(this.#systemOf(other));
        return systems.at(-1)!;
      },
      random: this.#random,
      depthMax: depthOfWalks(this.#options),
      mustStop: () => systems.some(({ engine }) => engine.parts.fill > FILL_MAX),
    };
    const stepCount = (): number => systems.reduce((sum, system) => sum + system.stepCount, 0);
    const metered = (
      cost: number,
      seek: (limited: LoweringContext) => Reproduced | null,
    ): Reproduced | null => {
      const before = stepCount();
      const until = before + this.allowance.countFor(cost);
      const found = seek({ ...lowering, mustStop: () => lowering.mustStop() || stepCount() > until });
      this.allowance.spend(stepCount() - before, cost);
      return found;
    };
    const failure = violation.failureName ?? violation.property;
    return unlessSpecFails(() => {
      const found =
        metered(COST.pathStep, (limited) => this.#similarIn(sized, limited)) ??
        metered(COST.walkStep, (limited) => foundByWalks(sized, failure, STEPS_MAX, limited));
      if (found === null) return null;
      const shrinker = new Shrinker(found.system, this.#random, lowering.mustStop, SHRINK_WORK_MAX);
      this.#keep(withLowestLimits({ ...found, path: shrinker.shrunk(found.path) }, space, lowering));
      return this.#known.sized;
    });
  }

  #keep(way: KnownWay): void {
    this.found = way;
    this.#known = way;
  }

  #similarIn(sized: SizedModel, lowering: LoweringContext): Reproduced | null {
    const known = this.#knownPath(lowering);
    const system = known && startableSystem(sized, lowering);
    const path = system && similarPath(known, system, lowering);
    return path && { sized, system, path };
  }

  #knownPath(lowering: LoweringContext): Reproduced | null {
    if ("path" in this.#known) return this.#known;
    const { sized, violation } = this.#known;
    const system = startableSystem(sized, lowering);
    const path = system && pathOf(system, violation);
    if (system === null || path === null) return null;
    this.#known = { sized, system, path };
    return this.#known;
  }

  #searched({ parameters }: SizedModel): SearchAnswer {
    const attempt = (): AttemptSetup => {
      const model = this.#setup.spec.instantiate(parameters);
      return { model, memory: engineMemory(model, this.#options, 1) };
    };
    const learns = this.#setup.spec.instantiate(parameters).learnedNetworks.size > 0;
    const cost = learns && this.#setup.violation.kind !== "temporal" ? COST.learningState : COST.state;
    const statesMax = Math.min(STATES_MAX, this.allowance.countFor(cost));
    const { violations, stop, queued, distinct } = searchHere(attempt, { ...this.#options, statesMax });
    this.allowance.spend(distinct, cost);
    const violation = violations.at(-1);
    const hasEnded = queued === 0 && stopTraits(stop).saw === "all";
    if (violation === undefined) return hasEnded ? "absent" : "too large";
    const { kind, property } = this.#setup.violation;
    return violation.kind === kind && violation.property === property ? violation : "unknown";
  }

  #systemOf({ parameters }: SizedModel): ModelSystem {
    const model = this.#setup.spec.instantiate(parameters);
    keepMessages(model, false);
    return new ModelSystem(model, engineMemory(model, this.#options, 1), { ...this.#options, known: [] });
  }
}

/** A spec may break a rule, or overfill a table, only with other parameters. These are then of no use for the command. */
function unlessSpecFails<Result>(work: () => Result): Result | null {
  try {
    return work();
  } catch (error) {
    if ([SpecError, RuleError, EvaluationError, CapacityError].some((type) => error instanceof type))
      return null;
    throw error;
  }
}
