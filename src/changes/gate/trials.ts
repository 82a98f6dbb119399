/** Makes the trials for the advice on one check of a configuration. */

import { bundleSpec } from "../../check/load/bundle-spec.ts";
import { checkOptions } from "../../check/options/options.ts";
import { Trials } from "../../check/trials/trials.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { freeReserved } from "../../search/memory/reserved.ts";
import { type CiCheck, optionsOf } from "./recorded-check.ts";
import type { CiOptions } from "./run-check.ts";

export type TrialSetting = Pick<CiOptions, "resources" | "signal">;

/** `run` describes the search of the check. Returns null if its spec no longer compiles, because it was edited meanwhile. */
export async function withTrials<Found>(
  { check, run }: { readonly check: CiCheck; readonly run: RunInfo },
  { resources, signal }: TrialSetting,
  find: (trials: Trials) => Promise<Found>,
): Promise<Found | null> {
  const options = checkOptions({ ...optionsOf(check), ...resources }, "program");
  try {
    using bundle = await bundleSpec(check.path, options.files).catch(() => null);
    if (bundle === null) return null;
    return await find(
      new Trials({ path: check.path, bundling: Promise.resolve(bundle), options, run }, signal),
    );
  } finally {
    // A process that keeps the address space of a search may be unable to start the next check.
    await freeReserved();
  }
}
