/**
 * Like `items.map`, for arrays that every evaluation creates. The built-in method returns another kind of array once V8
 * has optimized its caller, which deoptimizes every function that was compiled for the first kind.
 */
export function mapped<T, Made>(items: readonly T[], make: (item: T) => Made): Made[] {
  const made: Made[] = [];
  for (let at = 0; at < items.length; at++) made.push(make(items[at]!));
  return made;
}
