/**
 * Shrinks a failing path: fewer steps, then fewer faults, then fewer nodes that act. The result need not be shortest.
 *
 * Deleting steps (Zeller, Hildebrandt, TSE 2002) soon reaches a path from which no step can be deleted, but which still
 * takes a detour. So the shrinker also changes the path at random, and deletes steps from each path that still fails.
 * Its limits count steps and not time, so every run gives the same result.
 */
import { PlanFollower, type PlannedSteps, planOf } from "./plan.ts";
import type { Random } from "./random.ts";
import { MixedSchedule } from "./schedule.ts";
import type { System, WalkStep, WalkTrace } from "./system.ts";
import { walk } from "./walk.ts";

/** The shrinker ends after this much work without progress, for each step of its best path; see `PlanFollower.work`. */
const PATIENCE_PER_STEP = 1500;
const WORK_MAX = 400_000;

/** A path may be this much longer than the best path, and still be the base of further paths. */
const SLACK_STEPS = 2;

/** A path that no longer fails is continued by a walk of this many steps. */
const COMPLETION_STEPS = 12;

export class Shrinker<State> {
  readonly #system: System<State>;
  readonly #random: Random;
  readonly #follower: PlanFollower<State>;
  readonly #mustStop: () => boolean;

  constructor(system: System<State>, random: Random, mustStop: () => boolean, workMax = WORK_MAX) {
    this.#system = system;
    this.#random = random;
    this.#follower = new PlanFollower(system, random);
    this.#mustStop = () => this.#follower.work > workMax || mustStop();
  }

  shrunk(path: WalkTrace<State>): WalkTrace<State> {
    const follower = this.#follower;
    let best = this.#withoutBlocks(this.#withoutGroups(path), path.steps.length >> 2);
    let base = best;
    let improvedAt = follower.work;
    while (follower.work++ - improvedAt < PATIENCE_PER_STEP * best.steps.length && !this.#mustStop()) {
      const sized = this.changed(base);
      if (sized.failure !== path.failure) continue;
      const smaller = this.#withoutBlocks(sized, 1);
      if (smaller.steps.length <= best.steps.length + SLACK_STEPS) base = smaller;
      if (compareSizes(smaller, best) >= 0) continue;
      best = smaller;
      improvedAt = follower.work;
    }
    return best;
  }

  /** Returns a path that differs from this one at random. It need not fail. */
  changed(path: WalkTrace<State>): WalkTrace<State> {
    return this.#completed(this.#sizedModelOf(path));
  }

  /** Tries to delete all steps of each kind, and all steps of each node. */
  #withoutGroups(path: WalkTrace<State>): WalkTrace<State> {
    let best = path;
    for (const groupOf of [
      (step: WalkStep<State>) => step.choice.instance.kind,
      (step: WalkStep<State>) => step.node,
    ])
      for (const group of new Set(best.steps.map(groupOf))) {
        if (this.#mustStop()) return best;
        const tried = this.#follower.follow(
          best,
          0,
          planOf(best.steps.filter((step) => groupOf(step) !== group)),
        );
        if (tried.failure === path.failure) best = tried;
      }
    return best;
  }

  /** Tries to delete blocks of steps, from `sizeMax` steps down to one. */
  #withoutBlocks(path: WalkTrace<State>, sizeMax: number): WalkTrace<State> {
    let best = path;
    for (let size = Math.max(1, sizeMax); size >= 1; size >>= 1)
      // Start at the end, since fewer steps depend on a late step.
      for (
        let at = best.steps.length - size;
        at >= 0 && !this.#mustStop();
        at = Math.min(at, best.steps.length) - size
      ) {
        const tried = this.#follower.follow(best, at, planOf(best.steps.slice(at + size)));
        if (tried.failure === path.failure) best = tried;
      }
    return best;
  }

  /** Keeps a prefix of the path, and changes the rest in one to three ways. */
  #sizedModelOf(path: WalkTrace<State>): WalkTrace<State> {
    const random = this.#random;
    const keptCount = random.chance(0.3) ? 0 : random.below(path.steps.length);
    let plan = planOf(path.steps.slice(keptCount + 1));
    for (let left = random.below(3); left > 0; left--) plan = this.#changed(plan);
    const prefix = { ...path, steps: path.steps.slice(0, keptCount), failure: null };
    if (random.chance(0.5))
      return this.#follower.follow(
        prefix,
        keptCount,
        this.#changed([...planOf(path.steps.slice(keptCount, keptCount + 1)), ...plan]),
      );
    const detour = this.#walked(prefix, random.below(5));
    return detour.failure === null ? this.#follower.follow(detour, detour.steps.length, plan) : detour;
  }

  #changed(plan: PlannedSteps): PlannedSteps {
    const random = this.#random;
    if (plan.length === 0) return plan;
    const at = random.below(plan.length);
    switch (random.below(5)) {
      case 0:
        return plan.toSpliced(at, 1 + random.below(8));
      case 1:
        return plan.filter(({ instance }) => instance.kind !== plan[at].instance.kind || random.chance(0.6));
      case 2:
        return plan.toSpliced(at, 1).toSpliced(random.below(plan.length), 0, plan[at]);
      default:
        return this.#withOtherNode(plan);
    }
  }

  /** Lets one node take the steps of another, or swaps the two. */
  #withOtherNode(plan: PlannedSteps): PlannedSteps {
    const { nodes } = this.#system;
    if (nodes.length < 2) return plan;
    const [one, other] = [this.#random.pick(nodes), this.#random.pick(nodes)];
    const names = new Map([[one, other]]);
    if (this.#random.chance(0.7)) names.set(other, one);
    return this.#follower.renamed(plan, names);
  }

  #completed(path: WalkTrace<State>): WalkTrace<State> {
    return path.failure === null ? this.#walked(path, COMPLETION_STEPS) : path;
  }

  #walked(prefix: WalkTrace<State>, stepCount: number): WalkTrace<State> {
    this.#follower.work += stepCount;
    return walk(this.#system, new MixedSchedule(this.#random), prefix, prefix.steps.length + stepCount);
  }
}

function compareSizes({ steps: a }: WalkTrace<unknown>, { steps: b }: WalkTrace<unknown>): number {
  const faultCount = (steps: typeof a): number => steps.filter(({ isFault }) => isFault).length;
  const nodeCount = (steps: typeof a): number => new Set(steps.map(({ node }) => node)).size;
  return a.length - b.length || faultCount(a) - faultCount(b) || nodeCount(a) - nodeCount(b);
}
