/** Steps of a stepper as traces have them. */
import { applied } from "../engine/evaluation/evaluate-spec.ts";
import { SENDING } from "../spec/state/state-variable.ts";
import { initialChoice, stepChoice } from "./choice.ts";
import {
  actionName,
  argumentsOf,
  faultOf,
  messagesMoved,
  messageToItf,
  movedBy,
  NO_MESSAGES,
  type StepMessages,
  transported,
} from "./step-text.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";
import type { ReadValue, TraceMessage, TraceStep } from "./trace.ts";

/** `made` is null for the initial state. */
export function traceStep(stepper: Stepper, step: number, made: Successor | null, parts: Parts): TraceStep {
  return {
    step,
    action: made?.text ?? null,
    actionName: made === null ? null : actionName(made.instance, made.argument),
    location: made?.instance.action.location ?? null,
    arguments: made === null ? {} : argumentsOf(made.instance, made.argument),
    ...faultOf(made?.fault ?? null),
    state: stepper.stateOf(parts),
    ...(made === null ? NO_MESSAGES : messagesOf(made)),
    enabled: [...new Set(stepper.expand(parts).successors.map(({ text }) => text))],
    relevant: false,
    choice: made === null ? initialChoice(stepper, parts) : stepChoice(stepper, made),
  };
}

/** Marks the steps that wrote what a failure at the end read. */
export function withRelevance(trace: readonly TraceStep[], reads: readonly ReadValue[]): TraceStep[] {
  const relevant = new Set(reads.map(({ writtenAt }) => writtenAt));
  return trace.map((step) => ({ ...step, relevant: step.step > 0 && relevant.has(step.step) }));
}

/** The messages of a step: sent, received by the action, or taken out of a network unread. */
export function messagesOf(made: Successor): StepMessages {
  const { action } = made.instance;
  const moved = transported(made.instance, made.argument, (slot) => made.from[slot]);
  if (moved !== null) return movedBy(action.transport!, moved);
  const sent: TraceMessage[] = [];
  const taken: TraceMessage[] = [];
  const links = new Map<number, unknown>();
  for (const { slot, kind, code, operand } of made.operations) {
    if (code !== "remove" && !SENDING.has(code)) continue;
    const part = links.has(slot) ? links.get(slot) : made.from[slot];
    const after = applied(kind, part, code, operand);
    links.set(slot, after);
    if (code === "remove") taken.push(messageToItf(kind, operand));
    else if (code !== "sendIfNew" || after !== part) sent.push(messageToItf(kind, operand));
  }
  const received = action.receive === null ? null : messageToItf(action.receive.network, made.argument);
  return messagesMoved(sent, received, [...taken, ...made.ignored]);
}
