/**
 * What formulas can see of the check, and change: registers, statistics and the trace. Formulas are also evaluated for samples,
 * by the audit and for replays. There they have no effect, and reading what only the search knows is refused.
 */
import type { Counts } from "../../spec/model/ordered.ts";
import type { Value } from "../values/value.ts";

/** What a formula can read at one time. */
export interface Moment {
  readonly counts: Counts;
  /** Never changed, but replaced. */
  readonly registers: ReadonlyMap<Value, Value>;
}

export class Run {
  /** Whether effects happen. An operator with `effect` must test this before it changes anything. */
  isLive = false;
  /** Whether statistics and registers have the values that TLC would give now. */
  isKnown = false;
  /** Whether registers are written during the search. Otherwise they keep the values of the assumptions. */
  writesRegisters = true;
  counts: Counts = { generated: 0, distinct: 0, queue: 0, initial: 0, diameter: 1 };
  registers: Moment["registers"] = new Map();
  mustExit = false;
  /** Counts the steps of random walks, so that a formula draws other values when a walk meets a state again. */
  turn = 0;
  /** In milliseconds. The ordered search sets the clock before it expands a state. */
  now = Date.now();
  startedAt = this.now;
  /** Returns the states up to the one that is being expanded, or those for which an ALIAS is evaluated. */
  trace: (() => readonly (readonly Value[])[]) | null = null;
  /** The first trace that the ordered search has reported. */
  counterexample: readonly { readonly values: readonly Value[]; readonly action: string }[] = [];
  /** Called for a Print that has no effect. */
  onLostPrint = (): void => {};

  during<T>(
    mode: Partial<Pick<Run, "isLive" | "isKnown" | "counts" | "registers" | "trace">>,
    run: () => T,
  ): T {
    const before = Object.fromEntries(Object.keys(mode).map((key) => [key, this[key as keyof typeof mode]]));
    Object.assign(this, mode);
    try {
      return run();
    } finally {
      Object.assign(this, before);
    }
  }
}

export const LIVE = { isLive: true, isKnown: true } as const;
