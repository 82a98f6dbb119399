/**
 * A fast path for models compiled from TLA+: "plain" evaluations, without field proxies and without the audit.
 *
 * Compiled functions are pure, read and assign whole parts, and flag every choice that depends on the order of a
 * scalarset. An evaluation that makes such a choice, or throws, is abandoned and repeated on the normal path. `--audit
 * full` and the cross-check always take the normal path.
 */

import type { Model } from "../../spec/model/model.ts";
import { INITIAL_PREDICATE } from "../../spec/model/wording.ts";
import { type Outcome, type Source, State } from "../../spec/state/state.ts";
import type { PartStore } from "../parts/part-store.ts";
import { plainly, type Question, stateOver } from "./evaluate-spec.ts";
import type { Instance } from "./instances.ts";
import type { Read } from "./observe.ts";

/** Size limit of a worker's cache from values to ids. `#idOf` estimates the size of each value. */
const CACHED_SIZE_MAX = 2 ** 24;

/** Gives a compiled function access to one state. Lists each slot read once, as the number `first + step * slot`. */
class PlainSource implements Source {
  isProperty = false;
  discarded = null;
  onRead = null;
  readonly calls = null;
  received = null;
  looksForReceived = false;
  readonly #parts: PartStore;
  /** By slot: the `#reads` array that the slot was last added to. This keeps duplicates out of that array. */
  readonly #notedIn: (readonly number[] | null)[];
  readonly #first: number;
  readonly #step: number;
  #ids: Int32Array = new Int32Array(0);
  /**
   * Set only for the state after a step. Returns whether the step left a slot unchanged. Calling `isKept` records no
   * read, because the memo key of a step property already includes the set of changed slots.
   */
  isKept: ((slot: number) => boolean) | undefined;
  #reads: number[] = [];

  constructor(parts: PartStore, first: number, step: number) {
    this.#parts = parts;
    this.#first = first;
    this.#step = step;
    this.#notedIn = Array.from(parts.kindAt, () => null);
  }

  /** `before`: the state before the step, if `ids` is the state after a step. */
  stateOf(ids: Int32Array, reads: number[], before?: Int32Array): State {
    this.isKept = before && ((slot) => ids[slot] === before[slot]);
    this.#ids = ids;
    this.#reads = reads;
    return stateOver(this);
  }

  read(slot: number): unknown {
    if (this.#notedIn[slot] !== this.#reads) {
      this.#notedIn[slot] = this.#reads;
      this.#reads.push(this.#first + this.#step * slot);
    }
    return this.#parts.value(this.#parts.kindAt[slot], this.#ids[slot]);
  }

  hitBound(): void {}

  assertOpen(): void {}
}

export class PlainEvaluations {
  /** False if every evaluation must be audited. */
  isOn = true;
  readonly #parts: PartStore;
  readonly #ofAction: PlainSource;
  readonly #before: PlainSource;
  readonly #after: PlainSource;
  /** By part kind: a cache from value to part id. */
  #ids: Map<unknown, number>[] = [];
  #cachedSize = 0;

  static of(model: Model, parts: PartStore): PlainEvaluations | null {
    return model.frontEnd === null ? null : new PlainEvaluations(parts);
  }

  constructor(parts: PartStore) {
    this.#parts = parts;
    this.#ofAction = new PlainSource(parts, 0, 1);
    this.#before = new PlainSource(parts, 1, 2);
    this.#after = new PlainSource(parts, 2, 2);
  }

  /** Returns each outcome's writes (see CompiledOutcome), or null to take the normal path. Adds to `reads`. */
  action({ action, bound }: Instance, ids: Int32Array, reads: number[]): number[][] | null {
    if (!this.isOn) return null;
    const state = this.#ofAction.stateOf(ids, reads);
    const made = plainly("action", action.name, () => [...statesIn(action.run(state, bound))]);
    return made?.map((next) => this.#stepsTo(next)) ?? null;
  }

  /** Evaluates a predicate; null means "take the normal path". Appends to `reads`, encoded as in `Checks.#whatOf`. */
  answer(
    question: Question,
    bound: Record<string, unknown>,
    before: Int32Array,
    after: Int32Array,
    reads: number[],
  ): boolean | null {
    if (!this.isOn || question.kind === "premise") return null;
    const from = this.#before.stateOf(before, reads);
    return plainly(question.kind, question.of.name, () =>
      question.kind === "step"
        ? question.of.step(from, this.#after.stateOf(after, reads, before), bound)
        : question.of.test(from, bound),
    );
  }

  /** Returns an initializer's states as part ids, interning them one at a time; null to take the normal path. */
  initialized(ids: Int32Array, make: (state: State) => Outcome): Int32Array[] | null {
    return plainly("initial", INITIAL_PREDICATE, () =>
      Array.from(statesIn(make(this.#ofAction.stateOf(ids, []))), (state) => {
        const made = ids.slice();
        const steps = this.#stepsTo(state);
        for (let n = 0; n < steps.length; n += 2) made[steps[n]] = -1 - steps[n + 1];
        this.#parts.resizeIfNeeded();
        return made;
      }),
    );
  }

  #stepsTo(state: State): number[] {
    const steps: number[] = [];
    for (const { slot, kind, code, operand } of State.operationsOf(state))
      steps.push(
        slot,
        code === "assign"
          ? -1 - this.#idOf(kind.ordinal, operand)
          : this.#parts.operations.intern(slot, code, operand),
      );
    return steps;
  }

  #idOf(kind: number, value: unknown): number {
    const known = this.#ids[kind]?.get(value);
    if (known !== undefined) return known;
    const id = this.#parts.intern(kind, value);
    this.#cachedSize += 32 + (typeof value === "string" ? value.length : typeof value === "object" ? 256 : 0);
    if (this.#cachedSize > CACHED_SIZE_MAX) [this.#ids, this.#cachedSize] = [[], 0];
    this.#ids[kind] ??= new Map();
    this.#ids[kind].set(value, id);
    return id;
  }
}

function statesIn(outcome: Outcome): Iterable<State> {
  return outcome instanceof State ? [outcome] : ((outcome || []) as Iterable<State>);
}

/** Converts observed reads to the form of a plain evaluation: whole parts, each once. */
export function wholeReads(reads: readonly Read[]): Read[] {
  return [...new Map(reads.map((read) => [2 * read.slot + read.side, { ...read, field: null }])).values()];
}
