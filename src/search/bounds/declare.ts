/** Declares the model of a spec with other parameters. */

import { Stepper } from "../../engine/step/stepper.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";

export type ParameterAssignment = Readonly<Record<string, ParameterValue>>;

/** A model, with the values of all its parameters. */
export interface SizedModel {
  readonly parameters: ParameterAssignment;
  readonly model: Model;
}

/** A spec, or a loaded file. */
type DeclaringSpec = Pick<Spec, "resolve" | "instantiate">;

/** Returns null if the spec refuses the values, which it may do with any error. */
export function declaredWith(
  spec: DeclaringSpec,
  values: ParameterAssignment,
  shortcutsOff?: readonly string[],
): SizedModel | null {
  try {
    const parameters = spec.resolve(values);
    return { parameters, model: spec.instantiate(parameters, shortcutsOff) };
  } catch {
    return null;
  }
}

/** Like `declaredWith`, but also returns null if the model cannot start. */
export function startableWith(spec: DeclaringSpec, values: ParameterAssignment): SizedModel | null {
  const sized = declaredWith(spec, values);
  return sized !== null && canStart(sized) ? sized : null;
}

/** False if the steps of m.startAfter, or an m.initial, throw. They may need other nodes or a larger budget. */
export function canStart({ model }: SizedModel): boolean {
  try {
    if (model.hasInitial || model.givenSteps.length > 0) new Stepper(model).initialStates();
    return true;
  } catch {
    return false;
  }
}
