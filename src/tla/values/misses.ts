/** Reports an EXCEPT outside the domain of its function, and an UNCHANGED of a variable that the step has changed. */
import type { Place } from "../errors.ts";

let misses: Place[] | null = null;

export function missed(place: Place): void {
  if (misses?.includes(place) === false) misses.push(place);
}

/** Runs an evaluation, and adds the places of its misses to a list. */
export function collectingMisses<Given, T>(into: Place[], run: (given: Given) => T, given: Given): T {
  const outer = misses;
  misses = into;
  try {
    return run(given);
  } finally {
    misses = outer;
  }
}

/** Keeps the misses of what a thread evaluates only once, perhaps before a search begins: constants and the initial predicate. */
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

  /** Reports the misses so far, and all later ones. */
  forwardTo(next: (place: Place) => void): void {
    this.#listener = next;
    for (const place of this.#places) next(place);
  }
}
