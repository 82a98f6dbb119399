/**
 * Finds out which keys of the keyed fields an action reads, and which it leaves alone. The engine observes a Map only as a
 * whole, so this repeats the evaluation on proxies of the Maps. The results are still taken from the engine's evaluation.
 */
import { type Map as ImmutableMap, isRecord } from "immutable";
import { evaluateAction } from "../../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { type ObservedParts, type ObservedSource, Recorder } from "../../../engine/evaluation/observe.ts";
import { changesOf, collectionProxy, type SplitCollection } from "../../../engine/split/collection-proxy.ts";
import type { PartReader } from "../../../engine/split/split.ts";
import type { Operation } from "../../../spec/state/made.ts";
import type { Id } from "../../../spec/values/ids.ts";
import type { Column, RowLayout, StoredField } from "./layout.ts";
import { columnsOfReads } from "./reads.ts";

export interface KeyedEvaluation {
  readonly reads: Column[];
  /** For each outcome: the columns of keyed fields that keep their value, although the outcome assigns the field. */
  readonly kept: readonly (readonly Column[])[];
  readonly threw: boolean;
}

/** A proxy only asks its reader whether the evaluation has ended. The engine's evaluation tests that. */
const READER = { assertOpen: () => {} } as PartReader;

export class KeyedReads {
  readonly #layout: RowLayout;
  readonly #state: Int32Array;
  readonly #recorder = new Recorder();
  /** The reads of keys. Each has the number of the recorder's reads before it. */
  readonly #keyReads: { readonly after: number; readonly column: Column }[] = [];
  readonly #maps = new Map<StoredField, { readonly split: SplitCollection; readonly proxy: unknown }>();

  constructor(layout: RowLayout, state: Int32Array) {
    this.#layout = layout;
    this.#state = state;
    this.#recorder.notesUnused = false;
  }

  evaluate(instance: Instance, message: unknown): KeyedEvaluation {
    const { outcomes, error } = evaluateAction(
      instance,
      message,
      this.#observed(),
      this.#recorder,
      ({ operations }, source) => this.#keptBy(operations, source),
    );
    return { reads: this.#reads(), kept: outcomes, threw: error !== null };
  }

  #observed(): ObservedParts {
    const real = this.#layout.engine.parts.observed(this.#state);
    const proxyOr = (slot: number, name: string | null, value: unknown): unknown => {
      const stored = this.#keyed(slot, name);
      return stored === undefined ? value : this.#proxied(stored, value).proxy;
    };
    return {
      ...real,
      value: (slot) => proxyOr(slot, null, real.value(slot)),
      field: (slot, name) => proxyOr(slot, name, real.field!(slot, name)),
    };
  }

  #keyed(slot: number, name: string | null): StoredField | undefined {
    return this.#layout.storedAt(slot)?.find(({ isKeyed, field }) => isKeyed && field.name === name);
  }

  #proxied(stored: StoredField, value: unknown): { split: SplitCollection; proxy: unknown } {
    return this.#maps.getOrInsertComputed(stored, () => {
      const split = this.#splitOf(stored, value as ImmutableMap<unknown, unknown>);
      return { split, proxy: collectionProxy(split, READER) };
    });
  }

  #splitOf({ field, columns }: StoredField, map: ImmutableMap<unknown, unknown>): SplitCollection {
    const note = (column: Column): void => {
      this.#keyReads.push({ after: this.#recorder.reads.length, column });
    };
    const whole = (): typeof map => {
      columns.forEach(note);
      return map;
    };
    return {
      isMap: true,
      joined: whole,
      proxy: whole,
      // The engine's evaluation supplies the writes.
      write: () => {},
      size: () => whole().size,
      entry: (_, key) => {
        // A keyed field has no other keys, or it would have been refined.
        const at = field.keys.indexOf(key as Id);
        if (at < 0) return whole().has(key) ? { key, value: map.get(key) } : null;
        note(columns[at]);
        return map.has(key) ? { key, value: map.get(key) } : null;
      },
    };
  }

  /** Returns the columns that an outcome keeps. Every other use of a proxy in it reads the whole Map. */
  #keptBy(operations: readonly Operation[], source: ObservedSource): Column[] {
    const kept: Column[] = [];
    for (const [at, { slot, code, operand }] of operations.entries()) {
      const isOverwritten = operations.some((later, n) => n > at && later.slot === slot);
      if (code !== "assign") this.#readWhole(operand);
      else if (!isOverwritten)
        for (const [name, value] of this.#assigned(slot, operand, source))
          kept.push(...this.#keptIn(this.#keyed(slot, name), value));
    }
    return kept;
  }

  /** Returns the fields that an assignment writes, with their values. */
  #assigned(
    slot: number,
    value: unknown,
    source: ObservedSource,
  ): Iterable<readonly [string | null, unknown]> {
    const hasFields = this.#layout.storedAt(slot)?.[0]?.field.name !== null;
    return (
      source.changesOf(value, slot) ??
      (hasFields && isRecord(value) ? Object.entries(value.toObject()) : [[null, value]])
    );
  }

  #keptIn(stored: StoredField | undefined, value: unknown): readonly Column[] {
    const split = stored && this.#maps.get(stored)?.split;
    const changes = split === undefined ? null : changesOf(value, split, READER);
    if (changes === null) {
      this.#readWhole(value);
      return [];
    }
    for (const { key, entry } of changes) for (const one of [key, entry?.value]) this.#readWhole(one);
    const { field, columns } = stored!;
    return columns.filter((_, at) => changes.every(({ key }) => key !== field.keys[at]));
  }

  /** Encoding a value reads all proxies in it, at any depth. */
  #readWhole(value: unknown): void {
    if (typeof value === "object" && value !== null) this.#layout.engine.parts.codec.encode(value);
  }

  /** Merges the reads of keys with the other reads, in the order in which they were made. */
  #reads(): Column[] {
    const { reads } = this.#recorder;
    const columns: Column[] = [];
    let next = 0;
    for (let at = 0; at <= reads.length; at++) {
      for (; this.#keyReads[next]?.after === at; next++) columns.push(this.#keyReads[next].column);
      if (at < reads.length && this.#keyed(reads[at].slot, reads[at].field) === undefined)
        columns.push(...columnsOfReads(this.#layout, [reads[at]]));
    }
    return columns;
  }
}
