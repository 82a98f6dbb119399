/** Searches decoded states for a reason to switch `m.ignore` off (see engine/ignore/ignore-off.ts). */

import { BreadthFirstQueue } from "../../base/breadth-first.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type SeenStep, withStep } from "../../spec/model/sees.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import { ask, evaluateAction, type SpecPredicate, supposing } from "../evaluation/evaluate-spec.ts";
import { messagesFor, productOf } from "../evaluation/instances.ts";
import { Recorder } from "../evaluation/observe.ts";
import {
  handlesMessages,
  offForAction,
  offForQuestion,
  offForQueues,
  offForSeen,
  offForStep,
  offForTemporal,
  reducedNetworks,
} from "../ignore/ignore-off.ts";
import { type Parts, readerOf, Stepper, type Successor } from "./stepper.ts";

export interface Walk {
  /** The names of the properties to check; null for all. */
  readonly properties: PropertySelection;
  /** The breadth-first search stops after this many states. */
  readonly statesMax: number;
}

/** Runs a short search, and switches `m.ignore` off wherever dropping messages is unsound. Ignores spec errors. */
export function withNeededMessages(model: Model, walk: Walk): Model {
  model.switchIgnoreOff(offForTemporal(model, walk.properties));
  model.switchIgnoreOff(offForQueues(model));
  while (model.ignores.length > 0) {
    const found = supposing(() => firstReason(new Stepper(model), walk));
    if (found === null) break;
    model.switchIgnoreOff([found]);
  }
  return model;
}

function firstReason(stepper: Stepper, { properties, statesMax }: Walk): IgnoreOff | null {
  const checked = stepper.model.checkedProperties(properties);
  const states = new BreadthFirstQueue<Parts>();
  for (const parts of stepper.initialStates()) states.add(stepper.keyOf(parts), parts);
  for (const { state: parts, index } of states) {
    if (index >= statesMax) break;
    const successors = stepper.isInside(parts) ? stepper.expand(parts).successors : [];
    for (const reason of reasonsIn(stepper, checked, parts, successors)) return reason;
    for (const { parts: next } of successors) states.add(stepper.keyOf(next), next);
  }
  return null;
}

function* reasonsIn(
  stepper: Stepper,
  properties: readonly PropertyDefinition[],
  parts: Parts,
  successors: readonly Successor[],
): Generator<IgnoreOff> {
  const { model } = stepper;
  yield* actionReasons(stepper, parts);
  yield* seenReasons(stepper, properties, parts);
  for (const of of model.constraints) yield* asked(model, { kind: "constraint", of }, parts);
  if (successors.length === 0)
    for (const of of model.finals) yield* asked(model, { kind: "final", of }, parts);
  for (const of of properties) {
    if (of.premise !== null) yield* asked(model, { kind: "premise", of }, parts);
    if (!of.expected) continue;
    const holds = yield* asked(model, { kind: of.kind, of }, parts);
    if (of.kind !== "step") continue;
    const steps = successors.filter(({ instance }) => !of.except.includes(instance.action.name));
    for (const step of steps)
      yield* asked(model, { kind: "step", of }, parts, { after: step.parts, label: stepper.labelOf(step) });
    if (holds) continue;
    for (const network of reducedNetworks(model)) {
      const action =
        model.actions.find((one) => !of.except.includes(one.name) && handlesMessages(one, network)) ??
        steps.find((step) => step.ignored.length > 0 && stepper.keyOf(step.parts) === stepper.keyOf(parts))
          ?.instance.action;
      if (action !== undefined) yield* offForStep(network, of.name, action.name);
    }
  }
}

function* actionReasons({ model, instances }: Stepper, parts: Parts): Generator<IgnoreOff> {
  if (reducedNetworks(model).every(({ faultBudgets }) => faultBudgets.length === 0)) return;
  const partAt = readerOf(parts);
  for (const instance of instances) {
    const recorder = new Recorder();
    for (const message of messagesFor(instance, partAt)) evaluateAction(instance, message, partAt, recorder);
    yield* offForAction(model, instance.action, recorder.reads);
  }
}

function* seenReasons(
  { model, instances }: Stepper,
  properties: readonly PropertyDefinition[],
  parts: Parts,
): Generator<IgnoreOff> {
  const partAt = readerOf(parts);
  for (const instance of instances.filter(({ action }) => action.seenArguments !== undefined)) {
    const recorder = new Recorder();
    const written = messagesFor(instance, partAt)
      .flatMap((message) => evaluateAction(instance, message, partAt, recorder).outcomes)
      .flatMap(({ operations }) => operations);
    yield* offForSeen(model, properties, instance.action, [...recorder.reads, ...written]);
  }
}

/** Evaluates a predicate and yields any reasons to switch `m.ignore` off. Returns whether it holds for all bindings. */
function* asked(
  model: Model,
  question: SpecPredicate,
  before: Parts,
  { after, label }: { readonly after: Parts; readonly label: SeenStep | null } = {
    after: before,
    label: null,
  },
): Generator<IgnoreOff, boolean> {
  const recorder = new Recorder();
  const answers = productOf("bindings" in question.of ? question.of.bindings : []).map((bound) =>
    ask(
      question,
      question.kind === "step" ? withStep(question.of, bound, label) : bound,
      readerOf(before),
      readerOf(after),
      recorder,
    ),
  );
  yield* offForQuestion(model, question, recorder.reads, recorder.listed);
  return answers.every((answer) => answer === true);
}
