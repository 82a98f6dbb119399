/** The audit's adapter for appending an event to a history. */

import { Checks } from "../../engine/properties/checks.ts";
import { EvaluationError } from "../../spec/errors.ts";
import { type AuditContext, type AuditedEvaluation, wideHash } from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

/** Stands for the result of an `append` that threw under a renaming. Such an error must not end the search. */
const THREW = -1;

function orThrew(append: () => number): number {
  try {
    return append();
  } catch (error) {
    if (error instanceof EvaluationError) return THREW;
    throw error;
  }
}

/** `part` is the id of the old history in `slot`. `made` is the id of the history after `operation`. */
export function auditedAppend(
  { model, parts }: AuditContext,
  operation: number,
  slot: number,
  part: number,
  made: number,
): AuditedEvaluation<number> {
  const { ordinal: kind, eventNames } = model.variables[parts.kindAt[slot]];
  const pattern = new NamePattern(parts);
  pattern.addPart(kind, part, slot, 1);
  pattern.addPart(...parts.operations.appended(operation), slot, 2);
  return {
    of: model.actions.length + Checks.count(model) + kind,
    name: eventNames.change,
    culprit: null,
    impurity:
      "histories for the same event; the history's append function must not read time, Math.random, module variables or the order of unordered collections",
    reads: [],
    made,
    places: 0,
    content: pattern.hash,
    signatures: pattern.signatures,
    isRepeatable: () => parts.operations.apply(operation, part, true) === made,
    under(renaming) {
      const append = parts.renameOperation(operation, renaming, renaming.slots);
      const before = parts.rename(kind, part, renaming);
      return {
        input: () => wideHash(append, before),
        make: () => ({ made: orThrew(() => parts.operations.apply(append, before)), reads: [] }),
        describe: (history) =>
          history === THREW ? "error" : `${parts.rename(kind, history, renaming.inverse)}`,
        whole: () => null,
      };
    },
    describeUnder: (renaming) => `${parts.rename(kind, made, renaming)}`,
  };
}
