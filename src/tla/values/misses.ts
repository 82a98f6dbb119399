/**
 * Collects *misses*, which are legal but often mistakes. A miss is an EXCEPT with a key outside the function's domain,
 * or an UNCHANGED of a variable that the step has changed.
 */
import type { SourceLocation } from "../../spec/call-site.ts";

let misses: SourceLocation[] | null = null;

let missCount = 0;

/** Counts the misses in this thread, including those that are not collected. */
export const missesSoFar = (): number => missCount;

export function missed(place: SourceLocation): void {
  missCount++;
  if (misses?.includes(place) === false) misses.push(place);
}

export function collectingMisses<Given, T>(
  into: SourceLocation[],
  run: (given: Given) => T,
  given: Given,
): T {
  const outer = misses;
  misses = into;
  try {
    return run(given);
  } finally {
    misses = outer;
  }
}

/**
 * Stores the misses from constants and Init, and forwards them once a listener exists. They must be stored because a
 * thread evaluates those formulas only once, possibly before the listener is set.
 */
export class LastingMisses {
  readonly #places = new Set<SourceLocation>();
  #listener: ((place: SourceLocation) => void) | null = null;

  watch<T>(run: () => T): T {
    const places: SourceLocation[] = [];
    const result = collectingMisses(places, run, undefined);
    for (const place of places) {
      this.#places.add(place);
      this.#listener?.(place);
    }
    return result;
  }

  forwardTo(next: (place: SourceLocation) => void): void {
    this.#listener = next;
    for (const place of this.#places) next(place);
  }
}
