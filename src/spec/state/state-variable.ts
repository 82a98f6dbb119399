/**
 * Part kinds: what a state consists of, and the operations on it.
 *
 * A state is a fixed list of parts, one for each location. A declared variable (a cell, a record per node,
 * a budget, a mailbox per receiver, ...) is one part kind with one location for each owner. An operation
 * changes a part without the action reading it, so that sending a message or spending a budget does not
 * make the action depend on everything that was sent or spent before.
 *
 * A network is kept by link: a mailbox or channel for each sender and receiver, because what one node has sent to
 * another varies far less than all that a node has been sent. Messages without a sender, or whose sender is no node of
 * the network, stand on the link from the receiver to itself.
 */
import { Map as ImmutableMap, is, List } from "immutable";
import type { SourceLocation } from "../call-site.ts";
import { RuleError } from "../errors.ts";
import {
  type FifoRules,
  NETWORK_RULES,
  type NetworkKind,
  type NetworkRules,
  type UnorderedRules,
} from "../networks/index.ts";
import { type Id, type IdSet, indexOfId, membersOf, nameOfId } from "../values/ids.ts";
import type { Ignoring } from "./ignoring.ts";

export type Role = "cell" | "perNode" | "budget" | "history" | "mailbox" | "channel";

/** The operations, by code. `assign` works on every kind. */
export type OperationCode =
  | "assign"
  | "spend"
  | "record"
  | "send"
  | "sendOnce"
  | "sendIfNew"
  | "remove"
  | "clear";

/** The operations that put a message on a network. */
export const SENDING: ReadonlySet<string> = new Set<OperationCode>(["send", "sendOnce", "sendIfNew"]);

/** The answer of an operation that cannot be done: the outcome does not exist. */
export class Disabled {
  /** The exhausted budget that disabled the outcome, or null when a rule of the protocol did. */
  readonly budget: StateVariable | null;
  constructor(budget: StateVariable | null) {
    this.budget = budget;
  }
}

const NOT_POSSIBLE = new Disabled(null);

/** The mailbox of a link as a value: messages with their count. A channel as a value: messages in order. */
export type Mailbox = ImmutableMap<unknown, number>;
export type Channel = List<unknown>;

export interface StateVariableOptions {
  readonly name: string;
  readonly role: Role;
  readonly owners: readonly IdSet[];
  readonly initial: (owners: readonly Id[]) => unknown;
  /** All that it may start as, where that may be several values. */
  readonly starts?: ((owners: readonly Id[]) => readonly unknown[]) | undefined;
  /** Fields that survive a crash; whether all of it does; or what a restart makes of it. Not said for most. */
  readonly persistent?: readonly string[] | boolean | ((before: unknown) => unknown) | undefined;
  /** Whether a power loss leaves only what was synced. */
  readonly synced?: boolean | undefined;
  readonly network?: NetworkKind | undefined;
  readonly append?: ((history: unknown, event: unknown) => unknown) | undefined;
  /** For budgets: the limit; and whether it counts faults. */
  readonly limit?: number | undefined;
  readonly fault?: boolean | undefined;
  /** The variable of which a search has split it off. */
  readonly partOf?: StateVariable | undefined;
  /** The feature that declared it, or null. */
  readonly feature: string | null;
  /** Where it is declared. */
  readonly place: SourceLocation | null;
}

/** What is recorded in a variable that is no history: the number of a declared change, and what it was given. */
export interface ChangeEvent {
  readonly change: number;
  readonly given: unknown;
}

export class StateVariable {
  readonly name: string;
  readonly role: Role;
  readonly owners: readonly IdSet[];
  /** Position among the part kinds of the model. */
  readonly ordinal: number;
  /** Location of the first owner; the others follow in the order of their ids. */
  readonly firstSlot: number;
  readonly slotCount: number;
  readonly initial: (owners: readonly Id[]) => unknown;
  /** Fields that survive a crash. */
  readonly persistent: readonly string[];
  /** Whether all of it survives a crash, or nothing; null if fields or a function are given, or if it is not said. */
  readonly survives: boolean | null;
  /** What a restart makes of the value before the crash, if a function says that; else null. */
  readonly afterCrash: ((before: unknown) => unknown) | null;
  readonly synced: boolean;
  /** What was synced, where power can be lost. */
  disk: StateVariable | null = null;
  readonly network: NetworkKind | null;
  /** How a network holds messages; null for others. */
  readonly rules: NetworkRules | null;
  /** Of a network: what `m.ignore` declares about it, once the model is sealed; null if nothing. */
  ignoring: Ignoring<StateVariable> | null = null;
  /** Of a network: the budgets that its losses and duplicates spend. */
  readonly faultBudgets: StateVariable[] = [];
  readonly limit: number;
  /** Whether a budget counts on below 0, as it does where a log is checked. */
  isLifted = false;
  readonly fault: boolean;
  readonly feature: string | null;
  readonly place: SourceLocation | null;
  /** The variable of which a search has split it off (engine/split); null if it is declared. */
  readonly partOf: StateVariable | null;
  /** Whether its parts hold entries of a Set or Map that is split. They are stored as the links of a network are. */
  readonly isBucket: boolean;
  readonly #append: ((history: unknown, event: unknown) => unknown) | null;
  readonly #changes: {
    readonly make: (part: unknown, operand: unknown) => unknown;
    readonly place: SourceLocation | null;
  }[] = [];
  readonly #starts: (owners: readonly Id[]) => readonly unknown[];
  /** The members of each set of owners: the sets themselves are proxies, and slow to ask. */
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
    this.initial = options.initial;
    const { persistent } = options;
    this.persistent = typeof persistent === "object" ? persistent : [];
    this.afterCrash = typeof persistent === "function" ? persistent : null;
    this.synced = options.synced ?? false;
    // No field is nothing: it is said, too.
    this.survives =
      typeof persistent === "object"
        ? persistent.length === 0
          ? false
          : null
        : typeof persistent === "boolean"
          ? persistent
          : null;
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

  get slots(): number[] {
    return Array.from({ length: this.slotCount }, (_, offset) => this.firstSlot + offset);
  }

  /** Whether events are recorded in it: it is a history, or changes were declared that do not read it. */
  get takesEvents(): boolean {
    return this.#append !== null || this.#changes.length > 0;
  }

  /** What records events in it, and what that makes of it, for messages. */
  get eventNames(): { readonly change: string; readonly result: string } {
    const { name } = this;
    return this.role === "history"
      ? { change: `history ${name}`, result: `history ${name}: what append returns` }
      : { change: `change of ${name}`, result: `change of ${name}: what it returns` };
  }

  /** Declares a change that an action makes without reading the part; its number. */
  addChange(make: (part: unknown, operand: unknown) => unknown, place: SourceLocation | null): number {
    return this.#changes.push({ make, place }) - 1;
  }

  /**
   * Whether `undefined` may be a value of it: if it may start so. Elsewhere it comes of a function that forgets `return`,
   * and every comparison with it is false, so that properties hold.
   */
  get holdsUndefined(): boolean {
    this.#holdsUndefined ??= Array.from({ length: this.slotCount }).some((_, n) =>
      this.#starts(this.ownerIds(this.firstSlot + n)).includes(undefined),
    );
    return this.#holdsUndefined;
  }

  /** Where the function stands that an operation `record` calls. */
  placeOfRecorder(operand: unknown): SourceLocation | null {
    return this.#append === null ? this.#changes[(operand as ChangeEvent).change].place : this.place;
  }

  /** Whose members a printed state has it for: all that is for a receiver is told together. */
  get printedFor(): readonly IdSet[] {
    return this.role === "mailbox" ? this.owners.slice(1) : this.owners;
  }

  /** The location of the part that belongs to these owners (none for a global part). */
  locate(owners: readonly Id[]): number {
    let offset = 0;
    for (let at = 0; at < this.owners.length; at++) {
      const id = owners[at];
      const set = this.owners[at];
      const members = this.#members[at];
      if (id === undefined)
        throw new RuleError(`${this.name} has a value for each member of ${set.name}; say which one`);
      if (id === null || members[indexOfId(id)] !== id)
        throw new RuleError(`${this.name} is indexed by ${set.name}, not by ${describeId(id)}`);
      offset = offset * members.length + indexOfId(id);
    }
    return this.firstSlot + offset;
  }

  /** The owners of a location, as positions in their sets. */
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

  /** `server[n1]`, `net[n1->n2]`, `elections`; a mailbox of messages without a sender is `net[n2]`. */
  describe(slot: number): string {
    const all = this.ownerIds(slot).map(nameOfId);
    const names = this.role === "mailbox" && all[0] === all[1] ? all.slice(1) : all;
    return names.length === 0 ? this.name : `${this.name}[${names.join("->")}]`;
  }

  /** The part after an operation, or Disabled. Pure; never reads anything but the part. */
  apply(part: unknown, code: OperationCode, operand: unknown): unknown {
    switch (code) {
      case "assign":
        return operand;
      case "spend": {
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
    return left === 0 && !rules.memoizes ? mailbox.delete(message) : mailbox.set(message, left);
  }
  if (code === "sendOnce" && count !== undefined) return NOT_POSSIBLE;
  if (code === "sendIfNew" && count !== undefined) return mailbox;
  return mailbox.set(message, rules.sent(count ?? 0));
}

function applyToChannel(channel: Channel, code: OperationCode, message: unknown, rules: FifoRules): unknown {
  if (code === "remove") {
    // A delivery takes the head, which comes first; `discard` takes a message from wherever it is queued.
    const at = channel.findIndex((queued) => is(queued, message));
    return at === -1 ? NOT_POSSIBLE : channel.delete(at);
  }
  const isQueued = channel.includes(message);
  if (code === "sendOnce" && isQueued) return NOT_POSSIBLE;
  if (code === "sendIfNew" && isQueued) return channel;
  return rules.appends(isQueued) ? channel.push(message) : channel;
}

function describeId(id: unknown): string {
  try {
    return typeof id === "object" && id !== null && "set" in id
      ? `a member of ${String(id.set)}`
      : String(id);
  } catch {
    return "that";
  }
}

const ROLE_IN_WORDS: Readonly<Record<Role, string>> = {
  cell: "a cell: get, set, update",
  perNode: "a variable of each node: get, set, update with the node",
  history: "a history: record, and in properties get",
  budget: "a budget: spend, left",
  mailbox: "a network: send, sendOnce, discard, clear, mailbox",
  channel: "a FIFO network: send, sendOnce, discard, clear, channel",
};

/** Types are not checked when a spec runs; what no type allows would break what the engine relies on. */
export function expectRole(variable: StateVariable, roles: readonly Role[], method: string): void {
  if (!roles.includes(variable.role))
    throw new RuleError(`${method}() is not for ${variable.name}, which is ${ROLE_IN_WORDS[variable.role]}`);
}
