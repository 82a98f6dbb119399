/**
 * Immutable.js hashes a plain object, an array or a symbol with a counter, which decides the order of a large Set of them.
 * If a spec declares its model in that order, all its threads must begin with the same count. The counter cannot be reset.
 */
import { hash } from "immutable";
import { specScope } from "../../base/spec-scope.ts";

/** Retires this thread as soon as the counter advances. Call it once. */
export function watchIdentityHashes(): void {
  // The table of symbols is out of reach, but the library first asks each value for its own hash function.
  Object.defineProperty(Symbol.prototype, "hashCode", {
    get: () => specScope.retireThread(),
    configurable: true,
  });
  const table = tableOfHashes();
  if (table === null) return specScope.retireThread();
  table.set = (object, value) => {
    specScope.retireThread();
    return WeakMap.prototype.set.call(table, object, value);
  };
}

/** Finds the library's private WeakMap. The look-up pretends to succeed, so the counter stays as it is. */
function tableOfHashes(): WeakMap<WeakKey, number> | null {
  const { get } = WeakMap.prototype;
  let table: WeakMap<WeakKey, number> | null = null;
  WeakMap.prototype.get = function () {
    table = this;
    return 0;
  };
  hash({});
  WeakMap.prototype.get = get;
  return table;
}
