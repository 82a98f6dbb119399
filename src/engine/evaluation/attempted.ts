import { CapacityError } from "../parts/capacity-error.ts";
import { supposing } from "./evaluate-spec.ts";

/**
 * Evaluates a spec's function on a state that may be unreachable. Returns null if it throws, as `supposing` does. But a
 * CapacityError is rethrown: it means that a table is full, which must end the search.
 */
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
