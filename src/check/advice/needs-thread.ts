/** The thread program of needs-advice.ts. It declares the model with other parameters, which a worker of the search must not do. */

import { type BundleFile, openBundle } from "../../load/bundle.ts";
import { openSpec } from "../../load/load-spec.ts";
import type { Need, RunInfo } from "../../report/run-info.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import { needsOfGoals, needsOfShortcuts } from "./needs.ts";

export interface NeedsRequest extends Pick<RunInfo, "file" | "parameters"> {
  readonly bundle: BundleFile;
  readonly of: "goals" | "shortcuts";
  readonly names: readonly string[];
}

export async function findNeeds({ file, bundle, parameters, of, names }: NeedsRequest): Promise<Need[]> {
  mute(true);
  const { spec } = await openSpec(file, openBundle(bundle));
  return (of === "goals" ? needsOfGoals : needsOfShortcuts)(spec, parameters, names);
}
