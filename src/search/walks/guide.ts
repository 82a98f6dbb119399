/**
 * A guide is a path as a short text. A guided search expands only the states of that path. It is otherwise an ordinary
 * search, so it audits the spec, decides what is violated, and builds the trace. A wrong guide can only find nothing.
 *
 * The text has the index of the initial state, and then each step as `move-offer-outcome`, all joined by dots. Numbers
 * are in base 36, and a step's trailing zeros are omitted.
 */

import { ignoringLinks } from "../../engine/ignore/ignored.ts";
import type { Model } from "../../spec/model/model.ts";
import { hashOfState } from "../bfs/breadth-first.ts";
import type { GuidedKind } from "../kind/search-kind.ts";
import { reserve } from "../reserve.ts";
import { memoryNeeds } from "../worker.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import type { Path, System } from "./system.ts";

const BASE = 36;
const ENGINE_BYTES_MAX = 2 ** 30;

export function guideOf<State>(system: System<State>, { start, steps }: Path<State>): string {
  const words = steps.map(({ offer, outcome }, at) => {
    const offers = system.offersOf(steps[at - 1]?.to ?? system.starts[start], offer.move);
    const numbers = [
      offer.move.ordinal,
      offers.findIndex(({ message }) => message === offer.message),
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
  const [[start], ...steps] = guide
    .split(".")
    .map((word) => word.split("-").map((one) => Number.parseInt(one, BASE)));
  const states = system.starts.slice(start, start + 1);
  for (const [ordinal, rank = 0, outcome = 0] of steps) {
    const state = states.at(-1);
    if (state === undefined || ordinal >= system.moves.length) break;
    const offer = system.offersOf(state, system.moves[ordinal]).at(rank);
    const step = offer && system.steps(state, offer).at(outcome);
    if (step === undefined) break;
    states.push(step.to);
  }
  return states;
}

/** Returns the hashes of the states that a guided search expands. Makes the model keep the same messages as the walk. */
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
    // This finds a step from the last state, if there is one, so that confinement causes no deadlock.
    if (states.length > 0) system.checkEnd(states.at(-1)!);
  };
  if (confining === null) follow();
  else confining.confineTo(follow);
  return hashes;
}
