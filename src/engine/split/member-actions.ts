/**
 * Finds the actions that range over the members of a split collection. The search evaluates such an action once per
 * member, like a delivery once per message, so that an evaluation does not depend on the other members.
 */
import { is } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { State } from "../../spec/state/state.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { supposedRange } from "../evaluation/evaluate-spec.ts";
import { productOf } from "../evaluation/instances.ts";
import { ByMember } from "./by-member.ts";
import { unchanged } from "./collection-proxy.ts";
import { keysOwner, selecting } from "./selection.ts";
import type { CollectionEntry, PartReader, SplitValue } from "./split.ts";

/** Limit on (buckets * bindings) of an action. Above it, the action iterates over the whole collection instead. */
const INSTANCES_MAX = 20_000;

/**
 * If an action's only state-dependent range is a whole split collection, returns a copy that is evaluated per member.
 * Otherwise returns the action. A filtered range does not qualify, because the filter might remember earlier members.
 */
export function forEachMember(
  action: ActionDefinition,
  splits: ReadonlyMap<number, SplitValue>,
): ActionDefinition {
  if (action.computed.length !== 1) return action;
  const { values } = action.computed[0];
  const [of, ...others] = productOf(action.bindings).map((bound) =>
    collectionOf(action.name, (state) => selecting(() => values(state, bound)), splits),
  );
  if (!(of instanceof ByMember) || others.some((other) => other !== of)) return action;
  // An instance is made for each slot of a bucket variable, but a node's own collection has only one of these slots.
  if (of.buckets[0].kind.partOf?.role !== "cell") return action;
  if (of.buckets.length * (1 + others.length) > INSTANCES_MAX) return action;
  return {
    ...action,
    members: {
      buckets: [...new Set(of.buckets.map(({ kind }) => kind))],
      range(state, bound, member, isWhole) {
        const entry = member as CollectionEntry;
        if (isWhole) return Unordered.itemsOf(values(state, bound)).filter((one) => is(one, entry.key));
        if (keysIn(selecting(() => values(state, bound))) !== of)
          throw new RuleError("takes a parameter from different collections in different states");
        return [entry.key];
      },
    },
  };
}

/** Returns the split collection if `range` is exactly its keys (or, for a Set, its members); else null. */
function keysIn(range: unknown): object | null {
  const set = keysOwner(range) === undefined ? unchanged(range) : null;
  return keysOwner(range) ?? (set?.isMap === false ? set : null);
}

/** Returns the split collection that `range` yields in every state; null if there is none or `range` reads a value. */
function collectionOf(
  action: string,
  range: (state: State) => unknown,
  splits: ReadonlyMap<number, SplitValue>,
): object | null {
  const refuse = (): never => {
    throw new RuleError("reads a state variable to compute the values of a parameter");
  };
  const reader: PartReader = {
    isReversed: false,
    part: refuse,
    entry: refuse,
    size: refuse,
    entries: refuse,
    assertOpen: refuse,
  };
  const partAt = (at: number): unknown => splits.get(at)?.proxy(reader) ?? refuse();
  return supposedRange(action, partAt, (state) => keysIn(range(state)));
}
