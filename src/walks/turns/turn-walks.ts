/** Chooses the walks in which rivals take turns (turn-schedule.ts). The choice takes no random number from a walk. */
import type { System } from "../system.ts";
import { eventsOf, RIVALS } from "./turn-schedule.ts";

/** One walk in three has turns. The period shares no factor with those of the other kinds of walk. */
const PERIOD = 3;

export function mayHaveTurns(walk: number): boolean {
  return walk % PERIOD === PERIOD - 1;
}

/**
 * Whether the nodes exchange messages, and can compete from the start by spending a budget, as Raft's candidates do.
 * Turns have no faults, so they are of no use if only a fault replaces a leader.
 */
export function hasRivals<State>(system: System<State>): boolean {
  const start = system.starts.at(0);
  if (start === undefined || !system.instances.some(({ role }) => role === "delivery")) return false;
  return RIVALS.every((node) => eventsOf(node, system.choices(start), system, start).length > 0);
}
