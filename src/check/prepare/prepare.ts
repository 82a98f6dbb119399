/** Runs in the first worker of a check: loads the spec, and validates the options against it. */

import type { RunInfo } from "../../report/run-info.ts";
import { watchEnvironment } from "../../sanitizer/patches/environment-reads.ts";
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { Prepared } from "../../search/worker-messages.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { selectedAmong } from "../../spec/selection.ts";
import { undeclaredAny, unlimitedIntegers } from "../../spec/unlimited/parameters.ts";
import { asInRelease } from "../../spec/variants/former-models.ts";
import { errorData } from "../errors/error-data.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { allowWrites } from "../load/data-files.ts";
import { type LoadedFile, openSpec } from "../load/load-spec.ts";
import { declaredChecksOf, expectFaultsNotTolerated } from "../options/declared-checks.ts";
import { UNLIMITED_ROUNDS } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import { checkAgainstModel, givenParameters, needsReduce } from "../options/options-for-spec.ts";
import { checkVary } from "../simulate/vary.ts";
import { runInfo } from "./model-info.ts";

export interface CheckRequest {
  /** The spec's path, formatted for display. */
  readonly file: string;
  readonly bundle: BundleFile;
  readonly options: CheckedOptions;
}

/** Returns the RunInfo of the check, UNLIMITED_ROUNDS, or an ErrorData that says why there is nothing to search. */
export async function prepare({ file, bundle, options }: CheckRequest): Promise<Prepared> {
  try {
    watchEnvironment(bundle.file);
    allowWrites();
    const bundled = openBundle(bundle);
    const loaded = await openSpec(file, bundled);
    const withUses = await checkOnlyLimits(loaded, bundle, options);
    await checkUnlimited(loaded, options);
    const { parameters, model } = modelFor(loaded, options);
    if (needsReduce(model, options)) return { refused: UNLIMITED_ROUNDS };
    const testsVary = options.varies && !options.isVaryTested;
    const varying = testsVary ? checkVary(loaded.spec, { parameters, model }, options) : null;
    const run = withUses(runInfo(loaded, model, parameters, options), model);
    const loadInfo = { ...run, ...checksOf(loaded.spec), ...varying };
    return { spec: { moduleUrl: bundled.url, parameters }, model, loadInfo };
  } catch (error) {
    return { refused: errorData(error) };
  }
}

function checksOf(spec: Spec): Pick<RunInfo, "checks"> {
  expectFaultsNotTolerated(spec);
  const checks = declaredChecksOf(spec);
  return checks.length === 0 ? {} : { checks };
}

/** Returns a function that adds to a RunInfo what "any" does not cover. Only a check with "any" loads the parser. */
async function checkOnlyLimits(
  { spec, resolve }: LoadedFile,
  bundle: BundleFile,
  options: CheckedOptions,
): Promise<(run: RunInfo, model: Model) => RunInfo> {
  const values = resolve(givenParameters(spec, options));
  if (unlimitedIntegers(spec.parameters, spec.withLimits(values)).length === 0) return (run) => run;
  const { otherUsesIn, withOtherUses } = await import("./only-limits.ts");
  const uses = otherUsesIn(bundle, spec, values);
  return (run, model) =>
    withOtherUses(run, uses, selectedAmong(model.properties, options.search.properties), bundle);
}

async function checkUnlimited(loaded: LoadedFile, options: CheckedOptions): Promise<void> {
  const { spec } = loaded;
  const parameters = loaded.resolve(givenParameters(spec, options));
  if (undeclaredAny(spec.parameters, spec.withLimits(parameters)).length === 0) return;
  const { expectLimitsRounds } = await import("./limits-rounds.ts");
  expectLimitsRounds(loaded, parameters, options.seed === null && options.search.depthMax === null);
}

/** Declares the model that the options ask for. Throws if the spec refuses them. */
export function modelFor(loaded: LoadedFile, options: CheckedOptions): SizedModel {
  const asked = loaded.resolve(givenParameters(loaded.spec, options));
  const current = loaded.instantiate(asked);
  const parameters = asInRelease(asked, current.formerModels, options.begunIn);
  const model = parameters === asked ? current : loaded.instantiate(parameters);
  checkAgainstModel(loaded.spec, model, options);
  return { parameters, model };
}
