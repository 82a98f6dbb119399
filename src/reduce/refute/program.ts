/**
 * The simulation that looks for a counterexample after a search for any number of rounds has had no verdict, as the program of
 * one worker. It takes only real steps of the unchanged model, and never says that a property holds.
 */
import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { type AboutSets, NOTHING_FOUND } from "../../engine/objections/objection.ts";
import { ObjectionError, objectionIn, withSpecError } from "../../engine/objections/objection-error.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { type Reporter, WorkerContext, type WorkerSetup } from "../../search/context.ts";
import { PHASE } from "../../search/phase.ts";
import type { Plan } from "../../search/plan/plan.ts";
import type { PropertyResult } from "../../search/result.ts";
import type { SearchData } from "../../search/result-data.ts";
import type { WorkerProgram } from "../../search/worker.ts";
import { SpecError, UnsupportedError } from "../../spec/errors.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Ids } from "../../walks/model-steps.ts";
import { keepMessages, type ModelSystem } from "../../walks/model-system.ts";
import type { WalkTrace } from "../../walks/system.ts";
import { STATE_SLOTS } from "../sets/box-space.ts";
import { goalsOf, guidedProgram, hashesAlong, systemFor, traceReporter } from "../sets/traces.ts";
import { BoundedPaths } from "./bounded-paths.ts";
import { failureOfFinder } from "./finder.ts";
import { failureOfLongWalks } from "./long-walks.ts";
import { RefutationMeter } from "./work-meter.ts";

/**
 * The bug finder's units of work; see work-meter.ts. A suspicion is the best sign of a mistake. A spec without rounds, or a
 * declaration such as a fifo network, is none.
 */
const WORK = { suspicion: 550_000, brokenCondition: 280_000, noSign: 100_000 };

/** A spec with fewer action instances gets less work, by the square of the ratio. Raft on three nodes has more. */
const FULL_INSTANCES = 40;
const WORK_MIN = 12_000;

/** The bug finder prefers short runs, so it is slow to reach a limit on a growing log. */
const WORK_OF_LONG_WALKS = 200_000;

/** The steps for each state of `--max-states`. The bug finder gets as many in `--simulate --vary`. */
const STEPS_PER_STATE = 40;

interface Search {
  readonly work: number;
  readonly failureIn: (system: ModelSystem, mustStop: () => boolean) => WalkTrace<Ids> | null;
}

export class RefutingProgram {
  readonly #plan: Plan;
  readonly #context: WorkerContext;
  readonly #selected: ReturnType<Model["checkedProperties"]>;
  /** The names of the failures that have a path, and the hashes of the states on these paths. */
  readonly #found = new Set<string>();
  readonly #guided = new Set<number>();
  /** The names of the failures that have a trace. */
  readonly #traced = new Set<string>();
  #stepsLeft: number;
  #tracing: WorkerProgram | null = null;

  constructor(model: Model, setup: WorkerSetup, reporter: Reporter) {
    const { options } = setup;
    this.#plan = options.plan;
    this.#stepsLeft = STEPS_PER_STATE * (options.statesMax ?? Number.POSITIVE_INFINITY);
    keepMessages(model, false);
    this.#selected = model.checkedProperties(options.properties);
    const properties = this.#selected.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
    const own = { ...options, properties, workers: 1, crossCheck: false };
    this.#context = new WorkerContext(model, { ...setup, options: own }, reporter);
  }

  /** Throws an objection unless it has reported a trace, or was asked to stop. */
  run(): void {
    const context = this.#context;
    const { engine, control, reporter } = context;
    engine.begin(STATE_SLOTS);
    engine.refresh();
    // The outcomes expect a level. It stays empty.
    control[CONTROL.levelCount] = 1;
    const specError = this.#searches()
      .map((search) => ignoringErrors(() => this.#collect(search)))
      .find(isMistake);
    // From here on, a limit lets the worker finish its traces.
    control[CONTROL.explored] = 1;
    if (this.#found.size > 0 && control[CONTROL.interrupt] !== STOP.interrupt)
      ignoringErrors(() => this.#trace());
    control[CONTROL.stoppedBy] = control[CONTROL.interrupt];
    if (this.#traced.size === 0 && control[CONTROL.stoppedBy] === STOP.none)
      throw specError ? withSpecError(NOTHING_FOUND, specError) : new ObjectionError(NOTHING_FOUND);
    context.enter(PHASE.end);
    reporter.outcomes(this.#outcomes());
  }

  /** See `WorkerProgram.reportCauses`. */
  reportCauses(): void {
    this.#tracing?.reportCauses();
  }

  #searches(): Search[] {
    const { objection } = this.#plan.postponed!;
    const { reason, bounded } = objection;
    const share = Math.min(1, this.#context.engine.transitions.instances.length / FULL_INSTANCES) ** 2;
    const finder = { work: Math.max(WORK_MIN, share * workAfter(objection)), failureIn: failureOfFinder };
    if (reason === "endless-growth")
      return [{ work: WORK_OF_LONG_WALKS, failureIn: failureOfLongWalks }, finder];
    if (reason !== "no-real-trace") return [finder];
    const paths = new BoundedPaths(this.#context, bounded?.rounds ?? 0);
    // The search by paths counts its own work.
    return [finder, { work: 0, failureIn: (system) => paths.failureIn(system) }];
  }

  /** Keeps the path to a failure. With `--continue`, the rest of the work goes to the other properties. */
  #collect({ work, failureIn }: Search): void {
    const context = this.#context;
    const meter = new RefutationMeter(work);
    const goals = goalsOf(context.engine);
    while (this.#found.size === 0 || context.options.keepGoing) {
      const system = systemFor(context, (name) => !goals.includes(name) && !this.#found.has(name));
      if (system.starts.length === 0) return;
      meter.watch(system);
      const path = failureIn(
        system,
        () => meter.isSpent || system.stepCount >= this.#stepsLeft || context.mustStop,
      );
      this.#stepsLeft -= system.stepCount;
      system.onStep = null;
      if (path === null) return;
      this.#found.add(path.failure!);
      for (const hash of hashesAlong(path, system, context)) this.#guided.add(hash);
    }
  }

  #trace(): void {
    const context = this.#context;
    this.#tracing = guidedProgram(context, this.#guided, traceReporter(context.reporter, this.#traced));
    this.#tracing.run();
  }

  #outcomes(): SearchData {
    const { resultData, audit } = this.#context;
    const outcomes = resultData.outcomes({ growing: "", storedBytes: 0, isOnDisk: false, ...audit.outcomes });
    const checked = outcomes.properties.map((one) => ({ ...one, verdict: this.#verdictOf(one) }));
    const temporal = this.#selected
      .filter(({ kind }) => isTemporal(kind))
      .map(({ name, kind }): PropertyResult => ({ name, kind, verdict: "not-checked" }));
    return {
      ...outcomes,
      properties: [...checked, ...temporal],
      actions: {},
      reached: [],
      slowVariables: [],
    };
  }

  #verdictOf({ name, verdict }: PropertyResult): PropertyResult["verdict"] {
    if (this.#traced.has(name)) return "violated";
    return verdict === "not-checked" ? verdict : "undecided";
  }
}

function workAfter({ reason, hasNoClock }: AboutSets): number {
  if (hasNoClock || reason === "unfit-model") return WORK.noSign;
  return reason === "no-real-trace" ? WORK.suspicion : WORK.brokenCondition;
}

/** A parameter that is "any" has the value Infinity. A correct spec may get an error about such a value, or about that word. */
const OF_NO_LIMIT = /\bInfinity\b|"any"/;

/** The steps of this search are real, so such an error shows that the spec is wrong with some finite bound too. */
function isMistake(error: Error | null): boolean {
  if (!(error instanceof SpecError) || OF_NO_LIMIT.test(error.message)) return false;
  return !(error instanceof ObjectionError || error instanceof UnsupportedError);
}

/**
 * Only a trace may replace the postponed objection. So an error of the spec, or a full table, only ends this work. Returns
 * that error, or null.
 */
function ignoringErrors(work: () => void): Error | null {
  try {
    work();
    return null;
  } catch (error) {
    const isExpected = error instanceof SpecError || error instanceof CapacityError;
    if (!isExpected || objectionIn(error, ["needs-messages"]) !== null) throw error;
    dismissSpecError();
    return error;
  }
}
