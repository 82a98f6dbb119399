/** The scope of a fault. Reports print it, so that a reader sees what the verdict does not cover. */

import type { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import { UNLIMITED } from "./amounts.ts";

export interface AppliedFault {
  /** The name of the fault's budget. */
  readonly name: string;
  /** With `unlimited`, it is Number.MAX_SAFE_INTEGER, because JSON has no infinity. */
  readonly limit: number;
  /** Set if the fault may happen any number of times. */
  readonly unlimited?: true;
  /** The id set of the affected nodes. Absent for a fault of networks. */
  readonly nodes?: string;
  readonly networks?: readonly string[];
  /** The variables that a node loses. It keeps their persistent fields, if they have any. */
  readonly forgets?: readonly string[];
  /** The variables and fields that survive. */
  readonly keeps?: readonly string[];
  /** Actions that a node which is down does not take. */
  readonly stops?: readonly string[];
  /** Why the node does not take the actions in `stops`. Absent if the reason is a crash. */
  readonly status?: "paused" | "damaged";
  /** The variables and fields that may revert to an older value. */
  readonly corrupts?: readonly string[];
  /** Set for a restart in a model with clocks, so that the report can say that a restart takes no time. */
  readonly instant?: true;
  /** Set for a lasting fault if the clock has the option `busy`. Time waits for busy nodes even during the fault. */
  readonly waitsForBusy?: true;
  /** The largest jump of a clock, in ticks. */
  readonly jump?: number;
  /** The networks or actions that are not affected, each with the reason. */
  readonly spares?: readonly { readonly name: string; readonly because: string }[];
}

export type FaultTargets = Omit<AppliedFault, "name" | "limit" | "unlimited">;

export function amountOf({
  kind: { name },
  limit,
}: Budget): Pick<AppliedFault, "name" | "limit" | "unlimited"> {
  return limit === UNLIMITED ? { name, limit: Number.MAX_SAFE_INTEGER, unlimited: true } : { name, limit };
}

export function namesOf(variables: readonly StateVariable[]): string[] {
  return variables.map(({ name }) => name);
}
