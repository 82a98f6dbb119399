/**
 * Refuses, in a split search, to compare two collections or records by identity. `set.add(x) === set` tells whether a Set
 * has x, and of a view it would not. check/load/comparisons.ts has a spec's module report its comparisons here.
 */
import { Map as ImmutableMap, isImmutable, List, Record } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import { isId } from "../../spec/ids.ts";
import { isValueObject } from "../../spec/value.ts";
import { viewOf } from "../record-view.ts";
import { isCollectionView } from "./collection-view.ts";

/** The name of the global symbol under which a module finds the function that it reports to. */
export const COMPARED = "dscheck.compared";

function isCompound(value: object): boolean {
  return isImmutable(value) || isValueObject(value);
}

/** Refuses such comparisons in this thread from now on. */
export function refuseIdentity(): void {
  Reflect.set(globalThis, Symbol.for(COMPARED), (a: object, b: object): void => {
    if (!isId(a) && !isId(b) && isCompound(a) && isCompound(b))
      throw new RuleError("compares two collections or records with === in place of is()");
  });
  for (const { prototype } of [ImmutableMap, List, Record])
    for (const name of ["update", "updateIn"]) watchDefault(prototype, name);
}

/** `update(key, otherwise, change)` leaves a missing key missing if `change` returns the very object `otherwise`. */
function watchDefault(prototype: object, name: string): void {
  const original = Reflect.get(prototype, name) as (...given: unknown[]) => unknown;
  const isView = (value: unknown): boolean => isCollectionView(value) || viewOf(value) !== undefined;
  function value(this: unknown, ...given: unknown[]): unknown {
    const [key, otherwise, change] = given;
    if (typeof change !== "function" || !isImmutable(otherwise)) return original.apply(this, given);
    return original.call(this, key, otherwise, (old: unknown) => {
      const made: unknown = change(old);
      if (old === otherwise && made !== old && (isView(old) || isView(made)) && otherwise.equals(made))
        throw new RuleError(`gives ${name}() a function that returns a value equal to the default`);
      return made;
    });
  }
  Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
}
