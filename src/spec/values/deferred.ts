/** Fills a long array at its first use, so that a declaration can refuse it by its length without the memory for it. */

const lengths = new WeakMap<object, number>();

/**
 * Returns a proxy of the empty array `items`. The proxy calls `fill` before the first use that depends on the contents.
 * `fill` must add `length` items.
 */
export function deferred<List extends unknown[]>(items: List, length: number, fill: () => void): List {
  const filled = (): List => {
    if (lengths.delete(proxy)) fill();
    return items;
  };
  const readyFor = (key: string | symbol): List =>
    typeof key === "string" && key !== "length" && Number.isNaN(Number(key)) ? items : filled();
  const proxy: List = new Proxy(items, {
    get: (_, key, receiver) => Reflect.get(readyFor(key), key, receiver),
    has: (_, key) => Reflect.has(readyFor(key), key),
    ownKeys: () => Reflect.ownKeys(filled()),
    getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(readyFor(key), key),
    defineProperty: (_, key, descriptor) => Reflect.defineProperty(filled(), key, descriptor),
    deleteProperty: (_, key) => Reflect.deleteProperty(filled(), key),
    preventExtensions: () => Reflect.preventExtensions(filled()),
  });
  lengths.set(proxy, length);
  return proxy;
}

/** Returns the length of an array that has not been filled yet, or undefined for any other object. */
export function deferredLength(items: object): number | undefined {
  return lengths.get(items);
}
