/** A simulation reports each failure once. A failure is a property, except for stalls and for the crashes of a library. */

import type { Violation } from "../engine/step/trace.ts";
import type { PropertyDefinition } from "../spec/model/definitions.ts";
import type { Model } from "../spec/model/model.ts";
import { isByName, type PropertySelection, selectedAmong } from "../spec/selection.ts";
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
