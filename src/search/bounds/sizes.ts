/** The sizes and limits of a model, and the models with nearby values of a parameter. */

import type { Spec } from "../../spec/define-spec.ts";
import { asLimit } from "../../spec/faults/amounts.ts";
import type { Model } from "../../spec/model/model.ts";
import type { IntegerParameter } from "../../spec/parameters.ts";
import { declaredWith, type SizedModel } from "./declare.ts";

/** A spec may refuse the next values, for example all but those of the form 3f + 1. */
export const PROBED_CHANGES = [1, -1, 2, -2, 3, -3];

const FINITE = { fault: 1, rounds: 3 };

/** A spec, and the model around which its parameters are probed. */
export interface GivenModel {
  readonly spec: Spec;
  readonly given: SizedModel;
}

/** Returns the size of each set of ids. A spec without ids may number its nodes, so the ranges of its actions count. */
export function sizesOf({ idSets, actions }: Model): Map<string, number> {
  if (idSets.length > 0) return new Map(idSets.map(({ name, size }) => [name, size]));
  return new Map(
    actions.flatMap((action) =>
      action.bindings.map(({ name, values }) => [`${action.name} ${name}`, values.length]),
    ),
  );
}

/** Returns the limit of each bound and budget. */
export function limitsOf({ bounds, variables, declaredLimits }: Model): Map<string, number> {
  const budgets = variables.filter(({ role }) => role === "budget");
  const declared = [...declaredLimits].map(([name, { limit }]) => ({ name, limit }));
  return new Map([...declared, ...bounds, ...budgets].map(({ name, limit }) => [name, limit]));
}

/** Returns the integer parameters that do not count faults. */
export function integersOf(spec: Spec): string[] {
  return Object.entries(spec.parameters).flatMap(([name, declared]) =>
    declared.type === "integer" && !declared.fault ? [name] : [],
  );
}

/** Returns the number that replaces "any" in a small model. */
export function finiteValue({ fault, min, max }: IntegerParameter): number {
  return Math.max(min, Math.min(max, fault ? FINITE.fault : FINITE.rounds));
}

/** Returns the model with the nearest other value of a parameter, or with a number for "any"; null if the spec accepts none. */
export function probed(
  { spec, given }: GivenModel,
  name: string,
): { readonly model: Model; readonly change: number } | null {
  const old = Number(asLimit(given.parameters[name]));
  const declared = spec.parameterNamed(name) as IntegerParameter;
  const values =
    old === Infinity
      ? [finiteValue(declared), declared.default]
      : PROBED_CHANGES.map((change) => old + change);
  for (const value of values) {
    const sized = declaredWith(spec, { ...given.parameters, [name]: value });
    if (sized !== null) return { model: sized.model, change: value - old };
  }
  return null;
}
