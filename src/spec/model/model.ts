/**
 * The model: what a spec declares for given parameter values. A spec's `model` function receives one and
 * calls its methods in the order in which a reader wants to meet things: ids, state variables, actions,
 * properties. Features and fault modules are plain functions that take the model and some variables.
 */
import { Map as ImmutableMap, type Record as ImmutableRecord, isRecord, List } from "immutable";
import { callSite } from "../call-site.ts";
import { didYouMean } from "../did-you-mean.ts";
import { ParameterError, RuleError, SpecError } from "../errors.ts";
import type { AppliedFault } from "../faults/applied.ts";
import type { Declares } from "../faults/declares.ts";
import { unlessDisabled } from "../faults/disable.ts";
import { type Clocks, Environment, type FaultContext, type OwnVariable } from "../faults/environment.ts";
import {
  FAULT_ACTIONS,
  STANDARD_FAULT_NAMES,
  STANDARD_FAULTS,
  type StandardFaultName,
} from "../faults/index.ts";
import { FAULT_KINDS, type FaultKind } from "../faults/kinds.ts";
import { NETWORK_KINDS, NETWORK_RULES, type NetworkKind } from "../networks/index.ts";
import { requirePatches } from "../patch-hooks.ts";
import type { IgnoreOff } from "../state/ignoring.ts";
import type { Outcome, State, StateView } from "../state/state.ts";
import { StateVariable, type StateVariableOptions } from "../state/state-variable.ts";
import type {
  Addressed,
  Bound,
  Budget,
  Cell,
  Change,
  History,
  Network,
  PerNode,
  PerPair,
} from "../state/variables.ts";
import { AnyOf, startsOf } from "../values/any-of.ts";
import {
  type Id,
  IdSet,
  ModelValue,
  membersOf,
  OrderedId,
  OrderedIdSet,
  type OrderedIds,
} from "../values/ids.ts";
import { takeOrderRead } from "../values/order-reads.ts";
import { noteDeclaring, Unordered } from "../values/unordered.ts";
import { type Clock, type ClockOptions, declareClocks } from "./clock.ts";
import { checkDeclaration, checkOptions } from "./declared.ts";
import {
  type ActionDefinition,
  type Binding,
  type ComputedBinding,
  FAIRNESS_GRAINS,
  type FairnessDefinition,
  type IgnoreDefinition,
  isTemporal,
  type PredicateDefinition,
  type PropertyDefinition,
  type ReductionDefinition,
  type Strength,
  type TemporalKind,
  type Transport,
} from "./definitions.ts";
import type { FrontEnd } from "./front-end.ts";
import type { Answers, Question } from "./lookahead.ts";
import {
  type CellRanges,
  type ElementOf,
  fixedAndCells,
  isCell,
  type OneOfEach,
  type OneOfEachCell,
  type Range,
  type Ranges,
} from "./ranges.ts";

export type { OneOfEach, Range, Ranges };

export type ComputedRanges<R extends Ranges> = Readonly<
  Record<string, (state: State, fixed: OneOfEach<R>) => Range<unknown>>
>;
export type OneOfEachComputed<C> = {
  readonly [K in keyof C]: C[K] extends (...given: never[]) => infer R ? ElementOf<R> : never;
};

type Fields<T> = T extends ImmutableRecord<infer F extends object> ? keyof F & string : keyof T & string;
/** Members of a union that are of this type; one that may be of several types is narrowed. */
type MessageOf<M, Type> = M extends { readonly type: infer Types }
  ? Type extends Types
    ? [Types] extends [Type]
      ? M
      : M & { readonly type: Type }
    : never
  : never;
type TypeOf<M> = M extends { readonly type: infer Type extends string } ? Type : never;

export interface ActionOptions {
  /** One line: what happens. A counterexample says it where the action decided. */
  readonly meaning?: string;
  /** Steps of this action are faults, of a kind if that is said: the printed trace has as few as possible. */
  readonly fault?: boolean | FaultKind;
  /**
   * The parameter whose node takes the step, and cannot while it is down; several if they take it together; null if none
   * does, as for an operator. Unless it is given, it is the first argument that is a node, and `to` of a message.
   */
  readonly by?: string | readonly string[] | null;
}

export interface ReceiveOptions extends ActionOptions {
  /** Leave the message in the network; the action takes it with `discard` if it wants. */
  readonly keep?: boolean;
  /** On a sent-bag network: also offer messages that have been delivered. */
  readonly delivered?: boolean;
}

export interface NetworkOptions<Sender extends Id = Id> {
  readonly kind: NetworkKind;
  /** Who sends, if that is not the nodes that receive: clients that ask servers. */
  readonly from?: IdSet<Sender>;
  /** Adds the action `Lose`: a message in flight disappears. */
  readonly loss?: Budget;
  /** Adds the action `Duplicate`: one more copy of a message in flight. */
  readonly duplication?: Budget;
}

export interface PerNodeOptions<T> {
  /**
   * What survives a crash of the node: fields of a record; whether all of it does; or a function that gives what a restart makes
   * of the value before the crash. Nothing, if it is not said.
   */
  readonly persistent?: readonly Fields<T>[] | boolean | ((before: T) => T);
  /** Whether a power loss leaves of that only what `sync` wrote last. */
  readonly synced?: boolean;
}

export interface InvariantOptions {
  /** One line: what the invariant means. */
  readonly meaning?: string;
}

export interface StepOptions extends InvariantOptions {
  /** Names of actions whose steps the property does not speak about. */
  readonly except?: readonly string[];
  /** Names of the actions whose steps alone it speaks about. */
  readonly only?: readonly string[];
}

export interface ReachableOptions extends InvariantOptions {
  /** Whether these parameters are large enough for it; when not, it is listed as not checked. */
  readonly expected?: boolean;
}

export interface FairnessOptions {
  /**
   * What is fair by itself: each action with each of its arguments, and each message that is delivered (`instance`, unless
   * given); each action, whatever its arguments (`action`); or all these actions together (`group`).
   */
  readonly per?: "instance" | "action" | "group";
}

/** The members of an id set in one order out of all. */
export type Arrange = <Member extends Id>(ids: IdSet<Member>) => readonly Member[];

/** Faults after which a node is not what it was. */
const FORGETTING: readonly StandardFaultName[] = ["restart", "amnesia", "powerLoss"];

/** Each bound or budget is a bit of a word, and the ordinal of an action has 16 bits, while searching. */
const BOUNDS_MAX = 31;
const ACTIONS_MAX = 65_536;

/** What is marked internal is for the engine: the package's types do not have it, so that an editor offers what is meant. */
export class Model {
  /** @internal */
  readonly idSets: IdSet[] = [];
  /** @internal */
  readonly variables: StateVariable[] = [];
  /** @internal */
  readonly bounds: Bound[] = [];
  /** @internal */
  readonly actions: ActionDefinition[] = [];
  /** @internal */
  readonly properties: PropertyDefinition[] = [];
  /** @internal */
  readonly reductions: ReductionDefinition[] = [];
  /** See assume. @internal */
  readonly assumed: string[] = [];
  /** @internal */
  readonly constraints: PredicateDefinition[] = [];
  /** @internal */
  readonly finals: PredicateDefinition[] = [];
  /** @internal */
  readonly fairness: FairnessDefinition[] = [];
  /** @internal */
  readonly initializers: ((state: State) => Outcome)[] = [];
  /** @internal */
  readonly ignores: IgnoreDefinition[] = [];
  /** See switchIgnoreOff. @internal */
  readonly ignoreOff: IgnoreOff[] = [];
  /** See startAfter. @internal */
  readonly givenSteps: string[] = [];
  /** The sets that initial states have arranged, once those are made. @internal */
  readonly arrangedSets = new Set<IdSet>();
  /** Null unless the spec is written in TLA+. @internal */
  frontEnd: FrontEnd | null = null;
  #slotCount = 0;
  #picksByOrder = false;
  /** Set when the spec's model function has returned. */
  #sealed = false;
  /** Whether a fault can make a node forget why it ignores a message. */
  #forgets = false;
  /** Set when all is declared, also what faults add. */
  #isOver = false;
  /** The feature that is being declared. */
  #feature: string | null = null;
  /** Variables that nodes have, each for itself or for others. */
  readonly #owned: OwnVariable[] = [];
  readonly #applied: AppliedFault[] = [];
  #clocks: Clocks | null = null;
  #environment: {
    readonly nodes: IdSet;
    readonly limits: Map<StandardFaultName, number>;
    readonly told: Environment;
  } | null = null;

  /** @internal */
  get slotCount(): number {
    return this.#slotCount;
  }

  /** `slotCount` under the name that released types expose. @internal */
  get locationCount(): number {
    return this.#slotCount;
  }

  /** `variables` under the name that released types expose. @internal */
  get kinds(): StateVariable[] {
    return this.variables;
  }

  /**
   * Whether the spec went through ids in an order while it declared the model: any of its functions may know one of several
   * interchangeable ids then, and nothing that it reads shows it. @internal
   */
  get picksByOrder(): boolean {
    return this.#picksByOrder;
  }

  /** @internal */
  constructor() {
    requirePatches().watchOrderReads();
    takeOrderRead();
    noteDeclaring(true);
  }

  // --- ids ---------------------------------------------------------------------------------------

  /** Interchangeable model values, named by the set's first letter and a number: n1, n2, ... */
  scalarset<const Name extends string>(name: Name, size: number): IdSet<ModelValue<Name>> {
    const members = names(name, size).map((member, index) => new ModelValue<Name>(name, index, member));
    const set = new IdSet<ModelValue<Name>>(name, this.idSets.length, members);
    this.#addIds(set);
    return set;
  }

  /** Ids with an order (ties broken by server id, ring positions): no symmetry among them. */
  orderedIds<const Name extends string>(name: Name, size: number): OrderedIds<OrderedId<Name>> {
    const members = names(name, size).map((member, index) => new OrderedId<Name>(name, index + 1, member));
    const set = new OrderedIdSet<OrderedId<Name>>(name, this.idSets.length, members);
    this.#addIds(set);
    return set;
  }

  /** Ids whose names are given, as those of model values in TLA+. @internal */
  namedIds(name: string, members: readonly string[], isOrdered: boolean): IdSet {
    const ids = members.map((member, at) =>
      isOrdered ? new OrderedId(name, at + 1, member) : new ModelValue(name, at, member),
    );
    const set = new IdSet<Id>(name, this.idSets.length, ids, isOrdered);
    this.#addIds(set);
    return set;
  }

  // --- state variables ---------------------------------------------------------------------------

  /** A variable with one value in the whole system, which any action may read. */
  cell<T>(name: string, initial: T | AnyOf<T>): Cell<T> {
    const starts = startsOf(() => initial, null) as readonly T[];
    const kind = this.#addKind({
      name,
      role: "cell",
      owners: [],
      initial: () => starts[0],
      starts: () => starts,
    });
    const cell: Cell<T> = { kind, initialValue: starts[0]! };
    if (starts.length > 1) this.initial((state) => starts.map((start) => state.set(cell, start)));
    return cell;
  }

  /** A variable with one value for each member of an id set; `initial` may be a function of the member. */
  perNode<Owner extends Id, T>(
    name: string,
    owners: IdSet<Owner>,
    initial: T | AnyOf<T> | ((owner: Owner) => T | AnyOf<T>),
    options: PerNodeOptions<T> = {},
  ): PerNode<Owner, T> {
    checkIds(name, owners);
    const kind = this.#addKind({
      name,
      role: "perNode",
      owners: [owners],
      initial: ([owner]) => startsOf(initial, owner)[0],
      starts: ([owner]) => startsOf(initial, owner),
      persistent: options.persistent as StateVariableOptions["persistent"],
      synced: options.synced,
    });
    const initialOf = (owner?: Id): T => {
      if (typeof initial === "function" && owner === undefined)
        throw new RuleError(
          `${name} starts differently at each member of ${owners.name}; say of which one: restarted(${name}, record, node)`,
        );
      const starts = startsOf(initial, owner) as readonly T[];
      if (starts.length > 1)
        throw new RuleError(`${name} starts as any of ${starts.length} values; restarted() needs one`);
      return starts[0]!;
    };
    const variable: PerNode<Owner, T> = { kind, owner: owners.name, initialOf };
    this.#owned.push({ kind, startsOf: ([owner]) => startsOf(initial, owner) });
    if (initial instanceof AnyOf || typeof initial === "function")
      for (const owner of membersOf(owners))
        this.initial((state) => {
          const starts = startsOf(initial, owner) as readonly T[];
          return starts.length === 1 ? state : starts.map((start) => state.set(variable, owner, start));
        });
    return variable;
  }

  /**
   * A variable with one value for each pair of members of two id sets, which may be the same; `initial` may be a function
   * of both. The value is the first member's: what it knows of the second. It is lost when the first crashes, but for what
   * is persistent.
   */
  perPair<First extends Id, Second extends Id, T>(
    name: string,
    owners: readonly [IdSet<First>, IdSet<Second>],
    initial: T | ((first: First, second: Second) => T),
    options: PerNodeOptions<T> = {},
  ): PerPair<First, Second, T> {
    for (const set of owners) checkIds(name, set);
    checkOptions(`${name}: m.perPair()`, options, ["persistent", "synced"]);
    const make = initial as (first: Id, second: Id) => T;
    const kind = this.#addKind({
      name,
      role: "perNode",
      owners,
      initial: ([first, second]) => (typeof initial === "function" ? make(first, second) : initial),
      persistent: options.persistent as StateVariableOptions["persistent"],
      synced: options.synced,
    });
    this.#owned.push({ kind, startsOf: (pair) => [kind.initial(pair)] });
    return { kind, owners: [owners[0].name, owners[1].name] };
  }

  /**
   * A change of a variable that an action makes without reading it: `s.apply(change, given)`, or
   * `s.apply(change, node, given)`. What an action does not read cannot make it a different one: a counter or a log that
   * only grows costs an action nothing.
   */
  change<T, Given>(variable: Cell<T>, make: (value: T, given: Given) => NoInfer<T>): Change<[], Given>;
  change<Owner extends Id, T, Given>(
    variable: PerNode<Owner, T>,
    make: (value: T, given: Given) => NoInfer<T>,
  ): Change<[Owner], Given>;
  change(
    { kind }: { readonly kind: StateVariable },
    make: (value: never, given: never) => unknown,
  ): Change<never, never> {
    return { kind, ordinal: kind.addChange(make as (value: unknown, given: unknown) => unknown, callSite()) };
  }

  /** How often something may happen in one behaviour; part of the state, so states that differ in it differ. */
  budget(name: string, limit: number): Budget {
    checkBudget(name, limit);
    const kind = this.#addKind({ name, role: "budget", owners: [], initial: () => limit, limit });
    return { kind, limit };
  }

  /** A budget of faults: `m.faultBudget("loss", p.loss)`. */
  faultBudget(name: string, limit: number): Budget {
    checkBudget(name, limit);
    const kind = this.#addKind({
      name,
      role: "budget",
      owners: [],
      initial: () => limit,
      limit,
      fault: true,
    });
    return { kind, limit };
  }

  /** A limit on something the state itself tells; ask with `state.within(bound, amount)`. */
  bound(name: string, limit: number): Bound {
    this.#expectDeclaring(`the bound ${name}`);
    if (!Number.isFinite(limit)) throw new SpecError(`the bound ${name} has limit ${limit}; give a number`);
    this.#claimBoundName(name);
    const bound = { name, ordinal: this.bounds.length, limit };
    this.bounds.push(bound);
    return bound;
  }

  /** What happened so far, for properties only. `append` makes the next history from an event. */
  history<T, Event>(
    name: string,
    initial: T,
    append: (history: NoInfer<T>, event: Event) => NoInfer<T>,
  ): History<T, Event> {
    const kind = this.#addKind({
      name,
      role: "history",
      owners: [],
      initial: () => initial,
      append: append as (history: unknown, event: unknown) => unknown,
    });
    return { kind, initialValue: initial, append };
  }

  /** A network among the members of an id set. `M` is the union of its message types. */
  network<M extends Addressed>(
    name: string,
    nodes: IdSet<M["to"]>,
    options: NetworkOptions<NonNullable<M["from"]>>,
  ): Network<M> {
    checkIds(name, nodes);
    checkOptions(`the network ${name}`, options, ["kind", "from", "loss", "duplication"]);
    if (options.from !== undefined) checkIds(name, options.from);
    if (!NETWORK_KINDS.includes(options.kind))
      throw new SpecError(
        `the network ${name}: there is no kind ${String(options.kind)}${didYouMean(String(options.kind), NETWORK_KINDS)}`,
      );
    const fifo = NETWORK_RULES[options.kind].order === "fifo";
    const kind = this.#addKind({
      name,
      role: fifo ? "channel" : "mailbox",
      owners: [(options.from as IdSet | undefined) ?? nodes, nodes],
      initial: () => (fifo ? List() : ImmutableMap()),
      network: options.kind,
    });
    const network: Network<M> = { kind };
    if (options.loss !== undefined) this.#addLoss(network, options.loss);
    if (options.duplication !== undefined) this.#addDuplication(network, options.duplication);
    for (const budget of [options.loss, options.duplication])
      if (budget !== undefined && budget.limit > 0)
        this.#applied.push({ name: budget.kind.name, limit: budget.limit, networks: [name] });
    return network;
  }

  /**
   * Gives each of these nodes a clock, and declares the action `Tick`, by which time passes. The fault `clockJump` happens
   * to these clocks.
   */
  clock<Owner extends Id>(nodes: IdSet<Owner>, options: ClockOptions<Owner>): Clock<Owner> {
    checkIds("m.clock()", nodes);
    if (this.#clocks !== null)
      throw new SpecError(
        `m.clock() is called for ${this.#clocks.owners.name} already; put all nodes that have a clock into one id set`,
      );
    const clocks = declareClocks(
      {
        cell: (name, initial) => this.cell(name, initial),
        perNode: (name, owners, initial) => this.#aboutEach(name, owners, initial),
        bound: (name, limit) => this.bound(name, limit),
        action: (name, ranges, run, said) => this.action(name, ranges, run, { ...said, by: null }),
        environment: () => this.#environment?.told ?? null,
      },
      nodes,
      options,
    );
    this.#clocks = clocks;
    return clocks;
  }

  /**
   * Faults of these nodes and of the networks among them, each as often as its budget says; 0 is none. Gives what tells
   * whether a node is down or a link is cut. Whoever checks a model can add others: `--faults partition=1`.
   */
  faults(nodes: IdSet, budgets: Readonly<Partial<Record<StandardFaultName, number>>> = {}): Environment {
    this.#expectDeclaring("faults");
    checkIds("m.faults()", nodes);
    checkOptions("m.faults()", budgets, Object.keys(STANDARD_FAULTS));
    if (this.#environment !== null && this.#environment.nodes !== nodes)
      throw new SpecError(
        `m.faults() is called for ${this.#environment.nodes.name} already; faults have one set of nodes`,
      );
    this.#environment ??= {
      nodes,
      limits: new Map(),
      told: new Environment((does, variable, budget) => this.#addTransport(does, variable, budget)),
    };
    for (const [name, limit] of Object.entries(budgets))
      this.#environment.limits.set(name as StandardFaultName, limit);
    return this.#environment.told;
  }

  /** What whoever checks the model adds to its faults, when all else is declared. Throws a ParameterError. @internal */
  addFaults(spec: string, budgets: Readonly<Partial<Record<StandardFaultName, number>>>): void {
    if (this.frontEnd !== null)
      throw new ParameterError(
        `${spec} cannot have the fault ${Object.keys(budgets)[0]}: a spec in TLA+ has its faults as actions; write one, and bound it with a constant`,
      );
    const nodes = this.#nodes();
    for (const name of Object.keys(budgets) as StandardFaultName[]) {
      const lack =
        nodes === null ? "it has no nodes" : STANDARD_FAULTS[name].lacks(this.#faultContext(nodes));
      if (lack !== null) throw new ParameterError(`${spec} cannot have the fault ${name}: ${lack}`);
    }
    // What the spec says of ignored messages is said of a node that forgets nothing by these faults.
    if (FORGETTING.some((name) => (budgets[name] ?? 0) > 0)) this.#forgets = true;
    this.faults(nodes!, budgets);
  }

  /** The faults that can be added to the model. @internal */
  possibleFaults(): StandardFaultName[] {
    const nodes = this.#nodes();
    if (nodes === null || this.frontEnd !== null) return [];
    const context = this.#faultContext(nodes);
    return STANDARD_FAULT_NAMES.filter((name) => STANDARD_FAULTS[name].lacks(context) === null);
  }

  /** What each fault was applied to. @internal */
  get appliedFaults(): readonly AppliedFault[] {
    return this.#applied;
  }

  /**
   * The ids that faults happen to, where the spec does not say it with m.faults(): those that send messages to each other,
   * else those at the end of a network of which something survives a crash, else those that have clocks, else those that
   * receive messages, else the first that have a variable.
   */
  #nodes(): IdSet | null {
    const networks = this.variables.filter(({ rules }) => rules !== null);
    const ends = networks.flatMap(({ owners }) => owners);
    const isSaid = ({ persistent, survives, afterCrash }: StateVariable): boolean =>
      persistent.length > 0 || survives !== null || afterCrash !== null;
    return (
      this.#environment?.nodes ??
      networks.find(({ owners }) => owners[0] === owners[1])?.owners[1] ??
      ends.find((set) => this.#owned.some(({ kind }) => kind.owners[0] === set && isSaid(kind))) ??
      this.#clocks?.owners ??
      networks[0]?.owners[1] ??
      this.#owned[0]?.kind.owners[0] ??
      null
    );
  }

  #faultContext(nodes: IdSet): FaultContext {
    return {
      nodes,
      areNodesNamed: this.#environment !== null,
      storedElsewhere: this.#owned
        .map(({ kind }) => kind)
        .filter(
          (variable) =>
            variable.owners[0] !== nodes &&
            (variable.survives === true || variable.afterCrash !== null || variable.persistent.length > 0),
        ),
      givenSteps: this.givenSteps,
      variables: this.#owned.filter(({ kind }) => kind.owners[0] === nodes),
      networks: this.variables.filter(({ rules }) => rules !== null),
      actions: [...this.actions],
      clocks: this.#clocks,
    };
  }

  /** Declares what a feature adds, so that `dscheck describe` shows it together. */
  feature<T>(name: string, declare: () => T): T {
    const outer = this.#feature;
    this.#feature = name;
    try {
      return declare();
    } finally {
      this.#feature = outer;
    }
  }

  /**
   * Says which messages their receiver ignores, now and for ever: delivered, they would change nothing, and nothing that
   * can happen to the receiver will change that. They leave the network as soon as this is so of the receiver's value of
   * `variable`, when they are sent or when the receiver changes; so states that differ in them alone are one. Both
   * halves of the claim are checked while the model is searched. A check whose verdict could depend on these messages
   * keeps them, and says so.
   */
  ignore<M extends Addressed, Owner extends Id, T>(
    network: Network<M>,
    variable: PerNode<Owner, T>,
    test: (receiver: NoInfer<T>, message: NoInfer<M>) => boolean,
  ): void {
    this.#expectDeclaring("what is ignored");
    const { kind } = network;
    if (kind?.rules === undefined || kind.rules === null)
      throw new SpecError("m.ignore() needs a network first, made with m.network()");
    const by = variable?.kind;
    if (by?.role !== "perNode" || by.owners[0] !== kind.owners[1])
      throw new SpecError(`m.ignore(${kind.name}) needs a variable of the nodes that receive its messages`);
    if (typeof test !== "function") throw new SpecError(`m.ignore(${kind.name}) needs a function`);
    if (kind.rules.order === "none" && kind.rules.memoizes)
      throw new SpecError(
        `${kind.name}: a ${kind.network} remembers what was sent; nothing on it can be ignored`,
      );
    const other = this.ignores.find((definition) => definition.network === kind && definition.by !== by);
    if (other !== undefined)
      throw new SpecError(
        `${kind.name}: what is ignored is decided by ${other.by.name} already, and cannot be by ${by.name} too`,
      );
    this.ignores.push({
      network: kind,
      by,
      test: test as IgnoreDefinition["test"],
      location: callSite(),
    });
  }

  /** Keeps the ignored messages of some networks. Call it on a sealed model, before a search or a walk. @internal */
  switchIgnoreOff(networks: readonly IgnoreOff[] = []): this {
    for (const off of networks) {
      const ignoring = this.variables.find(({ name }) => name === off.network)?.ignoring;
      if (ignoring == null) continue;
      ignoring.isApplied = false;
      this.ignoreOff.push(off);
      const left = this.ignores.filter(({ network }) => network.name !== off.network);
      this.ignores.splice(0, this.ignores.length, ...left);
    }
    return this;
  }

  /**
   * Replaces the initial state by the states that a function makes of it. For a structure among interchangeable ids,
   * such as a ring, `arrange` gives them in one order. That order stands for all: another would lead to the same states
   * under other names, of which one is explored.
   */
  initial(make: (state: State, arrange: Arrange) => Outcome): void {
    this.#expectDeclaring("initial states");
    const arrange: Arrange = (ids) => {
      this.arrangedSets.add(ids);
      return arranged(ids);
    };
    this.initializers.push((state) => make(state, arrange));
  }

  /**
   * Begins the search after these steps, each as a trace names it: `Timeout(n1)`, `Vote(n2->n1)`. They are taken from the
   * initial states in which they are possible, so that what follows can happen. What happens otherwise is not looked at,
   * and a trace is a shortest one from there.
   */
  startAfter(steps: readonly string[]): void {
    this.#expectDeclaring("given steps");
    if (!Array.isArray(steps) || steps.some((step) => typeof step !== "string"))
      throw new SpecError('m.startAfter() takes a list of steps, such as ["Timeout(n1)"]');
    this.givenSteps.push(...steps);
  }

  // --- actions -----------------------------------------------------------------------------------

  /** An action: from a state to the states that it leads to. */
  action(name: string, run: (state: State) => Outcome, options?: ActionOptions): void;
  /** An action, once for each combination of values of its parameters: `{ i: nodes, v: values }`. */
  action<R extends Ranges>(
    name: string,
    ranges: R,
    run: (state: State, bound: OneOfEach<R>) => Outcome,
    options?: ActionOptions,
  ): void;
  /** The same, where a range is a cell: `{ message: messages }` has each member of a Set, or each key of a Map. */
  action<R extends CellRanges>(
    name: string,
    ranges: R,
    run: (state: State, bound: OneOfEachCell<R>) => Outcome,
    options?: ActionOptions,
  ): void;
  /** The same, with further parameters that range over sets computed from the state. */
  action<R extends Ranges, C extends ComputedRanges<R>>(
    name: string,
    ranges: R,
    computed: C,
    run: (state: State, bound: OneOfEach<R> & OneOfEachComputed<C>) => Outcome,
    options?: ActionOptions,
  ): void;
  action(name: string, ...given: readonly unknown[]): void {
    // The function stands behind two, one or no objects with ranges.
    const at = given.findIndex((one) => typeof one === "function");
    const [ranges = {}, computed = {}] = given.slice(0, Math.max(at, 0)) as [
      Ranges?,
      ComputedRanges<Ranges>?,
    ];
    const [run, options] = given.slice(at) as [
      (state: State, argument: unknown) => Outcome,
      ActionOptions | undefined,
    ];
    checkDeclaration({ method: "action", name, run, options, known: ["meaning", "fault", "by"] });
    const [fixed, cells] = fixedAndCells(name, ranges);
    for (const [parameter, values] of Object.entries(computed))
      if (isCell(values))
        throw new SpecError(
          `${name}: ${parameter} ranges over a cell; put it into the first object of ranges`,
        );
    this.#addAction({
      name,
      bindings: bindingsOf(name, fixed),
      computed: [
        ...cells,
        ...Object.entries(computed).map(
          ([parameter, values]): ComputedBinding => ({
            name: parameter,
            values: values as ComputedBinding["values"],
          }),
        ),
      ],
      receive: null,
      fault: faultKind(name, options?.fault),
      meaning: options?.meaning ?? "",
      ...takenBy(name, options, [...Object.keys(ranges), ...Object.keys(computed)]),
      run,
      location: callSite(),
    });
  }

  /** The delivery of a message of one type; it leaves the network unless `keep` is set. */
  receive<M extends Addressed, const Type extends TypeOf<M>>(
    name: string,
    network: Network<M>,
    type: Type,
    run: (state: State, message: MessageOf<M, Type>) => Outcome,
    options?: ReceiveOptions,
  ): void;
  /** The delivery of any message. */
  receive<M extends Addressed>(
    name: string,
    network: Network<M>,
    run: (state: State, message: M) => Outcome,
    options?: ReceiveOptions,
  ): void;
  receive(name: string, network: Network<Addressed>, ...rest: readonly unknown[]): void {
    const type = typeof rest[0] === "string" ? rest[0] : null;
    const [run, options] = (type === null ? rest : rest.slice(1)) as [
      (state: State, argument: unknown) => Outcome,
      ReceiveOptions | undefined,
    ];
    checkDeclaration({
      method: "receive",
      name,
      run,
      options,
      known: ["meaning", "fault", "by", "keep", "delivered"],
    });
    if (network?.kind?.network === undefined || network.kind.network === null)
      throw new SpecError(`${name}: m.receive needs a network, made with m.network()`);
    if (options?.delivered === true && network.kind.network !== "sent-bag")
      throw new SpecError(
        `${name}: "delivered" has no effect on ${network.kind.name}; only a sent-bag remembers`,
      );
    this.#addAction({
      name,
      bindings: network.kind.owners.map((set, at) => ({
        name: at === 0 ? "from" : "to",
        values: membersOf(set),
      })),
      computed: [],
      receive: {
        network: network.kind,
        type,
        keep: options?.keep ?? false,
        delivered: options?.delivered ?? false,
      },
      fault: faultKind(name, options?.fault),
      meaning: options?.meaning ?? "",
      ...takenBy(name, options, ["from", "to"]),
      run,
      location: callSite(),
    });
  }

  // --- properties --------------------------------------------------------------------------------

  /** Must hold in every reachable state. With ranges: for every combination of their values. */
  invariant(name: string, test: (state: StateView) => boolean, options?: PremiseOptions<Ranges>): void;
  invariant<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: PremiseOptions<R>,
  ): void;
  invariant(name: string, ...rest: readonly unknown[]): void {
    const [ranges, test, options] = withRanges<PremiseOptions<Ranges>>(rest);
    checkDeclaration({ method: "invariant", name, run: test, options, known: ["premise", "meaning"] });
    this.#addProperty({
      name,
      kind: "invariant",
      bindings: bindingsOf(name, ranges),
      test: test as PropertyDefinition["test"],
      premise: (options?.premise as PropertyDefinition["premise"] | undefined) ?? null,
      meaning: options?.meaning ?? "",
      location: callSite(),
    });
  }

  /** Must hold on every step that changes the state, whatever it changes. */
  stepProperty(
    name: string,
    test: (before: StateView, after: StateView) => boolean,
    options?: StepOptions,
  ): void;
  stepProperty<R extends Ranges>(
    name: string,
    ranges: R,
    test: (before: StateView, after: StateView, bound: OneOfEach<R>) => boolean,
    options?: StepOptions,
  ): void;
  stepProperty(name: string, ...rest: readonly unknown[]): void {
    const [ranges, test, options] = withRanges<StepOptions>(rest);
    checkDeclaration({
      method: "stepProperty",
      name,
      run: test,
      options,
      known: ["except", "only", "meaning"],
    });
    if (options?.except !== undefined && options.only !== undefined)
      throw new SpecError(`${name}: except and only say the same thing in two ways; keep one`);
    this.#addProperty({
      name,
      kind: "step",
      bindings: bindingsOf(name, ranges),
      step: test as PropertyDefinition["step"],
      except: options?.except ?? [],
      only: options?.only ?? null,
      meaning: options?.meaning ?? "",
      location: callSite(),
    });
  }

  /** Must hold in at least one reachable state. */
  reachable(name: string, test: (state: StateView) => boolean, options?: ReachableOptions): void {
    checkDeclaration({ method: "reachable", name, run: test, options, known: ["expected", "meaning"] });
    this.#addProperty({
      name,
      kind: "reachable",
      bindings: [],
      test,
      expected: options?.expected ?? true,
      meaning: options?.meaning ?? "",
      location: callSite(),
    });
  }

  /**
   * Happens in every run sooner or later, if the run is fair: see `fair`. With ranges: for every combination of their
   * values.
   */
  eventually(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  eventually<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  eventually(name: string, ...rest: readonly unknown[]): void {
    this.#addTemporal("eventually", name, rest);
  }

  /** Whenever the first is true, the second is true then or later, in every fair run. */
  leadsTo(
    name: string,
    trigger: (state: StateView) => boolean,
    goal: (state: StateView) => boolean,
    options?: InvariantOptions,
  ): void;
  leadsTo<R extends Ranges>(
    name: string,
    ranges: R,
    trigger: (state: StateView, bound: OneOfEach<R>) => boolean,
    goal: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  leadsTo(name: string, ...rest: readonly unknown[]): void {
    this.#addTemporal("leadsTo", name, rest);
  }

  /** Is true again and again in every fair run, however long it has gone on. */
  infinitelyOften(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  infinitelyOften<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  infinitelyOften(name: string, ...rest: readonly unknown[]): void {
    this.#addTemporal("infinitelyOften", name, rest);
  }

  /** From some point on is true for ever, in every fair run. */
  eventuallyAlways(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  eventuallyAlways<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  eventuallyAlways(name: string, ...rest: readonly unknown[]): void {
    this.#addTemporal("eventuallyAlways", name, rest);
  }

  /**
   * Says on which invariants and step properties the argument for a reduction of the spec rests: something that the spec
   * leaves out or merges to have fewer states. They are checked in every run, also where others are selected, because
   * another property may seem to hold where one of them is violated.
   */
  restsOn(reduction: string, properties: readonly string[]): void {
    this.#expectDeclaring(`what the reduction ${reduction} rests on`);
    if (typeof reduction !== "string" || reduction === "")
      throw new SpecError(
        'm.restsOn() needs the name of a reduction first: m.restsOn("entries", ["OneLeader"])',
      );
    if (!Array.isArray(properties) || properties.some((name) => typeof name !== "string"))
      throw new SpecError(`m.restsOn("${reduction}") takes a list of names of properties`);
    if (properties.length === 0)
      throw new SpecError(`m.restsOn("${reduction}") names no property, and has no effect; remove it`);
    const isKnown = this.reductions.some(
      ({ name, restsOn }) => name === reduction && properties.every((one) => restsOn.includes(one)),
    );
    if (!isKnown) this.reductions.push({ name: reduction, restsOn: properties });
  }

  /** Whether the spec declares an invariant or a step property of this name, before or after this call. */
  hasProperty(name: string): boolean {
    return this.#ask("hasProperty", name);
  }

  /** Whether the fault of this name has a budget above 0: in `m.faults` or `m.faultBudget`, before or after this call, or in `--faults`. */
  hasFault(name: string): boolean {
    return this.#ask("hasFault", name);
  }

  #ask(question: Question, name: string): boolean {
    if (this.#sealed)
      throw new SpecError(`m.${question}() is called during the search; call it while the model is declared`);
    if (typeof name !== "string") throw new SpecError(`m.${question}() takes a name, not ${String(name)}`);
    return this.lookahead(question, name);
  }

  /** Answers from the declarations so far. @internal */
  readonly declared: Answers = (question, name) =>
    question === "hasProperty"
      ? this.properties.some((one) => one.name === name && (one.kind === "invariant" || one.kind === "step"))
      : (this.#environment?.limits.get(name as StandardFaultName) ?? 0) > 0 ||
        this.variables.some((variable) => variable.fault && variable.name === name && variable.limit > 0);

  /** Answers for the finished model; see lookahead.ts. @internal */
  lookahead: Answers = this.declared;

  /**
   * States a claim on which the model rests and which no property checks, such as "merging votes hides no violation". A
   * verdict that says that properties hold repeats it.
   */
  assume(claim: string): void {
    this.#expectDeclaring("an assumption");
    if (typeof claim !== "string" || claim === "")
      throw new SpecError(
        'm.assume() takes a sentence, such as m.assume("merging votes hides no violation")',
      );
    if (!this.assumed.includes(claim)) this.assumed.push(claim);
  }

  /**
   * The properties that are checked where these are selected, null for all of them: also those on which a reduction
   * rests. @internal
   */
  checkedProperties(selected: readonly string[] | null): readonly PropertyDefinition[] {
    if (selected === null) return this.properties;
    return this.properties.filter(
      ({ name }) => selected.includes(name) || this.reductions.some(({ restsOn }) => restsOn.includes(name)),
    );
  }

  /**
   * Says which actions go on happening, so that something must happen at all: without it a run may stop anywhere. Weak: an
   * action that stays possible is taken. Strong: one that is possible again and again is taken. Faults are never fair. A
   * step that changes nothing counts neither as possible nor as taken; one that a bound or a budget refuses counts as
   * possible.
   */
  fair(strength: Strength, actions: string | readonly string[], options?: FairnessOptions): void {
    this.#expectDeclaring("fairness");
    const names = typeof actions === "string" ? [actions] : actions;
    if (strength !== "weak" && strength !== "strong")
      throw new SpecError(`m.fair() takes "weak" or "strong" first, not ${String(strength)}`);
    if (!Array.isArray(names) || names.length === 0 || names.some((name) => typeof name !== "string"))
      throw new SpecError('m.fair() takes names of actions, such as m.fair("weak", ["Vote", "Answer"])');
    checkOptions("m.fair()", options, ["per"]);
    const per = options?.per ?? "instance";
    if (!FAIRNESS_GRAINS.includes(per))
      throw new SpecError(`m.fair() has no grain ${String(per)}${didYouMean(String(per), FAIRNESS_GRAINS)}`);
    this.fairness.push({ strength, actions: names, per, location: callSite() });
  }

  /** Bounds the search: a successor outside is generated and checked, neither stored nor expanded. */
  constraint(name: string, test: (state: StateView) => boolean): void {
    this.#expectDeclaring(`the constraint ${name}`);
    checkDeclaration({ method: "constraint", name, run: test });
    this.constraints.push({ name, test, location: callSite() });
  }

  /** States without a successor that satisfy this are ends, not deadlocks. */
  final(name: string, test: (state: StateView) => boolean): void {
    this.#expectDeclaring(`the final states ${name}`);
    checkDeclaration({ method: "final", name, run: test });
    this.finals.push({ name, test, location: callSite() });
  }

  /** Checks what can only be checked when all is declared. @internal */
  seal(): this {
    if (this.#sealed) return this;
    this.#sealed = true;
    this.#picksByOrder = takeOrderRead();
    noteDeclaring(false);
    this.#declareFaults();
    for (const { network, by, test } of this.ignores)
      network.ignoring = { by, tests: [...(network.ignoring?.tests ?? []), test], isApplied: !this.#forgets };
    // The messages then stay in the network, and `unignored` filters them.
    if (this.#forgets) this.ignores.length = 0;
    if (this.actions.length > ACTIONS_MAX)
      throw new SpecError(
        `${this.actions.length} actions are more than ${ACTIONS_MAX}; make one of those that are alike, with parameters`,
      );
    for (const variable of this.variables) checkPersistent(variable);
    for (const property of this.properties)
      for (const name of [...property.except, ...(property.only ?? [])])
        if (!this.actions.some((action) => action.name === name) && !this.#isLeftOut(name))
          throw new SpecError(
            `${property.name}: ${property.only === null ? "except" : "only"} names the action ${name}, which does not exist`,
          );
    for (const [at, property] of this.properties.entries())
      if (property.only !== null)
        this.properties[at] = {
          ...property,
          except: this.actions.map(({ name }) => name).filter((name) => !property.only!.includes(name)),
        };
    this.#checkReductions();
    this.#checkFairness();
    this.#isOver = true;
    return this;
  }

  // --- internals ---------------------------------------------------------------------------------

  #checkReductions(): void {
    for (const { name: reduction, restsOn } of this.reductions)
      for (const name of restsOn) {
        const property = this.properties.find((one) => one.name === name);
        if (property === undefined)
          throw new SpecError(
            `m.restsOn("${reduction}") names the property ${name}, which does not exist${didYouMean(
              name,
              this.properties.map((one) => one.name),
            )}`,
          );
        if (property.kind !== "invariant" && property.kind !== "step")
          throw new SpecError(
            `m.restsOn("${reduction}") names ${name}, which is neither an invariant nor a step property; name one that is`,
          );
      }
  }

  #checkFairness(): void {
    const fair = new Set<string>();
    for (const name of this.fairness.flatMap(({ actions }) => actions)) {
      const action = this.actions.find((one) => one.name === name);
      if (action === undefined)
        throw new SpecError(
          `m.fair() names the action ${name}, which does not exist${didYouMean(
            name,
            this.actions.map((one) => one.name),
          )}`,
        );
      if (action.fault !== null)
        throw new SpecError(`m.fair() names ${name}, which is a fault; nothing can rely on faults`);
      if (fair.has(name)) throw new SpecError(`m.fair() names the action ${name} twice`);
      fair.add(name);
    }
    const temporal = this.properties.find(({ kind }) => isTemporal(kind) && kind !== "temporal");
    if (temporal !== undefined && fair.size === 0)
      throw new SpecError(
        `${temporal.name} says what happens in the end, but nothing has to happen; say with m.fair() which actions go on`,
      );
  }

  #addTemporal(kind: TemporalKind, name: string, rest: readonly unknown[]): void {
    const [ranges, first, ...others] = typeof rest[0] === "function" ? [{}, ...rest] : rest;
    const [test, options] = (kind === "leadsTo" ? others : [first, ...others]) as [
      unknown,
      InvariantOptions | undefined,
    ];
    for (const run of [first, test])
      checkDeclaration({ method: kind, name, run, options, known: ["meaning"] });
    this.#addProperty({
      name,
      kind,
      bindings: bindingsOf(name, ranges as Ranges),
      test: test as PropertyDefinition["test"],
      premise: kind === "leadsTo" ? (first as NonNullable<PropertyDefinition["premise"]>) : null,
      meaning: options?.meaning ?? "",
      location: callSite(),
    });
  }

  /** A function of the spec that declares something when it runs would do so again and again, or only sometimes. */
  #expectDeclaring(what: string): void {
    if (this.#isOver)
      throw new RuleError(`declares ${what} while it runs; declare everything in model(m, p), outside`);
  }

  #addIds(set: IdSet): void {
    this.#expectDeclaring(`the id set ${set.name}`);
    if (set.size === 0) throw new SpecError(`the id set ${set.name} is empty`);
    if (this.idSets.some((other) => other.name === set.name))
      throw new SpecError(`two id sets are named ${set.name}`);
    this.idSets.push(set);
  }

  /** Bounds and budgets are told apart by name when they are reported, and by a bit each while searching. */
  #claimBoundName(name: string): void {
    const names = [...this.bounds, ...this.variables.filter((variable) => variable.role === "budget")].map(
      (bound) => bound.name,
    );
    if (names.includes(name)) throw new SpecError(`two bounds or budgets are named ${name}`);
    if (names.length === BOUNDS_MAX)
      throw new SpecError(`more than ${BOUNDS_MAX} bounds and budgets; ${name} is one too many`);
  }

  /** When all is declared that they happen to. */
  #declareFaults(): void {
    if (this.#environment === null) return;
    const { nodes, limits, told } = this.#environment;
    const context = this.#faultContext(nodes);
    told.context = context;
    // A node that loses stored data forgets why it ignores a message.
    if ((limits.get("amnesia") ?? 0) > 0 || (limits.get("corruption") ?? 0) > 0) this.#forgets = true;
    const own = this.actions.length;
    for (const [name, limit] of limits) {
      if (limit === 0) continue;
      const lack = STANDARD_FAULTS[name].lacks(context);
      if (lack !== null) throw new SpecError(`the fault ${name} has no effect on the model: ${lack}`);
      STANDARD_FAULTS[name].declare(this.#declares(), told, this.faultBudget(this.#freeName(name), limit));
    }
    this.#applied.push(...told.applied);
    if (!told.disablers) return;
    for (const [at, action] of this.actions.entries())
      if (at < own) this.actions[at] = unlessDisabled(action, told);
  }

  /** Whether an action is one of a fault that has no budget, so that neither it nor another of the fault is there. */
  #isLeftOut(action: string): boolean {
    const names = [...this.variables, ...this.idSets].map(({ name }) => name);
    return FAULT_ACTIONS.some((base) => {
      const isOfBase = (name: string): boolean => name === base || name.startsWith(`${base} `);
      const rest = action.slice(base.length).split(/ and | from | to | /);
      return (
        isOfBase(action) &&
        rest.every((word) => word === "" || names.includes(word)) &&
        !this.actions.some(({ name }) => isOfBase(name))
      );
    });
  }

  #declares(): Declares {
    return {
      cell: (name, initial) => this.cell(this.#freeName(name), initial),
      perNode: (name, owners, initial) => this.#aboutEach(this.#freeName(name), owners, initial),
      copyOf: ({ owners, initial }, name) =>
        this.#addKind({ name: this.#freeName(name), role: "perNode", owners, initial }),
      action: (name, ranges, run, options) => {
        this.action(this.#freeName(name), ranges, run, options);
        this.actions.push({ ...this.actions.pop()!, isStandardFault: true });
        return this.actions.at(-1)!.name;
      },
      fair: (action) => {
        if (this.fairness.length > 0 && !this.fairness.some(({ actions }) => actions.includes(action)))
          this.fair("weak", action);
      },
      initial: (make) => this.initial(make),
    };
  }

  /** A variable about each node that is not the node's own: no restart changes it. */
  #aboutEach<T>(name: string, owners: IdSet, initial: T): PerNode<Id, T> {
    const kind = this.#addKind({ name, role: "perNode", owners: [owners], initial: () => initial });
    return { kind, owner: owners.name, initialOf: () => initial };
  }

  /** A name for what a fault declares, which the spec may have taken. */
  #freeName(name: string): string {
    const isTaken = [...this.variables, ...this.bounds, ...this.actions].some((one) => one.name === name);
    return isTaken ? this.#freeName(`${name} fault`) : name;
  }

  #addKind(options: Omit<StateVariableOptions, "place" | "feature">): StateVariable {
    this.#expectDeclaring(`the variable ${options.name}`);
    checkName(options.name);
    if (options.role === "budget") this.#claimBoundName(options.name);
    if (this.variables.some((variable) => variable.name === options.name))
      throw new SpecError(`two state variables are named ${options.name}`);
    const variable = new StateVariable(this.variables.length, this.#slotCount, {
      ...options,
      feature: this.#feature,
      place: callSite(),
    });
    this.variables.push(variable);
    this.#slotCount += variable.slotCount;
    return variable;
  }

  #addAction(definition: Omit<ActionDefinition, "ordinal" | "transport" | "feature">): void {
    this.#expectDeclaring(`the action ${definition.name}`);
    if (this.actions.some((action) => action.name === definition.name))
      throw new SpecError(`two actions are named ${definition.name}`);
    this.actions.push({
      ...definition,
      feature: this.#feature,
      transport: null,
      ordinal: this.actions.length,
    });
  }

  /** Says of the action declared last that the network does it. */
  #isTransport(transport: Transport): void {
    this.actions.push({ ...this.actions.pop()!, transport });
  }

  #addProperty(
    definition: Pick<PropertyDefinition, "name" | "kind" | "bindings" | "meaning" | "location"> &
      Partial<PropertyDefinition>,
  ): void {
    this.#expectDeclaring(`the property ${definition.name}`);
    if (this.properties.some((property) => property.name === definition.name))
      throw new SpecError(`two properties are named ${definition.name}`);
    this.properties.push({
      test: () => true,
      step: () => true,
      premise: null,
      except: [],
      only: null,
      expected: true,
      feature: this.#feature,
      ...definition,
      ordinal: this.properties.length,
    });
  }

  #addTransport(does: "loss" | "duplication", kind: StateVariable, budget: Budget): void {
    if (does === "loss") this.#addLoss({ kind }, budget);
    else this.#addDuplication({ kind }, budget);
  }

  /** The first one needs no name of its network. A network may have a budget of its own beside that of all. */
  #transportName(does: "Lose" | "Duplicate", { name }: StateVariable): string {
    return this.actions.some((action) => action.name === does) ? this.#freeName(`${does} ${name}`) : does;
  }

  #addLoss<M extends Addressed>(network: Network<M>, budget: Budget): void {
    const { kind } = network;
    const [senders, receivers] = kind.owners as unknown as [IdSet<NonNullable<M["from"]>>, IdSet<M["to"]>];
    if (kind.rules!.lossless !== null)
      throw new SpecError(`${kind.name}: loss has no effect on a ${kind.network}; ${kind.rules!.lossless}`);
    if (budget.limit === 0) return;
    kind.faultBudgets.push(budget.kind);
    const name = this.#transportName("Lose", kind);
    if (kind.role === "mailbox") {
      const lose = (state: State): State => state.spend(budget);
      this.receive(name, network, lose, { fault: "loss" });
    } else {
      this.action(
        name,
        { from: senders, to: receivers },
        { position: positionsIn(network) },
        (state, { from, to, position }) =>
          changeChannel(state.spend(budget), network, from, to, (queue) => queue.delete(position)),
        { fault: "loss" },
      );
    }
    this.#isTransport({ does: "loss", network: kind });
  }

  #addDuplication<M extends Addressed>(network: Network<M>, budget: Budget): void {
    const { kind } = network;
    const [senders, receivers] = kind.owners as unknown as [IdSet<NonNullable<M["from"]>>, IdSet<M["to"]>];
    if (kind.rules!.unrepeating !== null)
      throw new SpecError(
        `${kind.name}: duplication has no effect on a ${kind.network}; ${kind.rules!.unrepeating}`,
      );
    if (budget.limit === 0) return;
    kind.faultBudgets.push(budget.kind);
    const name = this.#transportName("Duplicate", kind);
    if (kind.role === "mailbox") {
      const duplicate = (state: State, message: M): State => state.spend(budget).send(network, message);
      this.receive(name, network, duplicate, { fault: "duplication", keep: true });
    } else {
      this.action(
        name,
        { from: senders, to: receivers },
        { position: positionsIn(network) },
        (state, { from, to, position }) =>
          changeChannel(state.spend(budget), network, from, to, (queue) =>
            queue.insert(position + 1, queue.get(position)!),
          ),
        { fault: "duplication" },
      );
    }
    this.#isTransport({ does: "duplication", network: kind });
  }
}

export interface PremiseOptions<R extends Ranges> extends InvariantOptions {
  /** When the invariant says something; if it is never true, the invariant is reported as vacuous. */
  readonly premise?: (state: StateView, bound: OneOfEach<R>) => boolean;
}

/** Of interchangeable ids one order stands for all. Of others it does not, and what other orders lead to would be missing. */
const arranged: Arrange = (ids) => {
  if (!ids.ordered) return membersOf(ids);
  throw new RuleError(
    `arranges ${ids.name}, whose members have an order; return a state for each of ${ids.name}.permutations()`,
  );
};

function positionsIn<M extends Addressed>(network: Network<M>) {
  return (
    state: State,
    { from, to }: { readonly from: NonNullable<M["from"]>; readonly to: M["to"] },
  ): Iterable<number> => state.channel(network, from, to).keys();
}

function changeChannel<M extends Addressed>(
  state: State,
  network: Network<M>,
  from: NonNullable<M["from"]>,
  to: M["to"],
  change: (queue: List<M>) => List<M>,
): State {
  let next = state.clear(network, from, to);
  const queue = change(state.channel(network, from, to));
  // "send" on a fifo-no-repeat queue is the identity for repeats, which cannot occur in a queue of that kind.
  for (const message of queue) next = next.send(network, message);
  return next;
}

function faultKind(action: string, fault: boolean | FaultKind | undefined): FaultKind | null {
  if (typeof fault !== "string") return fault === true ? "other" : null;
  if (!FAULT_KINDS.includes(fault))
    throw new SpecError(`${action}: there is no kind of fault ${fault}${didYouMean(fault, FAULT_KINDS)}`);
  return fault;
}

/** Who takes the steps of an action, as its option says, which has to name parameters. */
function takenBy(
  action: string,
  { by }: ActionOptions = {},
  parameters: readonly string[],
): Pick<ActionDefinition, "by"> {
  if (by === undefined) return {};
  const names: readonly string[] = by === null ? [] : typeof by === "string" ? [by] : by;
  const unknown = names.find((name) => !parameters.includes(name));
  if (unknown === undefined) return { by: names };
  throw new SpecError(
    `${action}: by names the parameter ${String(unknown)}, which it does not have${didYouMean(String(unknown), parameters)}`,
  );
}

function checkBudget(name: string, limit: number): void {
  if (!Number.isSafeInteger(limit) || limit < 0)
    throw new SpecError(`the budget ${name} has limit ${limit}; give a whole number from 0`);
}

/** A field that no record has would be forgotten without a sign. */
function checkPersistent(variable: StateVariable): void {
  if (variable.persistent.length === 0) return;
  const record = variable.initial(variable.ownerIds(variable.firstSlot));
  if (!isRecord(record))
    throw new SpecError(`${variable.name} has persistent fields, but its values are no records`);
  for (const field of variable.persistent)
    if (!record.has(field))
      throw new SpecError(
        `${variable.name} has no field ${field}, which is named persistent${didYouMean(field, Object.keys(record.toObject()))}`,
      );
}

function checkIds(name: unknown, ids: unknown): void {
  checkName(name);
  if (!(ids instanceof IdSet))
    throw new SpecError(`${name} needs an id set; make one with m.scalarset() or m.orderedIds()`);
}

function checkName(name: unknown): void {
  if (typeof name !== "string" || name === "")
    throw new SpecError('what is declared needs a name first, such as m.cell("leader", null)');
}

function names(set: string, size: number): string[] {
  checkName(set);
  if (!Number.isSafeInteger(size) || size < 0) throw new SpecError(`the id set ${set} has size ${size}`);
  return Array.from({ length: size }, (_, index) => `${set[0] ?? "x"}${index + 1}`);
}

function bindingsOf(declared: string, ranges: Ranges): Binding[] {
  return Object.entries(ranges).map(([name, values]) => {
    if (
      !(values instanceof Unordered) &&
      (values as { readonly kind?: unknown })?.kind instanceof StateVariable
    )
      throw new SpecError(
        `${declared}: ${name} ranges over a variable; only an action can, over a cell. Read it with s.get()`,
      );
    if (!(values instanceof Unordered) && typeof values?.[Symbol.iterator] !== "function")
      throw new SpecError(
        `${declared}: ${name} ranges over ${String(values)}; give a set of ids, an array or a collection`,
      );
    return { name, values: Unordered.itemsOf(values) };
  });
}

function withRanges<Options>(rest: readonly unknown[]): [Ranges, unknown, Options | undefined] {
  return typeof rest[0] === "function"
    ? [{}, rest[0], rest[1] as Options | undefined]
    : [rest[0] as Ranges, rest[1], rest[2] as Options | undefined];
}
