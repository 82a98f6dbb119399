/**
 * The language of specs. A spec's `model` function receives a Model, and calls its methods to declare ids, state
 * variables, actions and properties. Features are plain functions that take the model and some variables.
 */

import { bindMethods } from "../bound-methods.ts";
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { addFaults, type FaultBudgets, possibleFaults, setFaults } from "../faults/add-faults.ts";
import { asLimit, type FaultAmount } from "../faults/amounts.ts";
import { amountOf } from "../faults/applied.ts";
import type { Environment } from "../faults/environment.ts";
import type { StandardFaultName } from "../faults/index.ts";
import { checkFaultKind, type FaultKind } from "../faults/kinds.ts";
import { addTransport } from "../faults/transport.ts";
import { requirePatches } from "../patch-hooks.ts";
import { addRounds } from "../rounds.ts";
import { switchNameOf } from "../shortcuts/switch.ts";
import type { IgnoreOff } from "../state/ignoring.ts";
import type { Outcome, State, StateView } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type {
  Addressed,
  Bound,
  Budget,
  Cell,
  Change,
  History,
  MessageOf,
  Network,
  PerNode,
  PerPair,
  TypeOf,
} from "../state/variables.ts";
import type { AnyOf } from "../values/any-of.ts";
import { type Id, IdSet, ModelValue, OrderedId, OrderedIdSet, type OrderedIds } from "../values/ids.ts";
import { takeOrderRead } from "../values/order-reads.ts";
import { noteDeclaring } from "../values/unordered.ts";
import type { Arrange } from "./arrange.ts";
import { addClocks, type Clock, type ClockOptions } from "./clock.ts";
import { expectDeclaring } from "./declarations.ts";
import {
  addAction,
  addFairness,
  addIgnore,
  addReceive,
  isNetwork,
  switchIgnoreOff,
} from "./declare-actions.ts";
import { addAcceptance, addAssumption, addNote, addNoteIfUnused } from "./declare-doubts.ts";
import * as variables from "./declare-variables.ts";
import { checkDeclaration } from "./declared.ts";
import type { Strength } from "./definitions.ts";
import { addImplementation, type Implementation, type ImplementationOptions } from "./implementation.ts";
import type { LookaheadQuestion } from "./lookahead.ts";
import type {
  ActionOptions,
  AnyNetwork,
  FairActions,
  FairnessOptions,
  IgnoreOptions,
  NetworkOptions,
  PerNodeOptions,
  ReceiveOptions,
  RoundsOptions,
} from "./options.ts";
import { PropertyMethods } from "./property-methods.ts";
import type {
  CellRanges,
  ComputedRanges,
  OneOfEach,
  OneOfEachCell,
  OneOfEachComputed,
  Ranges,
} from "./ranges.ts";
import { seal } from "./seal.ts";

/** The `m` of a spec. You may destructure its methods, but not those of a state or of a set of ids. */
export class Model extends PropertyMethods {
  /** @internal */
  constructor() {
    super();
    bindMethods(this);
    requirePatches().watchOrderReads();
    takeOrderRead();
    noteDeclaring(true);
  }

  /** Declares interchangeable model values. Give their names, or their number for names such as n1, n2, ... */
  scalarset<const Name extends string>(
    name: Name,
    members: number | readonly string[],
  ): IdSet<ModelValue<Name>> {
    const ids = variables.memberNames(this, name, members).map((one, at) => new ModelValue(name, at, one));
    return variables.addIds(this, new IdSet<ModelValue<Name>>(name, this.idSets.length, ids));
  }

  /** Declares ids with an order, for example to break ties by server id. Symmetry reduction does not apply to them. */
  orderedIds<const Name extends string, const Names extends string = string>(
    name: Name,
    members: number | readonly Names[],
  ): OrderedIds<OrderedId<Name>, Names> {
    const ids = variables.memberNames(this, name, members).map((one, at) => new OrderedId(name, at + 1, one));
    return variables.addIds(this, new OrderedIdSet<OrderedId<Name>, Names>(name, this.idSets.length, ids));
  }

  /**
   * Declares a variable with one value in the whole system. Any action may read it.
   * @example
   * const owner = m.cell<Node | null>("owner", null);
   */
  cell<T>(name: string, initial: T | AnyOf<T>): Cell<T> {
    return variables.addCell(this, name, initial);
  }

  /**
   * Declares a variable with one value for each member of an id set. `initial` may be a function of the member.
   * @example
   * const term = m.perNode("term", nodes, 0, { persistent: true });
   */
  perNode<Owner extends Id, T>(
    name: string,
    owners: IdSet<Owner>,
    initial: T | AnyOf<T> | ((owner: Owner) => T | AnyOf<T>),
    options: PerNodeOptions<T> = {},
  ): PerNode<Owner, T> {
    return variables.addPerNode(this, name, owners, initial, options);
  }

  /**
   * Declares a variable with one value for each pair of members of two id sets, which may be the same set. `initial`
   * may be a function of both. The first member owns the value, and loses it in a crash unless it is persistent.
   */
  perPair<First extends Id, Second extends Id, T>(
    name: string,
    owners: readonly [IdSet<First>, IdSet<Second>],
    initial: T | ((first: First, second: Second) => T),
    options: PerNodeOptions<T> = {},
  ): PerPair<First, Second, T> {
    return variables.addPerPair(this, name, owners, initial, options);
  }

  /**
   * Declares a change that an action can make without reading the variable: `s.apply(change, given)`, or
   * `s.apply(change, node, given)`. The action's memoized results then do not depend on a growing counter or log.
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

  /** Declares how often something may happen in one behaviour. The amount that is left is part of the state. */
  budget(name: string, limit: number): Budget {
    return variables.addBudget(this, name, limit, false);
  }

  /** Declares a budget of faults: `m.faultBudget("loss", p.loss)`. With "any" or Infinity, it never runs out. */
  faultBudget(name: string, limit: FaultAmount): Budget {
    return variables.addBudget(this, name, asLimit(limit), true);
  }

  /** Declares a limit on a quantity in the state, such as a term. Actions test it with `s.within(bound, amount)`. */
  bound(name: string, limit: number): Bound {
    return variables.addBound(this, name, limit);
  }

  /** Declares a history variable, which only properties can read. `append` computes the next history from an event. */
  history<T, Event>(
    name: string,
    initial: T,
    append: (history: NoInfer<T>, event: Event) => NoInfer<T>,
  ): History<T, Event> {
    return variables.addHistory(this, name, initial, append);
  }

  /** Declares a network among the members of an id set. `M` is the union of its message types. */
  network<M extends Addressed>(
    name: string,
    nodes: IdSet<M["to"]>,
    options: NetworkOptions<NonNullable<M["from"]>>,
  ): Network<M> {
    const kind = variables.addNetwork(this, name, nodes, options);
    for (const does of ["loss", "duplication"] as const) {
      const budget = options[does];
      if (budget === undefined) continue;
      addTransport(this, does, kind, budget);
      if (budget.limit > 0) this.appliedFaults.push({ ...amountOf(budget), networks: [name] });
    }
    return { kind };
  }

  /** Gives each node a clock, which `clockJump` can disturb, and declares the action `Tick`, which advances time. */
  clock<Owner extends Id>(nodes: IdSet<Owner>, options: ClockOptions<Owner>): Clock<Owner> {
    return addClocks(this, nodes, options);
  }

  /**
   * Declares faults of these nodes and their networks, each with a budget; 0 switches a fault off. Use the result to
   * ask whether a node is down or a link is cut. The command line can add other faults: `--faults partition=1`.
   */
  faults(nodes: IdSet, budgets: Readonly<Partial<Record<StandardFaultName, FaultAmount>>> = {}): Environment {
    return setFaults(this, nodes, budgets);
  }

  /** Makes the nodes of a real library the nodes of the spec. The variable `name` holds the driver's view of each. */
  implementation<Node extends OrderedId, View = unknown, Output = unknown, Fields = unknown>(
    name: string,
    nodes: IdSet<Node>,
    options: ImplementationOptions<NoInfer<Node>, View, Output, NoInfer<Fields>>,
  ): Implementation<Node, View> {
    return addImplementation(this, name, nodes, options);
  }

  /** Groups the declarations that `declare` makes, so that `dscheck describe` shows them together. */
  feature<T>(name: string, declare: () => T): T {
    return this.building.feature.during(name, declare);
  }

  /**
   * Drops the messages that can never again affect their receiver. The search learns which messages these are. A trace
   * shows all messages, and is a shortest one apart from deliveries that do nothing. Learning is off if the spec reads
   * the network or discards a message. `sendOnce` counts too, on a FIFO network or if nodes can be down or cut off.
   */
  ignore<M extends Addressed>(network: Network<M>): void;
  /**
   * Declares which messages a receiver ignores now and forever: delivering them would change nothing, whatever happens
   * to the receiver later. `test` gets the receiver's value of `variable` and a message. The message is dropped as soon
   * as `test` is true, so states that differ only in such messages are merged. The search verifies that dropped
   * messages have no effect and stay ignored. If a verdict could depend on them, it keeps them and the report says so.
   * A network may have several tests, also for different variables. One true test is enough.
   */
  ignore<M extends Addressed, Owner extends Id, T>(
    network: Network<M>,
    variable: PerNode<Owner, T>,
    test: (receiver: NoInfer<T>, message: NoInfer<M>) => boolean,
    options?: IgnoreOptions,
  ): void;
  ignore(
    network: Network<Addressed>,
    variable?: PerNode<Id, unknown>,
    test?: unknown,
    options?: IgnoreOptions,
  ): void {
    addIgnore(this, network?.kind, variable, { test, options });
  }

  /**
   * Declares the protocol's logical clock, such as Raft's term. `--reduce` then takes steps in the order of their rounds.
   * It tests that this order hides nothing, and otherwise searches without it. Other searches ignore the declaration.
   */
  rounds<M extends Addressed, Owner extends Id, T>(
    variable: PerNode<Owner, T>,
    network: Network<M>,
    options: RoundsOptions<NoInfer<Owner>, NoInfer<T>, NoInfer<M>>,
  ): void {
    addRounds(
      this,
      variable as PerNode<Id, unknown>,
      network?.kind,
      options as RoundsOptions<Id, unknown, unknown>,
    );
  }

  /**
   * Replaces each initial state by the states that `make` returns for it. To build a structure such as a ring from
   * interchangeable ids, get them in one order from `arrange`. Every other order would give symmetric states.
   */
  initial(make: (state: State, arrange: Arrange) => Outcome): void {
    expectDeclaring(this, "initial states");
    this.hasInitial = true;
    this.initializers.push(this.arrangements.initializerOf(make));
  }

  /**
   * Starts the search after these steps, named as in a trace: `Timeout(n1)`, `Vote(n2->n1)`. The steps are taken from
   * each initial state in which they are enabled. Behaviours that start differently are not explored. A trace is the
   * shortest among those that start with these steps. The steps are refused if they violate a checked property.
   */
  startAfter(steps: readonly string[]): void {
    expectDeclaring(this, "the steps of m.startAfter()");
    if (!Array.isArray(steps) || steps.some((step) => typeof step !== "string"))
      throw new SpecError('m.startAfter() takes a list of steps, such as ["Timeout(n1)"]');
    this.givenSteps.push(...steps);
  }

  /**
   * Declares an action: a function from a state to its successors. It returns nothing or false if it is disabled.
   * @example
   * m.action("Expire", (s) => s.get(owner) !== null && s.set(owner, null));
   */
  action(name: string, run: (state: State) => Outcome, options?: ActionOptions): void;
  /**
   * Declares an action with one instance for each combination of its parameters: `{ i: nodes, v: values }`.
   * @example
   * m.action("Acquire", { i: nodes }, (s, { i }) => s.get(owner) === null && s.set(owner, i));
   */
  action<R extends Ranges>(
    name: string,
    ranges: R,
    run: (state: State, bound: OneOfEach<R>) => Outcome,
    options?: ActionOptions,
  ): void;
  /** Declares an action that ranges over a cell: `{ message: messages }` gives each member of a Set or key of a Map. */
  action<R extends CellRanges>(
    name: string,
    ranges: R,
    run: (state: State, bound: OneOfEachCell<R>) => Outcome,
    options?: ActionOptions,
  ): void;
  /** Declares an action with further parameters, whose ranges are computed from the state. */
  action<R extends Ranges, C extends ComputedRanges<R>>(
    name: string,
    ranges: R,
    computed: C,
    run: (state: State, bound: OneOfEach<R> & OneOfEachComputed<C>) => Outcome,
    options?: ActionOptions,
  ): void;
  action(name: string, ...given: readonly unknown[]): void {
    addAction(this, name, given);
  }

  /**
   * Declares the delivery of a message of one type. The message leaves the network before `run`, unless `keep` is set.
   * @example
   * m.receive("HandlePing", net, "Ping", (s, { from, to }) => s.send(net, { type: "Pong", from: to, to: from }));
   */
  receive<M extends Addressed, const Type extends TypeOf<M>>(
    name: string,
    network: Network<M>,
    type: Type,
    run: (state: State, message: MessageOf<M, Type>) => Outcome,
    options?: ReceiveOptions,
  ): void;
  /** Declares the delivery of a message of any type. */
  receive<M extends Addressed>(
    name: string,
    network: Network<M>,
    run: (state: State, message: M) => Outcome,
    options?: ReceiveOptions,
  ): void;
  receive(name: string, network: Network<Addressed>, ...rest: readonly unknown[]): void {
    addReceive(this, name, network?.kind, rest);
  }

  /** Returns whether the spec declares an invariant or a step property of this name, before or after this call. */
  hasProperty(name: string): boolean {
    return this.#ask("hasProperty", this.naming.resolve("property", name));
  }

  /** Returns whether this fault has a budget above 0 in `--faults`, or in any `m.faults` or `m.faultBudget` call. */
  hasFault(name: string): boolean {
    return this.#ask("hasFault", name);
  }

  /** Returns whether the spec declares an action of its own with this kind of fault, before or after this call. */
  hasFaultAction(kind: FaultKind): boolean {
    checkFaultKind("m.hasFaultAction()", kind);
    return this.#ask("hasFaultAction", kind);
  }

  /** Returns whether a step property lists this action in its option `sees`, before or after this call. */
  isSeen(action: string): boolean {
    return this.#ask("isSeen", this.naming.resolve("action", action));
  }

  /**
   * Returns whether to use a shortcut: `isSound`, unless dscheck or `--set shortcuts-off=NAME` has switched it off.
   * Before a check passes, dscheck searches a small model without the shortcut, so the spec must work with both answers.
   * Use each name once. A large search names the shortcuts that are off; `remedy` completes its "To switch it on, ...".
   * `howToSwitchOff` completes the sentence "To switch it off, ..." of `dscheck diff --reductions`.
   */
  reduces(reduction: string, isSound: boolean, remedy?: string, howToSwitchOff?: string): boolean {
    expectDeclaring(this, "a shortcut");
    if (typeof reduction !== "string" || typeof isSound !== "boolean")
      throw new SpecError(
        'm.reduces() takes a name and a boolean, such as m.reduces("merged votes", p.bug === "none")',
      );
    if ([remedy, howToSwitchOff].some((text) => text !== undefined && typeof text !== "string"))
      throw new SpecError('the remedy of m.reduces() must be a text, such as "set merged=true"');
    if (!isSound || this.switchedOff.has(switchNameOf(reduction))) this.shortcutsOff.add(reduction);
    if (!isSound && remedy !== undefined) this.shortcutRemedies.set(reduction, remedy);
    if (this.shortcutsOff.has(reduction)) this.shortcutsOn.delete(reduction);
    else this.shortcutsOn.set(reduction, howToSwitchOff ?? null);
    return this.shortcutsOn.has(reduction);
  }

  /**
   * Returns false, except in a replay whose steps fit the spec only if it returns true. Use it to keep the traces that
   * were recorded with a shortcut that is now off: `const merges = isSound || m.replaysWith("merged votes")`.
   */
  replaysWith(reduction: string): boolean {
    expectDeclaring(this, "a shortcut");
    if (typeof reduction !== "string")
      throw new SpecError('m.replaysWith() takes a name, such as m.replaysWith("merged votes")');
    return this.replayShortcuts.getOrInsert(reduction, false);
  }

  /** States a claim that the model relies on but no property checks. The report prints it when the properties hold. */
  assume(claim: string): void {
    addAssumption(this, claim);
  }

  /** Accepts a doubt, so that it no longer fails a check. `id` is the text in brackets at the end of the doubt. */
  accept(id: string, reason: string): void {
    addAcceptance(this, id, reason);
  }

  /** Raises a doubt with the id `spec:NAME`. It fails the check unless it is accepted. */
  note(name: string, message: string): void {
    addNote(this, name, message);
  }

  /**
   * Returns a function that behaves like `watched`. If the whole search never calls it, the report has this note.
   * Use it for code that a user supplies, such as a replaced rule: a pass says nothing about code that never ran.
   */
  noteIfUnused<Given extends readonly unknown[], Result>(
    name: string,
    message: string,
    watched: (...given: Given) => Result,
  ): (...given: Given) => Result {
    return addNoteIfUnused(this, { name, message }, watched);
  }

  /**
   * Declares actions fair. Without fairness, a behaviour may stop at any point. Weak: an action that stays enabled is
   * taken. Strong: an action that is enabled infinitely often is taken. Faults are never fair. A stuttering step counts
   * neither as enabled nor as taken. A step that only a bound or a budget blocks counts as enabled.
   * A network stands for all its handlers, also later ones, except those that a call of `m.fair()` names.
   */
  fair(strength: Strength, actions: FairActions, options?: FairnessOptions): void;
  /** Short for `m.fair("weak", network)`. */
  fair(network: AnyNetwork): void;
  fair(first: Strength | AnyNetwork, actions?: FairActions, options?: FairnessOptions): void {
    if (isNetwork(first) && actions === undefined) addFairness(this, "weak", first, options);
    else addFairness(this, first as Strength, actions ?? [], options);
  }

  /** Bounds the search. A successor that fails `test` is generated and checked, but neither stored nor expanded. */
  constraint(name: string, test: (state: StateView) => boolean): void {
    expectDeclaring(this, `the constraint ${name}`);
    checkDeclaration({ method: "constraint", name, run: test });
    this.constraints.push({ name, test, location: callSite() });
  }

  /**
   * Declares the states in which the protocol has no work left. They may have steps, such as heartbeats. Any other state
   * is a deadlock if the protocol has no step there, or if it cannot reach a final state without a further fault.
   */
  final(name: string, test: (state: StateView) => boolean): void {
    expectDeclaring(this, `the final states ${name}`);
    checkDeclaration({ method: "final", name, run: test });
    this.finals.push({ name, test, location: callSite() });
  }

  #ask(question: LookaheadQuestion, name: string): boolean {
    if (this.building.isSealed)
      throw new SpecError(`m.${question}() cannot be called during the search; call it in model(m, p)`);
    if (typeof name !== "string") throw new SpecError(`m.${question}() takes a string, got ${typeof name}`);
    return this.lookahead(question, name);
  }

  /** @internal */
  addFaults(spec: string, budgets: FaultBudgets): void {
    addFaults(this, spec, budgets);
  }

  /** @internal */
  possibleFaults(): StandardFaultName[] {
    return possibleFaults(this);
  }

  /** Only for the engine. */
  seal(): this {
    if (!this.building.isSealed) seal(this);
    return this;
  }

  /** Declares ids with given names, such as the model values of TLA+. @internal */
  namedIds(name: string, members: readonly string[], isOrdered: boolean): IdSet {
    const ids = members.map((member, at) =>
      isOrdered ? new OrderedId(name, at + 1, member) : new ModelValue(name, at, member),
    );
    return variables.addIds(this, new IdSet<Id>(name, this.idSets.length, ids, isOrdered));
  }

  /** Switches `m.ignore` off on these networks. Call it on a sealed model, before a search or a walk. @internal */
  switchIgnoreOff(networks: readonly IgnoreOff[] = []): this {
    for (const off of networks) switchIgnoreOff(this, off);
    return this;
  }
}
