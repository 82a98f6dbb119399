/** The thread program that loads the correct version of a spec, and replays counterexamples on it. */

import type { TraceComparison } from "../../engine/step/trace.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, loadSpec, openSpec } from "../load/load-spec.ts";
import { checkOptions, type RawOptions } from "../options/options.ts";
import { givenParameters } from "../options/options-for-spec.ts";
import { firstDifference, hasSameShortcuts } from "./first-difference.ts";
import { repairsOf, versionName } from "./repair.ts";
import { type Counterexample, sameFailureWith } from "./same-failure.ts";

/**
 * The failing spec with other parameters (see `repairsOf`), or another file with the options of its own check. Without a
 * `bundle`, the failing spec is bundled again. `isRepair` says that the other file differs only in the repair.
 * `varied` names the parameters that `--vary` or another size chose for the trace. The other file gets the same values for them.
 */
export type CorrectVersion =
  | { readonly bundle?: BundleFile; readonly holding: readonly ParameterAssignment[] }
  | {
      readonly name: string;
      readonly path: string;
      readonly options: RawOptions;
      readonly varied: readonly string[];
      readonly isRepair?: true;
    };

interface LoadedVersion {
  readonly name: string;
  readonly loaded: LoadedFile;
  readonly values: ParameterAssignment;
  /** The parameters in which this version differs from the failing one. Absent for another file. */
  readonly switches?: ParameterAssignment;
}

export async function compare(
  correct: CorrectVersion,
  run: RunInfo,
  failures: readonly Counterexample[],
): Promise<(TraceComparison | null)[]> {
  const versions = await load(correct, run);
  const found = firstDifferences(correct, versions, run, failures);
  if ("path" in correct || run.parameters.changed !== true) return found;
  return found.map((one, at) => withoutFalseBlame(one, versions[0].loaded, run, failures[at]));
}

/** Replaces a step that the variant has changed, if the failure does not need the variant. */
function withoutFalseBlame(
  found: TraceComparison | null,
  loaded: LoadedFile,
  run: RunInfo,
  failure: Counterexample,
): TraceComparison | null {
  const unchanged = { changed: false };
  const changes = sameFailureWith(unchanged, loaded, run, failure);
  if (changes === null) return found;
  const shared = { sharedWith: versionName(changes) };
  if (found === null || !("step" in found)) return shared;
  // A step that differs for another switch, such as a seeded bug, still explains the failure.
  const model = loaded.instantiate(loaded.resolve({ ...run.parameters, ...unchanged }), run.shortcutsOff);
  return firstDifference(model, failure.trace)?.step === found.step ? shared : found;
}

/** Returns the result for each trace, from the first correct version that differs in a step of that trace. */
function firstDifferences(
  correct: CorrectVersion,
  versions: readonly LoadedVersion[],
  run: RunInfo,
  failures: readonly Counterexample[],
): (TraceComparison | null)[] {
  const found: (TraceComparison | null)[] = failures.map(() => null);
  for (const version of versions) {
    const { name, loaded, values } = version;
    if (!found.includes(null)) break;
    const model = loaded.instantiate(loaded.resolve(values), run.shortcutsOff);
    if (!hasSameShortcuts(model, run)) continue;
    for (const [at, failure] of failures.entries()) {
      const { trace } = failure;
      if (found[at] !== null || trace.length < 2) continue;
      const difference = firstDifference(model, trace);
      if (difference === null || hasFailureToo(version, run, failure)) continue;
      // That an earlier revision lacks a new action says nothing about the mistake.
      const isNew = !model.actions.some((action) => action.name === trace[difference.step].actionName);
      if (!(isNew && "path" in correct)) found[at] = { version: name, ...difference };
    }
  }
  return found;
}

/** A switch does not explain a failure that remains without it. `withoutFalseBlame` tests the switch of a variant. */
function hasFailureToo({ loaded, switches }: LoadedVersion, run: RunInfo, failure: Counterexample): boolean {
  if (switches === undefined || "changed" in switches) return false;
  return sameFailureWith(switches, loaded, run, failure) !== null;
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
  const { bundle } = correct;
  const loaded = await (bundle === undefined ? loadSpec(run.file) : openSpec(run.file, openBundle(bundle)));
  return repairsOf(loaded.spec, run.parameters, correct.holding).map((repair) => ({
    name: versionName(repair),
    loaded,
    values: { ...run.parameters, ...repair },
    switches: repair,
  }));
}
