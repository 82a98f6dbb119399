/**
 * Histories that are kept by round: a Map with an entry for each round. When a round closes, `List([entry])` replaces its
 * number as the key. No number equals that key, and closed rounds with equal entries share it, so the Map stays finite.
 * That changes no result, because the tests give the spec a stand-in for the Map. It allows only the calls that cannot see
 * the difference, and a look-up of one closed round, for which each possible result is tried.
 */

import { type Map as ImmutableMap, isMap, isOrdered, List } from "immutable";
import { TESTED_ROUNDS } from "../../../spec/rounds.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { breaksRounds } from "../../reduce-off.ts";
import { WIDEST_GAP } from "./test-numbers.ts";

type Entries = ImmutableMap<unknown, unknown>;

/**
 * A merged entry stands for any number of rounds. So `every` and `some` visit each entry once with each of these keys. That
 * changes the answer of a property that counts its visits, or takes the key as an optional parameter.
 */
const SUPPOSED_KEYS = [...Array.from({ length: TESTED_ROUNDS }, (_, at) => at + 1), WIDEST_GAP];

export function entriesOf({ name }: StateVariable, history: unknown): Entries {
  if (isMap(history) && !isOrdered(history as unknown)) return history;
  throw breaksRounds(`the history ${name} is no Map, but \`renumber.byRound\` lists it`);
}

export function merged(entries: Entries, keepsKey: (round: number) => boolean): Entries {
  return entries.mapKeys((key, entry) => (typeof key === "number" && !keepsKey(key) ? List([entry]) : key));
}

/** Makes stand-ins for one evaluation, and notes a call that they do not allow. */
export class StandIns {
  /** The name of the first member that was used wrongly. */
  misused: string | null = null;
  /** Whether `every` or `some` was called. */
  hasVisited = false;
  /** The entries that the look-up of a closed round might have found. */
  candidates: readonly unknown[] = [];
  /** The Map and the key of that look-up. */
  #lookedUp: { readonly entries: Entries; readonly key: unknown } | null = null;
  readonly #guess: number | null;
  readonly #isKey: (key: unknown) => boolean;
  readonly #made = new Set<unknown>();

  /** `isKey`: whether the entry of a round still has its key. `guess`: an index of `candidates`; null for no entry. */
  constructor(isKey: (key: unknown) => boolean, guess: number | null = null) {
    this.#guess = guess;
    this.#isKey = isKey;
  }

  has(candidate: unknown): boolean {
    return this.#made.has(candidate);
  }

  /** A property may look up a round, or test all entries without their keys. */
  forProperty(entries: Entries): unknown {
    const testing = (name: "every" | "some") => (test: (entry: unknown, key: number) => boolean) => {
      if (test.length > 1) this.misused ??= name;
      this.hasVisited = true;
      return entries[name]((entry) => SUPPOSED_KEYS[name]((key) => test(entry, key)));
    };
    return this.#standIn(entries, {
      get: (key: unknown, otherwise?: unknown) => this.#guessed(entries, key).get(key, otherwise),
      has: (key: unknown) => this.#guessed(entries, key).has(key),
      every: testing("every"),
      some: testing("some"),
      isEmpty: () => entries.isEmpty(),
    });
  }

  /** An append may use only the entry of its own round. So the events of different rounds commute. */
  forAppend(entries: Entries): unknown {
    const changing =
      (name: "set" | "update") =>
      (...given: unknown[]) =>
        this.forAppend(this.#keyed(entries, name, given) as Entries);
    return this.#standIn(entries, {
      get: (...given: unknown[]) => this.#keyed(entries, "get", given),
      has: (...given: unknown[]) => this.#keyed(entries, "has", given),
      set: changing("set"),
      update: changing("update"),
    });
  }

  #guessed(entries: Entries, key: unknown): Entries {
    if (this.#isKey(key)) return entries;
    this.#lookedUp ??= { entries, key };
    if (this.#lookedUp.entries !== entries || this.#lookedUp.key !== key) this.misused ??= "get";
    this.candidates = [...entries.values()];
    return this.#guess === null ? entries : entries.set(key, this.candidates[this.#guess]);
  }

  #keyed(entries: Entries, name: "get" | "has" | "set" | "update", given: readonly unknown[]): unknown {
    if (!this.#isKey(given[0])) this.misused ??= name;
    return Reflect.apply(entries[name], entries, given);
  }

  #standIn(entries: Entries, allowed: object): unknown {
    const standIn = new Proxy(allowed, {
      get: (target, name) => {
        // Immutable.js recognizes its collections by such members.
        if (String(name).startsWith("@@__IMMUTABLE")) return Reflect.get(entries, name);
        if (!Object.hasOwn(target, name)) this.misused ??= String(name);
        return Reflect.get(target, name);
      },
    });
    this.#made.add(standIn);
    return standIn;
  }
}
