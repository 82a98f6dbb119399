/**
 * Audits an evaluation in only the orders that it can see. docs/internals/audit.md ("Evaluations without side effects")
 * has the argument. This test never refuses a spec: an evaluation that does not pass gets the ordinary full audit.
 */

import type { ScalarsetMembers } from "../../../engine/symmetry/permutation.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { RuleError } from "../../../spec/errors.ts";
import { testingAllMembers } from "../../../spec/values/early-stops.ts";
import { preventingEffects } from "../../../spec/values/effects.ts";
import { isId } from "../../../spec/values/ids.ts";
import { collectingFolds, type Fold } from "../../../spec/values/order-reads.ts";
import type { AuditContext, AuditedEvaluation } from "../audited-evaluation.ts";
import type { AuditRenamings } from "./audit-renamings.ts";
import { FurtherReads } from "./further-reads.ts";

/** More ids have so many orders that skipping the orders of alike ids is mostly cheaper. */
const FOLDED_MAX = 4;

/** Returns whether the evaluation is symmetric without further reads. That holds only if no side effect has run. */
export function passesVisibleOrders<Made>(
  { parts }: AuditContext,
  renamings: AuditRenamings,
  evaluation: AuditedEvaluation<Made>,
): boolean {
  const own = evaluation.describeUnder(renamings.identity);
  const further = new FurtherReads(parts, evaluation.reads);
  const folded = foldedUnder(renamings.identity);
  if (folded === null || folded.length > FOLDED_MAX) return false;
  const orders = renamings.among(folded);
  return (
    // These renamings map the folded ids to themselves.
    orders.slice(1).every((order) => foldedUnder(order)?.every((id) => folded.includes(id))) &&
    renamings.rotations.every((rotation) => orders.includes(rotation) || agreesUnder(rotation))
  );

  function agreesUnder(renaming: Renaming): boolean {
    const renamed = evaluation.under(renaming);
    // An effect may change a result only once. The ordinary audit must be the first to run it.
    const again = preventingEffects(renamed.make);
    return (
      again !== null && renamed.describe(again.made) === own && !further.note(again.reads, renaming.inverse)
    );
  }

  /** Repeats the evaluation without early stops. Returns the ids that it folds; null if it differs, or may see more. */
  function foldedUnder(renaming: Renaming): number[] | null {
    try {
      const { made: agrees, folds } = collectingFolds(() => testingAllMembers(() => agreesUnder(renaming)));
      return agrees === true && folds !== null ? idsIn(parts.names, folds) : null;
    } catch (error) {
      // The error may come from a member that no renaming lets the spec reach.
      if (error instanceof RuleError) return null;
      throw error;
    }
  }
}

/** Returns the numbers of the folded ids; null unless each fold has visited interchangeable ids in ascending order. */
function idsIn(names: ScalarsetMembers, folds: readonly Fold[]): number[] | null {
  const all = new Set<number>();
  for (const fold of folds) {
    let last = -1;
    for (const id of fold) {
      if (!isId(id) || !names.sets.some(({ name }) => name === id.set) || names.nameOf(id) <= last)
        return null;
      last = names.nameOf(id);
      all.add(last);
    }
  }
  return [...all];
}
