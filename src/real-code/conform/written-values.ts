/** Rejects written values that a state may not hold. A mutable array, for example, could later change many states. */
import { isCollection, isRecord, isSeq } from "immutable";
import { storing } from "../../engine/evaluation/evaluate-spec.ts";
import type { Codec } from "../../engine/parts/codec.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { Operation } from "../../spec/state/made.ts";
import { isId } from "../../spec/values/ids.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject } from "../../spec/values/value.ts";

/** Larger collections are not inspected, because the cost of a step would then grow with the length of the log. */
const SIZE_MAX = 32;

const accepted = new WeakSet<object>();

/** Throws, as model checking would, if an operation wrote an invalid value. `parts` is the state after the step. */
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
