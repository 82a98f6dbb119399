/**
 * Tests that no action can do more because of messages that their receiver ignores (Model.ignore). These have left the
 * network, so what an action would do with them is in no state that the search sees, and a violation there would be
 * missed.
 *
 * An action that looks into such a network is tried with any further messages there: with them it may do less, not
 * more. An action that waits until the network is empty does less, and that can be shown whatever else the network
 * holds. All other runs are tried at the end of the search, with the messages that a receiver may ignore by then. So
 * are runs that take a message out of the network without receiving it, and do something besides.
 */

import type { Instance } from "../../engine/evaluation/instances.ts";
import type { Read } from "../../engine/evaluation/observe.ts";
import type { IgnoredMessages } from "../../engine/ignore/ignored.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import type { Run } from "../../engine/transitions/action-evaluations.ts";
import type { Transitions } from "../../engine/transitions/transitions.ts";
import { attempted } from "../../search/attempted.ts";
import type { Channel, Mailbox } from "../../spec/state/state-variable.ts";
import { uncertainLink } from "../../spec/state/uncertain-link.ts";
import type { Choice, ChosenValues } from "./chosen-values.ts";

/** Largest number of runs of one action for one state. */
const RUNS_MAX = 10_000;

/** A run of an action that may depend on ignored messages. */
export interface Look {
  readonly instance: Instance;
  /** The message that it receives, or -1. */
  readonly message: number;
  readonly ids: Int32Array;
}

/** A message that a receiver may ignore in states that agree with a choice. */
export interface Missing {
  readonly message: number;
  readonly link: number;
  /** A value of the receiver's variable for which it ignores the message. */
  readonly value: number;
}

export type MissingAt = (link: number, choice: Choice) => readonly Missing[];

/** An ignored message that an action would notice, and what the action does with it. */
export interface Noticed {
  readonly missing: Missing;
  readonly what: string;
}

/** A run that does more with further messages than without, or (`isKnown` false) may do so. */
interface More {
  readonly because: unknown;
  readonly isKnown: boolean;
}

/** A run of an action under trial, with the values that were chosen for what it looks at. */
interface Attempt extends Choice {
  readonly instance: Instance;
  readonly message: number;
  /** The run in the same state without further messages. */
  readonly run: Run;
  /** Returns the further messages that a link may hold. Null: it may hold any. */
  readonly others: ((link: number) => readonly unknown[]) | null;
  runCount: number;
}

class NotKnown extends Error {
  override readonly name = "NotKnown";
}

export class IgnoredLooks {
  /** Runs that are tried when all messages are known. */
  readonly pending: Look[] = [];
  readonly #parts: PartStore;
  readonly #transitions: Transitions;
  readonly #ignored: IgnoredMessages;
  readonly #values: ChosenValues;

  constructor(parts: PartStore, transitions: Transitions, ignored: IgnoredMessages, values: ChosenValues) {
    this.#parts = parts;
    this.#transitions = transitions;
    this.#ignored = ignored;
    this.#values = values;
  }

  /** Notes a run of an action. Returns whether it must be tried at the end. */
  note(instance: Instance, message: number, ids: Int32Array, run: Run): boolean {
    if (isOfFaults(instance)) return false;
    const { receiverAt } = this.#ignored;
    const looks = run.reads.some(({ slot }) => receiverAt[slot] >= 0);
    const look = { instance, message, ids };
    const isHarmless = !looks || this.#more(this.#attempt(look, run, null)) === null;
    if (isHarmless && this.#takenBy(run, message).length === 0) return false;
    this.pending.push({ ...look, ids: ids.slice() });
    return true;
  }

  #attempt({ instance, message, ids }: Look, run: Run, others: Attempt["others"]): Attempt {
    const chosen = new Map<number, number>();
    for (const read of run.reads)
      chosen.set(read.slot, (chosen.get(read.slot) ?? 0) | this.#values.lookedAt(read, ids));
    return { instance, message, ids: ids.slice(), chosen, run, others, runCount: 0 };
  }

  /** Returns the messages that a run takes out of a network without receiving them, if it also does something else. */
  #takenBy({ outcomes }: Run, received: number): { readonly link: number; readonly message: number }[] {
    return outcomes.flatMap(({ steps }) => {
      const taken: { link: number; message: number }[] = [];
      for (let n = 0; n < steps.length; n += 2) {
        const link = steps[n];
        if (steps[n + 1] < 0 || this.#ignored.receiverAt[link] < 0) continue;
        const message = this.#parts.operations.messageTaken(steps[n + 1]);
        if (message >= 0 && message !== received) taken.push({ link, message });
      }
      return 2 * taken.length < steps.length ? taken : [];
    });
  }

  /**
   * Runs an action with ignored messages in states like the one in which it ran. Returns what it does with such a
   * message, or null.
   */
  try(look: Look, missingAt: MissingAt): Noticed | null {
    const { instance, message, ids } = look;
    const run = attempted(() => this.#transitions.observe(instance, message, ids));
    if (run === null) return null;
    const { name } = instance.action;
    const missing = new Map<unknown, Missing>();
    const others = (link: number): readonly unknown[] =>
      missingAt(link, attempt).map((one) => {
        const value = this.#parts.message(this.#parts.kindAt[link], one.message);
        missing.set(value, one);
        return value;
      });
    const attempt = this.#attempt(look, run, others);
    for (const { link, message: taken } of this.#takenBy(run, message)) {
      const one = missingAt(link, attempt).find((other) => other.message === taken);
      if (one !== undefined)
        return { missing: one, what: `${name} takes it out of the network and does something` };
    }
    const found = this.#more(attempt);
    if (found === null) return null;
    const first = missing.get(found.because) ?? [...missing.values()][0];
    // If no message can be missing there, it does not matter what the action asks.
    if (first === undefined) return null;
    const what = found.isKnown
      ? `${name} does something when it finds it in the network`
      : `${name} looks into the network for more than whether there are messages, and may do something with it`;
    return { missing: first, what };
  }

  /**
   * Repeats a run with further messages on all links, for all answers that the links could then give. Returns null if
   * the run never does more than without them.
   */
  #more(attempt: Attempt): More | null {
    const { run, others } = attempt;
    const known = new Set(toldOf(run));
    const answers: { isYes: boolean; because: unknown }[] = [];
    while (++attempt.runCount < RUNS_MAX) {
      const { made, isKnown } = this.#runWith(attempt, answers);
      const because = answers.findLast(({ isYes }) => isYes)?.because ?? null;
      // After a question without an answer the function may catch the error and go on, but what it does then shows
      // nothing.
      if (!isKnown) return { because, isKnown };
      const unchosen = made?.reads.find(
        (read) => !this.#values.isChosen(attempt, read.slot, this.#values.lookedAt(read, attempt.ids)),
      );
      if (unchosen !== undefined)
        return others === null ? { because, isKnown: false } : this.#moreForAll(attempt, unchosen);
      const throws = made !== null && made.error !== null && run.error === null;
      if (made === null || throws || toldOf(made).some((outcome) => !known.has(outcome)))
        return { because, isKnown };
      while (answers.at(-1)?.isYes === true) answers.pop();
      const last = answers.at(-1);
      if (last === undefined) return null;
      last.isYes = true;
    }
    return { because: null, isKnown: false };
  }

  #moreForAll(attempt: Attempt, read: Read): More | null {
    const looked = this.#values.lookedAt(read, attempt.ids);
    return this.#values.forAll(attempt, read.slot, looked, () => this.#more(attempt));
  }

  /**
   * Runs the action once. `answers`: to the questions that it asks the links, in order. Further questions are answered
   * with no, and added.
   */
  #runWith(
    { instance, message, ids, others }: Attempt,
    answers: { isYes: boolean; because: unknown }[],
  ): { readonly made: Run | null; readonly isKnown: boolean } {
    let asked = 0;
    let isKnown = true;
    const doubts = {
      decide: (because: unknown): boolean => {
        if (asked === answers.length) answers.push({ isYes: false, because });
        return answers[asked++].isYes;
      },
      giveUp: (): never => {
        isKnown = false;
        throw new NotKnown();
      },
    };
    const links = new Map<number, unknown>();
    const observed = this.#parts.observed(ids);
    const value = (slot: number): unknown => {
      if (this.#ignored.receiverAt[slot] < 0) return observed.value(slot);
      if (!links.has(slot)) {
        const link = observed.value(slot) as Mailbox | Channel;
        links.set(slot, uncertainLink(link, others === null ? null : others(slot), doubts));
      }
      return links.get(slot);
    };
    const made = attempted(() =>
      this.#transitions.observeGiven(instance, message, ids, { ...observed, value }),
    );
    return { made, isKnown };
  }
}

/**
 * Whether the instance is a step of a fault that every model can have. If it loses or duplicates an ignored message, or
 * breaks a connection that holds one, it changes nothing but the budget of such faults.
 */
export function isOfFaults({ action }: Instance): boolean {
  return action.transport !== null || action.isStandardFault === true;
}

/** Describes the outcomes of a run, for comparison. */
function toldOf({ outcomes }: Run): string[] {
  return outcomes.map(({ steps, fault }) => `${fault} ${steps.join()}`);
}
