/** A state that a search of real states should approach, and the distance of a value from it. */
import { isCollection, isSet } from "immutable";
import { show } from "../../../spec/values/show.ts";
import { fieldsOf } from "../fields.ts";

/** By the path to a place in a value: the text of the number, string or id that stands there. */
export type Leaves = ReadonlyMap<string, string>;

export interface Wish {
  /** The leaves that outlast the round. */
  readonly needed: Leaves;
  /** The other leaves, such as a node's vote. They show the way, but need not be reached. */
  readonly hints: Leaves;
}

/** The end of one round on the way to a suspicion or a goal. It may have no real counterpart. */
export interface Waypoint {
  readonly round: number;
  /** By slot. */
  readonly wishes: ReadonlyMap<number, Wish>;
}

export function leavesOf(given: unknown, path = "", leaves = new Map<string, string>()): Map<string, string> {
  const fields = fieldsOf(given);
  if (fields.length > 0) for (const [name, member] of fields) leavesOf(member, `${path}.${name}`, leaves);
  else if (isCollection(given)) {
    leaves.set(path, `size ${given.count()}`);
    for (const [key, member] of given.entries())
      leavesOf(isSet(given) ? true : member, `${path}[${show(key)}]`, leaves);
  } else leaves.set(path, show(given));
  return leaves;
}

export function missingOf(wanted: Leaves, found: Leaves): number {
  return [...wanted].filter(([path, text]) => found.get(path) !== text).length;
}
