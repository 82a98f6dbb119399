/** The rows of the manifest that test/nightly/manifest.test.ts compares with the reference search. */
import type { RecordedCheck } from "../../src/changes/gate/config.ts";

/** The size limit in distinct states. The reference search takes some milliseconds for each. */
export const STATES_MAX = 10_000;

/** With symmetry, the comparison tries every permutation of every state. */
const NODES_MAX = 5;

/**
 * Whether the nightly test compares a row, or fails. A row that ends at a counterexample has no count of states: then its origin
 * states whether it is within the limit, and the nightly test checks that statement.
 */
export function isCompared({ counts, origin, symmetry, parameters }: RecordedCheck): boolean {
  if (symmetry !== false && Number(parameters?.nodes ?? 0) > NODES_MAX) return false;
  return counts?.distinct === undefined ? origin === "reference" : counts.distinct <= STATES_MAX;
}
