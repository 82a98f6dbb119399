/**
 * Reads and writes the variables of one state of the engine during one run of a formula.
 *
 * A run first supposes that there is no misfit (layout.ts), so that a guard which fails at one part depends on that part alone.
 * A part that is not null shows that its variable fits. If the run used a variable without reading a part of it, or if it
 * writes, the cell of misfits is read at its end. Where the supposition was wrong, the run is made again without it.
 */

import { State, type StateView } from "../../spec/state/state.ts";
import type { Id } from "../../spec/values/ids.ts";
import { type Assigned, Frame, KEPT, LEVEL_INDEX } from "../compile/frame.ts";
import { BeyondLimits, NoValue } from "../errors.ts";
import { force, type Result } from "../values/lazy.ts";
import { tolerantly } from "../values/order.ts";
import type { Value } from "../values/value.ts";
import { type Layout, type Misfits, misfitsOf, type Part } from "./layout.ts";
import { addWrites, changedView, type Parts, viewOf, type Write } from "./views.ts";

/** Returns the stored values of a state. */
interface Reader {
  read(location: number): unknown;
}

/** A state that nothing was assigned in is read from its source, which saves finding each location from its owners. */
export function readerOf(layout: Layout, state: StateView): Reader {
  if (state instanceof State && State.operationsOf(state).length === 0) {
    const source = State.sourceOfReturned(state);
    if (source.onRead === null) return source;
  }
  const untyped = state as { get(part: Pick<Part, "kind">, ...owners: readonly Id[]): unknown };
  return {
    read(location) {
      const part = layout.byLocation.get(location);
      if (location === layout.level?.kind.firstLocation) return state.get(layout.level);
      return part === undefined ? state.get(layout.misfits!) : untyped.get(part, ...part.owners);
    },
  };
}

/** The changes of one step. `misfits` is null if the cell stays as it is. */
export interface Step {
  readonly writes: readonly Write[];
  readonly misfits: readonly unknown[] | null;
}

const MISFIT = new Error("a variable does not have its shape");

export class Access implements Parts {
  declare readonly frame: Frame;
  declare readonly layout: Layout;
  declare readonly state: Reader;
  declare readonly misfits: Misfits;
  /** By part. */
  declare readonly known: (Value | undefined)[];
  /** The variables that are supposed to fit; -1 for all of them. */
  declare readonly supposed: number[];

  constructor(layout: Layout, state: Reader, isCareful: boolean) {
    this.frame = new Frame((index) => this.load(index));
    this.layout = layout;
    this.state = state;
    this.known = [];
    this.supposed = [];
    this.misfits = isCareful ? this.readMisfits() : null;
  }

  readMisfits(): Misfits {
    const cell = this.layout.misfits;
    return cell && (this.state.read(cell.kind.firstLocation) as Misfits);
  }

  get wasRight(): boolean {
    return this.supposed.length === 0 || this.readMisfits() === null;
  }

  load(index: number): Result {
    if (index === LEVEL_INDEX) {
      if (this.layout.level !== null) return this.state.read(this.layout.level.kind.firstLocation) as number;
      throw new BeyondLimits('TLCGet("level") is not known here, because no formula of the spec uses it');
    }
    const misfit = this.misfits?.get(index) ?? null;
    if (misfit !== null) return this.layout.store.decode(misfit);
    const cut = this.layout.cuts[index];
    if (cut.kind !== "whole" && !this.supposed.includes(index)) this.supposed.push(index);
    return viewOf(cut, this);
  }

  read(number: number): Value {
    const known = this.known[number];
    if (known !== undefined) return known;
    const part = this.layout.parts[number];
    const stored = this.state.read(part.location);
    if (stored === null) throw MISFIT;
    const at = this.supposed.indexOf(part.variable.index);
    if (at >= 0) {
      this.supposed[at] = this.supposed.at(-1)!;
      this.supposed.pop();
    }
    const value = this.layout.store.decode(stored);
    this.known[number] = value;
    return value;
  }

  /** Returns the step to a state in which the variables have these values. */
  stepTo(values: readonly (Assigned | undefined)[]): Step {
    const { cuts, store } = this.layout;
    if (!this.supposed.includes(-1)) this.supposed.push(-1);
    const writes: Write[] = [];
    let misfits = this.misfits?.toArray() ?? null;
    for (let index = 0; index < cuts.length; index++) {
      const value = values[index]!;
      if (value === KEPT) continue;
      const count = writes.length;
      if (addWrites(cuts[index], value, this, writes)) {
        if (misfits !== null) misfits[index] = null;
      } else {
        writes.length = count;
        misfits ??= cuts.map(() => null);
        misfits[index] = store.encode(force(value));
      }
    }
    // Under symmetry the audit compares writes, and other names may read other parts.
    if (store.sets.length > 0) return { writes, misfits };
    return { writes: writes.filter((write) => this.known[write[0]] !== write[1]), misfits };
  }
}

export function assigned(
  { parts, store }: Layout,
  before: State,
  writes: readonly (readonly [number, Value | null])[],
): State {
  let state = before;
  for (const write of writes) {
    const part = parts[write[0]];
    const untyped = state as { set(part: Pick<Part, "kind">, ...ownersAndValue: readonly unknown[]): State };
    // A kind with fewer owners does not look at the others.
    state = untyped.set(
      part,
      part.owners[0],
      part.owners[1],
      write[1] === null ? null : store.encode(write[1]),
    );
  }
  return state;
}

/** Returns the state after a step. */
export function taken(layout: Layout, from: State, { writes, misfits }: Step): State {
  if (misfits === null) return assigned(layout, from, writes);
  const emptied = layout.parts.flatMap(({ variable }, part) =>
    misfits[variable.index] === null ? [] : [[part, null] as const],
  );
  return assigned(layout, from, [...writes, ...emptied]).set(layout.misfits!, misfitsOf(misfits));
}

/** Runs a formula on a state, or on a step if `after` is given. `run` must read all that it needs before it returns. */
export function accessing<T>(
  layout: Layout,
  before: StateView,
  after: StateView | null,
  run: (access: Access) => T,
): T {
  for (let isCareful = false; ; isCareful = true) {
    const first = new Access(layout, readerOf(layout, before), isCareful);
    const second = after && new Access(layout, readerOf(layout, after), isCareful);
    first.frame.next = second && ((isCareful ? null : changesFrom(first, second, after)) ?? second.frame);
    try {
      const result = run(first);
      if (isCareful || (first.wasRight && second?.wasRight !== false)) return result;
    } catch (error) {
      if (isCareful || (error !== MISFIT && !(error instanceof NoValue))) throw error;
    }
  }
}

/** The search tells a step property which parts the step leaves as they are, and remembers its answer under that. */
interface StepSource {
  isKept?(location: number): boolean;
}

/** Returns the next state as changes to the first one, so that UNCHANGED need not read; null if they are not known. */
function changesFrom(first: Access, second: Access, after: StateView | null): Frame | null {
  const source = after instanceof State ? (State.sourceOfReturned(after) as StepSource) : {};
  const { cuts, parts, misfits } = first.layout;
  if (source.isKept === undefined || (misfits !== null && !source.isKept(misfits.kind.firstLocation)))
    return null;
  const changed = (part: number): Value | undefined =>
    source.isKept!(parts[part].location) ? undefined : second.read(part);
  const next = new Frame((index) => changedView(cuts[index], first, changed)!);
  next.before = first.frame;
  for (const _ of cuts) next.values.push(KEPT);
  for (const { location, variable } of parts)
    if (!source.isKept(location)) next.values[variable.index] = undefined;
  return next;
}

export function joined(layout: Layout, partAt: (location: number) => unknown): Value[] {
  const access = new Access(layout, { read: partAt }, true);
  return tolerantly(() => layout.cuts.map((_, index) => force(access.load(index))));
}
