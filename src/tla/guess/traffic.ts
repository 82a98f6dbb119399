/** Compares the values of a network before and after a step. */

import { unmatched } from "../../base/maps.ts";
import { areSame, same } from "../values/order.ts";
import { Mapping, type TlaValue } from "../values/value.ts";
import { type Carrier, collectionsOf, formOf, type MessageCollection, membersOf } from "./carriers.ts";

/** One copy of a message, and the nodes that select its collection. */
export interface Copy {
  readonly message: TlaValue;
  readonly owners: readonly TlaValue[];
}

export interface NetworkDelta {
  readonly added: readonly Copy[];
  readonly removed: readonly Copy[];
}

/** A trace would list each copy, so a larger count is not taken for a number of copies. */
const COPIES_MAX = 100;

/** Returns null if the change is more than messages that were added or removed. */
export function trafficOf({ form, depth }: Carrier, before: TlaValue, after: TlaValue): NetworkDelta | null {
  const [old, now] = [before, after].map((value) => collectionsOf(value, depth));
  if (old.length !== now.length || old.some(({ owners }, at) => !areSame(owners, now[at].owners)))
    return null;
  const [added, removed]: Copy[][] = [[], []];
  for (const [at, { owners }] of old.entries()) {
    const [was, is] = [copiesIn(old[at], form), copiesIn(now[at], form)];
    if (was === null || is === null) return null;
    if (form === "bag" && changesSpentKeys(old[at].value, now[at].value)) return null;
    const change = form === "queue" ? queueChange(was, is) : [without(was, is), without(is, was)];
    if (change === null) return null;
    const [gone, come] = change;
    removed.push(...gone.map((message) => ({ message, owners })));
    added.push(...come.map((message) => ({ message, owners })));
  }
  return { added, removed };
}

/** Lists the members of all collections of a network. Those of a bag may have the count 0. */
export function entriesOf({ form, depth }: Carrier, network: TlaValue): Copy[] {
  return collectionsOf(network, depth).flatMap(({ owners, value }) =>
    membersOf(value, form).map((message) => ({ message, owners })),
  );
}

export function hasCopy({ form, depth }: Carrier, network: TlaValue, { message, owners }: Copy): boolean {
  return collectionsOf(network, depth).some(
    (one) => areSame(one.owners, owners) && copiesIn(one, form)?.some((copy) => same(copy, message)),
  );
}

/** Whether a bag has a key with the count 0. */
export function hasSpentKey({ form, depth }: Carrier, network: TlaValue): boolean {
  return form === "bag" && collectionsOf(network, depth).some(({ value }) => spentKeysOf(value).length > 0);
}

function spentKeysOf(bag: TlaValue): TlaValue[] {
  return membersOf(bag, "bag").filter((_, at) => (bag as Mapping).values[at] === 0);
}

/** Whether a key with the count 0 enters or leaves a bag. No message shows that. */
function changesSpentKeys(before: TlaValue, after: TlaValue): boolean {
  const lacksSome = (bag: TlaValue, other: TlaValue): boolean =>
    without(spentKeysOf(other), membersOf(bag, "bag")).length > 0;
  return lacksSome(before, after) || lacksSome(after, before);
}

function copiesIn({ value }: MessageCollection, form: Carrier["form"]): readonly TlaValue[] | null {
  const isEmptyBag = form === "bag" && value instanceof Mapping && value.values.length === 0;
  if (!isEmptyBag && formOf(value) !== form) return null;
  const members = membersOf(value, form);
  if (form !== "bag" || !(value instanceof Mapping)) return members;
  const counts = value.values;
  if (!counts.every((count) => typeof count === "number" && count >= 0 && count <= COPIES_MAX)) return null;
  return members.flatMap((message, at) => Array<TlaValue>(counts[at] as number).fill(message));
}

/**
 * Returns the fewest messages that left the front of a queue, and those that were then appended. Returns null if a
 * message is among both, because the step then reordered the queue or changed it elsewhere.
 */
function queueChange(was: readonly TlaValue[], is: readonly TlaValue[]): TlaValue[][] | null {
  let count = 0;
  while (!areSame(was.slice(count), is.slice(0, was.length - count))) count++;
  const [gone, come] = [was.slice(0, count), is.slice(was.length - count)];
  return without(gone, come).length === gone.length ? [gone, come] : null;
}

function without(all: readonly TlaValue[], others: readonly TlaValue[]): TlaValue[] {
  return unmatched(all, others, same);
}
