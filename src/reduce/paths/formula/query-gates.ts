/**
 * Lemma 10: cut a behaviour where it first answers a query. Then all nodes are at their last vertices at the same moment,
 * and each budget has the case's rest. So a predicate may read all nodes there. A step property fails on a move that is taken,
 * and an action throws in a step that is offered at the end.
 */

import { groups } from "../../../base/maps.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import type { Vertex } from "../graph/graph.ts";
import type { PredicateValue } from "../local/answers.ts";
import { BUDGETS, type Column } from "../local/layout.ts";
import { type MemoizedFunction, resultOf, type TreeBranch } from "../local/tree.ts";
import { Unfit } from "../obstacles.ts";
import type { CaseQuery } from "../queries.ts";
import type { Literal } from "../sat/cnf.ts";
import { COST, type WorkMeter } from "../work.ts";
import { FALSE, TRUE } from "./circuit.ts";
import type { CaseFormula } from "./formula.ts";

/** Some of the vertices at which a node can end. */
interface Ends {
  readonly vertices: readonly Vertex[];
  /** By offset: these vertices, divided by their value there. All properties ask for the same parts. */
  readonly parts: Map<number, readonly Ends[]>;
  gate: Literal | null;
}

export class QueryGates {
  readonly #formula: CaseFormula;
  readonly #symmetries: readonly Renaming[];
  readonly #work: WorkMeter;
  /** By node. */
  readonly #allEnds: readonly Ends[];

  /** `symmetries` are renamings that map the case to itself. */
  constructor(formula: CaseFormula, symmetries: readonly Renaming[], work: WorkMeter) {
    this.#formula = formula;
    this.#symmetries = symmetries;
    this.#work = work;
    this.#allEnds = formula.graph.nodes.map(({ vertices }) => ({
      vertices: vertices.filter(({ id }) => formula.isLast[id] !== FALSE),
      parts: new Map(),
      gate: TRUE,
    }));
  }

  /** Returns a gate that is true in the model of each behaviour which ends with the answer "yes", up to a symmetry. */
  of(query: CaseQuery): Literal {
    const formula = this.#formula;
    switch (query.about) {
      case "error":
        return formula.someEnabled(formula.graph.errors.get(query.action) ?? []);
      case "enabled":
        return formula.someEnabled(formula.graph.watched.get(query.action)!);
      case "state":
        return this.#someInstance(query.check, (test) => this.#endsWith(test, query.answers));
      case "step":
        return this.#someInstance(query.check, (test) => this.#failsOnMove(test, query.check));
    }
  }

  /** Of the instances that a symmetry of the case exchanges, one is enough. That needs equivariance (symmetry/equivariance.ts). */
  #someInstance(check: Check, gateOf: (test: MemoizedFunction<PredicateValue>) => Literal): Literal {
    const { circuit, graph } = this.#formula;
    const isFirst = (instance: CheckInstance): boolean =>
      this.#symmetries.every((renaming) => check.renamed.of(instance, renaming)!.ordinal >= instance.ordinal);
    const tests = check.instances.filter(isFirst).map((one) => graph.abstraction.answers.of(check, one));
    return circuit.or(tests.map(gateOf));
  }

  #endsWith(test: MemoizedFunction<PredicateValue>, wanted: readonly PredicateValue["value"][]): Literal {
    const { circuit, graph } = this.#formula;
    if (this.#allEnds.some(({ vertices }) => vertices.length === 0)) return FALSE;
    const ends = this.#allEnds.slice();
    const valueAt = ({ node, offset }: Column): number =>
      node === BUDGETS ? graph.budgetedSteps.rests[offset] : ends[node].vertices[0].projection.values[offset];
    // The leaves that differ only in the node which was read last share a gate.
    const lastsByOthers = new Map<Literal, Literal[]>();
    const visit = (branch: TreeBranch<PredicateValue>, lastNode: number): void => {
      if (branch.isUnknown) branch.grow(test.evaluate, valueAt);
      const { read, leaf } = branch;
      if (read === null) {
        if (!wanted.includes(this.#valueOf(leaf!))) return;
        const others = ends.map((one, node) => (node === lastNode ? TRUE : this.#gateOf(one)));
        lastsByOthers.getOrInsert(circuit.and(others), []).push(this.#gateOf(ends[lastNode]));
        return;
      }
      if (read.node === BUDGETS) return visit(branch.child(valueAt(read)), lastNode);
      const whole = ends[read.node];
      for (const part of partsOf(whole, read.offset)) {
        ends[read.node] = part;
        visit(branch.child(valueAt(read)), Math.max(lastNode, read.node));
      }
      ends[read.node] = whole;
    };
    visit(test.root, 0);
    return circuit.or([...lastsByOthers].map(([others, lasts]) => circuit.and([others, circuit.or(lasts)])));
  }

  #gateOf(ends: Ends): Literal {
    ends.gate ??= this.#formula.circuit.or(ends.vertices.map(({ id }) => this.#formula.isLast[id]));
    return ends.gate;
  }

  #valueOf({ value }: PredicateValue): PredicateValue["value"] {
    this.#work.add(COST.leaf);
    return value;
  }

  /** An instance of a step property must read only one node, and hold on the steps of all others. */
  #failsOnMove(test: MemoizedFunction<PredicateValue>, check: Check): Literal {
    const formula = this.#formula;
    const { nodes, abstraction, budgetedSteps } = formula.graph;
    const initialValueAt = ({ node, offset }: Column): number =>
      node === BUDGETS ? budgetedSteps.amounts[offset] : nodes[node].vertices[0].projection.values[offset];
    resultOf(test, initialValueAt);
    const node = Math.max(0, test.root.read?.node ?? 0);
    const holds = (from: Vertex, to: Vertex): boolean => {
      const valueAt = (column: Column): number =>
        column.node === node
          ? (column.isAfter ? to : from).projection.values[column.offset]
          : initialValueAt(column);
      const onRead = (column: Column): void => {
        if (column.node !== node)
          throw new Unfit(
            `the step property ${check.name} reads a budget or several nodes`,
            "Give it a parameter for the node",
            check.property?.location,
          );
      };
      return this.#valueOf(resultOf(test, valueAt, onRead)) === true;
    };
    const bit = 1 << abstraction.subject.stepChecks.indexOf(check);
    const gates: Literal[] = [];
    for (const vertex of nodes[node].vertices) {
      if (!holds(vertex, vertex))
        throw new Unfit(
          `the step property ${check.name} fails if its node does not change`,
          "Let it accept equal states",
          check.property?.location,
        );
      for (const { id, to, edges } of vertex.exits) {
        if (holds(vertex, to)) continue;
        const checked = edges.filter(({ label }) => (label.exempt & bit) === 0);
        gates.push(checked.length === edges.length ? formula.taken[id] : formula.someEdge(checked));
      }
    }
    return formula.circuit.or(gates);
  }
}

function partsOf(ends: Ends, offset: number): readonly Ends[] {
  return ends.parts.getOrInsertComputed(offset, () => {
    const parts = groups(ends.vertices, ({ projection }) => projection.values[offset]);
    return parts.length === 1
      ? [ends]
      : parts.map((vertices) => ({ vertices, parts: new Map(), gate: null }));
  });
}
