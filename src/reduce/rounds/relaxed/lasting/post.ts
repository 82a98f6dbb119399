/**
 * The lasting messages of a box. In the store, each is a *token* in the set of its sender: a local state that has only this
 * message, and an initial record. So the store compares and renames messages like records. All other code gets them apart.
 */

import { locateMessage } from "../../../../spec/state/messages.ts";
import type { StateVariable } from "../../../../spec/state/state-variable.ts";
import type { Addressed } from "../../../../spec/state/variables.ts";
import type { BoxSpace } from "../../../sets/box-space.ts";
import type { ComponentSlot } from "../../../sets/components.ts";
import type { Box } from "../../../sets/local-sets.ts";
import { ABSENT, IdMap, PairMap, Rows } from "../../../sets/tables.ts";
import { ascending } from "../../renumbering/numbers.ts";

const NO_MESSAGE = -1;

/** The id of the empty list of messages. */
export const NO_MAIL = 0;

export interface Unpacked {
  readonly records: Box;
  /** By component: the list of the messages whose tokens it holds. */
  readonly held: number[];
}

interface Address {
  readonly inbox: ComponentSlot;
  /** The sender's outbox; the inbox if the message has no other sender. */
  readonly holder: ComponentSlot;
}

/** A list of messages, divided in three ways. Each array has a list for each component. */
interface Sorted {
  readonly byHolder: readonly number[];
  readonly byReceiver: readonly number[];
  readonly withoutSender: number;
}

export class Post {
  /** A row has messages in ascending order. */
  readonly lists = new Rows();
  readonly #space: BoxSpace;
  readonly #network: StateVariable;
  readonly #start: Box;
  readonly #addresses = new Map<number, Address>();
  readonly #sorted: Sorted[] = [];
  readonly #unions = new PairMap();
  readonly #tokens = new IdMap();
  readonly #messagesOfLocals = new IdMap();
  readonly #packed = new PairMap();
  readonly #recordsOfSets = new IdMap();
  readonly #listsOfSets = new IdMap();

  constructor(space: BoxSpace, network: StateVariable, start: Int32Array) {
    this.#space = space;
    this.#network = network;
    this.#start = space.outboxes.boxOf(start);
    this.listOf([]);
  }

  listOf(messages: Iterable<number>): number {
    return this.lists.intern(ascending(messages));
  }

  union(one: number, other: number): number {
    if (one === other || other === NO_MAIL) return one;
    const known = one === NO_MAIL ? other : this.#unions.get(one, other);
    if (known !== ABSENT) return known;
    return this.#unions.set(one, other, this.listOf([...this.lists.list(one), ...this.lists.list(other)]));
  }

  addressOf(message: number): Address {
    return this.#addresses.getOrInsertComputed(message, () => {
      const { engine, sets } = this.#space;
      const slot = locateMessage(
        this.#network,
        engine.parts.message(this.#network.ordinal, message) as Addressed,
      );
      const inbox = sets.components.cellAt[slot];
      return { inbox, holder: sets.components.outboxAt[slot] ?? inbox };
    });
  }

  /** Returns the list of the messages to a node. */
  inboxOf(held: readonly number[], component: number): number {
    return held.reduce((all, list) => this.union(all, this.#sort(list).byReceiver[component]), NO_MAIL);
  }

  /** Returns the list of the messages that a node may have sent. It omits those in which the node names another sender. */
  sentBy(held: readonly number[], component: number): number {
    return held.reduce((all, list) => this.union(all, this.#sort(list).withoutSender), held[component]);
  }

  withSent(held: readonly number[], sent: number): number[] {
    const { byHolder } = this.#sort(sent);
    return held.map((list, component) => this.union(list, byHolder[component]));
  }

  packed({ records, held }: Unpacked): Box {
    return records.map((set, component) => this.#packedSet(set, held[component]));
  }

  unpacked(box: Box): Unpacked {
    const { sets } = this.#space;
    for (const set of box) {
      if (this.#recordsOfSets.get(set) !== ABSENT) continue;
      const members = sets.sets.list(set);
      const messages = members.map((local) => this.#messageOf(local));
      this.#recordsOfSets.set(set, sets.setOf(members.filter((_, at) => messages[at] === NO_MESSAGE)));
      this.#listsOfSets.set(set, this.listOf(messages.filter((message) => message !== NO_MESSAGE)));
    }
    return {
      records: box.map((set) => this.#recordsOfSets.get(set)),
      held: box.map((set) => this.#listsOfSets.get(set)),
    };
  }

  #packedSet(records: number, list: number): number {
    const known = list === NO_MAIL ? records : this.#packed.get(records, list);
    if (known !== ABSENT) return known;
    const { sets } = this.#space;
    const tokens = this.lists.list(list).map((message) => this.#tokenOf(message));
    const set = sets.setOf(sets.sets.list(records).concat(tokens));
    this.#recordsOfSets.set(set, records);
    this.#listsOfSets.set(set, list);
    return this.#packed.set(records, list, set);
  }

  #tokenOf(message: number): number {
    const known = this.#tokens.get(message);
    if (known !== ABSENT) return known;
    const { sets, changes, outboxes } = this.#space;
    const { component, position, slot } = this.addressOf(message).holder;
    const row = sets.locals.list(sets.firstOf(this.#start[component]));
    this.#space.trees.makeRoom();
    row[position] = changes.operate(outboxes.sending(slot, message), slot, row[position]);
    return this.#tokens.set(message, sets.locals.intern(row));
  }

  #messageOf(local: number): number {
    const known = this.#messagesOfLocals.get(local);
    if (known !== ABSENT) return known;
    const { sets, outboxes } = this.#space;
    const [message = NO_MESSAGE] = sets.components.cellsOf[sets.componentOf(local)]
      .filter(({ variable }) => variable === this.#network)
      .flatMap((cell) => outboxes.messagesIn(cell, sets.partIn(local, cell)));
    return this.#messagesOfLocals.set(local, message);
  }

  #sort(list: number): Sorted {
    const where = (isWanted: (address: Address) => boolean): number =>
      this.lists.intern(this.lists.list(list).filter((message) => isWanted(this.addressOf(message))));
    this.#sorted[list] ??= {
      byHolder: this.#start.map((_, component) => where(({ holder }) => holder.component === component)),
      byReceiver: this.#start.map((_, component) => where(({ inbox }) => inbox.component === component)),
      withoutSender: where(({ inbox, holder }) => inbox === holder),
    };
    return this.#sorted[list];
  }
}
