/**
 * Walks that look for outcomes which no trace has covered (outcomes.ts), in the manner of a coverage-guided fuzzer.
 *
 * Each walk repeats an earlier trace up to a step that covered something new. It then delays that step while others happen,
 * which makes a message stale. In each state, it prefers a step that covers something new.
 */
import type { Ids } from "../../../walks/model-steps.ts";
import { PlanFollower, type PlannedStep, type PlannedSteps, planOf } from "../../../walks/plan.ts";
import type { Random } from "../../../walks/random.ts";
import { drawSchedule, UniformSchedule } from "../../../walks/schedule.ts";
import { lastState, NO_NODE, type WalkStep, type WalkTrace } from "../../../walks/system.ts";
import type { Schedule } from "../../../walks/walk.ts";
import type { ItfEvents } from "./itf-events.ts";
import { OutcomeCoverage } from "./outcomes.ts";
import { concerns } from "./test-walk.ts";
import { hasFailed, type TestedSystem } from "./tested-system.ts";

/** A walk ends this many steps after its last new outcome. They let a mistake show in the fields that the test compares. */
const FURTHER_STEPS = 12;

/** The usual schedules deliver eagerly, so they rarely let many events pass a message. */
const UNIFORM_SHARE = 0.5;

/** A walk takes the delayed step if it has drawn it this often in a row. */
const DRAWS_MAX = 5;

/** Each kind of outcome keeps its latest origins, which are the rarest. */
const ORIGINS_MAX = 64;

/** The place of a step that covered something new. A plan stays valid when the engine is emptied. */
interface Origin {
  readonly start: number;
  /** The steps of the whole trace that change the state. */
  readonly plan: PlannedSteps;
  /** The number of these steps that came first. */
  readonly depth: number;
  readonly step: PlannedStep;
}

/** For each step of a path: its kind of outcome if it covered something new, and else null. */
type NewKinds = (number | null)[];

export class OutcomeWalks {
  readonly #outcomes: OutcomeCoverage;
  /** By the kind of outcome. */
  readonly #origins = new Map<number, Origin[]>();
  readonly #depthMax: number;

  constructor(events: ItfEvents, depthMax: number) {
    this.#outcomes = new OutcomeCoverage(events);
    this.#depthMax = depthMax;
  }

  /** Notes a passing path that becomes a trace. */
  note(system: TestedSystem, path: WalkTrace<Ids>): void {
    const kinds = path.steps.map((step, at) => this.#outcomes.note(system, stateAt(system, path, at), step));
    this.#addOrigins(system, path, kinds);
  }

  /** Returns a path that covers something new or has a failure, and else null. The path must become a trace. */
  walk(system: TestedSystem, random: Random): WalkTrace<Ids> | null {
    if (this.#origins.size === 0) return null;
    // Each kind of outcome gets an equal share of the walks, however rare it is.
    const { start, plan, depth, step } = random.pick(random.pick([...this.#origins.values()]));
    const empty = { start, steps: [], failure: null };
    const prefix = new PlanFollower(system, random).follow(empty, 0, plan.slice(0, depth));
    if (prefix.failure !== null) return prefix;
    const { path, kinds } = this.#continued(system, prefix, delaying(step, random), random);
    return path.failure !== null || this.#addOrigins(system, path, kinds) ? path : null;
  }

  #continued(
    system: TestedSystem,
    { start, steps: repeated }: WalkTrace<Ids>,
    schedule: Schedule,
    random: Random,
  ): { path: WalkTrace<Ids>; kinds: NewKinds } {
    const steps = [...repeated];
    const path = { start, steps, failure: null };
    const kinds: NewKinds = steps.map(() => null);
    let [depth, lastActor] = [steps.length, NO_NODE];
    for (let left = FURTHER_STEPS; left > 0 && depth < this.#depthMax; left--) {
      const state = lastState(system, path);
      const step = this.#newStep(system, state, lastActor, random) ?? schedule.next(system.walked, state);
      if (step === null) break;
      const checked = system.check(state, step);
      if (checked === "outside") continue;
      steps.push(step);
      if (checked !== "inside") return { path: { ...path, failure: checked.failure }, kinds };
      kinds.push(this.#outcomes.note(system, state, step));
      if (kinds.at(-1) !== null) left = FURTHER_STEPS;
      if (step.to !== state) [depth, lastActor] = [depth + 1, step.node];
    }
    return { path, kinds };
  }

  /** The last step has hardly changed the choices of other nodes, so this skips them. */
  #newStep(system: TestedSystem, state: Ids, lastActor: number, random: Random): WalkStep<Ids> | null {
    const choices = system.choices(state).filter((choice) => concerns(choice, lastActor));
    const isWanted = (step: WalkStep<Ids>): boolean =>
      hasFailed(step) ||
      (this.#outcomes.isNew(system, state, step) && system.check(state, step) !== "outside");
    for (const choice of random.shuffled(choices)) {
      const step = choice.instance.role === "fault" ? undefined : system.steps(state, choice).find(isWanted);
      if (step !== undefined) return step;
    }
    return null;
  }

  /** Returns whether the path has an origin. */
  #addOrigins(system: TestedSystem, path: WalkTrace<Ids>, kinds: NewKinds): boolean {
    if (kinds.every((kind) => kind === null)) return false;
    const plan: PlannedStep[] = [];
    for (const [at, step] of planOf(path.steps).entries()) {
      const kind = kinds[at];
      if (kind !== null) {
        const origins = this.#origins.getOrInsert(kind, []);
        if (origins.push({ start: path.start, plan, depth: plan.length, step }) > ORIGINS_MAX)
          origins.shift();
      }
      if (path.steps[at].to !== stateAt(system, path, at)) plan.push(step);
    }
    return true;
  }
}

/** Returns the state before the step with this index. */
function stateAt(system: TestedSystem, { start, steps }: WalkTrace<Ids>, at: number): Ids {
  return steps[at - 1]?.to ?? system.starts[start];
}

/** Returns a random schedule that avoids one step. */
function delaying({ instance, content }: PlannedStep, random: Random): Schedule {
  const schedule = random.chance(UNIFORM_SHARE) ? new UniformSchedule(random) : drawSchedule(random);
  return {
    next(system, state) {
      for (let count = 1; ; count++) {
        const step = schedule.next(system, state);
        const isDelayed =
          step?.choice.instance.ordinal === instance.ordinal && step.choice.content === content;
        if (!isDelayed || count === DRAWS_MAX) return step;
      }
    },
  };
}
