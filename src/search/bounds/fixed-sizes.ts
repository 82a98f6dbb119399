/** Lists the sizes that no model of a simulation changes, so that its report can name them. */
import { isAny } from "../../spec/faults/amounts.ts";
import type { Model } from "../../spec/model/model.ts";
import type { FixedSizes } from "../methods/simulation-result.ts";
import type { ParameterAssignment } from "./declare.ts";
import { type GivenModel, integersOf, limitsOf, PROBED_CHANGES, probed, sizesOf } from "./sizes.ts";

/** Returns the sizes that all walked models share. Any integer may be a size, also one that is 0. */
export function fixedSizes(
  around: GivenModel,
  walked: readonly Model[],
  varied: readonly string[],
): FixedSizes {
  const { parameters, model } = around.given;
  // The report lists such a fault among those that are off.
  const isFaultOff = (name: string): boolean => parameters[name] === 0 && isFault(model, name);
  const names = integersOf(around.spec).filter(
    (name) =>
      !varied.includes(name) && !isAny(parameters[name]) && !isFaultOff(name) && !awaitsFlag(around, name),
  );
  const sets = model.idSets.filter(({ name, size }) =>
    walked.every((one) => sizesOf(one).get(name) === size),
  );
  const limits = fixedLimits(around, walked, names);
  return {
    parameters: Object.fromEntries(names.map((name) => [name, Number(parameters[name])])),
    idSets: Object.fromEntries(sets.map(({ name, size }) => [name, size])),
    ...(limits.length > 0 && { limits: Object.fromEntries(limits) }),
  };
}

function isFault({ variables }: Model, name: string): boolean {
  return variables.some((one) => one.fault && one.name === name);
}

/** Whether the assumptions allow no other value of a parameter until a flag changes, as for a bound of a module that is off. */
function awaitsFlag({ spec, given: { parameters } }: GivenModel, name: string): boolean {
  const flags = Object.keys(parameters).filter((one) => typeof parameters[one] === "boolean");
  const others = PROBED_CHANGES.map((change) => ({
    ...parameters,
    [name]: Number(parameters[name]) + change,
  }));
  const isAllowedByFlag = (values: ParameterAssignment): boolean => {
    const broken = spec.brokenAssumptions(values);
    // The flag may break another assumption, because its module needs a second one.
    return flags.some((flag) => {
      const stillBroken = spec.brokenAssumptions({ ...values, [flag]: !values[flag] });
      return broken.every((one) => !stillBroken.includes(one));
    });
  };
  try {
    const isPinned = others.every((values) => spec.brokenAssumptions(values).length > 0);
    return isPinned && others.some(isAllowedByFlag);
  } catch {
    // An assumption may throw for values that an earlier one refuses. The parameter is then listed.
    return false;
  }
}

/** Returns the limits that all walked models share, except those that one of the parameters `names` stands for. */
function fixedLimits(
  around: GivenModel,
  walked: readonly Model[],
  names: readonly string[],
): [string, number][] {
  const { parameters, model } = around.given;
  let limits = [...limitsOf(model)].filter(
    ([name, limit]) =>
      Number.isFinite(limit) &&
      !isFault(model, name) &&
      parameters[name] !== limit &&
      walked.every((one) => limitsOf(one).get(name) === limit),
  );
  for (const parameter of names) {
    const near = limits.length === 0 ? null : probed(around, parameter);
    if (near !== null) limits = limits.filter(([name, limit]) => limitsOf(near.model).get(name) === limit);
  }
  return limits;
}
