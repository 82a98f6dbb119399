/**
 * Like `items.map`, for hot code. The built-in `map` returns arrays of a different V8 elements kind once its caller is
 * optimized, and that deoptimizes every function that was compiled for the earlier elements kind.
 */
export function mapped<T, Made>(items: readonly T[], make: (item: T) => Made): Made[] {
  const made: Made[] = [];
  for (let at = 0; at < items.length; at++) made.push(make(items[at]!));
  return made;
}
