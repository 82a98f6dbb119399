/**
 * Looks for a failure in a lower model by changing a known path to it. That needs far fewer steps than new walks if the
 * bug is rare, because most of the path stays.
 */
import { isDeepStrictEqual } from "node:util";
import { Stepper } from "../../engine/step/stepper.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { PlanFollower, type PlannedSteps, planOf } from "../plan.ts";
import type { Random } from "../random.ts";
import { Shrinker } from "../shrink.ts";
import { lastState, type WalkStep, type WalkTrace } from "../system.ts";
import type { LoweringContext, Reproduced } from "./along-path.ts";

/** The number of changed paths to try. */
const TRIES_MAX = 3000;

/** The known path may grow by this many steps while it changes. A path that spends less may be longer. */
const SLACK_STEPS = 6;

/** Returns the path of a trace in a system; null if the system cannot take its steps. */
export function pathOf(system: ModelSystem, { trace, property }: Violation): WalkTrace<Ids> | null {
  const { values } = system.engine;
  const stepper = new Stepper(values.declared);
  const matches = (ids: Ids, { state }: TraceStep): boolean =>
    isDeepStrictEqual(stepper.stateOf(values.all(ids)), state);
  const start = system.starts.findIndex((ids) => matches(ids, trace[0]));
  if (start < 0) return null;
  const steps: WalkStep<Ids>[] = [];
  for (const wanted of trace.slice(1)) {
    const state = lastState(system, { start, steps, failure: null });
    const step = system
      .choices(state)
      .filter(({ instance }) => instance.words[0] === wanted.actionName)
      .flatMap((choice) => system.steps(state, choice))
      .find(({ to }) => matches(to, wanted));
    if (step === undefined) return null;
    // A system skips the checks that have not read what a step changes, so it must see every step.
    system.check(state, step);
    steps.push(step);
  }
  return { start, steps, failure: property };
}

/** Returns a path of `lower` that fails like the known one; null if none is found. */
export function similarPath(
  known: Reproduced,
  lower: ModelSystem,
  { random, mustStop }: LoweringContext,
): WalkTrace<Ids> | null {
  const { failure } = known.path;
  const [changesKnown, changesLower] = [known.system, lower].map(
    (one) => new Shrinker(one, random, mustStop),
  );
  const follower = new PlanFollower(lower, random);
  let base = known.path;
  for (let tried = 0; tried < TRIES_MAX && !mustStop(); tried++) {
    const other = changesKnown.changed(base);
    if (other.failure === failure && other.steps.length <= known.path.steps.length + SLACK_STEPS)
      base = other;
    const names = lower.nodes.length < known.system.nodes.length ? shuffled(known.system.nodes, random) : [];
    const plan = follower.renamed(withoutOneSpending(base, random), new Map(names));
    const start = Math.min(base.start, lower.starts.length - 1);
    const followed = follower.follow({ start, steps: [], failure: null }, 0, plan);
    const path = followed.failure === failure ? followed : changesLower.changed(followed);
    if (path.failure === failure) return path;
  }
  return null;
}

/** Leaves out one of the steps that spend a budget, or none. Otherwise a lower budget would always refuse the last one. */
function withoutOneSpending({ steps }: WalkTrace<Ids>, random: Random): PlannedSteps {
  const omitted = random.pick([null, ...steps.filter(({ spendsBudget }) => spendsBudget)]);
  return planOf(steps.filter((step) => step !== omitted));
}

/** Returns a random renaming of the nodes. */
function shuffled(nodes: readonly string[], random: Random): [string, string][] {
  const left = [...nodes];
  return nodes.map((name) => [name, left.splice(random.below(left.length), 1)[0]]);
}
