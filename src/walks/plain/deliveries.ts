/**
 * The action instances and choices of the calls that take a message. A walk gets one choice for each message, which stands for all
 * its handlers. A step names the one handler that it took, so that a plan can give that handler another message.
 */

import { groups } from "../../base/maps.ts";
import type { FrontEndMessage, FrontEndState, Inbox, PlainCall } from "../../spec/front-end/plain-steps.ts";
import { type ActionInstance, type Choice, NO_NODE } from "../system.ts";

export interface PlainInstance extends ActionInstance {
  readonly calls: readonly PlainCall[];
}

export interface PlainChoice extends Choice {
  readonly instance: PlainInstance;
  readonly received: FrontEndMessage | null;
}

/** The calls that take messages from one inbox, and are offered together. */
interface InboxCalls {
  readonly inbox: Inbox;
  readonly calls: readonly PlainCall[];
  readonly choices: WeakMap<FrontEndMessage, PlainChoice>;
}

export class Deliveries {
  readonly #nodes: readonly string[];
  readonly #receivers: readonly InboxCalls[];
  /** The action instances of single calls, by link. */
  readonly #instances = new Map<PlainCall, PlainInstance[]>();

  constructor(calls: readonly PlainCall[], nodes: readonly string[]) {
    const receiving = calls.filter(({ inbox }) => inbox !== null);
    this.#nodes = nodes;
    this.#receivers = groups(receiving, ({ inbox }) => inbox)
      .flatMap((all) =>
        groups(all, ({ alternative, nodes }) => `${alternative.isFault && alternative.kind} ${nodes[0]}`),
      )
      .map((some) => ({ inbox: some[0].inbox!, calls: some, choices: new WeakMap() }));
  }

  /** Returns an action instance for each call and link. */
  allInstances(): PlainInstance[] {
    const ends = [NO_NODE, ...this.#nodes.keys()];
    return this.#receivers.flatMap(({ calls }) =>
      calls.flatMap((call) => ends.flatMap((from) => ends.map((to) => this.#instanceOf(call, from, to)))),
    );
  }

  /** Appends a choice for each message. `withSpent` includes the messages of which a bag has no copy left. */
  addChoices(state: FrontEndState, withSpent: boolean, choices: Choice[]): void {
    for (const receiver of this.#receivers) {
      const { pending, spent } = receiver.inbox.messagesIn(state);
      for (const message of withSpent ? [...pending, ...spent] : pending)
        choices.push(receiver.choices.get(message) ?? this.#newChoice(receiver, message));
    }
  }

  /** Returns the choices of an action instance of one call: those of all messages on its link. */
  choicesOf(state: FrontEndState, instance: PlainInstance): PlainChoice[] {
    const [call] = instance.calls;
    const { pending, spent } = call.inbox!.messagesIn(state);
    return [...pending, ...spent]
      .filter((message) => message.from === instance.from && receiverOf(call, message) === instance.to)
      .map((message) => choiceOf(instance, message));
  }

  choiceTo(call: PlainCall, message: FrontEndMessage): PlainChoice {
    return choiceOf(this.#instanceOf(call, message.from, receiverOf(call, message)), message);
  }

  #newChoice({ calls, choices }: InboxCalls, message: FrontEndMessage): PlainChoice {
    const choice = choiceOf({ ...this.choiceTo(calls[0], message).instance, calls }, message);
    choices.set(message, choice);
    return choice;
  }

  #instanceOf(call: PlainCall, from: number, to: number): PlainInstance {
    const instances = this.#instances.getOrInsert(call, []);
    const link = (from + 1) * (this.#nodes.length + 1) + to + 1;
    instances[link] ??= describedInstance(call, { from, to, ordinal: link }, [
      this.#nodes[from] ?? "",
      this.#nodes[to] ?? "",
    ]);
    return instances[link];
  }
}

function receiverOf({ nodes }: PlainCall, { to }: FrontEndMessage): number {
  return to === NO_NODE ? (nodes[0] ?? NO_NODE) : to;
}

function choiceOf(instance: PlainInstance, received: FrontEndMessage): PlainChoice {
  return { instance, message: received.hash, content: received.hash, received };
}

/** No guide names a plain action instance, so its ordinal need not be an index. `ends` has the names of a link's nodes. */
export function describedInstance(
  call: PlainCall,
  place: Pick<ActionInstance, "from" | "to" | "ordinal">,
  ends: readonly string[] = [],
): PlainInstance {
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
