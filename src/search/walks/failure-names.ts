/** A simulation reports each failure once. A failure is a property, except for stalls and for the crashes of a library. */

import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { isByName, type PropertySelection, selectedAmong } from "../../spec/selection.ts";
import type { Violation, ViolationKind } from "../../step/trace.ts";
import { nameOfText } from "./causes/error-texts.ts";

/** Returns the rules that walks report without failing. There are none if the user has selected properties. */
export function warningsOf({ properties }: Model, selected: PropertySelection): PropertyDefinition[] {
  return isByName(selected) ? [] : selectedAmong(properties, selected).filter(({ isWarning }) => isWarning);
}

export const NO_CRASH = "NoCrash";

export function crashName(text: string): string {
  return `${NO_CRASH} (${nameOfText(text)})`;
}

export function isCrashName(name: string): boolean {
  return name.startsWith(`${NO_CRASH} (`);
}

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

const CRASH_INTRODUCTION = "the library crashed: ";

/** Returns the message of a violation of NoCrash. */
export function crashMessage(text: string): string {
  return CRASH_INTRODUCTION + text;
}

const STALL_INTRODUCTION = "no progress of ";

/** A stall does not settle its property: a later walk may still find a lasso. */
export function stallName(property: string): string {
  return STALL_INTRODUCTION + property;
}

export function isStallName(name: string): boolean {
  return name.startsWith(STALL_INTRODUCTION);
}

export function failureName(failure: Pick<Violation, "property" | "message"> & Partial<Violation>): string {
  const { kind, property, message } = failure;
  if (kind === "no-progress") return stallName(property);
  const isCrash = property === NO_CRASH && message.startsWith(CRASH_INTRODUCTION);
  return isCrash ? crashName(message.slice(CRASH_INTRODUCTION.length)) : (failure.failureName ?? property);
}
