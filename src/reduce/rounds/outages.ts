/**
 * Runs a search with rounds without crashes, pauses and partitions. spec/faults/outages.ts tests that these only disable
 * steps. readers.ts tests that no property sees them, and that each step property allows a step which changes no record.
 */
import type { Set as ImmutableSet } from "immutable";
import type { Engine } from "../../engine/engine.ts";
import { BFS } from "../../search/bfs/control.ts";
import type { Erasure, Outages } from "../../spec/faults/outages.ts";
import type { Model } from "../../spec/model/model.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { BoxSpace } from "../sets/box-space.ts";

/** Calls `search` with the outages erased, if the model has any that allow it. */
export function withoutOutages<Search extends { readonly space: BoxSpace }>(
  model: Model,
  search: () => Search,
): Search {
  const { outages } = model;
  if (outages === null || outages.areNamedIn(model)) return search();
  const erasure: Erasure = { objection: null, idleActions: new Set() };
  return outages.erasure.during(erasure, () => {
    const found = search();
    expectErasable(model);
    recordOutages(found.space, outages);
    return found;
  });
}

/** Throws if an evaluation so far has shown that outages do more than disable steps. */
export function expectErasable({ outages }: Model): void {
  const objection = outages?.erasure.value?.objection ?? null;
  if (objection !== null) throw breaksRounds(objection);
}

/** An outage of an initial state may never end, so the behaviours without it are not those of the model. */
export function expectNoOutage({ model, parts }: Engine, start: Int32Array): void {
  for (const { role, ordinal, firstSlot } of model.outages?.variables ?? [])
    if (role === "cell" && !(parts.value(ordinal, start[firstSlot]) as ImmutableSet<unknown>).isEmpty())
      throw breaksRounds("an initial state has a crash, a pause or a partition");
}

/** Call this after a complete search. An action that is never enabled can fail `dscheck ci`. */
export function expectStepsWithoutOutage(space: BoxSpace): void {
  const { outages, actions } = space.engine.model;
  for (const action of outages?.erasure.value?.idleActions ?? [])
    if (!space.hasStep(action))
      throw breaksRounds(
        `action ${actions[action].name} is enabled only during a crash, a pause or a partition`,
      );
}

/** Each outage can begin and end in the initial state. Its budget counts as reached, because it might be. */
function recordOutages(space: BoxSpace, { actions, variables }: Outages): void {
  const { memory, transitions } = space.engine;
  for (const action of actions) space.noteStep(action);
  for (const { ordinal } of variables) memory.control[BFS.boundsHit] |= transitions.bitOfBudget[ordinal];
}
