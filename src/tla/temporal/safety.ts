/** Finds the conjuncts of a property that the search can check: those of initial states, of all states, and of all steps. */
import { LEVEL, levelOf } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import { isOperation, literal, operation, type Term } from "../terms/term.ts";

export type SafetyKind = "initial" | "states" | "steps";

/** Returns what P, []P or [][A]_v asks of a state or a step; null for other formulas. */
export function safetyOf(term: Term): { readonly kind: SafetyKind; readonly test: Term } | null {
  if (levelOf(term) <= LEVEL.state) return { kind: "initial", test: term };
  if (!isOperation(term, "[]")) return null;
  if (levelOf(term.args[0]!) <= LEVEL.state) return { kind: "states", test: term.args[0]! };
  const step = unfolded(term.args[0]!);
  if (!isOperation(step, "[A]_v")) return null;
  // Most steps of a refinement leave v as it is, and then A need not be evaluated.
  const stutters = operation("UNCHANGED", [step.args[1]!], step.place);
  return { kind: "steps", test: operation("or", [stutters, step.args[0]!], step.place) };
}

/**
 * Returns one test for all conjuncts of a kind, or null. It descends as FormulaReader.conjunctsOf does, but keeps the
 * quantifiers: under symmetry no test may name a member of their sets.
 */
export function safetyTest(whole: Term, kind: SafetyKind): Term | null {
  const term = levelOf(whole) === LEVEL.temporal ? unfolded(whole) : whole;
  const own = safetyOf(term);
  if (own !== null) return own.kind === kind ? own.test : null;
  if (term.kind === "binder" && term.binder === "\\A") {
    const body = safetyTest(term.body, kind);
    return body && { ...term, body };
  }
  if (isOperation(term, "and")) {
    const args = term.args.flatMap((one) => safetyTest(one, kind) ?? []);
    return args.length === 0 ? null : { ...term, args };
  }
  if (!isOperation(term, "if") && !isOperation(term, "=>")) return null;
  const [condition, ...branches] = term.args;
  const tests = branches.map((one) => safetyTest(one, kind));
  if (levelOf(condition!) !== LEVEL.constant || tests.every((test) => test === null)) return null;
  return { ...term, args: [condition!, ...tests.map((test) => test ?? literal(true, term.place))] };
}
