/**
 * Limits the work of a walk on an infinite model. A limit on steps does not suffice: a step takes as long as the values that
 * it writes are large, and a log or a network may grow with each step. It counts values and not time, so every run agrees.
 */
import { isCollection, isKeyed } from "immutable";
import type { Parts, Successor } from "../../../engine/step/stepper.ts";
import { fieldsOf } from "../fields.ts";

/** A string counts as one more value for so many characters. */
const CHARACTERS = 16;

export class WalkWorkLimit {
  readonly #sizes = new WeakMap<object, number>();
  /** By slot. Only growth counts, so a spec with large initial values gets as long a walk as any other. */
  readonly #initialSizes: readonly number[];
  #valuesLeft: number;

  constructor(start: Parts, valuesMax: number) {
    this.#initialSizes = start.map((part) => this.#sizeOf(part));
    this.#valuesLeft = valuesMax;
  }

  get isReached(): boolean {
    return this.#valuesLeft <= 0;
  }

  /** Call this for all steps of an evaluation, also for those that the walk does not take. */
  noteSteps(steps: readonly Successor[]): void {
    for (const { operations, parts } of steps)
      for (const { slot } of operations) this.noteWrite(slot, parts[slot]);
  }

  noteWrite(slot: number, part: unknown): void {
    this.#valuesLeft -= Math.max(0, this.#sizeOf(part) - this.#initialSizes[slot]);
  }

  #sizeOf(given: unknown): number {
    if (typeof given === "string") return 1 + Math.floor(given.length / CHARACTERS);
    if (typeof given !== "object" || given === null) return 1;
    const size =
      this.#sizes.get(given) ?? membersOf(given).reduce((sum: number, one) => sum + this.#sizeOf(one), 1);
    this.#sizes.set(given, size);
    return size;
  }
}

function membersOf(given: unknown): unknown[] {
  if (isKeyed(given)) return [...given.keys(), ...given.values()];
  return isCollection(given) ? [...given.values()] : fieldsOf(given).map(([, member]) => member);
}
