/** The loop of the reduced search: expands the stored boxes level by level, in one thread. */

import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import type { Objection } from "../../engine/objections/objection.ts";
import { objectionIn } from "../../engine/objections/objection-error.ts";
import type { Check } from "../../engine/properties/check.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, coverageOf, STATS, total } from "../../engine/store/memory.ts";
import { enabledIn } from "../../search/attempt/effort.ts";
import { refuseAllOutside } from "../../search/bfs/initial-states.ts";
import type { WorkerContext } from "../../search/context.ts";
import type { Effort } from "../../search/result.ts";
import { unfitSteps } from "../reduce-off.ts";
import { BoxQueue } from "../rounds/box-queue.ts";
import { hasInterchangeableNodes } from "../rounds/compact/box-renamings.ts";
import { ClosedUnion } from "../rounds/compact/closed-union.ts";
import { waypointsOf } from "../rounds/confirm/waypoints.ts";
import { LastingExpansion } from "../rounds/relaxed/lasting/lasting-expansion.ts";
import { LastingRetracer } from "../rounds/relaxed/lasting/lasting-retracer.ts";
import { expectShortSearch, mayGiveWay } from "../rounds/relaxed/long-search.ts";
import { expectNoPileUp } from "../rounds/relaxed/pile-up.ts";
import { StaleTests } from "../rounds/relaxed/stale-tests.ts";
import { Rounds, type RoundsSetup } from "../rounds/rounds.ts";
import { BoxSpace, type Watchers } from "./box-space.ts";
import { BoxStore, NO_BOX } from "./box-store.ts";
import { Components } from "./components.ts";
import { BoxExpansion, type Expanding, type StepSelection } from "./expansion.ts";
import type { Box } from "./local-sets.ts";
import { AssumptionChanged, Locality } from "./locality.ts";
import { StepRetracer } from "./retracer.ts";
import { type Retracer, type StateTrace, Witnesses } from "./witnesses.ts";

/** If this many boxes have had no local step, the ordinary search takes over, because it is faster for each state. */
const FRUITLESS_MAX = 5000;

/** By the name of a property, constraint or action: the path to its failure; null if that could not be rebuilt. */
export type FailureTraces = Map<string, StateTrace | null>;

const NEEDS_LASTING: Objection = {
  reason: "needs-lasting-messages",
  because: "the search cannot count the copies of a message",
};

/**
 * Searches from these initial states. Makes a new pass whenever it learns more about local steps or lagging nodes. Lasting
 * messages add behaviours, so the first pass that has them is reported as a new attempt.
 */
export function searchBoxes(
  context: WorkerContext,
  starts: readonly Int32Array[],
  rounds: RoundsSetup | null,
  watchers: Watchers,
): BoxSearch {
  const { engine } = context;
  const components = new Components(engine.model, rounds?.relaxation ? rounds.definition.network : null);
  const locality = new Locality(engine, components);
  const paths: FailureTraces = new Map();
  for (;;) {
    const space = new BoxSpace(engine, components, locality, starts[0], watchers);
    const search = new BoxSearch(context, space, rounds && new Rounds(space, rounds, starts), paths);
    const relaxation = rounds?.relaxation?.isLasting === false ? rounds.relaxation : null;
    try {
      search.run(starts);
      return search;
    } catch (error) {
      const largeClosure = relaxation && objectionIn(error, ["large-closure"]);
      if (largeClosure) {
        dismissSpecError();
        relaxation.rules.add("lasting-messages");
      } else if (!(error instanceof AssumptionChanged)) throw error;
      if (relaxation?.isLasting) context.reporter.beganAgain?.(largeClosure ?? NEEDS_LASTING);
      context.reporter.discarded?.(effortOfPass(context));
      context.stats.fill(0);
    }
  }
}

function effortOfPass({ engine: { memory, model } }: WorkerContext): Effort {
  const names = model.actions.map(({ name }) => name);
  return { states: 0, sets: total(memory, STATS.distinct), actions: enabledIn(coverageOf(memory, names)) };
}

function expansionFor(space: BoxSpace, rounds: Rounds | null): [Expanding, Retracer] {
  if (rounds?.relaxation?.isLasting) {
    const lasting = new LastingExpansion(space, rounds, rounds.start);
    return [lasting, new LastingRetracer(space, rounds, lasting)];
  }
  const expansion = new BoxExpansion(space, rounds);
  return [expansion, new StepRetracer(space, expansion)];
}

export class BoxSearch {
  readonly space: BoxSpace;
  /** Null if the steps are taken in any order. */
  readonly rounds: Rounds | null;
  readonly store: BoxStore;
  readonly paths: FailureTraces;
  readonly #context: WorkerContext;
  readonly #expansion: Expanding;
  /** Null unless the search is relaxed. */
  readonly #staleTests: StaleTests | null;
  readonly #witnesses: Witnesses;
  readonly #queue: BoxQueue;
  /** Null unless the search is compact, and its nodes are interchangeable. */
  readonly #union: ClosedUnion | null;
  /** The level of this pass. CONTROL.depth also counts those of earlier passes. */
  #level = -1;

  constructor(context: WorkerContext, space: BoxSpace, rounds: Rounds | null, paths: FailureTraces) {
    this.#context = context;
    this.space = space;
    this.rounds = rounds;
    this.paths = paths;
    this.store = new BoxStore(space);
    const renumbering = rounds?.renumbering ?? null;
    this.#queue = new BoxQueue(this.store, renumbering !== null);
    this.#union =
      renumbering !== null && hasInterchangeableNodes(space)
        ? new ClosedUnion(space, renumbering.closing)
        : null;
    const [expansion, retracer] = expansionFor(space, rounds);
    this.#expansion = expansion;
    this.#witnesses = new Witnesses(space, this.store, retracer, this.#union);
    this.#staleTests = rounds?.relaxation ? new StaleTests(rounds, () => context.mustStop) : null;
    if (rounds?.relaxation) rounds.relaxation.onClosing = (size) => this.#expectShort(size);
  }

  run(starts: readonly Int32Array[]): void {
    const { engine, stats } = this.#context;
    for (const start of starts) this.#begin(start);
    refuseAllOutside(engine, this.store.count);
    for (
      let level = this.#queue.takeLevel();
      level.boxes.length > 0 && !this.#mustEnd();
      level = this.#queue.takeLevel()
    ) {
      this.#beginLevel();
      for (const index of level.boxes) {
        if (this.#mustEnd()) break;
        if (!level.takesCompetingSteps) stats[STATS.expanded]++;
        if (this.store.retireIfDominated(index)) continue;
        if (level.takesCompetingSteps) this.#expand(index, "onlyCompeting");
        else this.#visit(index);
      }
    }
    if (!this.#context.mustStop && !this.#hasFinalFailure) {
      if (!this.#context.specErrors.any) this.#staleTests?.runLast(this.paths.size > 0);
      this.space.watchers.slowness.noteComplete();
    }
    engine.checkIgnoredSteps();
  }

  #begin(start: Int32Array): void {
    const { states } = this.#expansion;
    const box = this.space.outboxes.boxOf(start);
    states.checkInitial(box);
    const seeds = states.inside(box);
    this.#keepPaths(() => []);
    for (const seed of seeds) {
      this.#witnesses.starts.push(seed.slice());
      this.#add(seed, null, NO_BOX);
    }
  }

  #visit(index: number): void {
    const box = this.store.boxAt(index);
    if (this.rounds?.isClosed(box)) return this.#visitClosed(index, box);
    this.#expand(index, this.#queue.postponesCompetingSteps(index) ? "exceptCompeting" : "all");
    if (!this.#hasFinalFailure) this.rounds?.readers.lagging?.deposed.test(box);
  }

  #visitClosed(index: number, box: Box): void {
    const { stats } = this.#context;
    const widened = this.#union?.takeWidened(box) ?? null;
    if (widened === null) return this.#expand(index, "all");
    for (const wide of widened) {
      if (this.#hasFinalFailure) return;
      stats[STATS.generated]++;
      stats[STATS.distinct]++;
      stats[STATS.expanded]++;
      this.#expand(this.store.addWidened(wide), "ofFirstNode");
    }
  }

  #expand(index: number, steps: StepSelection): void {
    const box = this.store.boxAt(index);
    const seeds = this.#expansion.expand(box, null, steps);
    if (this.#expansion.hasOmittedCompetingStep) this.#queue.pushPostponed(index);
    this.#keepPaths((finding) => this.#witnesses.pathTo(finding, index));
    for (const seed of seeds) this.#add(seed, box, index);
  }

  #add(seed: Box, parent: Box | null, parentIndex: number): void {
    const { stats } = this.#context;
    this.#expansion.close(seed, parent);
    const index = this.store.count;
    const isClosed = this.rounds?.isClosed(seed) === true;
    if (!isClosed) this.store.add(seed, parentIndex, this.#union?.renamings ?? null);
    else if (!this.#union?.covers(seed)) this.store.add(seed, parentIndex, null);
    if (this.store.count > index) {
      this.#queue.push(index, isClosed);
      if (isClosed) this.#union?.add(seed);
    }
    stats[STATS.generated]++;
    stats[STATS.distinct] = this.store.count;
  }

  /** Keeps a path for each new failure. A relaxed search also keeps waypoints, for goals too. */
  #keepPaths(pathTo: (finding: string | Check) => StateTrace | null): void {
    const { findings } = this.#expansion;
    if (findings.size === 0) return;
    const { reporter, options } = this.#context;
    const goals = [...findings].filter((one) => typeof one !== "string" && this.#lacksWaypoints(one));
    const names = [...findings]
      .filter((one) => typeof one === "string")
      .filter((name) => !this.paths.has(name));
    for (const name of options.keepGoing ? names : names.slice(0, 1)) {
      // The user must not hear of a mere suspicion.
      if (!this.rounds?.relaxation) reporter.found?.([...this.paths.keys(), name]);
      this.paths.set(name, pathTo(name));
      this.#keepWaypoints(name, this.paths.get(name)!);
    }
    for (const goal of goals) this.#keepWaypoints(goal, pathTo(goal));
    findings.clear();
  }

  #keepWaypoints(finding: string | Check, path: StateTrace | null): void {
    if (!this.rounds?.relaxation) return;
    const { relaxation, renumbering } = this.rounds;
    relaxation.waypoints.set(finding, waypointsOf(path ?? [], renumbering!, relaxation.keptFields));
  }

  #lacksWaypoints(goal: Check): boolean {
    return this.rounds?.relaxation?.waypoints.has(goal) === false;
  }

  /** The audit chooses evaluations by level, and a decided check needs no more evaluations. */
  #beginLevel(): void {
    const { engine, control, audit } = this.#context;
    this.#level++;
    control[CONTROL.depth]++;
    audit.beginLevel();
    this.rounds?.readers.test();
    engine.checkIgnoredSteps();
    for (const check of engine.checks.all) {
      const mayFail = check.kind === "invariant" || check.kind === "step";
      const hasPath = mayFail ? this.paths.has(check.name) : !this.#lacksWaypoints(check);
      if (engine.findings.seenAt(check) !== null && hasPath) check.active = false;
    }
  }

  #expectShort(closureSize: number): void {
    const { options, mustStop } = this.#context;
    if (this.paths.size > 0 || mustStop || !this.rounds?.renumbering || !this.rounds.relaxation) return;
    if (!mayGiveWay(options)) return;
    expectShortSearch(options.plan, {
      boxes: this.store.count,
      localStates: this.space.sets.locals.count,
      deliveries: this.rounds.relaxation.deliveryCount,
      closureSize,
    });
  }

  get #hasFinalFailure(): boolean {
    return this.paths.size > 0 && !this.#context.options.keepGoing;
  }

  #mustEnd(): boolean {
    const { options, control, specErrors } = this.#context;
    if (specErrors.any || this.#hasFinalFailure) return true;
    this.space.watchers.onSize?.(this.store.count, this.#level);
    if (this.store.count >= FRUITLESS_MAX && !this.#expansion.hasLocalSteps && this.rounds === null)
      throw unfitSteps("no step has involved only one node");
    this.rounds?.taker?.expectNoFailure();
    const mayGiveWay =
      this.paths.size === 0 && options.plan.pileUp === "unseen" && options.expectedFailure === undefined;
    if (this.rounds !== null && (mayGiveWay || this.rounds.relaxation !== null))
      expectNoPileUp(this.rounds, this.space.changes.copiesMax, this.store.count);
    if (this.paths.size === 0) this.#staleTests?.runIfDue(this.store.count);
    this.space.watchers.growth.expectEnd(this.store.count, this.paths.size > 0);
    if (options.statesMax !== null && this.store.count >= options.statesMax)
      control[CONTROL.interrupt] ||= STOP.states;
    this.#expectShort(0);
    return this.#context.mustStop;
  }
}
