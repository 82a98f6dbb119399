import { CapacityError } from "../parts/capacity-error.ts";
import { supposing } from "./evaluate-spec.ts";

/**
 * Evaluates a spec's function on a state that may be unreachable, like `supposing`. Rethrows a CapacityError, because a
 * full table says nothing about the spec and must end the search.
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
