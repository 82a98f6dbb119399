/**
 * Finds changes to the objects that all specs of a thread share, such as a method added to `Array.prototype` or to
 * Immutable's List. It covers what a self-contained bundle can reach (self-contained.ts).
 */

/** The globals that start no background work, and whose properties show all their state. */
export const WATCHED_GLOBALS: readonly string[] = `undefined NaN Infinity
  isFinite isNaN parseFloat parseInt decodeURIComponent encodeURIComponent
  Object Array String Number Boolean BigInt Symbol Math JSON Reflect Proxy RegExp Date Map Set WeakMap WeakSet
  Error TypeError RangeError ReferenceError SyntaxError
  ArrayBuffer DataView Int8Array Int16Array Int32Array Uint8Array Uint16Array Uint32Array Float64Array`.split(
  /\s+/,
);

/** The contents of each object before the first spec was loaded. */
const remembered = new Map<object, readonly unknown[]>();

/** Remembers everything that is reachable from the watched globals and from `libraries`. Call it after all patches. */
export function rememberBuiltIns(libraries: readonly object[]): void {
  const reached = new Set<unknown>([globalThis, ...libraries]);
  for (const one of reached) {
    if (Object(one) !== one) continue;
    const contents = contentsOf(one as object);
    remembered.set(one as object, contents);
    for (const part of contents) reached.add(part);
  }
}

export function haveBuiltInsChanged(): boolean {
  for (const [object, before] of remembered) {
    const now = contentsOf(object);
    if (now.length !== before.length) return true;
    for (let at = 0; at < now.length; at++) if (!Object.is(now[at], before[at])) return true;
  }
  return false;
}

/** Lists an object's prototype and properties, and calls no getter. */
function contentsOf(object: object): unknown[] {
  if (object === globalThis) return WATCHED_GLOBALS.map((name) => Reflect.get(globalThis, name));
  const contents: unknown[] = [Reflect.getPrototypeOf(object), Reflect.isExtensible(object)];
  for (const key of Reflect.ownKeys(object)) {
    const { value, get, set, writable, enumerable } = Reflect.getOwnPropertyDescriptor(object, key)!;
    contents.push(key, value, get, set, writable, enumerable);
  }
  return contents;
}
