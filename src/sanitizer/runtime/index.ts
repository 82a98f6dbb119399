/**
 * The module that every bundle of a spec imports. The lint rules insert calls of its exports into the spec. Importing
 * it installs the guards that must be in place before the spec loads.
 */
import { createRequire, syncBuiltinESMExports } from "node:module";
import { specScope } from "../../base/spec-scope.ts";
import { currentAttempt, identical, isValue } from "../../engine/identity/comparisons.ts";
import { haveSameContent, isCompound, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { uneditWith } from "../../spec/source-facts.ts";
import { isId } from "../../spec/values/ids.ts";
import { areOneSubset, Unordered } from "../../spec/values/unordered.ts";
import { isLoading, watchClocks } from "../patches/clocks.ts";
import { refuseMistakenKeys } from "../patches/mistaken-keys.ts";
import { watchOrderReads } from "../patches/order-reads.ts";
import { refuseUnknownFields } from "../patches/record-fields.ts";
import { unedited } from "../printed.ts";
import { rememberShared } from "../reuse/shared-objects.ts";
import { listing, refuseDifference, refuseLookalikes, watchLiterals } from "./literals.ts";

export { catchable, plainData, printed, prints } from "../patches/clocks.ts";
export { recordFields } from "../patches/record-fields.ts";
export { notNull, notUndefined } from "./absent.ts";
export { branchLog } from "./branch-log.ts";
export * from "./discarded.ts";
export { joined, sorted } from "./id-texts.ts";
export { copied, equated, is, listed } from "./literals.ts";
export { indexed, member, owner, SELF } from "./members.ts";
export { operand } from "./operands.ts";
export { placeOf } from "./places.ts";
export { SpecMap, SpecSet, SpecWeakMap, SpecWeakSet } from "./tables.ts";

watchClocks();
uneditWith(unedited);
refuseMistakenKeys(() => currentAttempt() !== null || isLoading());
refuseUnknownFields();
watchLiterals();
watchOrderReads();

/** Calls `undo` when the thread has finished its job on this spec. */
export function afterJob(undo: () => void): void {
  specScope.defer(undo);
}

const objectsAreIdentical = (a: unknown, b: unknown): boolean => identical(a, b) || refuseDifference(a, b);

/** Replaces `a === b`. */
export function strict(a: unknown, b: unknown): boolean {
  return typeof a === "object" && typeof b === "object" ? objectsAreIdentical(a, b) : a === b;
}

/** Replaces an `a === b` that may be the fast path of a deep comparison. Unlike `strict`, it accepts literals. */
export function generic(a: unknown, b: unknown): boolean {
  return typeof a === "object" && typeof b === "object" ? identical(a, b) : a === b;
}

/**
 * Replaces `a === b || rest()` if `stops` is true, and `a !== b && rest()` if it is false. `rest` has no effects. If
 * `rest()` equals `stops`, the identity of `a` and `b` is irrelevant, so the engine need not evaluate the spec again.
 */
export function shortcut(a: unknown, b: unknown, rest: () => unknown, stops: boolean, isOwn = true): unknown {
  if (!isObject(a) || !isObject(b)) return a === b ? stops : rest();
  if (identical(a, b, () => rest() === stops)) return stops;
  const answer = rest();
  if (isOwn && answer !== stops) refuseDifference(a, b);
  return answer;
}

/**
 * Patches the assertions of Node.js to compare like a spec's `===`, and the deep comparisons to compare like `same`.
 * Called by bundles that import them.
 */
export function watchAssertions(): void {
  const assert = createRequire(import.meta.url)("node:assert") as { readonly strict: object };
  for (const owner of [assert, assert.strict])
    for (const name of ["equal", "notEqual", "strictEqual", "notStrictEqual"]) {
      const original = Reflect.get(owner, name) as (...given: unknown[]) => void;
      Reflect.set(owner, name, (...given: unknown[]) =>
        original(...(isValue(given[0]) && identical(given[0], given[1]) ? given.with(1, given[0]) : given)),
      );
    }
  const deep = ["deepEqual", "notDeepEqual", "deepStrictEqual", "notDeepStrictEqual", "isDeepStrictEqual"];
  for (const owner of [assert, assert.strict, createRequire(import.meta.url)("node:util") as object])
    for (const name of deep.filter((one) => one in owner)) {
      const original = Reflect.get(owner, name) as (...given: unknown[]) => unknown;
      Reflect.set(owner, name, (a: unknown, b: unknown, ...rest: unknown[]) => {
        // Compare by content, because Node.js would compare Immutable.js internals, which vary between equal values.
        if (!isCompound(a) || !isCompound(b)) return original(a, b, ...rest);
        return original(a, haveSameContent(a, b) ? a : { differs: b }, ...rest);
      });
    }
  syncBuiltinESMExports();
}

/** Replaces `a == b`. */
export function loose(a: unknown, b: unknown): boolean {
  // biome-ignore lint/suspicious/noDoubleEquals: this function stands for that operator.
  return isObject(a) && isObject(b) ? objectsAreIdentical(a, b) : a == b;
}

/** Replaces `Object` where a bundle uses its `is`, `keys`, `values` or `entries`. */
export const objects: object = Object.create(Object, {
  is: {
    value: (a: unknown, b: unknown): boolean => (isObject(a) ? objectsAreIdentical(a, b) : Object.is(a, b)),
  },
  keys: { value: listing("keys") },
  values: { value: listing("values") },
  entries: { value: listing("entries") },
});

rememberShared(objects);

/** Rewrites `switch (x) { case y: }` to compare by `strict`: `x` becomes a Switched, and `y` becomes `matching(y)`. */
export class Switched {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  matching(test: unknown): this | null {
    return strict(this.#value, test) ? this : null;
  }
}

/** Wraps an object whose `includes`, `indexOf` or `lastIndexOf` is used, so that an array compares by `identical`. */
export function searched(given: unknown): unknown {
  return Array.isArray(given) ? new Searched(given) : given;
}

/**
 * Returns `object`, which is the value of `base?.x` in a rewritten `base?.x.name`. If `object` is nullish but `base` is
 * not, throws the TypeError that the original expression would have thrown.
 */
export function linked(object: unknown, base: unknown, name: string): unknown {
  const isMissing = (value: unknown): boolean => value === null || value === undefined;
  if (isMissing(object) && !isMissing(base))
    throw new TypeError(`Cannot read properties of ${object} (reading '${name}')`);
  return object;
}

type Search = "includes" | "indexOf" | "lastIndexOf";
type Sought = [wanted: unknown, from?: number];

class Searched {
  readonly #items: readonly unknown[];

  constructor(items: readonly unknown[]) {
    this.#items = items;
  }

  /** Runs a search method. `self` is a plain array if the spec wrote `Array.prototype.includes.call(array, x)`. */
  static search(self: Searched | readonly unknown[], name: Search, given: Sought): unknown {
    const items = self instanceof Searched ? self.#items : self;
    const [wanted, ...rest] = given;
    const method = Array.isArray(items) ? items[name] : Array.prototype[name];
    if (isObject(wanted) && !isId(wanted) && Array.isArray(items))
      for (const item of Unordered.itemsOf(items))
        if (!areOneSubset(item, wanted)) refuseLookalikes(item, wanted);
    if (!isValue(wanted) && !(wanted instanceof Unordered)) return Reflect.apply(method, items, given);
    if (name === "includes" && rest.length === 0) {
      const all = Unordered.itemsOf(items);
      return all.includes(wanted) ? identical(wanted, wanted) : all.some((item) => identical(item, wanted));
    }
    // Search a lazy array of comparison results, so that the native method handles the start index and the direction.
    const answers = new Proxy(
      {},
      {
        has: () => true,
        get: (_, key) => (key === "length" ? items.length : identical(items[Number(key)], wanted)),
      },
    );
    return Reflect.apply(Array.prototype[name], answers, [true, ...rest]);
  }

  includes(...given: Sought): unknown {
    return Searched.search(this, "includes", given);
  }

  indexOf(...given: Sought): unknown {
    return Searched.search(this, "indexOf", given);
  }

  lastIndexOf(...given: Sought): unknown {
    return Searched.search(this, "lastIndexOf", given);
  }
}

/** Refuses `wasAltered` on a collection of objects, because its result depends on the identity of those objects. */
export function altered(given: unknown): unknown {
  if (currentAttempt() === null || !isCompound(given)) return given;
  const { toSeq } = given as { readonly toSeq?: () => { some(test: (item: unknown) => boolean): boolean } };
  if (toSeq?.call(given).some(isCompound) === true)
    throw new RuleError(
      "calls wasAltered() on a collection of records or other objects, so the result depends on object identity; use same(before, after)",
    );
  return given;
}
