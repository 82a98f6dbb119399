/** A case and its result, as data that can cross threads. */
import type { PortableTrace } from "../confirm/real-model.ts";
import type { BudgetedStep } from "../graph/budgeted-steps.ts";
import type { Precision } from "../local/fields.ts";

/** The behaviours from one initial state that make exactly these budgeted steps, in any order. */
export interface BudgetCase {
  readonly start: number;
  readonly budgetedSteps: readonly BudgetedStep[];
  /** A real walk that has made some or all of these budgeted steps; see witness.ts. */
  readonly route: PortableTrace;
}

/** A case, with all that its result may depend on. */
export interface CaseJob {
  readonly index: number;
  readonly case: BudgetCase;
  /** By field. */
  readonly precisions: readonly Precision[];
  /** The names of the queries that have a real trace. */
  readonly settled: readonly string[];
  readonly isKnown: (key: string) => boolean;
  readonly workMax: number;
}

/** A case with one more budgeted step. */
export interface Child {
  readonly key: string;
  readonly budgeted: BudgetedStep;
  /** Null if no walk has made the budgeted step. */
  readonly route: PortableTrace | null;
}

export interface FoundViolation {
  readonly name: string;
  readonly start: number;
  readonly route: PortableTrace;
}

/** A failure that has paths, but no real trace. */
export interface UnconfirmedFailure {
  readonly name: string;
  /** The indexes of the abstract fields on which the paths rely. */
  readonly fields: readonly number[];
}

export interface SolvedCase {
  readonly children: readonly Child[];
  /** For the children without a route. */
  readonly route: PortableTrace;
  readonly violations: readonly FoundViolation[];
  readonly suspicion: UnconfirmedFailure | null;
  /** The names of the queries for evidence that have a real trace, and of those that have only paths. */
  readonly shown: readonly string[];
  readonly unconfirmed: readonly string[];
  /** The precisions that the case has needed. */
  readonly precisions: readonly Precision[];
  /** Whether a real walk has tested the formula. */
  readonly isWalked: boolean;
  readonly vertexCount: number;
  readonly work: number;
  /** See `GraphFacts`. */
  readonly limitsHit: number;
  readonly ofActions: readonly number[];
  readonly limitsOfActions: readonly number[];
  /** The actions that have had an idle outcome during an outage, in this case or an earlier one of the same worker. */
  readonly idleActions: readonly number[];
  /** One message of each kind, as its network's ordinal and its encoding in hex. */
  readonly messages: readonly (readonly [network: number, encoded: string])[];
}

/** `isFinal` is false if only the limit on work has ended the case. */
export interface UnsolvedCase {
  readonly because: string;
  readonly isFinal: boolean;
  /** The sentences for the user, if they say more than `because`. */
  readonly advice?: string;
  /** Set if the search has only met a limit of the user. Any other final reason may put the solved cases in doubt too. */
  readonly isLimit?: true;
  /** Set if the reason concerns only the symmetry (symmetry/equivariance.ts). */
  readonly isOfSymmetry?: true;
}

export type CaseResult = SolvedCase | UnsolvedCase;
