/**
 * The moves and offers of the calls that take a message. A walk gets one offer for each message, which stands for all
 * its handlers. A step names the one handler that it took, so that a plan can give that handler another message.
 */

import { cached, groups } from "../../base/maps.ts";
import type { FrontEndMessage, FrontEndState, Inbox, PlainCall } from "../../spec/front-end/plain-steps.ts";
import { type ActionInstance, type Choice, NO_NODE } from "../system.ts";

export interface PlainMove extends ActionInstance {
  readonly calls: readonly PlainCall[];
}

export interface PlainOffer extends Choice {
  readonly move: PlainMove;
  readonly received: FrontEndMessage | null;
}

/** The calls that take messages from one inbox, and are offered together. */
interface InboxCalls {
  readonly inbox: Inbox;
  readonly calls: readonly PlainCall[];
  readonly offers: WeakMap<FrontEndMessage, PlainOffer>;
}

export class Deliveries {
  readonly #nodes: readonly string[];
  readonly #receivers: readonly InboxCalls[];
  /** The moves of single calls, by link. */
  readonly #moves = new Map<PlainCall, PlainMove[]>();

  constructor(calls: readonly PlainCall[], nodes: readonly string[]) {
    const receiving = calls.filter(({ inbox }) => inbox !== null);
    this.#nodes = nodes;
    this.#receivers = groups(receiving, ({ inbox }) => inbox)
      .flatMap((all) =>
        groups(all, ({ alternative, nodes }) => `${alternative.isFault && alternative.kind} ${nodes[0]}`),
      )
      .map((some) => ({ inbox: some[0].inbox!, calls: some, offers: new WeakMap() }));
  }

  /** Returns a move for each call and link. */
  allMoves(): PlainMove[] {
    const ends = [NO_NODE, ...this.#nodes.keys()];
    return this.#receivers.flatMap(({ calls }) =>
      calls.flatMap((call) => ends.flatMap((from) => ends.map((to) => this.#moveOf(call, from, to)))),
    );
  }

  /** Appends an offer for each message. `withSpent` includes the messages of which a bag has no copy left. */
  addOffers(state: FrontEndState, withSpent: boolean, offers: Choice[]): void {
    for (const receiver of this.#receivers) {
      const { pending, spent } = receiver.inbox.messagesIn(state);
      for (const message of withSpent ? [...pending, ...spent] : pending)
        offers.push(receiver.offers.get(message) ?? this.#newOffer(receiver, message));
    }
  }

  /** Returns the offers of a move of one call: those of all messages on its link. */
  offersOf(state: FrontEndState, move: PlainMove): PlainOffer[] {
    const [call] = move.calls;
    const { pending, spent } = call.inbox!.messagesIn(state);
    return [...pending, ...spent]
      .filter((message) => message.from === move.from && receiverOf(call, message) === move.to)
      .map((message) => offerOf(move, message));
  }

  offerTo(call: PlainCall, message: FrontEndMessage): PlainOffer {
    return offerOf(this.#moveOf(call, message.from, receiverOf(call, message)), message);
  }

  #newOffer({ calls, offers }: InboxCalls, message: FrontEndMessage): PlainOffer {
    const offer = offerOf({ ...this.offerTo(calls[0], message).move, calls }, message);
    offers.set(message, offer);
    return offer;
  }

  #moveOf(call: PlainCall, from: number, to: number): PlainMove {
    const moves = cached(this.#moves, call, () => []);
    const link = (from + 1) * (this.#nodes.length + 1) + to + 1;
    moves[link] ??= moveOf(call, { from, to, ordinal: link }, [
      this.#nodes[from] ?? "",
      this.#nodes[to] ?? "",
    ]);
    return moves[link];
  }
}

function receiverOf({ nodes }: PlainCall, { to }: FrontEndMessage): number {
  return to === NO_NODE ? (nodes[0] ?? NO_NODE) : to;
}

function offerOf(move: PlainMove, received: FrontEndMessage): PlainOffer {
  return { move, message: received.hash, content: received.hash, received };
}

/** No guide names a plain move, so its ordinal need not be an index. `ends` has the names of a link's nodes. */
export function moveOf(
  call: PlainCall,
  place: Pick<ActionInstance, "from" | "to" | "ordinal">,
  ends: readonly string[] = [],
): PlainMove {
  const { kind, name, isFault } = call.alternative;
  return {
    ordinal: place.ordinal,
    kind,
    role: isFault ? "fault" : call.inbox === null ? "local" : "delivery",
    from: place.from,
    to: place.to,
    words: [name, `#${kind}`, ...call.words, ...ends],
    calls: [call],
  };
}
