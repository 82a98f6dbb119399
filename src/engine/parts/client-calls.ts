/**
 * Finds the types of operation that the clients of `m.linearizable` call, but that never return. The property checks
 * no result of such a type. Keeping the types in the monitor would multiply the states, so the workers save notes.
 */
import { isRecord } from "immutable";
import type { Monitor, MonitorEvent } from "../../spec/linearizable/monitor.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { NOTE_TAGS } from "./note-tags.ts";
import type { PartValues } from "./part-values.ts";

/** Tags a note (see `saveNote`). The monitor's ordinal and the code points of a type follow. */
const NOTE = NOTE_TAGS.clientCalls;

/** The fields that may hold the type of an operation. */
const TYPE_FIELDS = ["type", "kind", "op"];

function typeOf(operation: unknown): string {
  if (typeof operation === "string") return operation;
  const fields: Record<string, unknown> = isRecord(operation)
    ? operation.toObject()
    : isValueObject(operation)
      ? operation
      : {};
  const type = TYPE_FIELDS.map((name) => fields[name]).find((one) => typeof one === "string");
  return type ?? (isRecord(operation) ? recordTypeOf(operation as never).name : typeof operation);
}

export class ClientCalls {
  readonly #parts: PartValues;
  /** By the name of the property, which is also the name of the variable. */
  readonly #monitors: ReadonlyMap<string, StateVariable>;

  constructor(parts: PartValues, model: Model) {
    this.#parts = parts;
    this.#monitors = new Map([...model.monitors].map((variable) => [variable.name, variable]));
  }

  /** Notes the open calls of a state in which a property is evaluated. A call that a budget disables is in no state. */
  noteState(property: string, ids: Int32Array): void {
    const variable = this.#monitors.get(property);
    if (variable === undefined) return;
    const { open } = this.#parts.value(variable.ordinal, ids[variable.firstSlot]) as Monitor;
    for (const operation of open.values()) this.#note(NOTE.open, variable, operation);
  }

  /** Notes an event that is applied to the value `before` of any variable. */
  noteEvent(variable: StateVariable, before: unknown, given: unknown): void {
    if (this.#monitors.get(variable.name) !== variable) return;
    const event = given as MonitorEvent;
    if (event.does === "returns")
      this.#note(NOTE.returned, variable, (before as Monitor).open.get(event.client));
  }

  /** Returns the types of operation that were open in some state, and never returned. */
  unreturned(property: string): string[] {
    const variable = this.#monitors.get(property);
    if (variable === undefined) return [];
    const [open, returned] = [new Set<string>(), new Set<string>()];
    for (const [tag, ordinal, ...type] of this.#parts.notes())
      if ((tag === NOTE.open || tag === NOTE.returned) && ordinal === variable.ordinal)
        (tag === NOTE.open ? open : returned).add(String.fromCodePoint(...type));
    return [...open].filter((type) => !returned.has(type)).sort();
  }

  #note(tag: number, { ordinal }: StateVariable, operation: unknown): void {
    this.#parts.saveNote([tag, ordinal, ...Array.from(typeOf(operation), (one) => one.codePointAt(0)!)]);
  }
}
