/** The thread program that loads the correct version of a spec, and replays counterexamples on it. */
import type { RunInfo } from "../../report/run-info.ts";
import type { Comparison, TraceStep } from "../../step/trace.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, loadSpec, openSpec } from "../load/load-spec.ts";
import { checkOptions, type RawOptions } from "../options/options.ts";
import { givenParameters } from "../options/options-for-spec.ts";
import { firstDifference, hasSameReductions } from "./first-difference.ts";
import { repairsOf, type Values } from "./repair.ts";

/**
 * The failing spec with other parameters (see `repairsOf`), or another file with the options of its own check.
 * `varied` names the parameters that `--vary` chose for the trace. The other file gets the same values for them.
 */
export type CorrectVersion =
  | { readonly bundle: BundleFile; readonly holding: readonly Values[] }
  | {
      readonly name: string;
      readonly path: string;
      readonly options: RawOptions;
      readonly varied: readonly string[];
    };

interface LoadedVersion {
  readonly name: string;
  readonly loaded: LoadedFile;
  readonly values: Values;
}

/** Returns the result for each trace, from the first correct version that differs in a step of that trace. */
export async function compare(
  correct: CorrectVersion,
  run: RunInfo,
  traces: readonly (readonly TraceStep[])[],
): Promise<(Comparison | null)[]> {
  const found: (Comparison | null)[] = traces.map(() => null);
  for (const { name, loaded, values } of await load(correct, run)) {
    if (!found.includes(null)) break;
    const model = loaded.instantiate(loaded.resolve(values), run.reductionsOff);
    if (!hasSameReductions(model, run)) continue;
    for (const [at, trace] of traces.entries()) {
      if (found[at] !== null || trace.length < 2) continue;
      const difference = firstDifference(model, trace);
      if (difference === null) continue;
      // That an earlier revision lacks a new action says nothing about the mistake.
      const isNew = !model.actions.some((action) => action.name === trace[difference.step].actionName);
      if (!(isNew && "path" in correct)) found[at] = { version: name, ...difference };
    }
  }
  return found;
}

async function load(correct: CorrectVersion, run: RunInfo): Promise<LoadedVersion[]> {
  if ("path" in correct) {
    const { name, path, varied } = correct;
    const options = checkOptions(correct.options, "program");
    const loaded = await loadSpec(path, options.files);
    const given = loaded.resolve(givenParameters(loaded.spec, options));
    const chosen = Object.entries(run.parameters).filter(
      ([parameter]) => varied.includes(parameter) && Object.hasOwn(given, parameter),
    );
    return [{ name, loaded, values: { ...given, ...Object.fromEntries(chosen) } }];
  }
  const loaded = await openSpec(run.file, openBundle(correct.bundle));
  return repairsOf(loaded.spec, run.parameters, correct.holding).map((repair) => {
    const settings = Object.entries(repair).map(([name, value]) => `${name}=${value}`);
    return { name: `the spec with ${settings.join(", ")}`, loaded, values: { ...run.parameters, ...repair } };
  });
}
