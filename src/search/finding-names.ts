/** The names under which a search reports its findings. Each name is reported once. */

import type { ViolationKind } from "../engine/step/trace.ts";
import type { Model } from "../spec/model/model.ts";

export const DEADLOCK = "deadlock";

/**
 * Names the failure of an action. If a property has the same name, the two failures must not hide each other.
 * The findings of a library differ already, because their names have the text of the assertion.
 * In TLA+, a name has only one definition.
 */
export function failureOfAction(model: Model, action: string): string {
  const { properties, constraints, driverHooks, frontEnd } = model;
  if (driverHooks !== null || frontEnd !== null) return action;
  const isShared = action === DEADLOCK || [...properties, ...constraints].some(({ name }) => name === action);
  return isShared ? `action ${action}` : action;
}

export function nameOfFinding(
  model: Model,
  { kind, name }: { readonly kind: ViolationKind; readonly name: string },
): string {
  return kind === "action-error" ? failureOfAction(model, name) : name;
}
