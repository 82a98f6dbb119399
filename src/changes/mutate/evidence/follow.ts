/**
 * Takes the steps of a witness in another version of the spec. Actions, arguments and messages may have changed, so a step
 * matches loosely, and an impossible one is skipped. Every path is still a real one, so any failure on it counts.
 */

import { firstByKey } from "../../../base/maps.ts";
import { avalanche } from "../../../engine/parts/words.ts";
import type { AttemptedStep, Violation } from "../../../engine/step/trace.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import { type ActionInstance, lastState, type WalkTrace } from "../../../walks/system.ts";
import { failureOf } from "./probed-model.ts";
import { isWanted, type TakenSteps, type Wanted, type WitnessStep } from "./witness.ts";

/** Several messages or outcomes may match a step. At most this many paths continue. */
const PATHS_MAX = 200;

export function stepsOfPath({ steps }: WalkTrace<Ids>): WitnessStep[] {
  return steps.map(({ choice: { instance, content } }) => ({
    action: instance.words[0],
    words: instance.words.slice(1),
    content,
  }));
}

export function stepsOfTrace({ trace, failedStep }: Violation): WitnessStep[] {
  const steps: AttemptedStep[] = [...trace.slice(1), ...(failedStep ? [failedStep] : [])];
  return steps.map(({ action, actionName }) => ({
    action: String(actionName),
    words: String(action).slice(String(actionName).length).match(/\w+/g) ?? [],
  }));
}

export function follow(system: ModelSystem, wanted: Wanted, steps: readonly WitnessStep[]): TakenSteps {
  const named = new Set(steps.map(({ action }) => action));
  let paths = system.startFailures.map((failure, start): WalkTrace<Ids> => ({ start, steps: [], failure }));
  let isWhole = true;
  let hash = 0;
  for (let at = 0; ; at++) {
    const ended = at < steps.length ? paths : paths.map((path) => withEndChecked(system, path));
    const failures = ended.flatMap((path) => failureOf(system, path) ?? []);
    const failure = failures.find((one) => isWanted(wanted, one)) ?? null;
    if (failure !== null || at === steps.length) return { failure, isWhole, hash };
    const step = steps[at];
    const instances = instancesFor(system, step, named);
    const open = paths.filter((path) => path.failure === null);
    const next = open.flatMap((path) => continuations(system, path, instances, step));
    isWhole &&= next.length > 0;
    const distinct = firstByKey(next, (path) => `${path.failure} ${lastState(system, path).join()}`);
    paths = next.length === 0 ? open : distinct.slice(0, PATHS_MAX);
    for (const path of paths) hash = withState(hash, system, lastState(system, path));
  }
}

function withState(hash: number, { engine: { parts } }: ModelSystem, state: Ids): number {
  return state.reduce((all, part, slot) => avalanche(all + parts.hashOfPart(slot, part)), hash);
}

function withEndChecked(system: ModelSystem, path: WalkTrace<Ids>): WalkTrace<Ids> {
  return { ...path, failure: path.failure ?? system.checkEnd(lastState(system, path)) };
}

/** If the step's action is gone, any action that the witness does not name may be the same under another name. */
function instancesFor(
  { instances, nodes }: ModelSystem,
  step: WitnessStep,
  named: ReadonlySet<string>,
): ActionInstance[] {
  const own = instances.filter(({ words }) => words[0] === step.action);
  const candidates = own.length > 0 ? own : instances.filter(({ words }) => !named.has(words[0]));
  const exact = candidates.filter(({ words }) => words.slice(1).join() === step.words.join());
  const idsIn = (words: readonly string[]): string[] => words.filter((word) => nodes.includes(word));
  const wanted = idsIn(step.words);
  const hasSameIds = ({ words }: ActionInstance): boolean =>
    idsIn(words).every((id, at) => at >= wanted.length || id === wanted[at]);
  return exact.length > 0 ? exact : candidates.filter(hasSameIds);
}

function continuations(
  system: ModelSystem,
  path: WalkTrace<Ids>,
  instances: readonly ActionInstance[],
  { content }: WitnessStep,
): WalkTrace<Ids>[] {
  const state = lastState(system, path);
  system.makeRoom();
  const choices = instances.flatMap((instance) => system.choicesOf(state, instance));
  const same = choices.filter((choice) => choice.content === content);
  return (same.length > 0 ? same : choices)
    .flatMap((choice) => system.steps(state, choice))
    .flatMap((step) => {
      const checked = system.check(state, step);
      if (checked === "outside") return [];
      const failure = checked === "inside" ? null : checked.failure;
      return { ...path, steps: [...path.steps, step], failure };
    });
}
