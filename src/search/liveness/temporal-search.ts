/**
 * Decides temporal properties after all states are stored, and finds the runs that break them.
 *
 *   count, trim   which states lie on cycles: mostly none, as each step of a protocol uses something up
 *   follow        where something was promised that has not happened yet
 *   judge         whether a fair run can stay there for ever
 *
 * and for each property that is broken, if its trace is wanted:
 *
 *   aim, near     how far it is from everywhere to where it stays broken
 *   begin         where the shortest way there begins to break it; the way to that state is marked as for any other finding
 *   show          the run, in real names
 *
 * Passes over states are made by all workers. What is left is small and is done by one, always the same, which remembers it.
 */

import type { PartStore } from "../../engine/parts/part-store.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { Finding, Findings } from "../../engine/properties/findings.ts";
import type { Pass, StateSpace } from "../../engine/state-space.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import type { Transitions } from "../../engine/transitions/transitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { endingOf, type LassoTrace } from "../../walk/lasso-check.ts";
import { boundText } from "../../walk/step-text.ts";
import { Stepper } from "../../walk/stepper.ts";
import type { Violation } from "../../walk/trace.ts";
import { rangeOf, takeLevel, takeRange } from "../bfs/levels.ts";
import { PHASE } from "../phase.ts";
import { markedPath, type TraceContext, traceOf } from "../trace/counterexample.ts";
import { AT_END, Distances, STEP_COST } from "./distances.ts";
import { type Decision, FairSccCheck } from "./fair-scc-check.ts";
import { FairSteps } from "./fair-steps.ts";
import { InDegrees } from "./in-degrees.ts";
import { LassoSearch } from "./lasso.ts";
import { Nodes, type TemporalProperty } from "./nodes.ts";
import { Obligations } from "./obligations.ts";
import { Trimming } from "./trimming.ts";

/** The worker that does what is not done by all. */
const JUDGE_RANK = 0;

export class TemporalSearch {
  readonly #model: Model;
  readonly #memory: SharedMemory;
  readonly #space: StateSpace;
  readonly #findings: Findings;
  readonly #nodes: Nodes;
  readonly #steps: FairSteps;
  readonly #judge: FairSccCheck;
  readonly #distances: Distances;
  readonly #passes: ReadonlyMap<number, Pass>;
  readonly #decisions = new Map<TemporalProperty, Decision>();

  constructor(
    model: Model,
    memory: SharedMemory,
    space: StateSpace,
    {
      parts,
      transitions,
      checks,
      findings,
    }: {
      readonly parts: PartStore;
      readonly transitions: Transitions;
      readonly checks: Checks;
      readonly findings: Findings;
    },
  ) {
    this.#model = model;
    this.#memory = memory;
    this.#space = space;
    this.#findings = findings;
    this.#nodes = new Nodes(model, checks, parts.names, memory);
    this.#steps = new FairSteps(model, parts, transitions, checks);
    this.#judge = new FairSccCheck(space, memory, this.#nodes, this.#steps, parts.names);
    this.#distances = new Distances(space, memory, this.#nodes);
    this.#passes = new Map<number, Pass>([
      [PHASE.count, new InDegrees(space, memory, this.#nodes, model)],
      [PHASE.trim, new Trimming(space, memory, this.#nodes)],
      [PHASE.follow, new Obligations(space, memory, this.#nodes)],
      [PHASE.distances, this.#distances],
    ]);
  }

  /** Whether there is anything to decide. */
  get isNeeded(): boolean {
    return this.#nodes.properties.length > 0;
  }

  /** The property that a finding is about. */
  #propertyOf({ name }: Finding): TemporalProperty {
    return this.#nodes.properties.find(({ check }) => check.name === name)!;
  }

  // --- serial ----------------------------------------------------------------------------------------

  /** After all states are stored. */
  start(): void {
    const { marks, control } = this.#memory;
    const { words, stride } = this.#nodes;
    const count = this.#space.table.roots.idCount;
    if (count * stride > words.length) return this.#findings.noteCapacity("states");
    marks.fill(0, 0, count);
    words.fill(0, 0, count * stride);
    const [first, end] = rangeOf(this.#memory, 0, count);
    for (const property of this.#nodes.properties)
      if (property.kind === "eventually")
        for (let state = first; state < end; state++)
          for (const { ordinal } of property.check.instances) this.#nodes.promise(property, state, ordinal);
    control[CONTROL.phase] = PHASE.count;
    takeRange(this.#memory, 0, count);
  }

  /** What follows a phase that is over: another one; null when all is decided, or shown. */
  next(phase: number, target: Finding | null): number | null {
    const count = this.#space.table.roots.idCount;
    const { control } = this.#memory;
    switch (phase) {
      case PHASE.count:
        takeRange(this.#memory, 0, count);
        return PHASE.trim;
      case PHASE.trim:
        if (this.#nodes.bitWords === 0) return PHASE.fairScc;
        takeRange(this.#memory, 0, count);
        return PHASE.follow;
      case PHASE.follow:
        return PHASE.fairScc;
      case PHASE.target:
        if (this.#propertyOf(target!).firstBit < 0) return PHASE.begin;
        control[CONTROL.gotNearer] = 0;
        takeLevel(this.#memory, control[CONTROL.levelCount] - 1, count);
        return PHASE.distances;
      case PHASE.distances: {
        const depth = control[CONTROL.depth];
        if (depth === 0 && control[CONTROL.gotNearer] === 0) return PHASE.begin;
        if (depth === 0) control[CONTROL.gotNearer] = 0;
        takeLevel(this.#memory, depth === 0 ? control[CONTROL.levelCount] - 1 : depth - 1, count);
        return PHASE.distances;
      }
      default:
        return null;
    }
  }

  // --- by all workers --------------------------------------------------------------------------------

  /** The pass over states of a phase; null for what one worker does. */
  passOf(phase: number, target: Finding | null): Pass | null {
    if (phase === PHASE.distances) this.#distances.property = this.#propertyOf(target!);
    return this.#passes.get(phase) ?? null;
  }

  // --- by one worker ---------------------------------------------------------------------------------

  /** Decides all properties. */
  judge(rank: number): void {
    if (rank !== JUDGE_RANK) return;
    for (const property of this.#nodes.properties) {
      const decision = this.#judge.decide(property);
      this.#decisions.set(property, decision);
      this.#findings.noteDecision(property.check, decision.verdict, decision.refusedBy);
    }
  }

  /** Notes where a broken property stays broken. */
  aim(rank: number, target: Finding): void {
    if (rank !== JUDGE_RANK) return;
    const property = this.#propertyOf(target);
    const { ends, componentOf } = this.#decisions.get(property)!;
    const valueCount = property.check.instances.length;
    const { words } = this.#nodes;
    const count = this.#space.table.roots.idCount;
    for (let state = 0; state < count; state++) {
      const at = this.#nodes.distanceAt(state, 0);
      words.fill(0, at, at + valueCount);
    }
    for (const nodes of [ends, componentOf.keys()])
      for (const node of nodes)
        words[this.#nodes.distanceAt(Math.floor(node / valueCount), node % valueCount)] = AT_END;
  }

  /**
   * Marks the states in which the shortest run that breaks a property begins to: the first of those from which it is not far.
   * Gives their depth.
   */
  begin(rank: number, target: Finding): void {
    if (rank !== JUDGE_RANK) return;
    const property = this.#propertyOf(target);
    const { marks, control } = this.#memory;
    const count = this.#space.table.roots.idCount;
    marks.fill(0, 0, count);
    const ids = new Int32Array(this.#model.slotCount);
    let least = Number.POSITIVE_INFINITY;
    let chosen: number[] = [];
    let chosenDepth = 0;
    for (let depth = 0; depth < control[CONTROL.levelCount] && depth * STEP_COST <= least; depth++) {
      const [first, end] = rangeOf(this.#memory, depth, count);
      for (let state = first; state < end; state++) {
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
    control[CONTROL.targetDepth] = chosenDepth;
  }

  /** How far a state is from where the property stays broken, if it can begin to be broken there. */
  #distanceFrom(property: TemporalProperty, state: number, depth: number, ids: Int32Array): number {
    const { kind, check, trigger } = property;
    let least = Number.POSITIVE_INFINITY;
    if (!this.#space.table.has(state) || (kind === "eventually" && depth > 0)) return least;
    for (const { ordinal } of check.instances) {
      const distance = this.#nodes.words[this.#nodes.distanceAt(state, ordinal)];
      if (distance === 0 || distance >= least) continue;
      if (trigger !== null) {
        this.#space.table.load(state, ids);
        if (!this.#nodes.isTrue(trigger, trigger.instances[ordinal], ids)) continue;
      }
      least = distance;
    }
    return least;
  }

  /** The run that breaks a property, as it is told; null in the other workers. */
  show(rank: number, target: Finding, context: TraceContext): Violation | null {
    if (rank !== JUDGE_RANK) return null;
    const property = this.#propertyOf(target);
    const length = this.#memory.control[CONTROL.targetDepth];
    const path = markedPath({ ...target, levelDepth: length, length }, context);
    const search = new LassoSearch(
      context,
      this.#nodes,
      this.#steps,
      property,
      this.#decisions.get(property)!,
    );
    const { start, steps, loopTo, instance } = search.find(path);
    const states = [start, ...steps.map(({ to }) => to)];
    const stepper = new Stepper(context.transitions.values.declared);
    const { trace, values } = traceOf(context, stepper, states, steps);
    const run: LassoTrace = {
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
      reads: [],
      location: declared.location,
      ending: endingOf(stepper, declared, instance.bound, run),
    };
  }
}
