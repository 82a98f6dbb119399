/**
 * The product of a state graph and a tableau. A node pairs a graph state with a tableau state. An edge pairs a graph
 * step with a tableau transition (a "move") whose guard the step satisfies. Nodes are numbered by their distance from
 * the initial nodes, not counting stuttering steps.
 */

import { IntList } from "../../spec/int-list.ts";
import type { StateGraph } from "../../spec/model/formulas.ts";
import type { Labelling, Truth } from "./labelling.ts";
import type { Tableau } from "./tableau.ts";

export function productOf(graph: StateGraph, tableau: Tableau, labelling: Labelling) {
  const [states, conditions, parents, reachedBy] = [
    new IntList(),
    new IntList(),
    new IntList(),
    new IntList(),
  ];
  const [first, targets, steps, moves] = [new IntList(), new IntList(), new IntList(), new IntList()];
  /** The node number plus 1, indexed by tableau state and then by graph state. 0 means that there is no node yet. */
  const numbers: Int32Array[] = [];
  const guards: Truth[] = [];
  const isPassing: boolean[] = [];
  const allows = (move: number, state: number, step: number): boolean => {
    guards[move] ??= labelling(tableau.moves[move].guard);
    return guards[move](state, step);
  };
  const nodeOf = (state: number, condition: number, parent: number, step: number): number => {
    numbers[condition] ??= new Int32Array(graph.standsFor.length);
    const known = numbers[condition];
    if (known[state] !== 0) return known[state] - 1;
    const node = states.push(state);
    known[state] = node + 1;
    conditions.push(condition);
    parents.push(parent);
    reachedBy.push(step);
    const stutter = graph.first[state];
    for (const move of tableau.movesFrom(condition))
      if (allows(move, state, stutter)) nodeOf(state, tableau.moves[move].to, node, stutter);
    return node;
  };
  for (const state of graph.initial) nodeOf(state, 0, -1, -1);
  for (let node = 0; node < states.length; node++) {
    graph.heed();
    first.push(targets.length);
    const state = states.items[node];
    const condition = conditions.items[node];
    isPassing[condition] ??= tableau.isPassing(condition);
    const [stutter, end] = [graph.first[state], graph.first[state + 1]];
    for (const move of tableau.movesFrom(condition)) {
      const { to, isOfState } = tableau.moves[move];
      if (isOfState && !allows(move, state, stutter)) continue;
      for (let step = stutter; step < end; step++) {
        const made = graph.standsFor[graph.made[step]];
        if (made < 0 || !(isOfState || allows(move, state, step))) continue;
        const target = nodeOf(made, to, node, step);
        if (isPassing[condition]) continue;
        targets.push(target);
        steps.push(step);
        moves.push(move);
      }
    }
  }
  first.push(targets.length);
  return {
    /** Indexed by node: its graph state (`state`) and its tableau state (`acceptanceConditions`). */
    state: states.toArray(),
    acceptanceConditions: conditions.toArray(),
    /** Indexed by node: the node and the step by which it was first reached; -1 for an initial node. */
    parent: parents.toArray(),
    reachedBy: reachedBy.toArray(),
    /**
     * Node n has the edges `first[n]` to `first[n + 1] - 1`. A node whose tableau state cannot be on an accepted cycle
     * (`Tableau.isPassing`) gets no edges.
     */
    first: first.toArray(),
    /** Indexed by edge: its target node, graph step and tableau move. */
    to: targets.toArray(),
    step: steps.toArray(),
    move: moves.toArray(),
  };
}
