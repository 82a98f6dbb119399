/**
 * Observed reads: what a spec function looked at while it ran.
 *
 * Records are observed field by field (record-view.ts), everything else as a whole. A plain read of a field is a read
 * of that field; anything else (equals, toJS, iteration, passing the record on) is a read of the whole part. An
 * observation is complete: a function that is deterministic in what it observed gives the same answer for every state
 * that agrees on it. That is the ground on which results are remembered and properties are skipped.
 */
import { Record as ImmutableRecord, isRecord } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { Call, Operation, Source } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Bound } from "../../spec/state/variables.ts";
import { type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { type FieldReader, proxyOf, RecordProxy } from "./record-proxy.ts";

/**
 * The field that stands for the kind of a part's value: a record type, a set of fields, or neither. A function that
 * reads a part by fields reads this first, so that parts which are sometimes records and sometimes not are told apart.
 */
export const SHAPE = "\u0000shape";

/** One read: a location, in the state before (0) or after (1) a step; a field, or null for the whole part. */
export interface Read {
  readonly side: 0 | 1;
  readonly slot: number;
  readonly field: string | null;
}

/** Collects the reads of one run, each once, in order. */
export class Recorder {
  readonly reads: Read[] = [];
  /** Fields that the function read of a value object that does not have them. */
  readonly missed: { readonly slot: number; readonly field: string }[] = [];
  /** Networks whose messages the function asked for, ignored ones included. */
  readonly listed: StateVariable[] = [];
  /** The fields that were read, by side and location. */
  readonly #seen = new Map<number, (string | null)[]>();

  note(side: 0 | 1, slot: number, field: string | null): void {
    const fields = this.#seen.get(2 * slot + side);
    if (fields === undefined) this.#seen.set(2 * slot + side, [field]);
    else if (fields.includes(field)) return;
    else fields.push(field);
    this.reads.push({ side, slot, field });
  }

  has({ side, slot, field }: Read): boolean {
    return this.#seen.get(2 * slot + side)?.includes(field) === true;
  }
}

type AnyRecord = ImmutableRecord<Record<string, unknown>>;

/** A state as a function of the spec sees it: the value of the part at each location. */
export type PartAt = (slot: number) => unknown;

/** The parts of a state, for a function whose reads are observed. */
export interface ObservedParts {
  readonly value: (slot: number) => unknown;
  /** The type of a part that is a record, or null; without it no record is observed by fields. */
  readonly recordType?: (slot: number) => RecordType | null;
  /** A field of such a part, without looking at the others. */
  readonly field?: (slot: number, field: string) => unknown;
  /** Called with each view of a part that the function is given. */
  readonly noteProxy?: (proxy: object, slot: number) => void;
  /** Set where variables are split: their parts begin at `firstPart`. `proxy` returns undefined for other variables. */
  readonly split?: {
    readonly proxy: (slot: number, source: ObservedSource) => unknown;
    readonly firstPart: number;
  };
}

/** The parts of a state, as values; or so that one field can be read without the rest. */
export type PartSource = PartAt | ObservedParts;

/** Parts that exist as values. */
export function partsOf(value: (slot: number) => unknown): ObservedParts {
  return {
    value,
    recordType: (slot) => {
      const part = value(slot);
      return isRecord(part) ? recordTypeOf(part as never) : null;
    },
    field: (slot, field) => fieldOf(value(slot), field),
  };
}

/** The parts of one state for one run of a spec function. */
export class ObservedSource implements Source, FieldReader {
  readonly isProperty: boolean;
  readonly boundsHit: Bound[] = [];
  discarded: readonly Call[] | null = null;
  onRead: ((slot: number) => void) | null = null;
  readonly calls: Map<Operation, Call> | null;
  received: Source["received"] = null;
  looksForReceived = false;
  readonly #parts: ObservedParts;
  readonly #recorder: Recorder | null;
  readonly #side: 0 | 1;
  readonly #proxies = new Map<number, unknown>();
  /** Locations whose view was handed out, and of which nothing was read yet. */
  readonly #unread = new Set<number>();
  #open = true;

  /** Without a recorder the function is given the parts as they are. Properties may read histories. */
  constructor(
    parts: PartSource,
    recorder: Recorder | null,
    isProperty: boolean,
    side: 0 | 1 = 0,
    calls: Map<Operation, Call> | null = null,
  ) {
    this.#parts = typeof parts === "function" ? (isProperty ? partsOf(parts) : { value: parts }) : parts;
    this.#recorder = recorder;
    this.isProperty = isProperty;
    this.calls = calls;
    this.#side = side;
  }

  read(slot: number): unknown {
    this.assertOpen();
    const parts = this.#parts;
    if (this.#recorder === null) return parts.split?.proxy(slot, this) ?? parts.value(slot);
    if (parts.recordType === undefined) {
      this.#recorder.note(this.#side, slot, null);
      return parts.value(slot);
    }
    if (!this.#proxies.has(slot)) this.#proxies.set(slot, this.#proxyAt(slot));
    return this.#proxies.get(slot);
  }

  /** Whether the function is given views of split variables. */
  get isSplit(): boolean {
    return this.#parts.split !== undefined;
  }

  /** Notes a read that such a view makes. */
  note(slot: number, field: string | null): void {
    this.assertOpen();
    this.#recorder?.note(this.#side, slot, field);
  }

  #proxyAt(slot: number): unknown {
    const proxy = this.#parts.split?.proxy(slot, this);
    if (proxy !== undefined) return proxy;
    const recorder = this.#recorder!;
    recorder.note(this.#side, slot, SHAPE);
    const type = this.#parts.recordType!(slot);
    if (type !== null) {
      this.#unread.add(slot);
      return this.#handedOut(new RecordProxy(this, slot, type).record, slot);
    }
    const part = this.#parts.value(slot);
    if (isValueObject(part)) return this.#handedOut(this.#fieldsOf(part, slot), slot);
    recorder.note(this.#side, slot, null);
    return part;
  }

  noteListed(network: StateVariable): void {
    if (this.#recorder?.listed.includes(network) === false) this.#recorder.listed.push(network);
  }

  #handedOut(proxy: object, slot: number): object {
    this.#parts.noteProxy?.(proxy, slot);
    return proxy;
  }

  hitBound(bound: Bound): void {
    this.boundsHit.push(bound);
  }

  assertOpen(): void {
    if (!this.#open) throw new RuleError("uses a state after its run has ended; keep no states between runs");
  }

  close(): void {
    // A record that was handed out without a read of its fields may have been compared with another: that reads all of
    // it.
    const end = this.#parts.split?.firstPart ?? Number.POSITIVE_INFINITY;
    for (const slot of this.#unread) if (slot < end) this.#recorder?.note(this.#side, slot, null);
    this.#open = false;
  }

  /** Closes the source of an attempt whose result is not used. */
  drop(): void {
    this.#open = false;
  }

  readField(slot: number, field: string): unknown {
    this.assertOpen();
    this.#unread.delete(slot);
    this.#recorder!.note(this.#side, slot, field);
    return this.#parts.field!(slot, field);
  }

  readRecord(slot: number): AnyRecord {
    this.assertOpen();
    this.#unread.delete(slot);
    this.#recorder!.note(this.#side, slot, null);
    return this.peekRecord(slot);
  }

  peekRecord(slot: number): AnyRecord {
    return this.#parts.value(slot) as AnyRecord;
  }

  /**
   * Returns the fields that a value has changed of the record at a location; null if it was not made from that record.
   * The other fields need not have been read, so they must be taken from the state at hand.
   */
  changesOf(value: unknown, slot: number): ReadonlyMap<string, unknown> | null {
    const proxy = proxyOf(value);
    if (proxy === undefined || proxy.reader !== this || proxy.slot !== slot) return null;
    this.#unread.delete(slot);
    return proxy.changed;
  }

  /** Returns a value object that notes which of its fields are read. */
  #fieldsOf(part: object, slot: number): object {
    const recorder = this.#recorder!;
    const side = this.#side;
    this.#unread.add(slot);
    const readWhole = (): void => {
      this.#unread.delete(slot);
      recorder.note(side, slot, null);
    };
    return new Proxy(part, {
      get: (target, key) => {
        if (typeof key === "string" && Object.hasOwn(target, key)) return this.readField(slot, key);
        if (typeof key === "string" && !(key in target)) recorder.missed.push({ slot, field: key });
        readWhole();
        const member = Reflect.get(target, key, target) as unknown;
        return typeof member === "function" ? member.bind(target) : member;
      },
      has: (target, key) => {
        readWhole();
        return Reflect.has(target, key);
      },
      ownKeys: (target) => {
        readWhole();
        return Reflect.ownKeys(target);
      },
      getOwnPropertyDescriptor: (target, key) => {
        readWhole();
        return Reflect.getOwnPropertyDescriptor(target, key);
      },
      getPrototypeOf: (target) => {
        readWhole();
        return Reflect.getPrototypeOf(target);
      },
    });
  }
}

/** Whether a part is read by fields: records and value objects are. */
export function isFielded(part: unknown): boolean {
  return isRecord(part) || isValueObject(part);
}

/** The value of a field of a record or value object; for SHAPE a text that tells shapes apart. */
export function fieldOf(part: unknown, field: string): unknown {
  if (field === SHAPE) return shapeOf(part);
  return isRecord(part) ? part.get(field as never) : (part as Record<string, unknown>)[field];
}

function shapeOf(part: unknown): string {
  if (isRecord(part))
    return `record ${ImmutableRecord.getDescriptiveName(part)} ${[...part.toSeq().keySeq()].join()}`;
  return isValueObject(part) ? `fields ${Object.keys(part).sort().join()}` : "whole";
}
