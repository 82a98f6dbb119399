/**
 * Removes messages from the network as soon as their receiver ignores them (Model.ignore).
 *
 * The spec's test is memoized in a decision tree, by the fields that it reads of the receiver's record. Removing
 * ignored messages is an operation on a link. The operation is keyed by the receiver's projection onto all fields that
 * any test has read, so it is computed once for all receivers that agree on those fields.
 *
 * Threads: a worker records a test's reads in shared memory before it uses the answer. So the projection in the key of
 * a memoized operation includes every field that the tests read to compute that operation.
 *
 * A network has one rule for each variable of the receiver that decides, and each rule drops messages by itself. The
 * rules of an `m.ignore` without a test get their answers from learner.ts.
 */

import { isMap } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import { receiverVariables } from "../../spec/model/declare-actions.ts";
import type { IgnoreDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Channel, Mailbox, StateVariable } from "../../spec/state/state-variable.ts";
import type { Basis } from "../basis.ts";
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

/** The `m.ignore` tests of one network that get the variable `by`. `rules` is empty if the test is learned. */
interface Tests {
  readonly network: StateVariable;
  readonly by: StateVariable;
  readonly rules: readonly IgnoreDefinition[];
}

/** The slot of a link, with its tests for one variable. `receiver` is the slot of the receiver's variable. */
export interface IgnoringLink extends Tests {
  readonly slot: number;
  readonly receiver: number;
}

/** The caches that all links with the same tests share. */
interface Cache {
  readonly root: number;
  /** Offset in `memory.tables` of the mask of all fields that the tests have read. */
  readonly readsAt: number;
  /** By the id of a receiver's value: 1 + the id of the operation that drops the messages which it ignores. */
  operations: Int32Array;
  /** The mask of read fields for which `operations` is valid. */
  stamp: number;
}

export interface FilteredLink extends IgnoringLink {
  /** The position in `IgnoredMessages.links`. */
  readonly ordinal: number;
  readonly isLearned: boolean;
  readonly cache: Cache;
}

/** Answers for the links whose test is learned, and observes the search. Messages and values are given by their ids. */
export interface LearnedTest {
  isIgnored(link: FilteredLink, message: number, value: number): boolean;
  noteDrop(link: FilteredLink, message: number, value: number): void;
  /** Called for each step of the search that writes the variable of a receiver. */
  noteChange(slot: number, before: number, after: number): void;
}

/** One evaluation of an `m.ignore` predicate, for one message and one receiver. */
export interface IgnoreEvaluation {
  /**
   * The message's link. The audit must compute the message's symmetry signatures for the slot of this link and no
   * other, because they are cached and the search reuses them.
   */
  readonly link: FilteredLink;
  readonly message: number;
  /** The id of the receiver's value. */
  readonly receiver: number;
  readonly isIgnored: boolean;
  /** The reads of the receiver's variable. They all name its first slot, even if another node is the receiver. */
  readonly reads: readonly Read[];
}

export class IgnoredMessages {
  readonly links: readonly FilteredLink[];
  /** By slot: the links in which a change of that slot can cause messages to be ignored. */
  readonly linksAt: readonly (readonly FilteredLink[])[];
  /** The audit's hook, called for each new evaluation of a predicate; see ActionEvaluations.onEvaluation. */
  onAsked: ((asked: IgnoreEvaluation) => readonly Read[]) | null = null;
  /** While this is null, the networks whose test is learned keep all their messages. */
  learned: LearnedTest | null = null;
  readonly #parts: PartStore;
  readonly #tree: DecisionTree;
  readonly #memory: SharedMemory;

  /** Each rule needs a word of `memory.tables` and a decision tree. */
  static ruleCount(model: Model): number {
    return allTests(model).length;
  }

  constructor({ model, parts, memory, tree }: Basis, firstRoot: number, tablesAt: number) {
    this.#parts = parts;
    this.#tree = tree;
    this.#memory = memory;
    const links: FilteredLink[] = [];
    const linksAt = Array.from({ length: model.slotCount }, (): FilteredLink[] => []);
    for (const [at, tests] of allTests(model).entries()) {
      const operations = new Int32Array(1024);
      const cache = { root: firstRoot + at, readsAt: tablesAt + at, operations, stamp: 0 };
      // Name the fields: a spread gives the links several V8 shapes, which slows the search.
      for (const { network, by, rules, slot, receiver } of linksOf(tests))
        links.push({
          network,
          by,
          rules,
          slot,
          receiver,
          ordinal: links.length,
          isLearned: rules.length === 0,
          cache,
        });
    }
    for (const link of links) for (const slot of [link.slot, link.receiver]) linksAt[slot].push(link);
    this.links = links;
    this.linksAt = linksAt;
  }

  get persisted(): NamedWords[] {
    const places = new Set(this.links.map(({ cache }) => cache.readsAt));
    if (places.size === 0) return [];
    return [{ name: "ignoring reads fields", at: Math.min(...places), length: places.size }];
  }

  /** Whether a slot is a link from which messages are dropped. */
  isReduced(slot: number): boolean {
    return this.linksAt[slot][0]?.slot === slot;
  }

  /** Returns the operation that removes a link's ignored messages. `receiver` is the id of the receiver's value. */
  operationFor(link: FilteredLink, receiver: number): number {
    const { cache } = link;
    const read = this.positionsAsked(link);
    if (cache.stamp !== read) {
      cache.operations.fill(0);
      cache.stamp = read;
    }
    const known = receiver < cache.operations.length ? cache.operations[receiver] : 0;
    return known !== 0 ? known - 1 : this.#operationOf(link, receiver);
  }

  #operationOf({ cache, by, network }: FilteredLink, receiver: number): number {
    cache.operations = withRoomFor(cache.operations, receiver);
    // Intern a projection even if all fields are read, because a plain part id could equal some projection's id.
    const projection = this.#parts.internProjection(by.ordinal, receiver, positionsIn(cache.stamp));
    const operation = this.#parts.internOperationWords(network.firstSlot, IGNORE, projection);
    cache.operations[receiver] = operation + 1;
    return operation;
  }

  /**
   * Returns the id of a link's content without its ignored messages. Call `operationFor` after this, not before: the
   * predicates evaluated here may read new fields, and the operation id depends on the fields read.
   */
  without(link: FilteredLink, part: number, receiver: number): number {
    if (part === EMPTY_LINK) return part;
    return this.#parts.filtered(link.network.ordinal, part, (message) => {
      const isIgnored = this.isIgnored(link, message, receiver);
      if (isIgnored && link.isLearned) this.learned!.noteDrop(link, message, receiver);
      return isIgnored;
    });
  }

  /** Removes all ignored messages from a state, in place. */
  settle(ids: Int32Array): void {
    for (const link of this.links) ids[link.slot] = this.without(link, ids[link.slot], ids[link.receiver]);
  }

  /** Returns the mask of the receiver's fields that `m.ignore` predicates have read; negative for the whole value. */
  positionsAsked({ isLearned, cache }: FilteredLink): number {
    return isLearned ? -1 : this.#memory.tables[cache.readsAt];
  }

  /** Whether the receiver ignores a message on a link. `receiver` is the id of the receiver's value. */
  isIgnored(link: FilteredLink, message: number, receiver: number): boolean {
    if (link.isLearned) return this.learned?.isIgnored(link, message, receiver) === true;
    const tree = this.#tree;
    let node = tree.next(link.cache.root, message);
    while (node !== 0) {
      const what = tree.at(node);
      if (what === 0) break;
      if (what < 0) return what === ANSWER.ignored;
      node = tree.next(node, this.#found(link, what, receiver));
    }
    return this.#ask(link, message, receiver);
  }

  /** Returns the id that the read `what` finds in the receiver. `what` is a field position + 2, or 1 for all fields. */
  #found({ by }: FilteredLink, what: number, receiver: number): number {
    const read = what & (BEYOND - 1);
    return read === 1 ? receiver : this.#parts.member(by.ordinal, receiver, read - 2);
  }

  #ask(link: FilteredLink, message: number, receiver: number): boolean {
    const parts = this.#parts;
    const { by, cache, network } = link;
    const recorder = new Recorder();
    const answer = this.askOther(link, message, receiver, recorder);
    const { reads } = recorder;
    const asked = { link, message, receiver, isIgnored: answer, reads };
    const beyond = this.onAsked?.(asked) ?? [];
    const whatOf = ({ field }: Read): number => parts.positionOf(by.ordinal, receiver, field) + 2;
    const path = [...reads.map(whatOf), ...beyond.map((read) => BEYOND + whatOf(read))];
    const seen = [...reads, ...beyond].reduce((mask, read) => mask | fieldBit(whatOf(read) - 2), 0);
    Atomics.or(this.#memory.tables, cache.readsAt, seen);
    const root = this.#tree.grow(cache.root, message);
    const found = (what: number): number => this.#found(link, what, receiver);
    if (this.#tree.memoizeAnswer(root, path, found, answer ? ANSWER.ignored : ANSWER.kept)) return answer;
    throw new RuleError(
      `m.ignore(${network.name}) returned different results for the same receiver and message; the function passed to m.ignore() must depend only on these two arguments`,
    );
  }

  /** Evaluates the `m.ignore` predicate for the audit, on collections that were filled in reverse order. */
  askAgain({ by, network, rules }: FilteredLink, message: number, receiver: number): boolean {
    const given = this.#parts.messageReversed(network.ordinal, message);
    return ignores(rules, given, by.firstSlot, () => this.#parts.valueReversed(by.ordinal, receiver));
  }

  /** Evaluates the `m.ignore` predicate without memoization, and records its reads in `recorder`. */
  askOther(
    { by, network, rules }: FilteredLink,
    message: number,
    receiver: number,
    recorder: Recorder,
  ): boolean {
    const parts = this.#parts;
    const ids = new Int32Array(parts.kindAt.length);
    ids[by.firstSlot] = receiver;
    const given = parts.message(network.ordinal, message);
    return ignores(rules, given, by.firstSlot, parts.observed(ids), recorder);
  }
}

function writtenTests({ ignores }: Model): Tests[] {
  return ignores.flatMap((rule) => {
    const { network, by } = rule;
    const rules = ignores.filter((other) => other.network === network && other.by === by);
    return rules[0] === rule ? [{ network, by, rules }] : [];
  });
}

function allTests(model: Model): Tests[] {
  const learned = [...model.learnedNetworks].flatMap((network) =>
    receiverVariables(model, network).map((by) => ({ network, by, rules: [] })),
  );
  return [...writtenTests(model), ...learned];
}

function linksOf(tests: Tests): IgnoringLink[] {
  const { network, by } = tests;
  return network.slots.map((slot) => ({
    ...tests,
    slot,
    receiver: by.firstSlot + network.ownersAt(slot)[1],
  }));
}

/** Returns the links with written tests. A learned test exists only in the search, so all other code keeps messages. */
export function ignoringLinks(model: Model): IgnoringLink[] {
  return writtenTests(model).flatMap(linksOf);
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
