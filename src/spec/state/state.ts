/**
 * State: what an action reads and returns.
 *
 * A State is an immutable value. Reading a part of it is observed by the caller of the action (that is how
 * the engine knows what a transition depends on); changing it returns a new State. An action returns the
 * states it leads to, and nothing when it is disabled. Reads after a write see the write.
 */
import { type Map as ImmutableMap, isList, type List } from "immutable";
import { RuleError } from "../errors.ts";
import type { FaultKind } from "../faults/kinds.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import { INSPECT } from "../values/printing.ts";
import { value } from "../values/value.ts";
import { asValue, findingLiterals, locateMessage, mailboxOf, messagesIn, type Sent } from "./messages.ts";
import { persistentPart } from "./restart.ts";
import {
  type ChangeEvent,
  Disabled,
  expectRole,
  type OperationCode,
  type Role,
  type StateVariable,
} from "./state-variable.ts";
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
} from "./variables.ts";

/** One change of one part: an `assign`, or an operation that does not read the part. */
export interface Operation {
  readonly slot: number;
  readonly kind: StateVariable;
  readonly code: OperationCode;
  readonly operand: unknown;
}

/** Where a State's parts come from, and who is told of reads. One for each run of a spec function. */
export interface Source {
  /** The value of a whole part. */
  read(slot: number): unknown;
  /** Called when a function asks for the messages of a network, ignored ones included. */
  noteListed?(network: StateVariable): void;
  /** Called when a state-derived bound refused something. */
  hitBound(bound: Bound): void;
  /** Throws when the run is over. */
  assertOpen(): void;
  /** Properties can read histories, and cannot change the state; actions the other way round. */
  readonly isProperty: boolean;
  /** The states that calls returned to code which ignores the result; null if there are none. */
  discarded: readonly Call[] | null;
  /** Told where a part is read, while `readsOf` runs. */
  onRead: ((slot: number) => void) | null;
  /** The calls that made states, by the operation that each added, in a run that looks for the line of a mistake: it is slow. */
  readonly calls: Map<Operation, Call> | null;
  /** The message that the run handles; it has left the network. Null where it is none, or stays there. */
  received: { readonly network: StateVariable; readonly message: Addressed } | null;
  /** Whether the run asked for the messages among which that one was. */
  looksForReceived: boolean;
}

/** A call of `set`, `send`, ...: the state that it made, and an error with the stack of the call. */
export interface Call {
  readonly made: State;
  readonly stack: Error;
}

/** The most that can be spent at once. */
const AMOUNT_MAX = 1_000_000;

interface Made {
  readonly operation: Operation;
  readonly before: Made | null;
}

/** Properties, constraints and final-state tests see a state through this. */
export interface StateView {
  get<T>(variable: Cell<T>): T;
  get<T, Event>(variable: History<T, Event>): T;
  get<Owner extends Id, T>(variable: PerNode<Owner, T>, owner: NoInfer<Owner>): T;
  get<A extends Id, B extends Id, T>(variable: PerPair<A, B, T>, first: NoInfer<A>, second: NoInfer<B>): T;
  /** Returns how much of a budget is left. */
  left(budget: Budget): number;
  /**
   * The messages for a receiver that can be delivered, and how many copies of each, on any network. With a sender, those
   * from it alone: what reads one link depends on less than what reads all.
   */
  mailbox<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number>;
  /**
   * As `mailbox`, without the messages that the receiver ignores by `m.ignore`. A property that reads a network only in this
   * way keeps that reduction on. It is meant for properties: the audit treats it as `mailbox` in an action.
   */
  unignored<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number>;
  /**
   * The messages that a receiver was ever sent, on a network that remembers them (`sent-bag`, `sent-set`), with how many
   * copies can still be delivered: 0 if all were.
   */
  sent<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number>;
  /** The messages queued from one node to another (FIFO networks). */
  channel<M extends Addressed>(network: Network<M>, from: End<M>, to: M["to"]): List<M>;
}

export class State implements StateView {
  readonly #source: Source;
  readonly #last: Made | null;
  readonly #fault: FaultKind | null;
  #isUsed = true;
  /** Whether a call made this state, and no other state was made from it. */
  #isLatest = false;

  /** @internal */
  constructor(source: Source, last: Made | null = null, fault: FaultKind | null = null) {
    this.#source = source;
    this.#last = last;
    this.#fault = fault;
  }

  get<T>(variable: Cell<T>): T;
  /** Histories are for properties: they see a StateView. */
  get<T, Event>(variable: History<T, Event>): never;
  get<Owner extends Id, T>(variable: PerNode<Owner, T>, owner: NoInfer<Owner>): T;
  get<A extends Id, B extends Id, T>(variable: PerPair<A, B, T>, first: NoInfer<A>, second: NoInfer<B>): T;
  get(variable: { readonly kind: StateVariable }, ...owners: readonly Id[]): unknown {
    expectRole(variable.kind, VARIABLES_READ, "get");
    if (variable.kind.role === "history" && !this.#source.isProperty)
      throw new RuleError(`reads the history ${variable.kind.name}; actions may only append to it`);
    return this.#read(variable.kind, variable.kind.locate(owners));
  }

  left(budget: Budget): number {
    expectRole(budget.kind, BUDGETS, "left");
    return this.#read(budget.kind, budget.kind.firstSlot) as number;
  }

  mailbox<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number> {
    expectRole(network.kind, NETWORKS, "mailbox");
    this.#source.noteListed?.(network.kind);
    this.#noteLook(network.kind, to, from);
    return this.#messages(network, to, from, false);
  }

  unignored<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number> {
    expectRole(network.kind, NETWORKS, "unignored");
    this.#noteLook(network.kind, to, from);
    const messages = this.#messages(network, to, from, false);
    const { ignoring } = network.kind;
    // An action may have sent a message, or changed the receiver, since ignored messages were dropped.
    if (ignoring === null || (ignoring.isApplied && this.#source.isProperty)) return messages;
    const { by, tests } = ignoring;
    const isIgnored = (message: M): boolean => {
      const receiver = this.#read(by, by.locate([to]));
      return tests.some((test) => test(receiver, message));
    };
    return findingLiterals(
      messages.filter((_, message) => !isIgnored(message)),
      ["has", "get"],
    );
  }

  sent<M extends Addressed>(network: Network<M>, to: M["to"], from?: End<M>): ImmutableMap<M, number> {
    const { kind } = network;
    expectRole(kind, NETWORKS, "sent");
    if (kind.rules!.order === "fifo" || !kind.rules!.memoizes)
      throw new RuleError(
        `asks what was sent on ${kind.name}; a ${kind.network} forgets what it has delivered: use mailbox(), or a sent-bag`,
      );
    return this.#messages(network, to, from, true);
  }

  #noteLook(variable: StateVariable, to: unknown, from: unknown): void {
    const { received } = this.#source;
    if (received?.network !== variable || received.message.to !== to) return;
    if (from === undefined || from === received.message.from) this.#source.looksForReceived = true;
  }

  /** `delivered`: also those of which no copy is left, where the network remembers them. */
  #messages<M extends Addressed>(
    { kind }: Network<M>,
    to: M["to"],
    from: End<M> | undefined,
    delivered: boolean,
  ): ImmutableMap<M, number> {
    const forgets = kind.rules!.order === "fifo" || !kind.rules!.memoizes;
    const linkFrom = (sender: Id): ImmutableMap<M, number> => {
      const link = this.#read(kind, kind.locate([sender, to])) as ImmutableMap<M, number> | List<M>;
      if (isList(link)) return link.countBy((message) => message).toMap();
      return forgets || delivered ? link : link.filter((copies) => copies > 0);
    };
    if (from === undefined)
      return findingLiterals(mailboxOf(membersOf(kind.owners[0]).map(linkFrom)), ["has", "get"]);
    const link = linkFrom(from);
    // Messages without a sender stand on the link from the receiver to itself.
    const messages = from === to ? link.filter((_, message) => message.from === from) : link;
    return findingLiterals(messages, ["has", "get"]);
  }

  channel<M extends Addressed>(network: Network<M>, from: End<M>, to: M["to"]): List<M> {
    expectRole(network.kind, NETWORKS, "channel");
    if (network.kind.role !== "channel")
      throw new RuleError(`${network.kind.name} is not FIFO; use mailbox()`);
    this.#source.noteListed?.(network.kind);
    this.#noteLook(network.kind, to, from);
    const queue = this.#read(network.kind, network.kind.locate([from, to])) as List<M>;
    return findingLiterals(queue, ["includes", "contains", "indexOf", "lastIndexOf"]);
  }

  /** The state with a variable changed. */
  set<T>(variable: Cell<T>, value: NoInfer<T>): State;
  set<Owner extends Id, T>(variable: PerNode<Owner, T>, owner: NoInfer<Owner>, value: NoInfer<T>): State;
  set<A extends Id, B extends Id, T>(
    variable: PerPair<A, B, T>,
    first: NoInfer<A>,
    second: NoInfer<B>,
    value: NoInfer<T>,
  ): State;
  set({ kind }: { readonly kind: StateVariable }, ...rest: readonly unknown[]): State {
    expectRole(kind, VARIABLES_SET, "set");
    return this.#with(kind, kind.locate(rest.slice(0, -1) as Id[]), "assign", rest.at(-1));
  }

  /** The state with a variable replaced by a function of its value. */
  update<T>(variable: Cell<T>, change: (value: T) => NoInfer<T>): State;
  update<Owner extends Id, T>(
    variable: PerNode<Owner, T>,
    owner: NoInfer<Owner>,
    change: (value: T) => NoInfer<T>,
  ): State;
  update<A extends Id, B extends Id, T>(
    variable: PerPair<A, B, T>,
    first: NoInfer<A>,
    second: NoInfer<B>,
    change: (value: T) => NoInfer<T>,
  ): State;
  update({ kind }: { readonly kind: StateVariable }, ...rest: readonly unknown[]): State {
    expectRole(kind, VARIABLES_SET, "update");
    const slot = kind.locate(rest.slice(0, -1) as Id[]);
    const change = rest.at(-1) as (value: unknown) => unknown;
    const made = change(this.#read(kind, slot));
    if (made === undefined && !kind.holdsUndefined)
      throw new RuleError(`updates ${kind.name} by a function that returns nothing; did you forget return?`);
    return this.#with(kind, slot, "assign", made);
  }

  /**
   * Makes a declared change (`m.change`), without reading the variable: for whom, if it has a value for each member of an
   * id set, and what the change is given. A literal is made a value object.
   */
  apply<Owners extends readonly Id[], Given>(
    change: Change<Owners, Given>,
    ...rest: readonly [...Owners, Given]
  ): State {
    const { kind, ordinal } = change;
    const event: ChangeEvent = { change: ordinal, given: asValue(rest.at(-1)) };
    return this.#with(kind, kind.locate(rest.slice(0, -1) as Id[]), "record", value(event));
  }

  /**
   * Puts on disk what is persistent of a variable of a node, which is declared `synced`: a power loss leaves what was put
   * there last. Where no power is lost, nothing happens.
   */
  sync<Owner extends Id, T>(variable: PerNode<Owner, T>, owner: NoInfer<Owner>): State;
  sync<A extends Id, B extends Id, T>(
    variable: PerPair<A, B, T>,
    first: NoInfer<A>,
    second: NoInfer<B>,
  ): State;
  sync({ kind }: { readonly kind: StateVariable }, ...owners: readonly Id[]): State {
    if (!kind.synced) throw new RuleError(`syncs ${kind.name}, which is not declared with synced: true`);
    const slot = kind.locate(owners);
    if (kind.disk === null) return this;
    const now = persistentPart(kind, this.#read(kind, slot), kind.initial(owners));
    return this.#with(kind.disk, kind.disk.locate(owners), "assign", now);
  }

  /** Sends messages: `nodes.others(i).map((to) => ({ type: "Ask", to }))` are some. A literal is made a value object. */
  send<M extends Addressed>(network: Network<M>, ...messages: readonly NoInfer<Sent<M>>[]): State {
    return this.#sendAll(network.kind, "send", messages);
  }

  /** Sends messages; the outcome does not exist if the network holds (or, if it remembers, held) one of them. */
  sendOnce<M extends Addressed>(network: Network<M>, ...messages: readonly NoInfer<Sent<M>>[]): State {
    return this.#sendAll(network.kind, "sendOnce", messages);
  }

  /** Sends messages, but none that the network holds (or, if it remembers, held) already. */
  sendIfNew<M extends Addressed>(network: Network<M>, ...messages: readonly NoInfer<Sent<M>>[]): State {
    return this.#sendAll(network.kind, "sendIfNew", messages);
  }

  /** Takes a message out of the network. `receive` does this by itself unless it is told to keep it. */
  discard<M extends Addressed>(network: Network<M>, message: NoInfer<M>): State {
    expectRole(network.kind, NETWORKS, "discard");
    return this.#with(network.kind, locateMessage(network.kind, message), "remove", asValue(message));
  }

  /** Empties the link from one node to another (a broken connection), or all that leads to a receiver. */
  clear<M extends Addressed>(network: Network<M>, ...owners: readonly (M["to"] | End<M>)[]): State {
    const { kind } = network;
    expectRole(kind, NETWORKS, "clear");
    const [first, second] = owners;
    if (second !== undefined) return this.#with(kind, kind.locate(owners), "clear", null);
    return membersOf(kind.owners[0]).reduce(
      (next: State, from) => next.#with(kind, kind.locate([from, first]), "clear", null),
      this,
    );
  }

  /**
   * Breaks the connection of two nodes: what is under way between them, both ways, is gone. On a network between two id
   * sets, on which messages go one way, that is what the sender has sent.
   */
  disconnect<M extends Addressed>(
    network: Network<M>,
    one: M["to"] | End<M>,
    other: M["to"] | End<M>,
  ): State {
    const { kind } = network;
    expectRole(kind, NETWORKS, "disconnect");
    const [senders, receivers] = kind.owners as readonly [IdSet, IdSet];
    if (senders === receivers) return this.clear(network, one, other).clear(network, other, one);
    return senders.has(one) ? this.clear(network, one, other) : this.clear(network, other, one);
  }

  /** Uses up some of a budget; the outcome does not exist if too little is left. */
  spend(budget: Budget, amount = 1): State {
    expectRole(budget.kind, BUDGETS, "spend");
    if (!Number.isInteger(amount) || amount < 0 || amount > AMOUNT_MAX)
      throw new RuleError(
        `spends ${amount} of ${budget.kind.name}; spend a whole number from 0 to ${AMOUNT_MAX}`,
      );
    return this.#with(budget.kind, budget.kind.firstSlot, "spend", amount);
  }

  /** Appends to a history, without reading it. A literal is made a value object. */
  record<T, Event>(history: History<T, Event>, event: NoInfer<Event>): State {
    expectRole(history.kind, HISTORIES, "record");
    return this.#with(history.kind, history.kind.firstSlot, "record", asValue(event));
  }

  /** Whether a value is within a bound. A false answer is noted: the bound then cut the search off here. */
  within(bound: Bound, amount: number): boolean {
    this.#source.assertOpen();
    this.#use();
    if (!Number.isInteger(bound.ordinal))
      throw new RuleError("within() takes a bound (m.bound) and an amount; for a budget there is left()");
    if (amount <= bound.limit) return true;
    this.#source.hitBound(bound);
    return false;
  }

  /** Marks this outcome as a fault. Among shortest traces, the one with the fewest faults is printed. */
  asFault(kind: FaultKind = "other"): State {
    return this.#last === null ? new State(this.#source, null, kind) : this.#make(this.#last, kind);
  }

  /** In a console. All of it would be much, and a read of everything. @internal */
  [INSPECT](): string {
    return "(a state: print what you want to see of it, such as s.get(variable))";
  }

  #sendAll(variable: StateVariable, code: OperationCode, messages: readonly Sent<Addressed>[]): State {
    expectRole(variable, NETWORKS, code);
    let next: State = this;
    for (const message of messages.flatMap(messagesIn))
      next = next.#with(variable, locateMessage(variable, message), code, asValue(message));
    return next;
  }

  #with(kind: StateVariable, slot: number, code: OperationCode, operand: unknown): State {
    this.#source.assertOpen();
    if (this.#source.isProperty)
      throw new RuleError(`changes ${kind.name}; a property looks at a state and cannot change it`);
    return this.#make({ operation: { slot, kind, code, operand }, before: this.#last }, this.#fault);
  }

  #make(last: Made, fault: FaultKind | null): State {
    this.#use();
    const made = new State(this.#source, last, fault);
    this.#isLatest = false;
    made.#isLatest = true;
    this.#source.calls?.set(last.operation, { made, stack: new Error() });
    return made;
  }

  #use(): void {
    this.#isUsed = true;
  }

  #read(variable: StateVariable, slot: number): unknown {
    this.#source.assertOpen();
    this.#use();
    const pending: Operation[] = [];
    let base: unknown;
    let known = false;
    for (let change = this.#last; change !== null; change = change.before) {
      const { operation } = change;
      if (operation.slot !== slot) continue;
      if (operation.code === "assign") {
        base = operation.operand;
        known = true;
        break;
      }
      pending.push(operation);
    }
    if (!known) this.#source.onRead?.(slot);
    let part = known ? base : this.#source.read(slot);
    for (let at = pending.length - 1; at >= 0; at--) {
      const next = variable.apply(part, pending[at].code, pending[at].operand);
      if (next === undefined && !variable.holdsUndefined)
        throw new RuleError(
          `reads ${variable.name} after a change of it whose function returns nothing; did you forget return?`,
        );
      // A disabled operation removes the outcome when the run ends; until then reads see the part as it was.
      if (!(next instanceof Disabled)) part = next;
    }
    return part;
  }

  /** The changes of an outcome in the order in which they were made, for the caller of the action. @internal */
  static operationsOf(state: State): Operation[] {
    const operations: Operation[] = [];
    for (let change = state.#last; change !== null; change = change.before) operations.push(change.operation);
    return operations.reverse();
  }

  /** Makes a run with a state, and tells where it read what was there before. @internal */
  static readsOf<T>(state: State, run: () => T): { readonly made: T; readonly read: ReadonlySet<number> } {
    const source = state.#source;
    const read = new Set<number>();
    source.onRead = (slot) => read.add(slot);
    try {
      return { made: run(), read };
    } finally {
      source.onRead = null;
    }
  }

  /** @internal */
  static faultOf(state: State): FaultKind | null {
    return state.#fault;
  }

  /** The state in which a message that is received has left the network. @internal */
  static after(source: Source, operation: Operation): State {
    return new State(source, { operation, before: null });
  }

  /** Where the parts of a state that a function returned come from. @internal */
  static sourceOfReturned(state: State): Source {
    state.#use();
    return state.#source;
  }

  /** Notes that the caller ignores this state. That is a mistake unless the state is read, changed or returned later. @internal */
  static noteDiscarded(state: State): void {
    if (!state.#isLatest) return;
    state.#isUsed = false;
    state.#source.discarded = [...(state.#source.discarded ?? []), { made: state, stack: new Error() }];
  }

  /** @internal */
  static isUsed(state: State): boolean {
    return state.#isUsed;
  }
}

/** An action returns a state, several, or nothing when it is disabled. */
export type Outcome = OneOutcome | Iterable<OneOutcome>;
type OneOutcome = State | null | undefined | false;

/** Who sends messages of a type. */
type End<M extends Addressed> = NonNullable<M["from"]>;

const VARIABLES_READ: readonly Role[] = ["cell", "perNode", "history"];
const VARIABLES_SET: readonly Role[] = ["cell", "perNode"];
const HISTORIES: readonly Role[] = ["history"];
const BUDGETS: readonly Role[] = ["budget"];
const NETWORKS: readonly Role[] = ["mailbox", "channel"];
