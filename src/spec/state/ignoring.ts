/**
 * The `m.ignore` rules of one network, and the reasons for which a check switches them off.
 *
 * Dropping ignored messages preserves the reachable values of all variables, except the network itself and its budgets
 * for loss and duplication. It does not preserve steps or fairness. So the messages are kept if a checked property
 * depends on the network, those budgets, steps or fairness (engine/ignore/ignore-off.ts).
 */

export interface Ignoring<Variable> {
  /** `by` is the per-node variable whose value `test` gets as `receiver`. */
  readonly rules: readonly { readonly by: Variable; test(receiver: unknown, message: unknown): boolean }[];
  /** Whether ignored messages are already dropped from the states that properties see. */
  isApplied: boolean;
}

/** A network on which `m.ignore` is switched off for one check. */
export interface IgnoreOff {
  readonly network: string;
  /** The reason, as the end of a sentence: `invariant Quiet reads the network`. */
  readonly because: string;
  /** The property that is the reason, if the test would have been learned. */
  readonly property?: string;
  /** How the spec can keep the shortcut, if there is a simple way. */
  readonly remedy?: string;
  /** Set if the written test is false: the error with which the check ends, unless it finds a violation. */
  readonly refusal?: string;
  /** The shortcut that the false test belongs to. Reports name it in place of `m.ignore`. */
  readonly reduction?: string;
}

/** The input of an attempt that learns a test, as plain data. It is valid only for one spec with one set of parameters. */
export interface MessagesToKeep {
  // Checkpoints and JSON reports fix the names of the first two fields.
  /** The number of attempts, including this one. */
  readonly rounds: number;
  /** How many of them were refuted before their end. */
  readonly earlyRounds?: number;
  /** Hashes of a message and a receiver's value at which it is kept. A collision can only keep another message. */
  readonly kept: readonly number[];
  /** The types of message that are never dropped, such as `Vote on net`. */
  readonly keptTypes: readonly string[];
}
