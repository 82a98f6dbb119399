/**
 * The reduced search (`--reduce`), as the program of one worker: search, audit, traces, outcomes. It stores boxes, which
 * are products of sets of local states. docs/internals/sets-of-states.md has the method and why it is sound.
 *
 * It checks no deadlock and no temporal property, and has no cross-check.
 *
 * Start here to read `src/reduce`, which has the searches of `--reduce`: by sets of states, by rounds and by paths. This folder
 * may not know options, reports, or the other attempts of a check.
 */

import { ObjectionError, objectionIn, withSpecError } from "../engine/objections/objection-error.ts";
import { STOP } from "../engine/stop.ts";
import { CONTROL } from "../engine/store/memory.ts";
import { obstaclesTo } from "../search/attempt/obstacles.ts";
import { AUDIT } from "../search/audit/control.ts";
import { noteMissingSenders, watchSenders } from "../search/audit/senders.ts";
import { initialStates } from "../search/bfs/initial-states.ts";
import { type Reporter, WorkerContext, type WorkerSetup } from "../search/context.ts";
import { nameOfFinding } from "../search/finding-names.ts";
import { methodOn } from "../search/methods/method-on-model.ts";
import { REDUCE } from "../search/methods/reduce-control.ts";
import { PHASE } from "../search/phase.ts";
import { leadsToRefusal } from "../search/plan/next-plan.ts";
import { isForAnyRounds, type Plan } from "../search/plan/plan.ts";
import type { Obstacles, PropertyResult } from "../search/result.ts";
import type { SearchData } from "../search/result-data.ts";
import type { WorkerProgram } from "../search/worker.ts";
import { EvaluationError, isImpurity, RuleError } from "../spec/errors.ts";
import { isTemporal, type RoundsDefinition } from "../spec/model/definitions.ts";
import type { Model } from "../spec/model/model.ts";
import { noInitialState } from "../spec/model/wording.ts";
import { EndlessGrowth } from "./advice/growth.ts";
import { Slowness } from "./advice/slowness.ts";
import { watchForPaths } from "./paths/turns.ts";
import { breaksRounds, OF_ROUNDS, unfitSteps, whyNotReduced } from "./reduce-off.ts";
import { TestsApart } from "./rounds/apart/tests-apart.ts";
import type { LagFacts } from "./rounds/compact/deposed.ts";
import { expectNoFalseIgnore, expectTestableIgnore } from "./rounds/compact/testable-ignore.ts";
import { expectFitStructure, wholeRefusal } from "./rounds/infer/refusal.ts";
import { withoutOutages } from "./rounds/outages.ts";
import { PropertyReads } from "./rounds/property-reads.ts";
import { type RelaxedRun, relaxedRunOf } from "./rounds/relaxed/relaxed-run.ts";
import { Remarks } from "./rounds/remarks.ts";
import type { Rounds, RoundsSetup } from "./rounds/rounds.ts";
import { type BoxSearch, searchBoxes } from "./sets/box-search.ts";
import { STATE_SLOTS, type Watchers } from "./sets/box-space.ts";
import { expectNoKeptMessages, expectNoLearning } from "./sets/checks/kept-messages.ts";
import { traceReporter, tracingProgram } from "./sets/traces.ts";

export class ReducedProgram {
  /** Null until the search has ended. */
  search: BoxSearch | null = null;
  readonly #plan: Plan;
  readonly #context: WorkerContext;
  readonly #unchecked: readonly PropertyResult[];
  /** The names of the properties that have a trace. */
  readonly #traced = new Set<string>();
  readonly #rounds: RoundsSetup | null;
  /** Null if the search is exact. */
  readonly #relaxed: RelaxedRun | null;
  /** The names of the properties whose failure, goal or premise has no real path. */
  readonly #unconfirmed = new Set<string>();
  readonly #apart: TestsApart;
  readonly #watchers: Watchers;
  #areRoundsTested = false;
  #tracing: WorkerProgram | null = null;

  constructor(model: Model, setup: WorkerSetup, reporter: Reporter) {
    const { options } = setup;
    const method = methodOn(model, options);
    this.#plan = { ...options.plan, method };
    const isUnlimited = isForAnyRounds(method);
    if (isUnlimited && model.driverHooks === null) expectFitStructure(model);
    const because = whyNotReduced(model, options);
    if (because !== null) throw new ObjectionError({ reason: "unfit-model", because });
    this.#relaxed = method === "relaxed" ? relaxedRunOf(model, options) : null;
    const relaxation = this.#relaxed?.relaxation ?? null;
    if (isUnlimited) expectTestableIgnore(model, options);
    expectNoLearning(model);
    const selected = model.checkedProperties(options.properties);
    const properties = selected.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
    this.#unchecked = selected
      .filter(({ kind }) => isTemporal(kind))
      .map(({ name, kind }) => ({ name, kind, verdict: "not-checked" }));
    const own = { ...options, properties, workers: 1, crossCheck: false };
    this.#context = new WorkerContext(model, { ...setup, options: own }, reporter);
    const { engine, control } = this.#context;
    const definition = method === "sets" ? null : (this.#relaxed?.definition ?? model.roundsDefinition);
    if (definition !== null && relaxation === null) expectBag(definition);
    const lagFacts: LagFacts | null = isUnlimited
      ? { hasDistinctDeposed: true, disregarded: new Set() }
      : null;
    this.#apart = new TestsApart(this.#context);
    const taker = method === "compact" ? this.#apart : null;
    this.#rounds = definition && { definition, remarks: new Remarks(engine), lagFacts, taker, relaxation };
    control[REDUCE.hasBegun] = 1;
    control[REDUCE.hasRounds] = Number(definition !== null);
    const watched = this.#plan.givenUp.rounds?.property === undefined ? definition : model.roundsDefinition;
    const growth = new EndlessGrowth(model, options, relaxation !== null);
    const slowness = new Slowness(engine, reporter.growing, growth);
    this.#watchers = {
      onSize:
        method === "sets" ? watchForPaths(this.#context, (advice) => slowness.noteUnfit(advice)) : () => {},
      growth,
      slowness,
      propertyReads: watched && new PropertyReads(engine, watched),
    };
  }

  run(): void {
    try {
      this.#run();
      this.#context.reporter.outcomes(this.#outcomes());
    } catch (error) {
      if (!isForAnyRounds(this.#plan.method)) throw this.#blamingRounds(error);
      expectNoFalseIgnore(error, this.#context.engine.model);
      const blamed = this.#blamingRounds(error);
      if (!(blamed instanceof ObjectionError)) throw blamed;
      const ending =
        blamed.objection.reason === "too-many-rounds" ? this.#watchers.growth.placed(blamed) : blamed;
      const whole = leadsToRefusal(this.#plan, ending.objection) ? this.#withAllObstacles(ending) : ending;
      throw isImpurity(error) ? withSpecError(whole.objection, error as Error) : whole;
    }
  }

  #withAllObstacles(error: ObjectionError): ObjectionError {
    const { engine, options } = this.#context;
    if ("bounded" in error.objection || "networks" in error.objection) return error;
    return wholeRefusal(error, engine.model, options.properties, this.#relaxed?.relaxation.rules.size === 0);
  }

  /** See `WorkerProgram.reportCauses`. */
  reportCauses(): void {
    this.#tracing?.reportCauses();
  }

  /** With rounds, the spec also gets records that no behaviour has. So only a search without them can blame the spec. */
  #blamingRounds(error: unknown): unknown {
    const isOfSpec = error instanceof RuleError || error instanceof EvaluationError;
    if (this.#rounds === null || !isOfSpec || error instanceof ObjectionError) return error;
    return breaksRounds(`the spec failed with them: ${error.message.split("\n", 1)[0]}`);
  }

  #run(): void {
    const { control } = this.#context;
    const search = this.#rounds === null ? this.#search() : this.#searchInRounds(this.#rounds);
    if (search.paths.size > 0 && control[CONTROL.interrupt] !== STOP.interrupt) this.#trace(search);
    if (this.#relaxed !== null) this.#confirm(this.#relaxed, search);
  }

  /** Throws if a finding without a real path leaves the check without a verdict. */
  #confirm(relaxed: RelaxedRun, search: BoxSearch): void {
    const { paths } = search;
    const context = this.#context;
    const { model, findings } = context.engine;
    // The search may have started again between a failure and its path.
    const failures = [...paths.keys(), ...findings.violations().map((one) => nameOfFinding(model, one))];
    const suspicions = failures.filter((name) => !this.#traced.has(name));
    const open = [...suspicions, ...(this.#areRoundsTested ? relaxed.unconfirmedGoals(context) : [])];
    for (const one of open) this.#unconfirmed.add(typeof one === "string" ? one : one.name);
    // A limit or an interrupt is reported as such.
    const hasStopped = context.control[CONTROL.interrupt] !== STOP.none;
    if (open.length > 0 && this.#traced.size === 0 && !hasStopped) throw relaxed.unconfirmed(open[0], search);
  }

  #searchInRounds({ remarks }: RoundsSetup): BoxSearch {
    const search = (): BoxSearch => (this.#relaxed ?? this.#apart).during(() => this.#search());
    return withoutOutages(this.#context.engine.model, () => remarks.during(search));
  }

  #search(): BoxSearch {
    const { specErrors, control, engine } = this.#context;
    const search = this.#searchBoxes();
    this.search = search;
    if (control[CONTROL.interrupt] === STOP.states && search.paths.size === 0)
      expectNoKeptMessages(engine.model);
    if (!specErrors.any) this.#audit(search);
    if (specErrors.first !== null) throw specErrors.first.error;
    return search;
  }

  /** The reads with which the audit has found a mistake can also break a condition of rounds. The mistake comes first. */
  #searchBoxes(): BoxSearch {
    try {
      return searchBoxes(this.#context, this.#begin(), this.#rounds, this.#watchers);
    } catch (error) {
      const isRefusal = this.#relaxed !== null && objectionIn(error, OF_ROUNDS) !== null;
      throw isRefusal ? (this.#context.specErrors.first?.error ?? error) : error;
    }
  }

  /** Returns the initial states. */
  #begin(): Int32Array[] {
    const { engine, control, audit } = this.#context;
    engine.begin(STATE_SLOTS);
    engine.refresh();
    control[CONTROL.depth] = -1;
    // The outcomes expect a level. It stays empty.
    control[CONTROL.levelCount] = 1;
    watchSenders(this.#context);
    const starts = initialStates(engine);
    audit.checkInitialStates(starts);
    if (starts.length === 0) throw noInitialState(engine.model);
    for (const start of starts) audit.noteInitialState(start);
    return starts;
  }

  /** Finishes the audit, and tests the rounds. The control words tell watch.ts how far the search is, as in audit/phases.ts. */
  #audit(search: BoxSearch): void {
    const { rounds, paths } = search;
    const context = this.#context;
    const { control } = context;
    noteMissingSenders(context);
    control[CONTROL.explored] = 1;
    control[CONTROL.stoppedBy] = control[CONTROL.interrupt];
    control[CONTROL.interrupt] = STOP.none;
    context.enter(PHASE.audit);
    if (this.#rounds === null) context.audit.finish();
    else this.#rounds.remarks.ofAudit(() => context.audit.finish());
    const hasSeenAll =
      control[CONTROL.stoppedBy] === STOP.none && (paths.size === 0 || context.options.keepGoing);
    if (rounds !== null && hasSeenAll && !context.specErrors.any)
      this.#areRoundsTested = this.#testRounds(rounds, search);
    context.enter(PHASE.end);
    if (control[AUDIT.unshown] !== 0 || (hasSeenAll && this.#hasUntestedRounds))
      control[CONTROL.stoppedBy] ||= control[CONTROL.interrupt];
    if (control[CONTROL.interrupt] !== STOP.interrupt) control[CONTROL.interrupt] = STOP.none;
  }

  /** Returns whether the rounds have passed their last tests. */
  #testRounds(rounds: Rounds, { store, paths }: BoxSearch): boolean {
    if (this.#relaxed?.mayLackSteps(this.#context)) return false;
    try {
      if (!rounds.finish(store, () => this.#context.mustStop)) return false;
      this.#relaxed?.noteOverspent(this.#context, this.#rounds!.remarks);
      return this.#apart.finish();
    } catch (error) {
      if (objectionIn(error, OF_ROUNDS) === null) throw error;
      // No other exact search covers any number of rounds, so the violations would be lost. Their traces need no test.
      if (rounds.renumbering !== null && paths.size > 0) return false;
      throw error;
    }
  }

  get #hasUntestedRounds(): boolean {
    return this.#rounds !== null && !this.#areRoundsTested;
  }

  #trace(search: BoxSearch): void {
    const { options, control } = this.#context;
    this.#tracing = tracingProgram(
      this.#context,
      search,
      traceReporter(this.#context.reporter, this.#traced),
    );
    this.#tracing?.run();
    if (this.#relaxed !== null) return;
    const untraced = [...search.paths.keys()].filter((name) => !this.#traced.has(name));
    if (untraced.length === 0 || (!options.keepGoing && this.#traced.size > 0)) return;
    const finding = `the failure of ${untraced[0]} could not be repeated`;
    if (this.#rounds !== null)
      throw breaksRounds(
        `${untraced[0]} fails only without the old messages or the fields that \`forget\` changes`,
      );
    // Without a complete audit, the spec may be impure or have a wrong `m.ignore`.
    if (options.audit === false || control[AUDIT.unshown] !== 0) throw unfitSteps(finding);
    throw new Error(`${finding} after the reduced search`);
  }

  #outcomes(): SearchData {
    const { resultData, audit } = this.#context;
    const outcomes = resultData.outcomes({ growing: "", storedBytes: 0, isOnDisk: false, ...audit.outcomes });
    const checked = outcomes.properties.map((one) => ({ ...one, verdict: this.#verdictOf(one) }));
    return {
      ...outcomes,
      properties: [...checked, ...this.#unchecked],
      // A level of boxes says nothing about the number of steps to a goal.
      reached: [],
      slowVariables: [],
      ...(this.#rounds !== null && { hasRounds: true }),
      ...(this.#relaxed !== null && { relaxed: this.#relaxed.outcome }),
      obstacles: this.#obstacles(),
    };
  }

  #obstacles(): Obstacles | undefined {
    const { engine, options } = this.#context;
    const first = this.#plan.givenUp.rounds?.property;
    if (first === undefined) return undefined;
    const names = [first, ...this.#watchers.propertyReads!.obstaclesAfterSearch()];
    return obstaclesTo("rounds", names, engine, options);
  }

  #verdictOf({ name, verdict }: PropertyResult): PropertyResult["verdict"] {
    // The guided search may have met the violation of another property first.
    if (this.#traced.has(name)) return "violated";
    if (this.#unconfirmed.has(name)) return "undecided";
    // Until the rounds are tested, only a trace shows that a state is reachable.
    return this.#hasUntestedRounds && verdict !== "not-checked" ? "undecided" : verdict;
  }
}

/** On another kind of network, a message of an old round may block or replace a later one. */
function expectBag({ network }: RoundsDefinition): void {
  if (network.network !== "bag")
    throw breaksRounds(`${network.name} is a ${network.network} network, and rounds need a bag`);
}
