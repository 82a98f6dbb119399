/** Returns an array of `count` empty places. Filling it is faster than growing an empty array. */
export function blanks<T>(count: number): (T | undefined)[] {
  return new Array(count);
}
