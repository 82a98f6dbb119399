/** The thread program that declares the models of checks, to compare them with those of another revision. */

import { codeHash } from "../../../check/load/content-hash.ts";
import { loadSpec } from "../../../check/load/load-spec.ts";
import { checkOptions } from "../../../check/options/options.ts";
import { givenParameters } from "../../../check/options/options-for-spec.ts";
import { mute } from "../../../sanitizer/patches/spec-console.ts";
import type { Outline } from "../../diff/outline/change.ts";
import { outlineOf } from "../../diff/outline/outline.ts";
import { type CiCheck, optionsOf } from "../recorded-check.ts";
import { sizesOf } from "./sizes.ts";

export interface CheckOutline extends Outline {
  /** A hash of the spec's code, without comments and layout. */
  readonly code: string;
  readonly check: CiCheck;
}

/** Returns the outline of each check, followed by those of its further sizes. All checks must have the same files. */
export async function outlinesOf(checks: readonly CiCheck[]): Promise<CheckOutline[][]> {
  mute(true);
  const loaded = await loadSpec(checks[0].path, checks[0].files);
  const code = await codeHash(loaded.bundle);
  const outlineOfCheck = (check: CiCheck): CheckOutline => {
    const options = checkOptions(optionsOf(check), "program");
    const values = loaded.resolve(givenParameters(loaded.spec, options));
    return { ...outlineOf(loaded, values, options.search.properties), code, check };
  };
  return checks.map((check) => [check, ...sizesOf(check, loaded)].map(outlineOfCheck));
}
