/**
 * Packs a static snapshot into a JSON value that is small enough to embed. Each distinct value and subvalue is stored
 * once, and a step lists only the values that it changed. After unpacking, equal values are the same object, so
 * comparing two states of a trace is fast.
 *
 * Assumes that all states of a trace have the same variables, and that each variable always has the same owners.
 */

import type { Itf, ItfState, TraceMessage, TraceStep } from "../../engine/step/trace.ts";
import type { BoundResult } from "../../search/result.ts";
import { MESSAGE_WORDS, mapEntries } from "../itf.ts";
import type { PageHeader, ShownTrace, Snapshot } from "./page-data.ts";

export interface PackedSnapshot {
  readonly format: 1;
  /** Only the links of 0.10.0 and earlier have `bounds`. */
  readonly subject: PageHeader & { readonly bounds?: readonly BoundResult[] };
  /** The distinct lists of field names. Packed objects refer to them by index. */
  readonly shapes: readonly (readonly string[])[];
  /** The distinct values. Steps and later values refer to them by index. */
  readonly values: readonly PackedValue[];
  readonly texts: readonly string[];
  readonly traces: readonly PackedTrace[];
}

/** A primitive, or `[shape, ...fields]` as indexes into `shapes` and `values`. For a list, `shape` is LIST. */
type PackedValue = null | boolean | number | string | readonly number[];

const LIST = -1;

type Slot = readonly [variable: string] | readonly [variable: string, owner: Itf];

interface PackedTrace extends Omit<ShownTrace, "steps"> {
  /** The slots that steps write to. A slot is a variable, or one owner's part of a variable. */
  readonly slots: readonly Slot[];
  readonly steps: readonly PackedStep[];
  /** The field `given` of the first step. */
  readonly given?: PackedTrace;
}

/** Fields that are false or empty are omitted. */
interface PackedStep extends Partial<Record<(typeof MESSAGE_WORDS)[number], readonly PackedMessage[]>> {
  readonly step: number;
  readonly action?: string;
  readonly name?: string;
  readonly inner?: TraceStep["innerAction"];
  readonly at?: TraceStep["location"];
  readonly args?: TraceStep["arguments"];
  /** The kind of fault, or true if the kind is unknown. */
  readonly fault?: NonNullable<TraceStep["faultKind"]> | true;
  readonly relevant?: true;
  readonly discardsItself?: true;
  readonly choice?: TraceStep["choice"];
  readonly operations?: TraceStep["operations"];
  readonly enabled?: readonly number[];
  /** The changes, as pairs of indexes: slot, value, slot, value, ... */
  readonly set?: readonly number[];
}

type PackedMessage = readonly [network: number, from: number, to: number, message: number, stays?: true];

export function packSnapshot({ subject, traces }: Snapshot): PackedSnapshot {
  const shapes = new Pool<readonly string[]>();
  const values = new Pool<PackedValue>();
  const texts = new Pool<string>();
  const numberOf = (value: Itf): number => {
    if (typeof value !== "object" || value === null) return values.numberOf(value);
    const shape = Array.isArray(value) ? LIST : shapes.numberOf(Object.keys(value));
    return values.numberOf([shape, ...Object.values(value).map(numberOf)]);
  };
  const owned = new Set(
    // Store per-node variables node by node, except in TLA+, where a variable's domain may change between states.
    subject.declared.variables
      .filter(({ owners }) => owners.length > 0 && subject.declared.notation === undefined)
      .map(({ name }) => name),
  );
  const packed = traces.map((trace) => packTrace(trace, owned, numberOf, texts));
  return {
    format: 1,
    subject,
    shapes: shapes.items,
    values: values.items,
    texts: texts.items,
    traces: packed,
  };
}

export function unpackSnapshot(packed: PackedSnapshot): Snapshot {
  const { texts, traces } = packed;
  const { bounds = [], ...subject } = packed.subject;
  const hit = bounds.filter(({ hit }) => hit).map(({ name, limit }) => `${name} ${limit ?? ""}`.trimEnd());
  if (hit.length > 0) subject.facts = [{ label: "bounds reached", value: hit.join(", ") }, ...subject.facts];
  const values = unpackValues(packed);
  return { subject, traces: traces.map((trace) => unpackTrace(trace, values, texts)) };
}

class Pool<T> {
  readonly items: T[] = [];
  readonly #numbers = new Map<string, number>();

  numberOf(item: T): number {
    return this.#numbers.getOrInsertComputed(JSON.stringify(item), () => this.items.push(item) - 1);
  }
}

function unpackValues({ shapes, values }: PackedSnapshot): Itf[] {
  const made: Itf[] = [];
  for (const entry of values) {
    if (typeof entry !== "object" || entry === null) made.push(entry);
    else {
      const [shape, ...parts] = entry;
      const items = parts.map((part) => made[part]!);
      const fields = shapes[shape];
      made.push(
        fields === undefined ? items : Object.fromEntries(fields.map((field, at) => [field, items[at]])),
      );
    }
  }
  return made;
}

function packTrace(
  trace: ShownTrace,
  owned: ReadonlySet<string>,
  numberOf: (value: Itf) => number,
  texts: Pool<string>,
): PackedTrace {
  const slots = new Pool<Slot>();
  const last = new Map<number, number>();
  const steps = trace.steps.map((step): PackedStep => {
    const set: number[] = [];
    for (const [slot, value] of partsOf(step.state, owned)) {
      const [at, number] = [slots.numberOf(slot), numberOf(value)];
      if (last.get(at) !== number) set.push(at, number);
      last.set(at, number);
    }
    const message = ({ network, from, to, message, stays }: TraceMessage): PackedMessage => [
      texts.numberOf(network),
      from === null ? -1 : texts.numberOf(from),
      texts.numberOf(to),
      numberOf(message),
      ...((stays ? [stays] : []) as [true?]),
    ];
    const moved = MESSAGE_WORDS.filter((word) => step[word].length > 0);
    return {
      step: step.step,
      ...(step.action === null ? {} : { action: step.action }),
      ...(step.actionName === null ? {} : { name: step.actionName }),
      ...(step.innerAction && { inner: step.innerAction }),
      ...(step.location === null ? {} : { at: step.location }),
      ...(Object.keys(step.arguments).length === 0 ? {} : { args: step.arguments }),
      ...(step.fault ? { fault: step.faultKind ?? true } : {}),
      ...(step.relevant ? { relevant: true } : {}),
      ...(step.choice === null ? {} : { choice: step.choice }),
      ...Object.fromEntries(moved.map((word) => [word, step[word].map(message)])),
      ...(step.discardsItself && { discardsItself: true }),
      ...(step.operations && { operations: step.operations }),
      ...(step.enabled.length === 0 ? {} : { enabled: step.enabled.map((text) => texts.numberOf(text)) }),
      ...(set.length === 0 ? {} : { set }),
    };
  });
  const given = trace.steps[0]?.given;
  return {
    ...trace,
    slots: slots.items,
    steps,
    ...(given && { given: packTrace({ title: "", steps: given, failure: null }, owned, numberOf, texts) }),
  };
}

function partsOf(state: ItfState, owned: ReadonlySet<string>): (readonly [Slot, Itf])[] {
  return Object.entries(state).flatMap(([variable, value]): (readonly [Slot, Itf])[] => {
    const entries = owned.has(variable) ? mapEntries(value) : null;
    if (entries === null || entries.length === 0) return [[[variable], value]];
    return entries.map(([owner, part]) => [[variable, owner], part]);
  });
}

function unpackTrace(packed: PackedTrace, values: readonly Itf[], texts: readonly string[]): ShownTrace {
  const { slots, given, ...trace } = packed;
  const filled: Itf[] = [];
  let state: ItfState = {};
  const steps = trace.steps.map((step): TraceStep => {
    const set = step.set ?? [];
    if (set.length > 0) {
      const touched = new Set<string>();
      for (let i = 0; i < set.length; i += 2) {
        filled[set[i]] = values[set[i + 1]]!;
        touched.add(slots[set[i]][0]);
      }
      state = stateOf(state, slots, filled, touched);
    }
    const message = ([network, from, to, content, stays]: PackedMessage): TraceMessage => ({
      network: texts[network],
      from: from < 0 ? null : texts[from],
      to: texts[to],
      message: values[content]!,
      ...(stays && { stays }),
    });
    return {
      step: step.step,
      action: step.action ?? null,
      actionName: step.name ?? null,
      location: step.at ?? null,
      ...(step.inner && { innerAction: step.inner }),
      arguments: step.args ?? {},
      fault: step.fault !== undefined,
      ...(step.fault === undefined || step.fault === true ? {} : { faultKind: step.fault }),
      relevant: step.relevant ?? false,
      choice: step.choice ?? null,
      sent: (step.sent ?? []).map(message),
      received: (step.received ?? []).map(message),
      discarded: (step.discarded ?? []).map(message),
      lost: (step.lost ?? []).map(message),
      doubled: (step.doubled ?? []).map(message),
      ...(step.discardsItself && { discardsItself: true }),
      ...(step.operations && { operations: step.operations }),
      enabled: (step.enabled ?? []).map((text) => texts[text]),
      state,
    };
  });
  if (given !== undefined) steps[0] = { ...steps[0], given: unpackTrace(given, values, texts).steps };
  return { ...trace, steps };
}

/** Builds the next state. Variables that are not in `touched` share their values with `before`. */
function stateOf(
  before: ItfState,
  slots: readonly Slot[],
  filled: readonly Itf[],
  touched: ReadonlySet<string>,
): ItfState {
  const made: Record<string, Itf> = {};
  const maps = new Map<string, Itf[]>();
  for (const [at, [variable, owner]] of slots.entries()) {
    if (!touched.has(variable)) made[variable] = before[variable]!;
    else if (owner === undefined) made[variable] = filled[at]!;
    else {
      maps.getOrInsert(variable, []).push([owner, filled[at]!]);
      made[variable] = { "#map": maps.get(variable)! };
    }
  }
  return made;
}
