/** Decides which states the search with few delays treats as the same. */
import { avalanche } from "../../engine/parts/words.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Pending } from "./expansion.ts";
import { Fingerprint } from "./fingerprint.ts";
import type { Envelope, Links } from "./links.ts";

const ROLE = { delayed: 0, refused: 1 } as const;

export class StateIdentity {
  readonly #links: Links;
  readonly #fingerprint: Fingerprint;
  /** By slot. Of a link that is not compared, only the pending envelopes count. */
  readonly #isCompared: readonly boolean[];
  readonly #comparedSlots: readonly number[];

  /** A FIFO link is always compared, because a message that stays on it blocks the others. */
  constructor({ engine }: ModelSystem, links: Links, comparesNetwork: (ordinal: number) => boolean) {
    const { parts, model } = engine;
    this.#links = links;
    this.#fingerprint = new Fingerprint(parts);
    this.#isCompared = Array.from(parts.kindAt, (kind) => {
      const { network, role } = model.variables[kind];
      return network === null || role === "channel" || comparesNetwork(kind);
    });
    this.#comparedSlots = [...parts.kindAt.keys()].filter((slot) => this.#isCompared[slot]);
  }

  isCompared(link: number): boolean {
    return this.#isCompared[link];
  }

  /** `events`: kinds of event that tell runs apart, in any order. The result is valid until the next call. */
  of(state: Ids, { delayed, refused }: Pending, events: readonly number[]): Fingerprint {
    const fingerprint = this.#fingerprint;
    fingerprint.begin();
    for (const slot of this.#comparedSlots) fingerprint.addPart(slot, state[slot]);
    for (const envelope of delayed) this.#addEnvelope(envelope, state, ROLE.delayed);
    for (const envelope of refused) this.#addEnvelope(envelope, state, ROLE.refused);
    for (const kind of events) fingerprint.addHash(avalanche(kind + 1));
    fingerprint.end();
    return fingerprint;
  }

  /** Like `of`, but the key is complete, and differs for symmetric states. */
  keyOf(state: Ids, { delayed, refused }: Pending, events: readonly number[]): number[] {
    const key = this.#comparedSlots.map((slot) => state[slot]);
    key.push(delayed.length, ...delayed, refused.length, ...refused, ...events.toSorted((a, b) => a - b));
    return key;
  }

  #addEnvelope(envelope: Envelope, state: Ids, role: number): void {
    const message = this.#links.messageOf(envelope, state);
    if (message >= 0) this.#fingerprint.addMember(this.#links.linkOf(envelope), message, role);
  }
}
