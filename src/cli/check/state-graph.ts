/** The state graph of a small model as plain data. graph.ts builds it and dot.ts draws it. */
import type { ItfState } from "../../walk/trace.ts";

export interface GraphState {
  /** From 1, in breadth-first order. */
  readonly number: number;
  readonly state: ItfState;
  readonly initial: boolean;
  /** The number of steps from an initial state. */
  readonly depth: number;
  /** The number of the state from which this state was first reached; null for an initial state. */
  readonly from: number | null;
  /** The invariants that are false or throw in this state, such as `Agreement(n1)`, and the actions that throw. */
  readonly violated: readonly string[];
  readonly deadlock: boolean;
  /** Whether the state has no successor and the spec declares it final. */
  readonly final: boolean;
  /** Whether the state has no successor only because a bound or a budget prevents all steps. */
  readonly cut: boolean;
  /** Why the state was not expanded: it is outside a constraint or at --max-depth. Null if it was expanded. */
  readonly unexplored: "constraint" | "depth" | null;
}

export interface GraphStep {
  readonly from: number;
  readonly to: number;
  /** For example `Timeout(n1)`. */
  readonly action: string;
  readonly fault: boolean;
  readonly violated: readonly string[];
}

export interface StateGraph {
  /** Ordered by number. Includes the states outside a constraint. */
  readonly states: readonly GraphState[];
  /** One step for each successor, so two actions between the same states are two steps. */
  readonly steps: readonly GraphStep[];
}
