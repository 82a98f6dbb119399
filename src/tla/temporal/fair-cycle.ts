/**
 * Finds a behaviour of a graph that satisfies a formula: a lasso in the product of the graph and the formula's tableau.
 *
 * Every cycle lies in one strongly connected component. If any cycle of a component satisfies []<>p, so does the cycle
 * through all its edges. But that full cycle violates <>[]p if p is false on any edge. The search then removes those
 * edges, and recurses into the smaller components. If the <>[]p is one of several disjuncts, the search also tries the
 * other disjuncts on the original component.
 */

import { componentFinder, type EdgeTest } from "../../base/components.ts";
import { IntList } from "../../spec/int-list.ts";
import type { GraphLasso, StateGraph } from "../../spec/model/formulas.ts";
import { and, coreOf, isLimit, type LtlFormula } from "./formula.ts";
import type { Labelling } from "./labelling.ts";
import { productOf } from "./product.ts";
import { isObligation, Tableau } from "./tableau.ts";

export type Lasso = Pick<GraphLasso, "start" | "steps" | "loopTo">;

/** A subgraph of the product: `nodes`, in ascending order, and the edges between them that pass the test. */
interface Region {
  readonly nodes: Int32Array;
  readonly passes: EdgeTest;
}

/** A component with an accepted cycle. Each of the `goals` must be met on some edge of that cycle. */
type Accepting = Region & { readonly goals: readonly EdgeTest[] };

/**
 * The demands of an acceptance condition on a cycle in a component. Null if no cycle there can satisfy it.
 * - `visits`: the formulas []<>p for which the cycle must include an edge where p is true.
 * - `forced`: the formulas <>[]p that the cycle must satisfy, although p is false on some edge of the component.
 * - `choice`: the <>[]p to try next, by removing the edges where p is false. Null if no edge needs to be removed.
 */
type Need = {
  readonly visits: readonly LtlFormula[];
  readonly forced: readonly LtlFormula[];
  readonly choice: LtlFormula | null;
} | null;

const MET = { visits: [], forced: [], choice: null } as const;

/** Returns a lasso that satisfies the formula, with a shortest prefix and no stuttering steps, or null. */
export function runSatisfying(formula: LtlFormula, graph: StateGraph, labelling: Labelling): Lasso | null {
  const tableau = new Tableau(formula);
  const product = productOf(graph, tableau, labelling);
  const { state, parent, reachedBy, first, to, step, move } = product;
  const { moves } = tableau;
  const componentsOf = componentFinder({
    nodeCount: state.length,
    startOf: (node) => first[node],
    endOf: (node) => first[node + 1],
    targetOf: (_, edge) => to[edge],
  });
  /**
   * For each tableau state, what a cycle must satisfy. `condition` joins the state's formulas made of []<> and <>[].
   * Every tableau transition passes these formulas on to its target state, so all nodes of a component have the same
   * `condition`. `obligations` has a test for each pending <>F, which some edge of the cycle must pass.
   */
  const acceptanceConditions = tableau.acceptanceConditions.map((all) => ({
    condition: and(all.filter(isLimit)),
    obligations: all
      .filter(isObligation)
      .map((condition) => (_: number, edge: number) => !moves[move[edge]].postponed.includes(condition)),
  }));
  /** Indexed by node. Equals `stamp` for the nodes of the current component. */
  const marks = new Int32Array(state.length);
  let stamp = 0;
  let best: Accepting | null = null;

  const withEdges = new IntList();
  for (let node = 0; node < state.length; node++) if (first[node] !== first[node + 1]) withEdges.push(node);
  split({ nodes: withEdges.toArray(), passes: () => true }, []);
  return best === null ? null : lassoInto(best);

  function lassoInto(region: Accepting): Lasso {
    const path: number[] = [];
    let node = region.nodes[0];
    for (; parent[node] >= 0; node = parent[node]) path.push(reachedBy[node]);
    const isChange = (one: number): boolean => graph.by[one] >= 0;
    const before = path.reverse().filter(isChange);
    const loop = loopIn(region).map((edge) => step[edge]);
    return { start: state[node], steps: before.concat(loop.filter(isChange)), loopTo: before.length };
  }

  /** Checks each component of a region. `givenUp` lists the formulas <>[]p that were already tried there. */
  function split({ nodes, passes }: Region, givenUp: readonly LtlFormula[]): void {
    for (const component of componentsOf(nodes, passes)) judge({ nodes: component, passes }, givenUp);
  }

  function judge(region: Region, givenUp: readonly LtlFormula[]): void {
    const { nodes, passes } = region;
    if (best !== null && best.nodes[0] <= nodes[0]) return;
    graph.heed();
    mark(nodes);
    const { condition, obligations } = acceptanceConditions[product.acceptanceConditions[nodes[0]]];
    if (!has(region, passes) || !obligations.every((fulfils) => has(region, fulfils))) return;
    const need = needOf(condition, region, givenUp);
    if (need === null) return;
    const { visits, forced, choice } = need;
    if (choice === null) {
      best = { ...region, goals: [passes, ...obligations, ...visits.map((one) => testOf(one))] };
      return;
    }
    const stays = (forced.length > 0 ? forced : [choice]).reduce((others: EdgeTest, one): EdgeTest => {
      const test = testOf(one);
      return (node, edge) => others(node, edge) && test(node, edge);
    }, passes);
    split({ nodes, passes: stays }, givenUp);
    if (forced.length === 0) judge(region, [...givenUp, choice]);
  }

  function needOf(condition: LtlFormula, region: Region, givenUp: readonly LtlFormula[]): Need {
    if (!("of" in condition)) {
      const test = testOf(condition);
      if (givenUp.includes(condition) || !has(region, test)) return null;
      if (condition.op === "always") return { ...MET, visits: [condition] };
      const isBroken = has(region, (node, edge) => !test(node, edge));
      return isBroken ? { visits: [], forced: [condition], choice: condition } : MET;
    }
    const needs: NonNullable<Need>[] = [];
    for (const one of condition.of) {
      const need = needOf(one, region, givenUp);
      if (condition.op === "and" ? need === null : need?.choice === null) return need;
      if (need !== null) needs.push(need);
    }
    if (condition.op === "or") return needs.length <= 1 ? (needs[0] ?? null) : { ...needs[0], forced: [] };
    return {
      visits: needs.flatMap(({ visits }) => visits),
      forced: needs.flatMap(({ forced }) => forced),
      choice: needs.find(({ choice }) => choice !== null)?.choice ?? null,
    };
  }

  /** Returns an edge test for the p of []<>p or <>[]p. */
  function testOf(limit: LtlFormula): EdgeTest {
    const truth = labelling(coreOf(limit));
    return (node, edge) => truth(state[node], step[edge]);
  }

  function mark(nodes: Int32Array): void {
    stamp++;
    for (const node of nodes) marks[node] = stamp;
  }

  /** Whether some edge of the marked region passes `test`. */
  function has({ nodes, passes }: Region, test: EdgeTest): boolean {
    for (const node of nodes)
      for (let edge = first[node]; edge < first[node + 1]; edge++)
        if (marks[to[edge]] === stamp && passes(node, edge) && test(node, edge)) return true;
    return false;
  }

  /** Returns a cycle from the region's first node. It meets each goal on some edge, going to the nearest goal first. */
  function loopIn({ nodes, passes, goals }: Accepting): number[] {
    mark(nodes);
    const edges: number[] = [];
    let [here, left] = [nodes[0], goals];
    while (left.length > 0 || here !== nodes[0]) {
      const isGoal: EdgeTest = (node, edge) =>
        left.length === 0 ? to[edge] === nodes[0] : left.some((goal) => goal(node, edge));
      for (const edge of pathTo(here, passes, isGoal)) {
        left = left.filter((goal) => !goal(here, edge));
        edges.push(edge);
        here = to[edge];
      }
    }
    return edges;
  }

  function pathTo(start: number, passes: EdgeTest, isGoal: EdgeTest): number[] {
    const [cameFrom, cameBy] = [new Int32Array(first.length).fill(-1), new Int32Array(first.length)];
    cameFrom[start] = start;
    const queue = [start];
    for (const node of queue)
      for (let edge = first[node]; edge < first[node + 1]; edge++) {
        const target = to[edge];
        if (marks[target] !== stamp || !passes(node, edge)) continue;
        if (isGoal(node, edge)) {
          const path = [edge];
          for (let at = node; at !== start; at = cameFrom[at]) path.push(cameBy[at]);
          return path.reverse();
        }
        if (cameFrom[target] >= 0) continue;
        cameFrom[target] = node;
        cameBy[target] = edge;
        queue.push(target);
      }
    throw new Error("bug in dscheck: the loop of a counterexample does not return to its first state");
  }
}
