/**
 * Converts between boxes and states, and moves messages from outboxes to inboxes. Such a move changes the form of a box,
 * but no state. Code that reads or receives from a link first moves what it needs, and then looks only at the inbox.
 */
import type { Engine } from "../../engine/engine.ts";
import { CODES } from "../../engine/parts/operations.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { LocalWrites } from "./changes.ts";
import { CENTRE, type ComponentSlot } from "./components.ts";
import { type Box, type LocalFunction, type LocalSets, NONE } from "./local-sets.ts";
import { ABSENT, IdMap, PairMap, Rows } from "./tables.ts";

const SEND = CODES.indexOf("send");
const REMOVE = CODES.indexOf("remove");

/** A message that some outbox has held, with its mappings. */
export interface OutboxMessage {
  readonly id: number;
  readonly slot: number;
  readonly message: number;
  /** For the sender: removes the message, if the outbox has it and, on a FIFO link, begins with it. */
  readonly take: LocalFunction;
  /** For the sender: removes all copies. */
  readonly drop: LocalFunction;
  /** For the receiver: adds the message to the inbox, if it can be delivered next and is not ignored. */
  readonly put: LocalFunction;
  /** For the receiver: keeps the local states that do not ignore the message. */
  readonly heeding: LocalFunction;
  /** For the receiver on a FIFO link: keeps the local states that ignore the message and have an empty inbox. */
  readonly passing: LocalFunction | null;
}

export class Outboxes {
  readonly #engine: Engine;
  readonly #sets: LocalSets;
  readonly #changes: LocalWrites;
  readonly #pending: OutboxMessage[] = [];
  readonly #pendingIds = new PairMap();
  /** Lists of ids of `#pending`, and the list of each local state and each set. */
  readonly #lists = new Rows();
  readonly #listOfLocal = new IdMap();
  readonly #listOfSet = new IdMap();
  /** By slot and content of its outbox: the index of two mappings, which empty the outbox and fill the inbox. */
  readonly #moveIds = new PairMap();
  readonly #moves: (readonly [LocalFunction, LocalFunction])[] = [];

  constructor(engine: Engine, sets: LocalSets, changes: LocalWrites) {
    this.#engine = engine;
    this.#sets = sets;
    this.#changes = changes;
  }

  /** Returns the box that has only this state. */
  boxOf(state: Int32Array): Box {
    const sets = this.#sets;
    return sets.components.cellsOf.map((cells, component) => {
      const row = cells.map(({ slot, isOutbox }) => (isOutbox ? EMPTY_LINK : state[slot]));
      return sets.singleton(sets.locals.intern([component, ...row]));
    });
  }

  /** Returns the state that consists of the first member of each set. */
  stateOf(box: Box): Int32Array {
    const sets = this.#sets;
    const { cellAt, outboxAt } = sets.components;
    const { ignored } = this.#engine;
    const locals = box.map((set) => sets.firstOf(set));
    const state = new Int32Array(cellAt.length);
    for (const cell of cellAt) state[cell.slot] = sets.partIn(locals[cell.component], cell);
    for (const outbox of outboxAt) {
      const held = outbox === null ? EMPTY_LINK : sets.partIn(locals[outbox.component], outbox);
      if (outbox === null || held === EMPTY_LINK) continue;
      const { slot } = outbox;
      for (const message of this.messagesIn(outbox, held))
        state[slot] = this.#changes.operate(this.sending(slot, message), slot, state[slot]);
      for (const link of ignored.linksAt[slot])
        state[slot] = ignored.without(link, state[slot], state[link.receiver]);
    }
    return state;
  }

  /** Returns the operation that sends a message. */
  sending(slot: number, message: number): number {
    return this.#engine.parts.internOperationWords(slot, SEND, message);
  }

  /** Returns the state with a message on a link that was empty. The audit needs that to name an asymmetric handler. */
  withMessage(state: Int32Array, slot: number, message: number): Int32Array {
    if (message < 0 || state[slot] !== EMPTY_LINK) return state;
    return state.with(slot, this.#changes.operate(this.sending(slot, message), slot, EMPTY_LINK));
  }

  /** Empties an outbox into its inbox. Calls `visit` for each content of the outbox, and restores the box afterwards. */
  flush(box: Box, outbox: ComponentSlot, visit: () => void): void {
    const sets = this.#sets;
    const receiver = sets.components.cellAt[outbox.slot].component;
    const senders = box[outbox.component];
    const receivers = box[receiver];
    const cases = sets.split(senders, sets.view(outbox, -1));
    for (let at = 0; at < sets.splits.lengthOf(cases); at += 2) {
      const held = sets.splits.at(cases, at);
      box[outbox.component] = sets.splits.at(cases, at + 1);
      box[receiver] = receivers;
      if (held !== EMPTY_LINK) {
        const [empty, fill] = this.#moveOf(outbox, held);
        box[outbox.component] = sets.image(box[outbox.component], empty);
        box[receiver] = sets.image(receivers, fill);
      }
      visit();
    }
    box[outbox.component] = senders;
    box[receiver] = receivers;
  }

  /**
   * Calls `visit` for each message in an outbox that can be delivered next. The box then has the states in which that is
   * so, and the message is in the inbox. The box is restored afterwards.
   */
  forEachNext(box: Box, visit: (pending: OutboxMessage) => void): void {
    for (let sender = CENTRE + 1; sender < box.length; sender++)
      for (const id of this.#lists.list(this.#listOf(box[sender])))
        this.#bring(box, this.#pending[id], visit);
  }

  #bring(box: Box, pending: OutboxMessage, visit: (pending: OutboxMessage) => void): void {
    const sets = this.#sets;
    const { take, put, passing, slot } = pending;
    const senders = box[take.component];
    const receivers = box[put.component];
    box[take.component] = sets.image(senders, take);
    if (box[take.component] !== NONE) {
      box[put.component] = sets.image(receivers, put);
      if (box[put.component] !== NONE) visit(pending);
      // An ignored message is not on the link, so the one behind it comes next.
      box[put.component] = passing === null ? NONE : sets.image(receivers, passing);
      if (box[put.component] !== NONE)
        for (const id of this.#lists.list(this.#listOf(box[take.component])))
          if (this.#pending[id].slot === slot) this.#bring(box, this.#pending[id], visit);
    }
    box[take.component] = senders;
    box[put.component] = receivers;
  }

  /** Returns the set of a sender without the messages that every member of their receiver's set ignores. */
  withoutIgnored(senders: number, box: Box): number {
    const sets = this.#sets;
    const list = this.#listOf(senders);
    let set = senders;
    for (let at = 0; at < this.#lists.lengthOf(list); at++) {
      const { heeding, drop } = this.#pending[this.#lists.at(list, at)];
      if (sets.image(box[heeding.component], heeding) === NONE) set = sets.image(set, drop);
    }
    return set;
  }

  /** Returns the row of `#lists` that has all messages in the outboxes of a set. */
  #listOf(set: number): number {
    const known = this.#listOfSet.get(set);
    if (known !== ABSENT) return known;
    const lists = new Set<number>();
    for (const local of this.#sets.sets.list(set)) lists.add(this.#listIn(local));
    const ids = new Set<number>();
    for (const list of lists) for (const id of this.#lists.list(list)) ids.add(id);
    return this.#listOfSet.set(set, this.#lists.intern([...ids].sort((a, b) => a - b)));
  }

  #listIn(local: number): number {
    const known = this.#listOfLocal.get(local);
    if (known !== ABSENT) return known;
    const sets = this.#sets;
    const ids: number[] = [];
    for (const cell of sets.components.cellsOf[sets.componentOf(local)])
      if (cell.isOutbox && sets.partIn(local, cell) !== EMPTY_LINK)
        for (const message of this.messagesIn(cell, sets.partIn(local, cell)))
          ids.push(this.#pendingId(cell, message));
    return this.#listOfLocal.set(local, this.#lists.intern(ids));
  }

  #pendingId(outbox: ComponentSlot, message: number): number {
    const known = this.#pendingIds.get(outbox.slot, message);
    if (known !== ABSENT) return known;
    const id = this.#pendingIds.set(outbox.slot, message, this.#pending.length);
    const { slot } = outbox;
    const mappings = { ...this.#senderMappings(outbox, message), ...this.#receiverMappings(slot, message) };
    this.#pending.push({ id, slot, message, ...mappings });
    return id;
  }

  #senderMappings(outbox: ComponentSlot, message: number): Pick<OutboxMessage, "take" | "drop"> {
    const sets = this.#sets;
    const { parts } = this.#engine;
    const { component, slot, variable } = outbox;
    const remove = this.#changes.of(
      [{ cell: outbox, code: parts.internOperationWords(slot, REMOVE, message) }],
      null,
    );
    const isFirst = (local: number): boolean =>
      parts.head(variable.ordinal, sets.partIn(local, outbox)) === message + 1;
    const dropped = (local: number): number => {
      const fewer = remove.apply(local);
      return fewer === NONE ? local : dropped(fewer);
    };
    const isFifo = variable.role === "channel";
    return {
      take: isFifo
        ? sets.mapping(component, (local) => (isFirst(local) ? remove.apply(local) : NONE))
        : remove,
      drop: sets.mapping(component, dropped),
    };
  }

  #receiverMappings(slot: number, message: number): Pick<OutboxMessage, "put" | "heeding" | "passing"> {
    const sets = this.#sets;
    const { ignored } = this.#engine;
    const { cellAt } = sets.components;
    const inbox = cellAt[slot];
    const isFifo = inbox.variable.role === "channel";
    const send = this.#changes.of([{ cell: inbox, code: this.sending(slot, message) }], null);
    const ignores = (local: number): boolean =>
      ignored.linksAt[slot].some((link) =>
        ignored.isIgnored(link, message, sets.partIn(local, cellAt[link.receiver])),
      );
    const isNext = (local: number): boolean => !isFifo || sets.partIn(local, inbox) === EMPTY_LINK;
    const mapping = (apply: LocalFunction["apply"]): LocalFunction => sets.mapping(inbox.component, apply);
    return {
      put: mapping((local) => (isNext(local) && !ignores(local) ? send.apply(local) : NONE)),
      heeding: mapping((local) => (ignores(local) ? NONE : local)),
      passing: isFifo ? mapping((local) => (isNext(local) && ignores(local) ? local : NONE)) : null,
    };
  }

  #moveOf(outbox: ComponentSlot, held: number): readonly [LocalFunction, LocalFunction] {
    const { slot } = outbox;
    const known = this.#moveIds.get(slot, held);
    if (known !== ABSENT) return this.#moves[known];
    const cell = this.#sets.components.cellAt[slot];
    const sends = this.messagesIn(outbox, held).map((message) => ({
      cell,
      code: this.sending(slot, message),
    }));
    const empty = this.#changes.of([{ cell: outbox, code: -1 - EMPTY_LINK }], null);
    const index = this.#moveIds.set(slot, held, this.#moves.length);
    this.#moves.push([empty, this.#changes.of(sends, null)]);
    return this.#moves[index];
  }

  /** Returns the messages of a link in their order, once for each copy. */
  messagesIn({ variable }: ComponentSlot, part: number): number[] {
    const { parts } = this.#engine;
    const words = parts.content(parts.kinds[variable.ordinal], part);
    if (variable.role === "channel") return words;
    const messages: number[] = [];
    for (let at = 0; at < words.length; at += 2)
      for (let copies = words[at + 1]; copies > 0; copies--) messages.push(words[at]);
    return messages;
  }
}
