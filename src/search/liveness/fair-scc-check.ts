/**
 * Decides temporal properties. Earlier passes have found the states where a behaviour may end, and the states that may
 * lie on cycles.
 *
 * A fair behaviour violates a property if an obligation (see nodes.ts) stays pending forever. Such a behaviour either
 * ends in a state where no fair process is enabled, or stays in a component of the graph.
 *
 * A process that is blocked only by a bound counts as enabled, because the real system would continue. If a violation
 * appears only when those processes count as disabled, the property is undecided.
 */

import type { Engine } from "../../engine/engine.ts";
import type { TemporalDecision } from "../../engine/properties/findings.ts";
import { type FairGraph, fairComponents } from "./fair-components.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { Nodes, TemporalProperty } from "./nodes.ts";
import { knownRenamings } from "./renamings.ts";

export interface Decision {
  readonly verdict: TemporalDecision;
  /** For an undecided property: the bounds that keep it from being violated, as bits. */
  readonly refusedBy: number;
  /** The nodes (see `nodeOf`) in which a violating behaviour can end. */
  readonly ends: ReadonlySet<number>;
  /** Maps each node in which a violating behaviour can loop to its strongly connected component. */
  readonly componentOf: ReadonlyMap<number, number>;
}

/** The states that may lie on cycles. `states` holds their ids, and `refusedBy` the bounds that block each process. */
interface CycleGraph extends FairGraph {
  readonly states: Int32Array;
  readonly refusedBy: Int32Array;
}

/** Combines a stored state and an instance of a property into one number. */
export function nodeOf({ check }: TemporalProperty, state: number, value: number): number {
  return state * check.instances.length + value;
}

/** Returns the function that decides a property. All properties share the graph, which is built on first use. */
export function fairSccCheck({ space, memory, parts }: Engine, nodes: Nodes, steps: FairSteps) {
  const renamingsOf = knownRenamings(parts.names, steps, nodes);
  const ids = new Int32Array(space.from.length);
  let knownGraph: CycleGraph | null = null;
  /** The states where no fair process is enabled, each with the bounds that block fair processes there, as bits. */
  let knownStops: ReadonlyMap<number, number> | null = null;
  return decide;

  function decide(property: TemporalProperty): Decision {
    for (const refusedCounts of [true, false]) {
      const ends = endsOf(property, refusedCounts);
      const components = componentsOf(property, refusedCounts);
      if (ends.size === 0 && components.length === 0) continue;
      if (!refusedCounts) {
        const refusedBy = refusing(property, ends, components.flat());
        return { verdict: "undecided", refusedBy, ends, componentOf: new Map() };
      }
      return {
        verdict: "violated",
        refusedBy: 0,
        ends: underAllNames(property, ends),
        componentOf: componentsUnderAllNames(property, components),
      };
    }
    const verdict = isEverPending(property) ? "holds" : "vacuous";
    return { verdict, refusedBy: 0, ends: new Set(), componentOf: new Map() };
  }

  function isEverPending(property: TemporalProperty): boolean {
    const { idCount } = space.table.roots;
    for (let state = 0; state < idCount; state++)
      if (property.check.instances.some(({ ordinal }) => nodes.isPending(property, state, ordinal)))
        return true;
    return false;
  }

  /** Returns the nodes where a violating behaviour may end. */
  function endsOf(property: TemporalProperty, refusedCounts: boolean): Set<number> {
    const ends = new Set<number>();
    for (const [state, refusedBy] of allStops()) {
      if (refusedCounts && refusedBy !== 0) continue;
      space.table.load(state, ids);
      for (const instance of property.check.instances)
        if (isOpenAt(property, state, instance.ordinal, ids))
          ends.add(nodeOf(property, state, instance.ordinal));
    }
    return ends;
  }

  /**
   * `ends` holds the nodes where a violating behaviour can end. Returns a larger set: for each of their states, the
   * nodes of all instances that are false there. This is needed because symmetry can make several instances equivalent
   * in a state, and which of them a trace reaches depends on its path.
   */
  function underAllNames(property: TemporalProperty, ends: ReadonlySet<number>): Set<number> {
    const { instances } = property.check;
    const all = new Set<number>();
    for (const state of new Set([...ends].map((node) => Math.floor(node / instances.length)))) {
      space.table.load(state, ids);
      for (const instance of instances)
        if (!nodes.isTrue(property.check, instance, ids)) all.add(nodeOf(property, state, instance.ordinal));
    }
    return all;
  }

  /**
   * Maps each node to its component. If a renaming leaves a node's state unchanged, the renamed node gets the same
   * component. Two components that share a node in this way are merged.
   */
  function componentsUnderAllNames(
    property: TemporalProperty,
    components: readonly number[][],
  ): Map<number, number> {
    const valueCount = property.check.instances.length;
    const componentOf = new Map<number, number>();
    const joined = components.map((_, at) => at);
    const rootOf = (component: number): number => {
      let root = component;
      while (joined[root] !== root) root = joined[root];
      return root;
    };
    components.forEach((members, component) => {
      for (const node of members)
        for (const same of sameNodes(property, node, valueCount)) {
          const other = componentOf.get(same);
          if (other === undefined) componentOf.set(same, component);
          else joined[rootOf(other)] = rootOf(component);
        }
    });
    for (const [node, component] of componentOf) componentOf.set(node, rootOf(component));
    return componentOf;
  }

  function sameNodes(property: TemporalProperty, node: number, valueCount: number): Iterable<number> {
    if (valueCount === 1 || space.canonicalizer.nameCount === 0) return [node];
    const state = Math.floor(node / valueCount);
    space.table.load(state, ids);
    const same = space.canonicalizer.automorphisms(ids, memory.arena);
    const values = new Set([node % valueCount]);
    for (const value of values) for (const { rank } of same) values.add(nodes.moved(property, rank)[value]);
    return [...values].map((value) => nodeOf(property, state, value));
  }

  /** Returns whether a node has an obligation that its own state does not fulfil. */
  function isOpenAt(property: TemporalProperty, state: number, value: number, ids: Int32Array): boolean {
    return (
      nodes.isPending(property, state, value) &&
      !nodes.isTrue(property.check, property.check.instances[value], ids)
    );
  }

  function allStops(): ReadonlyMap<number, number> {
    if (knownStops !== null) return knownStops;
    const stops = new Map<number, number>();
    const { marks } = memory;
    const count = space.table.roots.idCount;
    for (let state = 0; state < count; state++) {
      if (marks[state] === 0 || !space.table.has(state) || !isOpenAnywhere(state)) continue;
      const { possible, refused } = steps.of(ids);
      if (possible.size > 0) continue;
      let refusedBy = 0;
      for (const by of refused.values()) refusedBy |= by;
      stops.set(state, refusedBy);
    }
    knownStops = stops;
    return stops;
  }

  /** Returns whether a state has any unfulfilled obligation. Also loads the state into `ids`. */
  function isOpenAnywhere(state: number): boolean {
    space.table.load(state, ids);
    return nodes.properties.some((property) =>
      property.check.instances.some(({ ordinal }) => isOpenAt(property, state, ordinal, ids)),
    );
  }

  function componentsOf(property: TemporalProperty, refusedCounts: boolean): number[][] {
    const graph = cycles();
    if (graph.size === 0) return [];
    const { check, kind } = property;
    const valueCount = check.instances.length;
    const region = new Uint8Array(graph.size * valueCount);
    const recurring = kind === "eventuallyAlways" ? new Uint8Array(region.length) : null;
    for (let x = 0; x < graph.size; x++) {
      space.table.load(graph.states[x], ids);
      for (let value = 0; value < valueCount; value++) {
        const isOpen = isOpenAt(property, graph.states[x], value, ids) ? 1 : 0;
        region[x * valueCount + value] = recurring === null ? isOpen : 1;
        if (recurring !== null) recurring[x * valueCount + value] = isOpen;
      }
    }
    const sought = { valueCount, region, recurring, refusedCounts, isStrong: steps.isStrong };
    return fairComponents(graph, renamingsOf(property), sought).map((component) =>
      Array.from(component, (node) => {
        const state = graph.states[Math.floor(node / valueCount)];
        return nodeOf(property, state, node % valueCount);
      }),
    );
  }

  /** Returns the graph of the states that may lie on cycles, which are the states that trimming.ts did not remove. */
  function cycles(): CycleGraph {
    if (knownGraph !== null) return knownGraph;
    const { table } = space;
    const { words } = nodes;
    const states: number[] = [];
    const count = table.roots.idCount;
    // The in-degree is no longer needed, so its word now holds the state's number in the graph, from 1.
    for (let state = 0; state < count; state++)
      if (words[nodes.countAt(state)] > 0 && table.has(state))
        words[nodes.countAt(state)] = states.push(state);
    const [firstStep, to, rank, by]: number[][] = [[0], [], [], []];
    const [firstProcess, process, isRefused, refusedBy]: number[][] = [[0], [], [], []];
    for (const state of states) {
      table.load(state, ids);
      const outgoing = steps.of(ids);
      for (const change of outgoing.changes) {
        const found = space.locate(change.to);
        const number = found.state < 0 ? 0 : words[nodes.countAt(found.state)];
        if (number <= 0) continue;
        to.push(number - 1);
        rank.push(found.rank);
        by.push(change.process);
      }
      firstStep.push(to.length);
      for (const one of [...outgoing.possible, ...outgoing.refused.keys()]) {
        process.push(one);
        isRefused.push(outgoing.refused.has(one) ? 1 : 0);
        refusedBy.push(outgoing.refused.get(one) ?? 0);
      }
      firstProcess.push(process.length);
    }
    knownGraph = {
      size: states.length,
      states: Int32Array.from(states),
      firstStep: Int32Array.from(firstStep),
      to: Int32Array.from(to),
      rank: Int32Array.from(rank),
      by: Int32Array.from(by),
      firstProcess: Int32Array.from(firstProcess),
      process: Int32Array.from(process),
      isRefused: Uint8Array.from(isRefused),
      refusedBy: Int32Array.from(refusedBy),
    };
    return knownGraph;
  }

  /** Returns the bounds, as bits, that block fair processes in the nodes where a behaviour could end or stay. */
  function refusing(
    { check }: TemporalProperty,
    ends: ReadonlySet<number>,
    staying: readonly number[],
  ): number {
    const valueCount = check.instances.length;
    let bits = 0;
    for (const node of ends) bits |= allStops().get(Math.floor(node / valueCount))!;
    const graph = cycles();
    const inside = new Set(staying.map((node) => Math.floor(node / valueCount)));
    for (let x = 0; x < graph.size; x++) {
      if (!inside.has(graph.states[x])) continue;
      for (let at = graph.firstProcess[x]; at < graph.firstProcess[x + 1]; at++) bits |= graph.refusedBy[at];
    }
    return bits;
  }
}
