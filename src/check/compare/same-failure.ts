/**
 * Tests whether another version of a spec fails along the steps of a counterexample, whatever their effects are. Any one
 * step, or none, may stand for an action that this version lacks. Each path is a real one, so a failure is certain. But the
 * test is no search, and it follows no loop: it can miss a failure.
 */

import { firstByKey } from "../../base/maps.ts";
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import type { DecodedTrace } from "../../engine/step/evaluate.ts";
import { findingsAt } from "../../engine/step/scenario.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { declaredWith } from "../../search/bounds/declare.ts";
import type { Model } from "../../spec/model/model.ts";
import type { LoadedFile } from "../load/load-spec.ts";
import { expansionsOf } from "./first-difference.ts";

const PATHS_MAX = 30;

export type Counterexample = Pick<Violation, "kind" | "property" | "trace" | "cannotEnd">;

/** The parameters of the failing check, and the shortcuts that it had off. */
export interface FailingModel {
  readonly parameters: ParameterAssignment;
  readonly shortcutsOff?: readonly string[] | undefined;
}

/**
 * Returns the changed parameters with which the spec fails in the same way, or null. They include `switches`. A variant
 * often replaces an action by setting its budget to 0, so each such budget is tried too.
 */
export function sameFailureWith(
  switches: ParameterAssignment,
  loaded: LoadedFile,
  { parameters, shortcutsOff }: FailingModel,
  failure: Counterexample,
): ParameterAssignment | null {
  if (failure.kind === "temporal" || failure.kind === "no-progress") return null;
  const declared = (changes: ParameterAssignment) =>
    declaredWith(loaded, { ...parameters, ...changes }, shortcutsOff)?.model ?? null;
  const fails = (model: Model | null) =>
    model !== null && supposing(() => failsAlong(model, failure)) === true;
  const model = declared(switches);
  if (model === null) return null;
  const ownSteps = failure.trace.slice(1).filter((step) => !hasAction(model, step)).length;
  // The lack of an action may itself cause a deadlock.
  if (ownSteps > 0 && failure.kind === "deadlock") return null;
  if (fails(model)) return switches;
  if (ownSteps === 0) return null;
  const raised = Object.entries(loaded.spec.parameters).flatMap(([name, one]): ParameterAssignment[] =>
    one.type === "integer" && !one.fault && parameters[name] === 0
      ? [{ ...switches, [name]: Math.min(ownSteps, one.max) }]
      : [],
  );
  return raised.find((changes) => fails(declared(changes))) ?? null;
}

function hasAction({ actions }: Model, { actionName }: TraceStep): boolean {
  return actions.some(({ name }) => name === actionName);
}

function failsAlong(model: Model, { kind, property, trace, cannotEnd }: Counterexample): boolean {
  const stepper = new Stepper(model, { keepsIgnored: true });
  let paths = stepper
    .initialStates()
    .slice(0, PATHS_MAX)
    .map((parts): DecodedTrace => ({ states: [parts], actions: [], label: null }));
  for (const step of trace.slice(1)) {
    const longer = paths.flatMap((path) => continuations(stepper, path, step));
    paths = firstByKey(longer, ({ states }) => stepper.keyOf(states.at(-1)!)).slice(0, PATHS_MAX);
  }
  return paths.some((path) =>
    findingsAt(stepper, path, { mayBeStuck: cannotEnd === true }).some(
      (one) => one.kind === kind && one.name === property,
    ),
  );
}

function continuations(stepper: Stepper, path: DecodedTrace, step: TraceStep): DecodedTrace[] {
  const last = path.states.at(-1)!;
  if (!stepper.isInside(last)) return [];
  const isShared = hasAction(stepper.model, step);
  const successors = isShared
    ? expansionsOf(stepper, last, step).flatMap((one) =>
        one.successors.filter(({ text }) => text === step.action),
      )
    : stepper.expand(last).successors;
  const longer = successors.map((made) => ({
    states: [...path.states, made.parts],
    actions: [...path.actions, made.instance.action.name],
    label: stepper.labelOf(made),
  }));
  return isShared ? longer : [path, ...longer];
}
