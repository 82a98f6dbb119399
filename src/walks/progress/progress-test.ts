/**
 * Tests the temporal properties on a walk. The test looks for a fair loop or a dead end within the walk, and then in a
 * fair run from one of its states. A fair run that leaves a goal open may be a stall, which longer runs decide.
 *
 * The test needs all messages in the network, because dropping some changes which behaviours are fair.
 */
import { reducedNetworks } from "../../engine/ignore/ignore-off.ts";
import { stallName } from "../failure-names.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { Random } from "../random.ts";
import { NO_NODE, type WalkTrace } from "../system.ts";
import { addAnswer, type FairRunTally, type FairRunVerdict } from "./answers.ts";
import { FairInstances } from "./fair-instances.ts";
import { FairRun } from "./fair-run.ts";
import { type Goal, Goals, pointsAfter, type TracePoint } from "./goals.ts";
import { Lassos, type WalkLasso } from "./lassos.ts";
import { RunGoals } from "./run-goals.ts";
import { drawStyle } from "./run-styles.ts";
import {
  PATIENT,
  type Patience,
  type Stall,
  type StalledRun,
  Stalls,
  type StepMeter,
  SWEEPS,
} from "./stalls.ts";

/** The limit of a fair run that looks for a lasso. */
export const RUN_STEPS = 400;

/** A fair run has succeeded after this many sweeps without an open goal. */
const CALM_SWEEPS = 3;

/** Half of the fair runs follow up to this many unfair steps, which the walk did not take. */
const DISTURBANCES_MAX = 4;

/** `failure` is the name under which a simulation records the finding. */
export type ProgressFinding = { readonly failure: string } & (
  | ({ readonly kind: "lasso" } & WalkLasso)
  | ({ readonly kind: "stall" } & Stall)
  /** A temporal property or a fair action throws at `end`. */
  | { readonly kind: "error"; readonly end: TracePoint }
);

/** The result of testing a path or a fair run. */
interface Seen {
  readonly finding: ProgressFinding | null;
  /** The last point that is a state of the model. */
  readonly end: TracePoint;
}

interface Screened extends Seen {
  /** The goals that are open at `end`, and have stayed open for most of the run. */
  readonly overdue: readonly Goal[];
  /** By property. */
  readonly answers: Map<string, FairRunVerdict>;
}

export interface WalkTest {
  readonly finding: ProgressFinding | null;
  readonly answers: FairRunTally;
  /** Whether a goal was overdue, but the long runs showed no stall. */
  readonly isSlow: boolean;
  /** The properties with an overdue goal, if a limit of the simulation has ended the long runs. */
  readonly suspected: readonly string[];
}

export interface ProgressTestOptions {
  /** The names of the failures that are already reported. */
  readonly known: readonly string[];
  readonly meter: StepMeter;
  /** If set, only this property is tested. */
  readonly property?: string;
}

export class ProgressTest {
  readonly #system: ModelSystem;
  readonly #options: ProgressTestOptions;
  readonly #instances: FairInstances;
  readonly #goals: Goals;
  readonly #lassos: Lassos;
  readonly #stalls: Stalls;

  /** Returns null if the system has nothing to test, or drops messages. */
  static of(system: ModelSystem, options: ProgressTestOptions): ProgressTest | null {
    const { known, property } = options;
    const goals = new Goals(system, (name) => !known.includes(name) && name === (property ?? name));
    const isTestable = goals.all.length > 0 && reducedNetworks(system.engine.model).length === 0;
    return isTestable ? new ProgressTest(system, goals, options) : null;
  }

  private constructor(system: ModelSystem, goals: Goals, options: ProgressTestOptions) {
    this.#system = system;
    this.#options = options;
    this.#goals = goals;
    this.#instances = new FairInstances(system);
    this.#lassos = new Lassos(this.#instances, goals);
    this.#stalls = new Stalls(this.#instances, goals, options.meter);
  }

  /**
   * Tests a walk, and fair runs from random states of it. A run has at most `stepsMax` steps. No further run begins once
   * the runs together are as long as the walk.
   */
  afterWalk(path: WalkTrace<Ids>, random: Random, stepsMax: number): WalkTest {
    const answers: FairRunTally = new Map();
    const ended = (finding: ProgressFinding | null): WalkTest => {
      if (finding !== null && finding.kind !== "error")
        addAnswer(answers, finding.goal.check.name, "decided");
      return { finding, answers, isSlow: false, suspected: [] };
    };
    const walked = this.#along(path);
    if (walked.finding !== null) return ended(walked.finding);
    const { meter } = this.#options;
    const until = meter.steps + path.steps.length;
    for (const from of this.#beginnings(walked.end, random)) {
      if (meter.mustStop()) break;
      const disturbed = random.chance(0.5) ? this.#disturbed(from, random) : { finding: null, end: from };
      if (disturbed.finding !== null) return ended(disturbed.finding);
      const screened = this.#screen(disturbed.end, random, stepsMax);
      if (screened.finding !== null) return ended(screened.finding);
      const overdue = propertiesOf(screened.overdue);
      for (const [property, answer] of screened.answers)
        if (!overdue.includes(property)) addAnswer(answers, property, answer);
      if (overdue.length > 0) return this.#testOverdue(screened, answers);
      if (meter.steps >= until) break;
    }
    return ended(null);
  }

  /** Gives the overdue goals the long runs, and adds the answers for their properties. */
  #testOverdue({ end, overdue }: Screened, answers: FairRunTally): WalkTest {
    const run = this.#stalls.at(end, overdue, PATIENT);
    const open = propertiesOf(run.open);
    for (const property of propertiesOf(overdue))
      if (!open.includes(property)) addAnswer(answers, property, "decided");
    if (run.answer === "stalled") {
      // The finding names only the first property, so the others get no answer.
      addAnswer(answers, open[0], "decided");
      return { finding: stallOf(end, run), answers, isSlow: false, suspected: [] };
    }
    for (const property of open) addAnswer(answers, property, run.answer);
    return { finding: null, answers, isSlow: true, suspected: run.answer === "stopped" ? open : [] };
  }

  /** Returns the states of a walk in random order, but mostly those first that have an open goal. */
  #beginnings(end: TracePoint, random: Random): TracePoint[] {
    const points = random.shuffled(pointsAfter(-1, end));
    const rankOf = ({ since }: TracePoint): number => Number(since.some((index) => index >= 0));
    return random.chance(0.2) ? points : points.sort((a, b) => rankOf(b) - rankOf(a));
  }

  /** Adds a few unfair steps, mostly of the node that has just acted. Many liveness bugs need its answer to be lost. */
  #disturbed(from: TracePoint, random: Random): Seen {
    let end = from;
    for (let left = 1 + random.below(DISTURBANCES_MAX); left > 0; left--) {
      const step = this.#instances.unfairStep(end.ids, from.step?.node ?? NO_NODE, random);
      if (step === null) break;
      this.#options.meter.steps++;
      end = this.#goals.after(end, step);
      const finding = this.#foundAt(end) ?? named(this.#lassos.stoppingAt(end));
      if (finding !== null) return { finding, end };
    }
    return { finding: null, end };
  }

  /** Returns the first lasso or error of a path. */
  within(path: WalkTrace<Ids>): ProgressFinding | null {
    return this.#along(path).finding;
  }

  /**
   * Returns the first lasso or error of a path, or else of a fair run from its end. If `patience` is given, a stall
   * counts too. The result depends only on the path.
   */
  atEndOf(path: WalkTrace<Ids>, patience: Patience | null): ProgressFinding | null {
    const { finding, end } = this.#along(path);
    const found = finding ?? this.#screen(end, new Random(0, 0), RUN_STEPS / 4, false).finding;
    if (found !== null || patience === null) return found;
    const run = this.#stalls.at(end, this.#mayStall(this.#goals.openSince(end.index, end)), patience);
    return run.answer === "stalled" ? stallOf(end, run) : null;
  }

  #along({ start, steps }: WalkTrace<Ids>): Seen {
    let end = this.#goals.first(this.#system.starts[start]);
    let finding = this.#errorAt(end, end.thrower);
    for (const step of steps) {
      // A state with a fair step is no dead end.
      if (!this.#instances.isFair(step)) finding ??= named(this.#lassos.stoppingAt(end));
      if (finding !== null) break;
      end = this.#goals.after(end, step);
      finding = this.#foundAt(end);
    }
    return { finding: finding ?? named(this.#lassos.stoppingAt(end)), end };
  }

  #screen(from: TracePoint, random: Random, stepsMax: number, seeksStall = true): Screened {
    const { meter } = this.#options;
    const run = new FairRun(this.#instances, from.ids, drawStyle(this.#instances, random), meter.pace);
    const goals = new RunGoals(this.#goals.all, from);
    let [end, point, lastOpenSweep] = [from, from, 0];
    const ended = (finding: ProgressFinding | null, cutBy: FairRunVerdict | null = null): Screened => {
      return { finding, end, overdue: [], answers: goals.answers(cutBy) };
    };
    const isCut = (): boolean =>
      point.index - from.index >= stepsMax || run.isWorn((SWEEPS * stepsMax) / RUN_STEPS);
    for (const step of run.steps()) {
      meter.steps++;
      const isReal = run.stepsBeyond === 0;
      if (step.threw)
        return ended(isReal ? this.#errorAt(end, step.choice.instance.words[0]) : null, "error");
      if (meter.mustStop() || (!isReal && !seeksStall)) return ended(null, "stopped");
      const next = run.pointAfter(this.#goals, point, step);
      if (next === null) return ended(null, run.obstacle);
      point = next;
      if (isReal) end = point;
      const finding = isReal ? this.#foundAt(point) : null;
      if (finding !== null || point.thrower !== null) return ended(finding, "error");
      goals.advance(point);
      if (point.since.some((index) => index >= 0)) lastOpenSweep = run.sweeps;
      if (run.sweeps > lastOpenSweep + CALM_SWEEPS) return ended(null);
      if (isCut()) break;
    }
    const finding = end === point ? named(this.#lassos.stoppingAt(end)) : null;
    if (finding !== null || run.isBlocked) return ended(finding, run.obstacle);
    const dueBy = Math.min(end.index, isCut() ? (from.index + point.index) / 2 : end.index);
    return { ...ended(null), overdue: this.#mayStall(this.#goals.openSince(dueBy, point)) };
  }

  #mayStall(goals: readonly Goal[]): Goal[] {
    return goals.filter(({ check }) => !this.#options.known.includes(stallName(check.name)));
  }

  #foundAt(point: TracePoint): ProgressFinding | null {
    return point.thrower === null
      ? named(this.#lassos.loopingAt(point))
      : this.#errorAt(point, point.thrower);
  }

  #errorAt(end: TracePoint, failure: string | null): ProgressFinding | null {
    return failure === null || this.#options.known.includes(failure) ? null : { kind: "error", failure, end };
  }
}

function propertiesOf(goals: readonly Goal[]): string[] {
  return [...new Set(goals.map(({ check }) => check.name))];
}

function stallOf(end: TracePoint, run: StalledRun): ProgressFinding {
  const [goal] = run.open;
  return { kind: "stall", failure: stallName(goal.check.name), goal, end, run };
}

function named(lasso: WalkLasso | null): ProgressFinding | null {
  return lasso && { kind: "lasso", failure: lasso.goal.check.name, ...lasso };
}

/** Returns the path that shows a finding. `start`: the index of its initial state. */
export function pathOf(start: number, { end, failure }: ProgressFinding): WalkTrace<Ids> {
  return { start, steps: pointsAfter(0, end).map(({ step }) => step!), failure };
}
