/**
 * Reads and writes the variables of one state of the engine during one run of a formula.
 *
 * A run first supposes that there is no misfit (layout.ts), so that a guard which fails at one part depends on that part alone.
 * A part that is not null shows that its variable fits. If the run used a variable without reading a part of it, or if it
 * writes, the cell of misfits is read at its end. Where the supposition was wrong, the run is made again without it.
 */

import type { Id } from "../../spec/ids.ts";
import { State, type StateView } from "../../spec/state.ts";
import { type Assigned, Frame, KEPT } from "../compile/frame.ts";
import { NoValue } from "../errors.ts";
import { force, type Result } from "../values/lazy.ts";
import { tolerantly } from "../values/order.ts";
import type { Value } from "../values/value.ts";
import { type Layout, type Misfits, misfitsOf, type Part } from "./layout.ts";
import { addWrites, changedView, type Parts, viewOf, type Write } from "./views.ts";

/** The overloads of State as one signature each. */
interface Untyped {
  get(part: Pick<Part, "kind">, ...owners: readonly Id[]): unknown;
  set(part: Pick<Part, "kind">, ...ownersAndValue: readonly unknown[]): State;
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
  declare readonly state: Pick<Untyped, "get">;
  declare readonly misfits: Misfits;
  /** By part. */
  declare readonly known: (Value | undefined)[];
  /** The variables that are supposed to fit; -1 for all of them. */
  declare readonly supposed: number[];

  constructor(layout: Layout, state: StateView | Pick<Untyped, "get">, isCareful: boolean) {
    this.frame = new Frame((index) => this.load(index));
    this.layout = layout;
    this.state = state as Untyped;
    this.known = [];
    this.supposed = [];
    this.misfits = isCareful ? this.readMisfits() : null;
  }

  readMisfits(): Misfits {
    const cell = this.layout.misfits;
    return cell && (this.state.get(cell) as Misfits);
  }

  get wasRight(): boolean {
    return this.supposed.length === 0 || this.readMisfits() === null;
  }

  load(index: number): Result {
    const misfit = this.misfits?.get(index) ?? null;
    if (misfit !== null) return this.layout.store.decode(misfit);
    const cut = this.layout.cuts[index]!;
    if (cut.kind !== "whole" && !this.supposed.includes(index)) this.supposed.push(index);
    return viewOf(cut, this);
  }

  read(number: number): Value {
    const known = this.known[number];
    if (known !== undefined) return known;
    const part = this.layout.parts[number]!;
    const stored = this.state.get(part, part.owners[0]!, part.owners[1]!);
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
      if (addWrites(cuts[index]!, value, this, writes)) {
        if (misfits !== null) misfits[index] = null;
      } else {
        writes.length = count;
        misfits ??= cuts.map(() => null);
        misfits[index] = store.encode(force(value));
      }
    }
    return { writes, misfits };
  }
}

/** Returns the state after a step. */
export function taken(layout: Layout, from: State, { writes, misfits }: Step): State {
  let state = from;
  for (const [number, value] of writes) {
    const part = layout.parts[number]!;
    state = (state as Untyped).set(part, ...part.owners, layout.store.encode(value));
  }
  if (misfits === null) return state;
  for (const part of layout.parts)
    if (misfits[part.variable.index] !== null) state = (state as Untyped).set(part, ...part.owners, null);
  return state.set(layout.misfits!, misfitsOf(misfits));
}

/** Runs a formula on a state, or on a step if `after` is given. `run` must read all that it needs before it returns. */
export function accessing<T>(
  layout: Layout,
  before: StateView,
  after: StateView | null,
  run: (access: Access) => T,
): T {
  for (let isCareful = false; ; isCareful = true) {
    const first = new Access(layout, before, isCareful);
    const second = after && new Access(layout, after, isCareful);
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
    source.isKept!(parts[part]!.location) ? undefined : second.read(part);
  const next = new Frame((index) => changedView(cuts[index]!, first, changed)!);
  next.before = first.frame;
  for (const _ of cuts) next.values.push(KEPT);
  for (const { location, variable } of parts)
    if (!source.isKept(location)) next.values[variable.index] = undefined;
  return next;
}

export function joined(layout: Layout, partAt: (location: number) => unknown): Value[] {
  const access = new Access(
    layout,
    { get: ({ kind }: Pick<Part, "kind">, ...owners: readonly Id[]) => partAt(kind.locate(owners)) },
    true,
  );
  return tolerantly(() => layout.cuts.map((_, index) => force(access.load(index))));
}
