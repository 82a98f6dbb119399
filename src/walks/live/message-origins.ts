/**
 * Identifies a message of a path by the step that sent it. After the deletion of an election, all later messages have
 * other terms. Their content then matches nothing, but the same steps still send them.
 */
import { HIDDEN } from "../../spec/values/value.ts";
import type { Choice } from "../system.ts";
import type { LiveChoice, LiveMessage, LiveStep } from "./live-steps.ts";

/** A message is the one with this `rank` among those of its type that `sender` sent to its receiver. */
interface Origin {
  readonly sender: LiveStep;
  readonly rank: number;
}

function siblingsOf(message: LiveMessage, { sent = [] }: LiveStep): LiveMessage[] {
  return sent.filter(({ to, type }) => to === message.to && type === message.type);
}

/** The hidden field has the sender, the receiver and the whole content. */
function isSame(one: LiveMessage, other: unknown): boolean {
  return one[HIDDEN] === (other as LiveMessage | null)?.[HIDDEN];
}

/** Follows the messages of one path while its steps are repeated with changes. */
export class MessageOrigins {
  readonly #steps: readonly LiveStep[];
  /** The new step for each step of the path that was kept or repeated. */
  readonly #repeated = new Map<unknown, LiveStep>();

  /** `kept` are the first steps, which the new path shares with the old one. */
  constructor(steps: readonly LiveStep[], kept: readonly LiveStep[]) {
    this.#steps = steps;
    for (const step of kept) this.noteRepeated(step, step);
  }

  noteRepeated(old: Pick<LiveStep, "choice">, step: LiveStep): void {
    this.#repeated.set(old, step);
  }

  /** Returns the choice with the message that has taken the place of the one which `old` received, if there is one. */
  choiceFor(old: Pick<LiveStep, "choice">, choices: readonly Choice[]): Choice | undefined {
    const received = (old.choice as LiveChoice).received as LiveMessage | null | undefined;
    if (received?.[HIDDEN] === undefined) return undefined;
    const origin = this.#originOf(received, this.#steps.indexOf(old as LiveStep));
    const sender = origin && this.#repeated.get(origin.sender);
    const message = sender && siblingsOf(received, sender).at(origin.rank);
    return message ? choices.find((choice) => isSame(message, (choice as LiveChoice).received)) : undefined;
  }

  /** Of several steps that sent equal messages, the last one before the delivery counts. */
  #originOf(received: LiveMessage, deliveredAt: number): Origin | null {
    for (let at = deliveredAt - 1; at >= 0; at--) {
      const sender = this.#steps[at];
      const rank = siblingsOf(received, sender).findIndex((one) => isSame(one, received));
      if (rank !== -1) return { sender, rank };
    }
    return null;
  }
}
