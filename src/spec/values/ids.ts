/**
 * Model values: the identities a spec talks about (servers, client values, addresses).
 *
 * A scalarset holds interchangeable model values: they can be compared with `===`, put in an Immutable
 * Set and used as Map keys, and nothing else. Order, arithmetic and string conversion throw, because a
 * spec that orders interchangeable values makes symmetry reduction wrong without a sign. Ids that need
 * an order are declared as an ordered id set and get no symmetry. The sets themselves single out no interchangeable
 * member (see unordered.ts).
 */
import { ModelValueMisuse, SpecError } from "../errors.ts";
import { INSPECT, printedId } from "./printing.ts";
import { NoSubsets, Unordered } from "./unordered.ts";

/** Whether members of scalarsets turn into their names now; see `withNames`. */
let isNamed = false;

/**
 * Runs what a person asks of one state, where `server[n1]` may mean the server n1. For functions of a spec this would
 * order interchangeable values; they are called without it, also from here.
 */
export function withNames<T>(named: boolean, run: () => T): T {
  const before = isNamed;
  isNamed = named;
  try {
    return run();
  } finally {
    isNamed = before;
  }
}

/** Whether a person is told of a state now, and no function of a spec runs. */
export function areIdsNamed(): boolean {
  return isNamed;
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

  /** Immutable's value protocol: a model value equals itself alone. */
  equals(other: unknown): boolean {
    return this === other;
  }

  hashCode(): number {
    return (this.#index + 1) * 0x9e3779b1;
  }

  [Symbol.toPrimitive](hint: string): string {
    if (isNamed) return this.#name;
    throw new ModelValueMisuse(
      this.set,
      hint === "number" ? "as a number or with <" : hint === "string" ? "as a string" : "with + or ==",
    );
  }

  toString(): string {
    if (isNamed) return this.#name;
    throw new ModelValueMisuse(this.set, "as a string");
  }

  toJSON(): string {
    if (isNamed) return this.#name;
    throw new ModelValueMisuse(this.set, "as a string");
  }

  /** @internal */
  [INSPECT](): string {
    return printedId(this.#name, this.set);
  }

  /** The position of a model value in its set, for the engine; a spec must not depend on it. @internal */
  static indexOf(value: ModelValue): number {
    return value.#index;
  }

  /** The printed name of a model value, for reports; a spec must not depend on it. @internal */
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

  /** For `<` and templates. Not `valueOf`, by which Immutable would call ids of two sets, and numbers, equal. */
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
    super(members, isOrdered ? "ordered" : "declared");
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

  /** Position among the declared id sets of the model. @internal */
  get ordinal(): number {
    return this.#ordinal;
  }

  /** @deprecated Interchangeable ids have no order. The set itself has `every`, `some`, `count`, `filter`, `map` and `reduce`. */
  get members(): readonly Member[] {
    return new Unordered(this.#members);
  }

  override subsets(size?: number): Unordered<Unordered<Member>> {
    // Pairs are no quorum: of a single node there are none, and what is said of all pairs is true.
    return size !== undefined && Number.isInteger(size) && size > Math.max(this.size, 2)
      ? new NoSubsets(`the subsets of ${this.name} with ${size} members, which has ${this.size}`)
      : super.subsets(size);
  }

  /** For the engine: the members by their positions. A spec must not depend on them. @internal */
  static membersOf<Member extends Id>(set: IdSet<Member>): readonly Member[] {
    return set.#members;
  }
}

/** A declared set of ids that have an order, and may be picked by it. */
export class OrderedIdSet<Member extends OrderedId = OrderedId> extends IdSet<Member> {
  /** @internal */
  constructor(name: Member["set"], ordinal: number, members: readonly Member[]) {
    super(name, ordinal, members, true);
  }

  /** From the least to the greatest. */
  override get members(): readonly Member[] {
    return membersOf<Member>(this);
  }

  /** The members in every order: for rings, chains and the like, each of which is an initial state. */
  permutations(): readonly (readonly Member[])[] {
    if (this.size > PERMUTED_MAX)
      throw new SpecError(
        `${this.name} has ${this.size} members; permutations() is for up to ${PERMUTED_MAX}`,
      );
    return permutationsOf(this.members);
  }
}

/** What is made of ids that have an order: an array like any other. */
type InOrder<T> = T[] & Unordered<T>;

/** The same set; the types of what is made of it mark nothing as deprecated. */
export type OrderedIds<Member extends OrderedId> = {
  others(one: Member): InOrder<Member>;
  filter(test: (one: Member, position: number, all: Member[]) => boolean): InOrder<Member>;
  map<const U>(make: (one: Member, position: number, all: Member[]) => U): InOrder<U>;
} & OrderedIdSet<Member>;

/** 5,040 orders. */
const PERMUTED_MAX = 7;

function permutationsOf<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutationsOf(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
  );
}

/** For the engine: the members of an id set by their positions. A spec must not depend on them. */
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
