/**
 * The thread program that finds the parameters which a remedy may change. It declares the model with other values, which must
 * not happen in a worker of the search.
 */

import { type BundleFile, openBundle } from "../../../load/bundle.ts";
import { openSpec } from "../../../load/load-spec.ts";
import { mute } from "../../../sanitizer/patches/spec-console.ts";
import { type Variant, Variants } from "../../../walks/variants.ts";
import { type BoundedModel, parameterOfRoundsIn } from "../search-by-rounds.ts";

export interface ParametersRequest extends BoundedModel {
  readonly file: string;
  readonly bundle: BundleFile;
}

/** A parameter that can be lowered. The spec accepts the lowest values of all such parameters together. */
export interface Lowerable {
  readonly name: string;
  readonly value: number;
  readonly lowest: number;
  /** Whether it sets a number of nodes. Otherwise it sets a budget or a bound. */
  readonly isSize: boolean;
}

/** A spec may refuse a range of low values, but a budget of millions is not tried value by value. */
const TRIED_VALUES_MAX = 8;

export async function parameterOfRounds(request: ParametersRequest): Promise<string | null> {
  mute(true);
  return parameterOfRoundsIn(await openSpec(request.file, openBundle(request.bundle)), request);
}

/** Returns the budgets and bounds before the sizes. */
export async function lowerable({ file, bundle, ...searched }: ParametersRequest): Promise<Lowerable[]> {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  const parameters = loaded.resolve(searched.parameters);
  let smallest: Variant = { parameters, model: loaded.instantiate(parameters) };
  const variants = new Variants(loaded.spec, smallest, searched.properties, { choice: "cluster" });
  const found: Lowerable[] = [];
  for (const name of new Set([...variants.limiting, ...variants.faults, ...variants.sizing])) {
    const value = Number(parameters[name]);
    const lower = Number.isFinite(value) ? lowestAccepted(variants, smallest, name) : null;
    if (lower === null) continue;
    smallest = lower;
    const lowest = Number(lower.parameters[name]);
    found.push({ name, value, lowest, isSize: variants.sizing.includes(name) });
  }
  return found;
}

function lowestAccepted(variants: Variants, variant: Variant, name: string): Variant | null {
  const first = variants.lowest(name);
  const end = Math.min(Number(variant.parameters[name]), first + TRIED_VALUES_MAX);
  for (let value = first; value < end; value++) {
    const lower = variants.with(variant, name, value);
    if (lower !== null) return lower;
  }
  return null;
}
