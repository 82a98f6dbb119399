/**
 * Lemma 14: a behaviour continues only from states inside the constraints. So a vertex needs steps only if some vertices of
 * the other nodes complete it to such a state. An excluded vertex stays in the graph, because its states are still checked.
 * No formula mentions a constraint.
 */
import { groups } from "../../../base/maps.ts";
import type { PredicateValue } from "../local/answers.ts";
import { BUDGETS, type Column } from "../local/layout.ts";
import type { MemoizedFunction, TreeBranch } from "../local/tree.ts";
import { COST, type WorkMeter } from "../work.ts";
import type { Graph, Vertex } from "./graph.ts";

/** After this many combinations of values, a vertex counts as inside. */
const COMBINATIONS_MAX = 5000;

export class Constraints {
  readonly #graph: Graph;
  readonly #work: WorkMeter;
  readonly #tests: readonly MemoizedFunction<PredicateValue>[];
  #excluded: Vertex[] = [];
  /** The number of vertices when the excluded ones were last tested. */
  #testedAt = 0;
  #combinationsLeft = 0;

  constructor(graph: Graph, work: WorkMeter) {
    const { subject, answers } = graph.abstraction;
    this.#graph = graph;
    this.#work = work;
    this.#tests = subject.engine.checks.all
      .filter(({ kind }) => kind === "constraint")
      .map((check) => answers.of(check, check.instances[0]));
  }

  /** Call this for each new vertex, apart from the first one of each node. */
  test(vertex: Vertex): void {
    vertex.isExcluded = !this.#tests.every((test) => this.#mayHold(test, vertex));
    if (vertex.isExcluded) this.#excluded.push(vertex);
  }

  /** Tests the excluded vertices again, because other nodes have new vertices. Returns whether one is now inside. */
  settle(): boolean {
    const excluded = this.#excluded;
    if (this.#testedAt === this.#graph.vertices.length) return false;
    this.#testedAt = this.#graph.vertices.length;
    this.#excluded = [];
    for (const vertex of excluded) this.test(vertex);
    return this.#excluded.length < excluded.length;
  }

  #mayHold(test: MemoizedFunction<PredicateValue>, vertex: Vertex): boolean {
    const sets = this.#graph.nodes.map(({ vertices }, node) => (node === vertex.node ? [vertex] : vertices));
    this.#combinationsLeft = COMBINATIONS_MAX;
    return this.#mayHoldIn(test, test.root, sets);
  }

  #mayHoldIn(
    test: MemoizedFunction<PredicateValue>,
    branch: TreeBranch<PredicateValue>,
    sets: readonly (readonly Vertex[])[],
  ): boolean {
    const valueAt = ({ node, offset }: Column): number =>
      node === BUDGETS ? this.#graph.budgetedSteps.rests[offset] : sets[node][0].projection.values[offset];
    if (branch.isUnknown) branch.grow(test.evaluate, valueAt);
    this.#work.add(COST.leaf);
    if (branch.leaf !== null) return branch.leaf.value !== false || --this.#combinationsLeft < 0;
    const { node, offset } = branch.read!;
    // A vertex does not say how much of a budget is left.
    if (node === BUDGETS) return true;
    return groups(sets[node], ({ projection }) => projection.values[offset]).some((part) =>
      this.#mayHoldIn(test, branch.child(part[0].projection.values[offset]), sets.with(node, part)),
    );
  }
}
