/** The thread program of `refuseWrong` in ci-command.ts: returns the checks whose options do not fit their spec. */

import { EXIT, wrongOption } from "../../base/errors.ts";
import { sizesOf } from "../../changes/gate/change/sizes.ts";
import { checkAllowances } from "../../changes/gate/coverage/coverage.ts";
import type { CiCheck } from "../../changes/gate/recorded-check.ts";
import { optionsOf } from "../../changes/gate/recorded-check.ts";
import { exitCodeOfError } from "../../check/errors/exit-code.ts";
import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import { allowingReduce } from "../../check/options/implied-reduce.ts";
import { checkOptions } from "../../check/options/options.ts";
import { checkAgainstModel, givenParameters, needsReduce } from "../../check/options/options-for-spec.ts";
import type { Model } from "../../spec/model/model.ts";

/** Returns each wrong check with its message. */
export async function wrongOf(checks: readonly CiCheck[]): Promise<[CiCheck, string][]> {
  const specs = new Map<string, LoadedFile | null>();
  const wrong: [CiCheck, string][] = [];
  for (const check of checks) {
    const key = JSON.stringify([check.path, check.files]);
    if (!specs.has(key)) specs.set(key, await loadSpec(check.path, check.files).catch(() => null));
    const loaded = specs.get(key)!;
    if (loaded === null) continue;
    try {
      const options = allowingReduce(checkOptions(optionsOf(check), "program"));
      const { inherited = [] } = check;
      const parameters = loaded.resolve(givenParameters(loaded.spec, { ...options, inherited }));
      const model = loaded.instantiate(parameters);
      checkAgainstModel(loaded.spec, model, options);
      if (Object.keys(check.counts ?? {}).length > 0 && needsReduce(model, options))
        throw wrongOption(
          'any number of rounds needs a reduced search, which counts no states and finds no shortest trace; remove "counts", or give a number',
        );
      if (check.fallback !== undefined && !check.reduce && !needsReduce(model, options))
        throw wrongOption(
          '"fallback" needs a check with any number of rounds, or with "reduce: true"; change the check, or remove "fallback"',
        );
      if (Object.keys(check.allow ?? {}).length > 0)
        checkAllowances(check, loaded.spec.name, modelsOf(check, loaded));
    } catch (error) {
      const code = exitCodeOfError(error);
      if (code === EXIT.option || code === EXIT.assumption) wrong.push([check, (error as Error).message]);
    }
  }
  return wrong;
}

function modelsOf(check: CiCheck, loaded: LoadedFile): ((shortcuts?: readonly string[]) => Model)[] {
  return [check, ...sizesOf(check, loaded)].map((size) => {
    const values = loaded.resolve(givenParameters(loaded.spec, checkOptions(optionsOf(size), "program")));
    return (shortcuts) => loaded.instantiate(values, shortcuts);
  });
}
