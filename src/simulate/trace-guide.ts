/**
 * Follows a trace in another model, or in another version of the spec. The result is only a guide,
 * which a guided search must confirm, so a step may match loosely: by its action and its ids.
 */
import type { GuideKey } from "../options/repeat-keys.ts";
import { reserve } from "../search/reserve.ts";
import { memoryNeeds } from "../search/worker.ts";
import type { Model } from "../spec/model/model.ts";
import { type AttemptedStep, isOfProperty, type Violation } from "../step/trace.ts";
import { firstByKey } from "../util/maps.ts";
import { guideOf } from "../walks/guide.ts";
import type { Ids } from "../walks/model-steps.ts";
import { keepMessages, ModelSystem } from "../walks/model-system.ts";
import type { Move, Path } from "../walks/system.ts";

/** Several messages or outcomes may match a step. At most this many paths continue. */
const PATHS_MAX = 2000;
const ENGINE_BYTES_MAX = 2 ** 28;

/** Returns null if the steps lead to no failure. `hadIgnored`: whether the trace has kept the ignored messages. */
export function guideAlong(model: Model, failure: Violation, hadIgnored: boolean): GuideKey | null {
  const { kind, property, trace, failedStep } = failure;
  const keepsIgnored = hadIgnored || kind === "temporal";
  keepMessages(model, keepsIgnored);
  const system = new ModelSystem(model, reserve(ENGINE_BYTES_MAX, 1, memoryNeeds(model)), {
    properties: isOfProperty(failure, property) ? [property] : [],
    deadlock: kind === "deadlock",
    known: [],
  });
  const keyOf = (path: Path<Ids>): GuideKey => ({ guide: guideOf(system, path), keepsIgnored });
  let paths = system.startFailures.map((name, start): Path<Ids> => ({ start, steps: [], failure: name }));
  for (const step of [...trace.slice(1), ...(failedStep ? [failedStep] : [])]) {
    if (paths.some((path) => path.failure !== null)) break;
    const moves = system.moves.filter((move) => matches(move, step, system.nodes));
    paths = firstByKey(paths, (path) => endOf(system, path).join())
      .slice(0, PATHS_MAX)
      .flatMap((path) => continuations(system, path, moves));
  }
  if (kind === "temporal") return paths.length === 0 ? null : { ...keyOf(paths[0]), testsProgress: true };
  const failing = paths.find((path) => (path.failure ?? system.checkEnd(endOf(system, path))) !== null);
  return failing === undefined ? null : keyOf(failing);
}

function matches({ words: [name, ...given] }: Move, step: AttemptedStep, nodes: readonly string[]): boolean {
  if (name !== step.actionName) return false;
  const words = String(step.action).split(/\W+/);
  const places = given.filter((word) => nodes.includes(word)).map((id) => words.indexOf(id));
  // The step must name the move's ids in the same order. It names an id only once if a message has no sender.
  return [...new Set(places)].every((place, at, all) => place > (all[at - 1] ?? -1));
}

function endOf({ starts }: ModelSystem, { start, steps }: Path<Ids>): Ids {
  return steps.at(-1)?.to ?? starts[start];
}

function continuations(system: ModelSystem, path: Path<Ids>, moves: readonly Move[]): Path<Ids>[] {
  const state = endOf(system, path);
  system.makeRoom();
  return moves
    .flatMap((move) => system.offersOf(state, move))
    .flatMap((offer) => system.steps(state, offer))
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
