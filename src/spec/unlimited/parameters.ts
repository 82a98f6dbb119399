/** Decides from the declarations whether a parameter may be "any". check/prepare/limits-rounds.ts then tries the model. */

import { needsNumber, UNLIMITED } from "../faults/amounts.ts";
import type { Declarations } from "../model/declarations.ts";
import type { IntegerParameter, Parameters, ParameterValue } from "../parameters.ts";

type Values = Readonly<Record<string, ParameterValue>>;

/** Returns the integer parameters that are no faults, with their names. */
export function plainIntegers(parameters: Parameters): [string, IntegerParameter][] {
  return Object.entries(parameters).flatMap(([name, one]) =>
    one.type === "integer" && !one.fault ? [[name, one]] : [],
  );
}

/** Returns the parameters that are "any", apart from faults. */
export function unlimitedIntegers(parameters: Parameters, limits: Values): [string, IntegerParameter][] {
  return plainIntegers(parameters).filter(([name]) => limits[name] === UNLIMITED);
}

/** Returns the parameters that are "any", although the spec does not say that they may be. */
export function undeclaredAny(parameters: Parameters, limits: Values): [string, IntegerParameter][] {
  return unlimitedIntegers(parameters, limits).filter(([, one]) => !one.allowsAny);
}

/**
 * Refuses "any" for a parameter that gives the size of an id set or a range. It compares two finite
 * models, because a loop up to Infinity would not end.
 */
export function expectOnlyLimits(
  parameters: Parameters,
  limits: Values,
  declare: (values: Values) => Declarations,
): void {
  const all = undeclaredAny(parameters, limits);
  const finite = { ...limits, ...Object.fromEntries(all.map(([name, one]) => [name, one.default])) };
  const [allowed] = plainIntegers(parameters).find(([, one]) => one.allowsAny) ?? [];
  for (const [name, { default: usual }] of all) {
    if (allowed !== undefined)
      throw needsNumber(name, `only ${allowed} and faults may be "any" in this spec`);
    const sizes = sizesOf(declare(finite));
    if (name === "nodes" || sizesOf(declare({ ...finite, [name]: usual + 1 })) !== sizes)
      throw needsNumber(
        name,
        "it gives the size of an id set or of a range, and does not only limit the rounds",
      );
  }
}

function sizesOf({ idSets, slotCount, actions, properties }: Declarations): string {
  // A spec may declare a plain goal only if the bound allows it.
  const checked = properties.filter(({ kind, bindings }) => kind !== "reachable" || bindings.length > 0);
  const ranges = [...actions, ...checked].map(({ bindings }) => bindings.map(({ values }) => values.length));
  return JSON.stringify([idSets.map(({ size }) => size), slotCount, ranges]);
}
