/**
 * Implements the `arrange` of `m.initial`. Each scalarset has one order, and a subset gets its members in that order.
 *
 * By symmetry, one order represents all others, but only if nothing else in the initial state depends on an order:
 * - Two calls do not give independent orders. This file notes an id that a spec takes from two calls.
 * - `first()` and the like must not single out an id. sanitizer/audit/arranged-starts.ts tests that.
 * - The steps of `m.startAfter` name ids, so the stepper takes them from every order.
 */

import { raiseDoubt } from "../doubts.ts";
import { RuleError } from "../errors.ts";
import { Scoped } from "../scoped.ts";
import type { Outcome, State } from "../state/state.ts";
import { type Id, type IdSet, indexOfId, isId, membersOf } from "../values/ids.ts";
import { show } from "../values/show.ts";
import { Unordered } from "../values/unordered.ts";

/**
 * Returns ids of one scalarset in an arbitrary order. By symmetry, one order represents all others. It also takes some of
 * the ids, such as `nodes.others(leader)`. All calls follow the same order, so call it once and reuse the result.
 *
 * Symmetry reduction is slow for a ring or chain of five or more ids, so `--no-symmetry` may be faster.
 */
export type Arrange = <Member extends Id>(ids: IdSet<Member> | Iterable<Member>) => Member[];

type Make = (state: State, arrange: Arrange) => Outcome;

/** One evaluation of a function of `m.initial`. */
interface Evaluation {
  /** Identifies the call of `m.initial`. */
  readonly initializer: object;
  /** For each id, the result of `arrange` from which the function took it. */
  readonly takenFrom: Map<Id, readonly Id[]>;
}

/** Set by the audit: another order for one scalarset, as the positions of its members. */
export const otherOrder = new Scoped<{ readonly set: IdSet; readonly positions: readonly number[] } | null>(
  null,
);

export class Arrangements {
  /** Whether a function of `m.initial` has a parameter for `arrange`, or has called it. */
  isUsed = false;
  readonly #declared: readonly IdSet[];
  readonly #arranged: Set<IdSet>;
  /** For each id, the first initializer that took it. */
  readonly #takenBy = new Map<Id, object>();

  /** Each set whose ids are arranged is added to `arranged`. */
  constructor(declared: readonly IdSet[], arranged: Set<IdSet>) {
    this.#declared = declared;
    this.#arranged = arranged;
  }

  /** Returns an initializer that calls `make` with an `arrange`. */
  initializerOf(make: Make): (state: State) => Outcome {
    this.isUsed ||= make.length > 1;
    const initializer = (state: State): Outcome => {
      const evaluation: Evaluation = { initializer, takenFrom: new Map() };
      return make(state, (ids) => this.#watched(this.#inOrder(ids), evaluation));
    };
    return initializer;
  }

  #inOrder<Member extends Id>(given: Iterable<Member>): Member[] {
    const ids = typeof given?.[Symbol.iterator] === "function" ? Unordered.itemsOf(given) : [given];
    if (ids.length === 0) return [];
    const set = this.#declared.find(({ name }) => ids.every((id) => isId(id) && id.set === name));
    const chosen = new Set<unknown>(ids);
    if (set === undefined || isId(given) || chosen.size < ids.length)
      throw new RuleError(
        `calls arrange() with ${show(given)}; pass a scalarset, or a set of some of its ids`,
      );
    // Ordered ids have no symmetry, so the states of the other orders would be missed.
    if (set.ordered)
      throw new RuleError(
        `calls arrange() on ${set.name}, but arrange() requires a scalarset, not ordered ids; return one state for each of ${set.name}.permutations() instead`,
      );
    this.isUsed = true;
    this.#arranged.add(set);
    const members = membersOf(set) as readonly Member[];
    const positions = otherOrder.value?.set === set ? otherOrder.value.positions : members.map(indexOfId);
    return positions.map((at) => members[at]).filter((id) => chosen.has(id));
  }

  /** Notes the ids that the spec reads. `arrange(nodes)[0]` and `arrange(nodes)[1]` clearly mean one order. */
  #watched<Member extends Id>(order: Member[], evaluation: Evaluation): Member[] {
    if (order.length < 2 || otherOrder.value !== null) return order;
    return new Proxy(order, {
      get: (_, key) => {
        const item: unknown = Reflect.get(order, key);
        if (isId(item)) this.#noteTaken(item, order, evaluation);
        return item;
      },
    });
  }

  #noteTaken(id: Id, order: readonly Id[], evaluation: Evaluation): void {
    const { initializer, takenFrom } = evaluation;
    const isRepeated = takenFrom.getOrInsert(id, order) !== order;
    const isShared = this.#takenBy.getOrInsert(id, initializer) !== initializer;
    if (isRepeated || isShared) noteRepetition(id);
  }
}

/** This is no error, because the two calls may build separate states or be meant to agree. */
function noteRepetition({ set }: Id): void {
  raiseDoubt(
    "arrange",
    set,
    `The spec calls arrange() twice for ${set}, but both calls give the same order, so states with different orders are missed. For one order, call it once and reuse the result. For independent orders, declare ${set} with m.orderedIds() and use permutations()`,
  );
}
