/**
 * Decides whether the delivery of a message has no effect, from the value of one variable of its receiver. The answer
 * is true only if it is true in every state with that value. So a delivery that reads or writes any other variable
 * counts as having an effect. Each worker memoizes its answers by the fields that decide them.
 *
 * A node that is down or cut off receives nothing, so the delivery is evaluated without these faults.
 */
import { attempted } from "../evaluation/attempted.ts";
import { withoutFaults } from "../evaluation/instances.ts";
import { fieldBit, Projection } from "../parts/projection.ts";
import { type ActionEvaluations, writesOf } from "../transitions/action-evaluations.ts";
import type { FilteredLink } from "./ignored.ts";

const ALL_FIELDS = -1;

export class NoEffect {
  readonly #actions: ActionEvaluations;
  /** By link and message: the answers, by the projection of the receiver's value onto the fields that decided. */
  readonly #known: Map<Projection, Map<number, boolean>>[][] = [];
  /** The mask of the receiver's fields that `#evaluate` has used so far. */
  #used = 0;

  constructor(actions: ActionEvaluations) {
    this.#actions = actions;
  }

  /** Whether some action consumes the message, and no action does anything else with it. */
  holds(link: FilteredLink, message: number, value: number): boolean {
    this.#known[link.ordinal] ??= [];
    this.#known[link.ordinal][message] ??= new Map();
    const known = this.#known[link.ordinal][message];
    for (const [projection, answers] of known) {
      const answer = answers.get(projection.of(value));
      if (answer !== undefined) return answer;
    }
    this.#used = 0;
    const answer = this.#evaluate(link, message, value);
    const projection = Projection.seenBy(this.#actions.parts, link.by.ordinal, this.#used);
    known.set(projection, (known.get(projection) ?? new Map()).set(projection.of(value), answer));
    return answer;
  }

  #evaluate(link: FilteredLink, message: number, value: number): boolean {
    const { parts, model } = this.#actions;
    const ids = new Int32Array(model.slotCount);
    ids[link.receiver] = value;
    let isConsumed = false;
    for (const instance of this.#actions.receiversOf(link.slot, message)) {
      const evaluation = attempted(() => this.#actions.observe(withoutFaults(instance), message, ids));
      if (evaluation === null) {
        this.#used = ALL_FIELDS;
        return false;
      }
      for (const { slot, field } of evaluation.reads) {
        if (slot !== link.receiver) return false;
        this.#used |= fieldBit(parts.positionOf(link.by.ordinal, value, field));
      }
      if (evaluation.error !== null || evaluation.boundsHit !== 0) return false;
      // With the option `by`, a fault of another node could block this message and not the later ones on its link.
      const isReliable = instance.action.by === undefined || instance.action.withoutFaults === undefined;
      for (const outcome of evaluation.outcomes) {
        const writes = writesOf(outcome);
        const removal = writes.find(({ slot }) => slot === link.slot);
        if (removal !== undefined && parts.operations.messageTaken(removal.code) !== message) return false;
        const others = writes.filter((write) => write !== removal);
        if (others.some(({ slot }) => slot !== link.receiver)) return false;
        if (others.some(({ code }) => this.#changes(code, value))) return false;
        isConsumed ||= removal !== undefined && isReliable && outcome.fault === null;
      }
    }
    return isConsumed;
  }

  /** Whether a write changes the receiver's value, or fails. */
  #changes(code: number, value: number): boolean {
    const { operations } = this.#actions.parts;
    this.#used |= code < 0 ? ALL_FIELDS : operations.positionsChanged(code);
    return value !== (code < 0 ? -1 - code : attempted(() => operations.apply(code, value)));
  }
}
