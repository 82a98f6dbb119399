/** Refuses models that are too large, before any memory is reserved for them. */

import { SpecError } from "../../spec/errors.ts";
import type { Binding } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { grouped, INSTANCES_MAX } from "../../spec/values/sizes.ts";

/**
 * Limit on (action instances * slots), because the engine keeps half a byte per pair to record who reads which slot.
 * Networks make both factors large: each link adds a slot, and an instance of every receiving action.
 */
const READS_MAX = 2 ** 30;

export function refuseTooLarge({ actions, properties, slotCount }: Model): void {
  const instances = refuseMany("actions", actions);
  refuseMany("properties", properties);
  if (instances * slotCount > READS_MAX)
    throw new SpecError(
      `the model is too large: it has ${grouped(instances)} action instances (combinations of an action and its arguments) and ${grouped(slotCount)} values per state (a network has one value per link). The product of these two numbers must be at most ${grouped(READS_MAX)}. Use fewer nodes`,
    );
}

function refuseMany(
  what: string,
  all: readonly { readonly name: string; readonly bindings: readonly Binding[] }[],
): number {
  const counts = all.map(({ bindings }) => bindings.reduce((count, { values }) => count * values.length, 1));
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (total <= INSTANCES_MAX) return total;
  const largest = Math.max(...counts);
  const { name } = all[counts.indexOf(largest)];
  throw new SpecError(
    `the model is too large: its ${what} have ${grouped(total)} instances (combinations of parameter values), and the limit is ${grouped(INSTANCES_MAX)}. ${name} alone has ${grouped(largest)}. Use fewer nodes, or smaller parameter ranges`,
  );
}
