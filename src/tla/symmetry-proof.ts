/**
 * Proves from the text that a spec treats the members of its symmetry sets alike, for searches that have no audit.
 *
 * The proof is by induction on terms. A term is symmetric if permuting the model values in its inputs permutes its
 * value in the same way. That is so for a constant whose value no permutation changes, and for a listed operator that
 * is applied to symmetric terms. Everything else fails the proof, even if it is harmless.
 *
 * Init need not be symmetric: if the steps and properties are, all permutations of a state have the same verdict.
 * The proof covers values, not errors. `\E` and `\A` stop at the first member that decides them, so an error at a later
 * member may depend on the order.
 */
import type { OperatorUse } from "../spec/model/ordered.ts";
import type { Program } from "./program.ts";
import { isFixed } from "./terms/level.ts";
import { childrenOf, type Term, termsIn } from "./terms/term.ts";
import { listingAtMost } from "./values/sets.ts";
import { textOf } from "./values/text.ts";
import { hasSymmetric } from "./values/value.ts";

/** The library operators that never use the order or the names of model values. A new operator is not listed. */
const SYMMETRIC: ReadonlySet<string> = new Set(
  [
    "Nat Int + - -. * ^ \\div % < > <= >= ..",
    "Seq Len Head Tail Append SubSeq SelectSeq \\o",
    "Cardinality IsFiniteSet :> @@ Permutations SortSeq Print PrintT TLCEval",
    "EmptyBag IsABag BagToSet SetToBag BagIn CopiesIn BagCardinality BagUnion BagOfAll SubBag (+) (-) \\sqsubseteq",
    "BagAdd BagRemove BagRemoveAll Max Min SumSet FlattenSet SymDiff Quantify kSubset",
    "Range Restrict RestrictDomain RestrictValues IsInjective SumFunction SumFunctionOnSet",
    "ToSet SetToSeqs SeqOf BoundedSeq Contains Reverse Remove ReplaceAt InsertAt RemoveAt Cons Front Last",
    "IsPrefix IsStrictPrefix IsSuffix IsStrictSuffix SelectInSeq SelectLastInSeq FlattenSeq",
  ].flatMap((names) => names.split(" ")),
);

const SYMMETRIC_BINDERS: readonly string[] = ["\\A", "\\E", "filter", "map", "function"];

/** A constant is not evaluated if that would list a set with more members than this. */
const LISTED_MAX = 2 ** 14;

/**
 * Returns a construct that defeats the proof, or null if the spec is symmetric or has no SYMMETRY. `selected` names the
 * invariants and properties that are checked; null for all.
 */
export function asymmetryIn(program: Program, selected: readonly string[] | null): OperatorUse | null {
  const { symmetry, next, invariants, properties, constraints, actionConstraints } = program;
  if (symmetry === null || next === null) return null;
  const checked = [...invariants, ...properties].filter(({ name }) => selected?.includes(name) ?? true);
  const terms = new Set([
    next,
    ...[...checked, ...constraints, ...actionConstraints].map(({ term }) => term),
  ]);
  for (const term of terms) {
    // `{a, b, c}` names each member, but singles out none. Only such suspect constants are evaluated.
    const isSuspect = isFixed(term) && termsIn(term).some((one) => unlisted(one) !== null);
    if (isSuspect && isPreserved(program, term)) continue;
    // Report a library operator at its call, because its definition is in no file of the spec.
    const body = term.kind === "call" ? term.definition.body : term;
    const name = unlisted(body.kind === "native" ? body : term);
    if (name !== null) return { name, location: term.place };
    const meaning = term.kind === "local" ? term.local.meaning : null;
    for (const inner of [meaning ?? body, ...childrenOf(term)]) terms.add(inner);
  }
  return null;
}

/** Returns the name of a term's outermost construct, unless that is known to be symmetric. */
function unlisted(term: Term): string | null {
  switch (term.kind) {
    case "value":
      return hasSymmetric(term.value) ? `the model value ${textOf(term.value)}` : null;
    case "native":
      return SYMMETRIC.has(term.native.name) ? null : term.native.name;
    case "binder":
      return SYMMETRIC_BINDERS.includes(term.binder) ? null : term.binder;
    case "unsupported":
      return term.construct;
    case "operator":
    case "variable":
    case "mapped":
    case "local":
    case "call":
    case "let":
    case "lambda":
    case "except":
      return null;
  }
}

/** Whether no permutation changes the value of a constant term. */
function isPreserved(program: Program, term: Term): boolean {
  if (term.kind === "lambda") return false;
  try {
    return program.symmetry!.preserves(listingAtMost(LISTED_MAX, () => program.constant(term)));
  } catch {
    // The value is infinite, too large or undefined, so the proof continues with the subterms.
    return false;
  }
}
