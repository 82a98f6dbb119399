/**
 * Decides which representations a value of unknown origin can have in TLC. The answers come from the spec's text and
 * files, and not from earlier evaluations, so all threads agree.
 */
import { attempt } from "../errors.ts";
import { moduleThatDefines } from "../library/index.ts";
import type { PossibleForms } from "../library/native.ts";
import { EXIT, GET_REGISTER, GETTERS, SET_REGISTER } from "../run/operators.ts";
import { isFunctionTerm } from "../terms/forms.ts";
import { isFixed } from "../terms/level.ts";
import { refusalOf } from "../terms/supported.ts";
import { isOperation, type Term, termsIn } from "../terms/term.ts";
import { FiniteSet, type TlaValue } from "../values/value.ts";
import { EscapeAnalysis } from "./escape.ts";
import { readsJson } from "./origin.ts";

type Evaluate = (constant: Term) => TlaValue | null;

/** These modules and operators create sequences only as tuples. */
const TUPLE_MODULES = new Set(["Naturals", "Integers", "Sequences", "FiniteSets", "Json"]);
const TUPLE_OPERATORS = new Set([
  ..."Print PrintT Assert ToString Serialize Deserialize CSVWrite JavaTime atoi".split(" "),
  ...[GET_REGISTER, SET_REGISTER, EXIT].map(({ name }) => name),
  ...[...GETTERS].flatMap(([key, { name }]) => (key.startsWith("all") ? [] : name)),
]);

export function possibleForms(formulas: () => Term[], constant: (term: Term) => TlaValue): PossibleForms {
  const evaluate: Evaluate = (term) => (refusalOf(term) ? null : attempt(() => constant(term), null));
  const anywhere = (test: (terms: readonly Term[]) => boolean): (() => boolean) => {
    let answer: boolean | undefined;
    return () => {
      if (answer !== undefined) return answer;
      // A constant that the test evaluates may ask the same question.
      answer = true;
      answer = test(termsIn(...formulas()));
      return answer;
    };
  };
  return {
    mayHaveEmptyObject: anywhere((terms) => mayUseEmptyObject(terms, evaluate)),
    mayHaveFunctionSequence: anywhere((terms) =>
      terms.some((term) => mayBuildFunctionSequence(term, evaluate)),
    ),
  };
}

function mayUseEmptyObject(terms: readonly Term[], evaluate: Evaluate): boolean {
  let escapes: EscapeAnalysis | undefined;
  return terms.some((term) => {
    if (term.kind !== "call" || !readsJson(term.definition.body)) return false;
    const content = term.args.every(isFixed) ? evaluate(term) : null;
    escapes ??= new EscapeAnalysis(terms);
    return content === null || escapes.from(term, content);
  });
}

function mayBuildFunctionSequence(term: Term, evaluate: Evaluate): boolean {
  if (term.kind === "native") {
    const { name } = term.native;
    return !TUPLE_OPERATORS.has(name) && !TUPLE_MODULES.has(moduleThatDefines(name) ?? "");
  }
  const mayBeIndexes = (set: Term | null): boolean => {
    const keys = set !== null && isFixed(set) ? evaluate(set) : null;
    return !(keys instanceof FiniteSet) || keys.members.every((key, at) => key === at + 1);
  };
  if (isFunctionTerm(term)) return term.bounds.some(({ set }) => mayBeIndexes(set));
  return isOperation(term, "functions") && mayBeIndexes(term.args[0]);
}
