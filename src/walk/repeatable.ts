/**
 * Whether a path that is walked step by step is one each time: its steps and what fails at its end are found again on values
 * whose unordered collections were filled in the opposite order. A function that goes by that order, by time or by chance
 * gives a path that shows nothing. The search asks the same of its traces (guard/audit/audit.ts).
 */
import { IMPURITY, impure } from "../spec/errors.ts";
import { type Failure, failedProperties, type Path } from "./evaluate.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";

/** The same state, with unordered collections filled in the opposite order. */
function reversed({ codec }: Stepper, parts: Parts): Parts {
  return parts.map((part) => codec.decode(codec.encode(part), true));
}

/** Throws a RuleError if an action does not lead to the same state again. */
export function expectSameStep(stepper: Stepper, { from, instance, argument, parts }: Successor): void {
  const { name, receive } = instance.action;
  const { codec } = stepper;
  const message = receive === null ? null : codec.decode(codec.encode(argument), true);
  const wanted = stepper.keyOf(parts);
  const { successors } = stepper.expandBy(instance, message, reversed(stepper, from));
  if (successors.some((again) => stepper.keyOf(again.parts) === wanted)) return;
  throw impure(`action ${name}`, IMPURITY.action, name);
}

/** Throws a RuleError if other properties fail at the end of a path when they are asked again. */
export function expectSameFindings(stepper: Stepper, path: Path, findings: readonly Failure[]): void {
  const again = failedProperties(stepper, {
    ...path,
    states: path.states.map((parts, at) => (at < path.states.length - 2 ? parts : reversed(stepper, parts))),
  });
  const isIn = (all: readonly Failure[], { kind, name }: Failure): boolean =>
    all.some((one) => one.kind === kind && one.name === name);
  const other = again.find((one) => !isIn(findings, one)) ?? findings.find((one) => !isIn(again, one));
  if (other === undefined) return;
  throw impure(other.name, IMPURITY.property, other.name);
}
