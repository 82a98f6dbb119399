/**
 * A guide is a path as a short text. A guided search expands only the states of that path. It is otherwise an ordinary
 * search, so it audits the spec, decides what is violated, and builds the trace. A wrong guide can only find nothing.
 * One path decides no temporal property for that search, so progress/violation.ts adds the lasso or the stall.
 *
 * The text has the index of the initial state, and then each step as `instance-choice-outcome`, all joined by dots. Numbers
 * are in base 36, and a step's trailing zeros are omitted. So a key of `--repeat` that holds a guide stays valid while the
 * spec has the same actions and steps.
 */

import { ignoringLinks } from "../engine/ignore/ignored.ts";
import type { Violation } from "../engine/step/trace.ts";
import { hashOfState } from "../search/bfs/breadth-first.ts";
import type { GuidedKind } from "../search/methods/search-kind.ts";
import type { SearchOptions } from "../search/options.ts";
import { reserve } from "../search/reserve.ts";
import { memoryNeeds } from "../search/worker.ts";
import type { Model } from "../spec/model/model.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import { testedPath } from "./progress/violation.ts";
import type { System, WalkStep, WalkTrace } from "./system.ts";

const BASE = 36;
const ENGINE_BYTES_MAX = 2 ** 30;

export function guideOf<State>(system: System<State>, { start, steps }: WalkTrace<State>): string {
  const words = steps.map(({ choice, outcome }, at) => {
    const choices = system.choicesOf(steps[at - 1]?.to ?? system.starts[start], choice.instance);
    const numbers = [
      choice.instance.ordinal,
      choices.findIndex(({ message }) => message === choice.message),
      outcome,
    ];
    return numbers
      .map((number) => number.toString(BASE))
      .join("-")
      .replace(/(-0)+$/, "");
  });
  return [start.toString(BASE), ...words].join(".");
}

/** Returns the states of a guide, up to its first step that the system cannot take. */
export function statesOf<State>(system: System<State>, guide: string): State[] {
  const path = pathOfGuide(system, guide);
  return path === null ? [] : [system.starts[path.start], ...path.steps.map(({ to }) => to)];
}

/** Returns null if the system lacks the guide's initial state. Does not check the steps. */
export function pathOfGuide<State>(system: System<State>, guide: string): WalkTrace<State> | null {
  const [[start], ...steps] = guide
    .split(".")
    .map((word) => word.split("-").map((one) => Number.parseInt(one, BASE)));
  if (start >= system.starts.length) return null;
  const taken: WalkStep<State>[] = [];
  for (const [ordinal, rank = 0, outcome = 0] of steps) {
    const state = taken.at(-1)?.to ?? system.starts[start];
    if (ordinal >= system.instances.length) break;
    const choice = system.choicesOf(state, system.instances[ordinal]).at(rank);
    const step = choice && system.steps(state, choice).at(outcome);
    if (step === undefined) break;
    taken.push(step);
  }
  return { start, steps: taken, failure: null };
}

export interface FollowedGuide {
  /** The hashes of the states that the guided search expands. */
  readonly hashes: ReadonlySet<number>;
  /** The lasso or stall that the path shows, if the kind asks for the progress test. */
  readonly violation: Violation | null;
}

/** Follows the guide of a search. Makes the model keep the same messages as the walk. */
export function followGuide(model: Model, kind: GuidedKind, options: SearchOptions): FollowedGuide {
  if (kind.testsProgress !== true || model.driverHooks !== null)
    return { hashes: guidedStates(model, kind, options.memoryBytesMax), violation: null };
  keepMessages(model, true);
  const memory = reserve(Math.min(options.memoryBytesMax, ENGINE_BYTES_MAX), 1, memoryNeeds(model));
  const system = new ModelSystem(model, memory, {
    properties: options.properties,
    deadlock: false,
    known: [],
  });
  const path = pathOfGuide(system, kind.guide);
  const tested = path && testedPath(system, path, kind.known);
  const states = tested?.states ?? statesOf(system, kind.guide);
  const hashes = new Set(states.map((ids) => hashOfState(system.engine.parts, ids, kind.seed)));
  return { hashes, violation: tested?.violation ?? null };
}

/** Returns the hashes of the states of a guide. */
export function guidedStates(
  model: Model,
  { guide, seed, keepsIgnored, known }: GuidedKind,
  memoryBytesMax: number,
): Set<number> {
  keepMessages(model, keepsIgnored);
  for (const name of known) model.driverHooks?.reportedCrashes.add(name);
  const memory = reserve(Math.min(memoryBytesMax, ENGINE_BYTES_MAX), 1, memoryNeeds(model));
  const hashes = new Set<number>();
  // The audit of `m.ignore` needs the deliveries that the path omits.
  const confining = ignoringLinks(model).length === 0 ? model.driverHooks : null;
  const follow = (): void => {
    const system = new ModelSystem(model, memory, {
      properties: [],
      deadlock: confining !== null,
      known: [],
    });
    const states = statesOf(system, guide);
    for (const ids of states) hashes.add(hashOfState(system.engine.parts, ids, seed));
    // This finds a step of the protocol from each state, if there is one, so that confinement causes no deadlock.
    for (const ids of states) system.checkEnd(ids);
  };
  if (confining === null) follow();
  else confining.confineTo(follow);
  return hashes;
}
