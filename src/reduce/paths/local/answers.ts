/** Memoizes the answers of properties, premises and constraints. They may read only strong places and budgets. */
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import { cached } from "../../../util/maps.ts";
import type { Subject } from "../subject.ts";
import { Refinement } from "./fields.ts";
import { BUDGETS, type Layout } from "./layout.ts";
import { placesOfReads } from "./reads.ts";
import { type Sharings, sharedEvaluation } from "./renamed.ts";
import { Branch, type Evaluation, type Memoized, type ValueAt } from "./tree.ts";

export interface Answer {
  readonly value: boolean | "error";
  /** Whether the answer may depend on the order of ids. */
  readonly seesOrder: boolean;
}

export class Answers {
  readonly #subject: Subject;
  readonly #layout: Layout;
  readonly #sharings: Sharings;
  readonly #trees = new Map<CheckInstance, Memoized<Answer>>();

  constructor(subject: Subject, layout: Layout, sharings: Sharings) {
    this.#subject = subject;
    this.#layout = layout;
    this.#sharings = sharings;
  }

  of(check: Check, instance: CheckInstance): Memoized<Answer> {
    return cached(this.#trees, instance, () => {
      const sharing = this.#sharings.of(Object.values(instance.bound));
      const substitute = sharing && check.renamed.of(instance, sharing.forth.renaming);
      const evaluate = (valueAt: ValueAt): Evaluation<Answer> => {
        this.#subject.engine.parts.resizeIfNeeded();
        const shared = substitute && sharedEvaluation(this.of(check, substitute), sharing!, valueAt);
        return shared === null || shared.leaf.seesOrder ? this.#evaluate(check, instance, valueAt) : shared;
      };
      return { root: new Branch<Answer>(), evaluate };
    });
  }

  #evaluate(check: Check, instance: CheckInstance, valueAt: ValueAt): Evaluation<Answer> {
    const before = this.#stateOf(valueAt);
    const after =
      check.kind === "step" ? this.#stateOf((place) => valueAt(this.#layout.afterStep(place))) : before;
    const { made, seesOrder, ofLoops, further } = this.#subject.evaluator.ask(check, instance, before, after);
    const { answer } = made;
    const reads = placesOfReads(this.#layout, [...made.reads, ...ofLoops, ...further]);
    for (const place of reads) {
      if (place.weakIndex >= 0) throw new Refinement(place.field!, "strong");
      if (place.node === BUDGETS) this.#subject.expectExactBudget(place.offset);
    }
    return { reads, leaf: { value: typeof answer === "boolean" ? answer : "error", seesOrder } };
  }

  #stateOf(valueAt: ValueAt): Int32Array {
    const layout = this.#layout;
    const state = this.#subject.blankState.slice();
    for (const node of layout.nodes.all) layout.writeStrong(state, node, valueAt);
    layout.writeAmounts(state, valueAt);
    return state;
  }
}
