/**
 * Looks for evidence that a variable has no limit: a run that raises it a thousand times, and never tests a bound or spends
 * a budget. The first levels of a finite model grow too, but there such a run soon ends. This is no proof: a guard or a
 * constraint may apply later still. The run calls the spec on decoded states, so it changes nothing that the search stores.
 */
import { nextSeed } from "../../base/congruential.ts";
import { evaluateAction, supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import { type Parts, readerOf, Stepper } from "../../engine/step/stepper.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import type { Model } from "../../spec/model/model.ts";
import { isId } from "../../spec/values/ids.ts";

const RAISES = 1000;
/** The run ends after this many steps in a row that do not raise the variable. */
const DETOUR_STEPS_MAX = 20;
/** The most calls of actions in all runs. */
const CALLS_MAX = 30_000;

export class GrowingRuns {
  readonly #stepper: Stepper;
  readonly #starts: readonly Parts[];
  readonly #deadline: number;
  readonly #sizes = new WeakMap<object, number>();
  #callsLeft = CALLS_MAX;
  /** The action instance of the last step. It is tried first. */
  #lastTaken = 0;

  /** No evidence is found after `deadline`, a value of `performance.now()`. */
  constructor(model: Model, starts: readonly Parts[], deadline: number) {
    this.#stepper = new Stepper(model, { isPlain: true, keepsIgnored: false });
    this.#starts = starts;
    this.#deadline = deadline;
  }

  /** The spec may throw in a state that the search has not reached. That is no evidence. */
  existsFor(variable: string): boolean {
    const measure = (parts: Parts): number => this.#sizeOf(this.#valueOf(variable, parts));
    return muted(() => supposing(() => this.#run(measure))) === true;
  }

  #run(measure: (parts: Parts) => number): boolean {
    let parts = this.#starts.reduce((best, one) => (measure(one) > measure(best) ? one : best));
    let [greatest, raises, detour, seed] = [measure(parts), 0, 0, 1];
    while (raises < RAISES) {
      const others: Parts[] = [];
      const raised = this.#freeSteps(parts).find((next) => {
        others.push(next);
        return measure(next) > greatest;
      });
      if (raised !== undefined) [parts, greatest, raises, detour] = [raised, measure(raised), raises + 1, 0];
      else if (others.length === 0 || detour++ === DETOUR_STEPS_MAX) return false;
      else {
        seed = nextSeed(seed);
        parts = others[Math.floor((seed / 2 ** 32) * others.length)];
      }
    }
    return true;
  }

  /** Yields the next states that need no bound and no budget, as long as work and time are left. */
  *#freeSteps(parts: Parts): Generator<Parts> {
    const stepper = this.#stepper;
    const first = this.#lastTaken;
    for (const offset of stepper.instances.keys()) {
      this.#lastTaken = (first + offset) % stepper.instances.length;
      const instance = stepper.instances[this.#lastTaken];
      for (const message of messagesFor(instance, readerOf(parts))) {
        if (this.#callsLeft-- <= 0 || performance.now() > this.#deadline) return;
        const { outcomes, passedBound } = evaluateAction(instance, message, readerOf(parts));
        if (outcomes.length === 0 || passedBound) continue;
        for (const step of stepper.expandBy(instance, message, parts).successors)
          if (step.operations.every(({ kind }) => kind.role !== "budget") && stepper.isInside(step.parts))
            yield step.parts;
      }
    }
  }

  /** A piece of a TLA+ variable may have a name that the spec lacks. The whole state then stands for it. */
  #valueOf(variable: string, parts: Parts): unknown {
    const { frontEnd, variables } = this.#stepper.model;
    if (frontEnd === null)
      return variables.find(({ name }) => name === variable)!.slots.map((slot) => parts[slot]);
    const state = this.#stepper.stateOf(parts);
    return state[variable] ?? state;
  }

  /** Adds up the numbers in a value, and the lengths of its strings and collections. */
  #sizeOf(value: unknown): number {
    if (typeof value === "number" || typeof value === "bigint") return Math.abs(Number(value));
    if (typeof value === "string") return value.length;
    if (typeof value !== "object" || value === null || isId(value)) return 0;
    return this.#sizes.getOrInsertComputed(value, () => {
      const items = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value);
      return items.reduce((sum: number, item) => sum + this.#sizeOf(item), items.length);
    });
  }
}
