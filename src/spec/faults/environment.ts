/** The current faults of a state: which nodes are down or paused, and which links are cut. */

import type { Set as ImmutableSet } from "immutable";
import { bindMethods } from "../bound-methods.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import { Scoped } from "../scoped.ts";
import type { State, StateView } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Budget, Cell, PerNode } from "../state/variables.ts";
import type { Id, IdSet } from "../values/ids.ts";
import type { Value } from "../values/value.ts";
import { type AppliedFault, amountOf, type FaultTargets } from "./applied.ts";
import type { Supposition } from "./supposition.ts";

/** A per-node or per-pair variable. The value for a pair belongs to the first node of the pair. */
export interface OwnVariable {
  readonly kind: StateVariable;
  /** Returns the possible initial values. */
  readonly startsOf: (owners: readonly Id[]) => readonly unknown[];
}

/** The clocks of a model (model/clock.ts). */
export interface Clocks {
  readonly owners: IdSet;
  readonly shown: PerNode<Id, number>;
  /** Whether time waits for nodes that are busy. */
  readonly hasBusy: boolean;
  /** The name of the action that lets time pass. */
  readonly tick: string;
  /** The names of the variables that hold the true time and the clocks. */
  readonly readings: readonly string[];
  /** The largest jump, in ticks. */
  readonly jump: number;
}

/** The declarations of a model that faults apply to. */
export interface FaultContext {
  readonly nodes: IdSet;
  readonly areNodesNamed: boolean;
  /** The variables that have persistent data but belong to an id set other than `nodes`. */
  readonly storedElsewhere: readonly StateVariable[];
  readonly givenSteps: readonly string[];
  /** The variables of `nodes`. */
  readonly variables: readonly OwnVariable[];
  /** All networks, including those between other id sets. */
  readonly networks: readonly StateVariable[];
  /** The histories of `m.linearizable`. */
  readonly monitors: ReadonlySet<StateVariable>;
  readonly actions: readonly ActionDefinition[];
  readonly clocks: Clocks | null;
}

export type Link = Value<{ readonly from: Id; readonly to: Id }>;

/** The model's built-in faults, and their effects on nodes and links. */
export class Environment {
  /** Set when the model is sealed. @internal */
  context!: FaultContext;
  /** Adds the loss or duplication of messages on a network. */
  readonly transport: (does: "loss" | "duplication", network: StateVariable, budget: Budget) => void;
  /** The nodes that have crashed and not restarted; null if no node can be down. */
  down: Cell<ImmutableSet<Id>> | null = null;
  /** The nodes in `down` that found their stored data corrupt; null without that fault. @internal */
  damaged: Cell<ImmutableSet<Id>> | null = null;
  /** The paused nodes, none of which is down; null if no node can pause. @internal */
  paused: Cell<ImmutableSet<Id>> | null = null;
  /** The two sides of the current partition, or an empty set; null if there can be no partition. */
  sides: Cell<ImmutableSet<ImmutableSet<Id>>> | null = null;
  /** The links that deliver nothing; null without one-way partitions. */
  cut: Cell<ImmutableSet<Link>> | null = null;
  /** The scope of each fault, for reports. @internal */
  readonly applied: AppliedFault[] = [];
  /** Counts calls of `isDown`, `isPaused` and `isCut`, to detect code that handles a fault itself. @internal */
  asked = { down: 0, paused: 0, cut: 0 };
  /** Answers these calls instead of the state, while a search erases the outages (outages.ts). @internal */
  readonly supposition = new Scoped<Supposition | null>(null);

  constructor(transport: Environment["transport"]) {
    this.transport = transport;
    bindMethods(this);
  }

  /** Whether any fault can disable an action. */
  get hinders(): boolean {
    return this.stops || this.cuts;
  }

  /** Whether nodes can be down or paused. @internal */
  get stops(): boolean {
    return this.down !== null || this.paused !== null;
  }

  /** Whether links can be cut. */
  get cuts(): boolean {
    return this.sides !== null || this.cut !== null;
  }

  /** Adds the scope of the fault with this budget to `applied`. @internal */
  noteScope(budget: Budget, scope: FaultTargets): void {
    this.applied.push({ ...amountOf(budget), ...scope });
  }

  /** Whether a node has crashed and not come back. */
  isDown(s: StateView, i: Id): boolean {
    this.asked.down++;
    return this.down !== null && (this.supposition.value?.answer("down", i) ?? s.get(this.down).has(i));
  }

  /** Whether a node is paused. A paused node is not down. */
  isPaused(s: StateView, i: Id): boolean {
    this.asked.paused++;
    return this.paused !== null && (this.supposition.value?.answer("paused", i) ?? s.get(this.paused).has(i));
  }

  /** Whether a node is down because it found its stored data corrupt. */
  isDamaged(s: StateView, i: Id): boolean {
    return this.damaged !== null && s.get(this.damaged).has(i);
  }

  /** Whether a node is neither down nor paused. @internal */
  runs(s: StateView, i: Id): boolean {
    return !this.isDown(s, i) && !this.isPaused(s, i);
  }

  /** Returns `s` with node `i` removed from the paused nodes. @internal */
  resumed(s: State, i: Id): State {
    return this.removedFrom(this.paused, s, i);
  }

  /** Returns `s` with node `i` removed from `down`, `damaged` or `paused`. @internal */
  removedFrom(stopped: Cell<ImmutableSet<Id>> | null, s: State, i: Id): State {
    if (stopped === null || this.supposition.value !== null) return s;
    return s.get(stopped).has(i) ? s.update(stopped, (all) => all.delete(i)) : s;
  }

  /** Whether messages from one node to another wait until a partition heals. */
  isCut(s: StateView, from: Id, to: Id): boolean {
    this.asked.cut++;
    const supposition = this.supposition.value;
    if (supposition !== null) return this.cuts && from !== to && supposition.answer("cut", from, to);
    if (this.sides !== null && s.get(this.sides).some((side) => side.has(from) && !side.has(to))) return true;
    return this.cut !== null && s.get(this.cut).some((link) => link.from === from && link.to === to);
  }
}

/** Returns the id sets that send or receive on any network, starting with the set of nodes. */
export function endsOf({ nodes, networks }: FaultContext): readonly IdSet[] {
  return [...new Set([nodes, ...networks.flatMap(({ owners }) => owners)])];
}

/** Returns `waitsForBusy` if the clock has the option `busy`, so that the report of a fault can mention it. */
export function assumedOfTime({ clocks }: FaultContext): Pick<AppliedFault, "waitsForBusy"> {
  return clocks?.hasBusy === true ? { waitsForBusy: true } : {};
}
