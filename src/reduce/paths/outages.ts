/**
 * Lemma 16: if crashes, pauses and partitions only disable steps, a behaviour without them is a behaviour too, and gives
 * all other variables the same values. A node that stops thus adds no violation of safety, and the search omits outages.
 *
 * spec/faults/outages.ts tests each evaluation of an action. local/reads.ts tests that nothing else reads an outage, and
 * lemma 10 that each step property allows a step which changes no node.
 */
import type { Set as ImmutableSet } from "immutable";
import type { Engine } from "../../engine/engine.ts";
import type { Model } from "../../spec/model/model.ts";
import { Unfit } from "./obstacles.ts";

export const WITHOUT_OUTAGES = "Check crashes, pauses and partitions in a smaller size";

/** Calls `search` while no outage begins. */
export function withoutOutages<Result>({ outages }: Model, search: () => Result): Result {
  return outages === null
    ? search()
    : outages.erasure.during({ objection: null, idleActions: new Set() }, search);
}

/** Returns the obstacle if an evaluation so far has shown that outages do more than disable steps. It explains later errors. */
export function whyNotErasable({ outages, actions }: Model): Unfit | null {
  const objection = outages?.erasure.value?.objection ?? null;
  if (objection === null) return null;
  const action = actions.find(({ name }) => objection.startsWith(`action ${name} `));
  return new Unfit(objection, WITHOUT_OUTAGES, action?.location);
}

export function expectErasable(model: Model): void {
  const unfit = whyNotErasable(model);
  if (unfit !== null) throw unfit;
}

/** An outage of an initial state may never end, so the behaviours without it are not those of the model. */
export function expectNoOutage({ model, parts }: Engine, start: Int32Array): void {
  for (const { role, ordinal, firstSlot } of model.outages?.variables ?? [])
    if (role === "cell" && !(parts.value(ordinal, start[firstSlot]) as ImmutableSet<unknown>).isEmpty())
      throw new Unfit("an initial state has a crash, a pause or a partition", WITHOUT_OUTAGES);
}
