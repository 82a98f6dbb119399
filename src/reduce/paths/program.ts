/**
 * The method "paths" of `--reduce`, as the programs of its workers. It stores no global state. It splits the behaviours into
 * cases by their budgeted steps, builds a graph for each node, and asks a SAT solver for one path per node on which every received
 * message is sent. docs/internals/paths.md has the method, and the lemmas that make a pass a proof.
 *
 * It checks no deadlock and no temporal property. It gives the result of an exact search, or throws an objection.
 */

import { assert } from "../../base/assert.ts";
import { ObjectionError } from "../../engine/objections/objection-error.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import { type Reporter, WorkerContext, type WorkerSetup } from "../../search/context.ts";
import { CaseBoard } from "../../search/methods/case-board.ts";
import { REDUCE } from "../../search/methods/reduce-control.ts";
import { PHASE } from "../../search/phase.ts";
import type { PropertyResult } from "../../search/result.ts";
import type { SearchData } from "../../search/result-data.ts";
import type { WorkerProgram } from "../../search/worker.ts";
import { holdingObservations, type Observation, observe } from "../../spec/doubts.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { engineMemory } from "../../walks/model-subject.ts";
import { keepMessages } from "../../walks/model-system.ts";
import { guidedProgram, hashesAlong, systemFor, traceReporter } from "../sets/traces.ts";
import { whyNoPaths } from "./accepted.ts";
import type { FoundViolation, UnsolvedCase } from "./cases/case.ts";
import { obstacleIn } from "./cases/case-solver.ts";
import { pathOf } from "./confirm/real-model.ts";
import {
  enterFindings,
  undecidedIdleAction,
  undecidedStepProperty,
  undecidedTransport,
  warningsOf,
  whyNeverOf,
} from "./findings.ts";
import { adviceOn, PathsStopped } from "./obstacles.ts";
import { expectErasable, whyNotErasable, withoutOutages } from "./outages.ts";
import { PathsSearch } from "./search.ts";

export interface PathsSetup extends WorkerSetup {
  /** The memory of a CaseBoard. */
  readonly board: SharedArrayBuffer;
}

export class PathsProgram {
  readonly #context: WorkerContext;
  /** The control words that the main thread writes. Only the first worker's engine uses them. */
  readonly #control: Int32Array;
  readonly #board: CaseBoard;
  readonly #isFirst: boolean;
  readonly #unchecked: readonly PropertyResult[];
  readonly #traced = new Set<string>();
  #search: PathsSearch | null = null;
  #tracing: WorkerProgram | null = null;

  constructor(model: Model, { memory, options, worker, board }: PathsSetup, reporter: Reporter) {
    keepMessages(model, false);
    const selected = model.checkedProperties(options.properties);
    const properties = selected.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
    this.#unchecked = selected
      .filter(({ kind }) => isTemporal(kind))
      .map(({ name, kind }) => ({ name, kind, verdict: "not-checked" }));
    this.#control = memory.control;
    this.#board = new CaseBoard(board);
    this.#isFirst = worker === 0;
    // Each worker has an engine of its own, so none waits for another while a table grows.
    const own = { ...options, properties, workers: 1, crossCheck: false };
    const ownMemory = this.#isFirst ? memory : engineMemory(model, own, 1);
    this.#context = new WorkerContext(model, { memory: ownMemory, options: own, worker: 0 }, reporter);
  }

  /** An attempt that ends with an objection leaves no doubt, because its evaluations may be impossible. */
  run(): void {
    const held = new Map<string, Observation>();
    const holder = { known: new Set<string>(), hold: (key: string, one: Observation) => held.set(key, one) };
    holdingObservations(holder, () => withoutOutages(this.#context.engine.model, () => this.#searchCases()));
    if (this.#isFirst) this.#conclude();
    if (this.#isFirst || this.#isDecided) for (const [key, one] of held) observe(key, one);
  }

  get #isDecided(): boolean {
    const search = this.#search;
    return typeof search?.worklist.ending === "string" && this.#whyUndecided(search) === null;
  }

  /** See `WorkerProgram.reportCauses`. */
  reportCauses(): void {
    this.#tracing?.reportCauses();
  }

  #searchCases(): void {
    const { engine, options, control } = this.#context;
    control[REDUCE.hasBegun] = 1;
    // The outcomes expect a level. It stays empty.
    control[CONTROL.levelCount] = 1;
    try {
      const unfit = whyNoPaths(engine.model, options.properties);
      if (unfit !== null) throw unfit;
      const search = new PathsSearch(this.#context, this.#board, () => this.#mustStop());
      this.#search = search;
      search.run(() => this.#showProgress(search));
      if (typeof search.worklist.ending === "string") search.solver.subject.evaluator.finishAudit();
      expectErasable(engine.model);
    } catch (error) {
      if (!(error instanceof PathsStopped)) throw this.#objection(obstacleIn(error, engine.model));
    }
  }

  /** The first worker reports the results. So it completes its set-up, even if the others have solved all cases by then. */
  #mustStop(): boolean {
    if (this.#control[CONTROL.interrupt] !== STOP.none) return true;
    return this.#board.isClosed && !(this.#isFirst && this.#search === null);
  }

  /** The counters of states count cases. */
  #showProgress({ worklist }: PathsSearch): void {
    const { stats, engine } = this.#context;
    stats[STATS.generated] = stats[STATS.distinct] = worklist.caseCount;
    stats[STATS.expanded] = worklist.solved.length;
    const hasClaim = worklist.violations.length === 0 && whyNotErasable(engine.model) === null;
    if (this.#isFirst && hasClaim) this.#control[REDUCE.spendCount] = worklist.completeSpends + 1;
  }

  /** An objection reports no violation, so a search that has found one must claim nothing. */
  #objection({
    because,
    advice = adviceOn(because),
    isFinal,
    isLimit,
    isOfSymmetry,
  }: UnsolvedCase): ObjectionError {
    // `arrange` gives only one order of the ids. A search without symmetry would not test that this order stands for all.
    if (isOfSymmetry && this.#context.engine.model.arrangedSets.size === 0)
      return new ObjectionError({ reason: "asymmetric-instance", because });
    const search = this.#search;
    const hasClaim = (!isFinal || isLimit) && search?.worklist.violations.length === 0;
    const progress = search && {
      solved: isFinal ? [] : search.worklist.solved,
      counts: { ...search.counts, ...(!hasClaim && { completeSpends: -1 }) },
    };
    return new ObjectionError(
      isFinal
        ? { reason: "unfit-paths", because, progress, advice }
        : { reason: "long-paths", because, progress },
    );
  }

  /** Builds the traces, and reports the outcomes. */
  #conclude(): void {
    const { control, reporter } = this.#context;
    const search = this.#search;
    const ending = search?.worklist.ending ?? null;
    // A limit may have stopped another worker just before the last result. A pass would then lack its doubts and its audit.
    const stop = ending === null || ending === "complete" ? control[CONTROL.interrupt] : STOP.none;
    assert(ending !== null || stop !== STOP.none, "a search without an ending was stopped");
    // The search of sets may need less memory.
    if (stop === STOP.memory)
      throw this.#objection({ because: "it reached --max-memory", isFinal: true, isLimit: true });
    const because = search && this.#whyUndecided(search);
    if (because) throw this.#objection({ because, isFinal: true });
    if (ending !== null && typeof ending === "object") throw this.#objection(ending);
    // From here on, a limit lets the worker finish its traces. A slower worker would miss the request to stop.
    this.#board.close();
    control[CONTROL.explored] = 1;
    control[CONTROL.stoppedBy] = stop;
    if (control[CONTROL.interrupt] !== STOP.interrupt) control[CONTROL.interrupt] = STOP.none;
    this.#context.enter(PHASE.end);
    if (search !== null) enterFindings(this.#context, search);
    if (search !== null && control[CONTROL.interrupt] !== STOP.interrupt)
      this.#trace(search.worklist.violations);
    reporter.outcomes(this.#outcomes());
  }

  #whyUndecided(search: PathsSearch): string | null {
    const { ending, violations } = search.worklist;
    const { expectedFailure } = this.#context.options;
    // The search of sets may meet the expected failure first.
    if (ending === "violated" && expectedFailure !== undefined && violations[0].name !== expectedFailure)
      return `it has found a failure of ${violations[0].name}, and not of ${expectedFailure}`;
    if (ending !== "complete") return null;
    const action = undecidedTransport(search) ?? undecidedIdleAction(search);
    if (action !== null) return `no walk has shown ${action}`;
    const property = undecidedStepProperty(search);
    return property && `no walk has shown a change to which ${property} applies`;
  }

  /** Replays and shrinks each route. A guided search then finds the violations again, and reports them as any search does. */
  #trace(violations: readonly FoundViolation[]): void {
    const context = this.#context;
    if (violations.length === 0) return;
    context.reporter.found?.(violations.map(({ name }) => name));
    const guided = violations.flatMap(({ name, start, route }) => {
      const system = systemFor(context, (other) => other === name);
      return hashesAlong(pathOf(system, start, route), system, context);
    });
    this.#tracing = guidedProgram(context, new Set(guided), traceReporter(context.reporter, this.#traced));
    this.#tracing.run();
    const untraced = violations.find(({ name }) => !this.#traced.has(name));
    if (untraced !== undefined && (context.options.keepGoing || this.#traced.size === 0) && !context.mustStop)
      throw this.#objection({
        because: `the failure of ${untraced.name} could not be repeated`,
        isFinal: true,
      });
  }

  #outcomes(): SearchData {
    const { resultData, audit } = this.#context;
    const search = this.#search;
    const outcomes = resultData.outcomes({ growing: "", storedBytes: 0, isOnDisk: false, ...audit.outcomes });
    // The guided search may have met the violation of another property first.
    const checked = outcomes.properties.map((one) =>
      this.#traced.has(one.name) ? { ...one, verdict: "violated" as const } : one,
    );
    return {
      ...outcomes,
      properties: [...checked, ...this.#unchecked],
      reached: [],
      slowVariables: [],
      specWarnings: search === null ? [] : warningsOf(search),
      ...(search !== null && { paths: search.counts, whyNever: whyNeverOf(search, outcomes.whyNever) }),
    };
  }
}
