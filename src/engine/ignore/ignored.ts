/**
 * Takes messages out of the network as soon as their receiver ignores them (Model.ignore).
 *
 * Whether a message is ignored is a question to the spec. Like a property, it is observed by the fields that it reads
 * of the receiver's record, and remembered in a decision tree. Removing ignored messages from a link is an operation on
 * the link. It is remembered under the fields that any such question has ever read, so it is computed once for all
 * receivers that agree on them.
 *
 * Threads: a worker notes in shared memory what a question read before it uses the answer. An operation is remembered
 * only for receivers that are known by all fields that were read for it.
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

/** How a path of the decision tree ends. */
const ANSWER = { ignored: -1, kept: -2 } as const;

/** The claims of the spec about one network. `by`: the variable of the receivers that decides. */
interface Rule {
  readonly network: StateVariable;
  readonly by: StateVariable;
  readonly definitions: readonly IgnoreDefinition[];
  readonly root: number;
  /** The word of the shared tables that has the positions of all fields ever read, as bits. */
  readonly readsAt: number;
  /** By part of the receiver: the operation on its links, plus 1. Valid while the fields read are those in `stamp`. */
  operations: Int32Array;
  stamp: number;
}

/** A question whether a message is ignored, with its answer. */
export interface Asked {
  /** The message's own link. The audit signs the message for this link, and the search uses the same signatures. */
  readonly link: number;
  readonly message: number;
  /** The part of the receiver's variable. */
  readonly receiver: number;
  readonly isIgnored: boolean;
  /** Reads are noted at the first location of the variable, whichever node it was. */
  readonly reads: readonly Read[];
}

export class IgnoredMessages {
  /** By location of a link: the location of its receiver's variable; -1 if nothing is ignored there. */
  readonly receiverAt: Int32Array;
  /** By location: the links that may hold ignored messages after the part there has changed. */
  readonly linksAt: readonly (readonly number[])[];
  /** Called with every answer of the spec, for the audit; see Transitions.onRun. */
  onAsked: ((asked: Asked) => readonly Read[]) | null = null;
  readonly #parts: PartStore;
  readonly #tree: DecisionTree;
  readonly #memory: SharedMemory;
  readonly #ruleAt: (Rule | undefined)[] = [];

  /** Number of networks with claims: each needs a word of the shared tables, and a tree. */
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

  /** Words that a process needs to resume the search, one for each network. */
  get persisted(): NamedWords[] {
    const places = new Set(this.#ruleAt.flatMap((rule) => (rule === undefined ? [] : [rule.readsAt])));
    if (places.size === 0) return [];
    return [{ name: "ignoring reads fields", at: Math.min(...places), length: places.size }];
  }

  /**
   * Returns the operation that removes from a link what its receiver ignores. `receiver`: the part of the receiver's
   * variable.
   */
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
    // This is always the number of a view: the id of a part could equal that of another receiver's view.
    const projection = this.#parts.internProjection(by.ordinal, receiver, positionsIn(stamp));
    const operation = this.#parts.internOperationWords(network.firstSlot, IGNORE, projection);
    rule.operations[receiver] = operation + 1;
    return operation;
  }

  /**
   * Returns a link without the messages that its receiver ignores. Call `operationFor` only after this: the questions
   * asked here may read more fields, and so change the operation under which the result is remembered.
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

  /** Positions of the receiver's fields that were ever read, as bits; below 0 if the whole part was. */
  positionsAsked(link: number): number {
    return this.#memory.tables[this.#ruleAt[link]!.readsAt];
  }

  /** Whether a message on a link is ignored by its receiver, whose variable has this part. */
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

  /** Returns the id of what a node reads. A node holds the position of a field plus 2, or 1 for the whole part. */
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
      `ignore(${rule.network.name}) answers differently for the same receiver and message; it must depend on them alone`,
    );
  }

  /** Asks the question again, on values that were built in another order, for the audit. */
  askAgain(link: number, message: number, receiver: number): boolean {
    const { by, network, definitions } = this.#ruleAt[link]!;
    const given = this.#parts.messageReversed(network.ordinal, message);
    return ignores(definitions, given, by.firstSlot, () => this.#parts.valueReversed(by.ordinal, receiver));
  }

  /** Asks about another message and receiver, for the audit, and notes the reads in `recorder`. */
  askOther(link: number, message: number, receiver: number, recorder: Recorder): boolean {
    const { by, network, definitions } = this.#ruleAt[link]!;
    const parts = this.#parts;
    const ids = new Int32Array(parts.kindAt.length);
    ids[by.firstSlot] = receiver;
    const given = parts.message(network.ordinal, message);
    return ignores(definitions, given, by.firstSlot, parts.observed(ids), recorder);
  }
}

/** A link whose messages may be ignored. */
export interface IgnoringLink {
  readonly slot: number;
  readonly network: StateVariable;
  /** Location of the receiver's variable. */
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

/**
 * Messages that leave a link because its receiver ignores them, each as many times as the link held it, and the
 * messages that stay.
 */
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
