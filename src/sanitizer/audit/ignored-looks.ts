/**
 * Tests that no action gains a successor from messages that their receiver ignores (`m.ignore`). These messages have
 * left the network, so the search would miss such a successor, and any violation after it.
 *
 * An evaluation that reads a network with `m.ignore` is first repeated with arbitrary extra messages in that network.
 * It passes if the extra messages add no outcome. They may remove one, as when the action waits for an empty network.
 *
 * Two kinds of evaluation are tested again at the end of the search, with only the messages that a receiver may ignore:
 * - one that failed the first test;
 * - one with an outcome that discards a message other than the received one, and also changes something else.
 */

import type { Engine } from "../../engine/engine.ts";
import { attempted } from "../../engine/evaluation/attempted.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { isOfFaults } from "../../engine/ignore/ignore-off.ts";
import type { FilteredLink } from "../../engine/ignore/ignored.ts";
import { type ActionEvaluation, writesOf } from "../../engine/transitions/action-evaluations.ts";
import type { Channel, Mailbox } from "../../spec/state/state-variable.ts";
import { uncertainLink } from "../../spec/state/uncertain-link.ts";
import type { ChosenValues, PartialState } from "./chosen-values.ts";

/** The test gives up after this many evaluations of one action in one state. */
const EVALUATIONS_MAX = 10_000;

/** An evaluation of an action that may depend on ignored messages. */
export interface NetworkInspection {
  readonly instance: Instance;
  /** The message that the action receives, or -1. */
  readonly message: number;
  readonly ids: Int32Array;
}

/** A message that may be missing from a stored link, because the receiver ignores it in some state. */
export interface Missing {
  readonly message: number;
  readonly link: FilteredLink;
  /** The id of a value of the receiver's variable for which the receiver ignores the message. */
  readonly value: number;
}

export type MissingAt = (link: number, choice: PartialState) => readonly Missing[];

/** An ignored message that an action would notice, and what the action does with it. */
export interface Noticed {
  readonly missing: Missing;
  readonly what: string;
}

/** Extra messages in the network give an evaluation a new outcome or, if `isKnown` is false, might give it one. */
interface More {
  readonly because: unknown;
  readonly isKnown: boolean;
}

/** An evaluation under test, with the fixed values of the fields that it reads. */
interface Attempt extends PartialState {
  readonly instance: Instance;
  readonly message: number;
  /** The original evaluation, with no extra messages in the network. */
  readonly evaluation: ActionEvaluation;
  /** Returns the extra messages to try on a link. Null means that any message is tried. */
  readonly others: ((link: number) => readonly unknown[]) | null;
  count: number;
}

class NotKnown extends Error {
  override readonly name = "NotKnown";
}

export interface IgnoredLooks {
  /** The evaluations to try at the end, when all messages are known. */
  readonly pending: NetworkInspection[];
  note(instance: Instance, message: number, ids: Int32Array, evaluation: ActionEvaluation): boolean;
  retry(look: NetworkInspection, missingAt: MissingAt): Noticed | null;
}

export function ignoredLooks({ parts, transitions, ignored }: Engine, values: ChosenValues): IgnoredLooks {
  const pending: NetworkInspection[] = [];
  return { pending, note, retry };

  /** Tests an action's evaluation with arbitrary extra messages. Returns whether it must be retried at the end. */
  function note(instance: Instance, message: number, ids: Int32Array, evaluation: ActionEvaluation): boolean {
    if (isOfFaults(instance.action)) return false;
    const looks = evaluation.reads.some(({ slot }) => ignored.isReduced(slot));
    const look = { instance, message, ids };
    const isHarmless = !looks || more(attemptOf(look, evaluation, null)) === null;
    if (isHarmless && takenBy(evaluation, message).length === 0) return false;
    pending.push({ ...look, ids: ids.slice() });
    return true;
  }

  function attemptOf(
    { instance, message, ids }: NetworkInspection,
    evaluation: ActionEvaluation,
    others: Attempt["others"],
  ): Attempt {
    const chosen = new Map<number, number>();
    for (const read of evaluation.reads)
      chosen.set(read.slot, (chosen.get(read.slot) ?? 0) | values.lookedAt(read, ids));
    return { instance, message, ids: ids.slice(), chosen, evaluation, others, count: 0 };
  }

  /** Returns the messages other than `received` that outcomes discard. Skips outcomes that do nothing else. */
  function takenBy({ outcomes }: ActionEvaluation, received: number): { link: number; message: number }[] {
    return outcomes.map(writesOf).flatMap((writes) => {
      const taken = writes
        .filter(({ slot }) => ignored.isReduced(slot))
        .map(({ slot, code }) => ({ link: slot, message: parts.operations.messageTaken(code) }))
        .filter(({ message }) => message >= 0 && message !== received);
      return taken.length < writes.length ? taken : [];
    });
  }

  /** Evaluates an action with ignored messages in the network. Returns a message that it reacts to, or null. */
  function retry(look: NetworkInspection, missingAt: MissingAt): Noticed | null {
    const { instance, message, ids } = look;
    const evaluation = attempted(() => transitions.observe(instance, message, ids));
    if (evaluation === null) return null;
    const { name } = instance.action;
    const missing = new Map<unknown, Missing>();
    const others = (link: number): readonly unknown[] =>
      missingAt(link, attempt).map((one) => {
        const value = parts.message(parts.kindAt[link], one.message);
        missing.set(value, one);
        return value;
      });
    const attempt = attemptOf(look, evaluation, others);
    for (const { link, message: taken } of takenBy(evaluation, message)) {
      const one = missingAt(link, attempt).find((other) => other.message === taken);
      if (one !== undefined)
        return { missing: one, what: `${name} discards the message in a step that has other effects too` };
    }
    const found = more(attempt);
    if (found === null) return null;
    const first = missing.get(found.because) ?? [...missing.values()][0];
    // If the links that the action reads can hold no ignored message, the search has missed nothing.
    if (first === undefined) return null;
    const what = found.isKnown
      ? `${name} behaves differently when the message is in the network`
      : `${name} may depend on the message, because the action inspects the network's contents, not only isEmpty()`;
    return { missing: first, what };
  }

  /**
   * Repeats an evaluation as if the links held extra messages, once for each sequence of yes/no answers that the
   * action's queries to the links could get. Returns null if no repetition has a new outcome.
   */
  function more(attempt: Attempt): More | null {
    const { evaluation, others } = attempt;
    const known = new Set(describeOutcomes(evaluation));
    const answers: { isYes: boolean; because: unknown }[] = [];
    while (++attempt.count < EVALUATIONS_MAX) {
      const { made, isKnown } = evaluateWith(attempt, answers);
      const because = answers.findLast(({ isYes }) => isYes)?.because ?? null;
      // A link threw NotKnown. The action may have caught it and continued, so its result proves nothing.
      if (!isKnown) return { because, isKnown };
      const unchosen = made?.reads.find(
        (read) => !values.isChosen(attempt, read.slot, values.lookedAt(read, attempt.ids)),
      );
      if (unchosen !== undefined) {
        if (others === null) return { because, isKnown: false };
        return values.forAll(attempt, unchosen.slot, values.lookedAt(unchosen, attempt.ids), () =>
          more(attempt),
        );
      }
      const throws = made !== null && made.error !== null && evaluation.error === null;
      if (made === null || throws || describeOutcomes(made).some((outcome) => !known.has(outcome)))
        return { because, isKnown };
      while (answers.at(-1)?.isYes === true) answers.pop();
      const last = answers.at(-1);
      if (last === undefined) return null;
      last.isYes = true;
    }
    return { because: null, isKnown: false };
  }

  /**
   * Evaluates the action once. Its queries to links get their answers from `answers`, in order. When `answers` is used
   * up, each further query gets "no", and that answer is appended to `answers`.
   */
  function evaluateWith(
    { instance, message, ids, others }: Attempt,
    answers: { isYes: boolean; because: unknown }[],
  ): { readonly made: ActionEvaluation | null; readonly isKnown: boolean } {
    let asked = 0;
    let isKnown = true;
    const chooser = {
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
    const observed = parts.observed(ids);
    const value = (slot: number): unknown => {
      if (!ignored.isReduced(slot)) return observed.value(slot);
      if (!links.has(slot)) {
        const link = observed.value(slot) as Mailbox | Channel;
        links.set(slot, uncertainLink(link, others === null ? null : others(slot), chooser));
      }
      return links.get(slot);
    };
    const made = attempted(() => transitions.observeGiven(instance, message, ids, { ...observed, value }));
    return { made, isKnown };
  }
}

function describeOutcomes({ outcomes }: ActionEvaluation): string[] {
  return outcomes.map(({ steps, fault }) => `${fault} ${steps.join()}`);
}
