import type { TransitionSystem } from "../../../src/changes/diff/behaviours.ts";
import { type Inclusion, inclusionInParts } from "../../../src/changes/diff/inclusion.ts";

/** Runs `inclusionInParts` to its end. */
export function inclusionOf(a: TransitionSystem, b: TransitionSystem, pairsMax: number): Inclusion {
  const comparing = inclusionInParts(a, b, pairsMax);
  for (;;) {
    const { done, value } = comparing.next();
    if (done === true) return value;
  }
}
