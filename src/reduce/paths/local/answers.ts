/** Memoizes the answers of properties, premises and constraints. They may read only strong places and budgets. */
import type { Read } from "../../../engine/evaluation/observe.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import { cached } from "../../../util/maps.ts";
import type { Subject } from "../subject.ts";
import { Refinement } from "./fields.ts";
import { BUDGETS, type Layout, type Place } from "./layout.ts";
import { placesOfRead } from "./reads.ts";
import { Branch, type Evaluation, type Memoized, type ValueAt } from "./tree.ts";

export interface Answer {
  readonly value: boolean | "error";
  /** Whether the answer may depend on the order of ids. */
  readonly readsOrder: boolean;
}

export class Answers {
  readonly #subject: Subject;
  readonly #layout: Layout;
  readonly #trees = new Map<CheckInstance, Memoized<Answer>>();

  constructor(subject: Subject, layout: Layout) {
    this.#subject = subject;
    this.#layout = layout;
  }

  of(check: Check, instance: CheckInstance): Memoized<Answer> {
    return cached(this.#trees, instance, () => ({
      root: new Branch<Answer>(),
      evaluate: (valueAt: ValueAt) => this.#evaluate(check, instance, valueAt),
    }));
  }

  #evaluate(check: Check, instance: CheckInstance, valueAt: ValueAt): Evaluation<Answer> {
    const before = this.#stateOf(valueAt);
    const after =
      check.kind === "step" ? this.#stateOf((place) => valueAt(this.#layout.afterStep(place))) : before;
    const { made, further } = this.#subject.evaluator.ask(check, instance, before, after);
    const { answer, readsOrder } = made;
    // If the order of ids may matter, the audit must see every value that a renaming would read.
    const reads = [...made.reads, ...(readsOrder ? further : [])].flatMap((read) => this.#placesOf(read));
    return { reads, leaf: { value: typeof answer === "boolean" ? answer : "error", readsOrder } };
  }

  #stateOf(valueAt: ValueAt): Int32Array {
    const layout = this.#layout;
    const state = this.#subject.blankState.slice();
    for (const node of layout.nodes.all) layout.writeStrong(state, node, valueAt);
    layout.writeAmounts(state, valueAt);
    return state;
  }

  #placesOf(read: Read): Place[] {
    return placesOfRead(this.#layout, read).map((place) => {
      if (place.weakIndex >= 0) throw new Refinement(place.field!, "strong");
      if (place.node === BUDGETS) this.#subject.expectExactBudget(place.offset);
      return read.side === 0 ? place : this.#layout.afterStep(place);
    });
  }
}
