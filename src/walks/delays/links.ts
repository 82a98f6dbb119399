/** The links of a model, as the search with few delays sees them. An envelope is one message on one link, as one integer. */
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { ActionInstance } from "../system.ts";
import { freeInstancesOf } from "./free-steps.ts";

export type Envelope = number;

/** The message of an envelope on a FIFO link. It stands for the message that is first at the time of the delivery. */
const HEAD = -1;

export class Links {
  readonly slots: readonly number[];
  readonly localInstances: readonly ActionInstance[];
  /** By node; see free-steps.ts. */
  readonly freeInstances: readonly (readonly ActionInstance[])[];
  readonly #system: ModelSystem;
  readonly #slotCount: number;
  /** By slot. */
  readonly #isFifo: readonly boolean[];
  readonly #receivers: readonly number[];

  constructor(system: ModelSystem) {
    const { model, transitions } = system.engine;
    const slotOf = ({ ordinal }: ActionInstance): number => transitions.instances[ordinal].slot;
    this.#system = system;
    this.#slotCount = model.slotCount;
    this.slots = model.variables.flatMap(({ network, slots }) => (network === null ? [] : slots));
    this.localInstances = system.instances.filter((instance) => slotOf(instance) < 0);
    this.freeInstances = freeInstancesOf(this.localInstances, system.nodes);
    this.#isFifo = model.variables.flatMap(({ role, slots }) => slots.map(() => role === "channel"));
    this.#receivers = this.#isFifo.map(
      (_, slot) => system.instances.find((instance) => slotOf(instance) === slot)?.to ?? -1,
    );
  }

  envelopeOf(link: number, message: number): Envelope {
    return link + (this.#isFifo[link] ? 0 : (message + 1) * this.#slotCount);
  }

  linkOf(envelope: Envelope): number {
    return envelope % this.#slotCount;
  }

  isFifo(envelope: Envelope): boolean {
    return envelope < this.#slotCount;
  }

  /** Returns an index into the nodes of the system; -1 if no action receives from the link. */
  receiverOf(envelope: Envelope): number {
    return this.#receivers[envelope % this.#slotCount];
  }

  /** Returns -1 for an empty FIFO link. */
  messageOf(envelope: Envelope, state: Ids): number {
    const { parts } = this.#system.engine;
    const message = Math.floor(envelope / this.#slotCount) - 1;
    return message === HEAD ? parts.head(parts.kindAt[envelope], state[envelope]) - 1 : message;
  }

  /** A later step may have removed a message, for example by a disconnect or by `m.ignore`. */
  isInFlight(envelope: Envelope, state: Ids): boolean {
    const { parts } = this.#system.engine;
    const link = this.linkOf(envelope);
    if (state[link] === EMPTY_LINK || this.isFifo(envelope)) return state[link] !== EMPTY_LINK;
    return parts.messagesIn(parts.kindAt[link], state[link], false).includes(this.messageOf(envelope, state));
  }

  handlersOf(envelope: Envelope, message: number): readonly ActionInstance[] {
    return this.#system.handlersOf(this.linkOf(envelope), message);
  }

  /** Returns the envelopes in flight, in an order that depends only on the content of the state. */
  envelopesIn(state: Ids): Envelope[] {
    const system = this.#system;
    const { parts } = system.engine;
    const envelopes: Envelope[] = [];
    for (const link of this.slots) {
      if (state[link] === EMPTY_LINK) continue;
      const messages = parts.messagesIn(parts.kindAt[link], state[link], false);
      if (messages.length > 1) messages.sort((a, b) => system.contentOf(link, a) - system.contentOf(link, b));
      for (const message of messages) envelopes.push(this.envelopeOf(link, message));
    }
    return envelopes;
  }
}
