/** Compares the values of a network before and after a step. */
import { areSame, same } from "../values/order.ts";
import { Mapping, type Value } from "../values/value.ts";
import { type Carrier, type Collection, collectionsOf, membersOf } from "./carriers.ts";

/** One copy of a message, and the nodes that select its collection. */
export interface Copy {
  readonly message: Value;
  readonly owners: readonly Value[];
}

export interface Traffic {
  readonly added: readonly Copy[];
  readonly removed: readonly Copy[];
}

/** A trace would list each copy, so a larger count is not taken for a number of copies. */
const COPIES_MAX = 100;

/** Returns null if the change is more than messages that were added or removed. */
export function trafficOf({ form, depth }: Carrier, before: Value, after: Value): Traffic | null {
  const [old, now] = [before, after].map((value) => collectionsOf(value, depth));
  if (old.length !== now.length || old.some(({ owners }, at) => !areSame(owners, now[at].owners)))
    return null;
  const [added, removed]: Copy[][] = [[], []];
  for (const [at, { owners }] of old.entries()) {
    const [was, is] = [copiesIn(old[at], form), copiesIn(now[at], form)];
    if (was === null || is === null) return null;
    const [gone, come] = form === "queue" ? queueChange(was, is) : [without(was, is), without(is, was)];
    removed.push(...gone.map((message) => ({ message, owners })));
    added.push(...come.map((message) => ({ message, owners })));
  }
  return { added, removed };
}

export function hasCopy({ form, depth }: Carrier, network: Value, message: Value): boolean {
  return collectionsOf(network, depth).some((one) =>
    copiesIn(one, form)?.some((copy) => same(copy, message)),
  );
}

function copiesIn({ value }: Collection, form: Carrier["form"]): readonly Value[] | null {
  if (typeof value !== "object") return null;
  const members = membersOf(value, form);
  if (form !== "bag" || !(value instanceof Mapping)) return members;
  const counts = value.values;
  if (!counts.every((count) => typeof count === "number" && count >= 0 && count <= COPIES_MAX)) return null;
  return members.flatMap((message, at) => Array<Value>(counts[at] as number).fill(message));
}

/** Returns the fewest messages that left the front of a queue, and those that were then appended. */
function queueChange(was: readonly Value[], is: readonly Value[]): Value[][] {
  let gone = 0;
  while (!areSame(was.slice(gone), is.slice(0, was.length - gone))) gone++;
  return [was.slice(0, gone), is.slice(was.length - gone)];
}

function without(all: readonly Value[], others: readonly Value[]): Value[] {
  const left = [...all];
  for (const other of others) {
    const at = left.findIndex((one) => same(one, other));
    if (at >= 0) left.splice(at, 1);
  }
  return left;
}
