/**
 * Makes Set and Map note when a spec reads their iteration order (spec/values/order-reads.ts). Their results do not
 * change.
 *
 * A spec gets the library's own Sets and Maps, so the patch is on the prototypes. Every method notes a read unless it
 * is listed here as independent of order; this covers methods of later versions. OrderedSet and OrderedMap note
 * nothing.
 */
import {
  Collection,
  Map as ImmutableMap,
  Set as ImmutableSet,
  isCollection,
  isKeyed,
  isOrdered,
  isSeq,
  List,
  Record,
  Seq,
  Stack,
} from "immutable";
import { mustTestAll } from "../../spec/values/early-stops.ts";
import { orderReads } from "../../spec/values/order-reads.ts";

let isWatching = false;

/**
 * The methods of Set and Map whose result does not depend on the order. They call their callbacks in some order, but
 * only an impure callback can observe that.
 */
const FREE_OF_ORDER =
  "constructor toString toSource inspect equals hashCode get getIn has hasIn includes contains isEmpty isSubset every some " +
  "filter filterNot add set setIn remove delete removeIn deleteIn removeAll deleteAll clear update updateIn " +
  "withMutations asMutable asImmutable wasAltered";

/** Methods whose result does not depend on the order, although they call methods that note a read. */
const FREE_AS_WHOLE =
  "isSuperset count countBy groupBy partition map flatten flatMap chain union intersect subtract merge " +
  "mergeWith concat toSet toMap";

/** These methods may append a Set or ids to a List inside a Map. The methods that they call note that read. */
const NESTED_MERGES = "mergeIn mergeDeep mergeDeepWith mergeDeepIn";

/** Methods that are independent of order only on a Set. On a Map, entries may get the same key, and the last wins. */
const FREE_IN_SETS = ["flatten", "flatMap"];

/** Patches the Sets and Maps of this thread. */
export function watchOrderReads(): void {
  if (isWatching) return;
  isWatching = true;
  const free = new Set(`${FREE_OF_ORDER} ${NESTED_MERGES}`.split(" "));
  const freeAsWhole = new Set(FREE_AS_WHOLE.split(" "));
  const isFreeAsWhole = (prototype: object, name: string | symbol): boolean =>
    freeAsWhole.has(String(name)) &&
    (prototype === ImmutableSet.prototype || !FREE_IN_SETS.includes(String(name)));
  for (const prototype of [ImmutableSet.prototype, ImmutableMap.prototype] as object[])
    for (const name of methodsOf(prototype))
      if (!free.has(String(name))) wrap(prototype, name, isFreeAsWhole(prototype, name) ? ignoring : noting);
  for (const { prototype } of [ImmutableSet, ImmutableMap]) {
    wrap(prototype, "some", (original) => testingAll(original, true));
    wrap(prototype, "every", (original) => testingAll(original, false));
  }
  // Every traversal of a Map or a Set ends up calling one of these two methods.
  for (const name of ["__iterate", "__iterator"]) wrap(ImmutableMap.prototype, name, counting);
  // `toJS` is patched separately, because it traverses nested Sets and Maps through a private method.
  for (const { prototype } of [List, Stack, Record]) wrap(prototype, "toJS", notingTraversals);
  // `flatten` traverses inner collections by a private method, and its result has their order.
  for (const { prototype } of [Collection.Indexed, Seq.Indexed, Seq.Keyed, Seq.Set])
    wrap(prototype, "flatten", notingInner);
}

function notingTraversals(original: Method): Method {
  return function () {
    const before = orderReads.traversalCount;
    const result = original.call(this);
    orderReads.wasRead ||= orderReads.traversalCount !== before;
    return result;
  };
}

/** Wraps a method that stops at the answer `decisive`, so that the audit can make it test all members. */
function testingAll(original: Method, decisive: boolean): Method {
  return function (test, self) {
    if (!mustTestAll(this) || typeof test !== "function" || isOrdered(this as unknown))
      return original.call(this, test, self);
    let answer = !decisive;
    original.call(this, (...given: unknown[]) => {
      if (Boolean(Reflect.apply(test, self, given)) === decisive) answer = decisive;
      return !decisive;
    });
    return answer;
  };
}

function counting(original: Method): Method {
  return function (first, second) {
    if (this.size > 1) orderReads.traversalCount++;
    return original.call(this, first, second);
  };
}

/** Wraps a method that reads the order of the collections inside a collection. */
function notingInner(original: Method): Method {
  const holdsUnordered = (item: unknown): boolean =>
    isCollection(item) && ((!isOrdered(item as unknown) && item.count() > 1) || item.some(holdsUnordered));
  return function (...given) {
    // Assume the worst for a lazy sequence, because inspecting it would evaluate it twice.
    orderReads.wasRead ||= isSeq(this) || holdsUnordered(this);
    return original.apply(this, given);
  };
}

type Method = (this: ImmutableSet<unknown>, ...given: unknown[]) => unknown;

/** Returns the names of an object's own and inherited methods, except the library's private ones. */
function methodsOf(object: object): Set<string | symbol> {
  const found = new Set<string | symbol>();
  for (let at = object; at !== Object.prototype && at !== null; at = Object.getPrototypeOf(at) as object)
    for (const name of Reflect.ownKeys(at)) {
      if (typeof name === "string" && /^(__|@@)/.test(name)) continue;
      if (typeof Reflect.getOwnPropertyDescriptor(at, name)?.value === "function") found.add(name);
    }
  return found;
}

function wrap(prototype: object, name: string | symbol, wrapper: (original: Method) => Method): void {
  const original = Reflect.get(prototype, name) as Method;
  const value = wrapper(original);
  Object.defineProperty(value, "name", { value: original.name });
  Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
}

/** Wraps a method so that each call on an unordered collection with several members notes a read. */
function noting(original: Method): Method {
  return function (...given) {
    if (!orderReads.wasRead && this.size > 1 && !isOrdered(this)) orderReads.wasRead = true;
    return original.apply(this, given);
  };
}

/**
 * Wraps an order-independent method, so that only its callbacks can note a read of order. In two cases the result does
 * depend on an argument's order, so the wrapper lets the method note reads as usual:
 * - `this` is an ordered collection.
 * - `this` is a Map, and an argument lists pairs, of which the last with a key wins.
 */
function ignoring(original: Method): Method {
  return function (...given) {
    const keepsOrder = isOrdered(this) || (isKeyed(this) && given.some(mayRepeatKeys));
    if (orderReads.wasRead || keepsOrder) return original.apply(this, given);
    let isNoted = false;
    const heard = given.map((one) =>
      typeof one !== "function"
        ? one
        : function (this: unknown, ...all: unknown[]): unknown {
            orderReads.wasRead = false;
            const result = Reflect.apply(one, this, all) as unknown;
            isNoted ||= orderReads.wasRead;
            return result;
          },
    );
    const result = original.apply(this, heard);
    orderReads.wasRead = isNoted;
    return result;
  };
}

function mayRepeatKeys(given: unknown): boolean {
  return typeof given === "object" && given !== null && Symbol.iterator in given && !isKeyed(given);
}
