/** The run-time data of compiled terms: the variables of one state (Frame) and lazily evaluated arguments (Thunk). */

import { specScope } from "../../base/spec-scope.ts";
import { noteOrderRead } from "../../spec/values/order-reads.ts";
import { fail, NoValue } from "../errors.ts";
import type { Variable } from "../terms/term.ts";
import { blanks } from "../values/blanks.ts";
import { equals, Lazy, type LazyValue, noting } from "../values/lazy.ts";
import type { TlaValue } from "../values/value.ts";
import { addWork } from "../values/work.ts";

/** Marks a variable of the next state as unchanged, without reading its value. */
export const KEPT = Symbol("kept");

export type Assigned = LazyValue | typeof KEPT;

/** The pseudo-index under which a frame loads TLCGet("level"). */
export const LEVEL_INDEX = -1;

export type Load = (index: number) => LazyValue;

/** The code of a definition that depends only on the state. */
export interface StateDefinitionCode {
  run(frame: Frame): LazyValue;
}

export interface PartWatcher {
  notePart(part: number, value: TlaValue): void;
}

/** The parts of a state. Each read is reported to `watcher`. */
export interface WatchedParts {
  watcher: PartWatcher | null;
  read(part: number): TlaValue;
}

export class Unassigned extends NoValue {}

export class Frame {
  declare readonly values: (Assigned | undefined)[];
  /** Null in a state that is being built, whose variables are assigned and retracted instead. */
  declare readonly load: Load | null;
  declare next: Frame | null;
  declare before: Frame | null;
  declare missing: number;
  /** A counter of the assignments in this state and the next. A Thunk compares it to detect that its value is stale. */
  declare stamp: number;
  /** Counts the assignments that were undone in the next state. */
  declare retractions: number;
  /** The variables of instantiated modules that ENABLED assigns directly, ignoring their WITH substitutions. */
  declare own: readonly Variable[] | null;
  /** The memoized values of definitions in this state. */
  declare known: Map<object, LazyValue> | null;
  /** Whether the search caches the evaluation under the parts that it reads, so that each avoided read saves work. */
  declare isObserved: boolean;
  /** Whether expressions may reuse their values from other states; see cache/expression-cache.ts. */
  declare isCaching: boolean;
  /** The source of this state's proxies for split variables, if there are any. */
  declare parts: WatchedParts | null;
  /** If set, `memoized` takes its values from this function. */
  declare definitions: ((code: StateDefinitionCode) => LazyValue) | null;

  constructor(load: Load | null, missing = 0, variableCount = Math.max(0, missing)) {
    this.isObserved = false;
    this.isCaching = false;
    this.parts = null;
    this.definitions = null;
    this.values = blanks(variableCount);
    this.load = load;
    this.next = null;
    this.before = null;
    this.missing = missing;
    this.stamp = 0;
    this.retractions = 0;
    this.own = null;
    this.known = null;
  }

  static of(values: readonly LazyValue[], level = 1): Frame {
    const frame = new Frame((index) => (index === LEVEL_INDEX ? level : values[index]), 0, values.length);
    frame.isCaching = true;
    return frame;
  }

  /** Returns TLCGet("level"): 1 in an initial state, and 0 while an initial state is being built. */
  get level(): number {
    return this.before === null ? ((this.load?.(LEVEL_INDEX) ?? 0) as number) : this.before.level + 1;
  }

  /** Creates and returns an empty next state, in which `count` variables must be assigned. */
  open(count: number): Frame {
    this.next = new Frame(null, count);
    this.next.before = this;
    return this.next;
  }

  copy(variables: readonly Variable[]): Frame {
    return new Frame((index) => (index === LEVEL_INDEX ? this.level : this.get(variables[index])));
  }

  /**
   * Returns the intermediate state of `A \cdot B`. `this` holds the values that `A` has assigned. `whole` is the next
   * state that the enclosing action is building. As in TLC, a variable that is unassigned in `this` but assigned in
   * `whole` gets its value from the state before `A`.
   */
  between(variables: readonly Variable[], whole: Frame): Frame {
    const [open, kept] = [this.copy(variables), this.before!.copy(variables)];
    return new Frame((index) =>
      (this.values[index] === undefined && whole.values[index] !== undefined ? kept : open).load!(index),
    );
  }

  assigned(variables: readonly Variable[]): (LazyValue | undefined)[] {
    return variables.map((one) => (this.values[one.index] === undefined ? undefined : this.get(one)));
  }

  get(variable: Variable): LazyValue {
    const value = this.values[variable.index];
    if (value !== undefined) return typeof value === "symbol" ? this.before!.get(variable) : value;
    if (this.load === null)
      throw new Unassigned(
        `${variable.name}${this.before === null ? "" : "'"} is used before it is given a value`,
      );
    const loaded = this.load(variable.index);
    this.values[variable.index] = loaded;
    return loaded;
  }

  after(): Frame {
    return this.next ?? fail("there is no next state here; use primes and UNCHANGED only in actions");
  }

  keeps(variable: Variable): boolean {
    const next = this.after();
    return next.values[variable.index] === KEPT || equals(this.get(variable), next.get(variable));
  }

  assign(index: number, value: Assigned): void {
    this.values[index] = value instanceof Lazy && !value.isView ? value.force() : value;
    this.missing--;
    this.#touch();
  }

  retract(index: number): void {
    this.values[index] = undefined;
    this.missing++;
    if (this.before !== null) this.before.retractions++;
    this.#touch();
  }

  /** Solves UNCHANGED. Returns false if a variable has already changed. Adds the indexes it assigns to `assigned`. */
  keepAll(variables: readonly Variable[], assigned: number[]): boolean {
    const { values } = this;
    for (let at = 0; at < variables.length; at++) {
      const variable = variables[at];
      if (values[variable.index] === undefined) {
        values[variable.index] = KEPT;
        this.missing--;
        this.#touch();
        assigned.push(variable.index);
      } else if (!this.before!.keeps(variable)) return false;
    }
    return true;
  }

  /** Assigns `values` to `variables`, skipping undefined. Returns false if a variable already has a different value. */
  takeAll(
    variables: readonly Variable[],
    values: readonly (LazyValue | undefined)[],
    assigned: number[],
  ): boolean {
    return variables.every((variable, at) => {
      if (values[at] === undefined) return true;
      if (this.values[variable.index] !== undefined) return equals(this.get(variable), values[at]);
      this.assign(variable.index, values[at]);
      return assigned.push(variable.index) > 0;
    });
  }

  retractAll(indexes: readonly number[]): void {
    for (const index of indexes) this.retract(index);
  }

  /** Evaluates a definition that depends only on this state. Memoizes the value, unless the state is being built. */
  memoized(code: StateDefinitionCode): LazyValue {
    if (this.load === null) return code.run(this);
    this.known ??= new Map();
    const value = this.known.get(code) ?? this.definitions?.(code) ?? code.run(this);
    this.known.set(code, value);
    return value;
  }

  #touch(): void {
    this.stamp++;
    if (this.before !== null) this.before.stamp++;
  }
}

export const NO_STATE = specScope.object(
  () =>
    new Frame((index) =>
      index === LEVEL_INDEX ? 0 : fail("expected a constant expression, found a variable"),
    ),
);

/** A lazy argument or LET definition. It is evaluated in the state where it is used, because the use may be primed. */
export class Thunk {
  declare readonly compute: (frame: Frame) => LazyValue;
  /** Whether the thunk is known not to read the next state. */
  declare readonly isUnprimed: boolean;
  declare frame: Frame | null;
  declare stamp: number;
  declare retractions: number;
  declare value: LazyValue;
  /** Set only in a constant. A lazy constant keeps its thunks, so their values outlive the evaluation; see `noting`. */
  declare readsOrder: boolean;
  declare isRepeated: boolean;

  constructor(compute: (frame: Frame) => LazyValue, isUnprimed: boolean) {
    this.compute = compute;
    this.isUnprimed = isUnprimed;
    this.frame = null;
    this.stamp = 0;
    this.retractions = 0;
    this.value = false;
    this.readsOrder = false;
    this.isRepeated = false;
  }

  /** Disables memoization, so that each use evaluates the thunk again. */
  repeated(): this {
    this.isRepeated = true;
    return this;
  }

  isKnown(frame: Frame): boolean {
    return this.frame === frame && (this.stamp === frame.stamp || (this.isUnprimed && frame.load !== null));
  }

  /**
   * Whether `value` is current. Further assignments cannot change it, because it read only assigned variables. Only an
   * observed frame relies on that, because the ordered search must repeat side effects as often as TLC does.
   */
  isValid(frame: Frame): boolean {
    return (
      this.isKnown(frame) ||
      (this.frame === frame && frame.isObserved && this.retractions === frame.retractions)
    );
  }

  get(frame: Frame): LazyValue {
    if (this.isRepeated || !this.isValid(frame)) {
      addWork(1);
      this.value = frame === NO_STATE ? noting(this, () => this.compute(frame)) : this.compute(frame);
      this.frame = frame;
      this.retractions = frame.retractions;
    } else if (this.readsOrder) noteOrderRead();
    this.stamp = frame.stamp;
    return this.value;
  }
}
