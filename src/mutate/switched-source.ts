/**
 * Writes a source text that has all its mutants in it, each behind a question: `(mutated(7) ? (b) : (a))`. So a spec is
 * bundled and loaded only once, and a thread that has run its functions many times runs them fast.
 */
import type { Mutant } from "./mutants.ts";

/** The function that answers these questions. The thread that loads the module defines it before. */
export const SWITCH = "dscheckMutated";

/** `first`: the number of the first mutant. The mutants are in the order of the text. */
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
    // After a line without a semicolon, a statement that begins with a parenthesis would be part of that line.
    return `${isStatement ? "void " : ""}(${choices}(${written(start, end)}))`;
  };

  return written(0, source.length);
}
