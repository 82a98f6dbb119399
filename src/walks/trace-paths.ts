/** Follows the steps of a trace in a system. A step may match loosely: by its action and its ids. */

import { isDeepStrictEqual } from "node:util";
import { firstByKey } from "../base/maps.ts";
import { type Parts, Stepper } from "../engine/step/stepper.ts";
import type { AttemptedStep, Violation } from "../engine/step/trace.ts";
import { whyStuck } from "../engine/stuck/stuck-rule.ts";
import { DEADLOCK } from "../search/finding-names.ts";
import type { Ids } from "./model-steps.ts";
import type { ModelSystem } from "./model-system.ts";
import type { ActionInstance, WalkTrace } from "./system.ts";

/** Several messages or outcomes may match a step. At most this many paths continue. */
const PATHS_MAX = 2000;

/** Returns the paths that match the trace. They end early if one of them fails. */
export function pathsAlong(system: ModelSystem, { trace, failedStep }: Violation): WalkTrace<Ids>[] {
  let paths = system.startFailures.map(
    (name, start): WalkTrace<Ids> => ({ start, steps: [], failure: name }),
  );
  for (const step of [...trace.slice(1), ...(failedStep ? [failedStep] : [])]) {
    if (paths.some((path) => path.failure !== null)) break;
    const instances = system.instances.filter((instance) => matches(instance, step, system.nodes));
    paths = firstByKey(paths, (path) => endOf(system, path).join())
      .slice(0, PATHS_MAX)
      .flatMap((path) => continuations(system, path, instances));
  }
  return paths;
}

/** Returns null if the steps lead to no failure. */
export function failingPathAlong(system: ModelSystem, violation: Violation): WalkTrace<Ids> | null {
  const paths = pathsAlong(system, violation);
  for (const path of paths) {
    const failure = path.failure ?? system.checkEnd(endOf(system, path));
    if (failure !== null) return { ...path, failure };
  }
  const stuck = violation.cannotEnd ? stuckPathAmong(system, paths, violation) : undefined;
  return stuck === undefined ? null : { ...stuck, failure: DEADLOCK };
}

/** The short search for a final state is slow. So only one path gets it, and none if a path ends as the trace does. */
function stuckPathAmong(
  system: ModelSystem,
  paths: readonly WalkTrace<Ids>[],
  { trace }: Violation,
): WalkTrace<Ids> | undefined {
  const { values } = system.engine;
  const stepper = new Stepper(values.declared);
  const lastOf = (path: WalkTrace<Ids>): Parts => values.all(endOf(system, path));
  return (
    paths.find((path) => isDeepStrictEqual(stepper.stateOf(lastOf(path)), trace.at(-1)!.state)) ??
    paths.slice(0, 1).find((path) => whyStuck(stepper, lastOf(path)) !== null)
  );
}

function matches(
  { words: [name, ...given] }: ActionInstance,
  step: AttemptedStep,
  nodes: readonly string[],
): boolean {
  if (name !== step.actionName) return false;
  const words = String(step.action).split(/\W+/);
  const places = given.filter((word) => nodes.includes(word)).map((id) => words.indexOf(id));
  // The step must name the action instance's ids in the same order. It names an id only once if a message has no sender.
  return [...new Set(places)].every((place, at, all) => place > (all[at - 1] ?? -1));
}

function endOf({ starts }: ModelSystem, { start, steps }: WalkTrace<Ids>): Ids {
  return steps.at(-1)?.to ?? starts[start];
}

function continuations(
  system: ModelSystem,
  path: WalkTrace<Ids>,
  instances: readonly ActionInstance[],
): WalkTrace<Ids>[] {
  const state = endOf(system, path);
  system.makeRoom();
  return instances
    .flatMap((instance) => system.choicesOf(state, instance))
    .flatMap((choice) => system.steps(state, choice))
    .flatMap((step) => {
      const checked = system.check(state, step);
      if (checked === "outside") return [];
      return {
        ...path,
        steps: [...path.steps, step],
        failure: checked === "inside" ? null : checked.failure,
      };
    });
}
