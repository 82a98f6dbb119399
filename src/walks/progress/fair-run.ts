/**
 * A fair run continues a path with fair actions only. It goes in sweeps, and each sweep gives every fair action instance a turn,
 * in random order.
 *
 * An event is a step that spends a budget or crosses a bound, such as a timeout. A run takes one event at a time, after
 * the other steps have settled. Otherwise every server would time out in every sweep, and no leader would last.
 */

import type { ProgressObstacle } from "../../search/methods/simulation-result.ts";
import type { Ids } from "../model-steps.ts";
import type { Random } from "../random.ts";
import type { ActionInstance, Choice, WalkStep } from "../system.ts";
import { BROKEN, beyondBounds } from "./beyond-bounds.ts";
import type { FairInstances } from "./fair-instances.ts";
import { type Goals, isSameState, type TracePoint } from "./goals.ts";
import type { SlowRunLimit } from "./pace.ts";
import type { RunStyle } from "./run-styles.ts";

/** An event follows about this many sweeps even if the other steps never settle, as with heartbeats. */
const EVENT_PERIOD = 8;

/** A link delivers up to this many messages of one type in a turn, so that its queue does not grow. */
const DELIVERIES_MAX = 8;

/**
 * Fair steps may make the state grow, so that each sweep is slower. The work of a run counts each evaluated choice with the
 * bytes that the state has gained. This much for each sweep ends a run, once it has taken enough events beyond the bounds.
 */
const WORN = { workPerSweep: 3000, events: 8 };

export class FairRun {
  /** The number of sweeps that have begun. */
  sweeps = 0;
  /** The number of steps since the run first crossed a bound, a budget or a constraint, including that step. */
  stepsBeyond = 0;
  /** Set if the run has ended because it cannot tell what the system would do beyond a bound. */
  obstacle: ProgressObstacle | null = null;
  readonly #instances: FairInstances;
  readonly #random: Random;
  /** The kinds of action instance whose steps are all events. */
  readonly #late: Set<number>;
  readonly #style: RunStyle;
  readonly #pace: SlowRunLimit | undefined;
  #ids: Ids;
  readonly #firstBytes: number;
  #gainedBytes = 0;
  #work = 0;
  #eventsBeyond = 0;
  #isBeyond = false;
  #isOutside = false;

  constructor(instances: FairInstances, ids: Ids, style: RunStyle, pace?: SlowRunLimit) {
    this.#instances = instances;
    this.#ids = ids;
    this.#firstBytes = this.#bytes();
    this.#random = style.random;
    this.#late = new Set(style.late);
    this.#style = style;
    this.#pace = pace;
    pace?.beginRun();
  }

  get isBlocked(): boolean {
    return this.obstacle !== null;
  }

  /** Whether the run has had the work of this many sweeps, although it may have had fewer. */
  isWorn(sweeps: number): boolean {
    return this.#eventsBeyond >= WORN.events && this.#work >= sweeps * WORN.workPerSweep;
  }

  #bytes(): number {
    const { parts } = this.#instances.system.engine;
    return this.#ids.reduce((sum, part, slot) => sum + parts.viewOf(parts.kindAt[slot], part).length, 0);
  }

  /** Yields the steps until no fair action is enabled. The caller must stop at a step that threw. */
  *steps(): Generator<WalkStep<Ids>> {
    const { slowsDown, isIrregular, staysWithin } = this.#style;
    let period = EVENT_PERIOD;
    let eventSweep = period;
    for (let hasMoved = true; hasMoved;) {
      this.sweeps++;
      hasMoved = false;
      for (const instance of this.#random.shuffled(this.#instances.all))
        for (const step of this.#late.has(instance.kind) ? [] : this.#turn(instance)) {
          hasMoved = true;
          yield step;
        }
      if (this.isBlocked) return;
      if (staysWithin || (hasMoved && this.sweeps < eventSweep)) continue;
      if (hasMoved && slowsDown) period *= 2;
      eventSweep = this.sweeps - (this.sweeps % period) + period;
      if (isIrregular) eventSweep += this.#random.below(EVENT_PERIOD);
      const event = this.#attempted(() => this.#event());
      if (this.isBlocked) return;
      if (event === null) continue;
      hasMoved = true;
      if (this.#isBeyond) {
        this.#eventsBeyond++;
        this.#gainedBytes = Math.max(0, this.#bytes() - this.#firstBytes);
      }
      yield this.#taken(event);
    }
  }

  /** Returns the point after the last step; null if a property fails to work there, beyond the bounds. */
  pointAfter(goals: Goals, before: TracePoint, step: WalkStep<Ids>): TracePoint | null {
    return this.#attempted(() => goals.after(before, step));
  }

  /** Beyond the bounds, a spec that fails or becomes slow blocks the run. The result is then null. */
  #attempted<Result>(evaluate: () => Result): Result | null {
    if (!this.#isBeyond) return evaluate();
    const pace = this.#pace;
    if (pace !== undefined && this.stepsBeyond > pace.stepsBeyondMax) return this.#block("slow");
    const guarded = (): Result | typeof BROKEN => beyondBounds(this.#instances.system.engine, evaluate);
    const result = pace === undefined ? guarded() : pace.timed(this.stepsBeyond, guarded);
    return result === BROKEN ? this.#block("error") : result;
  }

  #block(obstacle: ProgressObstacle): null {
    this.obstacle = obstacle;
    return null;
  }

  *#turn(instance: ActionInstance): Generator<WalkStep<Ids>> {
    for (let count = 0; count < (instance.role === "delivery" ? DELIVERIES_MAX : 1); count++) {
      const step = this.isBlocked ? null : this.#attempted(() => this.#ordinaryStep(instance));
      if (step === null) return;
      yield this.#taken(step);
      // A fixed number of deliveries could always lead back to the same state.
      if (this.#random.chance(1 / DELIVERIES_MAX)) return;
    }
  }

  #ordinaryStep(instance: ActionInstance): WalkStep<Ids> | null {
    for (const choice of this.#random.shuffled(this.#instances.system.choicesOf(this.#ids, instance))) {
      this.#work += this.#gainedBytes;
      const steps = this.#instances.steps(this.#ids, choice).filter((step) => this.#isOrdinary(step));
      if (steps.length > 0) return steps.find(({ threw }) => threw) ?? this.#random.pick(steps);
    }
    return null;
  }

  #isOrdinary({ choice, spendsBudget, to }: WalkStep<Ids>): boolean {
    if ((spendsBudget && !this.#style.staysWithin) || this.#late.has(choice.instance.kind)) return false;
    return this.#isOutside || this.#instances.isInside(to);
  }

  #event(): WalkStep<Ids> | null {
    for (const choice of this.#random.shuffled(this.#instances.choices(this.#ids))) {
      const event = this.#eventOf(choice);
      if (event !== null || this.isBlocked) return event;
    }
    return null;
  }

  #eventOf(choice: Choice): WalkStep<Ids> | null {
    this.#work += this.#gainedBytes;
    const within = this.#instances.steps(this.#ids, choice);
    const thrown = within.find(({ threw }) => threw);
    if (thrown !== undefined) return thrown;
    const lifted = this.#instances.liftedSteps(this.#ids, choice, this.stepsBeyond + 2);
    if (lifted === null) this.#block("error");
    const beyond = (lifted ?? []).filter((step) => !within.some(({ to }) => isSameState(to, step.to)));
    const events = [...within.filter((step) => !this.#isOrdinary(step)), ...beyond];
    if (events.length === 0) return null;
    const event = this.#random.pick(events);
    const leavesConstraints = !this.#isOutside && !this.#instances.isInside(event.to);
    // The constraints cannot mark events from here on, so the kind that has left them stays an event.
    if (leavesConstraints) this.#late.add(choice.instance.kind);
    this.#isOutside ||= leavesConstraints;
    this.#isBeyond ||= leavesConstraints || beyond.includes(event);
    return event;
  }

  #taken(step: WalkStep<Ids>): WalkStep<Ids> {
    this.#ids = step.to;
    if (this.#isBeyond) this.stepsBeyond++;
    return step;
  }
}
