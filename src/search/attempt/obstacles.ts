/**
 * Lists the properties that prevent a reduction, so that a report can give the command without them. A search restarts at
 * the first such property. The next search has evaluated them all, so the list comes from its reads.
 */
import type { Engine } from "../../engine/engine.ts";
import { handlesMessages, isRead } from "../../engine/ignore/ignore-off.ts";
import type { Check } from "../../engine/properties/check.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { SearchOptions } from "../options.ts";
import type { Obstacles } from "../result.ts";

/** Returns undefined if the check cannot leave out one of these, or would then have no property. */
export function obstaclesTo(
  reduction: Obstacles["reduction"],
  names: readonly string[],
  { model }: Engine,
  { properties: selection, expectedFailure }: SearchOptions,
): Obstacles | undefined {
  const checked = model.checkedProperties(selection).map(({ name }) => name);
  const needed = [expectedFailure, ...model.checkedProperties([]).map(({ name }) => name)];
  if (names.some((name) => needed.includes(name) || !checked.includes(name))) return undefined;
  const properties = checked.filter((name) => names.includes(name));
  return properties.length < checked.length ? { reduction, properties } : undefined;
}

/** Returns the obstacles to the learned `m.ignore` tests that a property has switched off; undefined if none has. */
export function obstaclesToLearning(engine: Engine, options: SearchOptions): Obstacles | undefined {
  const { model, checks } = engine;
  const names = model.ignoreOff.flatMap(({ network, property }) => {
    if (property === undefined) return [];
    const variable = model.variables.find(({ name }) => name === network)!;
    const others = checks.all.filter((check) => needsMessages(engine, check, variable));
    return [property, ...others.map(({ name }) => name)];
  });
  return names.length === 0 ? undefined : obstaclesTo("learning", names, engine, options);
}

/** Follows the conditions of engine/ignore/ignore-off.ts. */
function needsMessages({ model, checks }: Engine, check: Check, network: StateVariable): boolean {
  if (isTemporal(check.kind)) return true;
  const reads = check.instances.flatMap((one) => checks.reads.slotsOf(one)).map((slot) => ({ slot }));
  if ([network, ...network.faultBudgets].some((variable) => isRead(variable, reads))) return true;
  const isIrreflexive = checks.reads.irreflexive.includes(check);
  return model.actions
    .filter((action) => handlesMessages(action, network))
    .some(({ ordinal }) => check.seen.has(ordinal) || (isIrreflexive && !check.except.has(ordinal)));
}
