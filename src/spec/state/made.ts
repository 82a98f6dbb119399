/** The changes that an action has made so far. They form a list from the last to the first, whose tail several States share. */
import type { OperationCode, StateVariable } from "./state-variable.ts";

/** One change to one slot: an `assign`, or an operation such as `send` that does not read the old value. */
export interface Operation {
  readonly slot: number;
  readonly kind: StateVariable;
  readonly code: OperationCode;
  readonly operand: unknown;
}

export interface OperationList {
  readonly operation: Operation;
  readonly before: OperationList | null;
}

/** Returns the operations in the order in which the action made them. */
export function operationsUpTo(last: OperationList | null): Operation[] {
  const operations: Operation[] = [];
  for (let change = last; change !== null; change = change.before) operations.push(change.operation);
  return operations.reverse();
}

/**
 * Drops the operations that a later assignment to the same slot overwrites. This is needed for correctness. Assigning a
 * record writes only the fields that differ from the original state, so it would not undo an earlier operation.
 */
export function withoutOverwritten(operations: readonly Operation[]): readonly Operation[] {
  if (operations.length < 2) return operations;
  const assigned = new Set<number>();
  const remaining: Operation[] = [];
  for (let at = operations.length - 1; at >= 0; at--) {
    const operation = operations[at];
    if (assigned.has(operation.slot)) continue;
    if (operation.code === "assign") assigned.add(operation.slot);
    remaining.push(operation);
  }
  return remaining.reverse();
}
