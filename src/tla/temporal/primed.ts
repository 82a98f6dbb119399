/**
 * Finds the variables whose next values can matter to the conjuncts `[][A]_v` of a property. Take a step that changes
 * the state, but none of these variables. It changes `v`, and `A` is the same as on the stuttering step. So if the property
 * holds on one such step, it holds on all such steps from the same state.
 */
import type { TlaModel } from "../model/tla-model.ts";
import { factsOf } from "../terms/level.ts";
import { childrenOf, type Term, termsIn, type Variable } from "../terms/term.ts";
import { variablesOf } from "./closed.ts";
import { safetyTest } from "./safety.ts";

/** The operators whose last argument is evaluated in the next state. */
const PRIMING: readonly string[] = ["'", "UNCHANGED", "[A]_v", "<<A>>_v"];

/** Returns the slots of those variables, or undefined if they are unknown. */
export function primedSlotsOf(tla: TlaModel, property: Term): number[] | undefined {
  const { hasEffect, hasEnabled } = factsOf(property);
  // A step changes TLCGet("level") even if it changes no variable.
  if (hasEffect || hasEnabled || tla.level !== null) return undefined;
  const { variables } = tla.program;
  const primed: Variable[] = [];
  safetyTest(property, "steps", (step) => {
    const [action, subscript] = childrenOf(step);
    const listed = variablesOf(subscript) ?? [];
    primed.push(...(primedIn(action) ?? variables), ...variables.filter((one) => !listed.includes(one)));
    return step;
  });
  return tla.slotsOf(primed, true);
}

/** Returns null if a primed term has a parameter, or the name of a recursive function: either may stand for any variable. */
function primedIn(action: Term): Variable[] | null {
  const terms = termsIn(action);
  const functions = terms.flatMap((one) => (one.kind === "binder" ? (one.self ?? []) : []));
  const primed = terms.flatMap((one) =>
    one.kind === "operator" && PRIMING.includes(one.operator) ? one.args.slice(-1) : [],
  );
  const free = primed.flatMap((one) => [...factsOf(one).free]);
  if (free.some((local) => local.role === "parameter" || functions.includes(local))) return null;
  return termsIn(...primed).flatMap((one) => (one.kind === "variable" ? [one.variable] : []));
}
