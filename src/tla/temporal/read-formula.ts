/** Turns terms into temporal formulas. Throws a TlaError with the construct and place if a term is unsupported. */
import { unsupported, wrong } from "../errors.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { sharingIn } from "../terms/shared-variables.ts";
import { unfolded } from "../terms/substitute.ts";
import { enablingOf, isOperation, literal, operation, type Term, type TermOf } from "../terms/term.ts";
import { textOf } from "../values/text.ts";
import { casesOf, type InstantiatedBody, variablesOf } from "./closed.ts";
import {
  type AtomicProposition,
  always,
  and,
  eventually,
  type Fairness,
  fair,
  holds,
  type LtlFormula,
  not,
  or,
  type Shortcut,
} from "./formula.ts";
import { stepTest } from "./safety.ts";
import { type InstancesOf, subactionsOf } from "./subactions.ts";
import { TermNumbers } from "./term-numbers.ts";

const COMBINE = "combine temporal formulas only with /\\, \\/, ~, =>, <=>, ~>, IF, \\A and \\E";

export function formulaReader(tla: TlaModel) {
  let instancesOf: InstancesOf | null = null;
  const meanings = new Map<AtomicProposition["test"], Term>();
  const numbers = new TermNumbers();
  return { conjunctsOf, formulaOf, fairnessOf, numberOf };

  /** Returns the conjuncts of a formula, expanding \A and resolving constant conditions. */
  function conjunctsOf(whole: Term, given: readonly string[] = []): InstantiatedBody[] {
    if (levelOf(whole) !== LEVEL.temporal) return [{ term: whole, given }];
    const term = chosen(whole);
    if (isOperation(term, "and")) return term.args.flatMap((one) => conjunctsOf(one, given));
    if (term.kind !== "binder" || term.binder !== "\\A" || levelOf(term) !== LEVEL.temporal)
      return [{ term, given }];
    return constantCases(term).flatMap((one) => conjunctsOf(one.term, [...given, ...one.given]));
  }

  /** Unfolds a term. For an IF or `=>` with a constant condition, returns the selected branch. */
  function chosen(whole: Term): Term {
    const term = unfolded(whole);
    if (!isOperation(term, "if") && !isOperation(term, "=>")) return term;
    const [condition, then, otherwise = literal(true, term.place)] = term.args;
    if (levelOf(condition) !== LEVEL.constant) return term;
    return chosen(isTrue(condition) ? then : otherwise);
  }

  function isTrue(term: Term): boolean {
    const value = tla.program.constant(term);
    if (typeof value === "boolean") return value;
    throw wrong(term.place, `expected TRUE or FALSE, found ${textOf(value)}`);
  }

  function constantCases(term: TermOf<"binder">): InstantiatedBody[] {
    const cases = casesOf(term, tla.program);
    if (cases !== null) return cases;
    const construct = `quantifying a temporal formula with ${term.binder} over a non-constant set`;
    throw unsupported(term.place, construct, "quantify over a constant set");
  }

  function formulaOf(whole: Term): LtlFormula {
    const term = levelOf(whole) === LEVEL.temporal ? chosen(whole) : whole;
    if (levelOf(term) <= LEVEL.state) return holds(stateAtom(term));
    if (levelOf(term) === LEVEL.action)
      throw unsupported(term.place, "a bare action in a temporal formula", "write [][A]_v or <><<A>>_v");
    if (term.kind === "operator") return ofOperator(term);
    if (term.kind === "unsupported") throw unsupported(term.place, term.construct, term.remedy);
    const { place } = term;
    if (term.kind === "call")
      throw unsupported(place, `the recursive temporal operator ${term.definition.name}`, "use \\A or \\E");
    if (term.kind === "binder" && (term.binder === "\\AA" || term.binder === "\\EE"))
      throw unsupported(place, term.binder, term.binder === "\\EE" ? "use a refinement mapping instead" : "");
    if (term.kind !== "binder" || (term.binder !== "\\A" && term.binder !== "\\E"))
      throw unsupported(place, "a temporal formula used as a value", COMBINE);
    return (term.binder === "\\A" ? and : or)(constantCases(term).map((one) => formulaOf(one.term)));
  }

  function ofOperator(term: TermOf<"operator">): LtlFormula {
    const { operator, args, place } = term;
    if (operator === "WF" || operator === "SF") return fair(fairnessOf({ term, given: [] })!);
    if (operator === "[]" || operator === "<>") {
      const body = unfolded(args[0]);
      if (operator === "<>")
        return eventually(
          isOperation(body, "<<A>>_v") ? holds(stepAtom(body.args[0], body.args[1])) : formulaOf(args[0]),
        );
      if (!isOperation(body, "[A]_v")) return always(formulaOf(args[0]));
      return always(not(holds(stepAtom(operation("~", [body.args[0]], place), body.args[1]))));
    }
    const connect = CONNECTIVES[operator];
    if (connect === undefined)
      throw unsupported(place, `${operator === "case" ? "CASE" : operator} with temporal operands`, COMBINE);
    return connect(...args.map((one) => formulaOf(one)));
  }

  function fairnessOf({ term, given }: InstantiatedBody): Fairness | null {
    if (!isOperation(term, "WF") && !isOperation(term, "SF")) return null;
    const { place, operator } = term;
    const [action, subscript] = term.args as readonly [Term, Term];
    const taken = stepAtom(action, subscript);
    const { shortcut } = taken;
    const enabling = enablingOf(term);
    const enabled = stateAtom(enabling);
    // In an instance, ENABLED ranges over the instance's own variables, so the spec's graph cannot decide it.
    const isOfSpec = (term.own?.length ?? 0) === 0 && sharingIn(enabling) === null;
    return {
      name:
        nameOf(action) ??
        `${operator} in line ${place.line}${given.length === 0 ? "" : ` (${given.join(", ")})`}`,
      strength: operator === "WF" ? "weak" : "strong",
      enabled: shortcut !== undefined && isOfSpec ? { ...enabled, shortcut } : enabled,
      taken,
    };
  }

  function nameOf(action: Term): string | null {
    if (action.kind !== "call") return null;
    const args = action.args.map((one) => unfolded(one));
    if (!args.every((one) => one.kind === "value")) return null;
    return (
      action.definition.name +
      (args.length === 0 ? "" : `(${args.map(({ value }) => textOf(value)).join(", ")})`)
    );
  }

  function stateAtom(term: Term): AtomicProposition {
    const predicate = tla.statePredicate(term);
    const test: AtomicProposition["test"] = (state) => predicate(state);
    meanings.set(test, term);
    return { isStep: false, test };
  }

  /** Returns a number for an atom. Atoms with the same number are equivalent. */
  function numberOf({ test }: AtomicProposition): number {
    return numbers.of(meanings.get(test)!);
  }

  function stepAtom(action: Term, subscript: Term): AtomicProposition {
    const { place } = action;
    const change = operation("~", [operation("UNCHANGED", [subscript], place)], place);
    const test = stepTest(
      tla,
      operation("and", [change, action], place),
      operation("and", [action, change], place),
    );
    meanings.set(test, operation("<<A>>_v", [action, subscript], place));
    instancesOf ??= subactionsOf(tla);
    const isOfAction = instancesOf(action);
    if (isOfAction === null) return { isStep: true, test };
    const variables = variablesOf(subscript);
    const changes: Shortcut["changes"] = (variables && tla.ownSlotsOf(variables)) ?? {
      isStep: true,
      test: tla.stepPredicate(change),
    };
    return { isStep: true, test, shortcut: { isOfAction, changes } };
  }
}

const CONNECTIVES: Readonly<
  Partial<Record<TermOf<"operator">["operator"], (...args: LtlFormula[]) => LtlFormula>>
> = {
  and: (...all) => and(all),
  or: (...all) => or(all),
  "~": not,
  "=>": (a, b) => or([not(a), b]),
  "<=>": (a, b) => or([and([a, b]), and([not(a), not(b)])]),
  if: (condition, a, b) => or([and([condition, a]), and([not(condition), b])]),
  "~>": (a, b) => always(or([not(a), eventually(b)])),
};
