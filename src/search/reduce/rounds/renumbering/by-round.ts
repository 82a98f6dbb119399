/**
 * Histories that are kept by round: a Map with an entry for each round. When no other value names a round any more, its
 * entry loses its key, and equal entries merge. That changes no result, because the tests give the spec a stand-in for
 * the Map, which allows only the calls that cannot see the difference.
 */
import { type Map as ImmutableMap, isMap, isOrdered, List } from "immutable";
import type { StateVariable } from "../../../../spec/state/state-variable.ts";
import { RoundsOffWanted } from "../../reduce-off.ts";

type Entries = ImmutableMap<unknown, unknown>;

export function entriesOf({ name }: StateVariable, history: unknown): Entries {
  if (isMap(history) && !isOrdered(history as unknown)) return history;
  throw new RoundsOffWanted(`the history ${name} is no Map, but \`renumber.byRound\` lists it`);
}

export function merged(entries: Entries, isNamed: (round: number) => boolean): Entries {
  return entries.mapKeys((key, entry) => (typeof key === "number" && !isNamed(key) ? List([entry]) : key));
}

/** Makes stand-ins for one evaluation, and notes a call that they do not allow. */
export class StandIns {
  /** The name of the first member that was used wrongly. */
  misused: string | null = null;
  readonly #isKey: (key: unknown) => boolean;
  readonly #made = new Set<unknown>();

  /** `isKey`: whether the function may use the entry with this key. */
  constructor(isKey: (key: unknown) => boolean) {
    this.#isKey = isKey;
  }

  has(candidate: unknown): boolean {
    return this.#made.has(candidate);
  }

  /** A property may look up a round, or test all entries without their keys. */
  forProperty(entries: Entries): unknown {
    const testing = (name: "every" | "some") => (test: (entry: unknown) => boolean) => {
      if (test.length > 1) this.misused ??= name;
      return entries[name]((entry) => test(entry));
    };
    return this.#standIn(entries, { every: testing("every"), some: testing("some"), isEmpty: () => entries.isEmpty() });
  }

  /** An append may use only the entry of its own round. So the events of different rounds commute. */
  forAppend(entries: Entries): unknown {
    const changing = (name: "set" | "update") => (...given: unknown[]) =>
      this.forAppend(this.#keyed(entries, name, given) as Entries);
    return this.#standIn(entries, { set: changing("set"), update: changing("update") });
  }

  #keyed(entries: Entries, name: "get" | "has" | "set" | "update", given: readonly unknown[]): unknown {
    if (!this.#isKey(given[0])) this.misused ??= name;
    return Reflect.apply(entries[name], entries, given);
  }

  #standIn(entries: Entries, methods: object): unknown {
    const allowed = {
      ...methods,
      get: (...given: unknown[]) => this.#keyed(entries, "get", given),
      has: (...given: unknown[]) => this.#keyed(entries, "has", given),
    };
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
