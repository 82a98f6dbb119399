/**
 * Lemma 7: the clauses which say that a node's moves form one walk. A walk leaves each strongly connected component of the
 * graph at most once, or ends in it. Inside a component it may repeat vertices, so the clauses for that are added on demand.
 */
import { componentFinder } from "../../../base/components.ts";
import type { GraphMove, LocalStateGraph, Vertex } from "../graph/graph.ts";
import { type Literal, not } from "../sat/cnf.ts";
import { FALSE } from "./circuit.ts";
import type { CaseFormula } from "./formula.ts";

/** The clauses that only help the solver are quadratic, so a node with more components does without them. */
const HELPED_COMPONENTS_MAX = 4000;

/** A way to leave a set of vertices: a move, or the end of the walk, which has no target. */
interface Exit {
  readonly gate: Literal;
  readonly to: Vertex | null;
}

export class OnePath {
  /** By vertex: the number of its component within its node. No move leads to a lower number. */
  readonly componentOf: Int32Array;
  /** The vertices whose component has other vertices. */
  readonly inCycles: Vertex[] = [];
  readonly #formula: CaseFormula;
  readonly #findComponents: ReturnType<typeof componentFinder>;

  constructor(formula: CaseFormula) {
    const { vertices, nodes } = formula.graph;
    this.#formula = formula;
    this.componentOf = new Int32Array(vertices.length);
    this.#findComponents = componentFinder({
      nodeCount: vertices.length,
      startOf: () => 0,
      endOf: (vertex) => vertices[vertex].exits.length,
      targetOf: (vertex, exit) => vertices[vertex].exits[exit].to.id,
    });
    for (const node of nodes) this.#addClauses(node);
  }

  #components(of: readonly Vertex[], passes: (move: GraphMove) => boolean): Vertex[][] {
    const { vertices } = this.#formula.graph;
    const ids = Int32Array.from(of, ({ id }) => id);
    const found = this.#findComponents(ids, (vertex, exit) => passes(vertices[vertex].exits[exit]));
    return Array.from(found, (members) => Array.from(members, (id) => vertices[id]));
  }

  #addClauses({ vertices }: LocalStateGraph): void {
    const { circuit, isLast } = this.#formula;
    const components = this.#components(vertices, () => true);
    for (const [number, members] of components.entries())
      for (const { id } of members) this.componentOf[id] = number;
    for (const members of components) this.#addClausesOfComponent(members);
    const lasts = vertices.map(({ id }) => isLast[id]).filter((gate) => gate !== FALSE);
    circuit.cnf.addAtMostOne(lasts);
    circuit.cnf.addClause(FALSE, lasts);
    if (components.length <= HELPED_COMPONENTS_MAX) this.#excludeIncomparable(components);
  }

  #addClausesOfComponent(members: readonly Vertex[]): void {
    const formula = this.#formula;
    const { circuit, visited, isLast, taken } = formula;
    const ends: Literal[] = [];
    for (const vertex of members) {
      const ways = isLast[vertex.id] === FALSE ? [] : [isLast[vertex.id]];
      ends.push(...ways);
      for (const move of vertex.exits) {
        ways.push(taken[move.id]);
        if (!this.#isInner(move)) ends.push(taken[move.id]);
      }
      circuit.cnf.addClause(not(visited[vertex.id]), ways);
    }
    circuit.cnf.addAtMostOne(ends);
    if (members.length === 1) return;
    for (const vertex of members) this.inCycles.push(vertex);
    if (members.some((vertex) => formula.isRoot(vertex))) return;
    const entries = members.flatMap((vertex) => vertex.entries.filter((move) => !this.#isInner(move)));
    const isEntered = circuit.or(entries.map(({ id }) => taken[id]));
    for (const { id } of members) circuit.cnf.addImplication(visited[id], isEntered);
  }

  #isInner({ from, to }: GraphMove): boolean {
    return this.componentOf[from.id] === this.componentOf[to.id];
  }

  /** Of two vertices on one walk, one can reach the other. This follows from the other clauses, but the solver is slow to see it. */
  #excludeIncomparable(components: readonly Vertex[][]): void {
    const { circuit, visited } = this.#formula;
    const width = (components.length + 31) >> 5;
    // Row k has a bit for each component that the component k reaches.
    const reached = new Int32Array(width * components.length);
    for (let from = components.length - 1; from >= 0; from--) {
      reached[from * width + (from >> 5)] |= 1 << from;
      for (const { exits } of components[from])
        for (const { to } of exits) {
          const target = this.componentOf[to.id];
          for (let at = target >> 5; at < width; at++)
            reached[from * width + at] |= reached[target * width + at];
        }
    }
    const reaches = (from: number, to: number): boolean =>
      (reached[from * width + (to >> 5)] & (1 << to)) !== 0;
    const gates = components.map((members) => members.map(({ id }) => visited[id]));
    for (let one = 1; one < components.length; one++) {
      const excluded: Literal[] = [];
      for (let other = 1; other < components.length; other++)
        if (!(other < one ? reaches(other, one) : reaches(one, other)))
          for (const gate of gates[other]) excluded.push(gate);
      if (excluded.length > 0) circuit.cnf.addExclusions(gates[one], excluded);
    }
  }

  /** Returns a clause that each walk satisfies and this model does not; null if the model's moves form walks. */
  clauseAgainst(isTrue: (gate: Literal) => boolean): Literal[] | null {
    const { visited, taken } = this.#formula;
    const isTaken = (move: GraphMove): boolean => this.#isInner(move) && isTrue(taken[move.id]);
    const onPaths = this.inCycles.filter(({ id }) => isTrue(visited[id]));
    for (const members of this.#components(onPaths, isTaken)) {
      const exits = this.#exitsOf(members);
      const used = exits.filter(({ gate }) => isTrue(gate));
      if (used.length === 0) return [not(visited[members[0].id]), ...exits.map(({ gate }) => gate)];
      // A walk that leaves these vertices twice comes back after the earlier exit, by a move that the model lacks.
      if (used.length > 1)
        return used
          .slice(0, 2)
          .flatMap((exit) => [not(exit.gate), ...this.#border(exit, members[0], isTaken)]);
    }
    return null;
  }

  #exitsOf(members: readonly Vertex[]): Exit[] {
    const { isLast, taken } = this.#formula;
    return members.flatMap(({ id, exits }) => [
      { gate: isLast[id], to: null },
      ...exits
        .filter(({ to }) => !members.includes(to))
        .map((move) => ({ gate: taken[move.id], to: move.to })),
    ]);
  }

  /** Returns the moves that leave the vertices which the model reaches after an exit, within the component of `member`. */
  #border({ to }: Exit, member: Vertex, isTaken: (move: GraphMove) => boolean): Literal[] {
    if (to === null || this.componentOf[to.id] !== this.componentOf[member.id]) return [];
    const reached = new Set([to]);
    for (const { exits } of reached) for (const move of exits) if (isTaken(move)) reached.add(move.to);
    return [...reached]
      .flatMap(({ exits }) => exits.filter((move) => this.#isInner(move) && !reached.has(move.to)))
      .map(({ id }) => this.#formula.taken[id]);
  }
}
