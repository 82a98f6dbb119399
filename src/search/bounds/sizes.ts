/** Finds the parameters that set the sizes of a model, by declaring it with other values. No name matters here. */

import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { declaredWith, type SizedModel } from "./declare.ts";

/** A spec may refuse the next values, for example all but those of the form 3f + 1. */
export const PROBED_CHANGES = [1, -1, 2, -2, 3, -3];

/** A spec, and the model around which its parameters are probed. */
export interface GivenModel {
  readonly spec: Spec;
  readonly given: SizedModel;
}

/** A set that grows with a parameter. */
export interface Growth {
  readonly set: string;
  readonly size: number;
  /** The members that the set gains if the parameter rises by one. */
  readonly rate: number;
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

/** Returns the integer parameters that neither count faults nor are switched off by the value 0. */
export function possibleSizes({ spec, given }: GivenModel): string[] {
  return integersOf(spec).filter((name) => given.parameters[name] !== 0);
}

/** Returns the model with the nearest other value of a parameter; null if the spec accepts none. */
export function probed(
  { spec, given }: GivenModel,
  name: string,
): { readonly model: Model; readonly change: number } | null {
  for (const change of PROBED_CHANGES) {
    const value = Number(given.parameters[name]) + change;
    const sized = declaredWith(spec, { ...given.parameters, [name]: value });
    if (sized !== null) return { model: sized.model, change };
  }
  return null;
}

/** Returns the sets that grow with a parameter; none if another set shrinks, as the honest nodes do with more traitors. */
export function grownBy(around: GivenModel, name: string): Growth[] {
  const near = probed(around, name);
  if (near === null) return [];
  const other = sizesOf(near.model);
  const all = [...sizesOf(around.given.model)].map(([set, size]) => ({
    set,
    size,
    rate: ((other.get(set) ?? size) - size) / near.change,
  }));
  return all.some(({ rate }) => rate < 0) ? [] : all.filter(({ rate }) => rate > 0);
}

/** Whether a parameter could be the size of a quorum: it counts several members of a set, but sizes no set of ids. */
export function mayBeQuorum(around: GivenModel, name: string): boolean {
  const { parameters, model } = around.given;
  const value = Number(parameters[name]);
  const fits = value > 1 && [...sizesOf(model).values()].some((size) => value <= size);
  return fits && (model.idSets.length === 0 || grownBy(around, name).length === 0);
}

/** A spec may refuse a range of low values, but a budget of millions is not tried value by value. */
const TRIED_VALUES_MAX = 8;

/** Yields the values to try for the lowest one of a parameter, from `floor` upwards and below `end`. */
export function* lowValues(spec: Spec, name: string, floor: number, end: number): Generator<number> {
  const declared = spec.parameterNamed(name);
  const first = Math.max(floor, declared?.type === "integer" ? declared.min : 0);
  for (let value = first; value < Math.min(end, first + TRIED_VALUES_MAX); value++) yield value;
}

/** Whether a parameter may limit the rounds: it may be "any", or one of the `limits` that it sets is no budget. */
export function countsRounds({ spec, given }: GivenModel, name: string, limits: readonly string[]): boolean {
  const declared = spec.parameters[name];
  const isBound = (limit: string): boolean =>
    !given.model.variables.some((one) => one.role === "budget" && one.name === limit);
  return declared?.type === "integer" && (declared.allowsAny ?? limits.some(isBound));
}
