/** Checks invariants and step properties. A property is evaluated again only if a value that it read has changed. */

import { ask } from "../../engine/evaluation/evaluate-spec.ts";
import { productOf } from "../../engine/evaluation/instances.ts";
import {
  fieldOf,
  isFielded,
  type PartAt,
  type Read,
  Recorder,
  SHAPE,
} from "../../engine/evaluation/observe.ts";
import { labelOf } from "../../engine/evaluation/step-label.ts";
import type { Codec } from "../../engine/parts/codec.ts";
import { explanationIn } from "../../engine/step/explanation.ts";
import { boundText } from "../../engine/step/step-text.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import { EvaluationError } from "../../spec/errors.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { withStep } from "../../spec/model/sees.ts";
import { stutteringRule } from "../../spec/model/stuttering.ts";
import { isSame } from "./equality.ts";
import type { MatchedStep, StepMatcher } from "./steps.ts";

export interface PropertyFailure {
  readonly property: PropertyDefinition;
  /** The values of the parameters, such as `(n1, n2)`; empty if there are none. */
  readonly instance: string;
  readonly reads: readonly Read[];
  readonly explanation?: string;
}

interface Question {
  readonly property: PropertyDefinition;
  readonly bound: Record<string, unknown>;
  /** The reads of the last evaluation that returned true; null if none has. `part` is the value that the slot held. */
  held: { readonly read: Read; part: unknown }[] | null;
}

export type FailureFinder = ReturnType<typeof failureFinder>;

export function failureFinder(properties: readonly PropertyDefinition[], steps: StepMatcher, codec: Codec) {
  const questions = properties.flatMap((property) =>
    productOf(property.bindings).map((bound): Question => ({ property, bound, held: null })),
  );

  /** Returns the first property that a step or its next state violates, or null. `step` is null for initial states. */
  return (from: Parts, step: MatchedStep | null, to: Parts): PropertyFailure | null => {
    const [before, after] = [steps.propertyReader(from), steps.propertyReader(to)];
    const isChange =
      step?.operations.some(({ kind, slot }) =>
        kind.role === "budget" ? from[slot] !== to[slot] : !isSame(codec, before(slot), after(slot)),
      ) ?? true;
    const seen = step && labelOf(codec, step.instance.action, step.argument);
    if (!isChange && seen === null) return null;
    const label = isChange ? seen : ({ ...seen!, isStuttering: true } as const);
    for (const unlabelled of questions) {
      if (!isChange && stutteringRule(unlabelled.property, seen!.action) === "exempt") continue;
      const bound = withStep(unlabelled.property, unlabelled.bound, label);
      // An answer for one label says nothing about other steps, so it neither uses nor updates `held`.
      const question = bound === unlabelled.bound ? unlabelled : { ...unlabelled, bound, held: null };
      const { kind, except } = question.property;
      if (kind === "step" && (step === null || except.includes(step.instance.action.name))) continue;
      const first = kind === "step" ? before : after;
      const failure = stillHolds(question, first, after) ? null : evaluate(question, first, after);
      if (failure !== null) return failure;
    }
    return null;
  };
}

function evaluate(question: Question, before: PartAt, after: PartAt): PropertyFailure | null {
  const { property, bound } = question;
  const recorder = new Recorder();
  const answer = ask({ kind: property.kind, of: property }, bound, before, after, recorder);
  if (answer instanceof Error)
    throw new EvaluationError(
      "property",
      `${property.name}${boundText(bound)} threw: ${answer.message}`,
      answer,
    );
  if (!answer)
    return {
      property,
      instance: boundText(bound),
      reads: recorder.reads,
      ...explanationIn(property, bound, after),
    };
  question.held = recorder.reads.map((read) => ({
    read,
    part: (read.side === 0 ? before : after)(read.slot),
  }));
  return null;
}

function stillHolds({ held }: Question, before: PartAt, after: PartAt): boolean {
  if (held === null) return false;
  for (const one of held) {
    const { side, slot, field } = one.read;
    const part = (side === 0 ? before : after)(slot);
    if (part === one.part) continue;
    if (field === null || !isFielded(part) || !isFielded(one.part)) return false;
    // Compare constructors first: equal constructors imply equal shapes, and computing a shape's text is slow.
    const factory: unknown = (part as object).constructor;
    const isAlike =
      field === SHAPE && typeof factory === "function" && factory === (one.part as object).constructor;
    if (!isAlike && fieldOf(part, field) !== fieldOf(one.part, field)) return false;
    one.part = part;
  }
  return true;
}
