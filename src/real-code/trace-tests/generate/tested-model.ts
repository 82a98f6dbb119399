/** Loads the model of a request, and refuses a model that has no traces for a test. */

import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import { specScope } from "../../../base/spec-scope.ts";
import { loadSpec } from "../../../check/load/load-spec.ts";
import { givenParameters } from "../../../check/options/options-for-spec.ts";
import { runInfo } from "../../../check/prepare/model-info.ts";
import { stepError } from "../../../check/replay/run-replay.ts";
import { useNotation } from "../../../report/notation.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import { didYouMean } from "../../../spec/did-you-mean.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { TraceRequest } from "../transferred.ts";
import { PassingWalks } from "./passing-paths.ts";

export interface TestedModel {
  readonly model: Model;
  readonly run: RunInfo;
  readonly paths: PassingWalks;
}

/** The spec stays loaded until the thread's job ends. */
export async function loadTestedModel({ spec, options, settings }: TraceRequest): Promise<TestedModel> {
  const loaded = await loadSpec(spec, options.files);
  specScope.defer(loaded[Symbol.dispose]);
  const parameters = loaded.resolve(givenParameters(loaded.spec, options));
  const model = loaded.instantiate(parameters);
  if (model.driverHooks !== null)
    throw wrongOption(
      `${loaded.file} runs a real library, and has no traces of its own for a test; name a spec of the protocol`,
    );
  for (const name of settings.triedActions ?? []) refuseUntriable(model, name);
  const run = runInfo(loaded, model, parameters, options);
  useNotation(run.declared);
  const paths = withSpecErrors(() => new PassingWalks(model, options.search, settings));
  if (paths.system.starts.length === 0)
    throw new UserError(
      EXIT.spec,
      `${loaded.file} has no initial state within its constraints, and so no trace`,
    );
  return { model, run, paths };
}

/** Gives the errors of the spec their place and their exit code. */
export function withSpecErrors<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw stepError(error);
  }
}

function refuseUntriable({ actions }: Model, name: string): void {
  const named = actions.filter((action) => action.name === name);
  const names = actions.map((action) => action.name);
  if (named.length === 0)
    throw wrongOption(`tryDisabled: the spec has no action ${name}${didYouMean(name, names)}`);
  if (named.some(({ fault }) => fault !== null))
    throw wrongOption(
      `tryDisabled: ${name} is a fault, which the code cannot refuse; remove it from the list`,
    );
  if (named.some(({ computed }) => computed.length > 0))
    throw wrongOption(
      `tryDisabled: a parameter of ${name} has a range that depends on the state, so a disabled step has no arguments; give it a fixed range, or remove it from the list`,
    );
}
