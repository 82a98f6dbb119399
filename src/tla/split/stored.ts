/**
 * Converts values to and from the form that the engine stores; encoder.ts is the fast path. The engine needs a value's
 * structure only to permute symmetric model values. Any value without them is stored as a compact string, its code
 * (values/code.ts), which is much faster. Numbers and booleans are stored unchanged.
 *
 * A symmetric model value is stored as an id. A set that contains ids is a Set, and a function with ids in its keys is
 * a Map. A function with ids only in its values is a List. The first item is the function's code, with a placeholder
 * for each value that contains ids. The remaining items are those values.
 */
import { Map as ImmutableMap, Set as ImmutableSet, isList, isSet, List } from "immutable";
import { type Id, type IdSet, indexOfId, isId, membersOf } from "../../spec/values/ids.ts";
import { codeOf, HOLE, storedCodeOf, valueOfCode } from "../values/code.ts";
import { entriesOf, fromEntries } from "../values/functions.ts";
import type { AtomTable } from "../values/names.ts";
import { setOf } from "../values/order.ts";
import { Atom, FiniteSet, hasSymmetric, Mapping, type TlaValue } from "../values/value.ts";

/** The capacity, in characters, of each generation (`#young` and `#old`) of the cache of decoded values. */
const MEMOIZED_MAX = 2 ** 23;
const ENTRY_SIZE = 32;

export class ValueStore {
  /** The id set of each symmetry set. */
  readonly sets: readonly IdSet[];
  readonly orbits: readonly (readonly Atom[])[];
  readonly #names: AtomTable;
  readonly #ofObjects = new WeakMap<object, TlaValue>();
  readonly #asObjects = new WeakMap<object, object>();
  #young = new Map<string, TlaValue>();
  #old = new Map<string, TlaValue>();
  #size = 0;

  constructor(names: AtomTable, orbits: readonly (readonly Atom[])[], sets: readonly IdSet[]) {
    this.#names = names;
    this.sets = sets;
    this.orbits = orbits;
  }

  idOf(atom: Atom): Id {
    return membersOf(this.sets[atom.orbit])[this.orbits[atom.orbit].indexOf(atom)];
  }

  /** Returns the model value at `index` in the id set with the given ordinal or name. */
  atomOf(set: number | string, index: number): Atom {
    return this.orbits[this.sets.findIndex(({ ordinal, name }) => ordinal === set || name === set)][index];
  }

  encode(value: TlaValue): unknown {
    if (typeof value !== "object") return value;
    if (value instanceof Atom) return value.orbit < 0 ? codeOf(value) : this.idOf(value);
    if (this.sets.length > 0 && hasSymmetric(value)) {
      const stored = this.#asObjects.get(value) ?? this.#structure(value);
      this.#asObjects.set(value, stored);
      return stored;
    }
    return storedCodeOf(value);
  }

  decode(stored: unknown): TlaValue {
    if (typeof stored === "string")
      return this.cached(stored, () => valueOfCode(stored, this.#names, this.#shared));
    if (typeof stored !== "object") return stored as number | boolean;
    if (isId(stored)) return this.atomOf(stored.set, indexOfId(stored));
    let value = this.#ofObjects.get(stored!);
    if (value === undefined) {
      value = this.#rebuilt(stored!);
      this.#ofObjects.set(stored!, value);
      this.#asObjects.set(value, stored!);
    }
    return value;
  }

  /** Equal members of different parts become one object, which is hashed once and compared by identity. */
  readonly #shared = (code: string, value: TlaValue): TlaValue => this.cached(code, () => value);

  #structure(value: FiniteSet | Mapping): object {
    if (value instanceof FiniteSet) return ImmutableSet(value.members.map((member) => this.encode(member)));
    if (value.keys?.some(hasSymmetric))
      return ImmutableMap(entriesOf(value).map(([key, item]) => [this.encode(key), this.encode(item)]));
    const pattern = new Mapping(
      value.keys,
      value.values.map((item) => (hasSymmetric(item) ? HOLE : item)),
    );
    return List([pattern, ...value.values.filter(hasSymmetric)].map((item) => this.encode(item)));
  }

  #rebuilt(stored: object): FiniteSet | Mapping {
    if (isList(stored)) {
      const { keys, values } = this.decode(stored.get(0)) as Mapping;
      let at = 1;
      return new Mapping(
        keys,
        values.map((item) => (item === HOLE ? this.decode(stored.get(at++)) : item)),
      );
    }
    // Use `every`, because the symmetry audit treats iteration as order-dependent. The items are sorted afterwards.
    if (isSet(stored)) {
      const members: TlaValue[] = [];
      stored.every((member) => members.push(this.decode(member)) > 0);
      return setOf(members);
    }
    const entries: [TlaValue, TlaValue][] = [];
    (stored as ImmutableMap<unknown, unknown>).every(
      (item, key) => entries.push([this.decode(key), this.decode(item)]) > 0,
    );
    return fromEntries(entries);
  }

  /** Returns the cached value of a code or an encoding. The two never begin with the same character. */
  cached(text: string, decode: () => TlaValue): TlaValue {
    const known = this.#young.get(text);
    if (known !== undefined) return known;
    const value = this.#old.get(text) ?? decode();
    this.#size += text.length + ENTRY_SIZE;
    if (this.#size > MEMOIZED_MAX) [this.#old, this.#young, this.#size] = [this.#young, new Map(), 0];
    this.#young.set(text, value);
    return value;
  }
}
