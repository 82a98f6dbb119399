/**
 * Reads and writes the variables of one engine state during one evaluation of a formula.
 *
 * The evaluation first assumes that no variable has a fallback value (layout.ts). This avoids reading the fallback
 * cell, so a guard that fails on one part is cached under that part alone. Reading a non-null part proves the
 * assumption for its variable. If the evaluation writes, or uses a variable without reading any of its parts, it checks
 * the fallback cell at the end. If the assumption was wrong, the evaluation is repeated with the fallback values.
 */

import { sentinelError } from "../../base/errors.ts";
import { State, type StateView } from "../../spec/state/state.ts";
import type { Id } from "../../spec/values/ids.ts";
import { type Assigned, Frame, KEPT, LEVEL_INDEX, type PartWatcher } from "../compile/frame.ts";
import { BeyondLimits, NoValue } from "../errors.ts";
import { force, type LazyValue } from "../values/lazy.ts";
import { tolerantly } from "../values/order.ts";
import type { TlaValue } from "../values/value.ts";
import { type Fallbacks, fallbacksOf, type PartLayout, type VariablePart } from "./layout.ts";
import { addWrites, changedView, type PartAssignment, type SplitPartReader, viewOf } from "./views.ts";

/** Reads the stored values of a state by slot. */
interface Reader {
  read(slot: number): unknown;
  readonly isPlain?: boolean | undefined;
}

/** In a plain evaluation, the engine converts the values itself, with encoder.ts. */
const UNCONVERTED = {
  encode: (value: TlaValue): unknown => value,
  decode: (part: unknown) => part as TlaValue,
};

/** Returns a reader for a state. A state without pending writes is read directly from storage, which is faster. */
export function readerOf(layout: PartLayout, state: StateView): Reader {
  const source = state instanceof State ? State.sourceOfReturned(state) : null;
  if (source?.onRead === null && State.operationsOf(state as State).length === 0) return source;
  const untyped = state as { get(part: Pick<VariablePart, "kind">, ...owners: readonly Id[]): unknown };
  return {
    isPlain: source?.isPlain,
    read(slot) {
      const part = layout.bySlot.get(slot);
      if (slot === layout.level?.kind.firstSlot) return state.get(layout.level);
      return part === undefined ? state.get(layout.fallbacks!) : untyped.get(part, ...part.owners);
    },
  };
}

/** The changes of one step. `fallbacks` is null if the fallback cell does not change. */
export interface StepWrites {
  readonly writes: readonly PartAssignment[];
  readonly fallbacks: readonly unknown[] | null;
}

const FALLBACK = sentinelError("bug in dscheck: a value of an unexpected shape was not handled");

export class Access implements SplitPartReader {
  declare readonly frame: Frame;
  declare readonly layout: PartLayout;
  declare readonly state: Reader;
  declare readonly store: typeof UNCONVERTED;
  declare readonly fallbacks: Fallbacks;
  /** The parts that were read so far, each followed by its value. Null under symmetry; see `stepTo`. */
  declare readonly known: TlaValue[] | null;
  /** Indexes of the variables that are assumed, but not yet proven, to have no fallback value. -1 means all. */
  declare readonly supposed: number[];
  declare watcher: PartWatcher | null;

  constructor(layout: PartLayout, state: Reader, isCareful: boolean) {
    this.frame = new Frame((index) => this.load(index), 0, layout.splits.length);
    this.frame.isObserved = true;
    this.frame.parts = this;
    this.watcher = null;
    this.layout = layout;
    this.state = state;
    this.store = state.isPlain === true ? UNCONVERTED : layout.store;
    this.known = layout.store.sets.length > 0 ? null : [];
    this.supposed = [];
    this.fallbacks = isCareful ? this.readFallbacks() : null;
  }

  readFallbacks(): Fallbacks {
    const cell = this.layout.fallbacks;
    return cell && (this.state.read(cell.kind.firstSlot) as Fallbacks);
  }

  get wasRight(): boolean {
    return this.supposed.length === 0 || this.readFallbacks() === null;
  }

  load(index: number): LazyValue {
    if (index === LEVEL_INDEX) {
      if (this.layout.level !== null) return this.state.read(this.layout.level.kind.firstSlot) as number;
      throw new BeyondLimits('TLCGet("level") is unavailable: dscheck records it only if the spec uses it');
    }
    const fallback = this.fallbacks?.get(index) ?? null;
    if (fallback !== null) return this.store.decode(fallback);
    const split = this.layout.splits[index];
    if (split.kind !== "whole" && !this.supposed.includes(index)) this.supposed.push(index);
    return viewOf(split, this);
  }

  read(number: number): TlaValue {
    const part = this.layout.parts[number];
    const stored = this.state.read(part.slot);
    if (stored === null) throw FALLBACK;
    const { supposed } = this;
    for (let at = 0; at < supposed.length; at++) {
      if (supposed[at] !== part.variable.index) continue;
      supposed[at] = supposed[supposed.length - 1];
      supposed.pop();
    }
    const value = this.store.decode(stored);
    this.known?.push(number, value);
    this.watcher?.notePart(number, value);
    return value;
  }

  stepTo(values: readonly (Assigned | undefined)[]): StepWrites {
    const { splits } = this.layout;
    if (!this.supposed.includes(-1)) this.supposed.push(-1);
    const writes: PartAssignment[] = [];
    let fallbacks = this.fallbacks?.toArray() ?? null;
    for (let index = 0; index < splits.length; index++) {
      const value = values[index]!;
      if (typeof value === "symbol") continue;
      const count = writes.length;
      if (addWrites(splits[index], value, this, writes)) {
        if (fallbacks !== null) fallbacks[index] = null;
      } else {
        writes.length = count;
        fallbacks ??= splits.map(() => null);
        fallbacks[index] = this.store.encode(force(value));
      }
    }
    // A write is normally dropped if the part was read and already has that value. Under symmetry, keep all writes,
    // because the audit compares the writes in a state with those in a permuted copy. The two evaluations may read
    // different parts, so they would drop different writes.
    return {
      writes: this.known === null ? writes : writes.filter((write) => !this.wasRead(write[0], write[1])),
      fallbacks,
    };
  }

  wasRead(part: number, value: TlaValue): boolean {
    const known = this.known!;
    for (let at = 0; at < known.length; at += 2) if (known[at] === part) return known[at + 1] === value;
    return false;
  }
}

function assigned(
  { parts, store }: PartLayout,
  before: State,
  writes: readonly (readonly [number, TlaValue | null])[],
): State {
  const form = State.sourceOfReturned(before).isPlain === true ? UNCONVERTED : store;
  let state = before;
  for (const write of writes) {
    const { kind, slot } = parts[write[0]];
    state = State.assigning(state, kind, slot, write[1] === null ? null : form.encode(write[1]));
  }
  return state;
}

export function taken(layout: PartLayout, from: State, { writes, fallbacks }: StepWrites): State {
  if (fallbacks === null) return assigned(layout, from, writes);
  const emptied = layout.parts.flatMap(({ variable }, part) =>
    fallbacks[variable.index] === null ? [] : [[part, null] as const],
  );
  return assigned(layout, from, [...writes, ...emptied]).set(layout.fallbacks!, fallbacksOf(fallbacks));
}

/** Calls `run` on the state `before`, or on the step to `after`. Nothing may use the Access after `run` returns. */
export function accessing<T>(
  layout: PartLayout,
  before: StateView,
  after: StateView | null,
  run: (access: Access) => T,
): T {
  for (let isCareful = false; ; isCareful = true) {
    const first = new Access(layout, readerOf(layout, before), isCareful);
    const second = after && new Access(layout, readerOf(layout, after), isCareful);
    // The cross-check and the full audit are not plain, so they test the results of the caches. In a step, a look-up
    // could prove an assumption that an evaluation would not, because the next state reads parts without `load`.
    first.frame.isCaching = first.state.isPlain === true && after === null;
    first.frame.next = second && ((isCareful ? null : changesFrom(first, second, after)) ?? second.frame);
    try {
      const result = run(first);
      if (isCareful || (first.wasRight && second?.wasRight !== false)) return result;
    } catch (error) {
      if (isCareful || (error !== FALLBACK && !(error instanceof NoValue))) throw error;
    }
  }
}

/** Tells a step property whether a slot is unchanged. The search adds each answer to the property's cache key. */
interface StepSource {
  isKept?(slot: number): boolean;
}

/**
 * Returns the next state as changes to the current state, so that UNCHANGED needs no reads. Returns null if the changed
 * slots are unknown, or if the fallback cell changed.
 */
function changesFrom(first: Access, second: Access, after: StateView | null): Frame | null {
  const source = after instanceof State ? (State.sourceOfReturned(after) as StepSource) : {};
  const { splits, parts, fallbacks } = first.layout;
  if (source.isKept === undefined || (fallbacks !== null && !source.isKept(fallbacks.kind.firstSlot)))
    return null;
  const changed = (part: number): TlaValue | undefined =>
    source.isKept!(parts[part].slot) ? undefined : second.read(part);
  const next = new Frame((index) => changedView(splits[index], first, changed)!);
  next.before = first.frame;
  for (const _ of splits) next.values.push(KEPT);
  for (const { slot, variable } of parts) if (!source.isKept(slot)) next.values[variable.index] = undefined;
  return next;
}

export function joined(layout: PartLayout, partAt: (slot: number) => unknown): TlaValue[] {
  const access = new Access(layout, { read: partAt }, true);
  return tolerantly(() => layout.splits.map((_, index) => force(access.load(index))));
}
