/** Joins the parts of a split variable into one value. */

import { entriesOf, fromEntries } from "../values/functions.ts";
import { isTolerant } from "../values/order.ts";
import { members } from "../values/sets.ts";
import { keysOf, Mapping, type TlaValue } from "../values/value.ts";

/** The value that was last joined from a split variable's parts, and those parts. */
export interface Joined {
  items: readonly TlaValue[];
  value: TlaValue;
}

export const nothingJoined = (): Joined => ({ items: [], value: false });

/**
 * Returns the result of `join`, or the last result if `items` are the same objects. Several actions usually list the
 * same collection in a state, and sorting it again would cost more than the rest of the action.
 */
export function joinedOnce<T extends TlaValue>(last: Joined, items: readonly TlaValue[], join: () => T): T {
  // An evaluation must fail on incomparable members, so it cannot reuse a value that was joined for printing.
  if (isTolerant.value) return join();
  if (!areIdentical(items, last.items)) {
    last.value = join();
    last.items = items;
  }
  return last.value as T;
}

function areIdentical(some: readonly TlaValue[], others: readonly TlaValue[]): boolean {
  if (some.length !== others.length) return false;
  for (let at = 0; at < some.length; at++) if (some[at] !== others[at]) return false;
  return true;
}

export function joinedEntries(contents: readonly Mapping[]): Mapping {
  const all: (readonly [TlaValue, TlaValue])[] = [];
  for (const content of contents)
    if (content.values.length > 0) for (const entry of entriesOf(content)) all.push(entry);
  return fromEntries(all);
}

export function membersInAll(contents: readonly TlaValue[]): TlaValue[] {
  const all: TlaValue[] = [];
  for (const content of contents) for (const member of membersIn(content)) all.push(member);
  return all;
}

/** Returns the members of a bucket that is a set, or the keys of a bucket that is a function. */
export function membersIn(content: TlaValue): readonly TlaValue[] {
  return content instanceof Mapping ? keysOf(content) : members(content);
}
