/**
 * Evaluates a range such as `s.get(messages).filter(isRequest)` for one member, without reading the others.
 *
 * While `selecting` runs, `filter` and a few other methods of a view return a selection in place of a collection. It knows
 * whether that member is among its own. It can be filtered again and returned; any other use ends the split search.
 */
import { RuleError } from "../../spec/errors.ts";
import { seesPositions } from "../../spec/unordered.ts";
import type { Entry } from "./split.ts";

export const SELECTING_METHODS: readonly string[] = ["filter", "filterNot", "keySeq"];

interface Selectable {
  readonly isMap: boolean;
}

export interface Selection {
  readonly of: Selectable;
  /** The member, if it is among those selected. */
  readonly entry: Entry | null;
  /** Whether it is a sequence of the keys, and no Set or Map. */
  readonly isKeys: boolean;
}

/** Set while a range runs, but not while a function runs that it gave to `filter`. */
let current: { of: Selectable | null; readonly entry: Entry | null; readonly tests: unknown[] } | null = null;

const selections = new WeakMap<object, Selection>();

function during<T>(now: typeof current, run: () => T): T {
  const before = current;
  current = now;
  try {
    return run();
  } finally {
    current = before;
  }
}

/**
 * Runs a range for a member of a collection. If these are null, it is for no member of the first that it selects from.
 * Adds to `tests` each function that the range filters with.
 */
export function selecting<T>(
  of: Selectable | null,
  entry: Entry | null,
  range: () => T,
  tests: unknown[] = [],
): T {
  return during({ of, entry, tests }, range);
}

export function selectionIn(value: unknown): Selection | undefined {
  return selections.get(value as object);
}

/** Returns what one of SELECTING_METHODS makes of a collection; undefined if no range runs for a member of it. */
export function selection(of: Selectable, method: string, given: readonly unknown[]): object | undefined {
  if (current === null) return undefined;
  current.of ??= of;
  return current.of === of ? select({ of, entry: current.entry, isKeys: false }, method, given) : undefined;
}

function select(from: Selection, method: string, [test, context]: readonly unknown[]): object {
  // In a sequence of keys, positions are the keys.
  if (from.isKeys && (!method.startsWith("filter") || seesPositions(test))) refuse();
  if (!method.startsWith("filter")) return proxyOf({ ...from, isKeys: true });
  const { of, entry } = from;
  current!.tests.push(test);
  if (entry === null) return proxyOf(from);
  const given = from.isKeys ? [entry.key] : [of.isMap ? entry.value : entry.key, entry.key, proxyOf(from)];
  const answer = during(null, () => Reflect.apply(test as () => unknown, context, given));
  return proxyOf(Boolean(answer) === (method === "filter") ? from : { ...from, entry: null });
}

function refuse(): never {
  throw new RuleError("has a range that does more with the members that it selects than to return them");
}

function proxyOf(selected: Selection): object {
  const get = (_: object, name: string | symbol): unknown =>
    typeof name === "string" && SELECTING_METHODS.includes(name) && current !== null
      ? (...given: unknown[]) => select(selected, name, given)
      : refuse();
  const proxy = new Proxy({}, { get, has: refuse, ownKeys: refuse, getPrototypeOf: refuse });
  selections.set(proxy, selected);
  return proxy;
}
