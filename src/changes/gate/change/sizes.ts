/** Lists the further sizes of a check, each as a check of one model. The gate compares them with the base, but does not run them. */

import { orElse } from "../../../base/errors.ts";
import type { LoadedFile } from "../../../check/load/load-spec.ts";
import { decisive } from "../../../check/options/check-words.ts";
import { declaredChecksOf } from "../../../check/options/declared-checks.ts";
import { type CheckedOptions, checkOptions } from "../../../check/options/options.ts";
import { givenParameters } from "../../../check/options/options-for-spec.ts";
import { runInfo } from "../../../check/prepare/model-info.ts";
import { valuesInWords } from "../../../check/sizes/listed-row.ts";
import { faultsToTry, planOf } from "../../../check/sizes/plan.ts";
import { valuesOf } from "../../../check/sizes/row.ts";
import { changesOf, onlySafety, rowOptions } from "../../../check/sizes/row-options.ts";
import { impliedFaults } from "../../../spec/faults/implied.ts";
import { type CiCheck, hasSizes, optionsOf } from "../recorded-check.ts";

/** Returns the entries of the spec's `checks`, and the implied faults. Omits the sizes that the spec refuses. */
export function sizesOf(check: CiCheck, loaded: LoadedFile): CiCheck[] {
  if (!hasSizes(check)) return [];
  const { spec } = loaded;
  const resolved = (options: CheckedOptions) => loaded.resolve(givenParameters(spec, options));
  const options = checkOptions(optionsOf(check), "program");
  const model = loaded.instantiate(resolved(options));
  const run = { ...runInfo(loaded, model, resolved(options), options), checks: declaredChecksOf(spec) };
  const isAccepted = (size: CheckedOptions): boolean =>
    orElse(() => loaded.instantiate(resolved(size)), null) !== null;
  const entries = planOf(options, run).flatMap(({ row }) =>
    row.role === "declared" && "options" in row && isAccepted(row.options) ? row : [],
  );
  const implied = impliedFaults(model).filter((name) => !spec.notTolerated.includes(name));
  const withFaults = faultsToTry({ run, options }, implied, entries).map((name) =>
    rowOptions(options, "support", onlySafety({ run, options }), changesOf({ [name]: 1 })),
  );
  return [...entries.map((row) => row.options), ...withFaults.filter(isAccepted)].map((size) =>
    asCheck(size, check, options),
  );
}

function asCheck({ given, parameters }: CheckedOptions, check: CiCheck, main: CheckedOptions): CiCheck {
  const { faults, only, properties, skipProperties, reduce, skipIdle, sizes, ...common } = check;
  const values = valuesOf(parameters);
  return {
    ...common,
    ...({ ...decisive(given), maxStates: given.maxStates } as Partial<CiCheck>),
    name: valuesInWords({ parameters: values }, main.parameters),
    parameters: values,
    oneModel: true,
  };
}
