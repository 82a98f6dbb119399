/**
 * Decides "no progress": a goal stays open in several long fair runs from one state. The runs cross the spec's bounds,
 * so their steps are no behaviour of the model, and a stall proves nothing. They depend only on the state.
 */

import type { ProgressObstacle } from "../../search/methods/simulation-result.ts";
import type { Ids } from "../model-steps.ts";
import type { WalkStep } from "../system.ts";
import type { FairInstances } from "./fair-instances.ts";
import { FairRun } from "./fair-run.ts";
import type { Goal, Goals, TracePoint } from "./goals.ts";
import type { SlowRunLimit } from "./pace.ts";
import { type RunStyle, refutingStyles, stallStyles } from "./run-styles.ts";

/** The sweeps of the long run from a state, and of each other run. */
export interface Patience {
  readonly long: number;
  readonly short: number;
}

export const SWEEPS = 100;

/** The patience of a report. */
export const PATIENT: Patience = { long: 1000, short: SWEEPS };

/** The beginnings of the same runs, for the shrinker. */
export const BRIEF: Patience = { long: 25, short: 25 };

/** A run ends early at these limits, and then counts only if it has had SWEEPS sweeps. Values can grow with each step. */
const STEPS_MAX = 20_000;
const WRITTEN_BYTES_MAX = 2 ** 22;

/** The cache of results is emptied at this size. */
const KNOWN_MAX = 5000;

/** The steps and the time that all fair runs of a caller may take. */
export interface StepMeter {
  steps: number;
  readonly mustStop: () => boolean;
  /** Without it, the runs continue however slow the spec becomes. */
  readonly pace?: SlowRunLimit;
}

export interface Stall {
  readonly goal: Goal;
  readonly end: TracePoint;
  /** The long run. */
  readonly run: StalledRun;
}

/** The end of runs that show no stall: they have met all goals, or cannot tell about those that are still `open`. */
export interface NoStall {
  readonly answer: "decided" | "stopped" | ProgressObstacle;
  readonly open: readonly Goal[];
}

export interface StalledRun {
  readonly answer: "stalled";
  readonly open: readonly Goal[];
  readonly sweeps: number;
  readonly isBeyond: boolean;
  /** The actions of the second half of the sweeps; none if the run ended because no fair action was enabled. */
  readonly actions: readonly string[];
}

export class Stalls {
  readonly #instances: FairInstances;
  readonly #goals: Goals;
  readonly #meter: StepMeter;
  readonly #known = new Map<string, StalledRun | NoStall>();

  constructor(instances: FairInstances, goals: Goals, meter: StepMeter) {
    this.#instances = instances;
    this.#goals = goals;
    this.#meter = meter;
  }

  /** Returns the long run if one of the goals `open` stays open in every run from `end`. */
  at(end: TracePoint, open: readonly Goal[], patience: Patience): StalledRun | NoStall {
    const key = [patience.long, end.ids, open.map(({ ordinal }) => ordinal)].join(" ");
    if (this.#known.size >= KNOWN_MAX) this.#known.clear();
    // The shrinker reaches the same states again and again. Walks do not use the cache, or their counts would depend on it.
    const known = patience === BRIEF ? this.#known.get(key) : undefined;
    const run = known === undefined ? this.#runs(end, open, patience) : known;
    this.#known.set(key, run);
    return run;
  }

  #runs(end: TracePoint, goals: readonly Goal[], patience: Patience): StalledRun | NoStall {
    const [long, ...short] = stallStyles(this.#instances);
    let open = goals;
    for (const style of short.reverse()) {
      const run = this.#run(end, open, style, patience.short);
      if (run.answer !== "stalled") return run;
      open = run.open;
    }
    // These runs only remove the goals that they meet. An obstacle in one of them hides no stall.
    for (const style of refutingStyles(this.#instances))
      open = this.#run(end, open, style, patience.short).open;
    if (open.length > 0 && this.#meter.mustStop()) return { answer: "stopped", open };
    // The long run is the most expensive, so it comes last.
    return this.#run(end, open, long, patience.long);
  }

  #run(from: TracePoint, goals: readonly Goal[], style: RunStyle, sweepsMax: number): StalledRun | NoStall {
    const run = new FairRun(this.#instances, from.ids, style, this.#meter.pace);
    const lastSweeps = new Map<string, number>();
    let [point, open, writtenBytes] = [from, goals, 0];
    let lastSweep = sweepsMax;
    const ended = (actions: string[]): StalledRun => ({
      answer: "stalled",
      open,
      sweeps: Math.min(run.sweeps, sweepsMax),
      isBeyond: run.stepsBeyond > 0,
      actions: actions.sort(),
    });
    if (open.length === 0) return { answer: "decided", open };
    for (const step of run.steps()) {
      if (step.threw) return { answer: "error", open };
      if (this.#meter.mustStop()) return { answer: "stopped", open };
      this.#meter.steps++;
      writtenBytes += this.#bytesWritten(point.ids, step);
      const next = run.pointAfter(this.#goals, { ...point, before: null }, step);
      if (next === null || next.thrower !== null) return { answer: run.obstacle ?? "error", open };
      point = next;
      open = open.filter(({ ordinal }) => point.since[ordinal] >= 0);
      if (open.length === 0) return { answer: "decided", open };
      // Budgets are finite, so a run within the bounds can wait until they are spent.
      if (style.staysWithin && step.spendsBudget) lastSweep = run.sweeps + sweepsMax;
      lastSweeps.set(step.choice.instance.words[0], run.sweeps);
      const isFull = point.index - from.index >= STEPS_MAX || writtenBytes >= WRITTEN_BYTES_MAX;
      if (isFull && run.sweeps < Math.min(SWEEPS, sweepsMax)) return { answer: "large", open };
      if (isFull || run.sweeps > lastSweep || run.isWorn(sweepsMax))
        return ended([...lastSweeps].filter(([, sweep]) => 2 * sweep > run.sweeps).map(([name]) => name));
    }
    return run.obstacle === null ? ended([]) : { answer: run.obstacle, open };
  }

  #bytesWritten(from: Ids, { to }: WalkStep<Ids>): number {
    const { parts } = this.#instances.system.engine;
    let count = 0;
    for (let slot = 0; slot < to.length; slot++)
      if (from[slot] !== to[slot]) count += parts.viewOf(parts.kindAt[slot], to[slot]).length;
    return count;
  }
}
