/**
 * A fast path for models compiled from TLA+: "plain" evaluations, on the front end's own values and without proxies.
 *
 * Compiled functions are pure, read and assign whole parts, and flag every choice that depends on the order of a
 * scalarset. Only an evaluation with such a choice is audited (sanitizer/audit/plain-audit.ts). If it fails that audit, or
 * throws, it is repeated on the normal path. `--audit full` and the cross-check always take the normal path.
 */

import { IntList } from "../../spec/int-list.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { FrontEnd } from "../../spec/model/front-end.ts";
import type { Model } from "../../spec/model/model.ts";
import { INITIAL_PREDICATE } from "../../spec/model/wording.ts";
import { type Outcome, State, type ValueSource } from "../../spec/state/state.ts";
import type { PartStore } from "../parts/part-store.ts";
import type { Renaming } from "../symmetry/renamings.ts";
import { call, type FunctionKind, readsOrder, Thrown } from "./call-frame.ts";
import { type SpecPredicate, stateOver } from "./evaluate-spec.ts";
import type { Instance } from "./instances.ts";
import type { Read } from "./observe.ts";
import { PlainParts } from "./plain-parts.ts";

export interface PlainEvaluation<Result> {
  /** Null if the function threw. */
  readonly result: Result | null;
  /** Numbered as for `ActionEvaluations.idAt` or `Checks.#whatOf`. The audit appends its own reads. */
  readonly reads: number[];
  readonly readsOrder: boolean;
}

/** Gives a compiled function access to one state. Lists each slot read once, as the number `first + step * slot`. */
class PlainSource implements ValueSource {
  readonly isPlain = true;
  isProperty = false;
  built = null;
  discarded = null;
  onRead = null;
  readonly calls = null;
  received = null;
  looksForReceived = false;
  readonly #parts: PartStore;
  readonly #values: PlainParts;
  /** By slot: the `#reads` array that the slot was last added to. This keeps duplicates out of that array. */
  readonly #notedIn: (readonly number[] | null)[];
  readonly #first: number;
  readonly #step: number;
  #ids: Int32Array = new Int32Array(0);
  #renaming: Renaming | null = null;
  /**
   * Set only for the state after a step. Returns whether the step left a slot unchanged. Calling `isKept` records no
   * read, because the memo key of a step property already includes the set of changed slots.
   */
  isKept: ((slot: number) => boolean) | undefined;
  #reads: number[] = [];

  constructor(parts: PartStore, values: PlainParts, first: number, step: number) {
    this.#parts = parts;
    this.#values = values;
    this.#first = first;
    this.#step = step;
    this.#notedIn = Array.from(parts.kindAt, () => null);
  }

  /**
   * With a `renaming`, the function sees the renamed state, but `reads` gets the slots of `ids`. `before` is the state
   * before the step, if `ids` is the state after a step.
   */
  stateOf(ids: Int32Array, reads: number[], renaming: Renaming | null, before?: Int32Array): State {
    this.isKept = before && ((slot) => ids[this.#originOf(slot)] === before[this.#originOf(slot)]);
    this.#ids = ids;
    this.#reads = reads;
    this.#renaming = renaming;
    return stateOver(this);
  }

  #originOf(slot: number): number {
    return this.#renaming === null ? slot : this.#renaming.inverse.slots[slot];
  }

  read(slot: number): unknown {
    const origin = this.#originOf(slot);
    if (this.#notedIn[origin] !== this.#reads) {
      this.#notedIn[origin] = this.#reads;
      this.#reads.push(this.#first + this.#step * origin);
    }
    const id = this.#ids[origin];
    if (this.#renaming === null) return this.#values.valueOf(slot, id);
    return this.#values.valueOf(slot, this.#parts.rename(this.#parts.kindAt[slot], id, this.#renaming));
  }

  noteBound(): void {}

  assertOpen(): void {}
}

const known = new WeakMap<PartStore, PlainEvaluations>();

export class PlainEvaluations {
  /** False if every evaluation must be audited. */
  isOn = true;
  readonly #parts: PartStore;
  readonly #values: PlainParts;
  readonly #ofAction: PlainSource;
  readonly #before: PlainSource;
  readonly #after: PlainSource;
  #initial: { readonly words: IntList; readonly count: number } | null = null;

  /** Actions and checks share one instance, so that a worker decodes each part only once. */
  static of({ frontEnd }: Model, parts: PartStore): PlainEvaluations | null {
    if (frontEnd !== null && !known.has(parts))
      known.set(parts, new PlainEvaluations(parts, new PlainParts(parts, frontEnd.encoding)));
    return known.get(parts) ?? null;
  }

  constructor(parts: PartStore, values: PlainParts) {
    this.#parts = parts;
    this.#values = values;
    this.#ofAction = new PlainSource(parts, values, 0, 1);
    this.#before = new PlainSource(parts, values, 1, 2);
    this.#after = new PlainSource(parts, values, 2, 2);
  }

  /** Evaluates an action. The result has the writes of each outcome; see CompiledOutcome. */
  action(
    { action, bound }: Instance,
    ids: Int32Array,
    renaming: Renaming | null,
  ): PlainEvaluation<number[][]> {
    const reads: number[] = [];
    const state = this.#ofAction.stateOf(ids, reads, renaming);
    const result = plainly("action", action.name, () => {
      const outcomes: number[][] = [];
      for (const next of statesIn(action.run(state, bound))) outcomes.push(this.#stepsTo(next));
      return outcomes;
    });
    return { result, reads, readsOrder: readsOrder() };
  }

  answer(
    { kind, of }: Exclude<SpecPredicate, { kind: "premise" }>,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
    renaming: Renaming | null,
  ): PlainEvaluation<boolean> {
    const reads: number[] = [];
    const from = this.#before.stateOf(before, reads, renaming);
    const result = plainly(kind, of.name, () =>
      kind === "step"
        ? of.step(from, this.#after.stateOf(after, reads, renaming, before), bound)
        : of.test(from, bound),
    );
    return { result, reads, readsOrder: readsOrder() };
  }

  /** Evaluates an atom of a temporal formula. Unlike a step property, it is not told which slots are unchanged. */
  atom(of: PropertyDefinition, before: Int32Array, after: Int32Array): PlainEvaluation<boolean> {
    const reads: number[] = [];
    const [from, to] = [this.#before.stateOf(before, reads, null), this.#after.stateOf(after, reads, null)];
    return { result: plainly("step", of.name, () => of.step(from, to, {})), reads, readsOrder: readsOrder() };
  }

  /** Returns a state for a compiled function whose reads do not matter. It is valid until the next evaluation. */
  stateOf(ids: Int32Array): State {
    return this.#before.stateOf(ids, [], null);
  }

  /**
   * Returns the initial states as part ids; null to take the normal path. `blank` has the declared value of each slot.
   * There may be millions, so each gets its array only when the caller reaches it.
   */
  initialStates({ writeInitial }: FrontEnd, blank: Int32Array): Iterable<Int32Array> | null {
    this.#initial ??= plainly("initial", INITIAL_PREDICATE, () => {
      const rows = { words: new IntList(), count: 0 };
      const ids = blank.slice();
      writeInitial({
        assign: (slot, value) => {
          ids[slot] = this.#values.idOf(this.#parts.kindAt[slot], value);
        },
        end: () => {
          for (let slot = 0; slot < ids.length; slot++) rows.words.push(ids[slot]);
          rows.count++;
          this.#parts.resizeIfNeeded();
        },
      });
      return rows;
    });
    return this.#initial && rowsOf(this.#initial.words.items, blank.length, this.#initial.count);
  }

  #stepsTo(state: State): number[] {
    const steps: number[] = [];
    for (const { slot, kind, operand } of State.operationsOf(state))
      steps.push(slot, -1 - this.#values.idOf(kind.ordinal, operand));
    return steps;
  }
}

/** Calls a spec function. Returns null if it threw. */
function plainly<T>(kind: FunctionKind, name: string, body: () => T): T | null {
  const made = call(kind, name, [], body);
  return made instanceof Thrown ? null : made;
}

function* rowsOf(words: Int32Array, width: number, count: number): Generator<Int32Array> {
  for (let row = 0; row < count; row++) yield words.slice(row * width, (row + 1) * width);
}

function statesIn(outcome: Outcome): Iterable<State> {
  return outcome instanceof State ? [outcome] : ((outcome || []) as Iterable<State>);
}

/** Converts observed reads to the form of a plain evaluation: whole parts, each once. */
export function wholeReads(reads: readonly Read[]): Read[] {
  return [...new Map(reads.map((read) => [2 * read.slot + read.side, { ...read, field: null }])).values()];
}
