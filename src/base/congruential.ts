/** Returns the next seed, in [0, 2^32), of the linear congruential generator with the constants of Numerical Recipes. */
export function nextSeed(seed: number): number {
  return (Math.imul(seed, 1664525) + 1013904223) >>> 0;
}
