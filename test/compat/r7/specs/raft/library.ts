/**
 * Raft's properties for a real library, over its driver's view of a node. There is no model of the protocol here.
 * docs/real-code/DRIVERS.md says which inputs, view and outputs a Raft driver needs.
 *
 * The network may delay messages forever, and reorders them unless the driver declares ordered links. Clients write to
 * one register and read it, always at a node that considers itself the leader.
 *
 * A basic check has elections, heartbeats, writes and reads, and the properties of the paper. A full check adds all other
 * inputs of the driver, the properties that fail early, and a test of progress.
 */
import { type DriverOptions, driverHello, type Model } from "dscheck";
import { declareEarlyProperties } from "./library/early.ts";
import { declareFaults } from "./library/faults.ts";
import { declareGoals, noteUnusedInputs } from "./library/goals.ts";
import { declareInputs } from "./library/inputs.ts";
import type { BasicValues } from "./library/parameters.ts";
import { basicPlan, fullPlan } from "./library/plan.ts";
import { declareProgress } from "./library/progress.ts";
import { declareSafety } from "./library/safety.ts";
import { declareSystem } from "./library/system.ts";
import { declareWarnings } from "./library/warnings.ts";

export { fullRaftParameters, raftParameters } from "./library/parameters.ts";
export type { Entry, RaftView, ReadOutput } from "./library/view.ts";

export interface RaftDriver extends DriverOptions {
  /** Makes a full check. The spec must then have `fullRaftParameters`. */
  readonly full?: boolean;
  /** Declares the rules that only warn. Random walks check them. */
  readonly warnings?: boolean;
  /** Also starts with other numbers of voters and learners, if the driver and the budgets allow changes of the members. */
  readonly shapes?: boolean;
}

/** Declares a cluster of the driver's nodes, its clients, and Raft's properties. Returns them, for further properties. */
export function raftLibrary(m: Model, p: BasicValues, driver: RaftDriver) {
  const { full = false, warnings = false, shapes = false, ...options } = driver;
  const hello = driverHello(options, p.nodes);
  const system = declareSystem(m, full ? fullPlan(p, hello) : basicPlan(p, hello), options, shapes);
  declareInputs(m, system);
  declareFaults(m, system);
  m.final("Quiet", () => true);
  declareSafety(m, system);
  if (full) declareEarlyProperties(m, system);
  declareProgress(m, system);
  declareGoals(m, system);
  if (warnings) declareWarnings(system);
  if (full) noteUnusedInputs(m, system);
  const { nodes, network, cluster } = system;
  return { nodes, network, cluster };
}
