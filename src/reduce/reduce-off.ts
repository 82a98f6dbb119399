/** The objections of `--reduce`, and the reasons why it does not apply to a model. */

import type { ObjectionReason } from "../engine/objections/objection.ts";
import { ObjectionError } from "../engine/objections/objection-error.ts";
import type { SearchOptions } from "../search/options.ts";
import type { SourceLocation } from "../spec/call-site.ts";
import { isTemporal } from "../spec/model/definitions.ts";
import type { Model } from "../spec/model/model.ts";
import { isTargeted } from "../spec/selection.ts";
import { hasOutboxes, nodeSetsOf } from "./sets/components.ts";

/** The objections that a spec raises by breaking a condition of `m.rounds`. */
export const OF_ROUNDS: readonly ObjectionReason[] = [
  "breaks-rounds",
  "stale-effect",
  "too-many-rounds",
  "endless-growth",
  "no-real-trace",
];

export function unfitSteps(because: string, location: SourceLocation | null = null): ObjectionError {
  return new ObjectionError({ reason: "unfit-steps", because, ...(location && { location }) });
}

/** `property` is set if a property breaks the condition. */
export function breaksRounds(
  because: string,
  property: string | null = null,
  location: SourceLocation | null = null,
): ObjectionError {
  return new ObjectionError({
    reason: "breaks-rounds",
    because,
    ...(property !== null && { property }),
    ...(location && { location }),
  });
}

/** With fewer nodes, a set has too few states to repay its cost. */
const NODES_MIN = 4;

type Asked = Pick<SearchOptions, "properties" | "expectedFailure">;

/** Whether to suggest `--reduce` for a model that is too large. */
export function suitsReduce(model: Model, asked: Asked): boolean {
  const hasMany = model.variables.some((one) => hasOutboxes(one) && one.owners[1].size >= NODES_MIN);
  return hasMany && mayReduce(model, asked);
}

/** Whether the declarations of a model allow `--reduce` to save states. */
export function mayReduce(model: Model, asked: Asked): boolean {
  return receivesMessages(model) && whyNotReduced(model, asked) === null;
}

/** Returns a reason that the declarations of a model show, or null. */
export function whyNotReduced(model: Model, { properties: selected, expectedFailure }: Asked): string | null {
  if (model.driverHooks) return "the spec runs a real library";
  if (nodeSetsOf(model.variables).every(({ size }) => size === 0))
    return "the spec has no per-node variable or network";
  const checked = model.checkedProperties(selected);
  const temporal = checked.filter(({ kind }) => isTemporal(kind));
  if (temporal.length > 0 && temporal.length === checked.length)
    return "only temporal properties are checked";
  // Released checks of such specs rely on the ordinary search for their temporal properties.
  if (temporal.length > 0 && (!receivesMessages(model) || model.learnedNetworks.size > 0))
    return `only the ordinary search checks the temporal property ${temporal[0].name}; add --only safety`;
  const named = temporal.find(({ name }) => name === expectedFailure || isTargeted(selected));
  return named !== undefined ? `the check names the temporal property ${named.name}` : null;
}

function receivesMessages({ actions }: Model): boolean {
  return actions.some(({ receive, transport }) => receive !== null && transport === null);
}
