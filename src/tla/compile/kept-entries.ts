/**
 * Recognizes `x' = [i \in S |-> IF c THEN x[i] ELSE e]`, which is EXCEPT in other words. As written, it reads every part of
 * a split variable, so its evaluations could rarely be reused.
 */
import { entryOrHole, filledFrom } from "../split/views.ts";
import { isFunctionTerm } from "../terms/forms.ts";
import { isOperation, type Term, type Variable } from "../terms/term.ts";

const ENTRY = { name: "entry", arities: [0, 0], run: entryOrHole };
const FILLED = { name: "filled", arities: [0, 0], run: filledFrom };

/** Returns a term equal to `term` that does not read the entries which it copies from `variable`. */
export function keepingEntries(variable: Variable, term: Term): Term {
  if (!isFunctionTerm(term) || term.self !== null || term.bounds.length > 1 || term.bounds[0].isTuple)
    return term;
  let copied: Term | null = null;
  const withHoles = (result: Term): Term => {
    if (isOperation(result, "if"))
      return { ...result, args: result.args.map((arg, at) => (at === 0 ? arg : withHoles(arg))) };
    if (!isOperation(result, "apply")) return result;
    const [f, key] = result.args as [Term, Term];
    if (f.kind !== "variable" || f.variable !== variable) return result;
    if (key.kind !== "local" || key.local !== term.bounds[0].locals[0]) return result;
    copied = f;
    return { kind: "native", native: ENTRY, args: [f, key], place: result.place };
  };
  const changes = { ...term, body: withHoles(term.body) };
  return copied === null
    ? term
    : { kind: "native", native: FILLED, args: [changes, copied], place: term.place };
}
