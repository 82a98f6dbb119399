/** Tests with a walk that each parameter which is "any" without `allowsAny` is one that limits the rounds. */

import { wrongOption } from "../../base/errors.ts";
import { fieldOf } from "../../reduce/rounds/fields.ts";
import { guessClock } from "../../reduce/rounds/infer/clock-guess.ts";
import { usesOfCells } from "../../reduce/rounds/infer/obstacles.ts";
import { unnoticed } from "../../reduce/rounds/infer/sample-walk.ts";
import { hasUnfitStructure } from "../../reduce/rounds/infer/structure.ts";
import { limitsOnRounds } from "../../search/bounds/roles.ts";
import { needsNumber } from "../../spec/faults/amounts.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { undeclaredAny } from "../../spec/unlimited/parameters.ts";
import type { LoadedFile } from "../load/load-spec.ts";

const BECAUSE =
  "only a limit on rounds, such as terms or ballots, may be lifted, and a random walk did not show that this parameter is one (allowsAny: true declares it)";

/**
 * `isReduced`: whether the check is the search for any number of rounds. If that search will refuse the spec itself, a likely limit
 * on rounds passes here, because no change of the parameter would help the user.
 */
export function expectLimitsRounds(
  loaded: LoadedFile,
  parameters: Readonly<Record<string, ParameterValue>>,
  isReduced: boolean,
): void {
  const all = undeclaredAny(loaded.spec.parameters, loaded.spec.withLimits(parameters));
  if (isReduced && cannotPass(loaded.instantiate(parameters))) {
    const likely = limitsOnRounds(loaded.spec, parameters) ?? [];
    if (all.every(([name]) => likely.includes(name))) return;
  }
  const grows = (changes: object): boolean | null =>
    hasEndlessRounds(loaded.instantiate({ ...parameters, ...changes }));
  const isNeedless = ([name, { min }]: (typeof all)[number]): boolean =>
    all.length > 1 && grows({ [name]: Math.max(1, min) }) === true;
  const [wrong] = (grows({}) !== false ? all.find(isNeedless) : all.at(-1)) ?? [];
  if (wrong !== undefined) throw wrongOption(needsNumber(wrong, BECAUSE).message);
}

function cannotPass(model: Model): boolean {
  return model.driverHooks === null && (hasUnfitStructure(model) || usesOfCells(model).length > 0);
}

/** Returns null if the spec fails in the walk. The search reports that failure. */
function hasEndlessRounds(model: Model): boolean | null {
  const declared = model.roundsDefinition;
  return unnoticed(model, () => {
    const guess = model.driverHooks === null ? guessClock(model) : null;
    if (guess === null || declared === null) return guess !== null;
    const last = guess.steps.at(-1)!.parts;
    const isDeclared = (slot: number): boolean =>
      declared.of(last[slot]) === fieldOf(last[slot], guess.path[0]);
    return guess.path.length > 1 || declared.variable.kind.slots.every(isDeclared);
  });
}
