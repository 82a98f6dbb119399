/**
 * Records the reads that a spec function makes during an evaluation.
 *
 * Records are observed by field (record-proxy.ts), other values as a whole. Any use of a record other than reading a
 * field (equals, toJS, iteration) reads the whole part. The recorded reads are complete: a deterministic function gives
 * the same result in every state that agrees on them. Memoization and the skipping of properties rely on this.
 */
import { Record as ImmutableRecord, isRecord } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { Operation } from "../../spec/state/made.ts";
import type { StateMethodCall, ValueSource } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Bound } from "../../spec/state/variables.ts";
import { type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject, SELF } from "../../spec/values/value.ts";
import { type FieldChange, type FieldReader, proxyOf, RecordProxy } from "./record-proxy.ts";

/** A pseudo-field for a value's record type or field names. These can vary, so SHAPE is read before any field. */
export const SHAPE = "\u0000shape";

/** A read of a slot in the state before (0) or after (1) a step. `field` is null for the whole part. */
export interface Read {
  readonly side: 0 | 1;
  readonly slot: number;
  readonly field: string | null;
}

/** Collects the reads of one evaluation in order, without duplicates. */
export class Recorder {
  readonly reads: Read[] = [];
  /** The networks whose messages the function listed, ignored messages included. */
  readonly listed: StateVariable[] = [];
  /** Whether a record that the function gets, but does not use, counts as wholly read; see `ObservedSource.close`. */
  notesUnused = true;
  /** The fields that were read, by 2 * slot + side. */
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

/** A state as a spec function sees it: the value in each slot. */
export type PartAt = (slot: number) => unknown;

/** The parts of a state, for a function whose reads are observed. */
export interface ObservedParts {
  readonly value: (slot: number) => unknown;
  /** Returns a part's record type; null for a non-record. If this member is absent, parts are read as a whole. */
  readonly recordType?: (slot: number) => RecordType | null;
  /** Returns one field of a part without decoding the others. */
  readonly field?: (slot: number, field: string) => unknown;
  /** Called with each proxy that the function is given. */
  readonly noteProxy?: (proxy: object, slot: number) => void;
  /**
   * Set if the model has split variables. Their pieces are stored in the slots from `firstPart` on.
   * `proxy` returns undefined if the variable in the slot is not split.
   */
  readonly split?: {
    readonly proxy: (slot: number, source: ObservedSource) => unknown;
    readonly firstPart: number;
  };
}

/** A state, as whole values or with access to single fields. */
export type PartSource = PartAt | ObservedParts;

/** Adds access to single fields to a state of whole values. */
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

/** The parts of one state for one evaluation of a spec function. */
export class ObservedSource implements ValueSource, FieldReader {
  readonly isProperty: boolean;
  readonly boundsHit: Bound[] = [];
  passedBound = false;
  built: ValueSource["built"] = null;
  discarded: readonly StateMethodCall[] | null = null;
  onRead: ((slot: number) => void) | null = null;
  readonly calls: Map<Operation, StateMethodCall> | null;
  received: ValueSource["received"] = null;
  looksForReceived = false;
  readonly #parts: ObservedParts;
  readonly #recorder: Recorder | null;
  readonly #side: 0 | 1;
  /** Null until the first proxy is needed. An evaluation without a recorder needs none. */
  #proxies: Map<number, unknown> | null = null;
  /** The slots whose proxy was handed out but has not been read yet. */
  readonly #unread: number[] = [];
  #open = true;

  /** Without a recorder, the function gets the values instead of proxies. `isProperty` allows reading histories. */
  constructor(
    parts: PartSource,
    recorder: Recorder | null,
    isProperty: boolean,
    side: 0 | 1 = 0,
    calls: Map<Operation, StateMethodCall> | null = null,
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
    this.#proxies ??= new Map();
    const known = this.#proxies.get(slot);
    if (known !== undefined) return known;
    const made = this.#proxyAt(slot);
    this.#proxies.set(slot, made);
    return made;
  }

  get isSplit(): boolean {
    return this.#parts.split !== undefined;
  }

  /** Records a read by the proxy of a split variable. */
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
    this.#unread.push(slot);
    this.#parts.noteProxy?.(proxy, slot);
    return proxy;
  }

  #noteUse(slot: number): void {
    const unread = this.#unread;
    if (unread.length === 0) return;
    // A function usually reads the proxy that it got last.
    if (unread[unread.length - 1] === slot) unread.pop();
    else if (unread.includes(slot)) unread.splice(unread.indexOf(slot), 1);
  }

  /** Returns whether `read` has returned this object. */
  hasHandedOut(given: object): boolean {
    return [...(this.#proxies?.values() ?? [])].includes(given);
  }

  noteBound(bound: Bound, isWithin: boolean): void {
    if (isWithin) this.passedBound = true;
    else this.boundsHit.push(bound);
  }

  assertOpen(): void {
    if (!this.#open) throw new RuleError("uses a state saved in an earlier call; use only the current one");
  }

  close(): void {
    // If the function got a record's proxy but read no field, it may have compared identities. Record a whole read.
    if (this.#unread.length > 0 && this.#recorder!.notesUnused) {
      const end = this.#parts.split?.firstPart ?? Number.POSITIVE_INFINITY;
      for (const slot of this.#unread) if (slot < end) this.#recorder!.note(this.#side, slot, null);
    }
    this.#open = false;
  }

  /** Closes the state without recording further reads, because the result of the evaluation is discarded. */
  drop(): void {
    this.#open = false;
  }

  readField(slot: number, field: string): unknown {
    this.#noteField(slot, field);
    return this.#parts.field!(slot, field);
  }

  #noteField(slot: number, field: string): void {
    this.assertOpen();
    this.#noteUse(slot);
    this.#recorder!.note(this.#side, slot, field);
  }

  readRecord(slot: number): AnyRecord {
    this.assertOpen();
    this.#noteUse(slot);
    this.#recorder!.note(this.#side, slot, null);
    return this.peekRecord(slot);
  }

  peekRecord(slot: number): AnyRecord {
    return this.#parts.value(slot) as AnyRecord;
  }

  /**
   * If `value` was derived from the record in `slot` by setting fields, returns those fields; else null. The caller
   * must take the other fields from the current state, because the function may not have read them.
   */
  changesOf(value: unknown, slot: number): readonly FieldChange[] | null {
    const proxy = proxyOf(value);
    if (proxy === undefined || proxy.reader !== this || proxy.slot !== slot) return null;
    this.#noteUse(slot);
    return proxy.changed;
  }

  /** Returns a proxy for a value object that records which fields are read. */
  #fieldsOf(part: object, slot: number): object {
    const recorder = this.#recorder!;
    const side = this.#side;
    const readWhole = (): void => {
      this.#noteUse(slot);
      recorder.note(side, slot, null);
    };
    return new Proxy(part, {
      get: (target, key, proxy) => {
        if (key === SELF) return proxy;
        if (typeof key === "string" && Object.hasOwn(target, key)) {
          this.#noteField(slot, key);
          // A proxy must return the very field of a frozen object. The cache of parts may have a newer copy of it.
          return Reflect.get(target, key) as unknown;
        }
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

export function isFielded(part: unknown): boolean {
  return isRecord(part) || isValueObject(part);
}

/** Returns a field of a record or value object. For SHAPE, returns a string that identifies the shape. */
export function fieldOf(part: unknown, field: string): unknown {
  if (field === SHAPE) return shapeOf(part);
  return isRecord(part) ? part.get(field as never) : (part as Record<string, unknown>)[field];
}

function shapeOf(part: unknown): string {
  if (isRecord(part))
    return `record ${ImmutableRecord.getDescriptiveName(part)} ${[...part.toSeq().keySeq()].join()}`;
  return isValueObject(part) ? `fields ${Object.keys(part).sort().join()}` : "whole";
}
