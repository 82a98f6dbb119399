/**
 * Converts ITF to the plain data of a test. A set or tuple becomes an array, and a map becomes an object. A key that is
 * no string, number or boolean becomes its JSON text, with sorted fields.
 */

import { isFields } from "../../engine/step/pattern.ts";
import type { Itf, ItfState } from "../../engine/step/trace.ts";
import { type ItfFields, mapEntries } from "../../report/itf.ts";
import type { PassingStep } from "./api.ts";
import type { Named } from "./plain-types.ts";
import type { ItfEvent } from "./transferred.ts";

type Convert = (value: Itf) => unknown;

function converted(value: Itf, convert: Convert): unknown {
  if (typeof value !== "object" || value === null) return value;
  const fields = value as ItfFields;
  const items = Array.isArray(value) ? value : (fields["#set"] ?? fields["#tup"]);
  if (Array.isArray(items)) return items.map(convert);
  const entries = mapEntries(value);
  if (entries !== null)
    return Object.fromEntries(entries.map(([key, item]) => [keyText(plainCopy(key)), convert(item)]));
  if (typeof fields["#bigint"] === "string") return BigInt(fields["#bigint"]);
  const text = fields["#unserializable"];
  if (text !== undefined) return text === "undefined" ? undefined : text;
  return withValues(fields, convert);
}

function withValues(fields: ItfFields, convert: Convert): Named<unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, item]) => [name, convert(item)]));
}

export function keyText(key: unknown): string {
  return typeof key === "object" && key !== null ? JSON.stringify(key, withSortedFields) : String(key);
}

function withSortedFields(_name: string, value: unknown): unknown {
  if (!isFields(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Returns a value that shares nothing, so that the user's code may change it. */
export function plainCopy(value: Itf): unknown {
  return converted(value, plainCopy);
}

export function plainInitial(state: ItfState): Named<unknown> {
  return withValues(state, plainCopy);
}

/** Converts steps. Their states share the frozen values that they share in ITF. */
export class PlainStepConverter {
  readonly #frozen = new WeakMap<object, unknown>();

  stepOf({ fifoLinks: _, ...event }: ItfEvent, state: ItfState): PassingStep {
    const messages = (list: readonly Itf[]): Named<unknown>[] => list.map(plainCopy) as Named<unknown>[];
    return {
      ...event,
      arguments: withValues(event.arguments, plainCopy),
      received: messages(event.received),
      sent: messages(event.sent),
      lost: messages(event.lost),
      doubled: messages(event.doubled),
      state: this.#shared(state) as Named<unknown>,
    };
  }

  readonly #shared = (value: Itf): unknown => {
    if (typeof value !== "object" || value === null) return value;
    return this.#frozen.getOrInsertComputed(value, () => Object.freeze(converted(value, this.#shared)));
  };
}
