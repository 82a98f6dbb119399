/**
 * Compiles all mutants into one source text, each behind a switch: `(dscheckMutated(7) ? (mutant) : (original))`. The
 * spec is then bundled and loaded only once, and its functions stay JIT-compiled from one mutant to the next.
 */
import type { Mutant } from "./mutants.ts";

/** The global function that says whether a mutant is active. A thread must define it before loading the module. */
export const SWITCH = "dscheckMutated";

/** Bit flags that record whether a rule of the protocol or another function of the spec has executed a mutant's code. */
export const EXECUTED = { byRules: 1, elsewhere: 2 } as const;

/** Returns `source` with the switches. `mutants` must be in source order; they are numbered from `first`. */
export function switchedSource(source: string, mutants: readonly Mutant[], first: number): string {
  let next = 0;

  const written = (start: number, end: number): string => {
    let text = "";
    let at = start;
    for (let mutant = mutants[next]; mutant !== undefined && mutant.start < end; mutant = mutants[next]) {
      text += source.slice(at, mutant.start) + switched(mutant);
      at = mutant.end;
    }
    return text + source.slice(at, end);
  };

  const switched = ({ start, end, isStatement }: Mutant): string => {
    let choices = "";
    for (let mutant = mutants[next]; mutant?.start === start && mutant.end === end; mutant = mutants[next])
      choices += `${SWITCH}(${first + next++}) ? (${mutant.text}) : `;
    // Start a statement with `void`: a leading parenthesis would continue a previous line that has no semicolon.
    return `${isStatement ? "void " : ""}(${choices}(${written(start, end)}))`;
  };

  return written(0, source.length);
}
