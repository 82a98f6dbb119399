/** Returns the value that a Map or WeakMap has for `key`. If there is none, stores and returns the result of `make`. */
export function cached<Key, Value extends object | string>(
  cache: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  make: () => Value,
): Value {
  const known = cache.get(key);
  if (known !== undefined) return known;
  const made = make();
  cache.set(key, made);
  return made;
}
