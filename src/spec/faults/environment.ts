/** What nodes and messages are up against: which nodes are down or paused, and which links are cut. */
import type { Set as ImmutableSet } from "immutable";
import type { ActionDefinition } from "../model/definitions.ts";
import type { State, StateView } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Budget, Cell, PerNode } from "../state/variables.ts";
import type { Id, IdSet } from "../values/ids.ts";
import type { Value } from "../values/value.ts";
import type { AppliedFault } from "./applied.ts";

/** A variable that has a value for each node, or for each pair whose first member is one: then it is that node's. */
export interface OwnVariable {
  readonly kind: StateVariable;
  /** The values with which it may start. */
  readonly startsOf: (owners: readonly Id[]) => readonly unknown[];
}

/** The clocks of a model; see clock.ts. */
export interface Clocks {
  readonly owners: IdSet;
  readonly shown: PerNode<Id, number>;
  /** Whether time waits for nodes that are busy. */
  readonly hasBusy: boolean;
  /** The largest jump, in ticks. */
  readonly jump: number;
}

/** What a model has of what faults happen to. */
export interface FaultContext {
  readonly nodes: IdSet;
  /** Whether the spec names them, with m.faults(). */
  readonly areNodesNamed: boolean;
  /** Variables of other id sets of which something is persistent. */
  readonly storedElsewhere: readonly StateVariable[];
  /** The steps of m.startAfter(). */
  readonly givenSteps: readonly string[];
  /** The variables of these nodes. */
  readonly variables: readonly OwnVariable[];
  /** All networks, whoever is at their ends. */
  readonly networks: readonly StateVariable[];
  /** The actions of the spec. */
  readonly actions: readonly ActionDefinition[];
  readonly clocks: Clocks | null;
}

export type Link = Value<{ readonly from: Id; readonly to: Id }>;

export class Environment {
  /** Set when the model is sealed. @internal */
  context!: FaultContext;
  /** Adds the loss or duplication of messages on a network. */
  readonly transport: (does: "loss" | "duplication", network: StateVariable, budget: Budget) => void;
  /** Nodes that have crashed and not come back; null if none can. */
  down: Cell<ImmutableSet<Id>> | null = null;
  /** Of these, the nodes that found their stored data corrupt; null if none can. @internal */
  damaged: Cell<ImmutableSet<Id>> | null = null;
  /** Nodes that are paused, none of which is down; null if none can pause. @internal */
  paused: Cell<ImmutableSet<Id>> | null = null;
  /** The sides of a partition, or none; null if there can be none. */
  sides: Cell<ImmutableSet<ImmutableSet<Id>>> | null = null;
  /** Links on which nothing gets through; null if there can be none. */
  cut: Cell<ImmutableSet<Link>> | null = null;
  /** What each fault was applied to, for reports. @internal */
  readonly applied: AppliedFault[] = [];
  /** How often it was asked who is down, and what is cut: an action that asks knows what it does. @internal */
  asked = { down: 0, paused: 0, cut: 0 };

  constructor(transport: Environment["transport"]) {
    this.transport = transport;
  }

  /** @deprecated It belongs to the engine. */
  get surroundings(): FaultContext {
    return this.context;
  }

  /** Whether anything can keep an action from happening. */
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

  /** Whether a node has crashed and not come back. */
  isDown(s: StateView, i: Id): boolean {
    this.asked.down++;
    return this.down !== null && s.get(this.down).has(i);
  }

  /** Whether a node is paused. A paused node is not down. */
  isPaused(s: StateView, i: Id): boolean {
    this.asked.paused++;
    return this.paused !== null && s.get(this.paused).has(i);
  }

  /** Whether a node is down because it found its stored data corrupt. */
  isDamaged(s: StateView, i: Id): boolean {
    return this.damaged !== null && s.get(this.damaged).has(i);
  }

  /** Whether a node is neither down nor paused. @internal */
  runs(s: StateView, i: Id): boolean {
    return !this.isDown(s, i) && !this.isPaused(s, i);
  }

  /** Returns the state in which a node is not paused. @internal */
  resumed(s: State, i: Id): State {
    return this.isPaused(s, i) ? s.update(this.paused!, (all) => all.delete(i)) : s;
  }

  /** Whether messages from one node to another wait until a partition heals. */
  isCut(s: StateView, from: Id, to: Id): boolean {
    this.asked.cut++;
    if (this.sides !== null && s.get(this.sides).some((side) => side.has(from) && !side.has(to))) return true;
    return this.cut !== null && s.get(this.cut).some((link) => link.from === from && link.to === to);
  }
}

/** The id sets at the ends of the networks, the nodes first. */
export function endsOf({ nodes, networks }: FaultContext): readonly IdSet[] {
  return [...new Set([nodes, ...networks.flatMap(({ owners }) => owners)])];
}

/** Returns what the report of a fault that lasts must say about time. */
export function assumedOfTime({ clocks }: FaultContext): Pick<AppliedFault, "waitsForBusy"> {
  return clocks?.hasBusy === true ? { waitsForBusy: true } : {};
}
