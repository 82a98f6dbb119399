/** What a fault was applied to: a report names it, so that a reader sees what a verdict does not speak about. */
import type { StateVariable } from "../state/state-variable.ts";

export interface AppliedFault {
  /** The name of its budget. */
  readonly name: string;
  readonly limit: number;
  /** The id set whose members it happens to; left out for a fault of networks. */
  readonly nodes?: string;
  /** The networks that it concerns. */
  readonly networks?: readonly string[];
  /** Variables of which a node forgets all, or what is not persistent. */
  readonly forgets?: readonly string[];
  /** What survives: variables, and fields of them. */
  readonly keeps?: readonly string[];
  /** Actions that a node which is down does not take. */
  readonly stops?: readonly string[];
  /** Why the node does not take them, if it has not crashed. */
  readonly status?: "paused" | "damaged";
  /** Variables, and fields of them, that may get an older value back. */
  readonly corrupts?: readonly string[];
  /** Set for a restart in a model with clocks: no time passes in it. */
  readonly instant?: true;
  /** Set for a fault that lasts, in a model whose time waits for busy nodes: it does so during this fault, too. */
  readonly waitsForBusy?: true;
  /** The largest jump of a clock, in ticks. */
  readonly jump?: number;
  /** Networks or actions that it does not concern, each with the reason. */
  readonly spares?: readonly { readonly name: string; readonly because: string }[];
}

export function namesOf(variables: readonly StateVariable[]): string[] {
  return variables.map(({ name }) => name);
}
