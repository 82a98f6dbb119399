/** The links of a model, as the search with few delays sees them. A parcel is one message on one link, as one integer. */
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Move } from "../system.ts";

export type Parcel = number;

/** The message of a parcel on a FIFO link. It stands for the message that is first at the time of the delivery. */
const HEAD = -1;

export class Links {
  readonly slots: readonly number[];
  readonly localMoves: readonly Move[];
  readonly #system: ModelSystem;
  readonly #slotCount: number;
  /** By slot. */
  readonly #isFifo: readonly boolean[];
  readonly #receivers: readonly number[];

  constructor(system: ModelSystem) {
    const { model, transitions } = system.engine;
    const slotOf = ({ ordinal }: Move): number => transitions.instances[ordinal].slot;
    this.#system = system;
    this.#slotCount = model.slotCount;
    this.slots = model.variables.flatMap(({ network, slots }) => (network === null ? [] : slots));
    this.localMoves = system.moves.filter((move) => slotOf(move) < 0);
    this.#isFifo = model.variables.flatMap(({ role, slots }) => slots.map(() => role === "channel"));
    this.#receivers = this.#isFifo.map(
      (_, slot) => system.moves.find((move) => slotOf(move) === slot)?.to ?? -1,
    );
  }

  parcelOf(link: number, message: number): Parcel {
    return link + (this.#isFifo[link] ? 0 : (message + 1) * this.#slotCount);
  }

  linkOf(parcel: Parcel): number {
    return parcel % this.#slotCount;
  }

  isFifo(parcel: Parcel): boolean {
    return parcel < this.#slotCount;
  }

  /** Returns an index into the nodes of the system; -1 if no action receives from the link. */
  receiverOf(parcel: Parcel): number {
    return this.#receivers[parcel % this.#slotCount];
  }

  /** Returns -1 for an empty FIFO link. */
  messageOf(parcel: Parcel, state: Ids): number {
    const { parts } = this.#system.engine;
    const message = Math.floor(parcel / this.#slotCount) - 1;
    return message === HEAD ? parts.head(parts.kindAt[parcel], state[parcel]) - 1 : message;
  }

  /** A later step may have removed a message, for example by a disconnect or by `m.ignore`. */
  isInFlight(parcel: Parcel, state: Ids): boolean {
    const { parts } = this.#system.engine;
    const link = this.linkOf(parcel);
    if (state[link] === EMPTY_LINK || this.isFifo(parcel)) return state[link] !== EMPTY_LINK;
    return parts.messagesIn(parts.kindAt[link], state[link], false).includes(this.messageOf(parcel, state));
  }

  handlersOf(parcel: Parcel, message: number): readonly Move[] {
    return this.#system.handlersOf(this.linkOf(parcel), message);
  }

  /** Returns the parcels in flight, in an order that depends only on the content of the state. */
  parcelsIn(state: Ids): Parcel[] {
    const system = this.#system;
    const { parts } = system.engine;
    const parcels: Parcel[] = [];
    for (const link of this.slots) {
      if (state[link] === EMPTY_LINK) continue;
      const messages = parts.messagesIn(parts.kindAt[link], state[link], false);
      if (messages.length > 1) messages.sort((a, b) => system.contentOf(link, a) - system.contentOf(link, b));
      for (const message of messages) parcels.push(this.parcelOf(link, message));
    }
    return parcels;
  }
}
