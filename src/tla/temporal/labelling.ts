/**
 * Labels the states and steps of a graph with the values of atoms. An atom is evaluated on first use, and its result is
 * memoized under the values of the parts that it read.
 */

import type { StateGraph } from "../../spec/model/formulas.ts";
import type { AtomicProposition, LtlFormula, Shortcut } from "./formula.ts";

/** A predicate on a step and the state in which the step begins. */
export type Truth = (state: number, step: number) => boolean;

/** A decision tree of memoized results. `read` is 2 * slot, plus 1 if the slot is read in the state after the step. */
type Tree = boolean | { readonly read: number; readonly next: Map<number, Tree> };

/** Limits the total number of nodes in all decision trees. */
const NODES_MAX = 400_000;

/** A shortcut's first few true results, and first few false ones, are cross-checked by evaluating the atom itself. */
const COMPARED = 4;

/** Returns the predicate for an atom, or for a formula without temporal operators. */
export type Labelling = (asked: LtlFormula | AtomicProposition) => Truth;

export function labellingOf({ first, made, by, standsFor, instances, partAt, ask }: StateGraph): Labelling {
  const truths = new Map<LtlFormula | AtomicProposition, Truth>();
  let nodeCount = 0;
  return truthOf;

  function truthOf(asked: LtlFormula | AtomicProposition): Truth {
    return truths.getOrInsertComputed(asked, () => ("op" in asked ? ofFormula(asked) : ofAtom(asked)));
  }

  function ofFormula(formula: LtlFormula): Truth {
    if ("body" in formula) throw new Error("bug in dscheck: a temporal formula was applied to one step");
    if (formula.op === "atom") {
      const truth = truthOf(formula.atom);
      return formula.is ? truth : (state, step) => !truth(state, step);
    }
    const all = formula.of.map((one) => truthOf(one));
    const decisive = formula.op === "or";
    return (state, step) => {
      for (const one of all) if (one(state, step) === decisive) return decisive;
      return !decisive;
    };
  }

  function ofAtom(atom: AtomicProposition): Truth {
    const { isStep, shortcut } = atom;
    const compute =
      shortcut === undefined || instances.length === 0 ? memoizing(atom) : bySteps(atom, shortcut);
    const known = new Uint8Array(isStep ? by.length : standsFor.length);
    return (state, step) => {
      if (isStep && by[step] < 0) return false;
      const at = isStep ? step : state;
      known[at] ||= compute(state, step) ? 2 : 1;
      return known[at] === 2;
    };
  }

  /**
   * Evaluates <<A>>_v or ENABLED <<A>>_v from the graph's edges. A step satisfies A if some edge of action A connects
   * the same two states.
   */
  function bySteps({ isStep, test }: AtomicProposition, { isOfAction, changes }: Shortcut): Truth {
    const isOwn = instances.map(isOfAction);
    const isChange: Truth =
      "test" in changes
        ? truthOf(changes)
        : (state, step) => changes.some((slot) => partAt(state, slot) !== partAt(made[step], slot));
    const compared = [0, 0];
    return (state, step) => {
      let answer = false;
      for (let other = first[state] + 1; other < first[state + 1] && !answer; other++)
        answer = isOwn[by[other]] && (!isStep || made[other] === made[step]) && isChange(state, other);
      if (compared[Number(answer)]++ < COMPARED && ask(test, state, made[step]) !== answer)
        throw new Error("bug in dscheck: the steps recorded for a fair action do not match its definition");
      return answer;
    };
  }

  function memoizing({ test }: AtomicProposition): Truth {
    const root = new Map<number, Tree>();
    return (state, step) => {
      const after = made[step];
      const found = (read: number): number => partAt(read & 1 ? after : state, read >> 1);
      let node = root.get(0);
      while (typeof node === "object") node = node.next.get(found(node.read));
      if (node !== undefined) return node;
      if (nodeCount > NODES_MAX) return ask(test, state, after);
      const reads = new Set<number>();
      const answer = ask(test, state, after, (slot, side) => reads.add(2 * slot + side));
      let [edges, key] = [root, 0];
      for (const read of reads) {
        if (!edges.has(key)) {
          edges.set(key, { read, next: new Map() });
          nodeCount++;
        }
        const next = edges.get(key)!;
        if (typeof next !== "object" || next.read !== read)
          throw new Error("bug in dscheck: a formula read different variables in two equal states");
        [edges, key] = [next.next, found(read)];
      }
      edges.set(key, answer);
      nodeCount++;
      return answer;
    };
  }
}
