/** Patches the methods of Immutable.js that make an updated value. */
import { Map as ImmutableMap, Set as ImmutableSet, List, OrderedMap, Record } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { watchingDefault } from "../../spec/equal-defaults.ts";

/** Makes `update` and `updateIn` detect a result that equals the default (spec/equal-defaults.ts). */
export function watchDefaults(): void {
  for (const { prototype } of [ImmutableMap, List, Record])
    for (const name of ["update", "updateIn"]) {
      const value = watchingDefault(name, Reflect.get(prototype, name), 1);
      Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
    }
}

const isWatching = specScope.variable(false);

/** Patching these methods is enough, because the library's other updates, such as `merge` and `setIn`, call them. */
const UPDATES = ["set", "add", "remove", "delete", "withMutations"];

/** Makes each update report its original and its result to the evaluation's `copies`. Most specs never need this. */
export function watchUpdates(): void {
  if (isWatching.value) return;
  isWatching.value = true;
  for (const { prototype } of [ImmutableMap, OrderedMap, ImmutableSet, List, Record])
    for (const name of UPDATES.filter((one) => one in prototype)) {
      const original = Reflect.get(prototype, name) as (...given: unknown[]) => object;
      function value(this: object, ...given: unknown[]): object {
        const result = original.apply(this, given);
        currentAttempt()?.copies?.noteUpdate(result, this);
        return result;
      }
      replaceForSpec(prototype, name, value);
    }
}

/** The patch slows every update down, so the next spec of the thread starts without it. */
function replaceForSpec(prototype: object, name: string, value: unknown): void {
  const own = Object.getOwnPropertyDescriptor(prototype, name);
  Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
  specScope.defer(() => {
    if (Reflect.get(prototype, name) !== value) specScope.retireThread();
    else if (own === undefined) Reflect.deleteProperty(prototype, name);
    else Object.defineProperty(prototype, name, own);
  });
}
