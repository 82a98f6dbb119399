/**
 * Lemma 8: in a real behaviour, the first gate of any set to become true has its cause outside the set. A model may instead
 * support itself in a circle, as when two messages are each sent in answer to the other. The gates of such a circle are an
 * *unfounded set*, and these clauses exclude it.
 * Source: the loop formulas of Lin, Zhao, "ASSAT: computing answer sets of a logic program by SAT solvers", AIJ 157, 2004.
 */
import { type Literal, not } from "../sat/cnf.ts";
import type { SatSolver } from "../sat/solver.ts";
import { type Circuit, isSupported } from "./circuit.ts";

/** One circle gets clauses for several of its gates, with about this many literals in all. */
const LITERALS_MAX = 5000;

/** Returns clauses that exclude the solver's model. `from` is a gate that is true in it, but has no support. */
export function loopFormulas(
  circuit: Circuit,
  solver: SatSolver,
  support: Int32Array,
  from: Literal,
): Literal[][] {
  const unfounded = unfoundedSetBelow(from, (gate) => {
    const open = circuit
      .inputsOf(gate)
      .filter((input) => solver.isTrue(input) && !isSupported(support, input));
    // One input suffices to keep an AND from being the first true gate of the circle.
    return circuit.isOr(gate) ? open : open.subarray(0, 1);
  });
  // An input is no cause if it cannot become true before a gate of the circle, whatever the paths are.
  const possible = circuit.support((gate) => !unfounded.has(gate) && !solver.isNever(gate));
  const alternatives = [...unfounded].filter((gate) => circuit.isOr(gate));
  const outside = new Set(
    alternatives.flatMap((gate) =>
      [...circuit.inputsOf(gate)].filter((input) => isSupported(possible, input)),
    ),
  );
  const { starts } = circuit.users;
  const userCount = (gate: Literal): number => starts[(gate >> 1) + 1] - starts[gate >> 1];
  return (alternatives.length > 0 ? alternatives : [...unfounded])
    .sort((a, b) => userCount(b) - userCount(a))
    .slice(0, 1 + LITERALS_MAX / (outside.size + 1))
    .map((gate) => [not(gate), ...outside]);
}

/**
 * Returns a strongly connected set of gates that `from` reaches, and that contains all `next` of its members. It is the first
 * component that Tarjan's algorithm completes, so no gate has left the stack before it.
 */
function unfoundedSetBelow(from: Literal, next: (gate: Literal) => Int32Array): Set<Literal> {
  const numbers = new Map<Literal, number>();
  const enter = (gate: Literal) => {
    const number = numbers.size;
    numbers.set(gate, number);
    return { number, lowest: number, inputs: next(gate).values() };
  };
  for (const path = [enter(from)]; ;) {
    const top = path.at(-1)!;
    const { done, value: input } = top.inputs.next();
    if (!done && !numbers.has(input)) path.push(enter(input));
    else if (!done) top.lowest = Math.min(top.lowest, numbers.get(input)!);
    else if (top.lowest === top.number) return new Set([...numbers.keys()].slice(top.number));
    else {
      path.pop();
      path.at(-1)!.lowest = Math.min(path.at(-1)!.lowest, top.lowest);
    }
  }
}
