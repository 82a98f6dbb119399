/**
 * State variables, and the operations on them.
 *
 * A state is a fixed list of slots, and the value in a slot is called a part. A variable (a cell, a record per node, a
 * budget, a network) has one slot for each owner. An action can apply an operation to a part without reading the part.
 * So sending a message or spending a budget does not make the action depend on earlier messages or spending.
 *
 * A network has a mailbox or channel for each link from a sender to a receiver. One mailbox per receiver would take far
 * more distinct values. A message whose sender is missing, or is not a node of the network, is stored on the link from
 * the receiver to itself.
 */
import { Map as ImmutableMap, is, List } from "immutable";
import type { SourceLocation } from "../call-site.ts";
import { RuleError, SpecError } from "../errors.ts";
import {
  addsCopy,
  type FifoRules,
  MERGED_COPIES_MAX,
  NETWORK_RULES,
  type NetworkKind,
  type NetworkRules,
  type UnorderedRules,
} from "../networks.ts";
import { type Id, type IdSet, indexOfId, isId, membersOf, nameOfId } from "../values/ids.ts";
import { show } from "../values/show.ts";
import { grouped } from "../values/sizes.ts";
import type { Ignoring } from "./ignoring.ts";

export type Role = "cell" | "perNode" | "budget" | "history" | "mailbox" | "channel";

/** `assign` applies to every variable; the other operations depend on its role. */
export type OperationCode =
  "assign" | "spend" | "record" | "send" | "sendOnce" | "sendIfNew" | "sendCopy" | "remove" | "clear";

/** The operations that put a message on a network. */
export const SENDING: ReadonlySet<string> = new Set<OperationCode>([
  "send",
  "sendOnce",
  "sendIfNew",
  "sendCopy",
]);

/** The result of an operation that is impossible. The outcome that contains the operation is dropped. */
export class Disabled {
  /** The exhausted budget that disabled the outcome; null for another cause, such as a repeated `sendOnce`. */
  readonly budget: StateVariable | null;
  constructor(budget: StateVariable | null) {
    this.budget = budget;
  }
}

const NOT_POSSIBLE = new Disabled(null);

/** A Mailbox maps the messages on a link to their counts. A Channel lists them in order. */
export type Mailbox = ImmutableMap<unknown, number>;
export type Channel = List<unknown>;

export interface StateVariableOptions {
  readonly name: string;
  readonly role: Role;
  readonly owners: readonly IdSet[];
  readonly initial: (owners: readonly Id[]) => unknown;
  /** Returns all initial values. Needed only if there can be several. */
  readonly starts?: ((owners: readonly Id[]) => readonly unknown[]) | undefined;
  /** See `PerNodeOptions.persistent`. */
  readonly persistent?: readonly string[] | boolean | ((before: unknown) => unknown) | undefined;
  readonly synced?: boolean | undefined;
  readonly network?: NetworkKind | undefined;
  readonly append?: ((history: unknown, event: unknown) => unknown) | undefined;
  /** For a budget: its limit, and whether it counts faults. */
  readonly limit?: number | undefined;
  readonly fault?: boolean | undefined;
  readonly partOf?: StateVariable | undefined;
  /** The feature that declared the variable, or null. */
  readonly feature: string | null;
  readonly place: SourceLocation | null;
}

/** The operand of the operation that applies an `m.change`: the index of the change, and its argument. */
export interface ChangeEvent {
  readonly change: number;
  readonly given: unknown;
}

/** A network of 2,048 nodes has so many links. A larger list of slots would fill the memory before any search. */
const SLOTS_MAX = 2 ** 22;

export class StateVariable {
  readonly name: string;
  readonly role: Role;
  readonly owners: readonly IdSet[];
  /** The position among the variables of the model. */
  readonly ordinal: number;
  /** The slot of the first owner. The other owners follow in the order of their ids. */
  readonly firstSlot: number;
  readonly slotCount: number;
  readonly slots: readonly number[];
  readonly initial: (owners: readonly Id[]) => unknown;
  /** Fields that survive a crash. */
  readonly persistent: readonly string[];
  /**
   * True if the option `persistent` keeps the whole value in a crash, and false if it explicitly keeps nothing. Null if
   * the option is absent, names some fields, or is a function.
   */
  readonly survives: boolean | null;
  /** Computes the value after a restart, if the option `persistent` is a function; otherwise null. */
  readonly afterCrash: ((before: unknown) => unknown) | null;
  readonly synced: boolean;
  /** The variable that holds the last synced values; null unless the model has the fault `powerLoss`. */
  disk: StateVariable | null = null;
  readonly network: NetworkKind | null;
  readonly rules: NetworkRules | null;
  /** For a network: its `m.ignore` tests, set when the model is sealed; null if it has none. */
  ignoring: Ignoring<StateVariable> | null = null;
  /** For a network: called when the spec asks for the messages of one sender (search/audit/senders.ts). */
  onAskedBySender: (() => void) | null = null;
  /** For a network: the budgets that its losses and duplicates spend. */
  readonly faultBudgets: StateVariable[] = [];
  readonly limit: number;
  /** Whether a budget may fall below 0, as it may while `dscheck conform` checks a log. */
  isLifted = false;
  readonly fault: boolean;
  readonly feature: string | null;
  readonly place: SourceLocation | null;
  /** The variable from which the search has split this one (engine/split); null for a declared variable. */
  readonly partOf: StateVariable | null;
  /** Whether the variable holds entries of a split Set or Map. They are stored like messages on a link. */
  readonly isBucket: boolean;
  readonly #append: ((history: unknown, event: unknown) => unknown) | null;
  readonly #changes: {
    readonly make: (part: unknown, operand: unknown) => unknown;
    readonly place: SourceLocation | null;
  }[] = [];
  readonly #starts: (owners: readonly Id[]) => readonly unknown[];
  /** The members of each id set in `owners`, as plain arrays, because id sets are proxies and slow to index. */
  readonly #members: readonly (readonly Id[])[];
  #holdsUndefined: boolean | null = null;

  constructor(ordinal: number, firstSlot: number, options: StateVariableOptions) {
    this.name = options.name;
    this.role = options.role;
    this.owners = options.owners;
    this.#members = options.owners.map((set) => [...membersOf(set)]);
    this.ordinal = ordinal;
    this.firstSlot = firstSlot;
    this.slotCount = options.owners.reduce((n, set) => n * set.size, 1);
    if (this.slotCount > SLOTS_MAX)
      throw new SpecError(
        `${this.name} has ${grouped(this.slotCount)} values per state, for ${options.owners.map(({ size }) => grouped(size)).join(" x ")} nodes, and the limit is ${grouped(SLOTS_MAX)}; use fewer nodes (about 180 at most with a network)`,
      );
    this.slots = Array.from({ length: this.slotCount }, (_, offset) => firstSlot + offset);
    this.initial = options.initial;
    const { persistent } = options;
    this.persistent = typeof persistent === "object" ? persistent : [];
    this.afterCrash = typeof persistent === "function" ? persistent : null;
    this.synced = options.synced ?? false;
    // An empty list of fields means the same as false.
    if (typeof persistent === "object") this.survives = persistent.length === 0 ? false : null;
    else this.survives = typeof persistent === "boolean" ? persistent : null;
    this.network = options.network ?? null;
    this.rules = this.network === null ? null : NETWORK_RULES[this.network];
    this.limit = options.limit ?? 0;
    this.fault = options.fault ?? false;
    this.feature = options.feature;
    this.place = options.place;
    this.partOf = options.partOf ?? null;
    this.isBucket = this.partOf !== null && this.rules !== null;
    this.#append = options.append ?? null;
    this.#starts = options.starts ?? ((owners) => [options.initial(owners)]);
  }

  /** Whether the operation `record` applies: the variable is a history, or has an `m.change`. */
  get takesEvents(): boolean {
    return this.#append !== null || this.#changes.length > 0;
  }

  /** The words that error messages use for the variable's `append` or `m.change` function, and for its result. */
  get eventNames(): { readonly change: string; readonly result: string } {
    const { name } = this;
    return this.role === "history"
      ? { change: `history ${name}`, result: `history ${name}: the result of append` }
      : { change: `m.change(${name})`, result: `m.change(${name}): the result` };
  }

  /** Adds the function of an `m.change`, and returns its number. */
  addChange(make: (part: unknown, operand: unknown) => unknown, place: SourceLocation | null): number {
    return this.#changes.push({ make, place }) - 1;
  }

  /**
   * Whether `undefined` is a legal value of the variable. It is legal only if it is one of the initial values.
   * Otherwise it is refused as the sign of a missing `return`, because it could make properties hold wrongly.
   */
  get holdsUndefined(): boolean {
    this.#holdsUndefined ??= Array.from({ length: this.slotCount }).some((_, n) =>
      this.#starts(this.ownerIds(this.firstSlot + n)).includes(undefined),
    );
    return this.#holdsUndefined;
  }

  /** Returns the source location of the `append` or `m.change` function that handles this operand. */
  placeOfRecorder(operand: unknown): SourceLocation | null {
    return this.#append === null ? this.#changes[(operand as ChangeEvent).change].place : this.place;
  }

  /** The id sets that index the variable in a printed state. All mailboxes of a receiver are printed together. */
  get printedFor(): readonly IdSet[] {
    return this.role === "mailbox" ? this.owners.slice(1) : this.owners;
  }

  /** Returns the variable's slot for these owners. A global variable has no owners. */
  locate(owners: readonly Id[]): number {
    let offset = 0;
    for (let at = 0; at < this.owners.length; at++) {
      const id = owners[at];
      const set = this.owners[at];
      const members = this.#members[at];
      if (id === undefined)
        throw new RuleError(`${this.name} has one value per ${set.name}; also pass the ${set.name}'s id`);
      if (id === null || members[indexOfId(id)] !== id)
        throw new RuleError(
          `${this.name} must be indexed by a member of ${set.name}, got ${isId(id) ? `a member of ${id.set}` : show(id)}`,
        );
      offset = offset * members.length + indexOfId(id);
    }
    return this.firstSlot + offset;
  }

  /** Returns the owners of a slot, as positions in their sets. */
  ownersAt(slot: number): number[] {
    let offset = slot - this.firstSlot;
    const positions: number[] = [];
    for (let at = this.owners.length - 1; at >= 0; at--) {
      const size = this.#members[at].length;
      positions.unshift(offset % size);
      offset = Math.floor(offset / size);
    }
    return positions;
  }

  ownerIds(slot: number): Id[] {
    return this.ownersAt(slot).map((position, at) => membersOf(this.owners[at])[position]);
  }

  /** Returns a slot's name: `server[n1]`, `net[n1->n2]`, `elections`, or `net[n2]` for messages without a sender. */
  describe(slot: number): string {
    const all = this.ownerIds(slot).map(nameOfId);
    const names = this.role === "mailbox" && all[0] === all[1] ? all.slice(1) : all;
    return names.length === 0 ? this.name : `${this.name}[${names.join("->")}]`;
  }

  /** Returns a slot's value after an operation, or a Disabled. It is pure, and reads no other slot. */
  apply(part: unknown, code: OperationCode, operand: unknown): unknown {
    switch (code) {
      case "assign":
        return operand;
      case "spend": {
        if ((operand as number) < 0) return claimed(part as number, 2 ** (operand as number));
        const left = (part as number) - (operand as number);
        return left < 0 && !this.isLifted ? new Disabled(this) : left;
      }
      case "record": {
        if (this.#append !== null) return this.#append(part, operand);
        const { change, given } = operand as ChangeEvent;
        return this.#changes[change].make(part, given);
      }
      case "clear":
        return this.role === "channel" ? List() : ImmutableMap();
      default:
        return this.rules!.order === "fifo"
          ? applyToChannel(part as Channel, code, operand, this.rules as FifoRules)
          : applyToMailbox(part as Mailbox, code, operand, this.rules as UnorderedRules);
    }
  }
}

/** A negative spend claims an amount, which is possible only once; see budgets.ts. */
function claimed(part: number, bit: number): number | Disabled {
  return Math.floor(part / bit) % 2 === 0 ? part + bit : NOT_POSSIBLE;
}

function applyToMailbox(
  mailbox: Mailbox,
  code: OperationCode,
  message: unknown,
  rules: UnorderedRules,
): unknown {
  const count = mailbox.get(message);
  if (code === "remove") {
    if (count === undefined || count === 0) return NOT_POSSIBLE;
    const left = rules.taken(count);
    return left === 0 && !rules.retainsDelivered ? mailbox.delete(message) : mailbox.set(message, left);
  }
  if (code === "sendOnce" && count !== undefined) return NOT_POSSIBLE;
  if (code === "sendIfNew" && count !== undefined) return mailbox;
  const copies = count ?? 0;
  if (code === "sendCopy" && copies >= MERGED_COPIES_MAX) return NOT_POSSIBLE;
  return addsCopy(rules, code, copies) ? mailbox.set(message, copies + 1) : mailbox;
}

function applyToChannel(channel: Channel, code: OperationCode, message: unknown, rules: FifoRules): unknown {
  if (code === "remove") {
    // Removes the first equal message: the head for a delivery, and any position for `discard`.
    const at = channel.findIndex((queued) => is(queued, message));
    return at === -1 ? NOT_POSSIBLE : channel.delete(at);
  }
  const copies = channel.count((queued) => is(queued, message));
  if (code === "sendOnce" && copies > 0) return NOT_POSSIBLE;
  if (code === "sendIfNew" && copies > 0) return channel;
  if (code === "sendCopy" && copies >= MERGED_COPIES_MAX) return NOT_POSSIBLE;
  return addsCopy(rules, code, copies) ? channel.push(message) : channel;
}

const ROLE_IN_WORDS: Readonly<Record<Role, string>> = {
  cell: "a cell; use get(), set() or update()",
  perNode: "a per-node variable; use get(), set() or update() with the node",
  history: "a history; use record() in actions and get() in properties",
  budget: "a budget; use spend() or left()",
  mailbox: "a network; use send(), sendOnce(), discard(), clear() or mailbox()",
  channel: "a FIFO network; use send(), sendOnce(), discard(), clear() or channel()",
};

/** Throws if a State method is used on the wrong kind of variable. Specs are not type-checked when they are loaded. */
export function expectRole(variable: StateVariable, roles: readonly Role[], method: string): void {
  if (!roles.includes(variable.role))
    throw new RuleError(`cannot use ${method}() on ${variable.name}: it is ${ROLE_IN_WORDS[variable.role]}`);
}
