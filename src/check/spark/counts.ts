/**
 * The counts and findings of a search whose levels are expanded by many processes, as plain data. Each process counts,
 * and the results are added up.
 */

import { STATS } from "../../engine/store/memory.ts";
import type { SearchFailure } from "../../search/result.ts";

/** One process has counted and found this while it expanded some states of a level. */
export interface Counted {
  /** As in `memory.stats`. */
  readonly stats: readonly number[];
  /** Bounds that cut something off, as bits. */
  readonly boundsHit: number;
  /** Whether an action returned the state that it was given; idle states are told only then. */
  readonly returnedSame: boolean;
  /** The findings as in `memory.tables`: for each thing that can be found, its depth. */
  readonly notes: readonly number[];
  /** Why nothing can be said of the model. If several processes failed, the first by its text. */
  readonly failure: SearchFailure | null;
}

/** The same of all levels so far. */
export interface Progressed extends Counted {
  /** Distinct states of each depth. */
  readonly levels: readonly number[];
}

export const NOTHING: Counted = { stats: [], boundsHit: 0, returnedSame: false, notes: [], failure: null };

/** Returns what two processes have counted together. Their order does not matter. */
export function sumOf(a: Counted, b: Counted): Counted {
  return {
    stats: longer(a.stats, b.stats).map((_, at) => (a.stats[at] ?? 0) + (b.stats[at] ?? 0)),
    boundsHit: a.boundsHit | b.boundsHit,
    returnedSame: a.returnedSame || b.returnedSame,
    notes: longer(a.notes, b.notes).map((_, at) => first(a.notes[at] ?? 0, b.notes[at] ?? 0)),
    failure: firstFailure(a.failure, b.failure),
  };
}

function longer(a: readonly number[], b: readonly number[]): readonly number[] {
  return a.length > b.length ? a : b;
}

/** Returns the lesser of two depths at which something was found; 0 means that it was not. */
function first(a: number, b: number): number {
  return a === 0 || b === 0 ? a + b : Math.min(a, b);
}

function firstFailure(a: SearchFailure | null, b: SearchFailure | null): SearchFailure | null {
  if (a === null || b === null) return a ?? b;
  return a.message <= b.message ? a : b;
}

/** Returns the numbers that are shown while the search goes on. */
export function progressOf({ levels, stats }: Progressed): {
  readonly depth: number;
  readonly generated: number;
  readonly distinct: number;
  readonly queued: number;
} {
  const distinct = levels.reduce((sum, width) => sum + width, 0);
  return {
    depth: levels.length - 1,
    generated: stats[STATS.generated],
    distinct,
    queued: distinct - stats[STATS.expanded],
  };
}
