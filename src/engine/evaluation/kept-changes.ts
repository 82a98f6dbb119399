/** Decides whether an action loses anything by dropping a state. It loses nothing if it builds the same changes again. */
import { isRecord } from "immutable";
import type { Operation } from "../../spec/state/made.ts";
import type { ValueSource } from "../../spec/state/state.ts";
import { fieldsOfRecord } from "../../spec/values/record-types.ts";
import { haveSameContent } from "../identity/same.ts";
import { proxyOf } from "./record-proxy.ts";

/** Whether an outcome makes each change of a dropped state too. `source` must be open, and observes these reads. */
export function keepsChanges(
  outcome: readonly Operation[],
  dropped: readonly Operation[],
  source: ValueSource,
): boolean {
  return dropped.every(
    (change) => outcome.includes(change) || outcome.some((made) => includesChange(made, change, source)),
  );
}

function includesChange(made: Operation, { slot, code, operand }: Operation, source: ValueSource): boolean {
  if (made.slot !== slot || made.code !== code) return false;
  const kept = made.operand;
  if (code !== "assign" || !isRecord(operand) || !isRecord(kept)) return haveSameContent(kept, operand);
  const before = source.read(slot);
  if (!isRecord(before) || [before, kept].some((one) => one.constructor !== operand.constructor))
    return false;
  const proxy = proxyOf(operand);
  const fields = proxy?.slot === slot ? proxy.changed.map(([field]) => field) : fieldsOfRecord(operand);
  return fields.every((field) =>
    [kept, before].some((one) => haveSameContent(one.get(field), operand.get(field))),
  );
}
