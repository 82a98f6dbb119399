/** The counts and findings of a search on a cluster, as plain data that can be summed across processes. */
import { STATS } from "../engine/store/memory.ts";
import type { NamedWords } from "../engine/store/savepoint.ts";
import type { Halt } from "../search/attempt/outcome.ts";
import type { CheckpointSchema } from "../search/checkpoint/checkpoint.ts";
import type { Progress } from "../search/result.ts";

/** The counts and findings of one process for its share of a level. */
export interface Counted {
  /** The counters of the search, indexed like `memory.stats`. */
  readonly stats: readonly number[];
  /** A bit for each bound that was hit. */
  readonly boundsHit: number;
  /** For each possible finding, the depth at which it was found, or 0. Indexed like the findings in `memory.tables`. */
  readonly notes: readonly number[];
  /** The table of RefusedActions. It is absent if dscheck 0.10.0 or earlier has expanded one of the levels. */
  readonly refused?: readonly number[];
  /** The failure that prevents a verdict, or null. If there are several, the first by message text is kept. */
  readonly failure: Halt | null;
}

/** The totals over all levels so far. */
export interface Progressed extends Counted {
  /** The number of distinct states at each depth. */
  readonly levels: readonly number[];
}

/** Describes the model that the numbers in a Counted refer to. */
export interface CountsSchema {
  readonly model: CheckpointSchema["model"];
  /** Whether an action is a fault. The commits of dscheck 0.10.0 and earlier lack this field. */
  readonly hasFaults?: boolean;
  readonly statCount: number;
  readonly noteCount: number;
  /** The tables within `Counted.notes`. */
  readonly notes: readonly NamedWords[];
}

export const NOTHING: Counted = { stats: [], boundsHit: 0, notes: [], refused: [], failure: null };

/** Combines the counts of two processes. Commutative. */
export function sumOf(a: Counted, b: Counted): Counted {
  return {
    stats: longer(a.stats, b.stats).map((_, at) => (a.stats[at] ?? 0) + (b.stats[at] ?? 0)),
    boundsHit: a.boundsHit | b.boundsHit,
    notes: longer(a.notes, b.notes).map((_, at) => first(a.notes[at] ?? 0, b.notes[at] ?? 0)),
    ...(a.refused && b.refused && { refused: unionOf(a.refused, b.refused) }),
    failure: firstFailure(a.failure, b.failure),
  };
}

function unionOf(a: readonly number[], b: readonly number[]): number[] {
  return longer(a, b).map((_, at) => (a[at] ?? 0) | (b[at] ?? 0));
}

function longer(a: readonly number[], b: readonly number[]): readonly number[] {
  return a.length > b.length ? a : b;
}

/** Returns the smaller of two depths, where 0 means not found. */
function first(a: number, b: number): number {
  return a === 0 || b === 0 ? a + b : Math.min(a, b);
}

function firstFailure(a: Halt | null, b: Halt | null): Halt | null {
  if (a === null || b === null) return a ?? b;
  return a.message <= b.message ? a : b;
}

type Totals = Pick<Progress, "depth" | "generated" | "distinct" | "queued">;

export function progressOf({ levels, stats }: Progressed): Totals {
  const distinct = levels.reduce((sum, width) => sum + width, 0);
  return {
    depth: levels.length - 1,
    generated: stats[STATS.generated],
    distinct,
    queued: distinct - stats[STATS.expanded],
  };
}
