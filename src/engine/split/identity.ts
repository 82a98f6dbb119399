/**
 * Refuses, in a split search, to compare two collections or records by identity. `set.add(x) === set` tells whether a Set
 * has x, and of a view it would not. check/load/comparisons.ts has a spec's module report its comparisons here.
 */
import { isImmutable } from "immutable";
import { refuseEqualDefaults } from "../../spec/equal-defaults.ts";
import { RuleError } from "../../spec/errors.ts";
import { isId } from "../../spec/ids.ts";
import { isValueObject } from "../../spec/value.ts";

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
  refuseEqualDefaults(() => true);
}
