/** Deliveries happen in every order, but a local step waits until only a few messages can be delivered. Every state is stored. */
import { equalWords } from "../../engine/parts/words.ts";
import type { Move } from "../system.ts";
import { type Expansion, NOTHING_PENDING, type OnSuccessor, type Pending } from "./expansion.ts";
import type { Links } from "./links.ts";
import type { Stepping } from "./stepping.ts";

export class Interleavings implements Expansion {
  readonly #stepping: Stepping;
  readonly #links: Links;
  readonly #delaysMax: number;

  /** `delaysMax`: the number of deliverable messages that a local step may overtake. */
  constructor(stepping: Stepping, links: Links, delaysMax: number) {
    this.#stepping = stepping;
    this.#links = links;
    this.#delaysMax = delaysMax;
  }

  expand(_: Pending, onSuccessor: OnSuccessor): void {
    const links = this.#links;
    const state = this.#stepping.stateAt(0);
    if (!this.#stepping.allowsStep(0)) return;
    let deliverableCount = 0;
    for (const envelope of links.envelopesIn(state)) {
      const message = links.messageOf(envelope, state);
      let isDeliverable = false;
      for (const move of links.handlersOf(envelope, message))
        if (this.#take(move, message, onSuccessor)) isDeliverable = true;
      if (isDeliverable) deliverableCount++;
    }
    if (deliverableCount > this.#delaysMax) return;
    for (const move of links.localMoves) this.#take(move, -1, onSuccessor);
  }

  /** Returns whether the move has a step that is no fault. */
  #take(move: Move, message: number, onSuccessor: OnSuccessor): boolean {
    const stepping = this.#stepping;
    const from = stepping.stateAt(0);
    let isTaken = false;
    for (const effect of stepping.evaluate(0, move, message).outcomes) {
      if (!stepping.apply(0, effect) || equalWords(from, 0, stepping.stateAt(1), from.length)) continue;
      if (!stepping.check(0, move, message)) continue;
      onSuccessor(1, NOTHING_PENDING, false);
      isTaken ||= !effect.isFault;
    }
    return isTaken;
  }
}
