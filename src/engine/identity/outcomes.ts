/** Compares the outcomes of two attempts at one evaluation of an action (see comparisons.ts). */
import type { Operation } from "../../spec/state/made.ts";
import type { OpenEvaluation } from "../evaluation/error-places.ts";
import type { ObservedSource } from "../evaluation/observe.ts";
import { haveSameContent } from "./same.ts";

/** Whether two attempts give the same successors. May read more of the state; those reads are recorded too. */
export function haveSameOutcomes(one: OpenEvaluation, other: OpenEvaluation): boolean {
  const [bounds, otherBounds] = [one, other].map(({ source }) => new Set(source.boundsHit));
  if (bounds.size !== otherBounds.size || ![...bounds].every((bound) => otherBounds.has(bound))) return false;
  if (one.outcomes.length !== other.outcomes.length) return false;
  return one.outcomes.every(({ operations, fault }, at) => {
    const theirs = other.outcomes[at];
    const slots = new Set([...operations, ...theirs.operations].map(({ slot }) => slot));
    return (
      fault === theirs.fault &&
      [...slots].every((slot) =>
        haveSameEffect(effectAt(operations, slot), effectAt(theirs.operations, slot), slot, [
          one.source,
          other.source,
        ]),
      )
    );
  });
}

/** The last assignment to a part, and the operations after it. */
interface Effect {
  readonly assigned: Operation | undefined;
  readonly later: readonly Operation[];
}

function effectAt(operations: readonly Operation[], slot: number): Effect {
  const here = operations.filter((operation) => operation.slot === slot);
  const at = here.findLastIndex(({ code }) => code === "assign");
  return { assigned: here[at], later: here.slice(at + 1) };
}

function haveSameEffect(
  one: Effect,
  other: Effect,
  slot: number,
  sources: readonly [ObservedSource, ObservedSource],
): boolean {
  const areEqual = ({ code, operand }: Operation, at: number): boolean =>
    code === other.later[at].code && haveSameContent(operand, other.later[at].operand);
  if (one.later.length !== other.later.length || !one.later.every(areEqual)) return false;
  if (one.assigned === undefined && other.assigned === undefined) return true;
  const [ours, theirs] = [one, other].map(({ assigned }, at) =>
    assigned === undefined ? sources[at].read(slot) : assigned.operand,
  );
  return haveSameContent(ours, theirs);
}
