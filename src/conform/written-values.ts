/** Refuses what a step writes and no state may hold: an array that changes later would change all states at once. */
import { isCollection, isRecord, isSeq } from "immutable";
import { storing } from "../engine/evaluation/evaluate-spec.ts";
import type { Codec } from "../engine/parts/codec.ts";
import type { Operation } from "../spec/state/state.ts";
import { isId } from "../spec/values/ids.ts";
import { recordTypeOf } from "../spec/values/record-types.ts";
import { isValueObject } from "../spec/values/value.ts";
import type { Parts } from "../walk/stepper.ts";

/** Larger collections are not looked into, or a step would cost as much as the log is long. */
const SIZE_MAX = 32;

const accepted = new WeakSet<object>();

/** Throws the error that a check gives. `parts`: the state after the operations. */
export function checkWritten(
  codec: Codec,
  action: string,
  operations: readonly Operation[],
  parts: Parts,
): void {
  for (const { kind, slot, operand } of operations) {
    const written = kind.network === null ? parts[slot] : operand;
    if (!isValue(written))
      storing(
        () => `action ${action}: ${kind.describe(slot)}`,
        action,
        () => codec.encode(written),
      );
  }
}

function isValue(value: unknown): boolean {
  if (typeof value !== "object")
    return typeof value !== "function" && typeof value !== "symbol" && !Number.isNaN(value);
  if (value === null || isId(value) || accepted.has(value)) return true;
  const isAccepted = isCollection(value)
    ? !isSeq(value) && (value.count() > SIZE_MAX || value.every((item, key) => isValue(item) && isValue(key)))
    : isRecord(value)
      ? recordTypeOf(value as never).fields.every((field) => isValue(value.get(field as never)))
      : isValueObject(value) && Object.values(value).every(isValue);
  if (isAccepted) accepted.add(value);
  return isAccepted;
}
