/**
 * The product of a state graph and a tableau. A node is a state of each; an edge is a step and a move whose guard the step
 * satisfies. Nodes are numbered by their distance from the initial ones, in which stuttering does not count.
 */

import { IntList } from "../../spec/int-list.ts";
import type { StateGraph } from "../../spec/model/formulas.ts";
import type { Labelling, Truth } from "./labelling.ts";
import type { Tableau } from "./tableau.ts";

export interface Product {
  /** By node: its state of the graph, and of the tableau. */
  readonly state: Int32Array;
  readonly acceptanceConditions: Int32Array;
  /** By node: the node and the step by which it was first reached; -1 for an initial one. */
  readonly parent: Int32Array;
  readonly reachedBy: Int32Array;
  /** The edges of node n are those from `first[n]` to before `first[n + 1]`. A node that no accepted run returns to has none. */
  readonly first: Int32Array;
  /** By edge. */
  readonly to: Int32Array;
  readonly step: Int32Array;
  readonly move: Int32Array;
}

export function productOf(graph: StateGraph, tableau: Tableau, labelling: Labelling): Product {
  const [states, acceptanceConditions, parents, reachedBy] = [
    new IntList(),
    new IntList(),
    new IntList(),
    new IntList(),
  ];
  const [first, targets, steps, moves] = [new IntList(), new IntList(), new IntList(), new IntList()];
  /** By state of the tableau and of the graph: the node plus 1. */
  const numbers: Int32Array[] = [];
  const guards: Truth[] = [];
  const isPassing: boolean[] = [];
  const allows = (move: number, state: number, step: number): boolean => {
    guards[move] ??= labelling.of(tableau.moves[move].guard);
    return guards[move](state, step);
  };
  const nodeOf = (state: number, condition: number, parent: number, step: number): number => {
    numbers[condition] ??= new Int32Array(graph.standsFor.length);
    const known = numbers[condition];
    if (known[state] !== 0) return known[state] - 1;
    const node = states.push(state);
    known[state] = node + 1;
    acceptanceConditions.push(condition);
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
    const condition = acceptanceConditions.items[node];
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
    state: states.toArray(),
    acceptanceConditions: acceptanceConditions.toArray(),
    parent: parents.toArray(),
    reachedBy: reachedBy.toArray(),
    first: first.toArray(),
    to: targets.toArray(),
    step: steps.toArray(),
    move: moves.toArray(),
  };
}
