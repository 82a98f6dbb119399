/**
 * Finds the types of operation that the clients of `m.linearizable` call, but that never return, or stay open in a state
 * without a step. The property checks no result of those. Keeping the types in the monitor would multiply the states, so the
 * workers save notes.
 */
import { isRecord } from "immutable";
import { type Monitor, type MonitorEvent, possibleResults } from "../../spec/linearizable/monitor.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { inAnyOrder } from "../../spec/values/order-reads.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { NOTE_TAGS } from "./note-tags.ts";
import type { PartValues } from "./part-values.ts";

/** Tags a note (see `saveNote`). The monitor's ordinal and the code points of a type follow. */
const NOTE = NOTE_TAGS.clientCalls;

/** A state without a step is final, or a bound excuses it. */
type End = "final" | "bound";

const OPEN_AT: Readonly<Record<End, number>> = { final: NOTE.openAtEnd, bound: NOTE.openAtBound };

/** The fields that may hold the type of an operation. */
const TYPE_FIELDS = ["type", "kind", "op"];

export function typeOf(operation: unknown): string {
  if (typeof operation === "string") return operation;
  const fields: Record<string, unknown> = isRecord(operation)
    ? operation.toObject()
    : isValueObject(operation)
      ? operation
      : {};
  const type = TYPE_FIELDS.map((name) => fields[name]).find((one) => typeof one === "string");
  return type ?? (isRecord(operation) ? recordTypeOf(operation as never).name : typeof operation);
}

/** Returns the open operations that need not wait, each after its client. */
export function overdueIn(monitor: Monitor): (readonly [client: unknown, operation: unknown])[] {
  return [...inAnyOrder(monitor.open)].filter(([client]) => possibleResults(monitor, client).length > 0);
}

export class ClientCalls {
  readonly #parts: PartValues;
  /** By the name of the property, which is also the name of the variable. */
  readonly #monitors: ReadonlyMap<string, StateVariable>;
  readonly #faultBudgets: readonly StateVariable[];

  constructor(parts: PartValues, model: Model) {
    this.#parts = parts;
    this.#monitors = new Map([...model.monitors].map((variable) => [variable.name, variable]));
    this.#faultBudgets = model.variables.filter(({ role, fault }) => role === "budget" && fault);
  }

  /** Notes the open calls of a state in which a property is evaluated. A call that a budget disables is in no state. */
  noteState(property: string, ids: Int32Array): void {
    const variable = this.#monitors.get(property);
    if (variable === undefined) return;
    const { open } = this.#parts.value(variable.ordinal, ids[variable.firstSlot]) as Monitor;
    for (const operation of open.values()) this.#note(NOTE.open, variable, operation);
  }

  /** Notes the open calls of a state without a step, unless a fault may have interrupted them, or they must wait. */
  noteEnd(ids: Int32Array, end: End): void {
    if (this.#monitors.size === 0) return;
    const partOf = ({ ordinal, firstSlot }: StateVariable): unknown =>
      this.#parts.value(ordinal, ids[firstSlot]);
    if (this.#faultBudgets.some((budget) => partOf(budget) !== budget.initial([]))) return;
    for (const variable of this.#monitors.values())
      for (const [, operation] of overdueIn(partOf(variable) as Monitor))
        this.#note(OPEN_AT[end], variable, operation);
  }

  /** Notes a faulty step, unless it spends a fault budget. No state shows such a fault. `steps` has its (slot, code) pairs. */
  noteFault(steps: Int32Array): void {
    if (this.#monitors.size === 0) return;
    const slots = steps.filter((_, at) => at % 2 === 0);
    if (!this.#faultBudgets.some(({ firstSlot }) => slots.includes(firstSlot)))
      this.#parts.saveNote([NOTE.uncountedFault]);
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
    const returned = this.#typesNoted(NOTE.returned, property);
    return this.#typesNoted(NOTE.open, property).filter((type) => !returned.includes(type));
  }

  /** Returns the types of operation that `noteEnd` has found. */
  openAtEnd(property: string, end: End): string[] {
    return this.#typesNoted(OPEN_AT[end], property);
  }

  /** Whether a result of `openAtEnd` may be due to a fault. */
  get hasUncountedFault(): boolean {
    return [...this.#parts.notes()].some(([tag]) => tag === NOTE.uncountedFault);
  }

  #typesNoted(wanted: number, property: string): string[] {
    const variable = this.#monitors.get(property);
    if (variable === undefined) return [];
    return [...this.#parts.notes()]
      .filter(([tag, ordinal]) => tag === wanted && ordinal === variable.ordinal)
      .map((words) => String.fromCodePoint(...words.slice(2)))
      .sort();
  }

  #note(tag: number, { ordinal }: StateVariable, operation: unknown): void {
    this.#parts.saveNote([tag, ordinal, ...Array.from(typeOf(operation), (one) => one.codePointAt(0)!)]);
  }
}
