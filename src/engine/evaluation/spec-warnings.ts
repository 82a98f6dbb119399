/**
 * Warns about likely mistakes that show in a model's values: a misspelled or missing field, messages that no action
 * receives, an action for messages that are never sent. Specs are not type-checked, so these mistakes throw nothing.
 *
 * The values are inspected when the search ends, and only in variables with few values; a small model shows a mistake
 * too. Each pattern may be intended, so it is a warning and not an error.
 */

import { isCollection, isMap, isRecord } from "immutable";
import type { SourceLocation } from "../../spec/call-site.ts";
import { isNear, isProbe } from "../../spec/did-you-mean.ts";
import { type Monitor, withInterrupted } from "../../spec/linearizable/monitor.ts";
import type { Model } from "../../spec/model/model.ts";
import { placeOfWord } from "../../spec/source-facts.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { isId } from "../../spec/values/ids.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { ask, initialPart, supposing } from "./evaluate-spec.ts";
import { productOf } from "./instances.ts";
import { partsOf, Recorder } from "./observe.ts";

/** Variables with more values are not inspected. */
export const VALUES_MAX = 2_000;

export interface SpecWarning {
  readonly kind: "field" | "unreceived" | "unsent" | "outside";
  /** A state variable; a module variable for "outside", and an action for "unsent". */
  readonly name: string;
  /** The text of the warning, without a final full stop. */
  readonly message: string;
  readonly location: SourceLocation | null;
}

/**
 * Returns the warnings about a model. `valuesOf` gives a variable's values or a network's messages, or null if there
 * are too many. `isRead` says whether any action read a network.
 */
export function specWarningsIn(
  model: Model,
  valuesOf: (variable: StateVariable) => readonly unknown[] | null,
  isRead: (variable: StateVariable) => boolean,
): SpecWarning[] {
  const valuesIn = new Map(
    model.variables.map((variable) => [variable, variable.role === "budget" ? null : valuesOf(variable)]),
  );
  const specWarnings = [...valuesIn].flatMap(([variable, values]) => {
    if (values === null) return [];
    // The monitor's own optional field is no mistake of the spec.
    if (model.monitors.has(variable))
      return fieldSlips(
        variable,
        values.map((monitor) => withInterrupted(monitor as Monitor)),
      );
    if (variable.network === null) return fieldSlips(variable, values);
    return [...fieldSlips(variable, values), ...messageSlips(model, variable, values, isRead(variable))];
  });
  return [...specWarnings, ...missedFields(model, (variable) => valuesIn.get(variable)!)];
}

/** Finds fields that a property reads but no value object has, by evaluating each property on the initial values. */
function missedFields(
  model: Model,
  valuesOf: (variable: StateVariable) => readonly unknown[] | null,
): SpecWarning[] {
  const starts = model.variables.filter(({ role }) => role === "cell" || role === "perNode");
  if (!starts.some((variable) => valuesOf(variable)?.some(isValueObject))) return [];
  const kindAt = (slot: number): StateVariable =>
    model.variables.find(({ firstSlot, slotCount }) => slot < firstSlot + slotCount)!;
  const parts = partsOf((slot) => initialPart(kindAt(slot), slot));
  return model.properties.flatMap((of) => {
    const [bound] = productOf(of.bindings);
    const recorder = new Recorder();
    if (bound === undefined) return [];
    supposing(() => ask({ kind: of.kind, of }, bound, parts, parts, recorder));
    const missed = recorder.missed.find(
      ({ slot, field }) =>
        !isProbe(field) &&
        !(field in Object.prototype) &&
        valuesOf(kindAt(slot))?.every((value) => !isValueObject(value) || !(field in value)),
    );
    if (missed === undefined) return [];
    const { name } = kindAt(missed.slot);
    const message = `${of.name} reads the field ${missed.field} of ${name}, but no value of ${name} has that field`;
    const location = placeOfWord(missed.field, of.location);
    return [{ kind: "field" as const, name, message, location }];
  });
}

/** A set of field names that value objects were seen with, at one path such as `server.log[]`. */
interface Shape {
  readonly fields: readonly string[];
  /**
   * By field: the strings and booleans seen in it. If two shapes have disjoint values in a common field, such as
   * `type`, they are assumed to differ on purpose.
   */
  readonly tags: ReadonlyMap<string, Set<unknown>>;
}

function fieldSlips(variable: StateVariable, values: readonly unknown[]): SpecWarning[] {
  const shapesAt = new Map<string, Map<string, Shape>>();
  for (const value of values) noteShapes(variable.name, value, shapesAt);
  const specWarnings: SpecWarning[] = [];
  for (const place of [...shapesAt.keys()].sort()) {
    const byFields = shapesAt.get(place)!;
    const shapes = [...byFields.values()].sort((a, b) => (a.fields.join() < b.fields.join() ? -1 : 1));
    shapes.forEach((one, at) => {
      for (const other of shapes.slice(at + 1)) {
        const warning = slipBetween(one, other);
        if (warning === null) continue;
        const location = placeOfWord(warning.word, variable.place);
        const message = `${place}: ${warning.message}`;
        specWarnings.push({ kind: "field", name: variable.name, message, location });
      }
    });
  }
  return specWarnings;
}

function noteShapes(place: string, value: unknown, shapesAt: Map<string, Map<string, Shape>>): void {
  if (typeof value !== "object" || value === null || isId(value)) return;
  if (isValueObject(value)) {
    const fields = Object.keys(value).sort();
    const of = typeof value.type === "string" ? `${place} ${value.type}` : place;
    if (!shapesAt.has(of)) shapesAt.set(of, new Map());
    const shapes = shapesAt.get(of)!;
    const key = fields.join();
    if (!shapes.has(key))
      shapes.set(key, { fields, tags: new Map(fields.map((field) => [field, new Set()])) });
    const { tags } = shapes.get(key)!;
    for (const field of fields) {
      const item = value[field];
      if (typeof item === "string" || typeof item === "boolean") tags.get(field)!.add(item);
      noteShapes(`${place}.${field}`, item, shapesAt);
    }
  } else if (isRecord(value))
    for (const [field, item] of Object.entries(value.toObject()))
      noteShapes(`${place}.${field}`, item, shapesAt);
  else if (isMap(value))
    for (const item of [...value.keys(), ...value.values()]) noteShapes(`${place}[]`, item, shapesAt);
  else if (isCollection(value))
    for (const item of value as unknown as Iterable<unknown>) noteShapes(`${place}[]`, item, shapesAt);
}

/** Returns a warning if two shapes differ as if by mistake, else null. `word` locates the mistake in the spec. */
function slipBetween(one: Shape, other: Shape): { readonly message: string; readonly word: string } | null {
  const common = one.fields.filter((field) => other.fields.includes(field));
  const areTwo = common.some((field) => {
    const [ours, theirs] = [one.tags.get(field)!, other.tags.get(field)!];
    return ours.size > 0 && theirs.size > 0 && [...ours].every((value) => !theirs.has(value));
  });
  if (areTwo) return null;
  const [more, less] = one.fields.length >= other.fields.length ? [one, other] : [other, one];
  const only = more.fields.filter((field) => !less.fields.includes(field));
  const [lacked] = less.fields.filter((field) => !more.fields.includes(field));
  if (lacked === undefined)
    return {
      message: `some values have the field ${only.join(", ")} and others do not; if this is intended, set the missing field to null`,
      word: only[0],
    };
  if (only.length > 1 || less.fields.length !== more.fields.length || !isNear(only[0], lacked)) return null;
  const message = `possible typo: some values have the field ${only[0]}, and others have the field ${lacked}`;
  return { message, word: lacked };
}

function messageSlips(
  model: Model,
  variable: StateVariable,
  messages: readonly unknown[],
  isRead: boolean,
): SpecWarning[] {
  const receivers = model.actions.filter(
    ({ receive, transport }) => receive?.network === variable && transport === null,
  );
  if (receivers.length === 0) {
    const message = `Messages are sent on ${variable.name}, but no action receives them`;
    const isLost = messages.length > 0 && !isRead;
    return isLost ? [{ kind: "unreceived", name: variable.name, message, location: variable.place }] : [];
  }
  const received = receivers.map(({ receive }) => receive!.type);
  const sent = new Set(messages.map((message) => typeOf(message)));
  const specWarnings = receivers
    .filter(({ receive }) => receive!.type !== null && !sent.has(receive!.type))
    .map(
      ({ name, receive, location }): SpecWarning => ({
        kind: "unsent",
        name,
        message: `Action ${name} is never enabled: no message of type ${receive!.type} is ever sent on ${variable.name}`,
        location,
      }),
    );
  if (isRead || received.includes(null)) return specWarnings;
  for (const type of [...sent].sort()) {
    if (received.includes(type)) continue;
    const near = received.find((one) => type !== null && !sent.has(one) && isNear(one!, type));
    specWarnings.push({
      kind: "unreceived",
      name: variable.name,
      message:
        type === null
          ? `A message without a type is sent on ${variable.name}, but no action receives it: every m.receive() on ${variable.name} requires a type`
          : `Messages of type ${type} are sent on ${variable.name}, but no action receives them${near === undefined ? "" : `; did you mean ${near}?`}`,
      location: type === null ? variable.place : placeOfWord(`type: ${JSON.stringify(type)}`, variable.place),
    });
  }
  return specWarnings;
}

function typeOf(message: unknown): string | null {
  const { type } = message as { readonly type?: unknown };
  return typeof type === "string" ? type : null;
}
