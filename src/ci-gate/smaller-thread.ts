/** The thread program of smaller.ts. It declares the model with lower parameters, to suggest only values that the spec accepts. */

import { variantFor } from "../check/prepare/prepare.ts";
import { loadSpec } from "../load/load-spec.ts";
import { allowingReduce } from "../options/implied-reduce.ts";
import { checkOptions } from "../options/options.ts";
import { mute } from "../sanitizer/patches/spec-console.ts";
import { SEED } from "../spec/model/front-end.ts";
import { Variants } from "../walks/variants.ts";
import { type CiCheck, optionsOf } from "./recorded-check.ts";

export interface LowerValue {
  readonly name: string;
  readonly value: number;
}

/** A spec may refuse the next values, for example all but those of the form 3f + 1. */
const DECREMENTS = [0, 1, 2];

/** One less would hardly shrink a model with a large limit. */
const KEPT_SHARE = 0.8;

/** Returns a lower value for each size, budget and bound. If the spec declares none, as in TLA+, tries every integer. */
export async function lowerValues(check: CiCheck): Promise<LowerValue[]> {
  mute(true);
  const loaded = await loadSpec(check.path, check.files);
  const options = allowingReduce(checkOptions(optionsOf(check), "program"));
  const given = variantFor(loaded, options);
  const variants = new Variants(loaded.spec, given, options.search.properties, { choice: "cluster" });
  const known = [...new Set([...variants.sizing, ...variants.limiting, ...variants.faults])];
  const lowered = known.flatMap((name) => lowerValue(variants, name) ?? []);
  if (lowered.length > 0) return lowered;
  return Object.keys(given.parameters).flatMap((name) =>
    name === SEED ? [] : (lowerValue(variants, name) ?? []),
  );
}

/** Only a fault falls to 0. Another budget of 0 would disable its action, which fails the check as vacuous. */
function lowerValue(variants: Variants, name: string): LowerValue | null {
  const { given } = variants;
  const lowest = variants.faults.includes(name) ? 0 : Math.max(1, variants.lowest(name));
  const old = Number(given.parameters[name]);
  // An unlimited fault has no number.
  const highest = Number.isFinite(old) ? Math.floor(KEPT_SHARE * old) : 0;
  const value = DECREMENTS.map((decrement) => highest - decrement).find(
    (one) => one >= lowest && variants.with(given, name, one) !== null,
  );
  return value === undefined ? null : { name, value };
}
