/**
 * Ids: the identities in a spec, such as servers, client values and addresses.
 *
 * A scalarset holds interchangeable model values. A spec can compare them with `===` and use them in Sets and as Map
 * keys. Ordering, arithmetic and string conversion throw, because they would silently make symmetry reduction unsound.
 * A scalarset's own methods do not single out a member either (unordered.ts). Ids that need an order form an ordered id
 * set, which has no symmetry.
 */

import { didYouMean } from "../did-you-mean.ts";
import { ModelValueMisuse, RuleError, SpecError } from "../errors.ts";
import { Scoped } from "../scoped.ts";
import { INSPECT, printedId } from "./printing.ts";
import { expectSet, NoSubsets, Unordered } from "./unordered.ts";

/** Whether model values convert to their names at the moment (see `withNames`). */
const isNamed = new Scoped(false);

/**
 * Calls `run` with string conversion of model values on or off. It is on for a user's expression about one state, in
 * which `server[n1]` means the server n1. It must be off in functions of the spec, even if the expression calls them.
 */
export function withNames<T>(named: boolean, run: () => T): T {
  return isNamed.during(named, run);
}

/** Returns whether a user's expression is being evaluated, and not a function of the spec. */
export function areIdsNamed(): boolean {
  return isNamed.value;
}

/** One member of a scalarset. `Name` is the scalarset's name, so that members of two sets do not mix. */
export class ModelValue<Name extends string = string> {
  readonly set: Name;
  readonly #index: number;
  readonly #name: string;

  /** @internal */
  constructor(set: Name, index: number, name: string) {
    this.set = set;
    this.#index = index;
    this.#name = name;
    Object.freeze(this);
  }

  /** Implements Immutable's value protocol. A model value equals only itself. */
  equals(other: unknown): boolean {
    return this === other;
  }

  hashCode(): number {
    return (this.#index + 1) * 0x9e3779b1;
  }

  [Symbol.toPrimitive](hint: string): string {
    if (isNamed.value) return this.#name;
    throw new ModelValueMisuse(
      this.set,
      hint === "number" ? "as a number or with <" : hint === "string" ? "as a string" : "with + or ==",
    );
  }

  toString(): string {
    return this[Symbol.toPrimitive]("string");
  }

  toJSON(): string {
    return this.toString();
  }

  /** @internal */
  [INSPECT](): string {
    return printedId(this.#name, this.set);
  }

  /** Returns the position of a model value in its set. A spec must not depend on it. @internal */
  static indexOf(value: ModelValue): number {
    return value.#index;
  }

  /** Returns the name of a model value in reports. A spec must not depend on it. @internal */
  static nameOf(value: ModelValue): string {
    return value.#name;
  }
}

/** One member of an ordered id set: comparable with `<`, numbered from 1, printable. */
export class OrderedId<Name extends string = string> {
  readonly set: Name;
  /** 1 for the least member. */
  readonly number: number;
  readonly name: string;

  /** @internal */
  constructor(set: Name, number: number, name: string) {
    this.set = set;
    this.number = number;
    this.name = name;
    Object.freeze(this);
  }

  equals(other: unknown): boolean {
    return this === other;
  }

  hashCode(): number {
    return this.number * 0x85ebca6b;
  }

  /** Supports `<` and template strings. With `valueOf` instead, Immutable.js would equate the id with its number. */
  [Symbol.toPrimitive](hint: string): number | string {
    return hint === "string" ? this.name : this.number;
  }

  toString(): string {
    return this.name;
  }

  /** @internal */
  [INSPECT](): string {
    return this.name;
  }
}

export type Id = ModelValue | OrderedId;

/** A declared set of ids: a scalarset (interchangeable members) or an ordered id set. */
export class IdSet<Member extends Id = Id> extends Unordered<Member> {
  readonly #name: Member["set"];
  readonly #isOrdered: boolean;
  readonly #ordinal: number;
  readonly #members: readonly Member[];

  /** @internal */
  constructor(name: Member["set"], ordinal: number, members: readonly Member[], isOrdered = false) {
    super(members, isOrdered ? "ordered" : "declared", "ids");
    this.#name = name;
    this.#isOrdered = isOrdered;
    this.#ordinal = ordinal;
    this.#members = Object.freeze([...members]);
    Unordered.freeze(this);
  }

  get name(): Member["set"] {
    return this.#name;
  }

  /** False for a scalarset: its members are interchangeable and symmetry reduction may swap them. */
  get ordered(): boolean {
    return this.#isOrdered;
  }

  /** Only for the engine. The position among the declared id sets of the model. */
  get ordinal(): number {
    return this.#ordinal;
  }

  /** @deprecated Interchangeable ids have no order. Use the set's own methods, such as `every`, `filter` or `map`. */
  get members(): readonly Member[] {
    return new Unordered(this.#members, "made", "ids");
  }

  override subsets(size?: number): Unordered<Unordered<Member>> {
    expectSet(this);
    // Asking for subsets larger than the set is a mistake, such as a wrong quorum size. Sizes up to 2 are allowed,
    // because a claim about all pairs is rightly true when there is only one node.
    return size !== undefined && Number.isInteger(size) && size > Math.max(this.size, 2)
      ? new NoSubsets(`${this.name}.subsets(${size}), which is empty: ${this.name}.size is ${this.size}`)
      : super.subsets(size);
  }

  /** Only ordered ids have this method, but a spec is loaded without type checking. @internal */
  named(_name: never): Member {
    throw new ModelValueMisuse(this.name, "by its name");
  }

  /** Returns the members in the order of their positions. A spec must not depend on that order. @internal */
  static membersOf<Member extends Id>(set: IdSet<Member>): readonly Member[] {
    return set.#members;
  }
}

/** A declared set of ids that have an order. A spec may choose members by that order. */
export class OrderedIdSet<
  Member extends OrderedId = OrderedId,
  Names extends string = string,
> extends IdSet<Member> {
  /** @internal */
  constructor(name: Member["set"], ordinal: number, members: readonly Member[]) {
    super(name, ordinal, members, true);
  }

  /** From the least to the greatest. */
  override get members(): readonly Member[] {
    return membersOf<Member>(this);
  }

  /** Returns the member with this name: `roles.named("writer")`. */
  override named(name: Names): Member {
    expectSet(this);
    const found = this.members.find((one) => one.name === name);
    if (found !== undefined) return found;
    const names = this.members.map(nameOfId);
    throw new RuleError(
      `asks for the id ${name}, which ${this.name} does not have${didYouMean(String(name), names)}`,
    );
  }

  /** Returns the members in every order, for example to make an initial state for each ring or chain. */
  permutations(): readonly (readonly Member[])[] {
    expectSet(this);
    if (this.size > PERMUTED_MAX)
      throw new SpecError(
        `${this.name} has ${this.size} members, but permutations() supports at most ${PERMUTED_MAX}`,
      );
    return permutationsOf(this.members);
  }
}

/** A collection derived from ordered ids, which is an ordinary array. */
type InOrder<T> = T[] & Unordered<T>;

/** The type of an OrderedIdSet. Its derived arrays are typed as plain arrays, so no method shows as deprecated. */
export type OrderedIds<Member extends OrderedId, Names extends string = string> = {
  others(one: Member): InOrder<Member>;
  filter(test: (one: Member, position: number, all: Member[]) => boolean): InOrder<Member>;
  map<const U>(make: (one: Member, position: number, all: Member[]) => U): InOrder<U>;
} & OrderedIdSet<Member, Names>;

/** The largest set that `permutations()` accepts. Seven members already have 5,040 permutations. */
export const PERMUTED_MAX = 7;

export function permutationsOf<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutationsOf(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
  );
}

/** Returns the members in the order of their positions. A spec must not depend on that order. */
export function membersOf<Member extends Id>(set: IdSet<Member>): readonly Member[] {
  return IdSet.membersOf(set);
}

export function indexOfId(id: Id): number {
  return id instanceof ModelValue ? ModelValue.indexOf(id) : id.number - 1;
}

export function nameOfId(id: Id): string {
  return id instanceof ModelValue ? ModelValue.nameOf(id) : id.name;
}

export function isId(value: unknown): value is Id {
  return value instanceof ModelValue || value instanceof OrderedId;
}
