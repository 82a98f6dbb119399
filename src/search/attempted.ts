/** Runs functions of a spec on a state that need not be reachable, while a search goes on. */

import { supposing } from "../engine/evaluation/evaluate-spec.ts";
import { CapacityError } from "../engine/parts/part-store.ts";

/** As `supposing`; but that there is no more room for values says nothing of the spec, and ends the search. */
export function attempted<T>(evaluate: () => T): T | null {
  let full: CapacityError | null = null;
  const made = supposing(() => {
    try {
      return evaluate();
    } catch (error) {
      if (error instanceof CapacityError) full = error;
      throw error;
    }
  });
  if (full !== null) throw full;
  return made;
}
