/** Asks parameters-thread.ts about the model of a check. */

import { bundleData } from "../../../load/bundle.ts";
import { adviceFrom, SpecThread } from "../../../load/spec-thread.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import type { Trials } from "../trial.ts";
import type { Lowerable, ParametersRequest } from "./parameters-thread.ts";

type Thread = SpecThread<typeof import("./parameters-thread.ts")>;

/** The thread competes with the workers for the cores, so it gets more time than other advice. */
const SECONDS_MAX = 30;

/** Returns the parameter for which walks show no obstacle to "any"; else null. */
export function parameterOfRounds(run: RunInfo, trials: Trials): Promise<string | null> {
  return ask(run, trials, (thread, request) => thread.callOnce("parameterOfRounds", request));
}

export async function lowerable(run: RunInfo, trials: Trials): Promise<readonly Lowerable[]> {
  return (await ask(run, trials, (thread, request) => thread.callOnce("lowerable", request))) ?? [];
}

async function ask<Answer>(
  { file, parameters }: RunInfo,
  { spec, signal }: Trials,
  call: (thread: Thread, request: ParametersRequest) => Promise<Answer>,
): Promise<Answer | null> {
  const bundle = bundleData(await spec.bundling);
  if (signal.aborted) return null;
  const request = { file, bundle, parameters, properties: spec.options.search.properties };
  const thread: Thread = new SpecThread(new URL("./parameters-thread.js", import.meta.url));
  return adviceFrom(thread, () => call(thread, request), signal, SECONDS_MAX);
}
