/** Selects the properties of a check: by a list of names, or by a filter that also takes properties added later. */
import { isTemporal, type PropertyDefinition } from "./model/definitions.ts";

/**
 * Each property is either safety or temporal, so a check of both covers a spec. Reachability goals count as safety.
 * The guarantees are the properties that `m.guarantees` names.
 */
export const PROPERTY_CLASSES = ["safety", "temporal", "guarantees"] as const;

export type PropertyClass = (typeof PROPERTY_CLASSES)[number];

/** The options `only` and `skipProperties`. Each model applies the filter anew, because parameters may add properties. */
export interface PropertyFilter {
  readonly only: PropertyClass | null;
  readonly skipped: readonly string[];
}

/** Null selects all properties. */
export type PropertySelection = readonly string[] | PropertyFilter | null;

export function isNameList(selection: PropertySelection): selection is readonly string[] {
  return Array.isArray(selection);
}

export function filterOf(selection: PropertySelection): PropertyFilter | null {
  return isNameList(selection) ? null : selection;
}

/** Returns the names that a selection lists or skips. A model must declare all of them. */
export function namesIn(selection: PropertySelection): readonly string[] {
  return isNameList(selection) ? selection : (selection?.skipped ?? []);
}

/** Whether each selected property was named, by the user or by the spec's `m.guarantees`. */
export function isByName(selection: PropertySelection): boolean {
  return isNameList(selection) || selection?.only === "guarantees";
}

/** Whether a selection asks for certain properties, and does not merely leave some out. */
export function isTargeted(selection: PropertySelection): boolean {
  return isByName(selection) || filterOf(selection)?.only === "temporal";
}

type Selectable = Pick<PropertyDefinition, "name" | "kind" | "role" | "isGuarantee">;

/** Returns the selected properties. A TLA+ formula with several parts is temporal as a whole if one part is. */
export function selectedAmong<Property extends Selectable>(
  properties: readonly Property[],
  selection: PropertySelection,
): readonly Property[] {
  if (selection === null) return properties;
  if (isNameList(selection)) return properties.filter(({ name }) => selection.includes(name));
  const { only, skipped } = selection;
  const temporal = properties.filter(({ kind, role }) => isTemporal(kind) && role === undefined);
  const classOf = (name: string): PropertyClass =>
    temporal.some((one) => one.name === name) ? "temporal" : "safety";
  const isInClass = ({ name, isGuarantee }: Property): boolean =>
    only === "guarantees" ? isGuarantee === true : classOf(name) === only;
  return properties.filter((one) => !skipped.includes(one.name) && (only === null || isInClass(one)));
}
