/** Reports an EXCEPT outside the domain of its function, and an UNCHANGED of a variable that the step has changed. */
import type { Place } from "../errors.ts";

type Listener = ((place: Place) => void) | null;

let listener: Listener = null;

export function missed(place: Place): void {
  listener?.(place);
}

/** Runs an evaluation, and reports its misses to `next`; with null they are not reported. */
export function watchingMisses<T>(next: Listener, run: () => T): T {
  const outer = listener;
  listener = next;
  try {
    return run();
  } finally {
    listener = outer;
  }
}
