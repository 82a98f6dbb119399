/**
 * The graphs of one case, as data. Their order depends only on the spec and the case, and never on an id of the engine. So
 * every worker builds the same formula, and finds the same trace.
 */
import type { Abstraction } from "../abstraction.ts";
import type { EdgeLabel, LocalCall, LocalCallResult, LocalMessage } from "../local/calls.ts";
import type { NodeRow } from "../local/rows.ts";
import type { TreeBranch } from "../local/tree.ts";
import type { BudgetedStep, BudgetedSteps } from "./budgeted-steps.ts";

/** A node's concrete values, and the budgeted steps that it has made. */
export class Vertex {
  /** The position among all vertices of the case. */
  readonly id: number;
  readonly node: number;
  readonly projection: NodeRow;
  /** A mask of the case's budgeted steps. */
  readonly spent: number;
  /** By abstract column. */
  readonly valueSets: ValueSet[] = [];
  /** The steps that stay at this vertex, and those that leave it or enter it. */
  readonly loop: GraphMove;
  readonly exits: GraphMove[] = [];
  readonly entries: GraphMove[] = [];
  /** A mask of the budgeted steps that have happened whenever a node is here; see causes.ts. */
  causes: number;
  /** Whether a constraint excludes every state with this vertex, so that it has no steps. */
  isExcluded = false;
  /** How many of the node's calls the builder has tried here. */
  triedCount = 0;

  constructor(id: number, projection: NodeRow, spent: number, causes: number) {
    this.id = id;
    this.node = projection.node;
    this.projection = projection;
    this.spent = spent;
    this.causes = causes;
    this.loop = new GraphMove(-1, this, this);
  }
}

/** The values that an abstract column may have at a vertex. */
export class ValueSet {
  readonly values: number[] = [];
  /** The evaluations that have read the column. They have seen the first `seenCount` values. */
  readonly readers: WaitingEvaluation[] = [];
  seenCount = 0;
}

/** An evaluation at a vertex that waits for further values of its next read. */
export interface WaitingEvaluation {
  readonly vertex: Vertex;
  readonly call: LocalCall;
  readonly branch: TreeBranch<LocalCallResult>;
  /** The values of the shared cells, once it has read one. */
  readonly cells: readonly number[] | null;
}

/** All steps from one vertex to another. */
export class GraphMove {
  /** The position among the moves of the case; -1 for a loop. */
  readonly id: number;
  readonly from: Vertex;
  readonly to: Vertex;
  readonly edges: Edge[] = [];
  /** By abstract column: whether some edge leaves it unchanged. */
  readonly keeps: boolean[] = [];
  keptCount = 0;

  constructor(id: number, from: Vertex, to: Vertex) {
    this.id = id;
    this.from = from;
    this.to = to;
  }
}

/** A step that is possible at a vertex. */
export interface CandidateStep {
  readonly from: Vertex;
  readonly label: EdgeLabel;
  /** The step needs one of these messages. Null if it needs none. */
  messages: LocalMessage[] | null;
}

/** The steps of a move that have the same label. */
export interface Edge extends CandidateStep {
  readonly id: number;
  readonly move: GraphMove;
}

export interface LocalStateGraph {
  /** The first one is where the node starts. */
  readonly vertices: Vertex[];
  /** A mask of the budgeted steps that this node makes in the case. */
  readonly own: number;
}

export interface Graph {
  readonly abstraction: Abstraction;
  readonly start: Int32Array;
  readonly budgetedSteps: BudgetedSteps;
  readonly nodes: readonly LocalStateGraph[];
  readonly vertices: Vertex[];
  readonly moves: GraphMove[];
  readonly edges: Edge[];
  readonly initialMessages: ReadonlySet<LocalMessage>;
  /** By the id of a message: the edges that send it. It has no entry for a message that is never in flight. */
  readonly senders: (Edge[] | undefined)[];
  /** All messages that may be in flight. */
  readonly messages: LocalMessage[];
  /**
   * The steps that may follow once the case's budgeted steps are made: further budgeted steps, errors, and those of watched actions.
   */
  readonly furtherBudgeted: Map<BudgetedStep, CandidateStep[]>;
  readonly errors: Map<number, CandidateStep[]>;
  readonly watched: Map<number, CandidateStep[]>;
  readonly facts: GraphFacts;
}

/** The facts that the evaluations give the report. Each fact may stem from an impossible step. */
export interface GraphFacts {
  /** The bounds and budgets that have refused a step, as the engine's bits. */
  limitsHit: number;
  /** By action: ACTION_FACT bits, and the bounds that it has hit and the budgets that it has tried to spend. */
  readonly ofActions: Int32Array;
  readonly limitsOfActions: Int32Array;
}

export const ACTION_FACT = { ran: 1, hadOutcome: 2, wrote: 4 } as const;

/** Returns the move from a vertex to this projection and these budgeted steps, which may be its loop; undefined if there is none. */
export function moveTo(from: Vertex, projection: NodeRow, spent: number): GraphMove | undefined {
  if (projection === from.projection && spent === from.spent) return from.loop;
  return from.exits.find(({ to }) => to.projection === projection && to.spent === spent);
}
