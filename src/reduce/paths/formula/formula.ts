/**
 * Lemma 6: each real behaviour of a case gives a model of its formula. The formula says that each node takes one path through
 * its graph, and that every message which it receives is sent on the path of its sender. A variable means "this happens at
 * some time", so there is no order of steps, and no global state.
 *
 * The model of a behaviour makes its moves and its last vertices true, and then the least set of gates that follows.
 */
import { ABSENT, PairMap } from "../../sets/tables.ts";
import type { CandidateStep, Edge, Graph, GraphMove, Vertex } from "../graph/graph.ts";
import type { EdgeLabel, LocalMessage } from "../local/calls.ts";
import type { Literal } from "../sat/cnf.ts";
import { Circuit, FALSE, GATE, TRUE } from "./circuit.ts";

const UNKNOWN = -1;

/** At some time, a node is at the vertex, and the abstract column has the value. */
export interface Fact {
  readonly vertex: Vertex;
  readonly abstractIndex: number;
  readonly value: number;
}

export class CaseFormula {
  readonly graph: Graph;
  readonly circuit = new Circuit();
  /** By vertex: the node comes there; it ends there, having made its budgeted steps. */
  readonly visited: Literal[] = [];
  readonly isLast: Literal[] = [];
  /** By move: the node takes it. */
  readonly taken: Literal[] = [];
  /** By gate. */
  readonly facts = new Map<Literal, Fact>();
  /** By message: its gate, or UNKNOWN if no step has needed it. */
  readonly #messageGates: Int32Array;
  /** By vertex and abstract column, and by value. */
  readonly #factGates = new PairMap();
  /** By edge: the gates of its messages and of its reads, or UNKNOWN. */
  readonly #received: Int32Array;
  readonly #read: Int32Array;
  readonly #cellGates = new Map<EdgeLabel, Literal>();
  readonly #updateGates = new Map<LocalMessage, Literal>();
  /** By vertex: the edges to it that write abstract columns. */
  readonly #writers: Edge[][];
  /** The gates that are open, but not yet defined. */
  readonly #openMessages: LocalMessage[] = [];
  readonly #openFacts: Literal[] = [];
  readonly #abstractCountMax: number;

  constructor(graph: Graph) {
    const { circuit } = this;
    const { vertices, moves, edges, nodes, senders } = graph;
    this.graph = graph;
    this.#messageGates = new Int32Array(senders.length).fill(UNKNOWN);
    this.#received = new Int32Array(edges.length).fill(UNKNOWN);
    this.#read = new Int32Array(edges.length).fill(UNKNOWN);
    this.#abstractCountMax = Math.max(...nodes.map(({ vertices: [root] }) => root.valueSets.length));
    this.#writers = vertices.map(() => []);
    for (const edge of edges)
      if (edge.label.abstractWrites.length > 0) this.#writers[edge.move.to.id].push(edge);
    for (const vertex of vertices) {
      const visited = this.isRoot(vertex) ? TRUE : circuit.open();
      this.visited.push(visited);
      this.isLast.push(vertex.spent === nodes[vertex.node].own ? circuit.choice([visited]) : FALSE);
    }
    for (const _ of moves) this.taken.push(circuit.open());
    const isSpent = graph.budgetedSteps.all.map((_, index) =>
      circuit.or(moves.filter((move) => bitOf(move) === 1 << index).map(({ id }) => this.taken[id])),
    );
    for (const vertex of vertices) this.#defineVisit(vertex);
    for (const move of moves) this.#defineMove(move, isSpent);
  }

  isRoot(vertex: Vertex): boolean {
    return this.graph.nodes[vertex.node].vertices[0] === vertex;
  }

  #defineVisit(vertex: Vertex): void {
    const entries = vertex.entries.map(({ id }) => this.taken[id]);
    if (!this.isRoot(vertex)) this.circuit.define(this.visited[vertex.id], GATE.or, entries);
  }

  #defineMove(move: GraphMove, isSpent: readonly Literal[]): void {
    const { circuit } = this;
    const taken = this.taken[move.id];
    const inputs = [this.visited[move.from.id], this.#someWayOf(move)];
    if (bitOf(move) !== 0) {
      const earlier = this.graph.budgetedSteps.earlier[31 - Math.clz32(bitOf(move))];
      inputs.push(...isSpent.filter((_, index) => (earlier & (1 << index)) !== 0));
    }
    circuit.define(taken, GATE.choice, [...new Set(inputs)]);
    circuit.cnf.addImplication(taken, this.visited[move.to.id]);
    if (move.edges.some(({ label }) => label.updates.length > 0)) this.#demandUpdates(move);
  }

  /** The conditions of some edge of a move are met. */
  #someWayOf({ edges }: GraphMove): Literal {
    if (edges.some(({ label, messages }) => messages === null && !hasReads(label))) return TRUE;
    const messages: Literal[] = [];
    const reading: Edge[] = [];
    for (const edge of edges)
      if (hasReads(edge.label)) reading.push(edge);
      else for (const message of edge.messages!) messages.push(this.#message(message));
    const plain = this.circuit.or(messages);
    return reading.length === 0 ? plain : this.circuit.or([plain, this.#someEdge(reading, () => TRUE)]);
  }

  /**
   * Lemmas 13 and 15: a real step makes its updates at once. So the shared nodes have taken those of the edge that the move
   * has used. This is no input of the move, because neither event comes before the other.
   */
  #demandUpdates({ id, edges }: GraphMove): void {
    const { circuit } = this;
    const areMade = ({ label }: Edge): Literal => circuit.and(label.updates.map((one) => this.#isMade(one)));
    circuit.cnf.addImplication(this.taken[id], this.#someEdge(edges, areMade));
  }

  #isMade(update: LocalMessage): Literal {
    return this.#updateGates.getOrInsertComputed(update, () => {
      const moves = this.graph.nodes[update.node].vertices
        .flatMap(({ loop, exits }) => [loop, ...exits])
        .filter(({ edges }) => edges.some(({ messages }) => messages?.includes(update)));
      return this.circuit.or(moves.map((move) => this.#isOn(move)));
    });
  }

  #isOn({ id, from, to }: GraphMove): Literal {
    return from === to ? this.visited[from.id] : this.taken[id];
  }

  /** One of these edges is taken. */
  someEdge(edges: readonly Edge[]): Literal {
    // An abstract read implies the visit.
    return this.#someEdge(edges, ({ move, label }) =>
      move.from === move.to && label.abstractReads.length > 0 ? TRUE : this.#isOn(move),
    );
  }

  /** One of these steps is enabled at the end of the paths. */
  someEnabled(offers: readonly CandidateStep[]): Literal {
    const conditionsOf = ({ from, label, messages }: CandidateStep): Conditions => [
      this.#anyMessage(messages),
      this.isLast[from.id],
      this.#reads(from, label),
    ];
    return this.#someOf(offers, conditionsOf);
  }

  #someEdge(edges: readonly Edge[], positionOf: (edge: Edge) => Literal): Literal {
    return this.#someOf(edges, (edge) => {
      const { id, from, label, messages } = edge;
      if (this.#received[id] === UNKNOWN) {
        this.#received[id] = this.#anyMessage(messages);
        this.#read[id] = this.#reads(from, label);
      }
      return [this.#received[id], positionOf(edge), this.#read[id]];
    });
  }

  /** All conditions of some step are true. Steps with the same messages, and then with the same position, share gates. */
  #someOf<Step>(steps: readonly Step[], conditionsOf: (step: Step) => Conditions): Literal {
    const { circuit } = this;
    if (steps.length === 1) return circuit.and(conditionsOf(steps[0]));
    const byMessages = new Map<Literal, Map<Literal, Literal[]>>();
    for (const step of steps) {
      const [messages, position, reads] = conditionsOf(step);
      byMessages
        .getOrInsertComputed(messages, () => new Map())
        .getOrInsert(position, [])
        .push(reads);
    }
    const ways: Literal[] = [];
    for (const [messages, byPosition] of byMessages) {
      const positions: Literal[] = [];
      for (const [position, reads] of byPosition) positions.push(circuit.and([position, circuit.or(reads)]));
      ways.push(circuit.and([messages, circuit.or(positions)]));
    }
    return circuit.or(ways);
  }

  #anyMessage(messages: readonly LocalMessage[] | null): Literal {
    return messages === null ? TRUE : this.circuit.or(messages.map((message) => this.#message(message)));
  }

  #reads(vertex: Vertex, label: EdgeLabel): Literal {
    if (!hasReads(label)) return TRUE;
    const { abstractReads, cellReads } = label;
    const gates =
      cellReads.length === 0
        ? []
        : [this.#cellGates.getOrInsertComputed(label, () => this.#cellsHave(label))];
    for (let at = 0; at < abstractReads.length; at += 2)
      gates.push(this.#fact(vertex, abstractReads[at], abstractReads[at + 1]));
    return this.circuit.and(gates);
  }

  /** Lemma 15: at some time, the shared cells have the values that a step reads. */
  #cellsHave({ cellReads }: EdgeLabel): Literal {
    const { abstraction, nodes } = this.graph;
    const fitting = nodes[abstraction.layout.nodes.cells.index].vertices.filter(({ projection }) =>
      cellReads.every((word, at) => at % 2 === 1 || projection.values[word] === cellReads[at + 1]),
    );
    return this.circuit.or(fitting.map(({ id }) => this.visited[id]));
  }

  #message(message: LocalMessage): Literal {
    if (this.#messageGates[message.id] === UNKNOWN) {
      const isInitial = this.graph.initialMessages.has(message);
      this.#messageGates[message.id] = isInitial ? TRUE : this.circuit.open();
      if (!isInitial) this.#openMessages.push(message);
    }
    return this.#messageGates[message.id];
  }

  #fact(vertex: Vertex, abstractIndex: number, value: number): Literal {
    if (vertex.valueSets[abstractIndex].values.length === 1) return this.visited[vertex.id];
    const known = this.gateOfFact({ vertex, abstractIndex, value });
    if (known !== undefined) return known;
    const gate = this.#factGates.set(
      vertex.id * this.#abstractCountMax + abstractIndex,
      value,
      this.circuit.open(),
    );
    this.facts.set(gate, { vertex, abstractIndex, value });
    this.#openFacts.push(gate);
    return gate;
  }

  /** These return undefined if the formula does not mention the event. */
  gateOfFact({ vertex, abstractIndex, value }: Fact): Literal | undefined {
    const gate = this.#factGates.get(vertex.id * this.#abstractCountMax + abstractIndex, value);
    return gate === ABSENT ? undefined : gate;
  }

  gateOfMessage({ id }: LocalMessage): Literal | undefined {
    return this.#messageGates[id] === UNKNOWN ? undefined : this.#messageGates[id];
  }

  /** Defines the gates of all messages and facts that the formula mentions. Call it after the last new gate. */
  close(): void {
    while (this.#openMessages.length + this.#openFacts.length > 0) {
      const message = this.#openMessages.pop();
      if (message !== undefined) this.#defineMessage(message);
      else this.#defineFact(this.#openFacts.pop()!);
    }
  }

  #defineMessage(message: LocalMessage): void {
    const gate = this.#messageGates[message.id];
    const edges = this.graph.senders[message.id]!;
    const loops = new Map<Vertex, Edge[]>();
    for (const edge of edges)
      if (edge.move.to === edge.from && !hasReads(edge.label)) loops.getOrInsert(edge.from, []).push(edge);
    // A move is needless here if its target can send the message too, on the same messages.
    const needed = edges.filter(
      (edge) => edge.move.to === edge.from || !loops.get(edge.move.to)?.some((loop) => covers(loop, edge)),
    );
    const isSent = this.someEdge(needed);
    this.circuit.define(gate, GATE.or, isSent === gate ? [] : [isSent]);
  }

  #defineFact(gate: Literal): void {
    const { circuit } = this;
    const { vertex, abstractIndex, value } = this.facts.get(gate)!;
    const ways: Literal[] = [];
    for (const { id, from, keeps } of vertex.entries)
      if (keeps[abstractIndex] && from.valueSets[abstractIndex].values.includes(value))
        ways.push(circuit.and([this.taken[id], this.#fact(from, abstractIndex, value)]));
    ways.push(
      this.someEdge(this.#writers[vertex.id].filter(({ label }) => writes(label, abstractIndex, value))),
    );
    // The first value at a root is the initial one.
    if (this.isRoot(vertex) && vertex.valueSets[abstractIndex].values[0] === value) ways.push(TRUE);
    const hasValue = circuit.or(ways);
    circuit.define(gate, GATE.and, [
      ...new Set([this.visited[vertex.id], hasValue === gate ? FALSE : hasValue]),
    ]);
  }
}

type Conditions = [messages: Literal, position: Literal, reads: Literal];

/** Returns the bit of the budgeted step that a move makes, or 0. */
function bitOf({ from, to }: GraphMove): number {
  return from.spent ^ to.spent;
}

function hasReads({ abstractReads, cellReads }: EdgeLabel): boolean {
  return abstractReads.length + cellReads.length > 0;
}

function writes({ abstractWrites }: EdgeLabel, abstractIndex: number, value: number): boolean {
  for (let at = 0; at < abstractWrites.length; at += 2)
    if (abstractWrites[at] === abstractIndex) return abstractWrites[at + 1] === value;
  return false;
}

/** Whether each message that enables `edge` enables `loop` too. */
function covers({ messages: enabling }: Edge, { messages }: Edge): boolean {
  return enabling === null || (messages?.every((message) => enabling.includes(message)) ?? false);
}
