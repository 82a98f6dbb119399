/** The state of a walk on live nodes. Its values are not encoded or stored, because they seldom occur twice. */
import { is } from "immutable";
import type { Parts } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import { HIDDEN, isValueObject } from "../../spec/values/value.ts";

export interface LiveState {
  readonly parts: Parts;
  /**
   * The parts as properties get them. A slot keeps its object until its visible content changes, so `===` tells whether
   * a step has changed a slot. A node's hidden field may therefore be out of date.
   */
  readonly shown: Parts;
}

type Fields = Readonly<Record<string, unknown>>;

/** Whether a value is a node or a message of the library. */
export function isOfLibrary(part: unknown): part is Fields {
  return isValueObject(part) && HIDDEN in part;
}

export function holdsNode({ variable: { firstSlot, slotCount } }: LiveLibrary, slot: number): boolean {
  return slot >= firstSlot && slot < firstSlot + slotCount;
}

/** Whether two parts are equal, apart from a node's hidden field. */
export function looksSame(one: unknown, other: unknown): boolean {
  if (!isOfLibrary(one) || !isOfLibrary(other)) return is(one, other);
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) => name === HIDDEN || is(one[name], other[name]))
  );
}

export function nextState({ parts: old, shown }: LiveState, parts: Parts): LiveState {
  const next = [...shown];
  for (let slot = 0; slot < parts.length; slot++)
    if (parts[slot] !== old[slot] && !looksSame(parts[slot], old[slot])) next[slot] = parts[slot];
  return { parts, shown: next };
}
