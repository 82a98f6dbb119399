/**
 * Checks that the steps and failures of a path are deterministic, by evaluating them again with unordered collections
 * filled in reverse order. A path proves nothing if a function depends on iteration order, time or randomness. The
 * search checks its own traces in the same way (sanitizer/audit/audit.ts).
 */
import { IMPURITY, impure } from "../../spec/errors.ts";
import { type DecodedTrace, type EvaluatedFailure, failedProperties } from "./evaluate.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";

/** Returns an equal state whose unordered collections were filled in reverse order. */
function reversed({ codec }: Stepper, parts: Parts): Parts {
  return parts.map((part) => codec.decode(codec.encode(part), true));
}

/** Throws a RuleError unless a second evaluation of the action leads to the same state. */
export function expectSameStep(stepper: Stepper, { from, instance, argument, parts }: Successor): void {
  const { name, receive } = instance.action;
  const { codec } = stepper;
  const message = receive === null ? null : codec.decode(codec.encode(argument), true);
  const wanted = stepper.keyOf(parts);
  const { successors } = stepper.expandBy(instance, message, reversed(stepper, from));
  if (successors.some((again) => stepper.keyOf(again.parts) === wanted)) return;
  throw impure(`action ${name}`, IMPURITY.action, name);
}

/** Throws a RuleError unless a second evaluation finds the same failed properties at the end of the path. */
export function expectSameFindings(
  stepper: Stepper,
  path: DecodedTrace,
  findings: readonly EvaluatedFailure[],
): void {
  const again = failedProperties(stepper, {
    ...path,
    states: path.states.map((parts, at) => (at < path.states.length - 2 ? parts : reversed(stepper, parts))),
  });
  const isIn = (all: readonly EvaluatedFailure[], { kind, name }: EvaluatedFailure): boolean =>
    all.some((one) => one.kind === kind && one.name === name);
  const other = again.find((one) => !isIn(findings, one)) ?? findings.find((one) => !isIn(again, one));
  if (other === undefined) return;
  throw impure(other.name, IMPURITY.property, other.name);
}
