/** Lowers parameters as far as confirmed traces allow. A parameter may also change what the spec does, so a replay tests each value. */
import { isDeepStrictEqual } from "node:util";
import { firstByKey } from "../../base/maps.ts";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import { argumentsOf } from "../../engine/step/step-text.ts";
import { type Parts, readerOf, Stepper, type Successor } from "../../engine/step/stepper.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { whyStuck } from "../../engine/stuck/stuck-rule.ts";
import type { SizedModel } from "../../search/bounds/declare.ts";
import { limitsOf } from "../../search/bounds/sizes.ts";
import type { Model } from "../../spec/model/model.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { VariedModels } from "../varied-models.ts";
import { lowestLimits } from "./lowest-limits.ts";

/** The text of a step may fit several outcomes. A replay follows at most this many states at once. */
const STATES_MAX = 100;

export interface Traces {
  readonly spent: Readonly<Record<string, number>>;
  readonly violations: readonly Violation[];
  readonly ignoreOff: readonly IgnoreOff[];
}

/** Lowers the parameters of budgets and bounds, from those of a model in which the traces occur. */
export function lowestFor(
  space: VariedModels,
  from: SizedModel,
  { spent, violations, ignoreOff }: Traces,
): SizedModel {
  const replays = (model: Model): boolean =>
    violations.every((one) => failsAlong(new Stepper(model.switchIgnoreOff(ignoreOff)), one));
  // A replay on a library is slow. Without a replay, nothing says how far a bound may fall.
  const canReplay = from.model.driverHooks === null && replays(from.model);
  // A lower budget may also remove the initial state of a trace, as it does with the shapes of a Raft library.
  const startCount = Math.max(...violations.map(({ trace }) => trace[0]?.choice?.of ?? 1));
  const hasAllStarts = (model: Model): boolean =>
    startCount === 1 || new Stepper(model).initialStates().length >= startCount;
  const fits = ({ model }: SizedModel): boolean => {
    const limits = limitsOf(model);
    if (Object.entries(spent).some(([name, count]) => (limits.get(name) ?? 0) < count)) return false;
    return canReplay
      ? replays(model)
      : from.model.bounds.every(({ name, limit }) => limits.get(name) === limit) && hasAllStarts(model);
  };
  return lowestLimits({ sized: from }, space, (sized) => (fits(sized) ? { sized } : null)).sized;
}

/** Takes steps with the texts of the trace. Returns the states to which they lead, and the last steps. */
function endOfTrace(stepper: Stepper, violation: Violation): { states: Parts[]; last: Successor[] } {
  let states = stepper.initialStates();
  let last: Successor[] = [];
  for (const step of violation.trace.slice(1)) {
    last = successorsLike(stepper, states, step).slice(0, STATES_MAX);
    states = firstByKey(
      last.map(({ parts }) => parts),
      (parts) => stepper.keyOf(parts),
    );
  }
  return { states, last };
}

/** Returns whether the model can take steps with the texts of the trace, and then fails in the same way. */
function failsAlong(stepper: Stepper, violation: Violation): boolean {
  const { states, last } = endOfTrace(stepper, violation);
  const isViolated = ({ property }: { readonly property: { readonly name: string } }): boolean =>
    property.name === violation.property;
  return (
    last.some((step) => stepper.violatedSteps(step.from, step).some(isViolated)) ||
    states.some(
      (parts) => stepper.violatedInvariants(parts).some(isViolated) || endsIn(stepper, parts, violation),
    )
  );
}

/** Prefers the steps that deliver the same message as the trace. Its content may depend on a parameter. */
function successorsLike(stepper: Stepper, states: readonly Parts[], step: TraceStep): Successor[] {
  const instances = stepper.instances.filter(({ action }) => action.name === step.actionName);
  const expanded = (parts: Parts): Successor[] =>
    instances.flatMap((instance) =>
      messagesFor(instance, readerOf(parts)).flatMap(
        (one) => stepper.expandBy(instance, one, parts).successors,
      ),
    );
  const named = states
    .filter((parts) => stepper.isInside(parts))
    .flatMap(expanded)
    .filter(({ text }) => text === step.action);
  const same = named.filter((one) =>
    isDeepStrictEqual(argumentsOf(one.instance, one.argument), step.arguments),
  );
  return same.length > 0 ? same : named;
}

/** Returns whether a state is the deadlock of the violation, or lets its action throw. */
function endsIn(stepper: Stepper, parts: Parts, { kind, property, cannotEnd }: Violation): boolean {
  if (kind === "deadlock") return cannotEnd ? whyStuck(stepper, parts) !== null : stepper.isDeadlock(parts);
  if (kind !== "assertion" && kind !== "action-error") return false;
  return stepper.expand(parts).errors.some(({ action }) => action === property);
}
