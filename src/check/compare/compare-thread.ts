/** The thread program that loads the correct version of a spec, and replays counterexamples on it. */
import type { RunInfo } from "../../report/run-info.ts";
import type { Comparison, TraceStep } from "../../walk/trace.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, loadSpec, openSpec } from "../load/load-spec.ts";
import { checkOptions, type RawOptions } from "../options/options.ts";
import { givenParameters } from "../options/options-for-spec.ts";
import { firstDifference, hasSameReductions } from "./first-difference.ts";
import { repairOf, type Values } from "./repair.ts";

/** The failing spec with other parameters (see `repairOf`), or another file with the options of its own check. */
export type CorrectVersion =
  | { readonly bundle: BundleFile; readonly holding: readonly Values[] }
  | { readonly name: string; readonly path: string; readonly options: RawOptions };

interface LoadedVersion {
  readonly name: string;
  readonly loaded: LoadedFile;
  readonly values: Values;
}

/** Returns the result for each trace, or no results if the versions cannot be compared. */
export async function compare(
  correct: CorrectVersion,
  run: RunInfo,
  traces: readonly (readonly TraceStep[])[],
): Promise<(Comparison | null)[]> {
  const version = await load(correct, run);
  if (version === null) return [];
  const model = version.loaded.instantiate(version.values, run.reductionsOff);
  if (!hasSameReductions(model, run)) return [];
  return traces.map((trace) => {
    const difference = trace.length < 2 ? null : firstDifference(model, trace);
    return difference && { version: version.name, ...difference };
  });
}

async function load(correct: CorrectVersion, run: RunInfo): Promise<LoadedVersion | null> {
  if ("path" in correct) {
    const { name, path } = correct;
    const options = checkOptions(correct.options, "program");
    const loaded = await loadSpec(path, options.files);
    return { name, loaded, values: loaded.resolve(givenParameters(loaded.spec, options)) };
  }
  const loaded = await openSpec(run.file, openBundle(correct.bundle));
  const repair = repairOf(loaded.spec, run.parameters, correct.holding);
  if (repair === null) return null;
  const settings = Object.entries(repair).map(([name, value]) => `${name}=${value}`);
  const values = loaded.resolve({ ...run.parameters, ...repair });
  return { name: `the spec with ${settings.join(", ")}`, loaded, values };
}
