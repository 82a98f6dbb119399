/** Collects *misses*: an EXCEPT outside its function's domain, or an UNCHANGED of a variable that the step changed. */
import type { Place } from "../errors.ts";

let misses: Place[] | null = null;

export function missed(place: Place): void {
  if (misses?.includes(place) === false) misses.push(place);
}

/** Calls `run(given)`, and adds the places of its misses to `into`. */
export function collectingMisses<Given, T>(into: Place[], run: (given: Given) => T, given: Given): T {
  const outer = misses;
  misses = into;
  try {
    return run(given);
  } finally {
    misses = outer;
  }
}

/** Holds the misses in constants and Init, which a thread evaluates only once, possibly before the search begins. */
export class LastingMisses {
  readonly #places = new Set<Place>();
  #listener: ((place: Place) => void) | null = null;

  watch<T>(run: () => T): T {
    const places: Place[] = [];
    const result = collectingMisses(places, run, undefined);
    for (const place of places) {
      this.#places.add(place);
      this.#listener?.(place);
    }
    return result;
  }

  /** Passes all misses so far, and all later ones, to `next`. */
  forwardTo(next: (place: Place) => void): void {
    this.#listener = next;
    for (const place of this.#places) next(place);
  }
}
