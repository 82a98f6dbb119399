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
import { type CycleGraph, cycleGraph } from "./cycle-graph.ts";
import { fairComponents, type PermutationGroup } from "./fair-components.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { LivenessNodes, TemporalProperty } from "./nodes.ts";
import { knownRenamings } from "./renamings.ts";
import { throwIfStopped } from "./stopping.ts";

export interface Decision {
  readonly verdict: TemporalDecision;
  /** For an undecided property: the bounds that keep it from being violated, as bits. */
  readonly refusedBy: number;
  /** The nodes (see `nodeOf`) in which a violating behaviour can end. */
  readonly ends: ReadonlySet<number>;
  /** Maps each node in which a violating behaviour can loop to its strongly connected component. */
  readonly componentOf: ReadonlyMap<number, number>;
}

/** Combines a stored state and an instance of a property into one number. */
export function nodeOf({ check }: TemporalProperty, state: number, value: number): number {
  return state * check.instances.length + value;
}

/** Decides one property at a time. All properties share the graph, which is built on first use. */
export class FairSccCheck {
  readonly #engine: Engine;
  readonly #nodes: LivenessNodes;
  readonly #steps: FairSteps;
  readonly #renamingsOf: (property: TemporalProperty) => PermutationGroup;
  /** The state that was loaded last. */
  readonly #ids: Int32Array;
  #knownGraph: CycleGraph | null = null;
  /** The states where no fair process is enabled, each with the bounds that block fair processes there, as bits. */
  #knownStops: ReadonlyMap<number, number> | null = null;

  constructor(engine: Engine, nodes: LivenessNodes, steps: FairSteps) {
    this.#engine = engine;
    this.#nodes = nodes;
    this.#steps = steps;
    this.#renamingsOf = knownRenamings(engine.parts.names, steps, nodes);
    this.#ids = new Int32Array(engine.space.from.length);
  }

  /** Decides a property on the complete graph. */
  decide(property: TemporalProperty): Decision {
    const violated = this.violated(property);
    if (violated !== null) return violated;
    const ends = this.#endsOf(property, false);
    const staying = this.#componentsOf(property, false).flat();
    if (ends.size > 0 || staying.length > 0) {
      const refusedBy = this.#refusing(property, ends, staying);
      return { verdict: "undecided", refusedBy, ends, componentOf: new Map() };
    }
    const verdict = this.#isEverPending(property) ? "holds" : "vacuous";
    return { verdict, refusedBy: 0, ends, componentOf: new Map() };
  }

  /** Returns null if no fair behaviour violates the property. The graph may be partial. */
  violated(property: TemporalProperty): Decision | null {
    const ends = this.#endsOf(property, true);
    const components = this.#componentsOf(property, true);
    if (ends.size === 0 && components.length === 0) return null;
    return {
      verdict: "violated",
      refusedBy: 0,
      ends: this.#underAllNames(property, ends),
      componentOf: this.#componentsUnderAllNames(property, components),
    };
  }

  #isEverPending(property: TemporalProperty): boolean {
    const count = this.#nodes.stateEnd;
    for (let state = 0; state < count; state++)
      if (property.check.instances.some(({ ordinal }) => this.#nodes.isPending(property, state, ordinal)))
        return true;
    return false;
  }

  /** Returns the nodes where a violating behaviour may end. */
  #endsOf(property: TemporalProperty, refusedCounts: boolean): Set<number> {
    const { space } = this.#engine;
    const ends = new Set<number>();
    for (const [state, refusedBy] of this.#allStops()) {
      if (refusedCounts && refusedBy !== 0) continue;
      space.table.load(state, this.#ids);
      for (const instance of property.check.instances)
        if (this.#isOpenAt(property, state, instance.ordinal, this.#ids))
          ends.add(nodeOf(property, state, instance.ordinal));
    }
    return ends;
  }

  /**
   * `ends` holds the nodes where a violating behaviour can end. Returns a larger set: for each of their states, the
   * nodes of all instances that are false there. This is needed because symmetry can make several instances equivalent
   * in a state, and which of them a trace reaches depends on its path.
   */
  #underAllNames(property: TemporalProperty, ends: ReadonlySet<number>): Set<number> {
    const { space } = this.#engine;
    const { instances } = property.check;
    const all = new Set<number>();
    for (const state of new Set([...ends].map((node) => Math.floor(node / instances.length)))) {
      space.table.load(state, this.#ids);
      for (const instance of instances)
        if (!this.#nodes.isTrue(property.check, instance, this.#ids))
          all.add(nodeOf(property, state, instance.ordinal));
    }
    return all;
  }

  /**
   * Maps each node to its component. If a renaming leaves a node's state unchanged, the renamed node gets the same
   * component. Two components that share a node in this way are merged.
   */
  #componentsUnderAllNames(property: TemporalProperty, components: readonly number[][]): Map<number, number> {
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
        for (const same of this.#sameNodes(property, node, valueCount)) {
          const other = componentOf.get(same);
          if (other === undefined) componentOf.set(same, component);
          else joined[rootOf(other)] = rootOf(component);
        }
    });
    for (const [node, component] of componentOf) componentOf.set(node, rootOf(component));
    return componentOf;
  }

  #sameNodes(property: TemporalProperty, node: number, valueCount: number): Iterable<number> {
    const { space, memory } = this.#engine;
    if (valueCount === 1 || space.canonicalizer.nameCount === 0) return [node];
    const state = Math.floor(node / valueCount);
    space.table.load(state, this.#ids);
    const same = space.canonicalizer.automorphisms(this.#ids, memory.arena);
    const values = new Set([node % valueCount]);
    for (const value of values)
      for (const { rank } of same) values.add(this.#nodes.moved(property, rank)[value]);
    return [...values].map((value) => nodeOf(property, state, value));
  }

  /** Returns whether a node has an obligation that its own state does not fulfil. */
  #isOpenAt(property: TemporalProperty, state: number, value: number, ids: Int32Array): boolean {
    return (
      this.#nodes.isPending(property, state, value) &&
      !this.#nodes.isTrue(property.check, property.check.instances[value], ids)
    );
  }

  #allStops(): ReadonlyMap<number, number> {
    const { memory, space } = this.#engine;
    if (this.#knownStops !== null) return this.#knownStops;
    const stops = new Map<number, number>();
    const { marks } = memory;
    const count = this.#nodes.stateEnd;
    for (let state = 0; state < count; state++) {
      if (marks[state] === 0 || !space.table.has(state) || !this.#isOpenAnywhere(state)) continue;
      throwIfStopped(memory);
      const { possible, refused } = this.#steps.of(this.#ids);
      if (possible.size > 0) continue;
      let refusedBy = 0;
      for (const by of refused.values()) refusedBy |= by;
      stops.set(state, refusedBy);
    }
    this.#knownStops = stops;
    return stops;
  }

  /** Returns whether a state has any unfulfilled obligation. Also loads the state into `ids`. */
  #isOpenAnywhere(state: number): boolean {
    const { space } = this.#engine;
    space.table.load(state, this.#ids);
    return this.#nodes.properties.some((property) =>
      property.check.instances.some(({ ordinal }) => this.#isOpenAt(property, state, ordinal, this.#ids)),
    );
  }

  #componentsOf(property: TemporalProperty, refusedCounts: boolean): number[][] {
    const { space } = this.#engine;
    const graph = this.#cycles();
    if (graph.size === 0) return [];
    const { check, kind } = property;
    const valueCount = check.instances.length;
    const region = new Uint8Array(graph.size * valueCount);
    const recurring = kind === "eventuallyAlways" ? new Uint8Array(region.length) : null;
    for (let x = 0; x < graph.size; x++) {
      space.table.load(graph.states[x], this.#ids);
      for (let value = 0; value < valueCount; value++) {
        const isOpen = this.#isOpenAt(property, graph.states[x], value, this.#ids) ? 1 : 0;
        region[x * valueCount + value] = recurring === null ? isOpen : 1;
        if (recurring !== null) recurring[x * valueCount + value] = isOpen;
      }
    }
    const sought = { valueCount, region, recurring, refusedCounts, isStrong: this.#steps.isStrong };
    return fairComponents(graph, this.#renamingsOf(property), sought).map((component) =>
      Array.from(component, (node) => {
        const state = graph.states[Math.floor(node / valueCount)];
        return nodeOf(property, state, node % valueCount);
      }),
    );
  }

  #cycles(): CycleGraph {
    this.#knownGraph ??= cycleGraph(this.#engine, this.#nodes, this.#steps);
    return this.#knownGraph;
  }

  /** Returns the bounds, as bits, that block fair processes in the nodes where a behaviour could end or stay. */
  #refusing({ check }: TemporalProperty, ends: ReadonlySet<number>, staying: readonly number[]): number {
    const valueCount = check.instances.length;
    let bits = 0;
    for (const node of ends) bits |= this.#allStops().get(Math.floor(node / valueCount))!;
    const graph = this.#cycles();
    const inside = new Set(staying.map((node) => Math.floor(node / valueCount)));
    for (let x = 0; x < graph.size; x++) {
      if (!inside.has(graph.states[x])) continue;
      for (let at = graph.firstProcess[x]; at < graph.firstProcess[x + 1]; at++) bits |= graph.refusedBy[at];
    }
    return bits;
  }
}
