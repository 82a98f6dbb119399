/**
 * Decides between an error and a violation in one state. The rule is TLC's: the branches of the next-state relation are
 * taken in the written order, each successor is checked at once, and the first failure is reported.
 *
 * The parallel search cannot tell that order, because it evaluates an action as a whole, and an action that throws has no
 * successors. So the state of the error is expanded once more here. Effects stay off.
 */
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { OrderedFinding } from "../../spec/model/ordered.ts";
import type { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import { type VariableValues, valuesIn } from "../model/sample.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { emptyResult, FormulaChecks } from "./checks.ts";
import { movesOf, type SolvableInstance } from "./moves.ts";
import { frameOf, type SeenState } from "./seen.ts";

/** Returns the violation that precedes the first error in the last state of `path`, or null. Only its last step has a call. */
export function violationBeforeError(
  tla: TlaModel,
  path: readonly VariableValues[],
  properties: readonly PropertyDefinition[],
): OrderedFinding | null {
  const result = emptyResult(tla, false);
  const checks = new FormulaChecks(tla, { properties, keepGoing: false }, result);
  const parent = lastNodeOf(path);
  const check = (move: SolvableInstance, built: Frame): boolean => {
    if (checks.isOver) return false;
    const node = { values: valuesIn(tla.program, built), level: parent.level + 1, parent, move };
    checks.check(checks.tests.states, frameOf(node), node, { kind: "invariant" });
    checks.check(checks.tests.steps, frameOf(parent, node), node, { kind: "step" });
    return false;
  };
  const take = (move: SolvableInstance) =>
    move.solve(frameOf(parent), move.row, (built) => check(move, built));
  const hasError = attempt(() => movesOf(tla).some(take), true);
  // If no branch fails, the error is that a successor cannot be stored. Such a state can end no trace.
  if (!hasError) return null;
  return result.findings.find(({ kind }) => kind !== "property-error") ?? null;
}

function lastNodeOf(path: readonly VariableValues[]): SeenState {
  let node: SeenState | null = null;
  for (const [at, values] of path.entries()) node = { values, level: at + 1, parent: node, move: null };
  return node!;
}
