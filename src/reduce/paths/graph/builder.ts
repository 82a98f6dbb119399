/**
 * Lemma 5: each real step of a case is an edge of its graphs or does nothing, and each real value of an abstract column is in the
 * set of its vertex. The builder offers every message that any node can send to every vertex of its receiver. It tries all
 * combinations of the abstract values there, every vertex of the shared cells, and every amount of a budget that the case passes.
 */
import { ABSENT, PairMap } from "../../sets/tables.ts";
import type { Abstraction } from "../abstraction.ts";
import {
  type EdgeLabel,
  type LocalCall,
  type LocalCallResult,
  type LocalMessage,
  type LocalOutcome,
  NO_BUDGET,
  UNREAD,
  UPDATE,
} from "../local/calls.ts";
import { titleOf } from "../local/fields.ts";
import { BUDGETS, type Column } from "../local/layout.ts";
import type { NodeRow } from "../local/rows.ts";
import type { TreeBranch } from "../local/tree.ts";
import { LOWER_BOUNDS, Unfit } from "../obstacles.ts";
import { COST, type WorkMeter } from "../work.ts";
import { type BudgetedStep, BudgetedSteps } from "./budgeted-steps.ts";
import { Causes } from "./causes.ts";
import { Constraints } from "./constraints.ts";
import {
  ACTION_FACT,
  type CandidateStep,
  type Edge,
  type Graph,
  GraphMove,
  ValueSet,
  Vertex,
  type WaitingEvaluation,
} from "./graph.ts";

/** Repeated messages can make a graph infinite, for example if a node counts them. These limits end such a graph. */
const NODE_VERTICES_MAX = 20_000;
const VALUE_SET_MAX = 1000;

/** Each value of the cells meets each of their updates and readers, so the time grows with the square of this number. */
const CELL_VERTICES_MAX = 300;

export interface GraphRequest {
  readonly start: Int32Array;
  readonly budgetedSteps: readonly BudgetedStep[];
  /** The ordinals of the actions whose steps the graph lists in `watched`. */
  readonly watched: readonly number[];
}

export function graphOf(abstraction: Abstraction, request: GraphRequest, work: WorkMeter): Graph {
  return new Builder(emptyGraph(abstraction, request), work).build();
}

function emptyGraph(abstraction: Abstraction, { start, budgetedSteps: all, watched }: GraphRequest): Graph {
  const { layout, subject } = abstraction;
  const budgetedSteps = new BudgetedSteps(all, layout.amountsIn(start));
  const actionCount = subject.engine.model.actions.length;
  return {
    abstraction,
    start,
    budgetedSteps,
    nodes: layout.nodes.all.map(({ index }) => ({ vertices: [], own: budgetedSteps.maskOfNode(index) })),
    vertices: [],
    moves: [],
    edges: [],
    initialMessages: new Set(abstraction.messagesIn(start)),
    senders: [],
    messages: [],
    furtherBudgeted: new Map(),
    errors: new Map(),
    watched: new Map(watched.map((action) => [action, []])),
    facts: {
      limitsHit: 0,
      ofActions: new Int32Array(actionCount),
      limitsOfActions: new Int32Array(actionCount),
    },
  };
}

class Builder {
  readonly #graph: Graph;
  readonly #work: WorkMeter;
  readonly #causes: Causes;
  readonly #constraints: Constraints;
  /** By node: the calls without a message, and then those of the messages that are sent so far. */
  readonly #calls: LocalCall[][];
  readonly #vertexIds = new PairMap();
  readonly #moveIds = new PairMap();
  readonly #edgeIds = new PairMap();
  /** The abstract columns that have a value which their readers have not seen, once for each such value. */
  readonly #grown: { readonly vertex: Vertex; readonly abstractIndex: number }[] = [];
  /** The evaluations that have read the shared cells. They have seen the first `#cellsSeenCount` vertices of these. */
  readonly #cellReaders: WaitingEvaluation[] = [];
  #cellsSeenCount = 0;
  readonly #cellVertices: readonly Vertex[];
  /** By budget: the engine's bit for it. */
  readonly #budgetBits: readonly number[];
  readonly #isWatched: Uint8Array;

  constructor(graph: Graph, work: WorkMeter) {
    const { steps, layout } = graph.abstraction;
    const { parts, transitions, model } = layout.engine;
    this.#graph = graph;
    this.#work = work;
    this.#causes = new Causes(graph);
    this.#constraints = new Constraints(graph, work);
    this.#calls = steps.spontaneous.map((calls) => calls.slice());
    this.#cellVertices = graph.nodes[layout.nodes.cells.index].vertices;
    this.#budgetBits = layout.budgetSlots.map((slot) => transitions.bitOfBudget[parts.kindAt[slot]]);
    this.#isWatched = Uint8Array.from(model.actions, ({ ordinal }) => Number(graph.watched.has(ordinal)));
  }

  build(): Graph {
    const { abstraction, start, initialMessages } = this.#graph;
    for (const [node, row] of abstraction.rowsIn(start).entries()) {
      const root = this.#addVertex(abstraction.projectionOf(node, row), 0, 0);
      for (const { abstractIndex, offset } of abstraction.layout.abstractColumns[node])
        this.#addValue(root, abstractIndex, row[offset]);
    }
    for (const message of initialMessages) this.#addMessage(message, 0);
    // Lemma 4 needs the causes to be settled last.
    while (this.#showValues() || this.#tryCalls() || this.#constraints.settle() || this.#tryWaitingCalls());
    return this.#graph;
  }

  /** Shows the new abstract values and the new vertices of the cells to their readers. Returns whether there were any. */
  #showValues(): boolean {
    const hasNew = this.#grown.length > 0 || this.#cellsSeenCount < this.#cellVertices.length;
    for (let grown = this.#grown.pop(); grown !== undefined; grown = this.#grown.pop()) {
      const { vertex, abstractIndex } = grown;
      const valueSet = vertex.valueSets[abstractIndex];
      const value = valueSet.values[valueSet.seenCount++];
      // A reader that is added meanwhile sees the value by itself.
      for (let at = 0, end = valueSet.readers.length; at < end; at++) {
        const { call, branch, cells } = valueSet.readers[at];
        this.#evaluate(vertex, call, branch.child(value), cells);
      }
      for (const move of vertex.exits)
        if (move.keeps[abstractIndex]) this.#addValue(move.to, abstractIndex, value);
    }
    while (this.#cellsSeenCount < this.#cellVertices.length) {
      const { values } = this.#cellVertices[this.#cellsSeenCount++].projection;
      for (const { vertex, call, branch } of this.#cellReaders.slice())
        this.#evaluate(vertex, call, branch, values);
    }
    return hasNew;
  }

  /** Tries each new call at each vertex of its node, and each call at each new vertex. Returns whether there were any. */
  #tryCalls(): boolean {
    let hasNew = false;
    for (const [node, { vertices }] of this.#graph.nodes.entries()) {
      const calls = this.#calls[node];
      for (const vertex of vertices)
        for (; !vertex.isExcluded && vertex.triedCount < calls.length; hasNew = true) {
          const call = calls[vertex.triedCount++];
          if (this.#causes.admits(vertex, call)) this.#evaluate(vertex, call, call.root, null);
        }
    }
    return hasNew;
  }

  #tryWaitingCalls(): boolean {
    const released = this.#causes.settle();
    for (const { vertex, call } of released) this.#evaluate(vertex, call, call.root, null);
    return released.length > 0;
  }

  /** Follows the tree of a call from a branch on, with all values that the vertex has so far. */
  #evaluate(
    vertex: Vertex,
    call: LocalCall,
    from: TreeBranch<LocalCallResult>,
    cells: readonly number[] | null,
  ): void {
    const { values } = vertex.projection;
    let branch = from;
    for (;;) {
      if (branch.isUnknown) this.#grow(branch, { vertex, call, branch, cells });
      const { read } = branch;
      if (read === null) return this.#take(vertex, call, branch.leaf!);
      if (read.node === vertex.node && read.abstractIndex < 0) branch = branch.child(values[read.offset]);
      else if (read.node !== vertex.node && read.node !== BUDGETS && cells !== null)
        branch = branch.child(cells[read.offset]);
      else return this.#branchOut({ vertex, call, branch, cells }, read);
    }
  }

  /** Continues an evaluation with each value that its next read can find. */
  #branchOut(reader: WaitingEvaluation, { node, offset, abstractIndex }: Column): void {
    const { vertex, call, branch, cells } = reader;
    if (node === BUDGETS) {
      const { rests, amounts } = this.#graph.budgetedSteps;
      for (let amount = rests[offset]; amount <= amounts[offset]; amount++)
        this.#evaluate(vertex, call, branch.child(amount), cells);
    } else if (abstractIndex >= 0) {
      const { readers, values, seenCount } = vertex.valueSets[abstractIndex];
      readers.push(reader);
      for (let at = 0; at < seenCount; at++) this.#evaluate(vertex, call, branch.child(values[at]), cells);
    } else {
      this.#cellReaders.push(reader);
      for (let at = 0; at < this.#cellsSeenCount; at++)
        this.#evaluate(vertex, call, branch, this.#cellVertices[at].projection.values);
    }
  }

  #grow(branch: TreeBranch<LocalCallResult>, { vertex, call, cells }: WaitingEvaluation): void {
    branch.grow(call.evaluate, ({ node, offset, abstractIndex }) => {
      if (node === BUDGETS) return this.#graph.budgetedSteps.rests[offset];
      if (node !== vertex.node) return (cells ?? this.#cellVertices[0].projection.values)[offset];
      return abstractIndex < 0 ? vertex.projection.values[offset] : vertex.valueSets[abstractIndex].values[0];
    });
  }

  #take(vertex: Vertex, call: LocalCall, { outcomes, boundsHit }: LocalCallResult): void {
    const { facts } = this.#graph;
    this.#work.add(COST.step);
    if (call.action !== UPDATE) {
      facts.limitsHit |= boundsHit;
      facts.limitsOfActions[call.action] |= boundsHit;
      facts.ofActions[call.action] |= ACTION_FACT.ran;
    }
    for (const outcome of outcomes) {
      if (outcome.threw) {
        if (this.#hasTakenAllBudgeted(vertex))
          this.#graph.errors.getOrInsert(call.action, []).push(candidateOf(vertex, call, outcome));
        continue;
      }
      if (call.action !== UPDATE) this.#noteOutcome(vertex, call, outcome);
      const projection = this.#graph.abstraction.projections.after(vertex.projection, outcome.patch);
      if (outcome.label.budget !== NO_BUDGET) this.#takeBudgeted(vertex, call, outcome, projection);
      else if (projection !== vertex.projection || !outcome.label.isIdle)
        this.#addStep(vertex, call, outcome.label, projection, 0);
    }
  }

  #hasTakenAllBudgeted({ node, spent }: Vertex): boolean {
    return spent === this.#graph.nodes[node].own;
  }

  #noteOutcome(vertex: Vertex, call: LocalCall, outcome: LocalOutcome): void {
    const { facts, watched } = this.#graph;
    facts.ofActions[call.action] |= ACTION_FACT.hadOutcome | (outcome.wrote ? ACTION_FACT.wrote : 0);
    if (this.#isWatched[call.action] === 1 && this.#mayFollowCase(vertex, outcome.label))
      watched.get(call.action)!.push(candidateOf(vertex, call, outcome));
  }

  /** Whether a step may be possible once all budgeted steps of the case are made. */
  #mayFollowCase(vertex: Vertex, { budget, amount }: EdgeLabel): boolean {
    if (!this.#hasTakenAllBudgeted(vertex)) return false;
    const rest = this.#graph.budgetedSteps.rests[budget];
    return budget === NO_BUDGET || (rest > 0 && (amount === UNREAD || amount === rest));
  }

  /** A budgeted step is an edge only if the case has it. If it may follow the case, it leads to a further one. */
  #takeBudgeted(vertex: Vertex, call: LocalCall, outcome: LocalOutcome, projection: NodeRow): void {
    const { abstraction, budgetedSteps, facts, furtherBudgeted, nodes } = this.#graph;
    const { label } = outcome;
    const budgeted = abstraction.budgetedSteps.of(vertex.projection, projection, label.budget, label.amount);
    facts.limitsOfActions[call.action] |= this.#budgetBits[label.budget];
    if (budgetedSteps.rests[label.budget] === 0) facts.limitsHit |= this.#budgetBits[label.budget];
    if (this.#mayFollowCase(vertex, label))
      furtherBudgeted.getOrInsert(budgeted, []).push(candidateOf(vertex, call, outcome));
    const index = budgetedSteps.next(budgeted, vertex.spent);
    if (index < 0 || (budgetedSteps.earlier[index] & nodes[vertex.node].own & ~vertex.spent) !== 0) return;
    this.#addStep(vertex, call, label, projection, 1 << index);
  }

  /** `bit` is the step's bit among the budgeted steps of the case, or 0. */
  #addStep(from: Vertex, { message }: LocalCall, label: EdgeLabel, projection: NodeRow, bit: number): void {
    const causes = from.causes | this.#causes.of(message) | this.#causes.ofBudgeted(bit);
    const move =
      projection === from.projection && bit === 0
        ? from.loop
        : this.#moveTo(from, projection, from.spent | bit, causes);
    const moveKey = move === from.loop ? -1 - from.id : move.id;
    const known = this.#edgeIds.get(moveKey, label.id);
    if (known === ABSENT) {
      this.#edgeIds.set(moveKey, label.id, this.#graph.edges.length);
      return this.#addEdge(
        { id: this.#graph.edges.length, from, move, label, messages: message && [message] },
        causes,
      );
    }
    const edge = this.#graph.edges[known];
    if (message === null) edge.messages = null;
    else edge.messages?.push(message);
  }

  #moveTo(from: Vertex, projection: NodeRow, spent: number, causes: number): GraphMove {
    const { vertices, moves } = this.#graph;
    const vertexId = this.#vertexIds.get(projection.id, spent);
    const to = vertexId === ABSENT ? this.#addVertex(projection, spent, causes) : vertices[vertexId];
    const moveId = this.#moveIds.get(from.id, to.id);
    if (moveId !== ABSENT) return moves[moveId];
    const move = new GraphMove(this.#moveIds.set(from.id, to.id, moves.length), from, to);
    moves.push(move);
    from.exits.push(move);
    to.entries.push(move);
    if (vertexId === ABSENT) this.#constraints.test(to);
    return move;
  }

  #addVertex(projection: NodeRow, spent: number, causes: number): Vertex {
    const { vertices, nodes, abstraction } = this.#graph;
    const vertex = new Vertex(
      this.#vertexIds.set(projection.id, spent, vertices.length),
      projection,
      spent,
      causes,
    );
    for (const _ of abstraction.layout.abstractColumns[projection.node])
      vertex.valueSets.push(new ValueSet());
    vertices.push(vertex);
    if (nodes[projection.node].vertices.push(vertex) > NODE_VERTICES_MAX)
      throw new Unfit(
        `a node has over ${NODE_VERTICES_MAX.toLocaleString("en-US")} local states in one case`,
        LOWER_BOUNDS,
      );
    if (this.#cellVertices.length > CELL_VERTICES_MAX) throw this.#crowdedCells();
    this.#work.add(COST.vertex);
    return vertex;
  }

  #addEdge(edge: Edge, causes: number): void {
    const { edges, senders } = this.#graph;
    const { move, label } = edge;
    this.#work.add(COST.edge);
    edges.push(edge);
    move.edges.push(edge);
    for (const message of label.sends) {
      if (senders[message.id] === undefined) this.#addMessage(message, causes);
      senders[message.id]!.push(edge);
    }
    const { abstractWrites } = label;
    for (let at = 0; at < abstractWrites.length; at += 2)
      this.#addValue(move.to, abstractWrites[at], abstractWrites[at + 1]);
    if (move.from !== move.to && move.keptCount < move.from.valueSets.length) this.#keepValues(move, label);
  }

  /** Lets the values of the abstract columns that a label does not write flow along its move. */
  #keepValues(move: GraphMove, { abstractWrites }: EdgeLabel): void {
    const { from, to, keeps } = move;
    for (let abstractIndex = 0, written = 0; abstractIndex < from.valueSets.length; abstractIndex++) {
      if (keeps.length === abstractIndex) keeps.push(false);
      if (abstractWrites[written] === abstractIndex) written += 2;
      else if (!keeps[abstractIndex]) {
        keeps[abstractIndex] = true;
        move.keptCount++;
        for (const value of from.valueSets[abstractIndex].values) this.#addValue(to, abstractIndex, value);
      }
    }
  }

  #addMessage(message: LocalMessage, causes: number): void {
    const { senders, messages } = this.#graph;
    while (senders.length <= message.id) senders.push(undefined);
    senders[message.id] = [];
    messages.push(message);
    this.#causes.begin(message, causes);
    this.#calls[message.node].push(...message.calls);
  }

  #crowdedCells(): Unfit {
    const { layout } = this.#graph.abstraction;
    const countAt = ({ offset }: Column): number =>
      new Set(this.#cellVertices.map(({ projection }) => projection.values[offset])).size;
    const [most] = layout.columns[layout.nodes.cells.index].toSorted((a, b) => countAt(b) - countAt(a));
    const { name, place } = most.field!.variable;
    const remedy = `Most are those of ${name}; bound it with s.within, or store it in a node`;
    return new Unfit(`the cells have over ${CELL_VERTICES_MAX} values in one case`, remedy, place);
  }

  #addValue(vertex: Vertex, abstractIndex: number, value: number): void {
    const { values } = vertex.valueSets[abstractIndex];
    if (values.includes(value)) return;
    this.#grown.push({ vertex, abstractIndex });
    if (values.push(value) <= VALUE_SET_MAX) return;
    const { field } = this.#graph.abstraction.layout.abstractColumns[vertex.node][abstractIndex];
    throw new Unfit(
      `${titleOf(field!)} has over ${VALUE_SET_MAX.toLocaleString("en-US")} values in one case`,
      LOWER_BOUNDS,
      field!.variable.place,
    );
  }
}

function candidateOf(from: Vertex, { message }: LocalCall, { label }: LocalOutcome): CandidateStep {
  return { from, label, messages: message && [message] };
}
