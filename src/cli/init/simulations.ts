/**
 * The simulation that ends the configuration of the lock service and of each pattern. An exhaustive check needs small
 * bounds, and many classic mistakes show only beyond them: with more nodes, larger budgets or a fault.
 */
import type { CheckConfig } from "../../changes/gate/config.ts";

/** The values from which a simulation starts. `vary` raises them, but never switches a fault on. */
export type SimulationStart = Pick<CheckConfig, "parameters" | "faults" | "properties">;

/** The options of this simulation. It has no time limit, so its result is the same on every machine. */
const OPTIONS: Partial<CheckConfig> = {
  simulate: true,
  vary: true,
  requireProgress: true,
  maxStates: 100_000,
};

/**
 * By pattern: the sizes that none of its runs has above 1. `vary` leaves some sizes fixed, so the simulation
 * starts higher.
 */
export const LARGER_SIZES: Readonly<Record<string, SimulationStart["parameters"]>> = {
  lease: { duration: 2 },
  gossip: { deletions: 2 },
  consensus: { requests: 2, entriesMax: 2 },
};

export const SIMULATION_COMMENT = [
  "Random walks look for bugs beyond the bounds above: vary raises the budgets and the number of nodes.",
  "requireProgress fails the check if the fair actions do not reach the goal of a temporal property.",
  "maxStates limits the work, so the result is the same on every machine. Raise it to search longer.",
];

export function simulationOf(spec: string, simulated: SimulationStart): CheckConfig {
  return { name: "walks", spec, ...simulated, ...OPTIONS };
}
