/**
 * As `items.map`, for arrays that each run of a spec's function makes. That method returns another kind of array once V8 has
 * compiled its caller, and every function that was compiled for the first kind is then compiled again.
 */
export function mapped<T, Made>(items: readonly T[], make: (item: T) => Made): Made[] {
  const made: Made[] = [];
  for (let at = 0; at < items.length; at++) made.push(make(items[at]!));
  return made;
}
