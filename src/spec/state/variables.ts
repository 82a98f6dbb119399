/** The handles by which actions and properties refer to the declared variables. */
import type { Id } from "../values/ids.ts";
import type { StateVariable } from "./state-variable.ts";

/**
 * A variable with one value in the whole system.
 *
 * If a cell holds a Set, a Map or a record of these, and takes many values, dscheck splits the collection by key. In a
 * large search, it also splits an `m.perNode` Set or Map that an action reads at several nodes. After a split:
 *
 * - `add`, `set`, `delete`, `union`, `subtract` and a Map's `merge` read nothing;
 * - `has`, `get`, `update`, `getIn` and `setIn` read one entry, and only the used fields of a record;
 * - `size` and `isEmpty` read the size;
 * - a cell that is an action's range is usually read one member at a time;
 * - all other operations read the whole collection.
 *
 * A variable is not split if it is sometimes null, if `===` compares equal records in it, or if the model uses `m.ignore`.
 */
export interface Cell<T> {
  readonly kind: StateVariable;
  readonly initialValue: T;
  /** Never set. `role` lets the compiler distinguish the types of handle. */
  readonly role?: "cell";
}

/** A variable with one value for each member of an id set. */
export interface PerNode<Owner extends Id, T> {
  readonly kind: StateVariable;
  readonly owner: Owner["set"];
  /** Returns the initial value. `owner` is required if the members have different initial values. */
  readonly initialOf: (owner?: Id) => T;
  readonly role?: "perNode";
}

/** A variable with one value for each pair of members of two id sets: `nextIndex` of each server for each other. */
export interface PerPair<First extends Id, Second extends Id, T> {
  readonly kind: StateVariable;
  readonly owners: readonly [First["set"], Second["set"]];
  readonly role?: "perPair";
  /** Never set: carries the type of the values. */
  readonly value?: T;
}

/** A declared change of a variable, which an action makes without reading it. */
export interface Change<Owners extends readonly Id[], Given> {
  readonly kind: StateVariable;
  readonly ordinal: number;
  /** Never set: carries the types of the arguments. */
  readonly takes?: readonly [...Owners, Given];
}

/** How often something may still happen in this behaviour. */
export interface Budget {
  readonly kind: StateVariable;
  readonly limit: number;
}

/** A limit on a quantity in the state, such as a term or the length of a log. */
export interface Bound {
  readonly name: string;
  readonly ordinal: number;
  readonly limit: number;
}

/** A history variable. Actions append to it, and only properties can read it. */
export interface History<T, Event> {
  readonly kind: StateVariable;
  readonly initialValue: T;
  readonly append: (history: T, event: Event) => T;
  readonly role?: "history";
}

/** A message names its receiver; on FIFO networks also its sender. */
export interface Addressed {
  readonly to: Id;
  readonly from?: Id;
}

/** Narrows a union of messages to those that can have this `type`. */
export type MessageOf<M, Type> = M extends { readonly type: infer Types }
  ? Type extends Types
    ? [Types] extends [Type]
      ? M
      : M & { readonly type: Type }
    : never
  : never;
export type TypeOf<M> = M extends { readonly type: infer Type extends string } ? Type : never;

/** A variable that holds the messages in flight. */
export interface Network<M extends Addressed> {
  readonly kind: StateVariable;
  /** Never set: carries the message type. */
  readonly message?: M;
  readonly role?: "network";
}
