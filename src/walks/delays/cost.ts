/**
 * The cost of a run decides when the search expands its last state. Each further event of one kind costs more than the last.
 * So the search raises terms, requests and faults together, and tries four terms with three requests before seven terms
 * without any. A cut costs 1.
 */
import type { Stepping } from "./stepping.ts";

export interface Costs {
  readonly transition: number;
  /** The first so many events of each kind cost nothing. */
  readonly freeEvents: number;
}

export const COSTS = {
  /** Completes one size after the other, so that the report can name the last. */
  bySize: { transition: 0, freeEvents: 1 },
  /** Prefers short runs. This also works if a small size has too many states. */
  byLength: { transition: 1, freeEvents: 2 },
} as const satisfies Record<string, Costs>;

/** A late arrival counts as an event of this kind. */
const LATE = -1;

/** Returns the kinds of the events of a run after a transition of `depth` steps. */
export function eventsAfter(
  before: readonly number[],
  stepping: Stepping,
  depth: number,
  isLate: boolean,
): readonly number[] {
  let events = isLate ? [...before, LATE] : before;
  for (let at = 0; at < depth; at++)
    if (stepping.eventAt(at) >= 0) events = [...events, stepping.eventAt(at)];
  return events;
}

/** Returns the cost of the events from the index `first` on. */
export function costOfEvents(events: readonly number[], first: number, { freeEvents }: Costs): number {
  let cost = 0;
  for (let at = first; at < events.length; at++) cost += Math.max(0, countUpTo(events, at) - freeEvents);
  return cost;
}

/** Returns the number of events of the most frequent kind. */
export function peakOf(events: readonly number[]): number {
  let peak = 0;
  for (let at = 0; at < events.length; at++) peak = Math.max(peak, countUpTo(events, at));
  return peak;
}

/** Raises the count of each kind to the number of its events. */
export function raiseCounts(counts: Map<number, number>, events: readonly number[]): void {
  for (const [at, kind] of events.entries())
    counts.set(kind, Math.max(counts.get(kind) ?? 0, countUpTo(events, at)));
}

/** Counts the events that have the kind of the one at `last`, up to that one. */
function countUpTo(events: readonly number[], last: number): number {
  let count = 0;
  for (let at = 0; at <= last; at++) if (events[at] === events[last]) count++;
  return count;
}
