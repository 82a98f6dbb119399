/** The data reads and the observations (src/spec/doubts.ts) of a thread that runs the spec for a search on Spark. */
import { listenToDoubts, type Observation } from "../spec/doubts.ts";
import { type DataRead, dataReads, type FileCopies, watchFiles } from "./data-reads.ts";

export interface ThreadObservations {
  readonly reads: readonly DataRead[];
  readonly observations: readonly Observation[];
}

const observations: Observation[] = [];

/** Call this before the spec loads. */
export function beginSeeing(copies: FileCopies): void {
  watchFiles(copies);
  listenToDoubts((observation) => observations.push(observation));
}

/**
 * Also returns what earlier calls have returned. Spark may drop the result of a task, and a later task would not repeat
 * that task's memoized evaluations.
 */
export function seenSoFar(): ThreadObservations {
  return { reads: dataReads(), observations: [...observations] };
}
