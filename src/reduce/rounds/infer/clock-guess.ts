/** Guesses the logical clock of a model: a number that the nodes keep, that grows forever, and that their messages carry. */

import { groups } from "../../../base/maps.ts";
import type { Successor } from "../../../engine/step/stepper.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Operation } from "../../../spec/state/made.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { fieldOf, fieldsOf } from "../fields.ts";
import { SampleWalk, sendsOf } from "./sample-walk.ts";

/** A number counts as growing once it has had so many values. */
const VALUES_MIN = 16;

/** A walk that has not found that many by then ends. It takes about a second. */
const TRIES_MAX = 8000;

/** A spec may choose its last round at random, or end in a deadlock. */
const SEEDS = [1, 2];

/** The index in a log grows with the requests too, but fewer types of message carry it. */
const CARRIED_SHARE_MIN = 0.5;

/** A type carries a number if this share of its messages does. */
const MESSAGES_SHARE_MIN = 0.8;

export interface ClockGuess {
  readonly variable: StateVariable;
  /** The fields that lead to the number: none if the variable is the number, and two if it is part of a pair. */
  readonly path: readonly string[];
  readonly steps: readonly Successor[];
}

interface Candidate extends Omit<ClockGuess, "steps"> {
  readonly values: Set<number>;
}

/** The models whose walks have found nothing. Those walks are the longest, and a refusal would repeat them. */
const clockless = new WeakSet<Model>();

/** Returns null if no such number grows in a short walk. */
export function guessClock(model: Model): ClockGuess | null {
  if (clockless.has(model)) return null;
  for (const seed of SEEDS) {
    const guess = guessWith(new SampleWalk(model, seed));
    if (guess !== null) return guess;
  }
  clockless.add(model);
  return null;
}

function guessWith(walk: SampleWalk): ClockGuess | null {
  const candidates = new Map<string, Candidate>();
  const steps: Successor[] = [];
  for (const step of walk.steps(TRIES_MAX, false)) {
    steps.push(step);
    for (const { kind: variable, slot } of step.operations.filter(isOfNode))
      for (const [path, number] of numbersIn(step.parts[slot])) {
        const { values } = candidates.getOrInsertComputed(`${variable.name} ${path}`, () => ({
          variable,
          path,
          values: new Set<number>(),
        }));
        if (values.has(number) || values.add(number).size !== VALUES_MIN) continue;
        const guess = mostCarried([...candidates.values()], steps);
        if (guess !== null) return guess;
      }
  }
  return null;
}

function mostCarried(candidates: readonly Candidate[], steps: readonly Successor[]): ClockGuess | null {
  const [best] = candidates
    .filter(({ values }) => values.size >= VALUES_MIN / 2)
    .map(({ variable, path }) => ({ variable, path, steps }))
    .map((guess) => ({ guess, share: carriedShare(guess) }))
    .sort((one, other) => other.share - one.share);
  return best.share >= CARRIED_SHARE_MIN ? best.guess : null;
}

/** A spec without messages has a clock too, and gets a refusal that says why it does not suit. */
function carriedShare(guess: ClockGuess): number {
  const types = groups(carriersOf(guess), ({ send }) => fieldOf(send.operand, "type"));
  const carrying = types.filter(
    (all) => all.filter(({ fields }) => fields.length > 0).length >= MESSAGES_SHARE_MIN * all.length,
  );
  return types.length === 0 ? CARRIED_SHARE_MIN : carrying.length / types.length;
}

/** Returns each send, with the fields of its message that have the node's new round. */
export function carriersOf({ variable, path, steps }: ClockGuess): { send: Operation; fields: string[] }[] {
  return steps.flatMap((step) => {
    const slot = actorOf(step, variable);
    const round = numbersIn(step.parts[slot]).find(([other]) => `${other}` === `${path}`)?.[1];
    // Other fields often have such a small number by chance.
    if (round === undefined || round < 3) return [];
    return sendsOf(step).map((send) => ({
      send,
      fields: numbersIn(send.operand).flatMap(([[name], number]) => (number === round ? name : [])),
    }));
  });
}

/** Returns the slot of the node that takes a step; -1 if the step names none. */
export function actorOf({ operations, instance }: Successor, variable: StateVariable): number {
  const nodes = Object.values(instance.bound).flatMap((id) =>
    variable.slots.filter((slot) => variable.ownerIds(slot)[0] === id),
  );
  if (instance.slot >= 0) return nodes.at(-1) ?? -1;
  return operations.find(({ kind }) => kind === variable)?.slot ?? nodes.at(0) ?? -1;
}

function isOfNode({ kind }: Operation): boolean {
  return kind.role === "perNode" && kind.owners.length === 1;
}

/** Returns the numbers in a value and in its fields, but not in its collections. */
function numbersIn(given: unknown): [path: string[], number: number][] {
  if (typeof given === "number") return [[[], given]];
  return fieldsOf(given).flatMap(([name, member]) =>
    numbersIn(member).map(([path, number]): [string[], number] => [[name, ...path], number]),
  );
}
