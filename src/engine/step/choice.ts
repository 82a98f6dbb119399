/**
 * Distinguishes steps that have the same text, such as two messages between the same nodes or two outcomes of one
 * action, so that a trace can be written to a file and replayed. Steps that lead to the same state count as one,
 * unless a step property sees an argument in which they differ.
 */

import { firstByKey } from "../../base/maps.ts";
import { instancesOf, messagesFor } from "../evaluation/instances.ts";
import { isFields, matches } from "./pattern.ts";
import { argumentsOf } from "./step-text.ts";
import { type Parts, readerOf, type Stepper, type Successor } from "./stepper.ts";
import type { Itf, StepChoice } from "./trace.ts";

/** Returns a key that is equal for two steps with the same text if they count as one. */
export function outcomeKey(
  stepper: Stepper,
  step: Pick<Successor, "instance" | "argument" | "parts">,
): string {
  return `${stepper.keyOf(step.parts)}\u0100${stepper.labelOf(step)?.key ?? ""}`;
}

/** Returns the first successor for each distinct next state and label, in the order in which `choice` counts them. */
export function differentStates(stepper: Stepper, successors: readonly Successor[]): Successor[] {
  return inChoiceOrder(
    stepper,
    firstByKey(successors, (step) => outcomeKey(stepper, step)),
  );
}

/** Sorts steps from one state into the order in which scenarios, scripts and paths count them. */
export function inChoiceOrder(stepper: Stepper, steps: Successor[]): Successor[] {
  if (steps.length < 2 || steps[0].instance.action.forChoice === undefined) return steps;
  const keyOf = (step: Successor): string => `${step.text} ${outcomeKey(stepper, step)}`;
  const actions = [...new Set(steps.map(({ instance }) => instance.action))];
  const order = instancesOf(actions.map((action) => ({ ...action, ...action.forChoice!() })))
    .flatMap((instance) => stepper.expandBy(instance, null, steps[0].from).successors)
    .map(keyOf);
  const places = new Map([...new Set(order)].map((key, at) => [key, at]));
  // A piece that throws has no successors, although a part of it may have some.
  const placeOf = new Map(steps.map((step) => [step, places.get(keyOf(step)) ?? places.size]));
  return steps.toSorted((a, b) => placeOf.get(a)! - placeOf.get(b)!);
}

/** Returns the distinct initial states, in the spec's order. */
export function differentInitialStates(stepper: Stepper): Parts[] {
  return [...new Map(stepper.initialStates().map((parts) => [stepper.keyOf(parts), parts])).values()];
}

export function initialChoice(stepper: Stepper, parts: Parts): StepChoice | null {
  const keys = differentInitialStates(stepper).map((state) => stepper.keyOf(state));
  return keys.length <= 1
    ? null
    : { of: keys.length, arguments: null, place: placeIn(keys, stepper.keyOf(parts)) };
}

/** Returns how to select `made` among the steps with the same text; null if they all lead to the same state. */
export function stepChoice(
  stepper: Stepper,
  made: Pick<Successor, "from" | "instance" | "argument" | "text" | "parts">,
): StepChoice | null {
  const all = rivalsOf(stepper, made).filter(({ text }) => text === made.text);
  const of = differentStates(stepper, all).length;
  if (of === 1) return null;
  const key = outcomeKey(stepper, made);
  const pattern = distinguishingPattern(
    argumentsOf(made.instance, made.argument),
    all
      .filter((step) => outcomeKey(stepper, step) !== key)
      .map(({ instance, argument }) => argumentsOf(instance, argument)),
  );
  const left = differentStates(
    stepper,
    all.filter(
      ({ instance, argument }) => pattern === null || matches(pattern, argumentsOf(instance, argument)),
    ),
  ).map((step) => outcomeKey(stepper, step));
  return { of, arguments: pattern, place: left.length === 1 ? null : placeIn(left, key) };
}

/** Returns the steps that may have the same text. A replay on a real library also has those that a guided search disables. */
function rivalsOf(
  stepper: Stepper,
  { from, instance, text }: Pick<Successor, "from" | "instance" | "text">,
): readonly Successor[] {
  const hooks = stepper.model.driverHooks;
  if (hooks === null) return stepper.stepsWithText(from, text);
  return hooks.unconfined(() =>
    messagesFor(instance, readerOf(from)).flatMap(
      (message) => stepper.expandBy(instance, message, from).successors,
    ),
  );
}

function placeIn(keys: readonly string[], key: string): number {
  const at = keys.indexOf(key);
  if (at < 0) throw new Error("cannot reproduce a step of the trace: no enabled step matches it");
  return at + 1;
}

type Arguments = Readonly<Record<string, Itf>>;

/**
 * Returns a pattern that selects the arguments `given` among the alternatives in `all`. Prefers a pattern with a single
 * field. Returns null if no pattern can exclude an alternative, because even the whole of `given` matches them all.
 */
function distinguishingPattern(given: Arguments, all: readonly Arguments[]): Arguments | null {
  const others = all.filter((one) => !matches(given, one));
  if (others.length === 0) return null;
  const { message } = given;
  const candidates: Arguments[] = isFields<Itf>(message)
    ? [
        ...Object.entries(message).map(([field, value]) => ({ message: { [field]: value } })),
        { message: Object.fromEntries(Object.entries(message).filter(([field]) => !ENDS.includes(field))) },
      ]
    : Object.entries(given).map(([name, value]) => ({ [name]: value }));
  return candidates.find((pattern) => !others.some((one) => matches(pattern, one))) ?? given;
}

/** Message fields that the text of a delivery already shows. */
const ENDS: readonly string[] = ["from", "to"];
