/** Runs functions of a spec on a state that need not be reachable, while a search goes on. */

import { CapacityError } from "../parts/capacity-error.ts";
import { supposing } from "./evaluate-spec.ts";

/** As `supposing`; but that there is no more room for values says nothing of the spec, and ends the search. */
export function attempted<T>(run: () => T): T | null {
  let full: CapacityError | null = null;
  const made = supposing(() => {
    try {
      return run();
    } catch (error) {
      if (error instanceof CapacityError) full = error;
      throw error;
    }
  });
  if (full !== null) throw full;
  return made;
}
