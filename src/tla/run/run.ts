/**
 * TLC's run-time state, which formulas can read and change: registers, statistics and the trace. Formulas are also
 * evaluated for sampling, audits and replays. Those evaluations have no effects, and are refused if they read a value
 * that only the search knows.
 */
import type { TlcStatistics } from "../../spec/model/ordered.ts";
import type { TlaValue } from "../values/value.ts";

export interface Moment {
  readonly counts: TlcStatistics;
  /** Immutable: a write replaces the whole map. */
  readonly registers: ReadonlyMap<TlaValue, TlaValue>;
}

export class Run {
  /** Whether effects are enabled. An operator with effects must test this before it changes anything. */
  isLive = false;
  /** Set while a search is repeated, so that no file gets its lines twice. */
  skipsWrites = false;
  /** Whether statistics and registers have the values that TLC would give now. */
  isKnown = false;
  /** Whether the search writes registers. If it does not, they keep the values that the assumptions set. */
  writesRegisters = true;
  counts: TlcStatistics = { generated: 0, distinct: 0, queue: 0, initial: 0, diameter: 1 };
  registers: Moment["registers"] = new Map();
  /** In a simulation: the number of this worker, and the last known registers of the others, in their order. */
  worker = 0;
  otherRegisters: Moment["registers"][] = [];
  mustExit = false;
  /** Differs for each step of the random walks, so that a formula draws new values when a walk revisits a state. */
  turn = 0;
  /** The current time in milliseconds. The ordered search updates it before it expands a state. */
  now = Date.now();
  startedAt = this.now;
  /** Returns the path to the state that is being expanded, or the trace for which an ALIAS is evaluated. */
  trace: (() => readonly (readonly TlaValue[])[]) | null = null;
  /** The first trace that the ordered search has reported. */
  counterexample: readonly { readonly values: readonly TlaValue[]; readonly action: string }[] = [];
  /** Called when a Print is evaluated while effects are disabled. */
  onLostPrint = (): void => {};

  during<T>(
    mode: Partial<Pick<Run, "isLive" | "skipsWrites" | "isKnown" | "counts" | "registers" | "trace">>,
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
