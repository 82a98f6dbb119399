/**
 * Removes messages from the network as soon as their receiver ignores them (Model.ignore).
 *
 * The spec's test is memoized in a decision tree, by the fields that it reads of the receiver's record. Removing
 * ignored messages is an operation on a link. The operation is keyed by the receiver's projection onto all fields that
 * any test has read, so it is computed once for all receivers that agree on those fields.
 *
 * Threads: a worker records a test's reads in shared memory before it uses the answer. So the projection in the key of
 * a memoized operation includes every field that the tests read to compute that operation.
 */
import { isMap } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { IgnoreDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Channel, Mailbox, StateVariable } from "../../spec/state/state-variable.ts";
import { BEYOND, type DecisionTree } from "../evaluation/decision-tree.ts";
import { ignores } from "../evaluation/evaluate-spec.ts";
import { type PartAt, type Read, Recorder } from "../evaluation/observe.ts";
import { IGNORE } from "../parts/operations.ts";
import type { PartStore } from "../parts/part-store.ts";
import { EMPTY_LINK } from "../parts/part-values.ts";
import { fieldBit, positionsIn } from "../parts/projection.ts";
import { withRoomFor } from "../parts/words.ts";
import type { SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";

const ANSWER = { ignored: -1, kept: -2 } as const;

/** The `m.ignore` declarations of one network. `by` is the per-node variable that holds a receiver's state. */
interface Rule {
  readonly network: StateVariable;
  readonly by: StateVariable;
  readonly definitions: readonly IgnoreDefinition[];
  readonly root: number;
  /** Offset in `memory.tables` of the mask of all fields that the tests have read. */
  readonly readsAt: number;
  /** By the id of a receiver's value: 1 + the id of the operation that drops the messages which it ignores. */
  operations: Int32Array;
  /** The mask of read fields for which `operations` is valid. */
  stamp: number;
}

/** One evaluation of an `m.ignore` predicate, for one message and one receiver. */
export interface Asked {
  /**
   * The slot of the message's link. The audit must compute the message's symmetry signatures for this slot and no
   * other, because they are cached and the search reuses them.
   */
  readonly link: number;
  readonly message: number;
  /** The id of the receiver's value. */
  readonly receiver: number;
  readonly isIgnored: boolean;
  /** The reads of the receiver's variable. They all name its first slot, even if another node is the receiver. */
  readonly reads: readonly Read[];
}

export class IgnoredMessages {
  /** By slot of a link: the slot of its receiver's variable; -1 if `m.ignore` does not apply to the link. */
  readonly receiverAt: Int32Array;
  /** By slot: the links in which a change of that slot can cause messages to be ignored. */
  readonly linksAt: readonly (readonly number[])[];
  /** The audit's hook, called for each new evaluation of a predicate; see ActionEvaluations.onEvaluation. */
  onAsked: ((asked: Asked) => readonly Read[]) | null = null;
  readonly #parts: PartStore;
  readonly #tree: DecisionTree;
  readonly #memory: SharedMemory;
  readonly #ruleAt: (Rule | undefined)[] = [];

  /** Returns the number of networks with `m.ignore`. Each needs a word of `memory.tables` and a decision tree. */
  static ruleCount(model: Model): number {
    return new Set(model.ignores.map(({ network }) => network)).size;
  }

  constructor(
    model: Model,
    parts: PartStore,
    trees: { readonly tree: DecisionTree; readonly firstRoot: number },
    memory: SharedMemory,
    tablesAt: number,
  ) {
    this.#parts = parts;
    this.#tree = trees.tree;
    this.#memory = memory;
    this.receiverAt = new Int32Array(model.slotCount).fill(-1);
    const linksAt = Array.from({ length: model.slotCount }, (): number[] => []);
    this.linksAt = linksAt;
    const byNetwork = new Map<StateVariable, Rule>();
    for (const { slot, network, receiver, rules } of ignoringLinks(model)) {
      let rule = byNetwork.get(network);
      if (rule === undefined) {
        const ordinal = byNetwork.size;
        rule = {
          network,
          by: rules[0].by,
          definitions: rules,
          root: trees.firstRoot + ordinal,
          readsAt: tablesAt + ordinal,
          operations: new Int32Array(1024),
          stamp: 0,
        };
        byNetwork.set(network, rule);
      }
      this.receiverAt[slot] = receiver;
      this.#ruleAt[slot] = rule;
      linksAt[slot].push(slot);
      linksAt[receiver].push(slot);
    }
  }

  get persisted(): NamedWords[] {
    const places = new Set(this.#ruleAt.flatMap((rule) => (rule === undefined ? [] : [rule.readsAt])));
    if (places.size === 0) return [];
    return [{ name: "ignoring reads fields", at: Math.min(...places), length: places.size }];
  }

  /** Returns the operation that removes a link's ignored messages. `receiver` is the id of the receiver's value. */
  operationFor(link: number, receiver: number): number {
    const rule = this.#ruleAt[link]!;
    const read = this.#memory.tables[rule.readsAt];
    if (rule.stamp !== read) {
      rule.operations.fill(0);
      rule.stamp = read;
    }
    const known = receiver < rule.operations.length ? rule.operations[receiver] : 0;
    return known !== 0 ? known - 1 : this.#operationOf(rule, receiver);
  }

  #operationOf(rule: Rule, receiver: number): number {
    rule.operations = withRoomFor(rule.operations, receiver);
    const { stamp, by, network } = rule;
    // Intern a projection even if all fields are read, because a plain part id could equal some projection's id.
    const projection = this.#parts.internProjection(by.ordinal, receiver, positionsIn(stamp));
    const operation = this.#parts.internOperationWords(network.firstSlot, IGNORE, projection);
    rule.operations[receiver] = operation + 1;
    return operation;
  }

  /**
   * Returns the id of a link's content without its ignored messages. Call `operationFor` after this, not before: the
   * predicates evaluated here may read new fields, and the operation id depends on the fields read.
   */
  without(link: number, part: number, receiver: number): number {
    if (part === EMPTY_LINK) return part;
    const rule = this.#ruleAt[link]!;
    return this.#parts.filtered(rule.network.ordinal, part, (message) =>
      this.isIgnored(link, message, receiver),
    );
  }

  /** Removes all ignored messages from a state, in place. */
  settle(ids: Int32Array): void {
    for (let link = 0; link < ids.length; link++)
      if (this.receiverAt[link] >= 0) ids[link] = this.without(link, ids[link], ids[this.receiverAt[link]]);
  }

  /** Returns the mask of the receiver's fields that `m.ignore` predicates have read; negative for the whole value. */
  positionsAsked(link: number): number {
    return this.#memory.tables[this.#ruleAt[link]!.readsAt];
  }

  /** Whether the receiver ignores a message on a link. `receiver` is the id of the receiver's value. */
  isIgnored(link: number, message: number, receiver: number): boolean {
    const rule = this.#ruleAt[link]!;
    const tree = this.#tree;
    let node = tree.next(rule.root, message);
    while (node !== 0) {
      const what = tree.at(node);
      if (what === 0) break;
      if (what < 0) return what === ANSWER.ignored;
      node = tree.next(node, this.#found(rule, what, receiver));
    }
    return this.#ask(link, message, receiver);
  }

  /** Returns the id that the read `what` finds in the receiver. `what` is a field position + 2, or 1 for all fields. */
  #found({ by }: Rule, what: number, receiver: number): number {
    const read = what & (BEYOND - 1);
    return read === 1 ? receiver : this.#parts.member(by.ordinal, receiver, read - 2);
  }

  #ask(link: number, message: number, receiver: number): boolean {
    const rule = this.#ruleAt[link]!;
    const parts = this.#parts;
    const { by } = rule;
    const recorder = new Recorder();
    const answer = this.askOther(link, message, receiver, recorder);
    const { reads } = recorder;
    const asked = { link, message, receiver, isIgnored: answer, reads };
    const beyond = this.onAsked?.(asked) ?? [];
    const whatOf = ({ field }: Read): number => parts.positionOf(by.ordinal, receiver, field) + 2;
    const path = [...reads.map(whatOf), ...beyond.map((read) => BEYOND + whatOf(read))];
    const seen = [...reads, ...beyond].reduce((mask, read) => mask | fieldBit(whatOf(read) - 2), 0);
    Atomics.or(this.#memory.tables, rule.readsAt, seen);
    const root = this.#tree.grow(rule.root, message);
    const found = (what: number): number => this.#found(rule, what, receiver);
    if (this.#tree.memoizeAnswer(root, path, found, answer ? ANSWER.ignored : ANSWER.kept)) return answer;
    throw new RuleError(
      `m.ignore(${rule.network.name}) returned different results for the same receiver and message; the function passed to m.ignore() must depend only on these two arguments`,
    );
  }

  /** Evaluates the `m.ignore` predicate for the audit, on collections that were filled in reverse order. */
  askAgain(link: number, message: number, receiver: number): boolean {
    const { by, network, definitions } = this.#ruleAt[link]!;
    const given = this.#parts.messageReversed(network.ordinal, message);
    return ignores(definitions, given, by.firstSlot, () => this.#parts.valueReversed(by.ordinal, receiver));
  }

  /** Evaluates the `m.ignore` predicate without memoization, and records its reads in `recorder`. */
  askOther(link: number, message: number, receiver: number, recorder: Recorder): boolean {
    const { by, network, definitions } = this.#ruleAt[link]!;
    const parts = this.#parts;
    const ids = new Int32Array(parts.kindAt.length);
    ids[by.firstSlot] = receiver;
    const given = parts.message(network.ordinal, message);
    return ignores(definitions, given, by.firstSlot, parts.observed(ids), recorder);
  }
}

export interface IgnoringLink {
  readonly slot: number;
  readonly network: StateVariable;
  /** The slot of the receiver's variable. */
  readonly receiver: number;
  readonly rules: readonly IgnoreDefinition[];
}

export function ignoringLinks(model: Model): IgnoringLink[] {
  return [...new Set(model.ignores.map(({ network }) => network))].flatMap((network) => {
    const rules = model.ignores.filter((definition) => definition.network === network);
    return Array.from({ length: network.slotCount }, (_, at) => {
      const slot = network.firstSlot + at;
      const receiver = rules[0].by.firstSlot + network.ownersAt(slot)[1];
      return { slot, network, receiver, rules };
    });
  });
}

/** `messages`: the ignored messages of a link, once for each copy. `left`: the link without them. */
export interface Dropped {
  readonly messages: readonly unknown[];
  readonly left: Mailbox | Channel;
}

/** Returns the ignored messages on a link of a state that is given as values; null if there are none. */
export function droppedFrom({ slot, receiver, rules }: IgnoringLink, partAt: PartAt): Dropped | null {
  const link = partAt(slot) as Mailbox | Channel;
  const isIgnored = (message: unknown): boolean => ignores(rules, message, receiver, partAt);
  if (isMap(link)) {
    const gone = link.filter((_, message) => isIgnored(message));
    const messages = [...gone].flatMap(([message, copies]) => Array.from({ length: copies }, () => message));
    return gone.isEmpty() ? null : { messages, left: link.removeAll(gone.keys()) };
  }
  const queue = link as Channel;
  const messages = [...queue.filter(isIgnored)];
  return messages.length === 0 ? null : { messages, left: queue.filterNot(isIgnored) };
}
