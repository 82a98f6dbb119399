/** Decides the temporal properties of a TypeScript spec and builds their lassos. phases.ts orders the work. */

import type { Engine } from "../../engine/engine.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import { endingOf, type LassoTrace } from "../../engine/step/lasso-check.ts";
import { stallOf } from "../../engine/step/stall.ts";
import { boundText } from "../../engine/step/step-text.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { CONTROL, STATS, total } from "../../engine/store/memory.ts";
import { BFS } from "../bfs/control.ts";
import { hasQuadrupled, rangeOf, takeRange } from "../bfs/levels.ts";
import { kindOf } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { TRACE } from "../trace/control.ts";
import { markedPath, type TraceContext, traceOf } from "../trace/counterexample.ts";
import { LIVENESS } from "./control.ts";
import { AT_END, Distances, STEP_COST } from "./distances.ts";
import { type Decision, FairSccCheck } from "./fair-scc-check.ts";
import { type FairSteps, fairSteps } from "./fair-steps.ts";
import { InDegrees } from "./in-degrees.ts";
import { lassoOf } from "./lasso.ts";
import { missingFairnessOf } from "./missing-fairness.ts";
import { LivenessNodes, type TemporalProperty } from "./nodes.ts";
import { Obligations } from "./obligations.ts";
import { stepsToBound, type WayToBound } from "./steps-to-bound.ts";
import { untilStopped } from "./stopping.ts";
import { Trimming } from "./trimming.ts";

/**
 * The first levels are checked when the search has stored this many states, and after each fourfold increase. A smaller
 * model is searched completely first, so that it gets a shortest lasso, and its safety violations take precedence.
 */
const EARLY_FROM = 1_000_000;

/** Such a check covers this share of the stored states. Together, they cover about a third of the final check at most. */
const EARLY_SHARE = 1 / 4;

export class TemporalSearch {
  readonly inDegrees: InDegrees;
  readonly trimming: Trimming;
  readonly obligations: Obligations;
  readonly #distances: Distances;
  readonly #engine: Engine;
  readonly #nodes: LivenessNodes;
  readonly #steps: FairSteps;
  /** Filled only in the worker of rank 0. */
  readonly #decisions = new Map<TemporalProperty, Decision>();

  constructor(engine: Engine) {
    const { model, memory, space, parts, checks } = engine;
    this.#engine = engine;
    this.#nodes = new LivenessNodes(model, checks, parts.names, memory);
    this.#steps = fairSteps(engine);
    this.#distances = new Distances(space, memory, this.#nodes);
    this.inDegrees = new InDegrees(space, memory, this.#nodes, model);
    this.trimming = new Trimming(space, memory, this.#nodes);
    this.obligations = new Obligations(space, memory, this.#nodes);
  }

  get isNeeded(): boolean {
    return this.#nodes.properties.length > 0;
  }

  /** Whether some property is an `eventually` or a `leadsTo`. */
  get hasObligations(): boolean {
    return this.#nodes.bitWords > 0;
  }

  /** Returns how many states of the first levels are to be checked before the last level is expanded; 0 for none. */
  statesDueEarly(options: SearchOptions): number {
    const { keepGoing, expectedFailure } = options;
    const { memory, findings } = this.#engine;
    if (!this.isNeeded || kindOf(options).name !== "levels" || !hasQuadrupled(memory, EARLY_FROM)) return 0;
    // With --continue, the search would go on whatever the check finds.
    if (keepGoing || findings.violations().length > 0) return 0;
    const isExpected = ({ check }: TemporalProperty): boolean =>
      check.name === (expectedFailure ?? check.name);
    if (!this.#nodes.properties.some(isExpected)) return 0;
    return Math.min(EARLY_SHARE * memory.control[BFS.storedBefore], this.statesAtLimit());
  }

  /** Returns how many states a partial check can cover, if their nodes may take `bytesMax`. */
  statesAtLimit(bytesMax = Number.POSITIVE_INFINITY): number {
    const { words, stride } = this.#nodes;
    const { memory, space } = this.#engine;
    // Workers leave some ids unused, and these need room too.
    const unusedCount = space.table.roots.idCount - total(memory, STATS.distinct);
    return Math.min(words.length / stride - unusedCount, bytesMax / (4 * stride));
  }

  propertyOf({ name }: Finding): TemporalProperty {
    return this.#nodes.properties.find(({ check }) => check.name === name)!;
  }

  /** Prepares the first pass and returns its phase. Runs in the serial section. */
  start(): PhaseId {
    const { words, stride } = this.#nodes;
    const { control, levels } = this.#engine.memory;
    const levelCount = control[LIVENESS.levelCount];
    const count = levelCount > 0 ? levels[2 * levelCount] : this.#engine.space.table.roots.idCount;
    if (count * stride > words.length) {
      // Return to the explore phase, which sees the capacity stop at the next barrier and ends the exploration.
      this.#engine.findings.noteCapacity("states");
      return PHASE.explore;
    }
    control[LIVENESS.stateEnd] = count;
    this.#engine.memory.marks.fill(0, 0, count);
    words.fill(0, 0, count * stride);
    const [first, end] = rangeOf(this.#engine.memory, 0, count);
    for (const property of this.#nodes.properties)
      if (property.kind === "eventually")
        for (let state = first; state < end; state++)
          for (const { ordinal } of property.check.instances)
            this.#nodes.setPending(property, state, ordinal);
    takeRange(this.#engine.memory, 0, count);
    return PHASE.count;
  }

  distancesTo(target: Finding): Distances {
    this.#distances.property = this.propertyOf(target);
    return this.#distances;
  }

  decide(): void {
    const sccCheck = new FairSccCheck(this.#engine, this.#nodes, this.#steps);
    const isPartial = this.#engine.memory.control[LIVENESS.levelCount] > 0;
    untilStopped(() => {
      for (const property of this.#nodes.properties) {
        const decision = isPartial ? sccCheck.violated(property) : sccCheck.decide(property);
        if (decision === null) continue;
        this.#decisions.set(property, decision);
        this.#engine.findings.noteDecision(property.check, decision.verdict, decision.refusedBy);
      }
    });
  }

  /** Clears all distances, and sets distance 0 on the nodes where the target's violation can last forever. */
  resetDistances(target: Finding): void {
    const property = this.propertyOf(target);
    const { ends, componentOf } = this.#decisions.get(property)!;
    const valueCount = property.check.instances.length;
    const { words } = this.#nodes;
    const count = this.#nodes.stateEnd;
    for (let state = 0; state < count; state++) {
      const at = this.#nodes.distanceAt(state, 0);
      words.fill(0, at, at + valueCount);
    }
    for (const nodes of [ends, componentOf.keys()])
      for (const node of nodes)
        words[this.#nodes.distanceAt(Math.floor(node / valueCount), node % valueCount)] = AT_END;
  }

  /**
   * Marks the states where the shortest violation begins, and stores their depth in TRACE.targetDepth. These are the
   * states that minimize depth + distance. If they lie at different depths, only those at the least depth are marked.
   */
  markBeginnings(target: Finding): void {
    const property = this.propertyOf(target);
    const { marks, control } = this.#engine.memory;
    const count = this.#engine.space.table.roots.idCount;
    marks.fill(0, 0, count);
    const ids = new Int32Array(this.#engine.space.from.length);
    let least = Number.POSITIVE_INFINITY;
    let chosen: number[] = [];
    let chosenDepth = 0;
    for (let depth = 0; depth < control[CONTROL.levelCount] && depth * STEP_COST <= least; depth++) {
      const [first, end] = rangeOf(this.#engine.memory, depth, count);
      for (let state = first; state < end && this.#nodes.covers(state); state++) {
        const distance = this.#distanceFrom(property, state, depth, ids);
        const length = distance + depth * STEP_COST;
        if (length > least || (length === least && depth > chosenDepth)) continue;
        if (length < least) {
          chosen = [];
          chosenDepth = depth;
          least = length;
        }
        chosen.push(state);
      }
    }
    for (const state of chosen) marks[state] = 1;
    control[TRACE.targetDepth] = chosenDepth;
  }

  /** Returns the least distance of any property instance whose violation can begin in `state`; Infinity if none can. */
  #distanceFrom(property: TemporalProperty, state: number, depth: number, ids: Int32Array): number {
    const { kind, check, trigger } = property;
    let least = Number.POSITIVE_INFINITY;
    if (!this.#engine.space.table.has(state) || (kind === "eventually" && depth > 0)) return least;
    for (const { ordinal } of check.instances) {
      const distance = this.#nodes.words[this.#nodes.distanceAt(state, ordinal)];
      if (distance === 0 || distance >= least) continue;
      if (trigger !== null) {
        this.#engine.space.table.load(state, ids);
        if (!this.#nodes.isTrue(trigger, trigger.instances[ordinal], ids)) continue;
      }
      least = distance;
    }
    return least;
  }

  /** See steps-to-bound.ts. */
  stepsToBound(name: string, context: TraceContext): WayToBound | null {
    const property = this.#nodes.properties.find(({ check }) => check.name === name)!;
    return stepsToBound(context, { nodes: this.#nodes, fairSteps: this.#steps, property });
  }

  violationOf(target: Finding, context: TraceContext): Violation {
    const property = this.propertyOf(target);
    const length = this.#engine.memory.control[TRACE.targetDepth];
    const path = markedPath({ ...target, levelDepth: length, length }, context);
    const decision = this.#decisions.get(property)!;
    const decided = { nodes: this.#nodes, fairSteps: this.#steps, property, decision };
    const { start, steps, loopTo, instance } = lassoOf(path, context, decided);
    const states = [start, ...steps.map(({ to }) => to)];
    const stepper = new Stepper(context.transitions.values.declared);
    const { trace, values } = traceOf(context, stepper, states, steps);
    const lasso: LassoTrace = {
      states: values,
      steps: steps.map((step) => ({
        instance: stepper.instances[step.instance.declared],
        argument: step.outcome.argument,
        fault: step.outcome.fault !== null,
      })),
      loopTo,
    };
    const declared = property.check.property!;
    return {
      kind: "temporal",
      property: declared.name,
      instance: boundText(instance.bound),
      message: "",
      trace,
      location: declared.location,
      ending: endingOf(stepper, declared, instance.bound, lasso),
      ...stallOf(stepper, { property: declared, bound: instance.bound }, values, loopTo),
      ...missingFairnessOf(stepper, declared),
    };
  }
}
